package votescreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/roster"
)

// ruleSection shows the vote's decision rule and opens the rule picker. It returns nil for votes that decide nothing.
func (v *voteForm) ruleSection() []fyne.CanvasObject {
	if !v.form.Template.AllowsCustomRule() {
		return nil
	}
	card := v.ruleCard(v.form.Rule)
	card.ShowChevron = true
	return []fyne.CanvasObject{widget.Column(4, widget.NewText(i18n.T("vote.desk.rule"), widget.StyleStrong), widget.NewCard(card, v.pickRule))}
}

// ruleCard describes the committee's voting rule with the given ID, including its legal source. For the ID "", it
// describes the default rule of the vote's template.
func (v *voteForm) ruleCard(id roster.RuleID) widget.CardData {
	card := widget.CardData{Badge: widget.Badge{Icon: icons.FileText, ShowsCheckMark: id == v.form.Rule}}
	if id == "" {
		card.Title, card.Subtitle = i18n.T("vote.desk.rule_of_kind"), i18n.Join("\n", translatePhrase(v.form.Template.Threshold()), translatePhrase(v.form.Template.RuleCitation()))
		return card
	}
	own := v.secretaryPanel.committeeRules().CustomRules
	if i := slices.IndexFunc(own, func(r admin.RuleRow) bool { return r.Rule.ID == id }); i >= 0 {
		r := own[i]
		parts := make([]string, len(r.Examples))
		for i, e := range r.Examples {
			parts[i] = translatePhrase(e)
		}
		card.Title, card.Subtitle = r.Rule.Name, i18n.Join("\n", translatePhrase(r.SourceCitation), upperFirst(translatePhrase(r.Threshold)), upperFirst(strings.Join(parts, "; ")))
		return card
	}
	// The rule was removed from the room, but the vote has its own copy.
	f := v.form.SavedRule
	card.Title, card.Subtitle = f.Source, i18n.Join("\n", upperFirst(translatePhrase(f.Need.Phrase(f.Base))), i18n.T("vote.desk.rule_gone"))
	return card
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

func (v *voteForm) pickRule() {
	stack := v.secretaryPanel.stack
	leave := func() { stack.Back() }
	ids := []roster.RuleID{""}
	for _, r := range v.secretaryPanel.committeeRules().CustomRules {
		ids = append(ids, r.Rule.ID)
	}
	if !slices.Contains(ids, v.form.Rule) {
		ids = append(ids, v.form.Rule)
	}
	var cards []fyne.CanvasObject
	for _, id := range ids {
		cards = append(cards, widget.NewCard(v.ruleCard(id), func() {
			leave()
			v.form.Rule = id
			v.rebuild()
		}))
	}
	objects := []fyne.CanvasObject{widget.Column(8, cards...)}
	if len(ids) == 1 {
		objects = append(objects, widget.NewText(i18n.T("vote.desk.no_rules"), widget.StyleSecondary))
	}
	stack.Push(pane.Page{Object: pane.FormLayout(i18n.T("vote.desk.rule"), leave, nil, objects...), OnBack: leave})
}
