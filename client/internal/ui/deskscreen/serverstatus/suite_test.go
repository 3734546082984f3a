package serverstatus

import (
	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
)

type harness = desktest.Harness[*Screen]

var suite = desktest.Suite[*Screen](func(f *desktest.Fake) (*Screen, *pane.Host) {
	s := New(pane.NewStack(widget.Column(0)), f, f, func() {}, nil)
	return s, s.host
})
