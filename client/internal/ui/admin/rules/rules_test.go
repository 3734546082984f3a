package rules

import (
	"slices"
	"testing"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// sampleRules returns one committee rule and the built-in rules.
func sampleRules() admin.RulesView {
	r := defaultRule()
	r.ID = "r-1"
	r.Version = 2
	r.Name = "Quy chế làm việc của Ủy ban nhân dân thành phố Hải Lam"
	r.Source = "Quyết định số 12/2026/QĐ-UBND"
	r.Date = "2026-09-05"
	r.StandIns = true

	off := workday.Calendar{
		2028: {
			OfficialNotice:    "Thông báo số 12/TB-BNV",
			DatesOff:          []string{"2028-01-25", "2028-01-26", "2028-01-27", "2028-04-04"},
			ExtraWorkingDates: []string{"2028-02-05"},
		},
	}

	v := admin.RulesView{CanEdit: true, CustomRules: []admin.RuleRow{admin.RuleRowOf(r)}, DaysOffByYear: []admin.YearDaysOffRow{
		{Year: 2027, HolidaySchedule: off.ScheduleFor(2027), DaysOffKnown: true},
		{Year: 2028, HolidaySchedule: off[2028], DaysOffEntered: true, DaysOffKnown: true},
		{Year: 2029, HolidaySchedule: off.ScheduleFor(2029)},
	}}

	for _, p := range poll.BuiltinRules() {
		if p.Need != (poll.RequiredFraction{}) {
			v.BuiltInRules = append(v.BuiltInRules, admin.RuleRow{
				Name:           poll.Phrase{Key: "vote.set." + p.Set},
				SourceCitation: p.SourceWithStatus(),
				Threshold:      p.Need.Phrase(p.Base),
				Examples:       p.DescribeRequiredVotesForSizes(19, 20),
			})
		}
	}

	return v
}

func TestRuleExampleUpdatesWhileEditing(t *testing.T) {
	r := desktest.NewFake(desktest.DraftMeetingView())
	b := suite.ShowInWindow(t, r, desktest.LightTheme, desktest.WideWindowSize)
	x := newRuleFields(b.UI, defaultRule())

	wantExample := func(want string) {
		t.Helper()
		if got := x.exampleText.Text(); got != want {
			t.Errorf("example = %q, want %q", got, want)
		}
	}

	wantExample("Ví dụ: 19 thành viên: cần ít nhất 10; 20 thành viên: cần ít nhất 11; 19 thành viên: phiên họp cần ít nhất 13 người có mặt")
	x.fractionToPass.presetOptions.Tap(1)
	x.countingBase.Tap(1)
	x.quorum.presetOptions.Tap(0)
	wantExample("Ví dụ: 19 thành viên có mặt: cần ít nhất 13; 20 thành viên có mặt: cần ít nhất 14")
	x.fractionToPass.presetOptions.Tap(3)
	x.fractionToPass.numerator.Field.SetText("5")
	x.fractionToPass.denominator.Field.SetText("4")
	wantExample(i18n.T("rules.share_bad"))
	x.fractionToPass.denominator.Field.SetText("7")
	x.fractionToPass.moreThanOrAtLeast.Tap(1)
	wantExample("Ví dụ: 19 thành viên có mặt: cần ít nhất 14; 20 thành viên có mặt: cần ít nhất 15")
}

func TestAddAndEditRule(t *testing.T) {
	r := desktest.NewFake(desktest.DraftMeetingView())
	r.RoomRules = sampleRules()
	b := suite.ShowInWindow(t, r, desktest.LightTheme, desktest.WideWindowSize)
	b.UI.Open()
	b.UI.editRule(defaultRule())
	x := newRuleFields(b.UI, r.RoomRules.CustomRules[0].Rule)

	got, problem, _ := x.readRule(r.RoomRules.CustomRules[0].Rule)
	if problem != nil || got != r.RoomRules.CustomRules[0].Rule {
		t.Errorf("the unchanged form reads as %+v", got)
	}

	x.name.Field.SetText("Quy chế mới")
	x.date.Field.SetText("1/10/2026")
	x.tieRule.Tap(1)
	x.standInRule.Tap(0)
	x.recusalRule.Tap(0)
	x.silenceRule.Tap(0)
	x.form.Save = func() error {
		next, _, _ := x.readRule(r.RoomRules.CustomRules[0].Rule)
		b.Host.Send(protocol.SaveVotingRule.With(next, string(next.ID)).Call, x.form.BeginRequest(nil))
		return nil
	}

	x.form.Open("", "save", x.objects()...)
	x.form.Submit()

	want := "PUT /v1/rules/r-1 {ID:r-1 Version:2 Name:Quy chế mới Source:Quyết định số 12/2026/QĐ-UBND Date:2026-10-01 Base:members " +
		"Need:{Num:1 Den:2 More:true} Tie:fails Quorum:{Num:2 Den:3} RecusedLeaveBase:true SilenceIsConsent:true}"
	if n := len(r.RecordedCalls); n == 0 || r.RecordedCalls[n-1] != want {
		t.Errorf("calls = %q", r.RecordedCalls)
	}
}

func TestRuleRequiresLegalSource(t *testing.T) {
	r := desktest.NewFake(desktest.DraftMeetingView())
	b := suite.ShowInWindow(t, r, desktest.LightTheme, desktest.WideWindowSize)
	before := len(r.RecordedCalls)
	b.UI.editRule(defaultRule())

	for _, x := range desktest.FindAll[*widget.Button](b.Canvas) {
		if x.Label() == i18n.T("common.save") {
			x.Tapped(nil)
		}
	}

	if len(r.RecordedCalls) != before {
		t.Error("a rule without a name was sent")
	}
}

func TestOnlyAnOwnRuleCanBeRemoved(t *testing.T) {
	f := fakeWithRules()
	suite.RunWithFake(t, f, desktest.WideWindowSize, func(b harness) {
		b.UI.Open()
		b.UI.openRule("built-in 0")
		if slices.Contains(desktest.ButtonLabels(b.Canvas), i18n.T("rules.remove")) {
			t.Error("a built-in rule can be removed")
		}
		b.Host.Back()
		b.TapCard(f.RoomRules.CustomRules[0].Rule.Name)
		b.PressButton(i18n.T("rules.remove"))
		b.PressButton(i18n.T("common.remove"))
		b.AssertCalls("remove rule r-1")
	})
}
