package shell

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/core/device"
)

// floatingPrompt is a message panel that floats over the bottom edge of every screen. It does not move the content of
// the screen. It disappears when the message no longer applies.
type floatingPrompt struct {
	layer  *fyne.Container
	update func(force bool) // force rebuilds the panel even if it is unchanged, as after a language change
}

// AddPrompt shows a panel over every screen while the function current returns a non-zero value. The function panel
// builds the panel from that value. Calling postpone hides the panel until the value changes. Call AddPrompt before
// Shell.Start.
func AddPrompt[T comparable](s *Shell, current func() T, panel func(value T, postpone func()) fyne.CanvasObject) {
	var zero, shown, postponed T
	p := floatingPrompt{layer: container.New(toastLayout{})}
	p.update = func(force bool) {
		now := zero
		if s.CanShowPrompts() {
			now = current()
		}
		if now == postponed {
			now = zero
		}
		if now == shown && !force {
			return
		}
		s.keepClocksFast()
		shown, p.layer.Objects = now, nil
		if now != zero {
			p.layer.Objects = []fyne.CanvasObject{panel(now, func() {
				postponed = now
				p.update(false)
			})}
		}
		p.layer.Refresh()
	}
	s.prompts = append(s.prompts, p)
}

func (s *Shell) updatePrompts(force bool) {
	for _, p := range s.prompts {
		p.update(force)
	}
}

// CanShowPrompts reports whether prompts and notifications may be shown: a user is signed in, the window is not the
// projector, and no ballot is open.
func (s *Shell) CanShowPrompts() bool {
	return s.signInStage == device.StageSignedIn && !s.Options.ShowProjectorView && !s.isBallotOpen()
}
