package screen

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
)

// undoer is implemented by consoles that support undo and redo.
type undoer interface {
	Undo()
	Redo()
}

// bindUndoKeys routes Ctrl+Z, Ctrl+Y and Ctrl+Shift+Z to a console that supports undo. A focused text field handles
// these keys itself.
func (s *Shell) bindUndoKeys(c fyne.Canvas) {
	undo := func(fyne.Shortcut) { s.withUndoer(undoer.Undo) }
	redo := func(fyne.Shortcut) { s.withUndoer(undoer.Redo) }
	c.AddShortcut(&fyne.ShortcutUndo{}, undo)
	c.AddShortcut(&fyne.ShortcutRedo{}, redo)
	c.AddShortcut(&desktop.CustomShortcut{KeyName: fyne.KeyZ, Modifier: fyne.KeyModifierShortcutDefault | fyne.KeyModifierShift}, redo)
}

func (s *Shell) withUndoer(do func(undoer)) {
	if len(s.stack) == 0 || s.isCovered() {
		return
	}
	if v, ok := s.top().(*consoleView); ok {
		if u, ok := v.console.(undoer); ok {
			do(u)
		}
	}
}
