package org

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func issuingOffice(t *testing.T) State {
	t.Helper()
	change, err := Decide(State{}, Scope{Everything: true}, Change{
		Units: []Unit{
			{
				ID:         "top",
				Name:       "UBND xã",
				Admins:     []PersonID{"head"},
				Letterhead: Letterhead{Name: []string{" Ủy ban  nhân dân"}, Place: "Tân Minh"},
			},
			{ID: "office", Parent: "top", Name: "Văn phòng"},
		},
		Bodies: []Body{{ID: "council", Name: "HĐND"}, {
			ID:                     "committee",
			Name:                   "UBND",
			IssuesForOtherMeetings: true,
			Documents: map[DocumentKind]Issuing{
				"notice": {Issuer: "top", Symbol: " TB-UBND ", Recipients: []Recipient{{Unit: "office"}, {Body: "council"}}},
			},
		}},
	})
	if err != nil {
		t.Fatal(err)
	}

	return Apply(State{}, change)
}

func TestDefaultIssuing(t *testing.T) {
	s := issuingOffice(t)
	for body, want := range map[BodyID]string{"committee": "TB-UBND", "": "TB-UBND", "council": "", "unknown": ""} {
		if got, ok := s.DefaultIssuing(body, "notice"); got.Symbol != want || ok != (want != "") {
			t.Errorf("body %q: %+v, %t", body, got, ok)
		}
	}

	if got := s.Units["top"].Letterhead.Name; !slices.Equal(got, []string{"ỦY BAN NHÂN DÂN"}) {
		t.Errorf("the letterhead is stored as %q", got)
	}
}

func TestNormalizeIssuing(t *testing.T) {
	own := CapacityLine{Title: "Chánh Văn phòng"}
	byOrder := CapacityLine{ByOrder, "Chủ tịch"}
	signed := func(lines ...CapacityLine) Issuing { return Issuing{Signer: "a", Capacity: lines} }
	for want, values := range map[string][]Issuing{
		"<nil>": {
			{},
			signed(own),
			signed(byOrder, CapacityLine{AsDeputy, "Chánh Văn phòng"}, own),
			signed(CapacityLine{Acting, "Chủ tịch"}),
		},
		"invalid: issuing.symbol": {{Symbol: strings.Repeat("A", MaxSymbol+1)}},
		"invalid: issuing.capacity": {signed(), {Capacity: []CapacityLine{own}}, signed(byOrder), signed(own, own), signed(CapacityLine{}),
			signed(byOrder, byOrder, byOrder, own), signed(CapacityLine{"other", "x"}, own)},
		"invalid: issuing.recipients": {
			{Recipients: []Recipient{{Note: "x"}}},
			{Recipients: []Recipient{{Person: "a", Participants: true}}},
		},
		"too_many: issuing.recipients": {{Recipients: slices.Repeat([]Recipient{{Person: "a"}}, MaxRecipients+1)}},
	} {
		for _, value := range values {
			if _, err := value.Normalize(); fmt.Sprint(err) != want {
				t.Errorf("%+v: got %v, want %s", value, err, want)
			}
		}
	}
}

func TestChangesCannotBreakDefaults(t *testing.T) {
	s := issuingOffice(t)
	letterhead := Letterhead{Name: []string{"Văn phòng"}, Place: "Tân Minh"}
	for _, c := range []struct {
		change Change
		want   string
	}{
		{Change{Units: []Unit{{ID: "top", Name: "UBND xã"}}}, "not_found: issuing.issuer"},
		{Change{RemovedUnits: []UnitID{"office"}}, "not_found: issuing.recipients"},
		{Change{RemovedBodies: []BodyID{"council"}}, "not_found: issuing.recipients"},
		{Change{Bodies: []Body{{ID: "new", Name: "Ban", IssuesForOtherMeetings: true}}}, "id_already_used: body.issues_for_other_meetings"},
		{Change{Units: []Unit{{ID: "new", Name: "Ban", Letterhead: Letterhead{Name: letterhead.Name}}}}, "invalid: unit.letterhead"},
	} {
		if _, err := Decide(s, Scope{Everything: true}, c.change); fmt.Sprint(err) != c.want {
			t.Errorf("%+v: got %v, want %s", c.change, err, c.want)
		}
	}

	change := Change{Units: []Unit{{ID: "office", Parent: "top", Name: "Văn phòng", Letterhead: letterhead}}}
	if _, err := Decide(s, Scope{Person: "head"}, change); fmt.Sprint(err) != "not_allowed: unit" {
		t.Errorf("a unit's administrator sets a letterhead: %v", err)
	}
}

func TestIssuerName(t *testing.T) {
	s := State{
		Units:  map[UnitID]Unit{"top": {ID: "top", Name: "UBND xã An Bình"}, "office": {ID: "office", Name: "Văn phòng HĐND và UBND"}},
		Bodies: map[BodyID]Body{"committee": {ID: "committee", Name: "Ủy ban nhân dân xã An Bình", Unit: "top"}},
	}
	for issuer, want := range map[UnitID]string{
		"top":     "Ủy ban nhân dân xã An Bình",
		"removed": "Ủy ban nhân dân xã An Bình",
		"office":  "Văn phòng HĐND và UBND",
	} {
		if got := s.IssuerName("committee", issuer); got != want {
			t.Errorf("%s: %q, want %q", issuer, got, want)
		}
	}
}
