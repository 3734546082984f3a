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
func (r *Room) AddMembers(names ...string) (ids []meeting.PersonID) {
	r.T.Helper()
	count := len(r.Roster().People)
	committee := r.Roster().Org.Bodies[official.CommitteeBody]

	var people []roster.Command
	var participants []meeting.Command
	for i, name := range names {
		order := count + i + 1
		id := meeting.PersonID(fmt.Sprint("member-", order))
		ids = append(ids, id)

		person := roster.Person{ID: id, Kind: roster.KindPerson, Name: name, Position: "Ủy viên", Order: order}
		people = append(people, roster.SetPerson{Person: person})
		participants = append(participants, meeting.SetParticipant{Participant: meeting.Participant{Person: id, Member: true}})
		committee.Members = append(committee.Members, org.Membership{Person: id})
	}

	r.ChangeRoster(append(people, roster.ChangeOrg{Change: org.Change{Bodies: []org.Body{committee}}})...)
	r.Do(Secretary, participants...)
	return ids
}

// NumberedNames returns count names, from "prefix 1" on.
func NumberedNames(prefix string, count int) (names []string) {
	for i := range count {
		names = append(names, fmt.Sprint(prefix, " ", i+1))
	}
	return names
}
