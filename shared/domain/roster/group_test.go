package roster_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"phonghop/shared/domain/roster"
)

func committee() roster.Group {
	return roster.Group{
		ID:      "g1",
		Name:    "Ủy ban",
		Members: []roster.GroupMember{{Person: "an", Roles: []roster.GroupRole{"chair", "member"}}, {Person: "clerk"}},
	}
}

func TestSetAndRemoveGroup(t *testing.T) {
	before := stateWithClerk()
	s, _ := decideAndApply(t, before, roster.SetGroup{Group: committee()})
	if !reflect.DeepEqual(s.Groups["g1"], committee()) || before.Groups != nil {
		t.Fatalf("groups %+v, before %+v", s.Groups, before.Groups)
	}
	if _, n := decideAndApply(t, s, roster.SetGroup{Group: committee()}); n != 0 {
		t.Error("saving the same group again produced an event")
	}

	snapshot, err := s.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	if again, err := roster.Restore(snapshot); err != nil || !reflect.DeepEqual(again, s) {
		t.Errorf("restored %+v, %v", again, err)
	}

	after, _ := decideAndApply(t, s, roster.RemoveGroup{Group: "g1"})
	if _, n := decideAndApply(t, after, roster.RemoveGroup{Group: "g1"}); n != 0 || after.Groups != nil || len(s.Groups) != 1 {
		t.Errorf("%d events, groups %+v, before %+v", n, after.Groups, s.Groups)
	}
}

func TestInvalidGroupsAreRefused(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*roster.Group)
		want   string
	}{
		"bad ID":         {func(g *roster.Group) { g.ID = "a/b" }, "invalid"},
		"no name":        {func(g *roster.Group) { g.Name = " " }, "invalid"},
		"long name":      {func(g *roster.Group) { g.Name = strings.Repeat("ỗ", roster.MaxName+1) }, "invalid"},
		"no members":     {func(g *roster.Group) { g.Members = nil }, "invalid"},
		"unknown person": {func(g *roster.Group) { g.Members[0].Person = "nobody" }, "invalid"},
		"person twice":   {func(g *roster.Group) { g.Members[0].Person = "clerk" }, "invalid"},
		"unknown role":   {func(g *roster.Group) { g.Members[0].Roles[0] = "king" }, "invalid"},
		"role twice":     {func(g *roster.Group) { g.Members[0].Roles[0] = "member" }, "invalid"},
		"too many":       {func(g *roster.Group) { g.Members = make([]roster.GroupMember, roster.MaxGroupMembers+1) }, "too_many"},
	} {
		g := committee()
		c.change(&g)
		if _, err := roster.Decide(stateWithClerk(), roster.Actor{Person: "clerk"}, roster.SetGroup{Group: g}); refusalCode(err) != c.want {
			t.Errorf("%s: %v, want %s", name, err, c.want)
		}
	}
}

func TestNumberOfGroupsIsLimited(t *testing.T) {
	s := stateWithClerk()
	g := committee()
	for i := range roster.MaxGroups {
		g.ID = roster.GroupID(fmt.Sprint(i))
		s, _ = decideAndApply(t, s, roster.SetGroup{Group: g})
	}

	g.Name = "Ủy ban mở rộng"
	s, _ = decideAndApply(t, s, roster.SetGroup{Group: g}) // replacing is still allowed
	if _, err := roster.Decide(s, roster.Actor{Person: "clerk"}, roster.SetGroup{Group: committee()}); refusalCode(err) != "too_many" {
		t.Errorf("one more group: %v", err)
	}
}
