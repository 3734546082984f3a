package rules

import (
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/pane"
)

type harness = desktest.Harness[*Pages]

var suite = desktest.Suite[*Pages](func(f *desktest.Fake) (*Pages, *pane.Host) {
	host := desktest.NewHost(f)
	return New(host, f), host
})

func fakeWithRules() *desktest.Fake {
	f := desktest.FakeWithDraftMeeting()
	f.RoomRules = sampleRules()
	return f
}
