package roster_test

import (
	"slices"
	"strings"
	"testing"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

var owner = roster.Actor{IsOwner: true, Today: "2027-03-01"}

func asOwner(t *testing.T, s roster.State, commands ...roster.Command) roster.State {
	t.Helper()
	for _, c := range commands {
		events, err := roster.Decide(s, owner, c)
		if err != nil {
			t.Fatalf("%+v: %v", c, err)
		}
		for _, e := range events {
			s = roster.Apply(s, e)
		}
	}

	return s
}

func setPerson(id roster.PersonID, order int, sector roster.Sector) roster.SetPerson {
	return roster.SetPerson{Person: roster.Person{ID: id, Name: string(id), Order: order, Sector: sector}}
}

func wantOrder(t *testing.T, s roster.State, want string) {
	t.Helper()
	var got []string
	for _, p := range s.SortedPeople() {
		got = append(got, string(p.ID))
	}
	if strings.Join(got, " ") != want {
		t.Errorf("the order is %v, want %s", got, want)
	}
}

// confirmedCommune returns a commune, and the command that has confirmed it.
func confirmedCommune(t *testing.T) (roster.State, roster.ConfirmPrecedence) {
	t.Helper()
	deputy := org.Position{Person: "deputy", Title: "PCT", Period: org.Period{From: "2026-07-01"}}
	setup := official.Office{Level: official.Commune, Place: "Tân Minh"}.Propose(org.State{})
	setup.Positions = []org.Position{deputy}
	s := asOwner(t, roster.State{}, setPerson("chair", 1, ""), setPerson("deputy", 2, ""), setPerson("militia", 3, ""),
		setPerson("party", 0, ""), setPerson("unknown", 4, ""), roster.ChangeOrg{Change: setup})

	c := roster.ConfirmPrecedence{
		People: []roster.PersonSector{
			{Person: "militia", Sector: roster.DepartmentSector},
			{Person: "deputy", Sector: roster.CommitteeSector},
			{Person: "chair", Sector: roster.CommitteeSector},
			{Person: "party", Sector: roster.PartySector},
		},
		Titles:           []roster.WrittenTitle{{Position: deputy, Title: "Phó Chủ tịch"}},
		Groups:           []roster.Group{{ID: "g", Name: "Thường trực Đảng ủy", Members: []roster.GroupMember{{Person: "party"}}}},
		NoticeRecipients: []org.Recipient{{Group: "g", Note: "để báo cáo"}},
	}

	return asOwner(t, s, c), c
}

func TestConfirmPrecedence(t *testing.T) {
	s, c := confirmedCommune(t)
	wantOrder(t, s, "party chair deputy militia unknown")

	want := []org.Position{{Person: "deputy", Title: "Phó Chủ tịch", Period: org.Period{From: "2026-07-01"}}}
	if got := s.Org.PositionsOf("deputy"); !slices.Equal(got, want) {
		t.Errorf("positions = %+v, want the new title in the old period", got)
	}

	notice, _ := s.Org.DefaultIssuing(official.CommitteeBody, org.DocumentKind(official.Notice))
	if got := s.AccountsOf(notice.Recipients[0], owner.Today); !slices.Equal(got, []roster.PersonID{"party"}) {
		t.Errorf("the first recipient of a notice reaches %v", got)
	}
	if events, err := roster.Decide(s, owner, c); len(events) > 0 || err != nil {
		t.Errorf("a retry gives %+v, %v", events, err)
	}

	s = asOwner(t, s, roster.RemoveGroup{Group: "g"}, roster.ChangeOrg{Change: org.Change{Units: []org.Unit{{ID: "u", Name: "Thôn Đông"}}}})
	if s.HasRecipient(notice.Recipients[0]) {
		t.Error("a removed group is still a recipient")
	}
}

func TestPersonIsPlacedAtTheEndOfTheirSector(t *testing.T) {
	s, _ := confirmedCommune(t)
	want := "party"
	for _, id := range strings.Fields("z y x w v u t s r q p o") { // more than fit between two ranks
		s = asOwner(t, s, setPerson(roster.PersonID(id), 0, roster.PartySector), setPerson(roster.PersonID(id), 0, roster.PartySector))
		want += " " + id
	}

	wantOrder(t, s, want+" chair deputy militia unknown")

	s = asOwner(t, s, setPerson("unknown", s.People["unknown"].Order, roster.CouncilSector))
	wantOrder(t, s, want+" unknown chair deputy militia")

	s = asOwner(t, s, setPerson("chair", s.People["chair"].Order, roster.NoSector))
	if s.People["chair"].Sector != roster.CommitteeSector {
		t.Error("an edit that names no sector has cleared it")
	}
}

func TestOnlyAnAdministratorAddsToAStandingRecipient(t *testing.T) {
	s, c := confirmedCommune(t)
	clerk := roster.Person{ID: "clerk", Name: "Lan"}.WithRoles(roster.Secretary)
	s = asOwner(t, s, roster.SetPerson{Person: clerk})

	group := c.Groups[0]
	group.Name = "Thường trực"
	if _, err := roster.Decide(s, roster.Actor{Person: clerk.ID}, roster.SetGroup{Group: group}); err != nil {
		t.Errorf("renaming it: %v", err)
	}

	group.Members = []roster.GroupMember{{Person: clerk.ID}}
	for _, room := range []roster.State{s, asOwner(t, s, roster.RemoveGroup{Group: group.ID})} {
		if _, err := roster.Decide(room, roster.Actor{Person: clerk.ID}, roster.SetGroup{Group: group}); refusalCode(err) != "not_allowed" {
			t.Errorf("a secretary who joins it gets %v", err)
		}
	}
}
