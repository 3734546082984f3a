package roomadmin

import (
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
)

type harness = desktest.Harness[*Pages]

var suite = desktest.Suite[*Pages](func(f *desktest.Fake) (*Pages, *pane.Host) {
	host := desktest.NewHost(f)
	return New(host, Services{Agenda: f, RoomAdmin: f}), host
})

func showRoster(b harness) { b.UI.Roster().Push(b.Host, i18n.T("units.staff")) }
