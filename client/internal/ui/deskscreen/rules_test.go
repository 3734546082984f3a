package deskscreen

import (
	"testing"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"

	"fyne.io/fyne/v2"
)

// ownRules returns one committee rule and the built-in rules.
func ownRules() admin.RulesView {
	r := defaultRule()
	r.ID, r.Version, r.Name, r.Source, r.Date, r.StandIns = "r-1", 2, "Quy chế làm việc của Ủy ban nhân dân thành phố Hải Lam", "Quyết định số 12/2026/QĐ-UBND", "2026-09-05", true
	off := workday.Calendar{2028: {Source: "Thông báo số 12/TB-BNV", Off: []string{"2028-01-25", "2028-01-26", "2028-01-27", "2028-04-04"}, Worked: []string{"2028-02-05"}}}
	v := admin.RulesView{CanEdit: true, Custom: []admin.RuleRow{admin.RuleRowOf(r)}, Years: []admin.YearRow{
		{Year: 2027, Schedule: off.ScheduleFor(2027), Known: true}, {Year: 2028, Schedule: off[2028], Entered: true, Known: true}, {Year: 2029, Schedule: off.ScheduleFor(2029)}}}
	for _, p := range poll.BuiltinRules() {
		if p.Need != (poll.Share{}) {
			v.BuiltIn = append(v.BuiltIn, admin.RuleRow{Name: poll.Phrase{Key: "vote.set." + p.Set}, Source: p.SourceWithStatus(), Threshold: p.Need.Phrase(p.Base), Examples: p.Examples(19, 20)})
		}
	}
	return v
}

func TestRuleExampleUpdatesWhileEditing(t *testing.T) {
	r := newFakeActions(draftView())
	s, c := showScreen(t, r, "", theme.Options{Mode: theme.Light}, fyne.NewSize(1280, 800))
	x := newRuleFields(s, defaultRule())
	told := func(want string) {
		t.Helper()
		if got := x.example.Text(); got != want {
			t.Errorf("told %q, want %q", got, want)
		}
	}
	told("Ví dụ: 19 thành viên: cần ít nhất 10; 20 thành viên: cần ít nhất 11; 19 thành viên: phiên họp cần ít nhất 13 người có mặt")
	x.need.choice.onTap(1)
	x.base.onTap(1)
	x.quorum.choice.onTap(0)
	told("Ví dụ: 19 thành viên có mặt: cần ít nhất 13; 20 thành viên có mặt: cần ít nhất 14")
	x.need.choice.onTap(3)
	x.need.num.field.SetText("5")
	x.need.den.field.SetText("4")
	told(i18n.T("rules.share_bad"))
	x.need.den.field.SetText("7")
	x.need.strictness.onTap(1)
	told("Ví dụ: 19 thành viên có mặt: cần ít nhất 14; 20 thành viên có mặt: cần ít nhất 15")
	_ = c
}

func TestAddAndEditRule(t *testing.T) {
	r := newFakeActions(draftView())
	r.rules = ownRules()
	s, _ := showScreen(t, r, "", theme.Options{Mode: theme.Light}, fyne.NewSize(1280, 800))
	s.openRules()
	s.editRule(defaultRule())
	x := newRuleFields(s, r.rules.Custom[0].Rule)
	got, problem, _ := x.read(r.rules.Custom[0].Rule)
	if problem != nil || got != r.rules.Custom[0].Rule {
		t.Errorf("unchanged it reads as %+v", got)
	}
	x.name.field.SetText("Quy chế mới")
	x.date.field.SetText("1/10/2026")
	x.tie.onTap(1)
	x.standIns.onTap(0)
	x.form.save = func() string {
		next, _, _ := x.read(r.rules.Custom[0].Rule)
		s.actions.SetRule(next, s.formCallback(x.form, nil))
		return ""
	}
	x.form.open("", "save", x.objects()...)
	x.form.submit()
	want := `rule "r-1" 2 Quy chế mới|Quyết định số 12/2026/QĐ-UBND|2026-10-01|members {1 2 true} {2 3 false} "lost" false`
	if n := len(r.calls); n == 0 || r.calls[n-1] != want {
		t.Errorf("asked %q", r.calls)
	}
}

func TestRuleRequiresSource(t *testing.T) {
	r := newFakeActions(draftView())
	s, c := showScreen(t, r, "", theme.Options{Mode: theme.Light}, fyne.NewSize(1280, 800))
	before := len(r.calls)
	s.editRule(defaultRule())
	for _, b := range findAll[*widget.Button](c) {
		if b.Label() == i18n.T("common.save") {
			b.Tapped(nil)
		}
	}
	if len(r.calls) != before {
		t.Error("a rule without a name was sent")
	}
}

func TestRuleScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	light, dark, large := theme.Options{Mode: theme.Light}, theme.Options{Mode: theme.Dark}, theme.Options{Mode: theme.Light, Scale: 2}
	wide, upright, phone := fyne.NewSize(1280, 800), fyne.NewSize(800, 1280), fyne.NewSize(360, 640)
	for _, p := range []struct {
		name     string
		size     fyne.Size
		language i18n.Language
		options  theme.Options
		then     func(*Screen)
	}{
		{"rules", upright, i18n.Vietnamese, light, (*Screen).openRules},
		{"rules-phone-en-dark", phone, i18n.English, dark, (*Screen).openRules},
		{"days-off", upright, i18n.Vietnamese, light, func(s *Screen) { s.editDaysOff(ownRules().Years[0]) }},
		{"days-off-200", upright, i18n.Vietnamese, large, func(s *Screen) { s.editDaysOff(ownRules().Years[1]) }},
		{"rule", wide, i18n.Vietnamese, light, func(s *Screen) { s.openRule("r-1") }},
		{"rule-form", upright, i18n.Vietnamese, light, func(s *Screen) { s.editRule(ownRules().Custom[0].Rule) }},
		{"rule-form-phone-200-en", phone, i18n.English, large, func(s *Screen) { s.editRule(roster.Rule{Base: roster.OfCast, Need: roster.Share{Num: 3, Den: 5}}) }},
	} {
		t.Run(p.name, func(t *testing.T) {
			i18n.SetLanguage(p.language)
			defer i18n.SetLanguage(i18n.Vietnamese)
			r := newFakeActions(draftView())
			r.rules = ownRules()
			s, c := showScreen(t, r, "", p.options, p.size)
			p.then(s)
			c.Unfocus()
			uitest.AssertSnapshot(t, p.name, c, nil)
		})
	}
}
