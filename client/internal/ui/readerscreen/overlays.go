package readerscreen

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// withOverlays puts the current notices, and toolbar unless it is nil, over the lower end of the page area.
func (r *Page) withOverlays(area, toolbar fyne.CanvasObject) fyne.CanvasObject {
	message, notice := r.buildSittingMessage(), r.buildNotice()
	if message != nil && r.isTinyWindow {
		notice = nil
	}
	if notice != nil && r.panelCoversPage() && !r.isTinyWindow { // there is no page to keep in place, and a panel is full of controls
		return widget.WithNotices(widget.NewTopMiddleBottomLayout(nil, area, widget.WithPadding(8, 4, notice)), message)
	}
	l := overlayLayout{page: r.pageView}
	if toolbar != nil {
		floating := widget.NewFloating(toolbar)
		area, l.overlays = container.New(floatingToolbarLayout{toolbar: toolbar}, area, floating), []fyne.CanvasObject{floating}
	}
	if b, ok := notice.(*widget.Button); ok && r.annotator.isWritingLow() {
		area, notice = container.New(floatingToolbarLayout{toolbar: b, isAtTop: true}, area, widget.NewFloating(b)), nil
	} else if ok && toolbar == nil {
		floating := widget.NewFloating(b)
		area, l.overlays, notice = container.New(floatingToolbarLayout{toolbar: b}, area, floating), append(l.overlays, floating), nil
	}
	for _, o := range []fyne.CanvasObject{notice, message} {
		withNotice := widget.WithNotices(area, o)
		area, l.overlays = withNotice, append(l.overlays, withNotice.Objects[1:]...)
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

// floatingToolbarLayout centres the second object, which holds toolbar, over the lower end of the first.
type floatingToolbarLayout struct {
	pane.FillLayout
	toolbar fyne.CanvasObject
	isAtTop bool
}

func (l floatingToolbarLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	render.Place(objects[0], 0, 0, size.Width, size.Height)
	w := l.toolbar.MinSize().Width
	if b, ok := l.toolbar.(*widget.Button); ok {
		w = min(b.NaturalWidth(), size.Width-theme.Scaled(8))
	}
	h := widget.HeightFor(l.toolbar, w)
	y := theme.Scaled(8)
	if !l.isAtTop {
		y = max(size.Height-h-y, 0)
	}
	render.Place(objects[1], (size.Width-w)/2, y, w, h)
}
