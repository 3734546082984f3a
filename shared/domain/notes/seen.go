package notes

import (
	"time"

	"phonghop/shared/domain/meeting"
)

// MinSeenEventInterval is the minimum time between two MeetingSeen events.
const MinSeenEventInterval = 10 * time.Second

// MeetingSeen records that the person has seen the meeting's state at that time.
type MeetingSeen struct{}

// Kind implements ink.Body.
func (MeetingSeen) Kind() string { return "meeting.seen" }

// FirstSeenAt returns when the person first viewed the meeting, or zero.
func (s State) FirstSeenAt() time.Time { return s.firstSeenAt }

// LastSeenAt returns when the person last viewed the meeting, or zero.
func (s State) LastSeenAt() time.Time { return s.lastSeenAt }

// decideMarkMeetingSeen returns a MeetingSeen event, or nil if the previous one is less than MinSeenEventInterval old.
// The event refers to no document.
func (s State) decideMarkMeetingSeen(at time.Time) *Event {
	if !s.lastSeenAt.IsZero() && at.Sub(s.lastSeenAt) < MinSeenEventInterval {
		return nil
	}
	return &Event{Layer: meeting.LayerID{}, At: at, Body: MeetingSeen{}}
}
