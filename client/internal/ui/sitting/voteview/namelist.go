package voteview

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/text"
)

// namesPerPage is the page size of a list of people. Paging keeps a list of a thousand responsive; the search covers
// all pages.
const namesPerPage = 50

// nameRow is a person in a list. Objects builds the row's widgets. A table shows Cells after the name, and
// calls OnPress, which may be nil.
type nameRow struct {
	ID      string // unique; only a table needs it
	Name    string
	Objects func() []fyne.CanvasObject
	Cells   []table.Cell
	OnPress func()
}

// nameList is a paged, searchable list of people. It keeps its position and query when the surrounding page is
// rebuilt.
type nameList struct {
	// AllowsTable is set where there is enough width for a table.
	AllowsTable bool

	rows               []nameRow
	searchField        *input.TextField
	component          *pane.Component
	gap                float32
	firstShownRowIndex int
	rebuildCounter     int
	table              *table.Table // nil until TableOrList needs it
}

// newNameList creates a list with a gap between its rows, at 100 % scale.
func newNameList(gap float32) *nameList { return &nameList{gap: gap} }

// Object returns the list with the given rows. A short list has no search field or pager.
func (l *nameList) Object(rows []nameRow) fyne.CanvasObject {
	if len(rows) <= namesPerPage {
		l.searchField = nil
		l.firstShownRowIndex = 0
		return widget.Column(l.gap, canvasObjectsOfRows(rows)...)
	}

	l.rows = rows
	if l.searchField == nil || l.table != nil {
		l.table = nil // the density has changed
		l.searchField = input.NewSearchField("desk.find_name")
		l.component = pane.NewComponent()
		l.searchField.OnChanged = func(string) {
			l.firstShownRowIndex = 0
			l.show()
		}
	}

	l.show()
	return widget.Column(theme.Gap, l.searchField, l.component.Object())
}

// TableOrList is like Object, but with a mouse and AllowsTable it returns a table, which has the given columns after the name.
func (l *nameList) TableOrList(rows []nameRow, columns ...table.Column) fyne.CanvasObject {
	if !l.AllowsTable || !theme.HasMouseDensity() {
		return l.Object(rows)
	}

	if l.table == nil || l.searchField == nil {
		l.table = table.New(table.Column{})
		l.searchField = input.NewSearchField("desk.find_name")
		l.searchField.OnChanged = func(string) {
			l.fillTable()
			refreshPageOf(l.table)
		}
	}

	l.rows = rows
	l.table.SetColumns(append([]table.Column{{Title: i18n.T("desk.column_name"), Width: 170, Stretch: 1, Wraps: true}}, columns...)...)
	l.fillTable()

	if len(rows) <= namesPerPage && l.searchField.Text() == "" {
		return widget.NewTightPanel(l.table)
	}

	return widget.Column(8, l.searchField, widget.NewTightPanel(l.table))
}

// KeepRows returns rows in the order of the last table, so that none moves under the pointer. A person who is no longer in
// rows stays, without an action and with gone as the last cell. New people are appended. Rows need at least one cell.
func (l *nameList) KeepRows(rows []nameRow, gone func(id string) table.Cell) []nameRow {
	out := slices.Clone(l.rows)
	indexByID := map[string]int{}
	for i, r := range l.rows {
		r.OnPress = nil
		r.Cells = append(slices.Clone(r.Cells[:len(r.Cells)-1]), gone(r.ID))
		out[i] = r
		indexByID[r.ID] = i
	}

	for _, r := range rows {
		if i, ok := indexByID[r.ID]; ok {
			out[i] = r
		} else {
			out = append(out, r)
		}
	}

	return out
}

func (l *nameList) fillTable() {
	found := l.matchingRows()
	rows := make([]table.Row, len(found))
	for i, r := range found {
		rows[i] = table.Row{ID: r.ID, Cells: append([]table.Cell{{Text: r.Name}}, r.Cells...)}
	}

	l.table.SetRows(rows)
	l.table.OnActivated = func(id string) {
		if at := slices.IndexFunc(found, func(r nameRow) bool { return r.ID == id }); at >= 0 {
			render.CallIfSet(found[at].OnPress)
		}
	}
}

// refreshPageOf lays out the page again, because the content below the list shifts.
func refreshPageOf(list fyne.CanvasObject) {
	if c := pane.CanvasOf(list); c != nil {
		c.Content().Refresh()
	}
}

// positionColumn returns the column for positions.
func positionColumn() table.Column {
	return table.Column{Title: i18n.T("desk.column_position"), Width: 130, Stretch: 2}
}

func canvasObjectsOfRows(rows []nameRow) (out []fyne.CanvasObject) {
	for _, r := range rows {
		out = append(out, r.Objects()...)
	}
	return out
}

// matchingRows returns the rows that match the query.
func (l *nameList) matchingRows() []nameRow {
	return text.FilterByName(l.rows, l.searchField.Text(), func(r nameRow) string { return r.Name })
}

// show builds the current page.
func (l *nameList) show() {
	found := l.matchingRows()
	if l.firstShownRowIndex >= len(found) {
		l.firstShownRowIndex = 0
	}

	l.rebuildCounter++
	l.component.RebuildIfChanged(l.rebuildCounter, func() fyne.CanvasObject {
		if len(found) == 0 {
			return widget.NewText(i18n.T("signin.no_name"), widget.StyleSecondary)
		}

		to := min(l.firstShownRowIndex+namesPerPage, len(found))
		objects := []fyne.CanvasObject{widget.Column(l.gap, canvasObjectsOfRows(found[l.firstShownRowIndex:to])...)}
		if len(found) > namesPerPage {
			objects = append([]fyne.CanvasObject{l.buildPaginationButtons(to, len(found))},
				append(objects, l.buildPaginationButtons(to, len(found)))...,
			)
		}

		return widget.Column(theme.Gap, objects...)
	})

	refreshPageOf(l.component.Object())
}

// buildPaginationButtons returns the page indicator and the previous and next buttons.
func (l *nameList) buildPaginationButtons(endIndex, total int) fyne.CanvasObject {
	turn := func(from int) func() {
		return func() {
			l.firstShownRowIndex = from
			l.show()
		}
	}

	before := widget.NewButton(i18n.T("list.before"), widget.ButtonTinted, turn(max(0, l.firstShownRowIndex-namesPerPage))).
		WithIcon(icons.ChevronLeft).Repeating()
	before.SetEnabled(l.firstShownRowIndex > 0)
	next := widget.NewButton(i18n.T("list.next"), widget.ButtonTinted, turn(endIndex)).WithIcon(icons.ChevronRight).Repeating()
	next.SetEnabled(endIndex < total)

	return widget.NewWrappingRow(
		8,
		widget.NewText(
			i18n.T("list.part", i18n.FormatNumber(l.firstShownRowIndex+1), i18n.FormatNumber(endIndex), i18n.FormatNumber(total)),
			widget.StyleStrong,
		),
		before,
		next,
	)
}
