package shell

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
)

// BallotOverlay covers all screens while a vote needs the user's input.
type BallotOverlay interface {
	// Object returns the overlay's canvas object. It is called only once. While there is no vote to show, the object
	// must be empty instead of hidden.
	Object() fyne.CanvasObject
	// Open shows a vote that the user selected. This is either a vote that asks for the user's opinion or the result of
	// a finished vote.
	Open(vote agenda.VoteRef)
	// Refresh is called when the models, the language or the theme may have changed.
	Refresh()
	// BannerHeight returns the height that the collapsed overlay takes at the bottom edge. It is valid after layout.
	BannerHeight() float32
	// OnBannerResized sets the function that is called when the overlay has changed its BannerHeight.
	OnBannerResized(func())
	// IsModal reports whether the overlay covers the screens and receives key events.
	IsModal() bool
	// Back goes one step back within the overlay and reports whether there was a step.
	Back() bool
	// HasUnsentInput reports whether there is unsent input, which would be lost on sign-out.
	HasUnsentInput() bool
	// Close discards the state of the overlay.
	Close()
}

func (s *Shell) ballotLayer() fyne.CanvasObject {
	if s.ballotOverlay == nil {
		return container.NewWithoutLayout()
	}
	return s.ballotOverlay.Object()
}

// HasUnsentBallot reports whether the user has started to fill in a ballot, which would be lost on sign-out.
func (s *Shell) HasUnsentBallot() bool {
	return s.ballotOverlay != nil && s.ballotOverlay.HasUnsentInput()
}

// ballotBarLayout keeps the screens above the collapsed ballot bar at the bottom edge, so that the bar never hides a
// button.
type ballotBarLayout struct {
	shell     *Shell
	box       *fyne.Container
	barHeight float32
}

func (a *ballotBarLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	return pane.FillLayout{}.MinSize(objects)
}

// Layout implements fyne.Layout. It lays out the ballot overlay before the screens. The screens' size depends on the
// height of the ballot bar, which is known only after the overlay's layout.
func (a *ballotBarLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	screens, over := objects[0], objects[1]
	over.Resize(size)
	a.barHeight = a.currentBarHeight()
	screens.Resize(fyne.NewSize(size.Width, size.Height-a.barHeight))
}

func (a *ballotBarLayout) currentBarHeight() float32 {
	if a.shell.ballotOverlay == nil {
		return 0
	}
	return a.shell.ballotOverlay.BannerHeight()
}

// relayout resizes the screens if the height of the ballot bar has changed.
func (a *ballotBarLayout) relayout() {
	if a.barHeight != a.currentBarHeight() {
		a.Layout(a.box.Objects, a.box.Size())
		render.Repaint(a.box)
	}
}

func (s *Shell) isBallotOpen() bool { return s.ballotOverlay != nil && s.ballotOverlay.IsModal() }

func (s *Shell) refreshBallot() {
	if s.ballotOverlay == nil || s.signInStage != device.StageSignedIn {
		return
	}
	before := s.isBallotOpen()
	s.ballotOverlay.Refresh()
	s.ballotLayout.relayout()
	s.removeExpiredToast()
	if s.isBallotOpen() && !before {
		s.Window.Canvas().Unfocus() // the covered screen must not receive keys
	}
}

// OpenVote opens a vote in the ballot overlay, if there is an overlay.
func (s *Shell) OpenVote(vote agenda.VoteRef) {
	if s.ballotOverlay == nil {
		return
	}
	s.ballotOverlay.Open(vote)
	s.ballotLayout.relayout()
	if s.isBallotOpen() {
		s.Window.Canvas().Unfocus()
	}
}
