package meeting

import (
	"slices"
	"time"
)

// TakeOver makes a room secretary a secretary of the meeting, even if they are not a participant. This
// lets work continue when the meeting's secretary is absent. It grants no access to restricted items.
type TakeOver struct {
	// By is who takes over. The server fills it in from the roster.
	By Participant `json:"by,omitzero"`
}

// MeetingTakenOver records that a room secretary made themselves a secretary of the meeting. The event informs the
// meeting's other secretaries.
type MeetingTakenOver struct{}

// Kind implements Command.
func (TakeOver) Kind() string { return "meeting.take_over" }

// Kind implements Body. The value is persisted and must never change.
func (MeetingTakenOver) Kind() string { return "meeting.taken_over" }

// AdminTakeoverRecord records which room secretary last made themselves a secretary of the meeting, and when.
type AdminTakeoverRecord struct {
	By PersonID  `json:"by"`
	At time.Time `json:"at"`
}

// takeOver makes the actor a secretary of the meeting. The actor keeps any roles that can be combined with the
// Secretary role. This also works after the meeting is closed, because conclusions and documents can still be added
// then.
func (d *decision) takeOver(c TakeOver) error {
	if !d.state.Exists() || !d.actor.IsRoomSecretary && !d.state.MaySeeMeeting(d.actor.Person) {
		return newRefusal(NotFound, "meeting")
	}
	if !d.actor.IsRoomSecretary {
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
		if d.state.IsUnitDraft {
			d.emit("", MeetingTakenOver{})
		}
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
