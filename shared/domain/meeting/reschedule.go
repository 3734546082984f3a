package meeting

import "time"

// RescheduleRecord records the latest change of time or venue after publication.
type RescheduleRecord struct {
	At time.Time `json:"at"`
	// Starts, Ends and Place are the meeting's time and venue before the change.
	Starts time.Time `json:"starts,omitzero"`
	Ends   time.Time `json:"ends,omitzero"`
	Place  string    `json:"place,omitempty"`
}

// applyNewDescription replaces the meeting's description. If the time or venue of a published meeting changes, it also
// stores the previous values in Rescheduled, so that invitees can see the change.
func (s State) applyNewDescription(b Described, at time.Time) State {
	old := s.Description
	if s.Exists() && s.Phase != Draft && (!old.Starts.Equal(b.Starts) || !old.Ends.Equal(b.Ends) || old.Place != b.Place) {
		s.Rescheduled = RescheduleRecord{At: at, Starts: old.Starts, Ends: old.Ends, Place: old.Place}
	}
	s.Description = b.Description
	return s
}
