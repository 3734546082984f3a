// Package rules has the pages for a room's voting rules and its days off. Pages is the main type.
package rules

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"fyne.io/fyne/v2"
	"github.com/google/uuid"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Pages opens the pages for rules and days off. Use it only on the main goroutine.
type Pages struct {
	host    *pane.Host
	service *admin.RoomService
}

// New creates the pages.
func New(host *pane.Host, service *admin.RoomService) *Pages {
	return &Pages{host: host, service: service}
}

// Open shows the voting rules as a page of their own.
func (rp *Pages) Open() { rp.VotingRules().Push(rp.host, i18n.T("rules.title")) }

// VotingRules returns the table of the committee's own voting rules and the built-in ones.
func (rp *Pages) VotingRules() *section.View {
	view := section.NewTable(func() any { return rp.service.Rules().CustomRules }, rp.listRules, rp.openRule)
	view.Actions = func() (a section.Actions) {
		if rp.service.Rules().CanEdit {
			a.Next = section.Action("rules.add", icons.Plus, func() { rp.editRule(defaultRule()) })
		}
		return a
	}
	return view
}

// allRules returns the rules by the ID of their row, and these IDs in order. A built-in rule has no ID of its own.
func (rp *Pages) allRules() (byID map[string]admin.RuleRow, ids []string) {
	v := rp.service.Rules()
	byID = map[string]admin.RuleRow{}
	for i, r := range slices.Concat(v.CustomRules, v.BuiltInRules) {
		id := cmp.Or(string(r.Rule.ID), "built-in "+strconv.Itoa(i-len(v.CustomRules)))
		byID[id] = r
		ids = append(ids, id)
	}
	return byID, ids
}

func (rp *Pages) listRules() section.Listing {
	l := section.Listing{
		Columns: []table.Column{
			section.Whole("rules.name", 220, 2),
			section.Whole("rules.need", 200, 2),
			section.Column("rules.source", 200, 2),
			section.Filter("audit.topic", 250, 0),
		},
	}

	byID, ids := rp.allRules()
	for _, id := range ids {
		r := byID[id]
		origin := table.ChipCell(i18n.T("rules.own"), widget.ChipPositive)
		if r.Rule.ID == "" {
			origin = table.Cell{Text: i18n.T("rules.built"), Color: theme.SecondaryTextColor}
		}
		l.Rows = append(l.Rows, table.Row{ID: id, Cells: []table.Cell{{Text: text.UpperFirst(translatePhrase(r.Name))},
			{Text: text.UpperFirst(translatePhrase(r.Threshold))}, {Text: translatePhrase(r.SourceCitation)}, origin}})
	}

	if len(rp.service.Rules().CustomRules) == 0 {
		l.Notes = append(l.Notes, section.Note(i18n.T("rules.help")))
	}

	return l
}

// ruleExamplesText returns examples, with concrete numbers, of how many votes a voting rule requires.
func ruleExamplesText(r admin.RuleRow) string {
	out := ""
	for _, e := range r.Examples {
		out = i18n.Join("; ", out, translatePhrase(e))
	}
	return text.UpperFirst(out)
}

// translatePhrase renders a phrase in the current language.
func translatePhrase(p poll.Phrase) string { return p.Render(i18n.T) }

// defaultRule returns the initial values of a new voting rule. They come from a law that is no longer in force, so the
// user must check them against the committee's regulations.
func defaultRule() roster.Rule {
	return roster.Rule{
		Base:   roster.VoteBaseAllMembers,
		Need:   roster.Fraction{Num: 1, Den: 2, More: true},
		Tie:    roster.TieChairmanDecides,
		Quorum: roster.Fraction{Num: 2, Den: 3},
	}
}

// openRule opens the form of one of the committee's rules. Another rule is only shown.
func (rp *Pages) openRule(rowID string) {
	byID, _ := rp.allRules()
	r := byID[rowID]
	if r.Rule.ID != "" && rp.service.Rules().CanEdit {
		rp.editRule(r.Rule)
		return
	}

	facts := section.Facts("rules.name", text.UpperFirst(translatePhrase(r.Name)), "rules.source", translatePhrase(r.SourceCitation),
		"rules.need", text.UpperFirst(translatePhrase(r.Threshold)))
	examples := section.Note(i18n.T("common.example", ruleExamplesText(r)))
	page := pane.FormLayout(i18n.T("rules.title"), rp.host.Back, nil, facts, examples)
	rp.host.Push(&pane.Page{Object: page, IsPanel: true})
}

// These are the choices offered in the rule form. The user can also type any other fraction.
var (
	commonVoteFractions = []roster.Fraction{{Num: 1, Den: 2, More: true}, {Num: 2, Den: 3}, {Num: 3, Den: 4}}
	voteCountingBases   = []string{roster.VoteBaseAllMembers, roster.VoteBasePresentMembers, roster.VoteBaseCastBallots}
	tieRules            = []string{roster.TieChairmanDecides, roster.TieFails, roster.TieUndecided}
	zeroFraction        = roster.Fraction{}
)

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

func addVoteFractionField(
	f *form.Form,
	label string,
	presets []roster.Fraction,
	names []string,
	value roster.Fraction,
	onChanged func(),
) *voteFractionField {
	x := &voteFractionField{form: f, label: label, presets: presets}
	at := slices.Index(presets, value)

	num, den := "", ""
	if at < 0 {
		at = len(presets)
		num = strconv.Itoa(value.Num)
		den = strconv.Itoa(value.Den)
	}

	x.presetOptions = form.NewOptionGroup(false, append(names, i18n.T("rules.other_share")), at)
	x.numerator = f.AddInput(i18n.T("rules.num"), "1", num, false, 4)
	x.denominator = f.AddInput(i18n.T("rules.den"), "2", den, false, 4)
	x.moreThanOrAtLeast = form.NewOptionGroup(
		false,
		[]string{i18n.T("rules.more"), i18n.T("rules.least")},
		map[bool]int{true: 0, false: 1}[value.More],
	)

	x.customSection = widget.Column(
		theme.Gap,
		form.NewFieldPair(x.numerator.Field, x.denominator.Field),
		x.moreThanOrAtLeast.Object(i18n.T("rules.strict")),
	)

	x.customSection.Hidden = at < len(presets)
	x.numerator.Field.OnChanged = func(string) { onChanged() }
	x.denominator.Field.OnChanged = func(string) { onChanged() }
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

	num, numErr := strconv.Atoi(x.numerator.Value())
	den, denErr := strconv.Atoi(x.denominator.Value())
	s = roster.Fraction{Num: num, Den: den, More: x.moreThanOrAtLeast.SelectedIndex() == 0}
	if numErr != nil || denErr != nil {
		return s, false
	}

	isInRange := num > 0 && num <= den && den <= 1000
	isReachable := !s.More || num < den // nobody can get more than all votes
	return s, isInRange && isReachable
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
	x := &ruleFields{
		form:        f,
		exampleText: widget.NewText("", widget.StyleStrong.Colored(theme.AccentColor)),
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

	x.countingBase = form.NewOptionGroup(
		false,
		[]string{i18n.T("rules.base.members"), i18n.T("rules.base.present"), i18n.T("rules.base.cast")},
		slices.Index(voteCountingBases, r.Base),
	)

	x.fractionToPass = addVoteFractionField(
		f,
		i18n.T("rules.need"),
		commonVoteFractions,
		labels("rules.share.", []string{"half", "thirds", "quarters"}),
		r.Need,
		x.updateExample,
	)

	x.quorum = addVoteFractionField(
		f,
		i18n.T("rules.quorum"),
		append([]roster.Fraction{zeroFraction}, commonVoteFractions...),
		labels("rules.share.", []string{"none", "half", "thirds", "quarters"}),
		r.Quorum,
		x.updateExample,
	)

	x.tieRule = form.NewOptionGroup(
		false,
		[]string{i18n.T("rules.tie.chairman"), i18n.T("rules.tie.fails"), i18n.T("rules.tie.open")},
		slices.Index(tieRules, r.Tie),
	)

	checkBox := func(label string, on bool) *form.OptionGroup {
		return form.NewOptionGroup(true, []string{label}, map[bool]int{true: 0, false: -1}[on])
	}
	x.standInRule = checkBox(i18n.T("rules.stand_ins"), r.StandIns)
	x.recusalRule = checkBox(i18n.T("rules.recused_leave_base"), r.RecusedLeaveBase)
	x.silenceRule = checkBox(i18n.T("rules.silence_is_consent"), r.SilenceIsConsent)
	x.countingBase.OnChange = x.updateExample

	f.NonTextControlValues = func() any {
		return []any{
			x.countingBase.SelectedIndex(),
			x.tieRule.SelectedIndex(),
			x.standInRule.SelectedIndex(),
			x.recusalRule.SelectedIndex(),
			x.silenceRule.SelectedIndex(),
			x.fractionToPass.presetOptions.SelectedIndex(),
			x.fractionToPass.moreThanOrAtLeast.SelectedIndex(),
			x.quorum.presetOptions.SelectedIndex(),
			x.quorum.moreThanOrAtLeast.SelectedIndex(),
		}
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
		text = i18n.T("common.example", ruleExamplesText(admin.RuleRowOf(r)))
	}

	x.exampleText.SetText(text)
	x.form.Refresh()
}

func (x *ruleFields) objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{
		x.name.Field,
		x.legalSource.Field,
		x.date.Field,
		x.countingBase.Object(i18n.T("rules.base")),
		x.fractionToPass.object(),
		x.quorum.object(),
		widget.NewPanel(x.exampleText),
		x.tieRule.Object(i18n.T("rules.tie")),
		x.standInRule.Object(i18n.T("rules.stand_ins_title")),
		widget.NewText(i18n.T("rules.stand_ins_help"), widget.StyleSecondary),
		x.recusalRule.Object(i18n.T("rules.recusal_title")),
		x.silenceRule.Object(i18n.T("rules.silence_title")),
	}
}

// readRule returns the form's values, or the invalid field and its error message.
func (x *ruleFields) readRule(old roster.Rule) (r roster.Rule, invalidField *form.Input, message string) {
	r = old
	r.Name = x.name.Value()
	r.Source = x.legalSource.Value()

	r.Date = ""
	if day, ok := form.ParseDate(x.date.Value(), x.form.Now()); ok {
		r.Date = day.AtMinuteOfDay(0).Format(time.DateOnly)
	}

	r.Base = voteCountingBases[max(0, x.countingBase.SelectedIndex())]
	r.Tie = tieRules[max(0, x.tieRule.SelectedIndex())]
	r.StandIns = x.standInRule.SelectedIndex() >= 0
	r.RecusedLeaveBase = x.recusalRule.SelectedIndex() >= 0
	r.SilenceIsConsent = x.silenceRule.SelectedIndex() >= 0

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

	if r.ID == "" {
		x.form.Open(
			i18n.T("rules.add"),
			i18n.T("common.save"),
			append([]fyne.CanvasObject{section.Note(i18n.T("rules.help"))}, x.objects()...)...,
		)
		return
	}

	remove := widget.NewButton(i18n.T("rules.remove"), widget.ButtonDestructive, func() {
		ask := widget.Confirmation{
			Title:       i18n.T("rules.remove_ask", r.Name),
			HelpText:    i18n.T("rules.remove_help"),
			YesLabel:    i18n.T("common.remove"),
			Destructive: true,
		}
		rp.host.Confirm(ask, func() { rp.service.RemoveRule(id, x.form.BeginRequest(nil)) })
	}).WithIcon(icons.Trash2)

	x.form.Open(
		i18n.T("rules.edit"),
		i18n.T("common.save"),
		append(x.objects(), section.Note(i18n.T("rules.version", r.Version)), section.Row(remove))...,
	)
}
