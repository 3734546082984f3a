package serverstatus

import (
	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/pane"
)

type harness = desktest.Harness[*Screen]

var suite = desktest.Suite[*Screen](func(f *desktest.Fake) (*Screen, *pane.Host) {
	s := New(f, f, func() {}, nil)
	return s, s.host
})
