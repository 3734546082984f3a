package adminscreen_test

import (
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

func addUntidyStaff(r *apptest.Room) {
	if len(r.Roster().Org.IssuingBody("").Documents) == 0 {
		r.ChangeRoster(roster.ChangeOrg{Change: official.Office{Level: official.Commune, Place: "Tân Minh"}.Propose(r.Roster().Org)})
	}

	for i, p := range []roster.Person{
		{ID: "east", Name: "Bùi Văn Tâm", Position: "Trưởng thôn Đông"},
		{ID: "director", Name: "Mai Văn Phú", Position: "GĐ", Unit: "Công ty An Phú"},
		{ID: "council", Name: "Cao Văn Đức", Position: "PCT HĐND xã"},
		{ID: "party", Name: "Nguyễn Văn Quang", Position: "BT", Unit: "Đảng ủy xã"},
	} {
		p.Order = 100 + i
		r.ChangeRoster(roster.SetPerson{Person: p})
	}
}

func TestConfirmPrecedence(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addUntidyStaff(r)
		w := r.OpenSection("precedence")
		w.ExpectRow("Nguyễn Văn Quang", "Bí thư", i18n.T("precedence.sector.party"), i18n.T("precedence.proposed"))
		w.ExpectSnapshot("precedence")

		w.EditCell("Bùi Văn Tâm", 1, "Chuyên viên")
		w.ExpectText(i18n.T("precedence.no_unit", "Chuyên viên"))
		w.EditCell("Bùi Văn Tâm", 1, "Trưởng thôn Đông")

		w.EditCell("Mai Văn Phú", 1, "Tổng Giám đốc")
		w.TapAction(i18n.T("precedence.confirm"))
		w.ExpectSnapshot("precedence-groups")
		w.Tap("Trưởng các thôn")
		if r.Roster().People["party"].Sector != roster.NoSector {
			r.T.Error("a proposal was saved without a confirmation")
		}

		w.Tap(i18n.T("setup.confirm"))
		w.ExpectNoText(i18n.T("precedence.proposed"))

		room := r.Roster()
		if first := room.SortedPeople()[0]; first.FullPosition() != "Bí thư Đảng ủy xã" {
			r.T.Errorf("the first person is %+v", first)
		}
		if p := room.People["director"]; p.Position != "Tổng Giám đốc" || p.Sector != roster.PrivateSector {
			r.T.Errorf("the director is %+v", p)
		}

		notice, _ := room.Org.DefaultIssuing("", org.DocumentKind(official.Notice))
		if len(room.Groups) != 2 || notice.Recipients[0].Group != "party-standing" || notice.Recipients[1].Group != "council-standing" {
			r.T.Errorf("groups %+v, recipients %+v", room.Groups, notice.Recipients)
		}
	})
}

func TestPrecedenceLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addUntidyStaff(r)
		w := r.OpenSection("precedence")
		w.CheckLayouts("precedence-layout", func() {})
	})
}
