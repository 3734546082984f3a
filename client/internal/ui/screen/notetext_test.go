package screen

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
)

// openNoteDialog returns a harness with the text note dialog open.
func openNoteDialog(t *testing.T) (s *harness, f *fakeActions) {
	t.Helper()
	f = fakeWithAnnotations(t)
	s = newHarness(t, f, viOptions(1), tablet)
	r := newReaderPage(s.Shell, "m")
	s.push(r)
	r.annotator.setEnabled(true)
	r.annotator.startNote(f.ink.Target, 100, 300)
	return s, f
}

// typeText sends runes as Fyne does: to the focused widget, or else to the canvas.
func (s *harness) typeText(text string) {
	for _, r := range text {
		if field := s.window.Canvas().Focused(); field != nil {
			field.TypedRune(r)
			continue
		}
		s.window.Canvas().OnTypedRune()(r)
	}
}

// Any click removes the focus from other widgets, including the click that placed the note.
func TestNoteDialogKeepsFocus(t *testing.T) {
	s, f := openNoteDialog(t)
	before := f.ink.PrivateCount()
	s.window.Canvas().Unfocus()
	for s.runPending(0) {
	}
	if s.window.Canvas().Focused() == nil {
		t.Error("the field has lost the keyboard to the click that placed the note")
	}
	s.typeText("Nhà")
	s.window.Canvas().Unfocus() // a tap on the dialog
	s.typeText(" phố?")
	s.window.Canvas().Overlays().Top().(*widget.Dialog).Tapped(&fyne.PointEvent{})
	page := f.ink.Private.Page(6)
	if f.ink.PrivateCount() != before+1 || page[len(page)-1].Text != "Nhà phố?" {
		t.Errorf("%d notes after a touch beside the sheet, the last is %q", f.ink.PrivateCount()-before, page[len(page)-1].Text)
	}
	if s.window.Canvas().Overlays().Top() != nil {
		t.Error("the sheet stays over the page")
	}
}

func TestEscapeConfirmsBeforeDiscardingNote(t *testing.T) {
	s, f := openNoteDialog(t)
	before := f.ink.PrivateCount()
	escape := func() { s.window.Canvas().Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyEscape}) }
	answer := func(label string) {
		for _, o := range test.LaidOutObjects(s.window.Canvas().Overlays().Top()) {
			if b, ok := o.(*widget.Button); ok && b.Label() == label {
				b.Tapped(nil)
				return
			}
		}
		t.Fatalf("nothing is called %q", label)
	}
	s.typeText("Nhà")
	escape()
	answer(i18n.T("ink.note_go_on"))
	s.typeText(" phố")
	s.window.Canvas().Overlays().Top().(*widget.Dialog).Tapped(&fyne.PointEvent{})
	page := f.ink.Private.Page(6)
	if f.ink.PrivateCount() != before+1 || page[len(page)-1].Text != "Nhà phố" {
		t.Errorf("%d notes, the last is %q", f.ink.PrivateCount()-before, page[len(page)-1].Text)
	}
}
