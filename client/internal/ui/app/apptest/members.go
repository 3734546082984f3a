package apptest

import (
	"fmt"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// AddMembers adds members to the committee and to the sample meeting, after all others in precedence. They are not checked in, and
// cannot sign in. It returns their IDs in the order of the names.
func (r *Room) AddMembers(names ...string) []meeting.PersonID {
	r.T.Helper()
	ids := r.addPeople("member", "Ủy viên", names)

	committee := r.Roster().Org.Bodies[official.CommitteeBody]
	for _, id := range ids {
		committee.Members = append(committee.Members, org.Membership{Person: id})
	}
	r.ChangeRoster(roster.ChangeOrg{Change: org.Change{Bodies: []org.Body{committee}}})

	r.addParticipants(ids, true)
	return ids
}

// AddAttendees is like AddMembers for people outside the committee, whose size is limited.
func (r *Room) AddAttendees(names ...string) []meeting.PersonID {
	r.T.Helper()
	ids := r.addPeople("attendee", "", names)
	r.addParticipants(ids, false)
	return ids
}

func (r *Room) addPeople(idPrefix, position string, names []string) (ids []meeting.PersonID) {
	r.T.Helper()
	count := len(r.Roster().People)

	var commands []roster.Command
	for i, name := range names {
		person := roster.Person{Kind: roster.KindPerson, Name: name, Position: position, Order: count + i + 1}
		person.ID = meeting.PersonID(fmt.Sprint(idPrefix, "-", person.Order))
		ids = append(ids, person.ID)
		commands = append(commands, roster.SetPerson{Person: person})
	}

	r.ChangeRoster(commands...)
	return ids
}

func (r *Room) addParticipants(ids []meeting.PersonID, areMembers bool) {
	r.T.Helper()
	var commands []meeting.Command
	for _, id := range ids {
		commands = append(commands, meeting.SetParticipant{Participant: meeting.Participant{Person: id, Member: areMembers}})
	}
	r.Do(Secretary, commands...)
}

// NumberedNames returns count names, from "prefix 1" on.
func NumberedNames(prefix string, count int) (names []string) {
	for i := range count {
		names = append(names, fmt.Sprint(prefix, " ", i+1))
	}
	return names
}
