// Package table provides Table, a compact list with columns, multiple selection, inline editing and keyboard operation.
//
// A screen creates a Table once, keeps it across redraws, and calls SetRows when its data changes. The selection, the
// keyboard cursor and an open editor then survive the change. Use the package only on the main goroutine.
package table

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/widget"
)

// Column describes one column. The first column names the row.
type Column struct {
	Title string
	// Width is the minimum width at 100 % scale. If the minimum widths do not fit, the table stacks the cells of each row.
	Width float32
	// Stretch is the column's share of the spare width, relative to the other columns. With 0 it keeps its Width.
	Stretch float32
	// WideOnly omits the column from stacked rows.
	WideOnly bool
	// IsFigure repeats the title in stacked rows, where a number alone would say nothing.
	IsFigure bool
	// Wraps shows the whole text with a mouse too. Set it for people's names and for messages.
	Wraps bool
	// IsFilter makes a Register offer the column's texts as a filter.
	IsFilter bool
}

// Row is the content of one row.
type Row struct {
	// ID identifies the row across calls of SetRows. It must be unique and not empty.
	ID string
	// Cells has at most one entry per column, and must not be modified after SetRows. A row that keeps this slice from one
	// SetRows to the next is not measured again.
	Cells []Cell
	// Highlighted marks the row whose details are shown elsewhere on the screen.
	Highlighted bool
}

// Cell is the content of one cell. With a mouse, a text without line feeds is clamped to one line and has a
// tooltip; otherwise it wraps. Set at most one of OnEdit, OnChoose and OnPress.
type Cell struct {
	Text  string
	Color fyne.ThemeColorName // of the text and the icon; the default is the foreground colour
	Bold  bool
	Icon  icons.Name // shown before the text; may be empty
	// SortKey orders the cell instead of its text; see TimeKey. Texts are in Vietnamese order, with numbers by value.
	SortKey string
	// Indent is the number of levels by which the content is indented.
	Indent int
	// IsChip shows the text as a chip of the kind Chip; see ChipCell.
	IsChip bool
	Chip   widget.ChipKind
	// Progress, if positive, shows a bar for that fraction of 1 instead of the text, which becomes the tooltip.
	Progress float32
	// Checkbox shows a checkbox instead of the icon. Toggle Checked in OnPress.
	Checkbox, Checked bool

	// OnEdit makes the text editable in place. It receives the changed text on Enter or when the editor loses the focus.
	// If it returns a message, the editor stays open and shows that message as an error.
	OnEdit func(text string) (problem string)
	// OnChoose makes the cell a drop-down of Options, and receives the index of the chosen one.
	OnChoose func(index int)
	Options  []string
	// OptionDetails is nil, or holds a second line for each option.
	OptionDetails []string
	// OnPress makes the cell a button.
	OnPress func()
}

// ChipCell returns a cell that shows a state as a chip. It is empty if text is.
func ChipCell(text string, kind widget.ChipKind) Cell {
	return Cell{Text: text, IsChip: text != "", Chip: kind}
}

// Table shows rows under a header. It takes the height of all its rows, so put it in a widget.Scroll. After
// SetParentScroll, which pane.FormLayout calls, it builds only the rows near the viewport and keeps its header visible.
//
// The table is one tab stop. The arrow keys, Home, End, Page Up and Page Down move the cursor. Enter and F2 act on the
// cell under the cursor, Space selects its row, Shift extends the selection, and Ctrl+A selects all. Escape keeps
// the selection, because in a picker the selection is the value that is saved.
// F10 opens the context menu.
type Table struct {
	fynewidget.BaseWidget
	// OnSelectionChanged is called after the user has changed the selection. Rows have checkboxes only if it is set.
	OnSelectionChanged func()
	// OnActivated is called when the user presses a cell that has no action of its own. If it is nil, such a press toggles
	// the row's selection. If it is set, stacked rows have no inline text editors: it should open a form instead.
	OnActivated func(id string)
	// OnDelete, if set, is called on the Delete key with the selected rows, or else the row under the cursor.
	OnDelete func(ids []string)
	// OnCursorMoved, if set, is called after a key or a press on a cell has moved the cursor.
	OnCursorMoved func(id string)
	// OnShortcut, if set, receives shortcuts with the row under the cursor, and reports whether it handled them.
	OnShortcut func(id string, s fyne.Shortcut) bool
	// OnDoubleClick, if set, is called for the second of two quick presses on a cell that has no action of its own.
	OnDoubleClick func(id string)
	// Menu, if set, returns the context menu for the selected rows, or else for the row under the pointer.
	Menu func(ids []string) []widget.MenuItem
	// IsSortable lets a press on a column's title sort the rows: ascending, descending, and then as they were given.
	IsSortable bool
	// OnSorted, if set, is called after such a press.
	OnSorted func()

	order     order
	givenRows []Row // in the order of SetRows
	lastPress struct {
		id string
		at time.Time
	}

	columns   []Column
	rows      []Row
	indexByID map[string]int
	selected  map[string]bool
	anchorID  string // the row from which Shift extends the selection

	cursorRow, cursorColumn int
	hasFocus, shiftHeld     bool

	scroll   *widget.Scroll
	geometry *geometry // nil if it must be computed again
	// textHeights outlives the geometry, so that SetRows shapes only the texts that changed.
	textHeights map[shapedText]float32
	rowHeights  rowHeights
	header      *rowView
	views       map[string]*rowView // the rows that are built, by ID
	editor      *editor             // nil unless a cell is being edited
	renderer    *render.Renderer
	// menuAnchor is invisible. It is moved onto a cell to position the cell's drop-down.
	menuAnchor fyne.CanvasObject
}

// New creates an empty table. It needs at least one column.
func New(columns ...Column) *Table {
	t := &Table{
		columns:    columns,
		selected:   map[string]bool{},
		views:      map[string]*rowView{},
		menuAnchor: render.NewRect(),
	}
	t.ExtendBaseWidget(t)
	return t
}

// SetColumns replaces the columns, for example after a change of language.
func (t *Table) SetColumns(columns ...Column) {
	if slices.Equal(t.columns, columns) {
		return
	}

	t.columns = columns
	t.geometry = nil
	t.rowHeights = rowHeights{}
	t.editor = nil
	t.cursorColumn = min(t.cursorColumn, len(columns)-1)
	t.Refresh()
}

// SetRows replaces the rows. Rows that are gone leave the selection, without a call of OnSelectionChanged.
func (t *Table) SetRows(rows []Row) {
	cursorID := t.cursorID()
	t.givenRows, rows = rows, t.order.apply(rows)
	t.rows = rows
	t.geometry = nil

	t.indexByID = make(map[string]int, len(rows))
	for i, r := range rows {
		t.indexByID[r.ID] = i
	}

	for id := range t.selected {
		if !t.hasRow(id) {
			delete(t.selected, id)
		}
	}

	if i, ok := t.indexByID[cursorID]; ok {
		t.cursorRow = i
	}

	t.cursorRow = max(min(t.cursorRow, len(rows)-1), 0)
	if t.editor != nil && !t.hasRow(t.editor.rowID) {
		t.closeEditor()
	}

	t.Refresh()
}

// Rows returns the rows as they are sorted. The caller must not modify them.
func (t *Table) Rows() []Row { return t.rows }

func (t *Table) hasRow(id string) bool {
	_, ok := t.indexByID[id]
	return ok
}

// SetCursor moves the keyboard cursor to a row, without a call of OnCursorMoved. It ignores an unknown ID.
func (t *Table) SetCursor(id string) {
	if row, ok := t.indexByID[id]; ok {
		t.cursorRow = row
		t.Refresh()
	}
}

// cursorID returns the ID of the row under the cursor, or "" if there are no rows.
func (t *Table) cursorID() string {
	if len(t.rows) == 0 {
		return ""
	}
	return t.rows[t.cursorRow].ID
}

// cell returns the content of a cell, which is empty if the row has fewer cells.
func (t *Table) cell(row, column int) Cell {
	if cells := t.rows[row].Cells; column < len(cells) {
		return cells[column]
	}
	return Cell{}
}

// Selection returns the IDs of the selected rows, in row order.
func (t *Table) Selection() []string {
	var ids []string
	for _, r := range t.rows {
		if t.selected[r.ID] {
			ids = append(ids, r.ID)
		}
	}
	return ids
}

// SetSelection selects exactly the given rows, without a call of OnSelectionChanged. Unknown IDs are ignored.
func (t *Table) SetSelection(ids ...string) {
	clear(t.selected)
	for _, id := range ids {
		if t.hasRow(id) {
			t.selected[id] = true
		}
	}
	t.Refresh()
}

func (t *Table) isSelectable() bool { return t.OnSelectionChanged != nil }

func (t *Table) allSelected() bool { return len(t.rows) > 0 && len(t.selected) == len(t.rows) }

// selectRange selects or deselects the rows between two indexes, both included.
func (t *Table) selectRange(from, to int, selected bool) {
	if !t.isSelectable() || len(t.rows) == 0 {
		return
	}

	for _, r := range t.rows[min(from, to) : max(from, to)+1] {
		if selected {
			t.selected[r.ID] = true
		} else {
			delete(t.selected, r.ID)
		}
	}

	t.Refresh()
	t.OnSelectionChanged()
}

func (t *Table) selectAll(selected bool) { t.selectRange(0, len(t.rows)-1, selected) }

// toggleRow toggles a row's selection. With extend, it selects all rows from the one that was toggled last.
func (t *Table) toggleRow(row int, extend bool) {
	if anchor, ok := t.indexByID[t.anchorID]; ok && extend {
		t.selectRange(anchor, row, true)
		return
	}
	t.anchorID = t.rows[row].ID
	t.selectRange(row, row, !t.selected[t.anchorID])
}

// SetParentScroll tells the table which scroll container it is in.
func (t *Table) SetParentScroll(s *widget.Scroll) {
	if t.scroll == s {
		return
	}

	t.scroll = s
	previous := s.OnScrolled
	s.OnScrolled = func(offset fyne.Position) {
		if previous != nil {
			previous(offset)
		}
		if t.scroll == s && t.renderer != nil {
			t.layout(t.Size())
		}
	}
}
