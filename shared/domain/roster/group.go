package roster

import (
	"maps"
	"slices"

	"phonghop/shared/text"
)

// GroupID identifies a saved group: 1 to 64 characters from [A-Za-z0-9_-].
type GroupID string

// Limits on saved groups.
const (
	MaxGroups       = 30  // groups per room
	MaxGroupMembers = 500 // people per group
)

// GroupRole is a role that a person gets when the group is added to a meeting.
type GroupRole string

// The roles in a group. A person without any attends as a delegate who has no vote.
const (
	GroupRoleChair        GroupRole = "chair"
	GroupRoleSecretary    GroupRole = "secretary"
	GroupRoleGuest        GroupRole = "guest"
	GroupRoleProjector    GroupRole = "projector"
	GroupRoleVotingMember GroupRole = "member"
	GroupRoleChairman     GroupRole = "chairman"      // the Chairman of the committee
	GroupRoleWholeMeeting GroupRole = "whole_meeting" // a guest who attends every item
)

var groupRoles = []GroupRole{
	GroupRoleChair, GroupRoleSecretary, GroupRoleGuest, GroupRoleProjector, GroupRoleVotingMember, GroupRoleChairman,
	GroupRoleWholeMeeting,
}

// Group is a saved list of participants that a secretary can add to a meeting in one step. Changing it changes no
// meeting. It gives access only to the documents that are issued to it; see org.Recipient.
type Group struct {
	ID   GroupID `json:"id"`
	Name string  `json:"name"`
	// IsOfficial means that documents print Name, such as "Thường trực Đảng ủy", in place of the members (SPEC [U21]).
	IsOfficial bool `json:"is_official,omitempty"`
	// Members may include people who were later removed from the roster.
	Members []GroupMember `json:"members"`
}

// GroupMember is one person in a Group.
type GroupMember struct {
	Person PersonID    `json:"person"`
	Roles  []GroupRole `json:"roles,omitempty"`
}

// SetGroup is the command to add or replace a group.
type SetGroup struct{ Group Group }

// RemoveGroup is the command to delete a group.
type RemoveGroup struct{ Group GroupID }

func (SetGroup) requiredRole() Role    { return Secretary }
func (RemoveGroup) requiredRole() Role { return Secretary }

// GroupSet is the event that adds or replaces a group.
type GroupSet struct {
	Group Group `json:"group"`
}

// GroupRemoved is the event that deletes a group.
type GroupRemoved struct {
	Group GroupID `json:"group"`
}

// Kind implements Event.
func (GroupSet) Kind() string { return "group.set" }

// Kind implements Event.
func (GroupRemoved) Kind() string { return "group.removed" }

var _ = eventTypes.Declare(GroupSet{}, GroupRemoved{})

func (c SetGroup) decide(s State, a Actor) (events []Event, err error) {
	g := c.Group
	old, exists := s.Groups[g.ID]
	switch {
	case !text.ValidID(string(g.ID)):
		return nil, &Refusal{"invalid", "group.id"}
	case !exists && len(s.Groups) >= MaxGroups:
		return nil, &Refusal{"too_many", "groups"}
	case len(g.Members) > MaxGroupMembers:
		return nil, &Refusal{"too_many", "group.members"}
	case !s.areValidGroupMembers(g.Members):
		return nil, &Refusal{"invalid", "group.members"}
	}

	if g.Name, err = cleanLine("group.name", g.Name, 1, MaxName); err != nil {
		return nil, err
	}

	if g.Name == old.Name && g.IsOfficial == old.IsOfficial &&
		slices.EqualFunc(g.Members, old.Members, func(a, b GroupMember) bool {
			return a.Person == b.Person && slices.Equal(a.Roles, b.Roles)
		}) {
		return nil, nil
	}

	isAdded := func(m GroupMember) bool { return !slices.Contains(s.GroupPeople(g.ID, ""), m.Person) }
	if s.isStandingRecipient(g.ID) && !s.ScopeOf(a).Everything && slices.ContainsFunc(g.Members, isAdded) {
		return nil, &Refusal{"not_allowed", "standing recipient"} // the new member would read the documents of every meeting
	}

	return []Event{GroupSet{g}}, nil
}

// areValidGroupMembers reports whether there is at least one member, each is on the roster and listed once, and each
// role is known and listed once.
func (s State) areValidGroupMembers(members []GroupMember) bool {
	seen := map[PersonID]bool{}
	for _, m := range members {
		if _, ok := s.People[m.Person]; !ok || seen[m.Person] {
			return false
		}
		seen[m.Person] = true
		for i, role := range m.Roles {
			if !slices.Contains(groupRoles, role) || slices.Contains(m.Roles[:i], role) {
				return false
			}
		}
	}

	return len(members) > 0
}

func (c RemoveGroup) decide(s State, _ Actor) ([]Event, error) {
	if _, ok := s.Groups[c.Group]; !ok {
		return nil, nil
	}
	return []Event{GroupRemoved(c)}, nil
}

func (e GroupSet) apply(s State) State {
	groups := make(map[GroupID]Group, len(s.Groups)+1)
	maps.Copy(groups, s.Groups)
	s.Groups = groups
	groups[e.Group.ID] = e.Group
	return s
}

func (e GroupRemoved) apply(s State) State {
	s.Groups = maps.Clone(s.Groups)
	delete(s.Groups, e.Group)
	if len(s.Groups) == 0 {
		s.Groups = nil // as after Restore
	}
	return s
}
