package roster_test

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"phonghop/shared/domain/roster"
)

func stateWithClerk() roster.State {
	return roster.State{People: map[roster.PersonID]roster.Person{"clerk": {ID: "clerk", Admin: true}, "an": {ID: "an"}}}
}

func refusalCode(err error) string {
	var r *roster.Refusal
	if errors.As(err, &r) {
		return r.Code
	}
	return ""
}

// decideAndApply passes a command to Decide. It encodes and decodes each resulting event and then applies the event to
// the state.
func decideAndApply(t rapid.TB, s roster.State, c roster.Command) (roster.State, int) {
	t.Helper()
	events, err := roster.Decide(s, roster.Actor{Person: "clerk"}, c)
	if err != nil {
		t.Fatal(err)
	}

	for _, e := range events {
		data, err := roster.EncodeEvent(e)
		if err != nil {
			t.Fatal(err)
		}
		back, err := roster.DecodeEvent(data)
		if err != nil {
			t.Fatal(err)
		}
		s = roster.Apply(s, back)
	}

	return s, len(events)
}

func TestSetList(t *testing.T) {
	s := stateWithClerk()
	s, n := decideAndApply(t, s, roster.SetList{
		List:    roster.ListOfMeetingKinds,
		Entries: []string{" Phòng   họp số 1 ", "", "Hội trường Thống Nhất", "Phòng họp số 1"},
	})

	want := []string{"Phòng họp số 1", "Hội trường Thống Nhất"}
	if n != 1 || !slices.Equal(s.AutocompleteLists[roster.ListOfMeetingKinds], want) {
		t.Fatalf("%d events, %q", n, s.AutocompleteLists)
	}

	if _, n := decideAndApply(t, s, roster.SetList{
		List:    roster.ListOfMeetingKinds,
		Entries: s.AutocompleteLists[roster.ListOfMeetingKinds],
	}); n != 0 {
		t.Error("the same list again is an event")
	}

	s, _ = decideAndApply(t, s, roster.SetList{List: roster.ListOfPositions})
	if l, ok := s.AutocompleteLists[roster.ListOfPositions]; !ok || len(l) > 0 {
		t.Errorf("a list without words: %q", s.AutocompleteLists)
	}

	snapshot, err := s.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	if again, err := roster.Restore(snapshot); err != nil || !reflect.DeepEqual(again, s) {
		t.Errorf("%+v came back as %+v, %v", s, again, err)
	}

	s, _ = decideAndApply(t, s, roster.SetList{List: roster.ListOfPositions, Defaults: true})
	s, _ = decideAndApply(t, s, roster.SetList{List: roster.ListOfMeetingKinds, Defaults: true})
	if s.AutocompleteLists != nil {
		t.Errorf("after the way back: %q", s.AutocompleteLists)
	}
	if _, n := decideAndApply(t, s, roster.SetList{List: roster.ListOfMeetingKinds, Defaults: true}); n != 0 {
		t.Error("back to where it is, is an event")
	}
}

func TestInvalidListsAreRefused(t *testing.T) {
	many := make([]string, roster.MaxEntries+1)
	for i := range many {
		many[i] = fmt.Sprint("Sở ", i)
	}

	for name, c := range map[string]struct {
		who  roster.PersonID
		set  roster.SetList
		want string
	}{
		"a delegate":   {"an", roster.SetList{List: roster.ListOfPositions}, "not_allowed"},
		"an unknown":   {"nobody", roster.SetList{List: roster.ListOfPositions}, "not_allowed"},
		"no such list": {"clerk", roster.SetList{List: "secrets"}, "invalid"},
		"too many":     {"clerk", roster.SetList{List: roster.ListOfPositions, Entries: many}, "too_many"},
		"far too many": {
			"clerk",
			roster.SetList{List: roster.ListOfPositions, Entries: make([]string, 100*roster.MaxEntries)},
			"too_many",
		},
		"too long": {
			"clerk",
			roster.SetList{List: roster.ListOfPositions, Entries: []string{strings.Repeat("ỗ", roster.MaxEntry+1)}},
			"invalid",
		},
		"bytes no text": {"clerk", roster.SetList{List: roster.ListOfPositions, Entries: []string{"\xff"}}, "invalid"},
	} {
		if _, err := roster.Decide(stateWithClerk(), roster.Actor{Person: c.who}, c.set); refusalCode(err) != c.want {
			t.Errorf("%s: %v, want %s", name, err, c.want)
		}
	}

	full := roster.SetList{List: roster.ListOfPositions, Entries: append(many[:roster.MaxEntries:roster.MaxEntries], many[:3]...)}
	if s, _ := decideAndApply(t, stateWithClerk(), full); len(s.AutocompleteLists[roster.ListOfPositions]) != roster.MaxEntries {
		t.Errorf("%d entries of the most there may be", len(s.AutocompleteLists[roster.ListOfPositions]))
	}
}

// For any input, the stored list is normalized and within limits, the command is idempotent, and nothing else changes.
func TestListsAreNormalized(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		s := stateWithClerk()
		c := roster.SetList{
			List:    rapid.SampledFrom(roster.ListNames()).Draw(rt, "list"),
			Entries: rapid.SliceOfN(rapid.String(), 0, 300).Draw(rt, "entries"),
		}

		events, err := roster.Decide(s, roster.Actor{Person: "clerk"}, c)
		if err != nil {
			return
		}

		next := s
		for _, e := range events {
			next = roster.Apply(next, e)
		}

		if s.AutocompleteLists != nil || len(next.People) != len(s.People) {
			rt.Fatal("Apply changed what it was given")
		}

		again := roster.SetList{List: c.List, Entries: next.AutocompleteLists[c.List]}
		if events, err := roster.Decide(next, roster.Actor{Person: "clerk"}, again); err != nil || len(events) > 0 {
			rt.Fatalf("what is kept is not clean: %q, %v", again.Entries, err)
		}
		if len(next.AutocompleteLists[c.List]) > roster.MaxEntries {
			rt.Fatal("too many")
		}
	})
}
