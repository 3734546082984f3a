package meeting

import (
	"time"

	"phonghop/shared/text"
)

// Discard deletes a draft meeting and records a reason, which the meeting's secretaries can still see. If Undo is true,
// it restores the draft instead. A published meeting cannot be deleted; see Cancel.
type Discard struct {
	Reason string `json:"reason,omitempty"` // may have several paragraphs
	Undo   bool   `json:"undo,omitempty"`
}

// MeetingDiscarded records that the draft was deleted or, with Undo, restored.
type MeetingDiscarded struct {
	Reason string `json:"reason,omitempty"`
	Undo   bool   `json:"undo,omitempty"`
}

// Kind implements Command.
func (Discard) Kind() string { return "meeting.discard" }

// Kind implements Body. The value is persisted and must never change.
func (MeetingDiscarded) Kind() string { return "meeting.discarded" }

var _ = declare(command[Discard]{
	decide:   (*decision).discardOrRestoreDraft,
	by:       (*decision).requireSecretary,
	purposes: meetingsAndPolls,
	evenIf:   discarded,
})

// DraftDeletionRecord records why, when and by whom a draft was deleted. At is zero if it was not.
type DraftDeletionRecord struct {
	Reason string    `json:"reason"`
	By     PersonID  `json:"by"`
	At     time.Time `json:"at"`
}

// IsDiscarded reports whether the draft was deleted.
func (s State) IsDiscarded() bool { return !s.Discarded.At.IsZero() }

var _ = declareEvent(StreamMeeting, State.applyMeetingDiscarded)

func (s State) applyMeetingDiscarded(b MeetingDiscarded, e Event) State {
	s.Discarded = DraftDeletionRecord{}
	if !b.Undo {
		s.Discarded = DraftDeletionRecord{Reason: b.Reason, By: e.By, At: e.At}
	}
	return s
}

func (d *decision) discardOrRestoreDraft(c Discard) error {
	if d.state.Phase != Draft {
		return newRefusal(BadState, string(d.state.Phase))
	}
	if c.Undo == !d.state.IsDiscarded() {
		return nil
	}

	if c.Undo {
		d.emit("", MeetingDiscarded{Undo: true})
		return nil
	}

	reason, ok := text.CleanParagraphs(c.Reason, 1, MaxReason)
	if !ok {
		return newRefusal(Invalid, "reason")
	}

	d.emit("", MeetingDiscarded{Reason: reason})
	return nil
}
