package deskscreen

import (
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// itemFields holds the fields of the agenda item form.
type itemFields struct {
	desk                 *desk
	form                 *form
	title, unit, minutes *formInput
	kind                 *optionGroup
	restricted           *optionGroup
	reporter             meeting.PersonID
	reporterCard         *widget.Card
	audience             []meeting.PersonID
	audienceCard         *widget.Card
	// parent is the restricted parent item, or nil. wider allows this item a wider audience than its parent.
	parent *agenda.ItemRow
	wider  *optionGroup
	// edit holds the values last loaded into the fields or saved.
	edit editSession[admin.ItemForm]
}

// newItemFields creates the fields for the item with ID about, or for a new item if about is "".
func newItemFields(d *desk, about meeting.ItemID, i admin.ItemForm) *itemFields {
	f := newForm(d.screen, "item", d.id, string(about), string(i.Parent))
	minutes := minutesText(i.Minutes)
	x := &itemFields{desk: d, form: f, reporter: i.Reporter, audience: slices.Clone(i.Audience),
		title:   f.addInput(i18n.T("desk.item_title"), i18n.T("desk.item_title_hint"), i.Title, true, meeting.MaxTitle),
		unit:    f.addInput(i18n.T("desk.item_unit"), i18n.T("desk.item_unit_hint"), i.Unit, false, roster.MaxUnit),
		minutes: f.addInput(i18n.T("desk.item_minutes"), i18n.T("desk.item_minutes_hint"), minutes, false, 10),
	}
	x.edit.base = i
	if p, ok := d.findItem(i.Parent); ok && p.Restricted {
		x.parent = &p
	}
	x.minutes.validate = validateMinutes
	f.suggest(x.unit, rankByUsage(d.screen.actions.People().People, unitOf, slices.Concat(d.screen.listEntries(roster.ListUnits), d.screen.listEntries(roster.ListIssuers))))
	x.kind = newOptionGroup(false, itemKindLabels(), max(slices.Index(itemKinds, i.Kind), 0))
	restricted := []int{}
	if i.Restricted {
		restricted = append(restricted, 0)
	}
	x.restricted = newOptionGroup(true, []string{i18n.T("desk.restrict")}, restricted...)
	x.wider = newOptionGroup(true, []string{i18n.T("desk.wider")}, map[bool]int{true: 0, false: -1}[i.Wider])
	x.restricted.onChange = x.onSelectionChanged
	x.wider.onChange = x.onSelectionChanged
	x.kind.onChange = f.scheduleAutosave
	x.reporterCard = widget.NewCard(widget.CardData{}, x.pickReporter)
	x.audienceCard = widget.NewCard(widget.CardData{}, x.pickAudience)
	x.updateCards()
	f.extraState = func() any {
		return []any{x.kind.index(), x.restricted.index(), x.wider.index(), x.reporter, slices.Clone(x.audience)}
	}
	return x
}

func minutesText(minutes int) string {
	if minutes <= 0 {
		return ""
	}
	return strconv.Itoa(minutes)
}

// onSelectionChanged handles a change made with a non-text control.
func (x *itemFields) onSelectionChanged() {
	x.updateCards()
	x.form.scheduleAutosave()
}

func validateMinutes(s string) string {
	if n, err := strconv.Atoi(s); err != nil || n < 0 || n > meeting.MaxMinutes {
		return i18n.T("desk.minutes_bad", meeting.MaxMinutes)
	}
	return ""
}

// updateCards shows the selected presenter and audience.
func (x *itemFields) updateCards() {
	name := i18n.T("desk.no_reporter")
	sub := ""
	if p, ok := x.desk.participant(x.reporter); ok {
		name, sub = p.Name, joinWithDot(p.Position, p.Unit)
	}
	x.reporterCard.Set(widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: name, Subtitle: sub, Chevron: true})
	who, help := i18n.T("desk.audience"), i18n.N("desk.audience_count", len(x.audience))
	if x.restricted.index() < 0 {
		who, help = i18n.T("desk.invited"), i18n.N("desk.invited_count", len(x.audience))
	}
	x.audienceCard.Set(widget.CardData{Badge: widget.Badge{Icon: icons.Users}, Title: who, Subtitle: help, Chevron: true})
}

func (d *desk) participant(id meeting.PersonID) (admin.ParticipantRow, bool) {
	at := slices.IndexFunc(d.view.People, func(p admin.ParticipantRow) bool { return p.Person == id })
	if at < 0 {
		return admin.ParticipantRow{}, false
	}
	return d.view.People[at], true
}

func (x *itemFields) objects() []fyne.CanvasObject {
	// The audience comes before the less important fields, so that it is visible without scrolling.
	who := []fyne.CanvasObject{x.restricted.object(i18n.T("desk.who_sees")), x.audienceCard,
		widget.NewText(i18n.T("desk.guests_help")+" "+i18n.T("desk.restrict_help"), widget.StyleSecondary)}
	if x.parent != nil {
		who = append(who, x.wider.object(i18n.T("desk.below_restricted", x.parent.Number)))
	}
	return []fyne.CanvasObject{x.title.field, x.unit.object(), widget.Column(4, labelText(i18n.T("desk.item_presenter")), x.reporterCard),
		widget.Column(8, who...), x.minutes.field, x.kind.object(i18n.T("desk.item_kind"))}
}

func (x *itemFields) read() admin.ItemForm {
	minutes, _ := strconv.Atoi(x.minutes.value())
	return admin.ItemForm{Title: x.title.value(), Unit: x.unit.value(), Reporter: x.reporter, Kind: itemKinds[max(x.kind.index(), 0)], Minutes: minutes,
		Restricted: x.restricted.index() >= 0, Audience: x.audience, Wider: x.wider.index() >= 0, Parent: x.edit.base.Parent}
}

// save saves the valid changes.
func (x *itemFields) save() string {
	edited, base := x.read(), x.edit.base
	edited.Title, edited.Unit = x.title.valueOr(base.Title), x.unit.valueOr(base.Unit)
	if x.minutes.errorText() != "" {
		edited.Minutes = base.Minutes
	}
	return x.edit.save(edited)
}

// applyRemote shows other users' changes in the fields that this user has not edited.
func (x *itemFields) applyRemote() {
	now, ok := x.edit.current()
	if !ok {
		return
	}
	edited, base := x.read(), x.edit.base
	x.title.applyRemote(base.Title, now.Title)
	x.unit.applyRemote(base.Unit, now.Unit)
	x.minutes.applyRemote(minutesText(base.Minutes), minutesText(now.Minutes))
	shown := mergeItem(edited, base, now, true)
	x.reporter, x.audience = shown.Reporter, slices.Clone(shown.Audience)
	x.kind.set(max(slices.Index(itemKinds, shown.Kind), 0), true)
	x.restricted.set(0, shown.Restricted)
	x.wider.set(0, shown.Wider)
	x.edit.base = now // the user's edits now count as changes to the current value
	x.updateCards()
}

// candidates returns the participants who can present an item or be in its audience. If guests is set, it returns only
// guests.
func (d *desk) candidates(guests bool) []device.PersonRow {
	var out []device.PersonRow
	for _, p := range d.view.People {
		if p.Has(meeting.Projector) || guests && !p.Has(meeting.Guest) {
			continue
		}
		out = append(out, device.PersonRow{ID: p.Person, Name: p.Name, Position: p.Position, Unit: p.Unit})
	}
	return out
}

func (x *itemFields) pickReporter() {
	s := x.desk.screen
	p := newPersonPicker(x.desk.candidates(false), []meeting.PersonID{x.reporter})
	p.onPick = func(id meeting.PersonID) {
		x.reporter = id
		x.onSelectionChanged()
		s.back()
	}
	none := widget.NewButton(i18n.T("desk.nobody_chosen"), widget.Outlined, func() { p.onPick("") })
	s.stack.Push(p.page(i18n.T("desk.item_presenter"), s.back, none, i18n.T("desk.nobody_yet")))
}

func (x *itemFields) pickAudience() {
	s := x.desk.screen
	restricted := x.restricted.index() >= 0
	p := newPersonPicker(x.desk.candidates(!restricted), x.audience)
	p.multiple = true
	title := i18n.T("desk.invited")
	if restricted {
		title = i18n.T("desk.audience")
	}
	done := widget.NewButton(i18n.T("common.done"), widget.Filled, func() {
		x.audience = p.selectedIDs()
		x.onSelectionChanged()
		s.back()
	})
	s.stack.Push(p.page(title, s.back, done, i18n.T("desk.nobody_yet")))
}

func (d *desk) addItem() {
	d.openNewItem(admin.ItemForm{Kind: meeting.ItemDiscussion}, i18n.T("desk.add_item"))
}

// addSubItem opens the form for a new sub-item, prefilled with the audience of its parent.
func (d *desk) addSubItem(parent agenda.ItemRow) {
	d.openNewItem(admin.ItemForm{Kind: parent.Kind, Parent: parent.ID, Unit: parent.Unit, Reporter: parent.ReporterID, Restricted: parent.Restricted,
		Audience: parent.Audience}, i18n.T("desk.add_sub_item_to", parent.Number))
}

func (d *desk) openNewItem(f admin.ItemForm, title string) {
	a := d.screen.actions
	x := newItemFields(d, "", f)
	x.form.save = func() string {
		id, code := a.AddItem(d.id, x.read(), "")
		if code != "" {
			return code
		}
		d.selected = id
		s := undoStep{description: i18n.T("desk.did_add", x.title.value())}
		if d.view.Phase == meeting.Draft {
			s.undo = func() string { return a.RemoveItem(d.id, id) }
			s.redo = func() string { return a.RestoreItem(d.id, id, f.Parent, "") }
		}
		d.recordStep(s)
		x.form.close()
		d.showResult("")
		return ""
	}
	x.form.open(title, i18n.T("common.add"), x.objects()...)
}

// editItem opens the autosaving form of an item.
func (d *desk) editItem(i agenda.ItemRow) {
	x := newItemFields(d, i.ID, admin.ItemFormOf(i))
	x.edit = editSession[admin.ItemForm]{desk: d, base: admin.ItemFormOf(i), merge: mergeItem, equal: sameItem,
		current:  func() (admin.ItemForm, bool) { now, ok := d.findItem(i.ID); return admin.ItemFormOf(now), ok },
		set:      func(now, want admin.ItemForm) string { return d.setItem(i.ID, now, want) },
		describe: func() string { now, _ := d.findItem(i.ID); return i18n.T("desk.did_item", now.Number) }}
	x.form.autosave, x.form.onModelChange = x.save, x.applyRemote
	x.form.open(joinWithDot(i18n.T("common.edit"), i18n.T("agenda.item", i.Number)), i18n.T("common.done"), x.objects()...)
}
