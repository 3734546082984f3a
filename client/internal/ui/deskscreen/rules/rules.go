// Package rules has the pages for a room's voting rules and its days off. Pages is the main type.
package rules

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"fyne.io/fyne/v2"
	"github.com/google/uuid"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/deskui"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Service is implemented by admin.RoomService.
type Service interface {
	Rules() admin.RulesView
	RemoveRule(id roster.RuleID, done func(error))
}

// Pages opens the pages for rules and days off. Use it only on the main goroutine.
type Pages struct {
	host    *pane.Host
	service Service
}

// New creates the pages.
func New(host *pane.Host, service Service) *Pages { return &Pages{host: host, service: service} }

// Open lists the committee's own voting rules, the days off of each year and the built-in rules.
func (rp *Pages) Open() {
	model := func() (any, bool) {
		v := rp.service.Rules()
		v.Status = agenda.Status{ConnState: v.Status.ConnState, EndErrorCode: v.Status.EndErrorCode}
		return v, true
	}
	rp.host.Push(model, func() fyne.CanvasObject {
		v := rp.service.Rules()
		objects := []fyne.CanvasObject{widget.NewText(i18n.T("rules.help"), widget.StyleSecondary)}
		if v.CanEdit {
			objects = append(objects, widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("rules.add"), widget.ButtonFilled, func() { rp.editRule(defaultRule()) }).WithIcon(icons.Plus)))
		}
		objects = append(objects, widget.NewText(i18n.T("rules.own"), widget.StyleStrong.Colored(theme.SecondaryTextColor)))
		if len(v.CustomRules) == 0 {
			objects = append(objects, widget.NewText(i18n.T("rules.none"), widget.StyleBody))
		}
		for _, r := range v.CustomRules {
			var open func()
			if v.CanEdit {
				open = func() { rp.openRule(r.Rule.ID) }
			}
			objects = append(objects, widget.NewCard(ruleCard(r, v.CanEdit), open))
		}
		objects = append(objects, rp.buildDaysOffCardsByYear(v)...)
		objects = append(objects, widget.Divider(), widget.NewText(i18n.T("rules.built"), widget.StyleStrong.Colored(theme.SecondaryTextColor)))
		for _, r := range v.BuiltInRules {
			objects = append(objects, widget.NewCard(ruleCard(r, false), nil))
		}
		return pane.FormLayout(i18n.T("rules.title"), rp.host.Back, pane.FooterWithNotices(nil, deskui.ConnectionBanners(v.Status)...), objects...)
	})
}

func ruleCard(r admin.RuleRow, tappable bool) widget.CardData {
	return widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: upperFirst(translatePhrase(r.Name)), Subtitle: i18n.Join("\n", translatePhrase(r.SourceCitation), upperFirst(translatePhrase(r.Threshold)), ruleExamplesText(r)), ShowChevron: tappable}
}

// ruleExamplesText returns examples, with concrete numbers, of how many votes a voting rule requires.
func ruleExamplesText(r admin.RuleRow) string {
	out := ""
	for _, e := range r.Examples {
		out = i18n.Join("; ", out, translatePhrase(e))
	}
	return upperFirst(out)
}

// translatePhrase renders a phrase in the current language.
func translatePhrase(p poll.Phrase) string { return p.Render(i18n.T) }

// defaultRule returns the initial values of a new voting rule. They come from a law that is no longer in force, so the
// user must check them against the committee's regulations.
func defaultRule() roster.Rule {
	return roster.Rule{Base: roster.VoteBaseAllMembers, Need: roster.Fraction{Num: 1, Den: 2, More: true}, Tie: roster.TieChairmanDecides, Quorum: roster.Fraction{Num: 2, Den: 3}}
}

func (rp *Pages) findRule(id roster.RuleID) (admin.RuleRow, bool) {
	all := rp.service.Rules().CustomRules
	at := slices.IndexFunc(all, func(r admin.RuleRow) bool { return r.Rule.ID == id })
	if at < 0 {
		return admin.RuleRow{}, false
	}
	return all[at], true
}

// openRule shows one of the committee's rules with its actions.
func (rp *Pages) openRule(id roster.RuleID) {
	failure := pane.NewComponent()
	rp.host.Push(func() (any, bool) { r, ok := rp.findRule(id); return r, ok }, func() fyne.CanvasObject {
		r, _ := rp.findRule(id)
		onResult := rp.host.Lifecycle.MainThreadCallback(func(err error) {
			failure.RebuildIfChanged(device.ErrorCode(err), func() fyne.CanvasObject {
				if err == nil {
					return nil
				}
				return widget.NewBanner(widget.BannerError, i18n.ErrorMessage(err), "", nil)
			})
			rp.host.Stack.Object().Refresh()
			rp.host.Refresh()
		})
		lines := []fyne.CanvasObject{widget.NewText(r.Rule.Name, widget.StyleHeading), widget.NewText(translatePhrase(r.SourceCitation), widget.StyleBody),
			widget.NewText(upperFirst(translatePhrase(r.Threshold)), widget.StyleStrong), widget.NewText(ruleExamplesText(r), widget.StyleBody), widget.NewText(i18n.T("rules.tie")+": "+i18n.T("rules.tie."+tieRuleTranslationKey(r.Rule.Tie)), widget.StyleBody)}
		if r.Rule.RecusedLeaveBase {
			lines = append(lines, widget.NewText(i18n.T("rules.recused_leave_base"), widget.StyleBody))
		}
		if r.Rule.SilenceIsConsent {
			lines = append(lines, widget.NewText(i18n.T("rules.silence_is_consent"), widget.StyleBody))
		}
		if r.Rule.StandIns {
			lines = append(lines, widget.NewText(i18n.T("rules.stand_ins"), widget.StyleBody))
		}
		lines = append(lines, widget.NewText(i18n.T("rules.version", r.Rule.Version), widget.StyleSecondary), failure.Object(),
			widget.NewButton(i18n.T("common.edit"), widget.ButtonTinted, func() { rp.editRule(r.Rule) }).WithIcon(icons.Pencil),
			widget.NewButton(i18n.T("rules.remove"), widget.ButtonDestructive, func() {
				rp.host.Confirm(widget.Confirmation{Title: i18n.T("rules.remove_ask", r.Rule.Name), HelpText: i18n.T("rules.remove_help"), YesLabel: i18n.T("common.remove"), NoLabel: i18n.T("common.cancel"), Destructive: true},
					func() { rp.service.RemoveRule(id, onResult) })
			}).WithIcon(icons.Trash2))
		return pane.FormLayout(i18n.T("rules.own"), rp.host.Back, nil, lines...)
	})
}

// These are the choices offered in the rule form. The user can also type any other fraction.
var (
	commonVoteFractions = []roster.Fraction{{Num: 1, Den: 2, More: true}, {Num: 2, Den: 3}, {Num: 3, Den: 4}}
	voteCountingBases   = []string{roster.VoteBaseAllMembers, roster.VoteBasePresentMembers, roster.VoteBaseCastBallots}
	tieRules            = []string{roster.TieChairmanDecides, roster.TieFails, roster.TieUndecided}
	zeroFraction        = roster.Fraction{}
)

func tieRuleTranslationKey(tie string) string {
	if tie == roster.TieUndecided {
		return "open"
	}
	return tie
}

// voteFractionField lets the user select a common fraction of the votes, such as 2/3, or type another one.
type voteFractionField struct {
	form                   *form.Form
	label                  string
	presets                []roster.Fraction
	presetOptions          *form.OptionGroup
	numerator, denominator *form.Input
	moreThanOrAtLeast      *form.OptionGroup
	customSection          *fyne.Container
}

func addVoteFractionField(f *form.Form, label string, presets []roster.Fraction, names []string, value roster.Fraction, onChanged func()) *voteFractionField {
	x := &voteFractionField{form: f, label: label, presets: presets}
	at := slices.Index(presets, value)
	num, den := "", ""
	if at < 0 {
		at, num, den = len(presets), strconv.Itoa(value.Num), strconv.Itoa(value.Den)
	}
	x.presetOptions = form.NewOptionGroup(false, append(names, i18n.T("rules.other_share")), at)
	x.numerator, x.denominator = f.AddInput(i18n.T("rules.num"), "1", num, false, 4), f.AddInput(i18n.T("rules.den"), "2", den, false, 4)
	x.moreThanOrAtLeast = form.NewOptionGroup(false, []string{i18n.T("rules.more"), i18n.T("rules.least")}, map[bool]int{true: 0, false: 1}[value.More])
	x.customSection = widget.Column(theme.Gap, form.NewFieldPair(x.numerator.Field, x.denominator.Field), x.moreThanOrAtLeast.Object(i18n.T("rules.strict")))
	x.customSection.Hidden = at < len(presets)
	x.numerator.Field.OnChanged, x.denominator.Field.OnChanged = func(string) { onChanged() }, func(string) { onChanged() }
	x.moreThanOrAtLeast.OnChange = onChanged
	x.presetOptions.OnChange = func() {
		x.customSection.Hidden = x.presetOptions.SelectedIndex() < len(presets)
		onChanged()
	}
	return x
}

func (x *voteFractionField) object() fyne.CanvasObject {
	return widget.Column(theme.Gap, x.presetOptions.Object(x.label), x.customSection)
}

// readFraction returns the fraction of votes that the user selected or typed. ok is false unless the fraction is
// greater than 0 and at most 1.
func (x *voteFractionField) readFraction() (s roster.Fraction, ok bool) {
	if at := x.presetOptions.SelectedIndex(); at >= 0 && at < len(x.presets) {
		return x.presets[at], true
	}
	num, problem := strconv.Atoi(x.numerator.Value())
	den, bad := strconv.Atoi(x.denominator.Value())
	s = roster.Fraction{Num: num, Den: den, More: x.moreThanOrAtLeast.SelectedIndex() == 0}
	return s, problem == nil && bad == nil && num > 0 && num <= den && den <= 1000 && (!s.More || num < den)
}

// ruleFields holds the fields of the rule form.
type ruleFields struct {
	form                               *form.Form
	name, legalSource, date            *form.Input
	countingBase, tieRule, standInRule *form.OptionGroup
	recusalRule, silenceRule           *form.OptionGroup
	fractionToPass, quorum             *voteFractionField
	exampleText                        *widget.Text
}

func newRuleFields(rp *Pages, r roster.Rule) *ruleFields {
	f := form.New(rp.host, "rule", string(r.ID))
	x := &ruleFields{form: f, exampleText: widget.NewText("", widget.StyleStrong.Colored(theme.AccentColor)),
		name:        f.AddInput(i18n.T("rules.name"), i18n.T("rules.name_hint"), r.Name, true, roster.MaxRuleName),
		legalSource: f.AddInput(i18n.T("rules.source"), i18n.T("rules.source_hint"), r.Source, true, roster.MaxRuleSource),
		date:        f.AddInput(i18n.T("rules.date"), i18n.T("desk.date_hint"), datefmt.Day(r.Date), false, 20),
	}
	f.ConfigureAsDateInput(x.date)
	labels := func(prefix string, keys []string) (out []string) {
		for _, k := range keys {
			out = append(out, i18n.T(prefix+k))
		}
		return out
	}
	x.countingBase = form.NewOptionGroup(false, []string{i18n.T("rules.base.members"), i18n.T("rules.base.present"), i18n.T("rules.base.cast")}, slices.Index(voteCountingBases, r.Base))
	x.fractionToPass = addVoteFractionField(f, i18n.T("rules.need"), commonVoteFractions, labels("rules.share.", []string{"half", "thirds", "quarters"}), r.Need, x.updateExample)
	x.quorum = addVoteFractionField(f, i18n.T("rules.quorum"), append([]roster.Fraction{zeroFraction}, commonVoteFractions...), labels("rules.share.", []string{"none", "half", "thirds", "quarters"}), r.Quorum, x.updateExample)
	x.tieRule = form.NewOptionGroup(false, []string{i18n.T("rules.tie.chairman"), i18n.T("rules.tie.fails"), i18n.T("rules.tie.open")}, slices.Index(tieRules, r.Tie))
	checkBox := func(label string, on bool) *form.OptionGroup {
		return form.NewOptionGroup(true, []string{label}, map[bool]int{true: 0, false: -1}[on])
	}
	x.standInRule = checkBox(i18n.T("rules.stand_ins"), r.StandIns)
	x.recusalRule = checkBox(i18n.T("rules.recused_leave_base"), r.RecusedLeaveBase)
	x.silenceRule = checkBox(i18n.T("rules.silence_is_consent"), r.SilenceIsConsent)
	x.countingBase.OnChange = x.updateExample
	f.NonTextControlValues = func() any {
		return []any{x.countingBase.SelectedIndex(), x.tieRule.SelectedIndex(), x.standInRule.SelectedIndex(), x.recusalRule.SelectedIndex(), x.silenceRule.SelectedIndex(),
			x.fractionToPass.presetOptions.SelectedIndex(), x.fractionToPass.moreThanOrAtLeast.SelectedIndex(), x.quorum.presetOptions.SelectedIndex(), x.quorum.moreThanOrAtLeast.SelectedIndex()}
	}
	x.updateExample()
	return x
}

// updateExample shows a numeric example of the rule while it is edited.
func (x *ruleFields) updateExample() {
	if x.fractionToPass == nil || x.quorum == nil {
		return
	}
	r, _, message := x.readRule(roster.Rule{})
	text := message
	if message == "" {
		text = i18n.T("rules.example", ruleExamplesText(admin.RuleRowOf(r)))
	}
	x.exampleText.SetText(text)
	x.form.Refresh()
}

func (x *ruleFields) objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{x.name.Field, x.legalSource.Field, x.date.Field, x.countingBase.Object(i18n.T("rules.base")), x.fractionToPass.object(), x.quorum.object(),
		widget.NewPanel(x.exampleText), x.tieRule.Object(i18n.T("rules.tie")), x.standInRule.Object(i18n.T("rules.stand_ins_title")), widget.NewText(i18n.T("rules.stand_ins_help"), widget.StyleSecondary),
		x.recusalRule.Object(i18n.T("rules.recusal_title")), x.silenceRule.Object(i18n.T("rules.silence_title"))}
}

// readRule returns the form's values, or the invalid field and its error message.
func (x *ruleFields) readRule(old roster.Rule) (r roster.Rule, invalidField *form.Input, message string) {
	r = old
	r.Name, r.Source, r.Date = x.name.Value(), x.legalSource.Value(), ""
	if day, ok := form.ParseDate(x.date.Value(), x.form.Now()); ok {
		r.Date = day.AtMinuteOfDay(0).Format(time.DateOnly)
	}
	r.Base, r.Tie, r.StandIns = voteCountingBases[max(0, x.countingBase.SelectedIndex())], tieRules[max(0, x.tieRule.SelectedIndex())], x.standInRule.SelectedIndex() >= 0
	r.RecusedLeaveBase, r.SilenceIsConsent = x.recusalRule.SelectedIndex() >= 0, x.silenceRule.SelectedIndex() >= 0
	var ok bool
	if r.Need, ok = x.fractionToPass.readFraction(); !ok {
		return r, x.fractionToPass.numerator, i18n.T("rules.share_bad")
	}
	if r.Quorum, ok = x.quorum.readFraction(); !ok {
		return r, x.quorum.numerator, i18n.T("rules.share_bad")
	}
	return r, nil, ""
}

// editRule opens the form for a rule. A rule without an ID is added as a new one.
func (rp *Pages) editRule(r roster.Rule) {
	x := newRuleFields(rp, r)
	id := cmp.Or(r.ID, roster.RuleID(uuid.NewString())) // the same for every attempt, because a response may be lost
	x.form.Save = func() error {
		next, problem, message := x.readRule(r)
		if problem != nil {
			x.form.ShowFieldError(problem, message)
			return nil
		}
		next.ID = id
		rp.host.Send(protocol.SaveVotingRule.With(next, string(id)).Call, x.form.BeginRequest(nil))
		return nil
	}
	title := "rules.add"
	if r.ID != "" {
		title = "rules.edit"
	}
	x.form.Open(i18n.T(title), i18n.T("common.save"), x.objects()...)
}

func upperFirst(s string) string {
	for i, r := range s {
		return strings.ToUpper(string(r)) + s[i+len(string(r)):]
	}
	return s
}
