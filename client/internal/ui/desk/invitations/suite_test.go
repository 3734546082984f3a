package invitations

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/desk/participants"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/pane"
)

type harness = desktest.Harness[*Pages]

var suite = desktest.Suite[*Pages](func(f *desktest.Fake) (*Pages, *pane.Host) {
	m := desktest.NewSession(f)
	people := participants.New(m, participants.Services{Agenda: f, MeetingAdmin: f, RoomAdmin: f})
	return New(m, Services{Agenda: f, Official: f}, Options{
		Participants: people,
		Checks:       func() display.Section { return display.Section{Draw: func() []fyne.CanvasObject { return nil }} },
	}), m.Host
})

func (inv *Pages) openTab() {
	tab := inv.NewTab()
	inv.host.Stack.Push(pane.Page{Object: tab.Object(), Refresh: func() bool {
		tab.Refresh()
		return true
	}})
	inv.host.Refresh()
}
