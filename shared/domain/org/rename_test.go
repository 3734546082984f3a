package org

import (
	"fmt"
	"testing"
)

func TestNamesHaveDates(t *testing.T) { // [U17]
	s := State{Units: map[UnitID]Unit{"u": {ID: "u", Name: "A"}}}
	rename := func(name string, r Renaming, today Date) error {
		change := Change{Units: []Unit{{ID: "u", Name: name, FormerNames: FormerNames{{Name: "forged", Until: "2099-01-01"}}}}, Renaming: r}
		change, err := Decide(s, Scope{Everything: true, Today: today}, change)
		s = Apply(s, change)
		return err
	}

	for _, step := range []struct {
		name     string
		renaming Renaming
		today    Date
		want     string // the names on 30 June, 1 July and 1 August, and the right form of "B"
	}{
		{"B", Renaming{From: "2026-07-01"}, "2026-07-05", "A B B B"},
		{"C", Renaming{From: "2026-07-01"}, "2026-07-05", "A C C C"}, // B never had a day
		{"B", Renaming{IsCorrection: true}, "2026-07-06", "A B B B"},
		{"D", Renaming{}, "2026-08-01", "A B D B"},
	} {
		err := rename(step.name, step.renaming, step.today)
		on := func(day Date) string { return s.On(day).Units["u"].Name }
		got := fmt.Sprintln(on("2026-06-30"), on("2026-07-01"), on("2026-08-01"), s.Units["u"].FormerNames.Respell("B"))
		if err != nil || got != step.want+"\n" {
			t.Errorf("%s: got %q and %v, want %s", step.name, got, err, step.want)
		}
	}

	if rename("E", Renaming{From: "2026-08-02"}, "2026-08-01") == nil || rename("E", Renaming{From: "x"}, "2026-08-01") == nil {
		t.Error("a future or malformed day is accepted")
	}
}

func TestShortNamesAreOneUnit(t *testing.T) { // [U17]
	by := Scope{Everything: true, Today: "2026-07-01"}
	unit := Unit{ID: "u", Name: "Phòng Văn hóa - Xã hội", ShortNames: []string{" Phòng VH-XH", ""}}
	change, _ := Decide(State{}, by, Change{Units: []Unit{unit}})
	s := Apply(State{}, change)

	if appointed, err := s.Appoint("p", "Chuyên viên", "phòng vh - xh", by.Today); err != nil || len(appointed.Units) > 0 {
		t.Errorf("the short name makes another unit: %+v, %v", appointed, err)
	}
	if _, err := Decide(s, by, Change{Units: []Unit{{ID: "v", Name: "Phòng VH-XH"}}}); fmt.Sprint(err) != "id_already_used: unit.name" {
		t.Errorf("a second unit with the short name: %v", err)
	}
}

func TestTitlesFollowTheirUnit(t *testing.T) { // [U17]
	for _, c := range [][4]string{
		{"UBND xã Tân Minh", "UBND phường Tân Minh", "Chủ tịch UBND xã", "Chủ tịch UBND phường"},
		{"UBND xã Tân Minh", "UBND phường An Hòa", "Chủ tịch UBND xã Tân Minh", "Chủ tịch UBND phường An Hòa"},
		{"UBND xã Tân Minh", "UBND phường Tân Minh", "Công chức văn hóa - xã hội", "Công chức văn hóa - xã hội"},
		{"Công an xã", "Công an phường", "Trưởng Công an xã", "Trưởng Công an phường"},
		{"Phòng Kinh tế", "Phòng Đô thị", "Trưởng phòng Kinh tế", "Trưởng phòng Đô thị"},
	} {
		s := State{Units: map[UnitID]Unit{"u": {ID: "u", Name: c[0]}}, Positions: []Position{{Person: "p", Unit: "u", Title: c[2]}}}
		s = Apply(s, s.ProposeTitles(Change{Units: []Unit{{ID: "u", Name: c[1]}}}, "2026-07-01"))
		if before, after := s.PostOn("p", "2026-06-30").Title, s.PostOn("p", "2026-07-01").Title; before != c[2] || after != c[3] {
			t.Errorf("%v: got %q, then %q", c, before, after)
		}
	}
}
