package meetingform

import (
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/pane"
)

type harness = desktest.Harness[*DetailsForms]

var suite = desktest.Suite[*DetailsForms](func(f *desktest.Fake) (*DetailsForms, *pane.Host) {
	m := desktest.NewSession(f)
	return New(m.Host, Services{Device: f, MeetingAdmin: f, RoomAdmin: f}, nil).NewDetailsForms(m), m.Host
})
