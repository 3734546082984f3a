package serverstatus

import (
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
)

type harness = desktest.Harness[*pane.Host]

var suite = desktest.Suite[*pane.Host](func(f *desktest.Fake) (*pane.Host, *pane.Host) {
	h := desktest.NewHost(f)
	return h, h
})

func showDevices(b harness) { Devices(b.Host, b.Fake).Push(b.Host, i18n.T("server_status.devices")) }
func showMail(b harness)    { Mail(b.Host).Push(b.Host, i18n.T("mail.title")) }
