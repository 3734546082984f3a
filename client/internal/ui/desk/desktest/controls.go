package desktest

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/table"
)

// FindRow returns the first visible table that has a cell with the given text, and the ID of that cell's row.
func (d Driver) FindRow(text string) (*table.Table, string) {
	d.T.Helper()
	for _, t := range FindAll[*table.Table](d.Canvas) {
		for _, r := range t.Rows() {
			if slices.ContainsFunc(r.Cells, func(c table.Cell) bool { return c.Text == text }) {
				return t, r.ID
			}
		}
	}

	d.T.Fatalf("no table row with %q", text)
	return nil, ""
}

// PressCell presses a cell of the table row that contains the given text.
func (d Driver) PressCell(rowText string, column int) {
	d.T.Helper()
	t, id := d.FindRow(rowText)
	t.Edit(id, column)
}

// EditCell replaces the text of a cell through its inline editor, and presses Enter.
func (d Driver) EditCell(rowText string, column int, text string) {
	d.T.Helper()
	d.PressCell(rowText, column)

	entry := d.Canvas.Focused()
	if _, isTable := entry.(*table.Table); isTable || entry == nil {
		d.T.Fatalf("column %d of %q has no editor", column, rowText)
	}

	entry.(fyne.Shortcutable).TypedShortcut(&fyne.ShortcutSelectAll{})
	entry.TypedKey(&fyne.KeyEvent{Name: fyne.KeyBackspace})
	test.Type(entry, text)
	d.PressEnter()
}

// TickRows adds the table rows that contain the given texts to the selection.
func (d Driver) TickRows(texts ...string) {
	d.T.Helper()
	for _, text := range texts {
		t, id := d.FindRow(text)
		t.SetSelection(append(t.Selection(), id)...)
		t.OnSelectionChanged()
	}
}

// OpenDropDown opens the drop-down with the given label.
func (d Driver) OpenDropDown(label string) {
	d.T.Helper()
	for _, x := range FindAll[*input.DropDown](d.Canvas) {
		if x.Label() == label {
			test.Tap(x)
			return
		}
	}
	d.T.Fatalf("no drop-down %q", label)
}

// PickOption taps an option of the open menu.
func (d Driver) PickOption(label string) {
	d.T.Helper()
	for _, x := range FindAll[*input.MenuRow](d.Canvas) {
		if x.Label() == label {
			test.Tap(x)
			return
		}
	}
	d.T.Fatalf("no menu option %q", label)
}

// CloseMenu closes the open menu with the Escape key.
func (d Driver) CloseMenu() { d.Canvas.OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyEscape}) }

// PressKeys sends keys to whatever has the focus at that moment.
func (d Driver) PressKeys(keys ...fyne.KeyName) {
	for _, key := range keys {
		d.Canvas.Focused().TypedKey(&fyne.KeyEvent{Name: key})
	}
}
