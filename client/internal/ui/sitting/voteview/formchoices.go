package voteview

import (
	"slices"
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// document returns the document that the vote is about. ok is false if there is none or it was removed.
func (v *voteForm) document() (d agenda.DocumentRow, ok bool) {
	all := v.secretaryPanel.item.Documents
	i := slices.IndexFunc(all, func(d agenda.DocumentRow) bool { return d.ID == v.form.Document })
	if i < 0 {
		return d, false
	}
	return all[i], true
}

// documentSection selects the document and the page that the vote is about. It returns nil if the item has no
// documents.
func (v *voteForm) documentSection() []fyne.CanvasObject {
	ids := []meeting.DocumentID{""}
	options := input.MenuLabels(i18n.T("vote.desk.no_document"))
	for _, d := range v.secretaryPanel.item.Documents {
		ids = append(ids, d.ID)
		options = append(options, input.MenuOption{Label: d.Title, Detail: i18n.N("agenda.pages", d.PageCount)})
	}

	if len(ids) == 1 {
		return nil
	}

	label := i18n.T("vote.desk.about")
	if v.form.IsAboutDraft() {
		label = i18n.T("vote.desk.draft")
	}

	out := []fyne.CanvasObject{input.NewDropDown(label, options, max(slices.Index(ids, v.form.Document), 0), func(i int) {
		v.form.Document = ids[i]
		v.pageNumberField.SetText("")
		v.rebuild()
	})}
	if d, ok := v.document(); ok {
		v.pageNumberField.SetHelp(i18n.T("vote.desk.page_help", d.PageCount))
		out = append(out, v.pageNumberField)
	}

	return append(out, v.missingDraftNotice()...)
}

// missingDraftNotice warns of an adoption that names none of the item's documents.
func (v *voteForm) missingDraftNotice() []fyne.CanvasObject {
	_, hasDraft := v.document()
	if hasDraft || !v.form.IsAboutDraft() || v.form.Kind != meeting.Adoption || len(v.secretaryPanel.item.Documents) == 0 {
		return nil
	}
	return []fyne.CanvasObject{widget.NewBanner(widget.BannerNotice, i18n.T("vote.desk.no_draft"), "", nil)}
}

// settingsSummary states what the vote decides, by which rule and who votes, with the button that shows these settings.
func (v *voteForm) settingsSummary() []fyne.CanvasObject {
	kind := string(v.form.EffectiveKind())
	matter := i18n.T("vote.kind." + kind)
	if d, ok := v.document(); ok {
		matter = i18n.JoinWithDots(matter, d.Title)
	}

	open := widget.NewButton(i18n.T("vote.desk.more"), widget.ButtonTinted, v.showAllSettings).WithIcon(icons.ChevronDown)
	summary := widget.Column(4,
		widget.NewText(matter, widget.StyleBody),
		widget.NewText(i18n.T("vote.kind_help."+kind), widget.StyleSecondary),
		widget.NewText(v.ruleOption(v.form.Rule).Detail, widget.StyleSecondary),
		widget.NewText(v.votersAndSettingsSummary(), widget.StyleSecondary))

	return slices.Concat([]fyne.CanvasObject{summary}, v.missingDraftNotice(), []fyne.CanvasObject{widget.NewWrappingRow(8, open)})
}

func (v *voteForm) showAllSettings() {
	v.showAdvanced = true
	v.rebuild()
}

// conductSettings returns the fields that say on which document, by whom and how the ballots are cast.
func (v *voteForm) conductSettings() []fyne.CanvasObject {
	out := v.documentSection()
	if v.form.IsManual {
		out = append(out, widget.NewText(i18n.T("vote.method.manual_help"), widget.StyleSecondary))
	} else {
		out = append(out, v.disclosureSection(), v.timeLimitSection())
	}

	if v.form.Settings.AnswerSetName != "" {
		out = append(out, v.buildAnswerSetSelector())
	}

	out = append(out, v.voterSection()...)
	if len(v.allOnOffSettings()) == 0 {
		return out
	}

	return append(out, v.buildOnOffSettings())
}

// votersAndSettingsSummary describes the voters, the time limit and the enabled settings in one line.
func (v *voteForm) votersAndSettingsSummary() string {
	c := v.form.Settings
	parts := []string{i18n.T("vote.electors."+string(c.Electors)) + " (" + strconv.Itoa(v.eligibleVoters().CountAllowedBy(*c)) + ")"}
	if limit := v.form.TimeLimitSeconds; limit > 0 && !v.form.IsManual {
		parts = append(parts, timeLimitLabel(limit))
	}
	if v.form.Mode == poll.NamesShownAfterResult && !v.form.IsManual {
		parts = append(parts, i18n.T("vote.mode.after"))
	}

	for _, s := range v.allOnOffSettings() {
		if *s.value && s.isSupported {
			parts = append(parts, i18n.T(s.labelTranslationKey))
		}
	}

	return strings.Join(parts, " · ")
}

func (v *voteForm) eligibleVoters() votes.EligibleVoters {
	return v.secretaryPanel.actions.EligibleVoters(v.secretaryPanel.meetingID, v.secretaryPanel.item.ID)
}

// buildAnswerSetSelector offers the standard answer sets, labelled with their answers.
func (v *voteForm) buildAnswerSetSelector() fyne.CanvasObject {
	sets := votes.AnswerSetNames()
	labels := make([]string, len(sets))
	for i, set := range sets {
		var parts []string
		for _, o := range poll.StandardAnswers(set, false) {
			parts = append(parts, translatePhrase(o.LabelPhrase()))
		}
		labels[i] = strings.Join(parts, " / ")
	}

	return labelledChoice(i18n.T("vote.desk.answers"), labels, slices.Index(sets, v.form.Settings.AnswerSetName), func(i int) {
		v.form.Settings.AnswerSetName = sets[i]
		v.rebuild()
	})
}

// voterSection selects who may vote, and shows whether stand-ins have a vote.
func (v *voteForm) voterSection() []fyne.CanvasObject {
	c := v.form.Settings
	people := v.eligibleVoters()

	kinds := []meeting.Electors{meeting.Members, meeting.Everybody, meeting.NamedElectors}
	labels := make([]string, len(kinds))
	for i, k := range kinds {
		labels[i] = i18n.T("vote.electors." + string(k))
	}

	out := []fyne.CanvasObject{labelledChoice(i18n.T("vote.desk.electors"), labels, slices.Index(kinds, c.Electors), func(i int) {
		c.Electors = kinds[i]
		v.rebuild()
	})}
	if c.Electors == meeting.NamedElectors {
		cards := make([]fyne.CanvasObject, len(people.People))
		for i, p := range people.People {
			cards[i] = v.voterCard(p)
		}
		out = append(out, widget.Column(4, cards...))
	}

	return append(out,
		widget.NewText(i18n.T("vote.desk.electors_count", people.CountAllowedBy(*c)), widget.StyleSecondary),
		v.standInVotingRightsLabel(people.StandIns),
	)
}

// voterCard returns the card of a possible voter. A tap adds or removes them.
func (v *voteForm) voterCard(p votes.EligibleVoter) fyne.CanvasObject {
	c := v.form.Settings
	has := slices.Contains(c.NamedVoters, p.ID)
	return widget.NewCard(widget.CardData{
		Badge:    widget.Badge{Icon: icons.User, ShowsCheckMark: has},
		Title:    p.Name,
		Subtitle: p.Position,
		Compact:  true,
		Selected: has,
	}, func() {
		if has {
			c.NamedVoters = slices.DeleteFunc(slices.Clone(c.NamedVoters), func(id meeting.PersonID) bool { return id == p.ID })
		} else {
			c.NamedVoters = append(slices.Clone(c.NamedVoters), p.ID)
		}
		v.rebuild()
	})
}

// buildNonVotingSubstitutesText lists the stand-ins who have no vote.
func buildNonVotingSubstitutesText(standIns []votes.StandIn) fyne.CanvasObject {
	if len(standIns) == 0 {
		return widget.NewText(i18n.T("vote.no_stand_ins"), widget.StyleSecondary)
	}
	names := make([]string, len(standIns))
	for i, s := range standIns {
		names[i] = i18n.T("vote.stand_in", s.Name, s.StandsInFor)
	}
	return widget.NewText(i18n.T("vote.stand_ins", strings.Join(names, "; ")), widget.StyleSecondary)
}

// onOffSetting is one switch of the vote form. isSupported is true if the vote type has it.
type onOffSetting struct {
	labelTranslationKey string
	value               *bool
	isSupported         bool
}

func (v *voteForm) allOnOffSettings() []onOffSetting {
	if v.form.IsManual {
		return nil
	}

	c := v.form.Settings
	open := v.form.Mode != poll.Secret
	return []onOffSetting{
		{"vote.desk.changes", &c.AllowChanges, open},
		{"vote.desk.remarks", &c.AllowRemarks, open},
		{"vote.desk.late", &c.AllowLateVoters, true},
		{"vote.desk.auto_close", &c.AutoClose, true},
		{"vote.desk.hold", &c.WaitForDisconnected, v.form.TimeLimitSeconds > 0},
	}
}

func (v *voteForm) buildOnOffSettings() fyne.CanvasObject {
	var buttons []fyne.CanvasObject
	for _, s := range v.allOnOffSettings() {
		if !s.isSupported {
			continue
		}

		icon := icons.Square
		kind := widget.ButtonPlain
		if *s.value {
			icon = icons.Check
			kind = widget.ButtonTinted
		}

		buttons = append(buttons, widget.NewButton(i18n.T(s.labelTranslationKey), kind, func() {
			*s.value = !*s.value
			v.rebuild()
		}).WithIcon(icon))
	}

	return widget.Column(4, widget.NewText(i18n.T("vote.desk.switches"), widget.StyleSecondary), widget.NewWrappingRow(8, buttons...))
}

// readAdvancedSettings validates the page number and the voters and copies the page into f. On error it shows a
// message and returns false.
func (v *voteForm) readAdvancedSettings(f *votes.VoteForm) bool {
	d, ok := v.document()
	if !ok && f.Kind == meeting.Amendment {
		v.showAllSettings()
		v.showError(i18n.T("vote.desk.need_draft"))
		return false
	}

	if !ok {
		f.Document = ""
		f.Page = 0
	} else if page, fits := parsePageNumber(v.pageNumberField.Text(), d.PageCount); fits {
		f.Page = page
	} else {
		v.showAllSettings()
		v.pageNumberField.SetError(i18n.T("vote.desk.page_range", d.PageCount))
		pane.Focus(v.pageNumberField, v.pageNumberField.Focusable())
		v.page.Refresh()
		return false
	}

	if c := f.Settings; c.Electors == meeting.NamedElectors && v.eligibleVoters().CountAllowedBy(*c) == 0 {
		v.showAllSettings()
		v.showError(i18n.T("vote.desk.need_elector"))
		return false
	}

	return true
}

// parsePageNumber parses a page number. An empty text returns 0, which means the whole document.
func parsePageNumber(text string, pages int) (page int, ok bool) {
	text = strings.TrimSpace(text)
	if text == "" {
		return 0, true
	}
	page, err := strconv.Atoi(text)
	return page, err == nil && page >= 1 && page <= pages
}

// showError shows an error above the buttons.
func (v *voteForm) showError(text string) {
	v.errorBanner.RebuildIfChanged(text, func() fyne.CanvasObject { return widget.NewBanner(widget.BannerError, text, "", nil) })
	v.page.Refresh()
}
