package shell

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
)

// FooterProvider is a Router that shows a notice over the top view.
type FooterProvider interface {
	// Footer returns the row's model and the function that builds the row, which may return nil. It is called while a
	// user is signed in.
	Footer() (model any, build func() fyne.CanvasObject)
}

// HasFooter reports whether the FooterProvider's notice is shown.
func (s *Shell) HasFooter() bool { return s.footer.Object().Visible() }

func (s *Shell) refreshFooter() {
	model := any(nil)
	build := func() fyne.CanvasObject { return nil }
	if p, ok := s.router.(FooterProvider); ok && s.signInStage == device.StageSignedIn {
		model, build = p.Footer()
	}
	s.footer.RebuildIfChanged(model, build)
}
