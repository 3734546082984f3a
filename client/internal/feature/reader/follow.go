package reader

import (
	"maps"

	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
)

// FollowState tracks whether a reader follows the presenter, and both their positions. It is immutable: methods return
// the next state. The zero value follows.
//
// Turning a page or opening a document stops following. Rejoin, or a recall by the chair, resumes it. The presenter
// always follows: their page turns are commands that change the presented page and bypass this type.
type FollowState struct {
	independent  bool
	position     agenda.Position
	presented    agenda.Position
	recallCounts map[meeting.ItemID]int
}

// Following reports whether the reader follows the presenter.
func (f FollowState) Following() bool { return !f.independent }

// Position returns the page that the reader sees, or zero if there is none.
func (f FollowState) Position() agenda.Position { return f.position }

// Presented returns the presented page, or zero if there is none or it is hidden from the user.
func (f FollowState) Presented() agenda.Position { return f.presented }

// IsOffPresentedPage reports whether the reader is on another page than the presenter, so that "back to the presented
// page" should be offered.
func (f FollowState) IsOffPresentedPage() bool {
	return f.independent && !f.presented.IsZero() && f.position != f.presented
}

// Update applies the meeting's current state. It depends only on that state and not on intermediate steps, so a device
// that slept is on the right page immediately.
func (f FollowState) Update(s meeting.State) FollowState {
	f.presented = agenda.PresentedPosition(s)
	if c, ok := s.Contents[s.Current]; ok && s.Current != "" {
		if c.RecallCount > f.recallCounts[s.Current] {
			f.independent = false
		}
		if c.RecallCount != f.recallCounts[s.Current] {
			f.recallCounts = maps.Clone(f.recallCounts)
			if f.recallCounts == nil {
				f.recallCounts = map[meeting.ItemID]int{}
			}
			f.recallCounts[s.Current] = c.RecallCount
		}
	}
	if f.Following() && !f.presented.IsZero() {
		f.position = f.presented
	}
	f.position = agenda.ResolvePosition(s, f.position)
	if f.position.IsZero() && !f.presented.IsZero() {
		// The document being read is gone, so follow the presenter again.
		f.independent, f.position = false, f.presented
	}
	return f
}

// Open goes to a position chosen by the reader. Opening the presented page does not stop following.
func (f FollowState) Open(to agenda.Position) FollowState {
	f.position = to
	if to != f.presented {
		f.independent = true
	}
	return f
}

// TurnTo goes to another page of the same document and stops following.
func (f FollowState) TurnTo(page int) FollowState {
	to := f.position
	to.Place.Page = page
	if to == f.position {
		return f
	}
	f.position, f.independent = to, true
	return f
}

// Rejoin resumes following the presenter.
func (f FollowState) Rejoin() FollowState {
	f.independent = false
	if !f.presented.IsZero() {
		f.position = f.presented
	}
	return f
}
