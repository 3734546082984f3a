package voteview

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// timeLimitChoicesInSeconds lists the time limits offered, in seconds.
var timeLimitChoicesInSeconds = []int{0, 60, 180, 300, 600}

// voteForm is the form that creates or edits a vote.
type voteForm struct {
	secretaryPanel        *SecretaryPanel
	vote                  meeting.VoteID
	form                  votes.VoteForm
	questionField         *input.TextField
	optionFields          []*input.TextField
	seatCountField        *input.TextField
	pageNumberField       *input.TextField // page of the document
	showAdvanced          bool             // all settings are shown
	isKindChosen          bool             // form.Kind no longer follows the item
	body                  *pane.Component
	errorBanner           *pane.Component
	page                  fyne.CanvasObject
	stackPage             pane.View       // shows page
	rebuildCounter        int             // incremented to force a rebuild of body
	voteJSONBeforeEditing json.RawMessage // the vote before editing
}

func (d *SecretaryPanel) openForm(vote meeting.VoteID, f votes.VoteForm) {
	if f.Settings == nil {
		choices := f.Template.DefaultSettings(f.Mode)
		f.Settings = &choices
	}

	stored := d.loadDraft(vote, f)
	f = stored.Form
	v := &voteForm{
		secretaryPanel:        d,
		vote:                  vote,
		form:                  f,
		voteJSONBeforeEditing: stored.Before,
		body:                  pane.NewComponent(),
		errorBanner:           pane.NewComponent(),
	}

	v.isKindChosen = f.Kind != "" && (vote != "" || f.Kind != d.kindOfItem())
	v.showAdvanced = f.Template.NeedsOptions() // their own fields must be filled in
	if f.Kind == "" {
		v.proposeKind()
	}

	v.questionField = input.NewTextArea(i18n.T("vote.desk.question"), i18n.T("vote.desk.question_hint"), 2)
	v.questionField.SetText(f.Question)
	v.questionField.OnCancelled = v.closeForm
	v.seatCountField = input.NewTextField(i18n.T("vote.desk.seats"), "")
	v.seatCountField.SetText(strconv.Itoa(max(1, f.Seats)))

	v.pageNumberField = input.NewTextField(i18n.T("vote.desk.page"), "")
	if f.Page > 0 {
		v.pageNumberField.SetText(strconv.Itoa(f.Page))
	}

	if stored.Seats != "" || stored.Page != "" {
		v.seatCountField.SetText(stored.Seats)
		v.pageNumberField.SetText(stored.Page)
	}

	for _, o := range f.Options {
		v.addOption(o)
	}

	v.storeDraftWhenFieldsChange(v.questionField, v.seatCountField, v.pageNumberField)
	v.rebuild()
	buttons := widget.DialogButtons(widget.NewCancelButton(func() {
		v.deleteDraft()
		v.closeForm()
	}), widget.NewButton(i18n.T("common.save"), widget.ButtonFilled, v.save))

	title := i18n.T("vote.desk.add")
	if vote != "" {
		title = i18n.T("vote.desk.edit")
	}

	v.page = pane.WideLayout(
		title,
		v.closeForm,
		widget.Column(theme.Gap, v.errorBanner.Object(), buttons),
		v.questionField,
		v.body.Object(),
	)

	page := &pane.Page{Object: v.page, OnBack: v.closeForm}
	if !render.IsPhoneOrTablet() {
		page.Focus = v.questionField.Focusable()
	}

	d.stack.Push(page)
	v.stackPage = page
	d.lastForm = v
}

func (v *voteForm) closeForm() { v.secretaryPanel.stack.Back() }

func (v *voteForm) addOption(text string) {
	f := input.NewTextField(v.optionLabel(len(v.optionFields)), "")
	f.SetText(text)
	v.storeDraftWhenFieldsChange(f)
	v.optionFields = append(v.optionFields, f)
}

func (v *voteForm) optionLabel(i int) string {
	if v.form.Template.IsAboutPeople() {
		return i18n.T("vote.desk.person", i+1)
	}
	return i18n.T("vote.desk.option", i+1)
}

// rebuild builds the fields below the question for the selected template.
func (v *voteForm) rebuild() {
	v.rebuildCounter++
	v.errorBanner.RebuildIfChanged("", func() fyne.CanvasObject { return nil })
	for v.form.Template.NeedsOptions() && len(v.optionFields) < 2 {
		v.addOption("")
	}

	v.body.RebuildIfChanged(v.rebuildCounter, v.buildBody)
	if v.page != nil {
		v.page.Refresh()
	}

	v.storeDraft()
}

// buildBody returns the two choices that every vote needs, followed by the other settings or their summary.
func (v *voteForm) buildBody() fyne.CanvasObject {
	objects := []fyne.CanvasObject{pane.EqualColumnsOrStack(24, 300, v.modeSection(), v.methodSection())}
	if doubt := v.secretaryPanel.view.BodyDoubt; doubt != "" && v.form.EffectiveKind() != meeting.Procedural {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, display.BodyDoubt(doubt), "", nil))
	}

	objects = append(objects, widget.Divider())
	if v.showAdvanced {
		matter := widget.Column(theme.Gap, v.matterSettings()...)
		conduct := widget.Column(theme.Gap, v.conductSettings()...)
		objects = append(objects, pane.EqualColumnsOrStack(24, 440, matter, conduct))
	} else {
		objects = append(objects, v.settingsSummary()...)
	}

	return widget.Column(theme.Gap, objects...)
}

// matterSettings returns the fields for the subject of the vote and its decision rule.
func (v *voteForm) matterSettings() []fyne.CanvasObject {
	objects := append([]fyne.CanvasObject{v.templateSection(), v.kindSection()}, v.ruleSection()...)
	if v.form.Template.IsElection() { // above the candidates, whose list may fill the window
		objects = append(objects, v.seatCountField)
	}

	if v.form.Template.NeedsOptions() {
		objects = append(objects, widget.NewText(i18n.T("vote.desk.options"), widget.StyleSecondary))
		if v.form.Template.IsAboutPeople() {
			objects = append(objects, widget.NewText(i18n.T("vote.desk.person_help"), widget.StyleSecondary))
		}

		for _, o := range v.optionFields {
			objects = append(objects, o)
		}

		objects = append(objects, widget.NewWrappingRow(8, widget.NewButton(i18n.T("vote.desk.more_options"), widget.ButtonTinted, func() {
			v.addOption("")
			v.rebuild()
		}).WithIcon(icons.Plus)))
	}

	return objects
}

// labelledChoice returns a single choice under a label.
func labelledChoice(label string, labels []string, chosen int, pick func(i int)) fyne.CanvasObject {
	return widget.Column(4, widget.NewText(label, widget.StyleSecondary), input.NewChoice(labels, chosen, pick))
}

// explainedDropDown returns a drop-down with the detail of the selected option below it.
func explainedDropDown(label string, options []input.MenuOption, selected int, onSelected func(int)) fyne.CanvasObject {
	column := widget.Column(4, input.NewDropDown(label, options, selected, onSelected))
	if selected >= 0 && options[selected].Detail != "" {
		column.Add(widget.NewText(options[selected].Detail, widget.StyleSecondary))
	}
	return column
}

func (v *voteForm) templateSection() fyne.CanvasObject {
	all := votes.Templates()
	options := make([]input.MenuOption, len(all))
	for i, t := range all {
		options[i] = input.MenuOption{Label: i18n.T("vote.template." + string(t)), Detail: translatePhrase(t.Threshold())}
		if v.form.Rule != "" && t.AllowsCustomRule() && !t.NamesMajority() {
			options[i].Detail = "" // the chosen rule sets the majority
		}
	}

	return explainedDropDown(i18n.T("vote.desk.template"), options, slices.Index(all, v.form.Template), func(i int) {
		v.setTemplate(all[i])
	})
}

// setTemplate switches to another template and applies its defaults. Voters selected by name are kept.
func (v *voteForm) setTemplate(t votes.Template) {
	if t == v.form.Template {
		return
	}

	choices := t.DefaultSettings(t.DefaultMode())
	if v.form.Settings.Electors == meeting.NamedElectors {
		choices.Electors = meeting.NamedElectors
		choices.NamedVoters = v.form.Settings.NamedVoters
	}

	if !slices.Contains(t.Kinds(), v.form.Kind) || t.NeedsOptions() || v.form.Template.NeedsOptions() {
		v.isKindChosen = false
	}
	if t.NamesMajority() || v.form.Template.NamesMajority() {
		v.form.Rule = v.secretaryPanel.defaultRule(t)
	}

	v.form.Template = t
	v.form.Mode = t.DefaultMode()
	v.form.Settings = &choices
	v.proposeKind()

	for i, o := range v.optionFields {
		o.SetLabel(v.optionLabel(i))
	}

	v.rebuild()
}

// modeSection chooses between an open and a secret vote.
func (v *voteForm) modeSection() fyne.CanvasObject {
	labels := []string{i18n.T("vote.mode.live"), i18n.T("vote.mode.secret")}
	chosen := 0
	if v.form.Mode == poll.Secret {
		chosen = 1
	}

	return labelledChoice(i18n.T("vote.desk.mode"), labels, chosen, func(i int) {
		if i != chosen {
			v.setMode([]poll.Mode{poll.NamesShownLive, poll.Secret}[i])
		}
	})
}

func (v *voteForm) setMode(mode poll.Mode) {
	settings := v.form.Settings.ForMode(mode, v.form.Mode)
	v.form.Mode = mode
	v.form.Settings = &settings
	v.rebuild()
}

// methodSection chooses between the devices and a manual count.
func (v *voteForm) methodSection() fyne.CanvasObject {
	labels := []string{i18n.T("vote.method.devices"), manualMethodLabel(v.form.Mode)}
	chosen := 0
	if v.form.IsManual {
		chosen = 1
	}

	return labelledChoice(i18n.T("vote.desk.method"), labels, chosen, func(i int) {
		v.form.IsManual = i == 1
		v.rebuild()
	})
}

// disclosureSection chooses when the choices of an open vote on devices become visible.
func (v *voteForm) disclosureSection() fyne.CanvasObject {
	help := widget.NewText(i18n.T("vote.desk.mode_help."+string(v.form.Mode)), widget.StyleSecondary)
	if v.form.Mode == poll.Secret {
		return help
	}

	all := []poll.Mode{poll.NamesShownLive, poll.NamesShownAfterResult}
	labels := []string{i18n.T("vote.desk.names_live"), i18n.T("vote.desk.names_after")}
	choice := labelledChoice(i18n.T("vote.desk.names"), labels, slices.Index(all, v.form.Mode), func(i int) { v.setMode(all[i]) })
	return widget.Column(4, choice, help)
}

// timeLimitSection offers the standard time limits, plus the current one if it differs.
func (v *voteForm) timeLimitSection() fyne.CanvasObject {
	all := timeLimitChoicesInSeconds
	if !slices.Contains(all, v.form.TimeLimitSeconds) {
		all = append(slices.Clone(all), v.form.TimeLimitSeconds)
	}

	labels := []string{i18n.T("vote.desk.no_limit")}
	for _, s := range all[1:] {
		labels = append(labels, timeLimitLabel(s))
	}

	return labelledChoice(i18n.T("vote.desk.limit"), labels, slices.Index(all, v.form.TimeLimitSeconds), func(i int) {
		v.form.TimeLimitSeconds = all[i]
		v.rebuild()
	})
}

func timeLimitLabel(seconds int) string {
	if seconds%60 == 0 {
		return i18n.T("vote.desk.minutes", seconds/60)
	}
	return i18n.FormatDuration(time.Duration(seconds) * time.Second)
}

// save validates the form and prepares the vote.
func (v *voteForm) save() {
	f := v.form
	f.Question = strings.TrimSpace(v.questionField.Text())
	if f.Question == "" {
		v.questionField.SetError(i18n.T("desk.needed"))
		pane.Focus(v.questionField, v.questionField.Focusable())
		v.page.Refresh()
		return
	}

	f.Options = nil
	if f.Template.NeedsOptions() {
		for _, o := range v.optionFields {
			if text := strings.TrimSpace(o.Text()); text != "" {
				f.Options = append(f.Options, text)
			}
		}
		if what := missingOptionsText(f); what != "" {
			v.optionFields[0].SetError(what)
			v.page.Refresh()
			return
		}
	}

	if f.Template.IsElection() {
		n, err := strconv.Atoi(strings.TrimSpace(v.seatCountField.Text()))
		if err != nil || n < 1 || n > len(f.Options) {
			v.seatCountField.SetError(i18n.T("vote.desk.seats_range"))
			pane.Focus(v.seatCountField, v.seatCountField.Focusable())
			v.page.Refresh()
			return
		}
		f.Seats = n
	}

	if !v.readAdvancedSettings(&f) {
		return
	}

	err := v.secretaryPanel.actions.PrepareVote(v.secretaryPanel.meetingID, v.secretaryPanel.item.ID, v.vote, f)
	if err != nil {
		v.showError(i18n.ErrorMessage(err))
		return
	}

	v.deleteDraft()
	v.closeForm()
	v.secretaryPanel.showCommandResult(nil)
}

// missingOptionsText returns an error message if the vote has too few options, and "" otherwise.
func missingOptionsText(f votes.VoteForm) string {
	switch {
	case len(f.Options) == 0:
		return i18n.T("vote.desk.need_option")
	case len(f.Options) < 2 && !f.Template.IsAboutPeople():
		return i18n.T("vote.desk.need_options")
	}
	return ""
}
