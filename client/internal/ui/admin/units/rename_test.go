package units_test

import (
	"testing"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/org"
)

func TestRenamingAUnitAsksWhy(t *testing.T) { // [U17]
	apptest.Run(t, func(r *apptest.Room) {
		unit, _ := r.Roster().Org.FindUnit("Sở Xây dựng")
		w := r.OpenSection("units")
		w.PressCell(unit.Name, 0)
		w.Tap(i18n.T("common.edit"))
		w.Fill(i18n.T("units.name"), "Sở Xây dựng và Giao thông")
		w.Fill(i18n.T("units.short_names"), "Sở XD-GT; SXD")
		w.Tap(i18n.T("common.save"))

		w.Tap(i18n.T("common.save"))
		w.ExpectText(i18n.Refusal("needs_renaming"))
		w.Tap(i18n.T("renaming.is_new"))
		w.Fill(i18n.T("renaming.from"), "1/7/2026")
		w.ExpectSnapshot("renaming")
		w.Tap(i18n.T("common.save"))

		got := r.Roster().Org.Units[unit.ID]
		expectEqual(r, got.FormerNames, org.FormerNames{{Name: "Sở Xây dựng", Until: "2026-06-30"}})
		expectEqual(r, got.Names(), []string{"Sở Xây dựng và Giao thông", "Sở XD-GT", "SXD"})
		w.ExpectText(i18n.T("units.place")) // both forms have closed
	})
}

func TestCorrectedNameReachesAMeetingInProgress(t *testing.T) { // [U17]
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := r.OpenSection("people")
		w.Tap("Phạm Văn Bình")
		w.Tap(i18n.T("renaming.title"))
		w.Fill(i18n.T("desk.person_name"), "Phạm Văn Bính")
		w.Tap(i18n.T("renaming.was_wrong"))
		w.Tap(i18n.T("common.save"))

		w.Go(route.RecordedAttendance{Meeting: apptest.MeetingID})
		w.ExpectText("Phạm Văn Bính")
		w.ExpectNoText("Phạm Văn Bình")
	})
}
