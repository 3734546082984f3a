package table

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// editor is the text field that lies over the cell being edited.
type editor struct {
	rowID      string
	column     int
	original   string
	field      *input.TextField
	background *canvas.Rectangle
	saving     bool // OnEdit is running, and may move the focus
}

// Edit moves the cursor to a cell and acts on it as Enter does, for example to open the editor in a row that was just
// added. It does nothing if there is no such row or the table is not on screen.
func (t *Table) Edit(id string, column int) {
	if row, ok := t.indexByID[id]; ok && t.Size().Width > 0 {
		t.press(row, column, 0)
	}
}

func (t *Table) openEditor(c placedCell) {
	t.scrollToCursor()
	e := &editor{
		rowID:      t.cursorID(),
		column:     c.column,
		original:   t.cell(t.cursorRow, c.column).Text,
		field:      input.NewTextField("", ""),
		background: render.NewRect(),
	}

	e.field.SetTextAndMoveToEnd(e.original)
	e.field.OnSubmitted = func(string) { t.saveEditor(e) }
	e.field.OnFocusLost = func() { t.saveEditor(e) }
	e.field.OnCancelled = t.closeEditor
	t.editor = e
	t.Refresh()

	if canvas := t.canvas(); canvas != nil {
		canvas.Focus(e.field.Focusable())
	}
}

// saveEditor passes changed text to the cell's OnEdit, and closes the editor unless the text is refused.
func (t *Table) saveEditor(e *editor) {
	if t.editor != e || e.saving {
		return
	}

	problem := ""
	if save := t.cell(t.indexByID[e.rowID], e.column).OnEdit; save != nil && e.field.Text() != e.original {
		e.saving = true
		problem = save(e.field.Text())
		e.saving = false
	}

	if problem != "" {
		e.field.SetError(problem)
		t.Refresh()
	} else if t.editor == e {
		t.closeEditor()
	}
}

// closeEditor discards the editor. If the editor has the focus, the table takes it back.
func (t *Table) closeEditor() {
	e := t.editor
	t.editor = nil
	if e != nil && e.field.HasFocus() {
		t.focus()
	}
	t.Refresh()
}

// placeEditor positions the editor over its cell and returns its objects, or nil if no editor is open. The field is
// higher than a row and overlaps the neighbours, because a growing row would move the rows under the mouse.
func (t *Table) placeEditor(g *geometry) []fyne.CanvasObject {
	e := t.editor
	if e == nil {
		return nil
	}

	row := t.indexByID[e.rowID]
	c := t.displayedCell(row, e.column)
	y := max(g.rowTops[row]+c.y+(c.height-theme.ScaledControl(theme.FieldHeight))/2, 0)
	render.StyleRect(e.background, theme.CardBackground, "", 0, theme.SmallCornerRadius)
	render.Place(e.background, c.x, y, c.width, e.field.HeightFor(c.width))
	render.Place(e.field, c.x, y, c.width, e.field.HeightFor(c.width))

	return []fyne.CanvasObject{e.background, e.field}
}

// openOptions shows the drop-down of the cell under the cursor.
func (t *Table) openOptions(c placedCell) {
	render.Place(t.menuAnchor, c.x, t.geometryFor(t.Size().Width).rowTops[t.cursorRow]+c.y, c.width, c.height)
	options := input.MenuLabels(c.Options...)
	for i, detail := range c.OptionDetails {
		options[i].Detail = detail
	}
	input.Menu{Options: options, Selected: []int{slices.Index(c.Options, c.Text)}, OnPicked: c.OnChoose}.ShowBelow(t.menuAnchor)
}

// CommitEdit saves the text of an open editor, and reports whether no editor is open afterwards. Call it before acting
// on the data, because pressing a button does not take the focus from the editor.
func (t *Table) CommitEdit() bool {
	if t.editor != nil {
		t.saveEditor(t.editor)
	}
	return t.editor == nil
}
