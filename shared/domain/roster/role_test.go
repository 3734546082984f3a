package roster

import (
	"slices"
	"testing"

	"phonghop/shared/domain/org"
)

func roomWithSeparateRoles() State {
	s := State{People: map[PersonID]Person{"all": {ID: "all", Kind: KindPerson, Name: "All", Admin: true}}}
	for _, r := range AllRoles() {
		s.People[PersonID(r)] = Person{ID: PersonID(r), Kind: KindPerson, Name: string(r)}.WithRoles(r)
	}
	return s
}

func TestAdminWithoutRoleListHoldsTheSetupRoles(t *testing.T) {
	e, err := DecodeEvent([]byte(`{"kind":"person.set","v":1,"data":{"person":{"id":"van","kind":"person","name":"Vân","admin":true}}}`))
	if got := Apply(State{}, e).People["van"].HeldRoles(); err != nil || !slices.Equal(got, SetupRoles()) {
		t.Errorf("roles = %v, err = %v", got, err)
	}
}

func TestSetPersonSetsRoles(t *testing.T) {
	for name, c := range map[string]struct {
		person PersonID
		admin  bool
		roles  RoleList
		want   []Role
	}{
		"renaming an administrator":   {"administrator", true, "", []Role{Administrator}},
		"renaming a secretary":        {"secretary", false, "", []Role{Secretary}},
		"setting the flag":            {"auditor", true, "", SetupRoles()},
		"clearing the flag":           {"all", false, "", nil},
		"the setup roles":             {"administrator", true, "auditor secretary administrator", SetupRoles()},
		"and leader":                  {"all", true, "administrator secretary auditor leader", AllRoles()},
		"renaming a leader":           {"leader", false, "", []Role{Leader}},
		"no roles":                    {"secretary", false, RolesNone, nil},
		"the list overrides the flag": {"all", true, "auditor", []Role{Auditor}},
	} {
		s := roomWithSeparateRoles()
		events, err := Decide(s, Actor{Person: "administrator"}, SetPerson{
			Person: Person{ID: c.person, Name: "New", Admin: c.admin, Roles: c.roles},
		})
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}

		got := Apply(s, events[0]).People[c.person]
		if !slices.Equal(got.HeldRoles(), c.want) || got.Admin != slices.Contains(c.want, Administrator) {
			t.Errorf("%s: got %+v, want %v", name, got, c.want)
		}
	}

	for _, bad := range []RoleList{"owner", "auditor owner", "auditor auditor", "none auditor", " "} {
		if _, err := (Person{ID: "x", Name: "X", Roles: bad}).Normalize(); err == nil {
			t.Errorf("roles %q are accepted", bad)
		}
	}
}

func TestEachCommandNeedsItsOwnRole(t *testing.T) {
	s := roomWithSeparateRoles()
	for _, c := range []struct {
		command Command
		role    Role
	}{
		{SetRoomName{Name: "A"}, Administrator},
		{SetPerson{Person: Person{ID: "new", Name: "New"}}, Administrator},
		{LockPerson{Person: "all", On: true}, Administrator},
		{RemovePerson{Person: "all"}, Administrator},
		{RemoveGroup{}, Secretary},
		{RemoveDaysOff{}, Secretary},
	} {
		for _, r := range AllRoles() {
			if _, err := Decide(s, Actor{Person: PersonID(r)}, c.command); (err == nil) != (r == c.role) {
				t.Errorf("%T by %s: %v", c.command, r, err)
			}
		}
	}
}

func TestAdministratorCannotJoinMeetingsThroughTheOrganization(t *testing.T) {
	for who, allowed := range map[PersonID]bool{"administrator": false, "all": true} {
		for _, change := range []org.Change{
			{Units: []org.Unit{{ID: "u", Name: "U", Admins: []PersonID{who}}}},
			{Bodies: []org.Body{{ID: "b", Name: "B", Members: []org.Membership{{Person: who}}}}},
		} {
			if _, err := Decide(roomWithSeparateRoles(), Actor{Person: who}, ChangeOrg{Change: change}); (err == nil) != allowed {
				t.Errorf("%s, %+v: %v", who, change, err)
			}
		}
	}
}

func TestUnitAdministratorCannotGrantRolesOrManageTheirHolders(t *testing.T) {
	s := roomWithSeparateRoles()
	s.People["head"] = Person{ID: "head", Kind: KindPerson, Name: "Head"}
	s.People["staff"] = Person{ID: "staff", Kind: KindPerson, Name: "Staff"}
	s.Org = org.Apply(s.Org, org.Change{
		Units:     []org.Unit{{ID: "u", Name: "U", Admins: []PersonID{"head"}}},
		Positions: []org.Position{{Person: "staff", Unit: "u"}, {Person: "secretary", Unit: "u"}},
	})

	head := Actor{Person: "head"}
	if !s.MayManageAccount(head, "staff") || s.MayManageAccount(head, "secretary") {
		t.Error("a unit's administrator must manage staff, and only staff")
	}
	if _, err := Decide(s, head, SetPerson{Person: s.People["staff"].WithRoles(Secretary)}); err == nil {
		t.Error("a unit's administrator granted a role")
	}
}
