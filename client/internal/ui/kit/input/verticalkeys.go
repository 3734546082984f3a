package input

import "fyne.io/fyne/v2"

// OnCursorLeft sets the callback for the Up key in the first line (step -1) and the Down key in the last line (step 1).
// It is not called in browsers, where the HTML input handles these keys.
func (f *TextField) OnCursorLeft(callback func(step int)) { f.entry.onCursorLeft = callback }

// typedVerticalKey handles the Up and Down keys.
func (l *textEntry) typedVerticalKey(e *fyne.KeyEvent) {
	row := l.CursorRow
	hadSelection := l.SelectedText() != ""
	l.Entry.TypedKey(e)

	switch {
	case l.CursorRow != row || hadSelection || l.SelectedText() != "": // the key acted inside the text
	case e.Name == fyne.KeyUp:
		l.onCursorLeft(-1)
	default:
		l.onCursorLeft(1)
	}
}
