package shell

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/pane"
)

// AddPrompt shows a panel over every screen while the function current returns a non-zero value. The function panel
// builds the panel from that value. Calling postpone hides the panel until the value changes or the user signs out.
// Call AddPrompt before Shell.Start.
func AddPrompt[T comparable](s *Shell, current func() T, panel func(value T, postpone func()) fyne.CanvasObject) {
	var zero, postponed T
	part := pane.NewComponent()
	part.Object().Hide() // or its gap would take room at the end of the first screen
	s.promptColumn.Add(part.Object())

	s.prompts = append(s.prompts, func() {
		now := zero
		if s.CanShowPrompts() {
			now = current()
		} else if s.signInStage != device.StageSignedIn && s.signInStage != device.StageLocked {
			postponed = zero // the next person on a shared device has not seen it
		}

		if now == postponed {
			now = zero
		}

		changed := part.RebuildIfChanged(now, func() fyne.CanvasObject {
			if now == zero {
				return nil
			}
			return panel(now, func() {
				postponed = now
				s.updatePrompts()
			})
		})
		if changed {
			s.placeMessages()
			s.promptColumn.Refresh()
		}
	})
}

func (s *Shell) updatePrompts() {
	for _, update := range s.prompts {
		update()
	}
}

// CanShowPrompts reports whether prompts and notifications may be shown: a user is signed in, the window is not the
// projector, and no ballot is open.
func (s *Shell) CanShowPrompts() bool {
	return s.signInStage == device.StageSignedIn && !s.Options.ShowProjectorView && !s.IsBallotOpen()
}
