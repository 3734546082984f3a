package roster

import (
	"errors"
	"reflect"
	"slices"
	"strconv"
	"testing"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/seating"
)

const testDay = org.Date("2026-07-01")

// office returns a roster in which "admin" administers the room, and "head" the unit "finance" with its unit "audit".
func office(t *testing.T) State {
	s := State{VotingRules: map[RuleID]Rule{"own": {ID: "own"}, "general": {ID: "general"}}}
	for _, id := range []PersonID{"admin", "head", "clerk", "member", "shared", "left", "nurse", "unplaced"} {
		s = Apply(s, PersonSet{Person{ID: id, Kind: KindPerson, Name: string(id), Admin: id == "admin"}})
	}

	return applyAs(t, s, "admin", change(org.Change{
		Units: []org.Unit{
			{ID: "finance", Name: "Tài chính", Admins: []PersonID{"head"}},
			{ID: "audit", Parent: "finance", Name: "Thanh tra"},
			{ID: "health", Name: "Y tế"},
		},
		Positions: []org.Position{
			{Person: "admin", Unit: "finance"},
			{Person: "head", Unit: "finance"},
			{Person: "clerk", Unit: "audit", Title: "Chuyên viên"},
			{Person: "member", Unit: "finance"},
			{Person: "shared", Unit: "finance"},
			{Person: "shared", Unit: "health"},
			{Person: "nurse", Unit: "health"},
			{Person: "left", Unit: "finance", Period: org.Period{Until: "2026-06-30"}},
		},
		Bodies: []org.Body{{ID: "board", Name: "Thường trực", Rules: []string{"own"}, Members: []org.Membership{{Person: "member"}}}},
	}))
}

func change(c org.Change) Command { return ChangeOrg{Change: c} }
func setUnit(u org.Unit) Command  { return change(org.Change{Units: []org.Unit{u}}) }
func place(p org.Position) Command {
	return change(org.Change{Positions: []org.Position{p}})
}

// applyAs applies a command. It checks that the events and the state survive encoding, and that a retry does nothing.
func applyAs(t *testing.T, s State, by PersonID, c Command) State {
	t.Helper()
	events, err := Decide(s, Actor{Person: by, Today: testDay}, c)
	if err != nil || len(events) == 0 {
		t.Fatalf("%+v: %v, %v", c, events, err)
	}

	for _, e := range events {
		data, _ := EncodeEvent(e)
		if e, err = DecodeEvent(data); err != nil {
			t.Fatal(err)
		}
		s = Apply(s, e)
	}

	data, _ := s.Snapshot()
	if restored, err := Restore(data); err != nil || !reflect.DeepEqual(restored, s) {
		t.Fatalf("restored %+v, %v", restored, err)
	}
	if again, err := Decide(s, Actor{Person: by, Today: testDay}, c); err != nil || len(again) > 0 {
		t.Fatalf("retry of %+v: %v, %v", c, again, err)
	}

	return s
}

func refusalOf(s State, by PersonID, c Command) Refusal {
	refusal := &Refusal{}
	if _, err := Decide(s, Actor{Person: by, Today: testDay}, c); err != nil && !errors.As(err, &refusal) {
		return Refusal{"not a refusal", err.Error()}
	}
	return *refusal
}

func TestUnitAdministratorIsLimitedToTheSubtree(t *testing.T) { // [U3]
	s := office(t)
	newPerson := func(p Person, units ...org.UnitID) Command {
		c := SetPerson{Person: p}
		for _, u := range units {
			c.Positions = append(c.Positions, org.Position{Unit: u})
		}
		return c
	}

	allowed := map[string]Command{
		"add a unit": setUnit(org.Unit{ID: "new", Parent: "audit", Name: "Tổ 1", Admins: []PersonID{"clerk"}}),
		"add two levels": change(org.Change{
			Units:     []org.Unit{{ID: "a", Parent: "audit", Name: "A"}, {ID: "b", Parent: "a", Name: "B"}},
			Positions: []org.Position{{Person: "clerk", Unit: "b"}},
		}),
		"rename a unit":    setUnit(org.Unit{ID: "audit", Parent: "finance", Name: "Kiểm tra"}),
		"promote":          place(org.Position{Person: "clerk", Unit: "finance", Title: "Phó phòng"}),
		"add a person":     newPerson(Person{ID: "new", Name: "Mới"}, "audit"),
		"correct a name":   SetPerson{Person: Person{ID: "clerk", Name: "Sửa", Position: "Chuyên viên", Unit: "Thanh tra"}},
		"lock own staff":   LockPerson{"clerk", true},
		"end own position": change(org.Change{RemovedPositions: []org.Position{{Person: "shared", Unit: "finance"}}}),
	}

	for name, c := range allowed {
		if got := refusalOf(s, "nurse", c); got.Code != "not_allowed" {
			t.Errorf("%s, by somebody else: %v", name, got)
		}
		applyAs(t, s, "head", c)
	}

	refused := map[string]Command{
		"add a top-level unit":    setUnit(org.Unit{ID: "new", Name: "Mới"}),
		"edit the own unit":       setUnit(org.Unit{ID: "finance", Name: "Tài chính", Admins: []PersonID{"clerk"}}),
		"take another unit":       setUnit(org.Unit{ID: "health", Parent: "finance", Name: "Y tế"}),
		"move a unit out":         setUnit(org.Unit{ID: "audit", Parent: "health", Name: "Thanh tra"}),
		"place elsewhere":         place(org.Position{Person: "clerk", Unit: "health"}),
		"take an unplaced person": place(org.Position{Person: "unplaced", Unit: "finance"}),
		"take back who left":      place(org.Position{Person: "left", Unit: "audit"}),
		"end another's position":  change(org.Change{RemovedPositions: []org.Position{{Person: "shared", Unit: "health"}}}),
		"remove a body":           change(org.Change{RemovedBodies: []org.BodyID{"board"}}),
		"add without a position":  newPerson(Person{ID: "new", Name: "Mới"}),
		"add elsewhere":           newPerson(Person{ID: "new", Name: "Mới"}, "audit", "health"),
		"add an administrator":    newPerson(Person{ID: "new", Name: "Mới", Admin: true}, "audit"),
		"add a projector":         newPerson(Person{ID: "new", Name: "Mới", Kind: KindProjector}, "audit"),
		"grant room rights":       SetPerson{Person: Person{ID: "clerk", Name: "clerk", Admin: true}},
		"transfer by text":        SetPerson{Person: Person{ID: "clerk", Name: "clerk", Unit: "Y tế"}},
		"add a unit by text":      newPerson(Person{ID: "new", Name: "Mới", Unit: "Mới"}),
		"remove a person":         RemovePerson{"clerk"},
		"save a seat map":         SetHall{ID: "a", Name: "A", Plan: &seating.Plan{Shape: seating.Round, Seats: 4}},
	}

	for _, who := range []PersonID{"admin", "head", "member", "shared", "left", "nurse", "unplaced"} {
		refused["lock "+string(who)] = LockPerson{who, true}
	}

	for name, c := range refused {
		if got := refusalOf(s, "head", c); got.Code != "not_allowed" {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestInvalidOrgChangesAreRefused(t *testing.T) { // [U1]
	s := office(t)
	board := func(version int, members ...org.Membership) Command {
		return change(org.Change{Bodies: []org.Body{{ID: "board", Version: version, Name: "Thường trực", Members: members}}})
	}

	var chain org.Change
	for i, parent := 0, org.UnitID(""); i <= org.MaxUnitDepth; i++ {
		chain.Units = append(chain.Units, org.Unit{ID: org.UnitID(strconv.Itoa(i)), Parent: parent, Name: "x"})
		parent = chain.Units[i].ID
	}

	empty := applyAs(t, s, "admin", setUnit(org.Unit{ID: "empty", Name: "Trống"}))
	removeEmpty := ChangeOrg{Change: org.Change{RemovedUnits: []org.UnitID{"empty"}}}
	applyAs(t, empty, "admin", removeEmpty)
	removeEmpty.UsedUnits = map[org.UnitID]bool{"empty": true}

	for _, test := range []struct {
		c    Command
		want Refusal
	}{
		{setUnit(org.Unit{ID: "finance", Parent: "audit", Name: "x"}), Refusal{"delegation_cycle", "unit.parent"}},
		{setUnit(org.Unit{ID: "health", Parent: "health", Name: "x"}), Refusal{"delegation_cycle", "unit.parent"}},
		{setUnit(org.Unit{ID: "new", Parent: "none", Name: "x"}), Refusal{"not_found", "unit.parent"}},
		{setUnit(org.Unit{ID: "new", Name: " Y  TẾ"}), Refusal{"id_already_used", "unit.name"}},
		{setUnit(org.Unit{Name: "x"}), Refusal{"invalid", "unit.id"}},
		{setUnit(org.Unit{ID: "new", Name: "x", Admins: []PersonID{"nobody"}}), Refusal{"not_found", "person"}},
		{change(chain), Refusal{"too_many", "unit.levels"}},
		{change(org.Change{RemovedUnits: []org.UnitID{"health"}}), Refusal{"in_use", "unit"}},
		{removeEmpty, Refusal{"in_use", "unit"}},
		{
			ChangeOrg{Change: org.Change{RemovedBodies: []org.BodyID{"board"}}, UsedBodies: map[org.BodyID]bool{"board": true}},
			Refusal{"in_use", "body"},
		},
		{RemoveRule{"own"}, Refusal{"in_use", "rule"}},
		{
			place(org.Position{Person: "nurse", Unit: "health", Period: org.Period{From: "2027-01-01"}}),
			Refusal{"id_already_used", "position"},
		},
		{place(org.Position{Person: "nurse", Unit: "audit", Period: org.Period{From: "2027-02-30"}}), Refusal{"invalid", "period"}},
		{
			place(org.Position{Person: "nurse", Unit: "audit", Period: org.Period{From: "2027-02-02", Until: "2027-02-01"}}),
			Refusal{"invalid", "period"},
		},
		{board(0), Refusal{"changed_since_read", "body.version"}},
		{
			board(1, org.Membership{Person: "head"}, org.Membership{Person: "head", Role: org.Chairman}),
			Refusal{"id_already_used", "member"},
		},
		{
			board(
				1,
				org.Membership{Person: "head", Role: org.Chairman, Period: org.Period{Until: testDay}},
				org.Membership{Person: "clerk", Role: org.Chairman, Period: org.Period{From: testDay}},
			),
			Refusal{"id_already_used", "member.chairman"},
		},
		{SetHall{ID: "a", Name: "A", Plan: &seating.Plan{Shape: seating.Round, Seats: 61}}, Refusal{"invalid", "hall.plan"}},
	} {
		if got := refusalOf(empty, "admin", test.c); got != test.want {
			t.Errorf("%+v: got %v, want %v", test.c, got, test.want)
		}
	}
}

func TestShownPositionFollowsATransfer(t *testing.T) { // [U2]
	s := office(t)
	old := s.Org.PositionsOf("clerk")[0]

	transfer := func(last, first org.Date) State {
		ended := old
		ended.Until = last
		return applyAs(t, s, "admin", change(org.Change{
			RemovedPositions: []org.Position{old},
			Positions: []org.Position{
				ended,
				{Person: "clerk", Unit: "health", Title: "Trưởng phòng", Period: org.Period{From: first}},
			},
		}))
	}
	if p := transfer("2026-06-30", testDay).People["clerk"]; p.Position != "Trưởng phòng" || p.Unit != "Y tế" {
		t.Errorf("%+v", p)
	}

	later := transfer("2026-07-31", "2026-08-01")
	if now, then := later.People["clerk"], later.PersonOn("clerk", "2026-08-01"); now.Unit != "Thanh tra" || then.Unit != "Y tế" {
		t.Errorf("%+v, %+v", now, then)
	}
	if got := later.Org.UnitsOf("clerk", "2026-07-31"); !slices.Equal(got, []org.UnitID{"audit"}) {
		t.Errorf("units on the last day: %v", got)
	}

	events, _ := Decide(later, Actor{IsOwner: true, Today: "2026-08-01"}, BeginDay{})
	if len(events) != 1 || Apply(later, events[0]).People["clerk"].Unit != "Y tế" {
		t.Errorf("on the first day: %+v", events)
	}
}

func TestRoomKeepsAnAdministratorWhoCanSignIn(t *testing.T) { // [U4]
	s := applyAs(t, office(t), "admin", SetPerson{Person: Person{ID: "nurse", Name: "nurse", Admin: true}})
	if got := refusalOf(s, "admin", LockPerson{"admin", true}); got.Code != "not_allowed" {
		t.Errorf("locking oneself: %v", got)
	}

	s = applyAs(t, s, "admin", LockPerson{"nurse", true})
	for _, c := range []Command{RemovePerson{"admin"}, LockPerson{"admin", true}, SetPerson{Person: Person{ID: "admin", Name: "admin"}}} {
		if got := refusalOf(s, "admin", c); got.Code != "last_secretary" {
			t.Errorf("%+v: %v", c, got)
		}
	}

	applyAs(t, s, "admin", RemovePerson{"nurse"})
}

func TestBodyHasItsOwnRules(t *testing.T) { // [U5]
	s := office(t)
	for body, want := range map[org.BodyID]RuleID{"board": "own", "other": "general", "": "general"} {
		if got := s.SortedRulesFor(body); len(got) != 1 || got[0].ID != want {
			t.Errorf("%q: %v", body, got)
		}
	}

	s = applyAs(t, s, "admin", RemoveRule{"general"})
	if len(s.RulesFor("")) != 1 || len(s.RulesFor("other")) != 0 {
		t.Errorf("%v, %v", s.RulesFor(""), s.RulesFor("other"))
	}
}

func TestHallKeepsItsSeatMap(t *testing.T) { // [U7]
	want := seating.Plan{Shape: seating.Round, Seats: 4, People: []PersonID{"", "head"}}
	s := applyAs(t, office(t), "admin", SetHall{ID: "a", Name: "Hội trường", Plan: &want})

	s = applyAs(t, s, "admin", SetHall{ID: "a", Name: "Hội trường  A"})
	if got := refusalOf(s, "admin", SetHall{ID: "b", Name: "hội trường a"}); got.Code != "id_already_used" {
		t.Errorf("a second hall of that name: %v", got)
	}
	if got := s.HallNamed("HỘI TRƯỜNG A"); !got.Plan.Equal(want) {
		t.Errorf("%+v", got)
	}

	s = applyAs(t, s, "admin", SetHall{ID: "a", Remove: true})
	if s.Halls != nil {
		t.Errorf("%+v", s.Halls)
	}
}

func TestLockCannotBeUndoneFromBelow(t *testing.T) { // [U4]
	s := applyAs(t, office(t), "admin", setUnit(org.Unit{ID: "audit", Parent: "finance", Name: "Thanh tra", Admins: []PersonID{"nurse"}}))
	lock := LockPerson{"clerk", true}
	unlock := LockPerson{"clerk", false}
	ranks := []PersonID{"nurse", "head", "admin"}
	for i, locker := range ranks {
		s = applyAs(t, s, locker, lock) // each lock replaces the one from below
		for _, lower := range ranks[:i] {
			events, _ := Decide(s, Actor{Person: lower, Today: testDay}, lock)
			if len(events) > 0 || refusalOf(s, lower, unlock).Code != "account_protected" {
				t.Errorf("%s can undo the lock of %s", lower, locker)
			}
		}
		for _, higher := range ranks[i:] {
			applyAs(t, s, higher, unlock)
		}
	}
}

func TestShownUnitFollowsARename(t *testing.T) { // [U2]
	s := applyAs(t, office(t), "admin", setUnit(org.Unit{ID: "audit", Parent: "finance", Name: "Kiểm tra"}))
	if p := s.People["clerk"]; p.Position != "Chuyên viên" || p.Unit != "Kiểm tra" {
		t.Errorf("%+v", p)
	}
}
