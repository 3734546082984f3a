package editor

import (
	"slices"
	"strconv"
	"strings"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/desk/documents"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// The columns of the agenda. A document has its state in presenterColumn, and its length in noteColumn.
const (
	numberColumn = iota
	titleColumn
	presenterColumn
	minutesColumn
	noteColumn
)

// buildRows returns the rows without their editors, and the index of each item's row.
func (a *agendaView) buildRows() (rows []table.Row, itemRows []int) {
	selected := string(a.Meeting.SelectedItemID)
	if a.selectedDocument != "" {
		selected += "/" + string(a.selectedDocument)
	}

	for _, i := range a.Meeting.View.Items {
		itemRows = append(itemRows, len(rows))
		rows = append(rows, table.Row{ID: string(i.ID), Cells: a.itemCells(i)})
		for _, r := range a.documents.Rows(i) {
			rows = append(rows, table.Row{ID: r.ID, Cells: []table.Cell{{}, r.Cells[0], r.Cells[1], {}, r.Cells[2]}})
		}
	}

	for n := range rows {
		rows[n].Highlighted = rows[n].ID == selected
	}

	return rows, itemRows
}

func (a *agendaView) itemCells(i agenda.ItemRow) []table.Cell {
	title := table.Cell{Text: display.ItemTitle(i)}
	note := a.documents.MissingCell(i)
	if i.Restricted {
		title.Icon = icons.Lock
	}

	switch {
	case i.IsCurrent:
		note = table.ChipCell(i18n.T(i.StateTranslationKey), widget.ChipPositive)
	case i.State != meeting.Waiting:
		note = table.ChipCell(i18n.T(i.StateTranslationKey), widget.ChipNeutral)
	case i.Restricted && note.Text == "":
		note = table.ChipCell(i18n.T("desk.restricted_short"), widget.ChipNeutral)
	}

	return []table.Cell{
		{Text: i.Number, Bold: i.Parent == ""},
		title,
		{Text: i.ReporterName},
		{Text: minutesText(desk.ItemFormOf(i).PlannedMinutes)},
		note,
	}
}

// fillTable shows the rows, and adds the editors to those of items. A narrow window edits in the panel instead.
func (a *agendaView) fillTable(m tableModel) {
	a.table.SetColumns(
		table.Column{Title: i18n.T("desk.column_number"), Width: 52},
		table.Column{Title: i18n.T("desk.column_items"), Width: 150, Stretch: 1},
		table.Column{Title: i18n.T("desk.item_presenter"), Width: 220, Wraps: true},
		table.Column{Title: i18n.T("desk.column_minutes"), Width: 62, WideOnly: true},
		table.Column{Width: 156},
	)

	a.table.OnDelete = nil
	if m.canEdit {
		a.table.OnDelete = a.confirmRemoveRow
	}

	rows := slices.Clone(m.rows)
	presenters := newPresenterChoices(m.presenters)
	for n, i := range a.Meeting.View.Items {
		if row := &rows[m.itemRows[n]]; m.canEdit && i.CanReadDocuments && m.isWide {
			row.Cells = slices.Clone(row.Cells)
			a.makeEditable(row, presenters)
		}
	}

	a.table.SetRows(rows)
}

// makeEditable adds the inline editors to the row of an item. The title is editable only in the selected row, so that
// the first click on an item only shows its details.
func (ed *Editor) makeEditable(row *table.Row, presenters presenterChoices) {
	id := meeting.ItemID(row.ID)
	edit := func(parse func(f *desk.ItemForm, typed string) (problem string)) func(string) string {
		return func(typed string) (problem string) {
			ed.changeItem(id, func(f *desk.ItemForm) {
				edited := *f
				problem = parse(&edited, strings.TrimSpace(typed))
				if problem == "" {
					*f = edited
				}
			})
			return problem
		}
	}
	if row.Highlighted {
		row.Cells[titleColumn].OnEdit = edit(func(f *desk.ItemForm, typed string) string {
			return cleanInto(&f.Title, typed, 1, meeting.MaxTitle)
		})
	}

	row.Cells[presenterColumn] = presenters.cell(row.Cells[presenterColumn].Text, func(who meeting.PersonID) { ed.setPresenter(id, who) })
	row.Cells[minutesColumn].OnEdit = edit(func(f *desk.ItemForm, typed string) string { return parseMinutes(&f.PlannedMinutes, typed) })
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
	typed = strings.TrimSpace(typed)
	if typed != "" && validateMinutes(typed) != "" {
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
	for _, o := range display.PersonOptions(c.people) {
		c.labels = append(c.labels, o.Label)
		c.details = append(c.details, o.Detail)
	}
	return c
}

func (c presenterChoices) cell(name string, onChosen func(meeting.PersonID)) table.Cell {
	return table.Cell{
		Text:          name,
		Options:       c.labels,
		OptionDetails: c.details,
		OnChoose:      func(i int) { onChosen(c.people[i].ID) },
	}
}

// changeItem applies change to an item's current values, saves what differs, records an undo step and shows the result.
func (ed *Editor) changeItem(id meeting.ItemID, change func(*desk.ItemForm)) {
	i, ok := ed.Meeting.FindItem(id)
	if !ok {
		ed.Meeting.ShowCommandResult(device.NewError(meeting.NotFound))
		return
	}

	edited := desk.ItemFormOf(i)
	tracker := ed.newItemTracker(i)
	change(&edited)
	ed.Meeting.ShowCommandResult(tracker.Save(edited))
}

func (ed *Editor) setPresenter(id meeting.ItemID, who meeting.PersonID) {
	ed.changeItem(id, func(f *desk.ItemForm) { f.Reporter = who })
}

// confirmRemoveRow asks, and then removes a document, or an item from the draft.
func (ed *Editor) confirmRemoveRow(ids []string) {
	itemID, document := documents.ParseRowID(ids[0])
	switch i, _ := ed.Meeting.FindItem(itemID); {
	case document != "":
		ed.documents.ConfirmRemove(itemID, document)
	case ids[0] == string(itemID) && i.CanReadDocuments && ed.Meeting.View.Phase == meeting.Draft:
		ed.host.Confirm(widget.Confirmation{
			Title:       i18n.T("desk.delete_item_ask", i.Number),
			HelpText:    display.ItemTitle(i),
			YesLabel:    i18n.T("desk.delete_item"),
			Destructive: true,
		},
			func() { ed.Meeting.ShowCommandResult(ed.removeItem(i)) })
	}
}
