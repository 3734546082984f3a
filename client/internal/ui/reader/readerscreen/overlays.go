package readerscreen

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/requestscreen"
)

// messageBar places messages over the lower end of the page area.
type messageBar struct {
	*readerCore
	env       shell.Env
	annotator *annotator
	floor     *floorControls
	notices   *documentNotices

	announcements []requests.Announcement
	hidesMessages bool // see DrawParts
}

// loadAnnouncements returns the announcements to show.
func (m *messageBar) loadAnnouncements() []requests.Announcement {
	if !m.position.isHeld() { // a new one must not appear under the pen
		m.announcements = m.env.Requests.Announcements(m.meetingID)
	}
	return m.announcements
}

// showSittingMessages sets whether announcements and the user's turn to speak are shown.
func (m *messageBar) showSittingMessages(isShown bool) { m.hidesMessages = !isShown }

// buildSittingMessage returns the notice about the user's speaking turn or an announcement, or nil.
func (m *messageBar) buildSittingMessage() fyne.CanvasObject {
	if m.hidesMessages {
		return nil
	}
	if mine := m.floor.turnBanner(); mine != nil || m.console.isOpen() || len(m.announcements) == 0 {
		return mine
	}
	return requestscreen.AnnouncementBanner(m.env, m.meetingID)
}

// withOverlays puts the current notices, and toolbar unless it is nil, over the lower end of the page area.
func (m *messageBar) withOverlays(area, toolbar fyne.CanvasObject) fyne.CanvasObject {
	message := m.buildSittingMessage()
	notice := m.notices.build()
	if message != nil && m.window.isTiny() {
		notice = nil
	}
	if notice != nil && m.panels.coversPage() && !m.window.isTiny() {
		// There is no page to keep in place, and a panel is full of controls.
		return widget.WithNotices(widget.NewTopMiddleBottomLayout(nil, area, widget.WithPadding(8, 4, notice)), message)
	}

	area = m.floor.withPoints(area)
	l := overlayLayout{page: m.pageView}
	if toolbar != nil {
		floating := widget.NewFloating(toolbar)
		area = pane.WithFloating(area, floating, toolbar, false)
		l.overlays = []fyne.CanvasObject{floating}
	}

	if b, ok := notice.(*widget.Button); ok && m.annotator.isWritingLow() {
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
