package meeting

import (
	"maps"
	"slices"

	"phonghop/shared/domain/roster"
)

// This file applies the corrections of names (SPEC [U17]) when a meeting is read. Stored events do not change.

// RespellEvents returns the events with the names that the roster records as misspelt corrected.
func RespellEvents(events []Event, room roster.State) []Event {
	out := slices.Clone(events)
	for i, e := range out {
		switch b := e.Body.(type) {
		case ParticipantSet:
			b.Participant = b.Participant.respelled(room)
			out[i].Body = b
		case MembershipCorrected:
			b.Participant = b.Participant.respelled(room)
			out[i].Body = b
		case UnitInvited:
			b.Name = room.RespellUnit(b.Unit, b.Name)
			out[i].Body = b
		case ItemAdded:
			b.Details = b.Details.respelled(room)
			out[i].Body = b
		case ItemChanged:
			b.Details = b.Details.respelled(room)
			out[i].Body = b
		case AudienceSet:
			b.Details = b.Details.respelled(room)
			out[i].Body = b
		case ItemDetailsSet:
			b.Details = b.Details.respelled(room)
			out[i].Body = b
		}
	}

	return out
}

// RespellPeople is like RespellEvents for the participants of a state. It returns the same map if nothing changes.
func RespellPeople(people map[PersonID]Participant, room roster.State) map[PersonID]Participant {
	var out map[PersonID]Participant
	for who, p := range people {
		if right := p.respelled(room); !right.equal(p) {
			if out == nil {
				out = maps.Clone(people)
			}
			out[who] = right
		}
	}

	if out == nil {
		return people
	}
	return out
}

func (p Participant) respelled(room roster.State) Participant {
	p.Name = room.RespellName(p.Person, p.Name)
	p.Position, p.Unit = room.RespellPost(p.Person, p.Position, p.Unit)
	return p
}

func (b ItemDetails) respelled(room roster.State) ItemDetails {
	b.Unit = room.RespellUnit(b.UnitID, b.Unit)
	return b
}
