package voteview

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// ruleSection selects the vote's decision rule. It returns nil for votes that decide nothing.
func (v *voteForm) ruleSection() []fyne.CanvasObject {
	if !v.form.Template.AllowsCustomRule() {
		return nil
	}

	ids := append([]roster.RuleID{""}, v.secretaryPanel.rulesFor(v.form.Template)...)
	if !slices.Contains(ids, v.form.Rule) {
		ids = append(ids, v.form.Rule)
	}

	options := make([]input.MenuOption, len(ids))
	for i, id := range ids {
		options[i] = v.ruleOption(id)
	}

	out := []fyne.CanvasObject{explainedDropDown(i18n.T("vote.desk.rule"), options, slices.Index(ids, v.form.Rule), func(i int) {
		v.form.Rule = ids[i]
		v.rebuild()
	})}
	if len(ids) == 1 && !v.form.Template.NamesMajority() {
		out = append(out, widget.NewText(i18n.T("vote.desk.no_rules"), widget.StyleSecondary))
	}

	return out
}

// ruleOption describes the committee's voting rule with the given ID, including its legal source. For the ID "", it
// describes the default rule of the vote's template.
func (v *voteForm) ruleOption(id roster.RuleID) (option input.MenuOption) {
	if id == "" {
		option.Label = i18n.T("vote.desk.rule_of_kind")
		option.Detail = translatePhrase(v.form.Template.Threshold())
		if v.secretaryPanel.view.BodyDoubt != meeting.NoBody { // the law is about the decisions of a body
			option.Detail = i18n.Join("\n", option.Detail, translatePhrase(v.form.Template.RuleCitation()))
		}
		return option
	}

	own := v.secretaryPanel.committeeRules().CustomRules
	if i := slices.IndexFunc(own, func(r admin.RuleRow) bool { return r.Rule.ID == id }); i >= 0 {
		r := own[i]
		option.Label = r.Rule.Name
		option.Detail = i18n.Join("\n", translatePhrase(r.SourceCitation), text.UpperFirst(translatePhrase(r.Threshold)))
		return option
	}

	// The rule was removed from the room, but the vote has its own copy.
	f := v.form.SavedRule
	option.Label = f.Source
	threshold := translatePhrase(f.Need.Phrase(f.Base))
	option.Detail = i18n.Join("\n", text.UpperFirst(threshold), i18n.T("vote.desk.rule_gone"))
	return option
}

// standInVotingRightsLabel explains whether stand-ins vote, which depends on the rule.
func (v *voteForm) standInVotingRightsLabel(standIns []votes.StandIn) fyne.CanvasObject {
	voteData := v.form.SavedRule.StandIns && v.form.Rule == roster.RuleID(v.form.SavedRule.Set)
	for _, r := range v.secretaryPanel.committeeRules().CustomRules {
		if r.Rule.ID == v.form.Rule {
			voteData = r.Rule.StandIns
		}
	}

	if voteData && v.form.Rule != "" && v.form.Template.AllowsCustomRule() {
		return widget.NewText(i18n.T("rules.stand_ins"), widget.StyleSecondary)
	}

	return buildNonVotingSubstitutesText(standIns)
}
