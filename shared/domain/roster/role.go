package roster

import (
	"slices"
	"strings"
)

// Role is a set of rights in the room. It is independent of a person's roles in a meeting.
type Role string

// The roles in a room. None includes another.
const (
	// Administrator manages accounts, units, devices and the server. The role gives no access to meetings.
	Administrator Role = "administrator"
	// Secretary creates meetings, may take over any meeting, and keeps the library, voting rules, lists and templates.
	Secretary Role = "secretary"
	// Auditor reads the audit log.
	Auditor Role = "auditor"
	// Leader gets the statistics of the whole office. The role gives no access to meetings, and nobody holds it by default.
	Leader Role = "leader"
)

// AllRoles returns the roles in their stored order.
func AllRoles() []Role { return append(SetupRoles(), Leader) }

// SetupRoles returns the roles of the person who sets up a room. Person.Admin without a list of roles stands for them.
func SetupRoles() []Role { return []Role{Administrator, Secretary, Auditor} }

// RoleList is a list of roles separated by spaces, or RolesNone. It is a string so that Person stays comparable.
type RoleList string

// RolesNone is the explicit form of an empty RoleList. The empty string means that no list was given.
const RolesNone RoleList = "none"

// HeldRoles returns the person's roles, in the order of AllRoles.
func (p Person) HeldRoles() []Role {
	return slices.DeleteFunc(AllRoles(), func(r Role) bool { return !p.Has(r) })
}

// Has reports whether the person holds a role.
func (p Person) Has(role Role) bool {
	if p.Roles == "" {
		return p.Admin && role != Leader
	}
	return slices.Contains(strings.Fields(string(p.Roles)), string(role))
}

// IsAdmin reports whether the person holds the role Administrator.
func (p Person) IsAdmin() bool { return p.Has(Administrator) }

// IsSecretary reports whether the person holds the room's role Secretary.
func (p Person) IsSecretary() bool { return p.Has(Secretary) }

// IsAuditor reports whether the person holds the role Auditor.
func (p Person) IsAuditor() bool { return p.Has(Auditor) }

// HasAnyRole reports whether the person holds at least one role.
func (p Person) HasAnyRole() bool { return len(p.HeldRoles()) > 0 }

// WithRoles returns the person with exactly these roles, in the stored form: Roles is empty for SetupRoles and for none.
func (p Person) WithRoles(roles ...Role) Person {
	held := slices.DeleteFunc(AllRoles(), func(r Role) bool { return !slices.Contains(roles, r) })
	p.Admin = slices.Contains(held, Administrator)
	p.Roles = ""
	if len(held) > 0 && !slices.Equal(held, SetupRoles()) {
		p.Roles = listOf(held)
	}
	return p
}

// WithExplicitRoles returns the person with Roles filled in. SetPerson then sets exactly these roles.
func (p Person) WithExplicitRoles() Person {
	p.Roles = listOf(p.HeldRoles())
	return p
}

func listOf(roles []Role) RoleList {
	if len(roles) == 0 {
		return RolesNone
	}
	names := make([]string, len(roles))
	for i, r := range roles {
		names[i] = string(r)
	}
	return RoleList(strings.Join(names, " "))
}

// normalizeRoles validates Roles and returns the person in the stored form.
func (p Person) normalizeRoles() (Person, error) {
	listsRoles := p.Roles != "" && p.Roles != RolesNone
	if listsRoles && (!p.HasAnyRole() || len(strings.Fields(string(p.Roles))) != len(p.HeldRoles())) {
		return p, &Refusal{"invalid", "person.roles"}
	}
	if p.Kind != KindPerson {
		return p.WithRoles(), nil
	}
	return p.WithRoles(p.HeldRoles()...), nil
}
