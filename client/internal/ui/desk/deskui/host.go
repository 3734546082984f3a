package deskui

import (
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/shell"
)

// NewPrintingHost is like shell.Shell.NewHost, and sets Print unless the device cannot print. Each print is reported to the audit log.
func NewPrintingHost(env shell.Env) *pane.Host {
	host := env.Shell.NewHost()
	if render.IsMobileDriver() {
		return host
	}

	host.Print = func(name string, pdf []byte, done func(error)) {
		env.RoomAdmin.ReportPrinted(name, pdf)
		env.Shell.Files.Print(name, pdf, done)
	}
	return host
}
