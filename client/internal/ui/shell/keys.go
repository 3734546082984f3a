package shell

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/driver/mobile"
)

// Searcher is a View that responds to Ctrl+F.
type Searcher interface{ StartSearch() }

// Copier is a View that responds to Ctrl+C.
type Copier interface{ CopySelection() }

// Undoer is a View that responds to Ctrl+Z, Ctrl+Y and Ctrl+Shift+Z. A focused text field handles these keys itself.
type Undoer interface {
	Undo()
	Redo()
}

// HistoryNavigator is a View that responds to Alt+Left and Alt+Right.
type HistoryNavigator interface {
	// GoBackOrForward moves through the view's own history. It returns false if the history is empty.
	GoBackOrForward(forward bool) bool
}

// bindKeys installs the keyboard handlers. Escape, the device's back key and Alt+Left go back; other keys go to the
// top view.
func (s *Shell) bindKeys() {
	c := s.Window.Canvas()
	c.SetOnTypedKey(func(e *fyne.KeyEvent) {
		switch {
		case c.Overlays().Top() != nil:
		case e.Name == fyne.KeyEscape, e.Name == mobile.KeyBack:
			s.GoBack()
		case !s.acceptsKeys():
		case e.Name == fyne.KeyF1:
			s.router.OpenHelp()
		default:
			s.Top().TypedKey(e)
		}
	})
	c.SetOnTypedRune(func(r rune) {
		switch {
		case !s.acceptsKeys():
		case r == '?':
			s.router.OpenHelp()
		default:
			s.Top().TypedRune(r)
		}
	})
	const control = fyne.KeyModifierShortcutDefault
	bindShortcut(s, &fyne.ShortcutUndo{}, Undoer.Undo)
	bindShortcut(s, &fyne.ShortcutRedo{}, Undoer.Redo)
	bindShortcut(s, &desktop.CustomShortcut{KeyName: fyne.KeyZ, Modifier: control | fyne.KeyModifierShift}, Undoer.Redo)
	bindShortcut(s, &fyne.ShortcutCopy{}, Copier.CopySelection)
	bindShortcut(s, &desktop.CustomShortcut{KeyName: fyne.KeyF, Modifier: control}, Searcher.StartSearch)
	bindShortcut(s, &desktop.CustomShortcut{KeyName: fyne.KeyRight, Modifier: fyne.KeyModifierAlt}, func(v HistoryNavigator) { v.GoBackOrForward(true) })
	c.AddShortcut(&desktop.CustomShortcut{KeyName: fyne.KeyLeft, Modifier: fyne.KeyModifierAlt}, func(fyne.Shortcut) {
		if v, ok := s.Top().(HistoryNavigator); ok && s.acceptsKeys() && v.GoBackOrForward(false) {
			return
		}
		if c.Overlays().Top() == nil {
			s.GoBack()
		}
	})
}

// bindShortcut registers a keyboard shortcut. When the shortcut is pressed and the top view implements interface V, the
// function do is called with that view.
func bindShortcut[V any](s *Shell, shortcut fyne.Shortcut, do func(V)) {
	s.Window.Canvas().AddShortcut(shortcut, func(fyne.Shortcut) {
		if v, ok := s.Top().(V); ok && s.acceptsKeys() {
			do(v)
		}
	})
}

// acceptsKeys reports whether a view is shown and no ballot or dialog covers it.
func (s *Shell) acceptsKeys() bool {
	return len(s.stack) > 0 && !s.isBallotOpen() && s.Window.Canvas().Overlays().Top() == nil
}
