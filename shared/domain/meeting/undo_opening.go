package meeting

import (
	"slices"
	"time"
)

// UndoOpeningWindow is how long the opening of a sitting can be undone.
const UndoOpeningWindow = 5 * time.Minute

// canUndoSittingOpening reports whether the current sitting opened recently and nothing has started in it.
func (s State) canUndoSittingOpening(at time.Time) bool {
	n := len(s.Sittings)
	if n == 0 || s.Current != "" || at.Sub(s.Sittings[n-1].Started) >= UndoOpeningWindow {
		return false
	}
	begun := func(id ItemID) bool { return s.Items[id].State == Done || s.Items[id].State == Suspended }
	return n > 1 || !slices.ContainsFunc(s.Agenda, begun)
}

// withoutLastSitting returns the state with the last sitting removed, as if it had never been opened. The recorded
// attendance is kept and applies to the next sitting that is opened.
func (s State) withoutLastSitting() State {
	s.Sittings = slices.Clip(s.Sittings[:max(0, len(s.Sittings)-1)])
	s.Phase, s.ResumesAt, s.Presiding = Published, time.Time{}, ""
	if n := len(s.Sittings); n > 0 {
		s.Phase = Adjourned
		if presided := s.Sittings[n-1].Presided; len(presided) > 0 {
			s.Presiding = presided[len(presided)-1]
		}
	} else {
		s.Sittings = nil
	}
	return s
}
