package roomadmin_test

import (
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/seating"
)

func addHalls(r *apptest.Room) {
	r.ChangeRoster(
		roster.SetHall{ID: "a", Name: "Hội trường A", Plan: &seating.Plan{Shape: seating.Rows, Seats: 60}},
		roster.SetHall{ID: "b", Name: "Phòng B"},
	)
}

func TestRenameAndRemoveAHall(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addHalls(r)
		w := r.OpenSection("halls")
		w.ExpectRow("Phòng B", i18n.T("halls.no_map"))

		w.Tap("Hội trường A")
		w.Fill(i18n.T("halls.name"), "phòng b")
		w.Tap(i18n.T("common.save"))
		w.ExpectText(i18n.T("lists.twice"))
		w.Fill(i18n.T("halls.name"), "Hội trường lớn")
		w.Tap(i18n.T("common.save"))
		w.ExpectRow("Hội trường lớn", i18n.T("halls.map", "60"))

		w.Tap("Phòng B")
		w.Tap(i18n.T("common.delete"))
		w.Tap(i18n.T("common.yes"))
		if halls := r.Roster().SortedHalls(); len(halls) != 1 || halls[0].ID != "a" {
			r.T.Errorf("halls = %+v", halls)
		}
	})
}
