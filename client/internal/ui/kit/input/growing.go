package input

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	fynetheme "fyne.io/fyne/v2/theme"

	"phonghop/client/internal/ui/kit/widget"
)

// maxGrownLines is the height in lines at which a growing text area starts to scroll instead.
const maxGrownLines = 12

// NewGrowingTextArea creates a multi-line field without a label that is as high as its text, up to a limit.
func NewGrowingTextArea() *TextField {
	f := NewTextArea("", "", 1)
	f.grows = true
	return f
}

func lineHeight() float32 { return widget.StyleBody.Measure("Ặg").Height }

// extraLinesHeight returns the height of the lines after the first in a growing text area.
func (f *TextField) extraLinesHeight(width float32) float32 {
	line := lineHeight()
	width -= 3 * fynetheme.SizeForWidget(fynetheme.SizeNameInnerPadding, f.entry) // the entry may wrap slightly earlier
	return min(widget.NewText(f.entry.Text+" ", widget.StyleBody).HeightFor(width), maxGrownLines*line) - line
}

// OnCursorLeft sets the callback for the Up key in the first line (step -1) and the Down key in the last line (step 1).
// It is not called in browsers, where the HTML input handles these keys.
func (f *TextField) OnCursorLeft(callback func(step int)) { f.entry.onCursorLeft = callback }

// MoveCursorTo moves the cursor to the character nearest to a position in a field without a label.
func (f *TextField) MoveCursorTo(at fyne.Position) {
	click := &desktop.MouseEvent{PointEvent: fyne.PointEvent{Position: at}, Button: desktop.MouseButtonPrimary}
	f.entry.MouseDown(click)
	f.entry.MouseUp(click)
}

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
