package reader

import (
	"maps"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
)

// PresenterFollowState tracks whether a reader follows the presenter, as well as the reader's and the presenter's
// positions. It is immutable: methods return the next state. In the zero value, the reader follows. The reader stops
// following by turning a page or opening a document. Following resumes with ResumeFollowing, or when the chair calls
// everyone back to the presented page. The presenter always counts as following, because the presenter's page turns
// are commands that change the presented page and do not go through this type.
type PresenterFollowState struct {
	stoppedFollowing             bool
	isPaused                     bool // following was stopped by writing
	isHeld                       bool // the user is writing, so nobody else may move the position
	position                     agenda.Position
	presentedPosition            agenda.Position
	returnToPresenterCountByItem map[meeting.ItemID]int
}

// IsFollowing reports whether the reader follows the presenter.
func (f PresenterFollowState) IsFollowing() bool { return !f.stoppedFollowing }

// Position returns the page that the reader sees, or zero if there is none.
func (f PresenterFollowState) Position() agenda.Position { return f.position }

// PresentedPosition returns the presented page, or zero if there is none or it is hidden from the user.
func (f PresenterFollowState) PresentedPosition() agenda.Position { return f.presentedPosition }

// IsAwayFromPresentedPage reports whether the reader is on another page than the presenter, or has paused, so that "back to the
// presented page" should be offered.
func (f PresenterFollowState) IsAwayFromPresentedPage() bool {
	if !f.stoppedFollowing || f.presentedPosition.IsZero() {
		return false
	}
	return f.isPaused || f.position != f.presentedPosition
}

// Update returns the follow state that results from the meeting's current state. The result does not depend on meeting
// states that the device missed, so a device that was asleep shows the right page immediately.
func (f PresenterFollowState) Update(s meeting.State) PresenterFollowState {
	f.presentedPosition = agenda.PresentedPosition(s)
	if c, ok := s.Contents[s.Current]; ok && s.Current != "" && !f.isHeld {
		if c.RecallCount > f.returnToPresenterCountByItem[s.Current] {
			f.stoppedFollowing = false
		}
		if c.RecallCount != f.returnToPresenterCountByItem[s.Current] {
			f.returnToPresenterCountByItem = maps.Clone(f.returnToPresenterCountByItem)
			if f.returnToPresenterCountByItem == nil {
				f.returnToPresenterCountByItem = map[meeting.ItemID]int{}
			}
			f.returnToPresenterCountByItem[s.Current] = c.RecallCount
		}
	}

	if f.IsFollowing() && !f.presentedPosition.IsZero() {
		f.position = f.presentedPosition
	}

	f.position = agenda.ResolvePosition(s, f.position)
	if f.position.IsZero() && !f.presentedPosition.IsZero() {
		// The document being read is gone, so follow the presenter again.
		f.stoppedFollowing = false
		f.position = f.presentedPosition
	}

	return f
}

// OpenPosition goes to a position chosen by the reader. Opening the presented page does not stop following.
func (f PresenterFollowState) OpenPosition(to agenda.Position) PresenterFollowState {
	f.position = to
	f.isPaused = f.isPaused && f.stoppedFollowing
	if to != f.presentedPosition {
		f.stoppedFollowing = true
	}
	return f
}

// TurnToPage moves the reader to another page of the open document. The reader then no longer follows the presenter.
func (f PresenterFollowState) TurnToPage(page int) PresenterFollowState {
	to := f.position
	to.Place.Page = page
	if to == f.position {
		return f
	}

	f.position = to
	f.isPaused = f.isPaused && f.stoppedFollowing
	f.stoppedFollowing = true
	return f
}

// Hold pauses following on the page that the user sees. Until Release, the chair's call to the presented page and the
// limit on reading ahead wait.
func (f PresenterFollowState) Hold(shown agenda.Position) PresenterFollowState {
	f.position = shown
	f.stoppedFollowing = true
	f.isPaused = true
	f.isHeld = true
	return f
}

// Release ends Hold. Following stays paused.
func (f PresenterFollowState) Release() PresenterFollowState {
	f.isHeld = false
	return f
}

// ResumeFollowing resumes following the presenter.
func (f PresenterFollowState) ResumeFollowing() PresenterFollowState {
	f.stoppedFollowing = false
	f.isHeld = false
	if !f.presentedPosition.IsZero() {
		f.position = f.presentedPosition
	}
	return f
}
