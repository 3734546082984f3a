package notes

import (
	"time"

	"phonghop/shared/domain/meeting"
)

// MeetingSeen records that the person has seen the changes up to Through, or up to the event's time if that is zero.
type MeetingSeen struct {
	Through time.Time `json:"through,omitzero"`
}

// Kind implements ink.Body.
func (MeetingSeen) Kind() string { return "meeting.seen" }

// FirstSeenAt returns when the person first viewed the meeting, or zero.
func (s State) FirstSeenAt() time.Time { return s.firstSeenAt }

// LastSeenAt returns the time up to which the person has seen the changes of the meeting, or zero.
func (s State) LastSeenAt() time.Time { return s.lastSeenAt }

// decideMarkMeetingSeen returns nil if the person had already seen those changes. That does not depend on the
// clock, so a device predicts it correctly, and a command that waited offline hides no later change.
func (s State) decideMarkMeetingSeen(c meeting.MarkMeetingSeen, at time.Time) *Event {
	if !s.lastSeenAt.IsZero() && !c.Through.After(s.lastSeenAt) {
		return nil
	}
	if s.lastSeenAt.IsZero() && c.Through.After(at) {
		c.Through = at // the device overestimated the server's time
	}
	return &Event{At: at, Body: MeetingSeen(c)}
}
