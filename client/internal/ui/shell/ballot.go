package shell

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
)

// BallotOverlay covers all screens, at layer.Ballot, while a vote needs the user's input.
type BallotOverlay interface {
	// Object returns the holder of the collapsed overlay. It is called only once. While there is no vote to show, the
	// object must be empty instead of hidden.
	Object() fyne.CanvasObject
	// Open shows a vote that the user selected. This is either a vote that asks for the user's opinion or the result of
	// a finished vote.
	Open(vote agenda.VoteRef)
	// Refresh is called when the models, the language or the theme may have changed.
	Refresh()
	// PlaceBanner moves the collapsed overlay away from the controls of screen, which has the overlay's size.
	// The overlay calls onChanged when that banner appears, changes or goes.
	PlaceBanner(screen fyne.CanvasObject, onChanged func())
	// IsShown reports whether the overlay shows a vote, collapsed or not.
	IsShown() bool
	// IsModal reports whether the overlay covers the screens and receives key events.
	IsModal() bool
	// HasUnsentInput reports whether there is unsent input, which would be lost on sign-out.
	HasUnsentInput() bool
	// Close discards the state of the overlay.
	Close()
}

// HasUnsentBallot reports whether the user has started to fill in a ballot, which would be lost on sign-out.
func (s *Shell) HasUnsentBallot() bool {
	return s.ballotOverlay != nil && s.ballotOverlay.HasUnsentInput()
}

// IsBallotShown reports whether a vote covers the screen or a part of it.
func (s *Shell) IsBallotShown() bool { return s.ballotOverlay != nil && s.ballotOverlay.IsShown() }

// IsBallotOpen reports whether a vote covers the whole screen.
func (s *Shell) IsBallotOpen() bool { return s.ballotOverlay != nil && s.ballotOverlay.IsModal() }

func (s *Shell) refreshBallot() {
	if s.ballotOverlay == nil || s.signInStage != device.StageSignedIn {
		return
	}
	s.ballotOverlay.Refresh()
	s.toast.AvoidControls()
}

// OpenVote opens a vote in the ballot overlay, if there is an overlay.
func (s *Shell) OpenVote(vote agenda.VoteRef) {
	if s.ballotOverlay == nil {
		return
	}
	s.ballotOverlay.Open(vote)
	s.toast.AvoidControls()
}
