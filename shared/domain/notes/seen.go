package notes

import (
	"time"

	"phonghop/shared/domain/meeting"
)

// MinSeenInterval is the minimum time between two MeetingSeen events.
const MinSeenInterval = 10 * time.Second

// MeetingSeen records that the person has seen the meeting's state at that time.
type MeetingSeen struct{}

// Kind implements ink.Body.
func (MeetingSeen) Kind() string { return "meeting.seen" }

// Seen returns when the person last viewed the meeting, or zero.
func (s State) Seen() time.Time { return s.lastSeenAt }

// decideSeen returns a MeetingSeen event, which names no document, or nil if the last one is recent.
func (s State) decideSeen(at time.Time) *Event {
	if !s.lastSeenAt.IsZero() && at.Sub(s.lastSeenAt) < MinSeenInterval {
		return nil
	}
	return &Event{Layer: meeting.LayerID{}, At: at, Body: MeetingSeen{}}
}
