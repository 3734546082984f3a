package screen

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
)

// noteAsked is a page on which the text of a note is asked for.
func noteAsked(t *testing.T) (s *stand, f *fake) {
	t.Helper()
	f = written(t)
	s = newStand(t, f, vi(1), tablet)
	r := newReader(s.Shell, "m")
	s.push(r)
	r.pen.set(true)
	r.pen.askNote(f.ink.Target, 100, 300)
	return s, f
}

// types sends letters as the toolkit does: to what has the keyboard, else to the canvas.
func (s *stand) types(text string) {
	for _, r := range text {
		if field := s.window.Canvas().Focused(); field != nil {
			field.TypedRune(r)
			continue
		}
		s.window.Canvas().OnTypedRune()(r)
	}
}

// A click takes the keyboard from everything that is not under it, also the one by which the note was placed.
func TestANoteTakesAllThatIsTyped(t *testing.T) {
	s, f := noteAsked(t)
	before := f.ink.PrivateCount()
	s.window.Canvas().Unfocus()
	for s.run(0) {
	}
	if s.window.Canvas().Focused() == nil {
		t.Error("the field has lost the keyboard to the click that placed the note")
	}
	s.types("Nhà")
	s.window.Canvas().Unfocus() // a press on the paper
	s.types(" phố?")
	s.window.Canvas().Overlays().Top().(*widget.Dialog).Tapped(&fyne.PointEvent{})
	page := f.ink.Private.Page(6)
	if f.ink.PrivateCount() != before+1 || page[len(page)-1].Text != "Nhà phố?" {
		t.Errorf("%d notes after a touch beside the sheet, the last is %q", f.ink.PrivateCount()-before, page[len(page)-1].Text)
	}
	if s.window.Canvas().Overlays().Top() != nil {
		t.Error("the sheet stays over the page")
	}
}

func TestTheEscapeKeyAsksBeforeItDropsANote(t *testing.T) {
	s, f := noteAsked(t)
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
	s.types("Nhà")
	escape()
	answer(words.T("ink.note_go_on"))
	s.types(" phố")
	s.window.Canvas().Overlays().Top().(*widget.Dialog).Tapped(&fyne.PointEvent{})
	page := f.ink.Private.Page(6)
	if f.ink.PrivateCount() != before+1 || page[len(page)-1].Text != "Nhà phố" {
		t.Errorf("%d notes, the last is %q", f.ink.PrivateCount()-before, page[len(page)-1].Text)
	}
}
