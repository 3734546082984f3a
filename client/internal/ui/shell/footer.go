package shell

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
)

// HasFooter reports whether the notice of Router.Footer is shown.
func (s *Shell) HasFooter() bool { return s.footer.Object().Visible() }

func (s *Shell) refreshFooter() {
	model := any(nil)
	build := func() fyne.CanvasObject { return nil }
	if s.signInStage == device.StageSignedIn {
		model, build = s.router.Footer()
	}
	s.footer.RebuildIfChanged(model, build)
}
