package admin

import (
	"cmp"
	"slices"

	"github.com/google/uuid"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Group is a saved group of participants.
type Group struct {
	ID         roster.GroupID
	Name       string
	IsOfficial bool
	// Participants have a person ID and roles, but no name. People who have left the roster are omitted.
	Participants []meeting.Participant
}

// groupFlags returns the flags of p that a group stores as roles.
func groupFlags(p *meeting.Participant) map[roster.GroupRole]*bool {
	return map[roster.GroupRole]*bool{
		roster.GroupRoleVotingMember: &p.Member,
		roster.GroupRoleChairman:     &p.Chairman,
		roster.GroupRoleWholeMeeting: &p.WholeMeetingGuest,
	}
}

// Groups returns the room's saved groups, sorted by name.
func (svc *RoomService) Groups() []Group {
	room := svc.device.SessionView().Roster
	var groups []Group
	for _, saved := range room.Groups {
		g := Group{ID: saved.ID, Name: saved.Name, IsOfficial: saved.IsOfficial}
		for _, m := range saved.Members {
			if _, ok := room.People[m.Person]; ok {
				g.Participants = append(g.Participants, participantOf(m))
			}
		}
		groups = append(groups, g)
	}

	slices.SortStableFunc(groups, func(a, b Group) int {
		return cmp.Or(text.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	return groups
}

func participantOf(m roster.GroupMember) meeting.Participant {
	p := meeting.Participant{Person: m.Person}
	for _, role := range m.Roles {
		if flag := groupFlags(&p)[role]; flag != nil {
			*flag = true
		} else {
			p.Roles = append(p.Roles, meeting.Role(role))
		}
	}

	return p
}

func groupMemberOf(p meeting.Participant) roster.GroupMember {
	m := roster.GroupMember{Person: p.Person}
	for _, role := range p.Roles {
		m.Roles = append(m.Roles, roster.GroupRole(role))
	}

	for role, flag := range groupFlags(&p) {
		if *flag {
			m.Roles = append(m.Roles, role)
		}
	}

	slices.Sort(m.Roles)
	return m
}

// SaveGroup saves participants and their roles as a group, and replaces a group of the same name. It omits stand-ins,
// who attend only one meeting, and people who have left the roster. done is called once, on any goroutine.
func (svc *RoomService) SaveGroup(name string, isOfficial bool, participants []meeting.Participant, done func(error)) {
	g := roster.Group{ID: roster.GroupID(uuid.NewString()), Name: name, IsOfficial: isOfficial}
	for _, old := range svc.Groups() {
		if old.Name == name {
			g.ID = old.ID
		}
	}

	people := svc.device.SessionView().Roster.People
	for _, p := range participants {
		if _, ok := people[p.Person]; ok && p.StandInFor == "" {
			g.Members = append(g.Members, groupMemberOf(p))
		}
	}

	svc.device.Send(protocol.SaveGroup.With(g, string(g.ID)).Call, nil, done)
}
