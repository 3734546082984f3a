package apptest

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/table"
)

// TableRow returns the first table that has a cell with exactly this text, and that cell's row. Unlike Tap and Texts, it also
// finds the rows that are scrolled so far out of view that they are not built.
func (w *Window) TableRow(text string) (*table.Table, table.Row) {
	w.T.Helper()
	for _, t := range FindAll[*table.Table](w) {
		for _, row := range t.Rows() {
			if slices.ContainsFunc(row.Cells, func(c table.Cell) bool { return c.Text == text }) {
				return t, row
			}
		}
	}

	w.T.Fatalf("no table row has %q among %q", text, w.Texts())
	return nil, table.Row{}
}

// ExpectRow fails the test unless the TableRow of rowText has a cell with exactly each of the texts.
func (w *Window) ExpectRow(rowText string, texts ...string) {
	w.T.Helper()
	_, row := w.TableRow(rowText)

	var cells []string
	for _, c := range row.Cells {
		cells = append(cells, c.Text)
	}
	for _, text := range texts {
		if !slices.Contains(cells, text) {
			w.T.Errorf("%q is not in the row %q", text, cells)
		}
	}
}

// PressCell presses a cell of the TableRow of rowText. Columns count from 0.
func (w *Window) PressCell(rowText string, column int) {
	w.T.Helper()
	t, row := w.TableRow(rowText)
	w.Act(func() { t.Edit(row.ID, column) })
}

// EditCell is like PressCell, and then replaces the text in the cell's editor and presses Enter.
func (w *Window) EditCell(rowText string, column int, text string) {
	w.T.Helper()
	w.PressCell(rowText, column)

	editor := w.Canvas.Focused()
	if _, isTable := editor.(*table.Table); isTable || editor == nil {
		w.T.Fatalf("column %d of %q has no editor", column, rowText)
	}

	if s, ok := editor.(fyne.Shortcutable); ok {
		s.TypedShortcut(&fyne.ShortcutSelectAll{})
	}
	editor.TypedKey(&fyne.KeyEvent{Name: fyne.KeyBackspace})
	test.Type(editor, text)
	w.PressKey(fyne.KeyReturn)
}

// TickRows adds the TableRow of each text to its table's selection.
func (w *Window) TickRows(rowTexts ...string) {
	w.T.Helper()
	for _, text := range rowTexts {
		t, row := w.TableRow(text)
		t.SetSelection(append(t.Selection(), row.ID)...)
		w.Act(t.OnSelectionChanged)
	}
}
