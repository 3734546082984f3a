package editor

import (
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/desk/agendatext"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

var itemKinds = []meeting.ItemKind{
	meeting.ItemReport,
	meeting.ItemDiscuss,
	meeting.ItemDecide,
	meeting.ItemVote,
	meeting.ItemQuestions,
	meeting.ItemOther,
}

func itemKindLabels() []string {
	return []string{
		i18n.T("desk.kind_report"),
		i18n.T("desk.kind_discuss"),
		i18n.T("desk.kind_decide"),
		i18n.T("desk.kind_vote"),
		i18n.T("question.title"),
		i18n.T("desk.kind_other"),
	}
}

// itemFields holds the fields of the agenda item form.
type itemFields struct {
	editor               *Editor
	form                 *form.Form
	title, unit, minutes *form.Input
	kind                 *input.DropDown
	restrictedOption     *form.OptionGroup
	presenter            *deskui.PersonDropDown
	audience             []meeting.PersonID
	audienceCard         *widget.Card
	// restrictedParentItem is the parent agenda item if only some people may see it; otherwise parent is nil.
	// widerThanParentOption is the control that makes this item visible to people who may not see the parent.
	restrictedParentItem  *agenda.ItemRow
	widerThanParentOption *form.OptionGroup
	// editTracker remembers the values that were last loaded into the form's fields or saved from them.
	editTracker meetingedit.FormEditTracker[desk.ItemForm]
}

// newItemFields creates the fields for an item, or for a new item if itemID is "".
func newItemFields(ed *Editor, itemID meeting.ItemID, values desk.ItemForm) *itemFields {
	f := form.New(ed.host, "item", ed.Meeting.ID, string(itemID), string(values.Parent))
	minutes := minutesText(values.PlannedMinutes)
	x := &itemFields{
		editor:   ed,
		form:     f,
		audience: slices.Clone(values.Audience),
		title:    f.AddInput(i18n.T("desk.item_title"), i18n.T("desk.item_title_hint"), values.Title, true, meeting.MaxTitle),
		unit:     f.AddInput(i18n.T("desk.item_unit"), i18n.T("desk.item_unit_hint"), values.Unit, false, roster.MaxUnit),
		minutes:  f.AddInput(i18n.T("desk.item_minutes"), i18n.T("desk.item_minutes_hint"), minutes, false, 10),
	}

	x.editTracker.BaseValue = values
	if p, ok := ed.Meeting.FindItem(values.Parent); ok && p.Restricted {
		x.restrictedParentItem = &p
	}

	x.minutes.Validate = validateMinutes
	deskui.ChooseUnitFromTree(f, x.unit, ed.env.RoomAdmin.People().Org, values.Unit)
	x.kind = input.NewDropDown(
		i18n.T("desk.item_kind"),
		input.MenuLabels(itemKindLabels()...),
		max(slices.Index(itemKinds, values.Kind), 0),
		func(int) { f.ScheduleAutosave() },
	)

	restricted := []int{}
	if values.Restricted {
		restricted = append(restricted, 0)
	}

	x.restrictedOption = form.NewOptionGroup(true, []string{i18n.T("desk.restrict")}, restricted...)
	x.widerThanParentOption = form.NewOptionGroup(
		true,
		[]string{i18n.T("desk.wider")},
		map[bool]int{true: 0, false: -1}[values.AudienceWiderThanParent],
	)

	x.restrictedOption.OnChange = x.onSelectionChanged
	x.widerThanParentOption.OnChange = x.onSelectionChanged
	x.presenter = deskui.NewPersonDropDown(
		i18n.T("desk.item_presenter"),
		i18n.T("desk.no_reporter"),
		ed.Meeting.PresenterOrAudienceCandidates(false),
		values.Reporter,
	)

	x.presenter.OnChanged = f.ScheduleAutosave
	x.audienceCard = widget.NewCard(widget.CardData{}, x.pickAudience)
	x.updateAudienceCard()

	f.NonTextControlValues = func() any {
		return []any{
			x.kind.Selected(),
			x.restrictedOption.SelectedIndex(),
			x.widerThanParentOption.SelectedIndex(),
			x.presenter.Selected(),
			slices.Clone(x.audience),
		}
	}

	return x
}

func minutesText(minutes int) string {
	if minutes <= 0 {
		return ""
	}
	return strconv.Itoa(minutes)
}

// onSelectionChanged is called when the user changes a form control other than a text field.
func (x *itemFields) onSelectionChanged() {
	x.updateAudienceCard()
	x.form.ScheduleAutosave()
}

func validateMinutes(s string) string {
	if n, err := strconv.Atoi(s); err != nil || n < 0 || n > meeting.MaxMinutes {
		return i18n.T("desk.minutes_bad", meeting.MaxMinutes)
	}
	return ""
}

// updateAudienceCard updates the card that shows who may see the agenda item.
func (x *itemFields) updateAudienceCard() {
	who := i18n.T("desk.audience")
	help := i18n.N("desk.audience_count", len(x.audience))
	if x.restrictedOption.SelectedIndex() < 0 {
		who = i18n.T("desk.invited")
		help = i18n.N("desk.invited_count", len(x.audience))
	}

	x.audienceCard.Set(widget.CardData{
		Badge:       widget.Badge{Icon: icons.Users},
		Title:       who,
		Subtitle:    help,
		ShowChevron: true,
	})
}

func (x *itemFields) objects() []fyne.CanvasObject {
	who := []fyne.CanvasObject{x.restrictedOption.Object(i18n.T("desk.who_sees")), x.audienceCard,
		widget.NewText(i18n.T("desk.guests_help")+" "+i18n.T("desk.restrict_help"), widget.StyleSecondary)}
	if x.restrictedParentItem != nil {
		who = append(who, x.widerThanParentOption.Object(i18n.T("desk.below_restricted", x.restrictedParentItem.Number)))
	}

	return []fyne.CanvasObject{
		x.title.Field,
		pane.EqualColumnsOrStack(theme.Gap, 220, x.unit.Object(), widget.Column(0, x.presenter.Field)),
		pane.EqualColumnsOrStack(theme.Gap, 220, widget.Column(0, x.minutes.Field), widget.Column(0, x.kind)),
		widget.Column(8, who...),
	}
}

func (x *itemFields) readFormValues() desk.ItemForm {
	minutes, _ := strconv.Atoi(x.minutes.Value())
	return desk.ItemForm{
		Title:                   x.title.Value(),
		Unit:                    x.unit.Value(),
		Reporter:                x.presenter.Selected(),
		Kind:                    itemKinds[max(x.kind.Selected(), 0)],
		PlannedMinutes:          minutes,
		Restricted:              x.restrictedOption.SelectedIndex() >= 0,
		Audience:                x.audience,
		AudienceWiderThanParent: x.widerThanParentOption.SelectedIndex() >= 0,
		Parent:                  x.editTracker.BaseValue.Parent,
	}
}

// save saves the valid changes.
func (x *itemFields) save() error {
	edited := x.readFormValues()
	base := x.editTracker.BaseValue
	edited.Title = x.title.ValueOr(base.Title)
	edited.Unit = x.unit.ValueOr(base.Unit)
	if x.minutes.ErrorText() != "" {
		edited.PlannedMinutes = base.PlannedMinutes
	}
	return x.editTracker.Save(edited)
}

// applyRemoteChanges shows other users' changes in the fields that this user has not edited.
func (x *itemFields) applyRemoteChanges() {
	now, ok := x.editTracker.Current()
	if !ok {
		return
	}

	edited := x.readFormValues()
	base := x.editTracker.BaseValue
	x.title.ApplyRemoteChange(base.Title, now.Title)
	x.unit.ApplyRemoteChange(base.Unit, now.Unit)
	x.minutes.ApplyRemoteChange(minutesText(base.PlannedMinutes), minutesText(now.PlannedMinutes))
	shown := mergeItem(edited, base, now, true)
	x.audience = slices.Clone(shown.Audience)
	x.presenter.Select(shown.Reporter)
	x.kind.SetSelected(max(slices.Index(itemKinds, shown.Kind), 0))
	x.restrictedOption.Set(0, shown.Restricted)
	x.widerThanParentOption.Set(0, shown.AudienceWiderThanParent)
	x.editTracker.BaseValue = now // the user's edits now count as changes to the current value
	x.updateAudienceCard()
}

// pickAudience opens a menu of the guests or, for a restricted item, of all participants.
func (x *itemFields) pickAudience() {
	people := x.editor.Meeting.PresenterOrAudienceCandidates(x.restrictedOption.SelectedIndex() < 0)
	menu := input.Menu{Options: display.PersonOptions(people), Multiple: true}
	for n, p := range people {
		if slices.Contains(x.audience, p.ID) {
			menu.Selected = append(menu.Selected, n)
		}
	}

	menu.OnPicked = func(n int) {
		if at := slices.Index(x.audience, people[n].ID); at >= 0 {
			x.audience = slices.Delete(slices.Clone(x.audience), at, at+1)
		} else {
			x.audience = append(slices.Clone(x.audience), people[n].ID)
		}
		x.onSelectionChanged()
	}

	menu.ShowBelow(x.audienceCard)
}

func (ed *Editor) openNewItem() {
	ed.openNewItemForm(desk.ItemForm{Kind: meeting.ItemDiscuss}, i18n.T("desk.add_item"))
}

// addSubItem opens the form for a new sub-item. The list of people who may see the sub-item is prefilled from the
// parent item.
func (ed *Editor) addSubItem(parent agenda.ItemRow) {
	ed.openNewItemForm(desk.ItemForm{
		Kind:       parent.Kind,
		Parent:     parent.ID,
		Unit:       parent.Unit,
		Reporter:   parent.ReporterID,
		Restricted: parent.Restricted,
		Audience:   parent.Audience,
	}, i18n.T("desk.add_sub_item_to", parent.Number))
}

func (ed *Editor) openNewItemForm(f desk.ItemForm, title string) {
	x := newItemFields(ed, "", f)
	if f.Parent == "" {
		x.proposeKindFromTitle()
	}

	x.form.Save = func() error {
		if _, err := ed.addItem(x.readFormValues()); err != nil {
			return err
		}
		x.form.Close()
		ed.Meeting.ShowCommandResult(nil)
		return nil
	}

	x.form.Open(title, i18n.T("common.add"), x.objects()...)
}

// proposeKindFromTitle makes the kind follow the title, until the user chooses another kind.
func (x *itemFields) proposeKindFromTitle() {
	proposed := x.kind.Selected()
	onChanged := x.title.Field.OnChanged
	x.title.Field.OnChanged = func(typed string) {
		if x.kind.Selected() == proposed {
			proposed = slices.Index(itemKinds, agendatext.KindOf(x.title.Value()))
			x.kind.SetSelected(proposed)
		}
		onChanged(typed)
	}
}

// editItem opens the autosaving form of an item.
func (ed *Editor) editItem(i agenda.ItemRow) {
	x := newItemFields(ed, i.ID, desk.ItemFormOf(i))
	x.editTracker = ed.newItemTracker(i)
	x.form.Autosave = x.save
	x.form.OnModelChange = x.applyRemoteChanges
	x.form.Open(i18n.JoinWithDots(i18n.T("common.edit"), i18n.T("agenda.item", i.Number)), i18n.T("common.done"), x.objects()...)
}

// newItemTracker returns the tracker that saves changes to an item and records their undo step.
func (ed *Editor) newItemTracker(i agenda.ItemRow) meetingedit.FormEditTracker[desk.ItemForm] {
	return meetingedit.FormEditTracker[desk.ItemForm]{
		Session:   ed.Meeting,
		BaseValue: desk.ItemFormOf(i),
		Merge:     mergeItem,
		Equal:     sameItem,
		Current: func() (desk.ItemForm, bool) {
			now, ok := ed.Meeting.FindItem(i.ID)
			return desk.ItemFormOf(now), ok
		},
		Set: func(now, want desk.ItemForm) error { return ed.setItem(i.ID, now, want) },
		Describe: func() string {
			now, _ := ed.Meeting.FindItem(i.ID)
			return i18n.T("desk.did_item", now.Number)
		},
	}
}

func sameItem(a, b desk.ItemForm) bool {
	sameDetails := a.Title == b.Title && a.Kind == b.Kind && a.PlannedMinutes == b.PlannedMinutes
	sameReporter := a.Unit == b.Unit && a.Reporter == b.Reporter
	sameAudience := a.Restricted == b.Restricted &&
		a.AudienceWiderThanParent == b.AudienceWiderThanParent &&
		slices.Equal(a.Audience, b.Audience)
	return sameDetails && sameReporter && sameAudience
}

func mergeItem(current, from, to desk.ItemForm, ifUnchanged bool) desk.ItemForm {
	form.MergeField(&current.Title, from.Title, to.Title, ifUnchanged)
	form.MergeField(&current.Unit, from.Unit, to.Unit, ifUnchanged)
	form.MergeField(&current.Reporter, from.Reporter, to.Reporter, ifUnchanged)
	form.MergeField(&current.Kind, from.Kind, to.Kind, ifUnchanged)
	form.MergeField(&current.PlannedMinutes, from.PlannedMinutes, to.PlannedMinutes, ifUnchanged)
	form.MergeField(&current.Restricted, from.Restricted, to.Restricted, ifUnchanged)
	form.MergeField(&current.AudienceWiderThanParent, from.AudienceWiderThanParent, to.AudienceWiderThanParent, ifUnchanged)

	if !slices.Equal(from.Audience, to.Audience) && (!ifUnchanged || slices.Equal(current.Audience, from.Audience)) {
		current.Audience = to.Audience
	}

	return current
}

// runUntilFirstError runs commands in order and returns the first error, skipping the rest.
func runUntilFirstError(commands ...func() error) error {
	for _, w := range commands {
		if err := w(); err != nil {
			return err
		}
	}
	return nil
}

// setItem changes an agenda item from the current values to the wanted values. It sends commands only for the fields
// that differ.
func (ed *Editor) setItem(id meeting.ItemID, current, want desk.ItemForm) error {
	brief, audience := current, current
	brief.Title = want.Title
	brief.Unit = want.Unit
	brief.Reporter = want.Reporter
	brief.Kind = want.Kind
	brief.PlannedMinutes = want.PlannedMinutes
	audience.Restricted = want.Restricted
	audience.Audience = want.Audience
	audience.AudienceWiderThanParent = want.AudienceWiderThanParent
	same := sameItem(current, audience)

	return runUntilFirstError(func() error {
		if sameItem(current, brief) {
			return nil
		}
		return ed.Meeting.Submit(brief.ChangeCommand(id, current))
	}, func() error {
		if same {
			return nil
		}
		return ed.Meeting.Submit(meeting.SetAudience{
			ID:         id,
			Restricted: want.Restricted,
			Audience:   want.Audience,
			Wider:      want.AudienceWiderThanParent,
		})
	}, func() error {
		former, ok := ed.Meeting.Participant(current.Reporter)
		if ok && want.Restricted && want.Reporter != current.Reporter && slices.Contains(want.Audience, current.Reporter) {
			ed.Meeting.SetNotice(i18n.T("desk.former_presenter", former.Name))
		}
		return nil
	})
}
