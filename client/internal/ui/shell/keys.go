package shell

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/driver/mobile"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/layer"
	"phonghop/client/internal/ui/kit/render"
)

// SearchShortcutHandler is a View that responds to Ctrl+F.
type SearchShortcutHandler interface{ StartSearch() }

// CopyShortcutHandler is a View that responds to Ctrl+C.
type CopyShortcutHandler interface{ CopySelection() }

// UndoRedoHandler is a View that responds to Ctrl+Z, Ctrl+Y and Ctrl+Shift+Z. A focused text field handles these keys
// itself.
type UndoRedoHandler interface {
	Undo()
	Redo()
}

// HistoryNavigator is a View that responds to Alt+Left and Alt+Right.
type HistoryNavigator interface {
	// GoBackOrForward moves through the view's own history. It returns false if the history is empty.
	GoBackOrForward(forward bool) bool
}

// bindKeyboardHandlers installs the keyboard handlers. Escape, the device's back key and Alt+Left go back; other keys
// go to the top view.
func (s *Shell) bindKeyboardHandlers() {
	c := s.Window.Canvas()
	c.SetOnTypedKey(func(e *fyne.KeyEvent) {
		render.NoteInput()
		switch {
		case s.IsCovered() && e.Name != mobile.KeyBack: // the key is not for the covered screen
		case e.Name == fyne.KeyEscape, e.Name == mobile.KeyBack:
			s.GoBack()
		case !s.acceptsKeyboardInput(): // only going back is allowed
		case e.Name == fyne.KeyF1:
			s.Go(route.Help{})
		default:
			s.stack.Top().TypedKey(e)
		}
	})

	c.SetOnTypedRune(func(r rune) {
		if !s.acceptsKeyboardInput() {
			return
		}

		if r == '?' {
			s.Go(route.Help{})
		} else {
			s.stack.Top().TypedRune(r)
		}
	})

	const control = fyne.KeyModifierShortcutDefault
	bindShortcut(s, &fyne.ShortcutUndo{}, UndoRedoHandler.Undo)
	bindShortcut(s, &fyne.ShortcutRedo{}, UndoRedoHandler.Redo)
	bindShortcut(s, &desktop.CustomShortcut{KeyName: fyne.KeyZ, Modifier: control | fyne.KeyModifierShift}, UndoRedoHandler.Redo)
	bindShortcut(s, &fyne.ShortcutCopy{}, CopyShortcutHandler.CopySelection)
	bindShortcut(s, &desktop.CustomShortcut{KeyName: fyne.KeyF, Modifier: control}, SearchShortcutHandler.StartSearch)

	c.AddShortcut(&desktop.CustomShortcut{KeyName: fyne.KeyK, Modifier: control}, func(fyne.Shortcut) {
		if s.acceptsKeyboardInput() && s.signInStage == device.StageSignedIn && !s.Options.ShowProjectorView &&
			!s.services.Agenda.CurrentUser().IsProjector {
			s.OpenPlace(PlaceSearch)
		}
	})

	bindShortcut(
		s,
		&desktop.CustomShortcut{KeyName: fyne.KeyRight, Modifier: fyne.KeyModifierAlt},
		func(v HistoryNavigator) { v.GoBackOrForward(true) },
	)

	c.AddShortcut(&desktop.CustomShortcut{KeyName: fyne.KeyLeft, Modifier: fyne.KeyModifierAlt}, func(fyne.Shortcut) {
		if v, ok := s.stack.Top().(HistoryNavigator); ok && s.acceptsKeyboardInput() && v.GoBackOrForward(false) {
			return
		}
		if layer.Top(c) != layer.Dialog {
			s.GoBack()
		}
	})
}

// bindShortcut registers a keyboard shortcut. When the shortcut is pressed and the top view implements interface V, the
// function do is called with that view.
func bindShortcut[V any](s *Shell, shortcut fyne.Shortcut, do func(V)) {
	s.Window.Canvas().AddShortcut(shortcut, func(fyne.Shortcut) {
		if v, ok := s.stack.Top().(V); ok && s.acceptsKeyboardInput() {
			do(v)
		}
	})
}

// acceptsKeyboardInput reports whether a view is shown and no ballot or dialog covers it.
func (s *Shell) acceptsKeyboardInput() bool {
	return s.TopView() != nil && !s.IsCovered()
}
