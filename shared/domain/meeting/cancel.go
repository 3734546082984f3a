package meeting

import (
	"time"

	"phonghop/shared/text"
)

// Cancel calls off a published meeting that has had no sitting. It also cancels the votes that have no announced
// result, and closes the meeting. Reopen takes it back. Only the meeting's secretaries may send it.
type Cancel struct {
	Reason string `json:"reason"` // one line; all participants can read it
}

// MeetingCancelled records why the meeting was called off. MeetingClosed always follows it.
type MeetingCancelled struct {
	Reason string `json:"reason"`
}

// Kind implements Command.
func (Cancel) Kind() string { return "meeting.cancel" }

// Kind implements Body. The value is persisted and must never change.
func (MeetingCancelled) Kind() string { return "meeting.cancelled" }

var _ = declare(command[Cancel]{
	decide:   (*decision).cancelMeeting,
	by:       (*decision).requireSecretary,
	purposes: meetingsAndPolls,
	evenIf:   cancelled,
})

// CancellationRecord records why, when and by whom a meeting was cancelled. At is zero if it was not.
type CancellationRecord struct {
	Reason string    `json:"reason"`
	By     PersonID  `json:"by"`
	At     time.Time `json:"at"`
}

// IsCancelled reports whether the meeting was called off. Its phase is then Closed.
func (s State) IsCancelled() bool { return !s.Cancelled.At.IsZero() }

func (d *decision) cancelMeeting(c Cancel) error {
	if d.state.IsCancelled() {
		return nil
	}
	if d.state.Phase != Published {
		return newRefusal(BadState, string(d.state.Phase))
	}

	reason, err := cleanReasonForInvitees(c.Reason)
	if err != nil {
		return err
	}

	for _, id := range d.state.Agenda {
		for _, v := range d.state.Contents[id].Votes {
			if v.isUnopened() || v.isUnfinished() {
				d.emit(id, VoteCancelled{v.ID, reason})
			}
		}
	}

	d.emit("", MeetingCancelled{reason})
	d.emit("", MeetingClosed{})
	return nil
}

// MaxScheduleReason is the maximum length of the reason for cancelling or rescheduling a meeting, in runes. The reason
// must fit into a text message.
const MaxScheduleReason = 300

func cleanReasonForInvitees(s string) (string, error) {
	reason, ok := text.CleanLine(s, 0, MaxScheduleReason)
	switch {
	case !ok:
		return "", newRefusal(Invalid, "reason")
	case reason == "":
		return "", newRefusal(NeedsReason, "reason")
	}
	return reason, nil
}

var _ = declareEvent(StreamMeeting, State.applyCancellation)

func (s State) applyCancellation(b MeetingCancelled, e Event) State {
	s.Cancelled = CancellationRecord{Reason: b.Reason, By: e.By, At: e.At}
	return s
}
