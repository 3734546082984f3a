package meetingform

import (
	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/pane"
)

type harness = desktest.Harness[*Details]

var suite = desktest.Suite[*Details](func(f *desktest.Fake) (*Details, *pane.Host) {
	m := desktest.NewSession(f)
	return New(m.Host, Services{Device: f, MeetingAdmin: f, RoomAdmin: f}, nil).Details(m), m.Host
})
