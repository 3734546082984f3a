package deskui

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// PersonPicker is a page with a searchable table for selecting people. Inside a form, use a
// PersonDropDown instead.
type PersonPicker struct {
	people []device.PersonRow
	// OnChange is called with the number of selected people whenever the selection changes. It may be nil.
	OnChange func(count int)
	// Header is shown above the search field. It may be nil.
	Header fyne.CanvasObject

	selected    map[meeting.PersonID]bool // includes people whom the search hides
	searchField *input.TextField
	table       *table.Table
	note        *widget.Text
	emptyText   string
	body        fyne.CanvasObject
}

// NewPersonPicker creates a picker in which the people in chosen are selected.
func NewPersonPicker(people []device.PersonRow, chosen []meeting.PersonID) *PersonPicker {
	p := &PersonPicker{people: people, selected: map[meeting.PersonID]bool{}}
	for _, id := range chosen {
		p.selected[id] = true
	}
	return p
}

// SelectedIDs returns the selected people in list order.
func (p *PersonPicker) SelectedIDs() []meeting.PersonID {
	var out []meeting.PersonID
	for _, r := range p.people {
		if p.selected[r.ID] {
			out = append(out, r.ID)
		}
	}
	return out
}

// Page returns the picker as a page, with footer as its button. emptyText is shown if there are no people.
func (p *PersonPicker) Page(title string, onLeave func(), footer fyne.CanvasObject, emptyText string) *pane.Page {
	p.searchField = input.NewSearchField("desk.find_name")
	p.note = widget.NewText("", widget.StyleSecondary)
	p.emptyText = emptyText
	p.searchField.OnChanged = func(string) { p.refreshList() }
	p.searchField.OnCancelled = onLeave

	p.table = table.New(
		table.Column{Title: i18n.T("desk.column_name"), Width: 200, Stretch: 1, Wraps: true},
		table.Column{Title: i18n.T("desk.column_position"), Width: 200, Stretch: 2},
	)
	p.table.OnSelectionChanged = p.readSelection

	objects := []fyne.CanvasObject{p.searchField, p.table, p.note}
	if p.Header != nil {
		objects = slices.Insert(objects, 0, p.Header)
	}

	p.body = pane.WideLayout(title, onLeave, widget.DialogButtons(footer), objects...)
	p.refreshList()

	page := &pane.Page{Object: p.body, IsPanel: true}
	if !render.IsPhoneOrTablet() {
		page.Focus = p.searchField.Focusable()
	}

	return page
}

func (p *PersonPicker) refreshList() {
	var rows []table.Row
	var selected []string
	for _, r := range SearchPeople(p.people, p.searchField.Text()) {
		rows = append(rows, table.Row{ID: string(r.ID), Cells: []table.Cell{{Text: r.Name}, {Text: r.FullPosition()}}})
		if p.selected[r.ID] {
			selected = append(selected, string(r.ID))
		}
	}

	p.table.SetRows(rows)
	p.table.SetSelection(selected...)
	p.note.SetText(i18n.T("signin.no_name"))

	if len(p.people) == 0 {
		p.note.SetText(p.emptyText)
	}

	p.note.Hidden = len(rows) > 0
	p.body.Refresh()
}

// readSelection copies the selection of the rows that the table shows.
func (p *PersonPicker) readSelection() {
	for _, row := range p.table.Rows() {
		delete(p.selected, meeting.PersonID(row.ID))
	}

	for _, id := range p.table.Selection() {
		p.selected[meeting.PersonID(id)] = true
	}

	if p.OnChange != nil {
		p.OnChange(len(p.SelectedIDs()))
	}
}

// SearchPeople returns the people whose name, position or unit matches the query. A query word matches any word that
// starts with it.
func SearchPeople(people []device.PersonRow, query string) []device.PersonRow {
	return text.FilterByName(people, query, func(p device.PersonRow) string { return p.Name + " " + p.Position + " " + p.Unit })
}

// SelectAll selects everybody, also those whom the search hides. Call it only after Page.
func (p *PersonPicker) SelectAll() {
	for _, r := range p.people {
		p.selected[r.ID] = true
	}
	p.refreshList()
	p.readSelection()
}
