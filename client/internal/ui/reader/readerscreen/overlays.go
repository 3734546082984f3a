package readerscreen

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
)

// withOverlays puts the current notices, and toolbar unless it is nil, over the lower end of the page area.
func (r *Page) withOverlays(area, toolbar fyne.CanvasObject) fyne.CanvasObject {
	message := r.buildSittingMessage()
	notice := r.buildNotice()
	if message != nil && r.isTinyWindow {
		notice = nil
	}
	if notice != nil && r.panelCoversPage() && !r.isTinyWindow { // there is no page to keep in place, and a panel is full of controls
		return widget.WithNotices(widget.NewTopMiddleBottomLayout(nil, area, widget.WithPadding(8, 4, notice)), message)
	}

	l := overlayLayout{page: r.pageView}
	if toolbar != nil {
		floating := widget.NewFloating(toolbar)
		area = pane.WithFloating(area, floating, toolbar, false)
		l.overlays = []fyne.CanvasObject{floating}
	}

	if b, ok := notice.(*widget.Button); ok && r.annotator.isWritingLow() {
		area = pane.WithFloating(area, widget.NewFloating(b), b, true)
		notice = nil
	} else if ok && toolbar == nil {
		floating := widget.NewFloating(b)
		area = pane.WithFloating(area, floating, b, false)
		l.overlays = append(l.overlays, floating)
		notice = nil
	}

	for _, o := range []fyne.CanvasObject{notice, message} {
		withNotice := widget.WithNotices(area, o)
		area = withNotice
		l.overlays = append(l.overlays, withNotice.Objects[1:]...)
	}

	return container.New(l, area)
}

// overlayLayout tells the page how much of it the overlays cover.
type overlayLayout struct {
	pane.FillLayout
	page     *pageview.PageView
	overlays []fyne.CanvasObject
}

func (l overlayLayout) MinSize([]fyne.CanvasObject) fyne.Size { return l.page.MinSize() }

func (l overlayLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	l.FillLayout.Layout(objects, size)
	top := size.Height
	for _, o := range l.overlays {
		top = min(top, o.Position().Y)
	}
	l.page.SetCoveredHeight(min(size.Height-top, size.Height*0.75))
}
