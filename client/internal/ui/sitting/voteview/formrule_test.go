package voteview

import (
	"testing"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

func committeeRules() admin.RulesView {
	return admin.RulesView{CustomRules: []admin.RuleRow{admin.RuleRowOf(roster.Rule{
		ID:      "r-1",
		Version: 1,
		Name:    "Quy chế làm việc của Ủy ban nhân dân thành phố Hải Lam",
		Source:  "Quyết định số 12/2026/QĐ-UBND",
		Date:    "2026-09-05",
		Base:    roster.VoteBaseAllMembers,
		Need:    roster.Fraction{Num: 1, Den: 2, More: true},
		Quorum:  roster.Fraction{Num: 2, Den: 3},
	})}}
}

func TestSelectVoteRule(t *testing.T) {
	o := &fakeVotePanelActions{view: votesView(), rules: committeeRules()}
	d, canvas := showSecretaryPanel(t, o, lightTheme, tabletSize)
	d.openForm("", votes.VoteForm{Template: meeting.TemplateResolution, Kind: meeting.Adoption, Mode: poll.NamesShownLive})
	findAll[*input.TextField](canvas)[0].SetText("Thông qua?")
	tapButton(t, canvas, "vote.desk.more")
	tapCard(t, canvas, i18n.T("vote.desk.rule_of_kind"))
	tapCard(t, canvas, committeeRules().CustomRules[0].Rule.Name)
	tapButton(t, canvas, "common.save")
	if len(o.savedForms) != 1 || o.savedForms[0].Rule != "r-1" {
		t.Errorf("saved %+v", o.savedForms)
	}
}

func TestInformalPollNeedsNoMajorityRule(t *testing.T) {
	d, canvas := showSecretaryPanel(t, &fakeVotePanelActions{view: votesView(), rules: committeeRules()}, lightTheme, tabletSize)
	d.openForm("", votes.VoteForm{Template: meeting.TemplateStrawPoll, Mode: poll.NamesShownAfterResult})
	tapButton(t, canvas, "vote.desk.more")
	if showsText(canvas, i18n.T("vote.desk.rule")) {
		t.Error("it asks")
	}
}

func TestVoteKeepsRemovedRule(t *testing.T) {
	frozen := poll.RuleFromRoster(committeeRules().CustomRules[0].Rule)
	d, canvas := showSecretaryPanel(t, &fakeVotePanelActions{view: votesView()}, lightTheme, tabletSize)
	d.openForm("v1", votes.VoteForm{
		Question:  "Thông qua?",
		Template:  meeting.TemplateResolution,
		Kind:      meeting.Adoption,
		Mode:      poll.NamesShownLive,
		Rule:      "r-1",
		SavedRule: frozen,
	})

	tapButton(t, canvas, "vote.desk.more")
	tapCard(t, canvas, frozen.Source)
	tapCard(t, canvas, frozen.Source)
	tapButton(t, canvas, "common.save")
	if o := d.actions.(*fakeVotePanelActions); len(o.savedForms) != 1 || o.savedForms[0].Rule != "r-1" {
		t.Errorf("saved %+v", o.savedForms)
	}
}

func TestVoteRuleScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	form := votes.VoteForm{Question: sampleQuestion, Template: meeting.TemplateResolution, Mode: poll.NamesShownLive, Rule: "r-1"}
	t.Run("form-rule", func(t *testing.T) {
		d, canvas := showSecretaryPanel(t, &fakeVotePanelActions{view: votesView(), rules: committeeRules()}, lightTheme, portraitSize)
		d.openForm("", form)
		tapButton(t, canvas, "vote.desk.more")
		canvas.Unfocus()
		uitest.AssertSnapshot(t, "form-rule", canvas, nil)
	})

	t.Run("form-rules-phone-en", func(t *testing.T) {
		i18n.SetLanguage(i18n.English)
		defer i18n.SetLanguage(i18n.Vietnamese)
		d, canvas := showSecretaryPanel(t, &fakeVotePanelActions{view: votesView(), rules: committeeRules()}, darkTheme, phoneSize)
		d.openForm("", form)
		tapButton(t, canvas, "vote.desk.more")
		tapCard(t, canvas, committeeRules().CustomRules[0].Rule.Name)
		uitest.AssertSnapshot(t, "form-rules-phone-en", canvas, nil)
	})
}

func TestCommitteeRuleDoesNotReplaceAChosenMajority(t *testing.T) {
	for template, want := range map[string]roster.RuleID{"two_thirds": "", "present": "", "personnel": "r-1"} {
		o := &fakeVotePanelActions{view: votesView(), rules: committeeRules()}
		_, canvas := showSecretaryPanel(t, o, lightTheme, tabletSize)
		tapButton(t, canvas, "vote.desk.add")
		tapButton(t, canvas, "vote.desk.more")
		findAll[*input.TextField](canvas)[0].SetText("Bãi nhiệm?")
		pickFromList(t, canvas, "vote.template.resolution", "vote.template.two_thirds")
		pickFromList(t, canvas, "vote.template.two_thirds", "vote.template."+template)
		tapButton(t, canvas, "vote.kind.removal")
		tapButton(t, canvas, "common.save")
		if len(o.savedForms) != 1 || o.savedForms[0].Rule != want {
			t.Errorf("%s: saved %+v, want the rule %q", template, o.savedForms, want)
		}
	}
}
