package table

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/taps"
	"phonghop/client/internal/ui/kit/widget"
)

var (
	_ desktop.Keyable   = (*Table)(nil)
	_ fyne.Shortcutable = (*Table)(nil)
	_ fyne.Disableable  = (*Table)(nil)
)

// pageRows is how many rows Page Up and Page Down move the cursor.
const pageRows = 10

// doubleClickDelay is the default of Windows.
const doubleClickDelay = 500 * time.Millisecond

func (t *Table) canvas() fyne.Canvas { return fyne.CurrentApp().Driver().CanvasForObject(t) }

// focus gives the table the keyboard focus, except where that would open the on-screen keyboard.
func (t *Table) focus() {
	c := t.canvas()
	if c == nil {
		return
	}

	if render.IsMobileDriver() {
		c.Unfocus()
	} else {
		c.Focus(t)
	}
}

// press handles a tap or click on a cell.
func (t *Table) press(row, column int, modifier fyne.KeyModifier) {
	id := t.rows[row].ID
	t.cursorRow, t.cursorColumn = row, max(column, 0)
	t.focus() // an open editor saves its text, which may reorder or remove rows

	if t.cursorID() != id {
		return
	}

	t.Refresh()
	if column == checkColumn || (t.isSelectable() && modifier&(fyne.KeyModifierShift|fyne.KeyModifierShortcutDefault) != 0) {
		t.toggleRow(t.cursorRow, modifier&fyne.KeyModifierShift != 0)
		return
	}

	isSecond := t.lastPress.id == id && taps.Made().Sub(t.lastPress.at) < doubleClickDelay
	t.lastPress.id = id
	t.lastPress.at = taps.Made()

	if isSecond && t.OnDoubleClick != nil && !t.cell(t.cursorRow, t.cursorColumn).hasAction() {
		t.OnDoubleClick(id)
		return
	}

	t.activateCursorCell()
	t.notifyCursorMoved()
}

// targets returns the rows that an action applies to: the selection if it has the cursor's row, or else that row.
func (t *Table) targets() []string {
	if t.selected[t.cursorID()] {
		return t.Selection()
	}
	return []string{t.cursorID()}
}

// showMenu opens the context menu of the cell under the cursor at a position of the canvas.
func (t *Table) showMenu(at fyne.Position) {
	var items []widget.MenuItem
	if t.Menu != nil {
		items = t.Menu(t.targets())
	}

	if column := t.cursorColumn; t.IsSortable && t.columns[column].Title != "" {
		label := i18n.T("table.sort_by", t.columns[column].Title)
		items = append(items, widget.MenuItem{Icon: icons.ArrowDown, Label: label, Run: func() { t.sortBy(column) }})
	}

	if c := t.canvas(); c != nil {
		widget.ShowContextMenu(c, at, items...)
	}
}

func (t *Table) notifyCursorMoved() {
	if t.OnCursorMoved != nil && len(t.rows) > 0 {
		t.OnCursorMoved(t.cursorID())
	}
}

// displayedCells returns the cells of a row with their bounds.
func (t *Table) displayedCells(row int) []placedCell {
	g := t.geometryFor(t.Size().Width)
	cells, _ := g.placeCells(t.rowCells(g, row))
	return cells
}

// displayedCell returns a cell with its bounds in the row. It is empty if the row does not display the column.
func (t *Table) displayedCell(row, column int) placedCell {
	for _, c := range t.displayedCells(row) {
		if c.column == column {
			return c
		}
	}
	return placedCell{}
}

func (t *Table) activateCursorCell() {
	switch c := t.displayedCell(t.cursorRow, t.cursorColumn); {
	case c.OnEdit != nil:
		t.openEditor(c)
	case c.OnChoose != nil:
		t.openOptions(c)
	case c.OnPress != nil:
		c.OnPress()
	case t.OnActivated != nil:
		t.OnActivated(t.cursorID())
	default:
		t.toggleRow(t.cursorRow, false)
	}
}

// FocusGained implements fyne.Focusable.
func (t *Table) FocusGained() {
	t.hasFocus = true
	t.scrollToCursor()
	t.Refresh()
}

// FocusLost implements fyne.Focusable.
func (t *Table) FocusLost() {
	t.hasFocus = false
	t.shiftHeld = false
	t.Refresh()
}

// Disabled implements fyne.Disableable, so that Tab skips a table without rows.
func (t *Table) Disabled() bool { return len(t.rows) == 0 }

// Disable implements fyne.Disableable and does nothing.
func (t *Table) Disable() {}

// Enable implements fyne.Disableable and does nothing.
func (t *Table) Enable() {}

// Holds reports whether x is this table. widget.ForwardKey uses it to find the canvas.
func (t *Table) Holds(x any) bool { return t == x }

// KeyDown implements desktop.Keyable.
func (t *Table) KeyDown(e *fyne.KeyEvent) { t.shiftHeld = t.shiftHeld || isShift(e) }

// KeyUp implements desktop.Keyable.
func (t *Table) KeyUp(e *fyne.KeyEvent) { t.shiftHeld = t.shiftHeld && !isShift(e) }

func isShift(e *fyne.KeyEvent) bool {
	return e.Name == desktop.KeyShiftLeft || e.Name == desktop.KeyShiftRight
}

// TypedRune implements fyne.Focusable.
func (t *Table) TypedRune(rune) {}

// TypedKey implements fyne.Focusable. Keys that the table does not use go to the canvas.
func (t *Table) TypedKey(e *fyne.KeyEvent) {
	render.NoteInput()
	if len(t.rows) == 0 || (!t.moveCursor(e.Name) && !t.runKeyAction(e.Name)) {
		widget.ForwardKey(t, e)
	}
}

// moveCursor reports whether key is a navigation key, and moves the cursor if so.
func (t *Table) moveCursor(key fyne.KeyName) bool {
	all := len(t.rows)
	rowStep, vertical := map[fyne.KeyName]int{
		fyne.KeyUp: -1, fyne.KeyDown: 1, fyne.KeyPageUp: -pageRows, fyne.KeyPageDown: pageRows, fyne.KeyHome: -all, fyne.KeyEnd: all,
	}[key]

	columnStep, horizontal := map[fyne.KeyName]int{fyne.KeyLeft: -1, fyne.KeyRight: 1}[key]
	if !vertical && !horizontal {
		return false
	}

	from := t.cursorRow
	t.cursorRow = max(min(from+rowStep, all-1), 0)
	if cells := t.displayedCells(t.cursorRow); len(cells) > 0 {
		at := slices.IndexFunc(cells, func(c placedCell) bool { return c.column == t.cursorColumn })
		t.cursorColumn = cells[max(min(at+columnStep, len(cells)-1), 0)].column
	}

	t.scrollToCursor()
	t.Refresh()
	if t.shiftHeld && vertical {
		t.selectRange(from, t.cursorRow, true)
	}

	t.notifyCursorMoved()
	return true
}

// runKeyAction reports whether key has an action, and runs it if so.
func (t *Table) runKeyAction(key fyne.KeyName) bool {
	switch {
	case key == fyne.KeySpace && t.isSelectable():
		t.toggleRow(t.cursorRow, t.shiftHeld)
	case key == fyne.KeySpace, key == fyne.KeyReturn, key == fyne.KeyEnter, key == fyne.KeyF2:
		t.scrollToCursor()
		t.activateCursorCell()
	case key == fyne.KeyF10:
		t.scrollToCursor()
		below := fyne.NewPos(t.displayedCell(t.cursorRow, t.cursorColumn).x, t.RowTops(t.Size().Width)[t.cursorRow+1])
		t.showMenu(fyne.CurrentApp().Driver().AbsolutePositionForObject(t).Add(below))
	case key == fyne.KeyDelete && t.OnDelete != nil:
		ids := t.Selection()
		if len(ids) == 0 {
			ids = []string{t.cursorID()}
		}
		t.OnDelete(ids)
	default:
		return false
	}

	return true
}

// TypedShortcut implements fyne.Shortcutable. Shortcuts other than Ctrl+A go to OnShortcut, then to the canvas.
func (t *Table) TypedShortcut(s fyne.Shortcut) {
	if _, ok := s.(*fyne.ShortcutSelectAll); ok {
		t.selectAll(true)
	} else if t.OnShortcut != nil && t.OnShortcut(t.cursorID(), s) {
		t.scrollToCursor() // the shortcut may have moved the row
	} else if c, ok := t.canvas().(fyne.Shortcutable); ok {
		c.TypedShortcut(s)
	}
}
