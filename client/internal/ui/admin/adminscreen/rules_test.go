package adminscreen_test

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
)

var committeeRule = roster.Rule{
	ID:       "r-1",
	Name:     "Quy chế làm việc của Ủy ban nhân dân thành phố Hải Lam",
	Source:   "Quyết định số 12/2026/QĐ-UBND",
	Date:     "2026-09-05",
	Base:     roster.VoteBaseAllMembers,
	Need:     roster.Fraction{Num: 1, Den: 2, More: true},
	Tie:      roster.TieChairmanDecides,
	Quorum:   roster.Fraction{Num: 2, Den: 3},
	StandIns: true,
}

func openBuiltInRule(w *apptest.Window) { w.PressCell(i18n.T("rules.built"), 0) }

func TestRuleExampleUpdatesWhileEditing(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.OpenSection("rules")
		w.Tap(i18n.T("rules.add"))
		expectExample := func(want string) {
			r.T.Helper()
			if !slices.Contains(w.Texts(), want) {
				r.T.Errorf("%q is not among %q", want, w.Texts())
			}
		}
		expectExample("Ví dụ: 19 thành viên: cần ít nhất 10; 20 thành viên: cần ít nhất 11; " +
			"19 thành viên: phiên họp cần ít nhất 13 người có mặt")

		w.Tap(i18n.T("rules.share.thirds"))
		w.Tap(i18n.T("rules.base.present"))
		w.Tap(i18n.T("rules.share.none"))
		expectExample("Ví dụ: 19 thành viên có mặt: cần ít nhất 13; 20 thành viên có mặt: cần ít nhất 14")

		w.Tap(i18n.T("rules.other_share"))
		w.Fill(i18n.T("rules.num"), "5")
		w.Fill(i18n.T("rules.den"), "4")
		expectExample(i18n.T("rules.share_bad"))

		w.Fill(i18n.T("rules.den"), "7")
		w.Tap(i18n.T("rules.least"))
		expectExample("Ví dụ: 19 thành viên có mặt: cần ít nhất 14; 20 thành viên có mặt: cần ít nhất 15")
	})
}

func TestNewRuleRequiresANameAndALegalSource(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.OpenSection("rules")
		w.Tap(i18n.T("rules.add"))
		w.Tap(i18n.T("common.save"))
		w.Fill(i18n.T("rules.name"), "Quy chế mới")
		w.Tap(i18n.T("common.save"))
		if requests := requestsTo(w, "PUT /v1/rules"); len(requests) > 0 {
			r.T.Errorf("an incomplete rule was sent: %q", requests)
		}

		w.Fill(i18n.T("rules.source"), committeeRule.Source)
		w.Tap(i18n.T("common.save"))
		w.ExpectRow("Quy chế mới", i18n.T("rules.own"))
	})
}

func TestEditingARuleChangesOnlyWhatWasEdited(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.ChangeRoster(roster.SetRule{Rule: committeeRule})
		want := r.Roster().VotingRules[committeeRule.ID]
		w := r.OpenSection("rules")
		save := func() {
			r.T.Helper()
			w.Tap(i18n.T("common.save"))
			if diff := cmp.Diff(want, r.Roster().VotingRules[want.ID]); diff != "" {
				r.T.Error(diff)
			}
		}

		w.PressCell(want.Name, 0)
		save()

		w.PressCell(want.Name, 0)
		w.Fill(i18n.T("rules.name"), "Quy chế mới")
		w.Fill(i18n.T("rules.date"), "1/10/2026")
		for _, key := range []string{"rules.tie.fails", "rules.stand_ins", "rules.recused_leave_base", "rules.silence_is_consent"} {
			w.Tap(i18n.T(key))
		}

		want.Version++
		want.Name = "Quy chế mới"
		want.Date = "2026-10-01"
		want.Tie = roster.TieFails
		want.StandIns = false
		want.RecusedLeaveBase = true
		want.SilenceIsConsent = true
		save()
	})
}

func TestOnlyAnOwnRuleCanBeRemoved(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.ChangeRoster(roster.SetRule{Rule: committeeRule})
		w := r.OpenSection("rules")
		w.ExpectSnapshot("rules")

		openBuiltInRule(w)
		w.ExpectText("19 thành viên")
		w.ExpectNoText(i18n.T("rules.remove"))

		w.Back()
		w.PressCell(committeeRule.Name, 0)
		w.Tap(i18n.T("rules.remove"))
		w.Tap(i18n.T("common.remove"))
		if rules := r.Roster().VotingRules; len(rules) > 0 {
			r.T.Errorf("rules = %+v", rules)
		}
	})
}

func TestEnterOfficialDaysOff(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.OpenSection("days-off")
		w.PressCell("2027", 0)
		w.Tap(i18n.T("common.save")) // without its source

		w.Fill(i18n.T("days_off.source"), "Thông báo số 3/TB-BNV")
		w.Fill(i18n.T("days_off.off"), "Tết")
		w.Tap(i18n.T("common.save"))
		w.ExpectText(i18n.T("days_off.bad", "2027"))
		if requests := requestsTo(w, "PUT /v1/days-off"); len(requests) > 0 {
			r.T.Fatalf("invalid days were sent: %q", requests)
		}

		w.Fill(i18n.T("days_off.off"), "1/1, 8/2 - 10/2")
		w.Fill(i18n.T("days_off.worked"), "20/2")
		w.Tap(i18n.T("common.save"))
		want := workday.HolidaySchedule{
			OfficialNotice:    "Thông báo số 3/TB-BNV",
			DatesOff:          []string{"2027-01-01", "2027-02-08", "2027-02-09", "2027-02-10"},
			ExtraWorkingDates: []string{"2027-02-20"},
		}
		if diff := cmp.Diff(want, r.Roster().DaysOff[2027]); diff != "" {
			r.T.Error(diff)
		}
		w.ExpectRow("2027", "01/01, 08/02 - 10/02", "20/02", want.OfficialNotice)
	})
}

func TestRuleLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		rule := committeeRule
		rule.Need = roster.Fraction{Num: 3, Den: 5} // shows the fields for another share
		r.ChangeRoster(roster.SetRule{Rule: rule}, roster.SetDaysOff{Year: 2028, Notice: workday.HolidaySchedule{
			OfficialNotice:    "Thông báo số 12/TB-BNV",
			DatesOff:          []string{"2028-01-25", "2028-01-26", "2028-01-27", "2028-04-04"},
			ExtraWorkingDates: []string{"2028-02-05"},
		}})

		w := r.Open(apptest.Secretary)
		checkPage(w, "rules", "rules", nil)
		checkPage(w, "rule", "rules", func() { openBuiltInRule(w) })
		checkPage(w, "rule-form", "rules", func() { w.PressCell(rule.Name, 0) })
		checkPage(w, "days-off", "days-off", func() { w.PressCell("2028", 0) })

		w.Restart(apptest.Portrait, apptest.LargeText)
		show(w, "days-off")
		w.PressCell("2028", 0)
		w.ExpectSnapshot("days-off-200")
	})
}
