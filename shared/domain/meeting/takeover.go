package meeting

import (
	"slices"
	"time"
)

// TakeOver makes one of the room's administrators a secretary of the meeting, whether or not they are a participant,
// so that no meeting is blocked by an absent secretary. It grants no access to restricted items.
type TakeOver struct {
	// By is who takes over. The server fills it in from the roster.
	By Participant `json:"by,omitzero"`
}

// MeetingTakenOver records that the actor took the meeting over, to inform its other secretaries.
type MeetingTakenOver struct{}

// Kind implements Command.
func (TakeOver) Kind() string { return "meeting.take_over" }

// Kind implements Body. The value is persisted and must never change.
func (MeetingTakenOver) Kind() string { return "meeting.taken_over" }

// TakenOver records who last took a meeting over, and when.
type TakenOver struct {
	By PersonID  `json:"by"`
	At time.Time `json:"at"`
}

// takeOver makes the actor a secretary of the meeting and keeps their other compatible roles. It also works on a closed
// meeting, which may still need conclusions and documents.
func (d *decision) takeOver(c TakeOver) error {
	if !d.state.Exists() || !d.actor.IsAdmin && !d.state.MaySeeMeeting(d.actor.Person) {
		return newRefusal(NotFound, "meeting")
	}
	if !d.actor.IsAdmin {
		return newRefusal(NotAllowed, c.Kind())
	}
	who, takesPart := d.state.People[d.actor.Person]
	if !takesPart {
		if len(d.state.People) >= MaxParticipants {
			return newRefusal(TooMany, "participants")
		}
		who = c.By
		who.Person, who.Roles = d.actor.Person, nil
	}
	if who.HasRole(Secretary) {
		return nil
	}
	who.Roles = append(slices.DeleteFunc(slices.Clone(who.Roles), func(f Role) bool { return f == Guest || f == Projector }), Secretary)
	who, err := who.normalize()
	if err != nil {
		return err
	}
	d.emit("", ParticipantSet{who})
	d.emit("", MeetingTakenOver{})
	return nil
}
