package meeting

import (
	"maps"
	"slices"
	"time"
)

// TakeOver makes a room secretary a secretary of the meeting, even if they are not a participant. This
// lets work continue when the meeting's secretary is absent. It grants no access to restricted items, except in a unit's draft.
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

var _ = declare(command[TakeOver]{
	decide:          (*decision).takeOver,
	byServer:        (*decision).takeOver,
	checksAllItself: true,
	ignoresVoteBase: true,
})

// AdminTakeoverRecord records which room secretary last made themselves a secretary of the meeting, and when.
type AdminTakeoverRecord struct {
	By PersonID  `json:"by"`
	At time.Time `json:"at"`
}

// takeOver makes the actor a secretary of the meeting. The actor keeps any roles that can be combined with the
// Secretary role. This also works after the meeting is closed, because conclusions and documents can still be added
// then.
func (d *decision) takeOver(c TakeOver) error {
	if !d.state.Exists() || (!d.actor.IsRoomSecretary && !d.state.MaySeeMeeting(d.actor.Person)) {
		return newRefusal(NotFound, "meeting")
	}
	if !d.actor.IsRoomSecretary {
		return newRefusal(NotAllowed, c.Kind())
	}

	if d.isOutsideSubject(d.actor.Person) {
		return newRefusal(OutsideAudience, "person")
	}

	who, takesPart := d.state.People[d.actor.Person]
	if !takesPart {
		if len(d.state.People) >= MaxParticipants {
			return newRefusal(TooMany, "participants")
		}
		who = c.By
		who.Person = d.actor.Person
		who.Roles = nil
	}

	if !who.HasRole(Secretary) {
		who.Roles = append(slices.DeleteFunc(slices.Clone(who.Roles), func(f Role) bool { return f == Guest || f == Projector }), Secretary)
		who, err := who.normalize()
		if err != nil {
			return err
		}
		d.emit("", ParticipantSet{who})
	} else if !d.state.IsUnitDraft {
		return nil
	}

	if d.state.IsUnitDraft {
		d.removeUnitSecretaries()
		d.joinRestrictedItems()
	}

	d.emit("", MeetingTakenOver{})
	return nil
}

// removeUnitSecretaries takes the Secretary role from everybody who is not a room secretary. The unit chose them, and the
// role now gives rights outside the meeting, such as reading contacts and using the number register (SPEC U14).
func (d *decision) removeUnitSecretaries() {
	for _, id := range slices.Sorted(maps.Keys(d.state.People)) {
		if p := d.state.People[id]; p.HasRole(Secretary) && id != d.actor.Person && !d.actor.Roster.People[id].IsSecretary() {
			p.Roles = slices.DeleteFunc(slices.Clone(p.Roles), func(r Role) bool { return r == Secretary })
			if len(p.Roles) == 0 {
				p.Roles = nil // as after decoding
			}
			d.emit("", ParticipantSet{p})
		}
	}
}

// joinRestrictedItems lets the actor see all of a unit's draft. Otherwise no secretary could change an item that its author restricted.
func (d *decision) joinRestrictedItems() {
	for _, id := range slices.Sorted(maps.Keys(d.state.Items)) {
		if i := d.state.Items[id]; i.Restricted && !slices.Contains(i.Audience, d.actor.Person) {
			d.emit("", AudienceSet{
				ID:         id,
				Restricted: true,
				Audience:   sortedPeople(append(slices.Clone(i.Audience), d.actor.Person)),
				Wider:      i.Wider,
				Inherited:  i.Inherited,
			})
		}
	}
}

var _ = declareEvent(StreamMeeting, State.applyTakeover)

func (s State) applyTakeover(_ MeetingTakenOver, e Event) State {
	s.TakenOver = AdminTakeoverRecord{e.By, e.At}
	s.IsUnitDraft = false
	return s
}
