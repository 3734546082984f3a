package deskscreen

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

// openRules lists the committee's own voting rules, the days off of each year and the built-in rules.
func (s *Screen) openRules() {
	model := func() (any, bool) {
		v := s.actions.Rules()
		v.Status = agenda.Status{Link: v.Status.Link, WhyCode: v.Status.WhyCode}
		return v, true
	}
	s.push(model, func() fyne.CanvasObject {
		v := s.actions.Rules()
		objects := []fyne.CanvasObject{widget.NewText(i18n.T("rules.help"), widget.StyleSecondary)}
		if v.CanEdit {
			objects = append(objects, widget.Flow(theme.Gap, widget.NewButton(i18n.T("rules.add"), widget.Filled, func() { s.editRule(defaultRule()) }).WithIcon(icons.Plus)))
		}
		objects = append(objects, widget.NewText(i18n.T("rules.own"), widget.StyleStrong.Colored(theme.Secondary)))
		if len(v.Custom) == 0 {
			objects = append(objects, widget.NewText(i18n.T("rules.none"), widget.StyleBody))
		}
		for _, r := range v.Custom {
			var open func()
			if v.CanEdit {
				open = func() { s.openRule(r.Rule.ID) }
			}
			objects = append(objects, widget.NewCard(ruleCard(r, v.CanEdit), open))
		}
		objects = append(objects, s.yearCards(v)...)
		objects = append(objects, widget.Divider(), widget.NewText(i18n.T("rules.built"), widget.StyleStrong.Colored(theme.Secondary)))
		for _, r := range v.BuiltIn {
			objects = append(objects, widget.NewCard(ruleCard(r, false), nil))
		}
		return pane.FormLayout(i18n.T("rules.title"), s.back, pane.Footer(nil, connectionBanners(v.Status)...), objects...)
	})
}

func ruleCard(r admin.RuleRow, opens bool) widget.CardData {
	return widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: upperFirst(phraseText(r.Name)), Subtitle: joinNonEmpty("\n", phraseText(r.Source), upperFirst(phraseText(r.Threshold)), ruleExamplesText(r)), Chevron: opens}
}

// ruleExamplesText returns numeric examples of what a rule requires.
func ruleExamplesText(r admin.RuleRow) string {
	out := ""
	for _, e := range r.Examples {
		out = joinNonEmpty("; ", out, phraseText(e))
	}
	return upperFirst(out)
}

// phraseText renders a phrase in the current language.
func phraseText(p poll.Phrase) string { return p.Render(i18n.T) }

// defaultRule returns the initial values of a new rule. They follow the former law and must be confirmed against the
// committee's own regulations.
func defaultRule() roster.Rule {
	return roster.Rule{Base: roster.OfMembers, Need: roster.Share{Num: 1, Den: 2, More: true}, Tie: roster.TieChairman, Quorum: roster.Share{Num: 2, Den: 3}}
}

func (s *Screen) findRule(id roster.RuleID) (admin.RuleRow, bool) {
	all := s.actions.Rules().Custom
	at := slices.IndexFunc(all, func(r admin.RuleRow) bool { return r.Rule.ID == id })
	if at < 0 {
		return admin.RuleRow{}, false
	}
	return all[at], true
}

// openRule shows one of the committee's rules with its actions.
func (s *Screen) openRule(id roster.RuleID) {
	failure := pane.NewComponent()
	s.push(func() (any, bool) { r, ok := s.findRule(id); return r, ok }, func() fyne.CanvasObject {
		r, _ := s.findRule(id)
		told := s.lifecycle.Callback(func(code string) {
			failure.Show(code, func() fyne.CanvasObject {
				if code == "" {
					return nil
				}
				return widget.NewBanner(widget.BannerError, i18n.Refusal(code), "", nil)
			})
			s.stack.Object().Refresh()
			s.Refresh()
		})
		lines := []fyne.CanvasObject{widget.NewText(r.Rule.Name, widget.StyleHeading), widget.NewText(phraseText(r.Source), widget.StyleBody),
			widget.NewText(upperFirst(phraseText(r.Threshold)), widget.StyleStrong), widget.NewText(ruleExamplesText(r), widget.StyleBody), widget.NewText(i18n.T("rules.tie")+": "+i18n.T("rules.tie."+tieKey(r.Rule.Tie)), widget.StyleBody)}
		if r.Rule.StandIns {
			lines = append(lines, widget.NewText(i18n.T("rules.stand_ins"), widget.StyleBody))
		}
		lines = append(lines, widget.NewText(i18n.T("rules.version", r.Rule.Version), widget.StyleSecondary), failure.Object(),
			widget.NewButton(i18n.T("common.edit"), widget.Outlined, func() { s.editRule(r.Rule) }).WithIcon(icons.Pencil),
			widget.NewButton(i18n.T("rules.remove"), widget.Danger, func() {
				s.confirm(widget.Confirmation{Title: i18n.T("rules.remove_ask", r.Rule.Name), Help: i18n.T("rules.remove_help"), Yes: i18n.T("common.remove"), No: i18n.T("common.cancel"), Destructive: true},
					func() { s.actions.RemoveRule(id, told) })
			}).WithIcon(icons.Trash2))
		return pane.FormLayout(i18n.T("rules.own"), s.back, nil, lines...)
	})
}

// The choices offered in the rule form. Other shares are entered as a fraction.
var (
	commonShares = []roster.Share{{Num: 1, Den: 2, More: true}, {Num: 2, Den: 3}, {Num: 3, Den: 4}}
	ruleBases    = []string{roster.OfMembers, roster.OfPresent, roster.OfCast}
	tieRules     = []string{roster.TieChairman, roster.TieLost, roster.TieOpen}
	noShare      = roster.Share{}
)

func tieKey(tie string) string {
	if tie == roster.TieOpen {
		return "open"
	}
	return tie
}

// shareField lets the user select a common share or enter a fraction.
type shareField struct {
	form          *form
	label         string
	presets       []roster.Share
	choice        *optionGroup
	num, den      *formInput
	strictness    *optionGroup
	customSection *fyne.Container
}

func (f *form) addShareField(label string, offered []roster.Share, names []string, value roster.Share, changed func()) *shareField {
	x := &shareField{form: f, label: label, presets: offered}
	at := slices.Index(offered, value)
	num, den := "", ""
	if at < 0 {
		at, num, den = len(offered), strconv.Itoa(value.Num), strconv.Itoa(value.Den)
	}
	x.choice = newOptionGroup(false, append(names, i18n.T("rules.other_share")), at)
	x.num, x.den = f.addInput(i18n.T("rules.num"), "1", num, false, 4), f.addInput(i18n.T("rules.den"), "2", den, false, 4)
	x.strictness = newOptionGroup(false, []string{i18n.T("rules.more"), i18n.T("rules.least")}, map[bool]int{true: 0, false: 1}[value.More])
	x.customSection = widget.Column(theme.Gap, newFieldPair(x.num.field, x.den.field), x.strictness.object(i18n.T("rules.strict")))
	x.customSection.Hidden = at < len(offered)
	x.num.field.OnChanged, x.den.field.OnChanged = func(string) { changed() }, func(string) { changed() }
	x.strictness.onChange = changed
	x.choice.onChange = func() {
		x.customSection.Hidden = x.choice.index() < len(offered)
		changed()
	}
	return x
}

func (x *shareField) object() fyne.CanvasObject {
	return widget.Column(theme.Gap, x.choice.object(x.label), x.customSection)
}

// read returns the share. ok is false unless the fraction is in (0, 1].
func (x *shareField) read() (s roster.Share, ok bool) {
	if at := x.choice.index(); at >= 0 && at < len(x.presets) {
		return x.presets[at], true
	}
	num, problem := strconv.Atoi(x.num.value())
	den, bad := strconv.Atoi(x.den.value())
	s = roster.Share{Num: num, Den: den, More: x.strictness.index() == 0}
	return s, problem == nil && bad == nil && num > 0 && num <= den && den <= 1000 && (!s.More || num < den)
}

// ruleFields holds the fields of the rule form.
type ruleFields struct {
	form                *form
	name, source, date  *formInput
	base, tie, standIns *optionGroup
	need, quorum        *shareField
	example             *widget.Text
}

func newRuleFields(s *Screen, r roster.Rule) *ruleFields {
	f := newForm(s, "rule", string(r.ID))
	x := &ruleFields{form: f, example: widget.NewText("", widget.StyleStrong.Colored(theme.Accent)),
		name:   f.addInput(i18n.T("rules.name"), i18n.T("rules.name_hint"), r.Name, true, roster.MaxRuleName),
		source: f.addInput(i18n.T("rules.source"), i18n.T("rules.source_hint"), r.Source, true, roster.MaxRuleSource),
		date:   f.addInput(i18n.T("rules.date"), i18n.T("desk.date_hint"), formatRuleDate(r.Date), false, 20),
	}
	s.makeDateInput(x.date)
	labels := func(prefix string, keys []string) (out []string) {
		for _, k := range keys {
			out = append(out, i18n.T(prefix+k))
		}
		return out
	}
	x.base = newOptionGroup(false, []string{i18n.T("rules.base.members"), i18n.T("rules.base.present"), i18n.T("rules.base.cast")}, slices.Index(ruleBases, r.Base))
	x.need = f.addShareField(i18n.T("rules.need"), commonShares, labels("rules.share.", []string{"half", "thirds", "quarters"}), r.Need, x.updateExample)
	x.quorum = f.addShareField(i18n.T("rules.quorum"), append([]roster.Share{noShare}, commonShares...), labels("rules.share.", []string{"none", "half", "thirds", "quarters"}), r.Quorum, x.updateExample)
	x.tie = newOptionGroup(false, []string{i18n.T("rules.tie.chairman"), i18n.T("rules.tie.lost"), i18n.T("rules.tie.open")}, slices.Index(tieRules, r.Tie))
	x.standIns = newOptionGroup(true, []string{i18n.T("rules.stand_ins")}, map[bool]int{true: 0, false: -1}[r.StandIns])
	x.base.onChange = x.updateExample
	f.extraState = func() any {
		return []any{x.base.index(), x.tie.index(), x.standIns.index(), x.need.choice.index(), x.need.strictness.index(), x.quorum.choice.index(), x.quorum.strictness.index()}
	}
	x.updateExample()
	return x
}

// updateExample shows a numeric example of the rule while it is edited.
func (x *ruleFields) updateExample() {
	if x.need == nil || x.quorum == nil {
		return
	}
	r, _, what := x.read(roster.Rule{})
	text := what
	if what == "" {
		text = i18n.T("rules.example", ruleExamplesText(admin.RuleRowOf(r)))
	}
	x.example.SetText(text)
	if x.form.refresh != nil {
		x.form.refresh()
	}
}

func (x *ruleFields) objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{x.name.field, x.source.field, x.date.field, x.base.object(i18n.T("rules.base")), x.need.object(), x.quorum.object(),
		widget.NewPanel(x.example), x.tie.object(i18n.T("rules.tie")), x.standIns.object(i18n.T("rules.stand_ins_title")), widget.NewText(i18n.T("rules.stand_ins_help"), widget.StyleSecondary)}
}

// read returns the form's values, or the invalid field and its error message.
func (x *ruleFields) read(old roster.Rule) (r roster.Rule, problem *formInput, what string) {
	r = old
	r.Name, r.Source, r.Date = x.name.value(), x.source.value(), ""
	if day, ok := parseDay(x.date.value(), x.form.screen.now()); ok {
		r.Date = day.at(0).Format(time.DateOnly)
	}
	r.Base, r.Tie, r.StandIns = ruleBases[max(0, x.base.index())], tieRules[max(0, x.tie.index())], x.standIns.index() >= 0
	var ok bool
	if r.Need, ok = x.need.read(); !ok {
		return r, x.need.num, i18n.T("rules.share_bad")
	}
	if r.Quorum, ok = x.quorum.read(); !ok {
		return r, x.quorum.num, i18n.T("rules.share_bad")
	}
	return r, nil, ""
}

// editRule opens the form for a rule. A rule without an ID is added as a new one.
func (s *Screen) editRule(r roster.Rule) {
	x := newRuleFields(s, r)
	x.form.save = func() string {
		next, problem, what := x.read(r)
		if problem != nil {
			x.form.showFieldError(problem, what)
			return ""
		}
		s.actions.SetRule(next, s.formCallback(x.form, nil))
		return ""
	}
	title := "rules.add"
	if r.ID != "" {
		title = "rules.edit"
	}
	x.form.open(i18n.T(title), i18n.T("common.save"), x.objects()...)
}

// formatRuleDate formats a rule's date for the input field.
func formatRuleDate(date string) string {
	t, err := time.ParseInLocation(time.DateOnly, date, time.Local)
	if err != nil {
		return ""
	}
	return formatDay(t)
}

func upperFirst(s string) string {
	for i, r := range s {
		return strings.ToUpper(string(r)) + s[i+len(string(r)):]
	}
	return s
}
