package editor

import (
	"slices"
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/deskui"
	"phonghop/client/internal/ui/deskscreen/meetingedit"
	"phonghop/client/internal/ui/kit/dropdown"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// Window widths at 100 % scale from which the agenda is a table, the table has a column for the unit, and the overview
// has a column of its own.
const (
	minWidthForTable          = 1020
	minWidthForUnitColumn     = 1500
	minWidthForOverviewColumn = 1800
)

// presenterColumn is the index of the presenter's column in the agenda table.
const presenterColumn = 2

func (ed *Editor) isAtLeast(width float32) bool {
	return ed.columns.Size().Width >= theme.Scaled(width)
}

func (ed *Editor) newAgendaTable() *table.Table {
	t := table.New(table.Column{})
	t.OnActivated = func(id string) { ed.selectItem(meeting.ItemID(id)) }
	t.OnCursorMoved = t.OnActivated
	t.OnShortcut = func(id string, s fyne.Shortcut) bool { return ed.agendaList.HandleShortcut(id, s) }
	return t
}

// fillAgendaTable shows the agenda in the table.
func (ed *Editor) fillAgendaTable(model agendaModel) {
	t := ed.agendaTable
	columns := []table.Column{{Title: i18n.T("desk.column_number"), Width: 56}, {Title: i18n.T("desk.item_title"), Width: 170, Stretch: 5},
		{Title: i18n.T("desk.item_presenter"), Width: 150, Stretch: 1}, {Title: i18n.T("desk.column_minutes"), Width: 60}, {Title: i18n.T("desk.column_documents"), Width: 92}}
	if model.hasUnitColumn {
		columns = append(columns, table.Column{Title: i18n.T("desk.item_unit"), Width: 140, Stretch: 1})
	}
	t.OnSelectionChanged, t.OnDelete = nil, nil
	if model.canEdit {
		t.OnSelectionChanged, t.OnDelete = ed.host.Refresh, ed.confirmRemoveItems
	}
	t.SetColumns(columns...)
	presenters := newPresenterChoices(model.presenters)
	rows := make([]table.Row, len(model.rows))
	for n, r := range model.rows {
		current := r.ID == model.selectedItemID
		cells := []table.Cell{{Text: r.Number, Bold: r.Parent == ""}, r.titleCell(), {Text: r.Presenter}, {Text: minutesText(r.Minutes)}, r.documentsCell(), {Text: r.Unit}}
		if model.canEdit && r.UserMayRead {
			ed.makeEditable(cells, r.ID, current, presenters)
		}
		rows[n] = table.Row{ID: string(r.ID), Cells: cells[:len(columns)], Highlighted: current}
	}
	t.SetRows(rows)
}

// makeEditable adds the inline editors to the cells of an item. The title is editable only in the current row, so that
// the first click on an item only shows its documents.
func (ed *Editor) makeEditable(cells []table.Cell, id meeting.ItemID, isCurrent bool, presenters presenterChoices) {
	edit := func(parse func(f *admin.ItemForm, typed string) (problem string)) func(string) string {
		return func(typed string) (problem string) {
			err := ed.changeItem(id, func(f *admin.ItemForm) {
				edited := *f
				if problem = parse(&edited, strings.TrimSpace(typed)); problem == "" {
					*f = edited
				}
			})
			ed.Meeting.ShowCommandResult(err)
			return problem
		}
	}
	if isCurrent {
		cells[1].OnEdit = edit(func(f *admin.ItemForm, typed string) string { return cleanInto(&f.Title, typed, 1, meeting.MaxTitle) })
	}
	cells[presenterColumn] = presenters.cell(cells[presenterColumn].Text, func(who meeting.PersonID) { ed.setPresenter([]string{string(id)}, who) })
	cells[3].OnEdit = edit(func(f *admin.ItemForm, typed string) string { return parseMinutes(&f.PlannedMinutes, typed) })
	cells[5].OnEdit = edit(func(f *admin.ItemForm, typed string) string { return cleanInto(&f.Unit, typed, 0, roster.MaxUnit) })
}

// cleanInto stores a typed line in field, or returns why it is not valid.
func cleanInto(field *string, typed string, minRunes, maxRunes int) (problem string) {
	line, ok := text.CleanLine(typed, minRunes, maxRunes)
	switch {
	case ok:
		*field = line
		return ""
	case len(typed) < maxRunes:
		return i18n.T("desk.needed")
	}
	return i18n.Refusal("too_long")
}

// parseMinutes stores a typed duration in field, or returns why it is not valid. An empty text means no duration.
func parseMinutes(field *int, typed string) (problem string) {
	if typed = strings.TrimSpace(typed); typed != "" && validateMinutes(typed) != "" {
		return i18n.T("desk.minutes_range", meeting.MaxMinutes)
	}
	*field, _ = strconv.Atoi(typed)
	return ""
}

// presenterChoices holds the options of a presenter's drop-down cell. The first option is "nobody".
type presenterChoices struct {
	people          []device.PersonRow
	labels, details []string
}

func newPresenterChoices(people []device.PersonRow) presenterChoices {
	c := presenterChoices{people: slices.Concat([]device.PersonRow{{Name: i18n.T("desk.no_reporter")}}, people)}
	for _, o := range deskui.PersonOptions(c.people) {
		c.labels, c.details = append(c.labels, o.Label), append(c.details, o.Detail)
	}
	return c
}

func (c presenterChoices) cell(name string, onChosen func(meeting.PersonID)) table.Cell {
	return table.Cell{Text: name, Options: c.labels, OptionDetails: c.details, OnChoose: func(i int) { onChosen(c.people[i].ID) }}
}

func (r agendaRow) titleCell() table.Cell {
	c := table.Cell{Text: r.Title}
	if r.Restricted {
		c.Icon = icons.Lock
	}
	return c
}

// documentsCell shows the number of documents, or what needs attention instead, and the item's state once it has one.
func (r agendaRow) documentsCell() table.Cell {
	c := table.Cell{Text: i18n.FormatNumber(r.DocumentCount), Icon: icons.FileText}
	switch {
	case !r.UserMayRead:
		c = table.Cell{}
	case r.FailedUploadCount > 0:
		c = table.Cell{Text: i18n.T("desk.failed_short", r.FailedUploadCount), Color: theme.NegativeColor}
	case r.UploadCount > 0:
		c = table.Cell{Text: i18n.T("desk.sending_short", r.UploadCount), Color: theme.AccentColor}
	case r.DocumentCount == 0:
		c.Color = theme.NoticeColor
	}
	if r.StateTranslationKey != "" {
		c.Text, c.Icon = i18n.Join("\n", c.Text, i18n.T(r.StateTranslationKey)), ""
	}
	return c
}

// changeItem applies change to an item's current values, saves what differs and records an undo step.
func (ed *Editor) changeItem(id meeting.ItemID, change func(*admin.ItemForm)) error {
	i, ok := ed.Meeting.FindItem(id)
	if !ok {
		return device.NewError(meeting.NotFound)
	}
	edited := admin.ItemFormOf(i)
	change(&edited)
	tracker := ed.newItemTracker(i)
	return tracker.Save(edited)
}

func (ed *Editor) setPresenter(ids []string, who meeting.PersonID) {
	ed.Meeting.ShowCommandResult(meetingedit.DoEach(ed.Meeting, ed.readableItems(ids), "desk.did_items", func(i agenda.ItemRow) error {
		return ed.changeItem(i.ID, func(f *admin.ItemForm) { f.Reporter = who })
	}))
}

// readableItems returns the items of the given table rows, except those that the user may not read.
func (ed *Editor) readableItems(ids []string) []agenda.ItemRow {
	return slices.DeleteFunc(slices.Clone(ed.Meeting.View.Items), func(i agenda.ItemRow) bool { return !i.CanReadDocuments || !slices.Contains(ids, string(i.ID)) })
}

// selectionBar returns the buttons that act on the ticked rows, or nil if there are none.
func (ed *Editor) selectionBar() fyne.CanvasObject {
	count := ed.tickedItemCount()
	if count == 0 {
		return nil
	}
	presenter := widget.NewButton(i18n.T("desk.item_presenter"), widget.ButtonTinted, nil).WithIcon(icons.ChevronDown)
	presenter.OnTapped = func() {
		people := newPresenterChoices(ed.Meeting.PresenterOrAudienceCandidates(false)).people
		dropdown.Menu{Options: deskui.PersonOptions(people), OnPicked: func(i int) { ed.setPresenter(ed.agendaTable.Selection(), people[i].ID) }}.ShowBelow(presenter)
	}
	bar := widget.NewWrappingRow(theme.Gap, widget.NewText(i18n.N("desk.items_selected", count), widget.StyleStrong), presenter)
	if ed.Meeting.View.Phase == meeting.Draft {
		bar.Add(widget.NewButton(i18n.T("common.delete"), widget.ButtonDestructive, func() { ed.confirmRemoveItems(ed.agendaTable.Selection()) }).WithIcon(icons.Trash2))
	}
	return bar
}

func (ed *Editor) tickedItemCount() int {
	if !ed.isAtLeast(minWidthForTable) || !ed.Meeting.View.CanEdit {
		return 0
	}
	return len(ed.agendaTable.Selection())
}

// confirmRemoveItems asks, and then removes items from the draft as one undo step.
func (ed *Editor) confirmRemoveItems(ids []string) {
	// A sub-item goes with its parent.
	items := slices.DeleteFunc(ed.readableItems(ids), func(i agenda.ItemRow) bool { return slices.Contains(ids, string(i.Parent)) })
	if len(items) == 0 || ed.Meeting.View.Phase != meeting.Draft {
		return
	}
	var numbers []string
	for _, i := range items {
		numbers = append(numbers, i.Number)
	}
	question := widget.Confirmation{Title: i18n.T("desk.delete_item_ask", strings.Join(numbers, ", ")), YesLabel: i18n.T("desk.delete_item"), NoLabel: i18n.T("common.cancel"), Destructive: true}
	if len(items) == 1 {
		question.HelpText = meetingedit.ItemTitle(items[0])
	}
	ed.host.Confirm(question, func() {
		ed.Meeting.ShowCommandResult(meetingedit.DoEach(ed.Meeting, items, "desk.did_items_remove", ed.removeItem))
	})
}
