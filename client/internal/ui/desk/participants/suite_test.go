package participants

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
)

type harness = desktest.Harness[*Pages]

var suite = desktest.Suite[*Pages](func(f *desktest.Fake) (*Pages, *pane.Host) {
	m := desktest.NewSession(f)
	return New(m, Services{Agenda: f, MeetingAdmin: f, RoomAdmin: f}), m.Host
})

// openList shows the tab, with the editor's notices.
func (pp *Pages) openList() {
	tab := pp.NewTab()
	notices := pane.NewComponent()
	content := widget.WithNotices(tab.Object(), notices.Object())

	refresh := func() bool {
		tab.Refresh()
		if notices.RebuildIfChanged(pp.meeting.NoticesModel(), func() fyne.CanvasObject { return pane.BannerStack(pp.meeting.Notices()) }) {
			content.Refresh()
		}
		return true
	}

	refresh()
	pp.host.Stack.Push(pane.Page{Object: content, Refresh: refresh})
}
