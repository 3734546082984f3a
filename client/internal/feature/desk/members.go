package desk

import (
	"slices"
	"time"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// memberUpdates returns the participants to set so that a meeting's members are those of its body on the day of the
// meeting. Updates that remove a right are sorted first, because a meeting has only one chairman at a time. The result
// includes members deleted from the roster, who can only be removed from the meeting.
func memberUpdates(s meeting.State, room roster.State, day org.Date) (out []meeting.Participant) {
	if s.Body == "" || s.Phase == meeting.Closed || len(s.Sittings) > 0 {
		return nil
	}

	isMember := map[meeting.PersonID]bool{}
	for _, m := range room.MembersOn(s.Body, day) {
		old := s.People[m.Person]
		name := room.People[m.Person].Name
		if want := old.WithMembership(m); name != "" && (!old.Member || old.Chairman != want.Chairman) {
			want.Name = name
			out = append(out, want)
		}
		isMember[m.Person] = name != ""
	}

	for _, p := range agenda.ParticipantsByPrecedence(s) {
		if p.Member && !isMember[p.Person] {
			out = append(out, withoutMembership(p))
		}
	}

	if i := slices.IndexFunc(out, func(p meeting.Participant) bool { return p.Chairman }); i >= 0 {
		out[i], out[len(out)-1] = out[len(out)-1], out[i]
	}

	return out
}

func withoutMembership(p meeting.Participant) meeting.Participant {
	p.Member = false
	p.Chairman = false
	p.Roles = slices.DeleteFunc(slices.Clone(p.Roles), func(r meeting.Role) bool { return r == meeting.Chair })
	return p
}

// withCurrentMembers adapts copied participants to the body of the new meeting. It omits former members, unless they
// are secretaries.
func withCurrentMembers(
	people map[meeting.PersonID]meeting.Participant,
	room roster.State,
	desc meeting.Description,
	now time.Time,
) map[meeting.PersonID]meeting.Participant {
	out := map[meeting.PersonID]meeting.Participant{}
	for id, p := range people {
		if desc.Body == "" || !p.Member {
			out[id] = p
		} else if p.HasRole(meeting.Secretary) {
			out[id] = withoutMembership(p)
		}
	}

	for _, m := range room.MembersOn(desc.Body, desc.Day(now)) {
		if p, ok := people[m.Person]; ok {
			out[m.Person] = p.WithMembership(m)
		}
	}

	return out
}
