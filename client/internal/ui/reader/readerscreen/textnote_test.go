package readerscreen

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest/screentest"
)

// After a restart, the draft of an unsaved text note is reopened only once. It is reopened on the document and page
// where the user started the note.
func TestNoteDraftSurvivesRestart(t *testing.T) {
	s, f := openNoteDialog(t)
	before := f.InkView.PrivateStrokeCount()
	s.TypeText("Hỏi lại ngu")

	again := func() *screentest.Harness {
		s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.PhoneSize)
		s.OpenReader("m")
		s.RunQueuedWork()
		return s
	}

	exists := f.InkView.Target.Layer
	f.InkView.Target.Layer.Document = "d2"

	s = again()
	if s.Window.Canvas().Overlays().Top() != nil {
		t.Error("the draft is restored on another document")
	}

	f.InkView.Target.Layer = exists
	s = again()

	top, _ := s.Window.Canvas().Overlays().Top().(*widget.Dialog)
	if top == nil {
		t.Fatal("the draft is not restored")
	}

	s.AssertScreenshot("note-again-phone")
	s.TypeText("ồn")
	f.CommandErr = device.NewError("unavailable")
	top.Tapped(&fyne.PointEvent{})
	if len(f.TextsByName) == 0 || s.Window.Canvas().Overlays().Top() == nil {
		t.Error("the note is lost after a refusal")
	}

	f.CommandErr = nil
	top.Tapped(&fyne.PointEvent{})

	page := f.InkView.Private.StrokesOnPage(6)
	if f.InkView.PrivateStrokeCount() != before+1 || page[len(page)-1].Text != "Hỏi lại nguồn" {
		t.Errorf("%d notes, the last is %q", f.InkView.PrivateStrokeCount()-before, page[len(page)-1].Text)
	}
	if len(f.TextsByName) != 0 || again().Shell.Window.Canvas().Overlays().Top() != nil {
		t.Errorf("drafts remain after saving: %v", f.TextsByName)
	}
}

// openNoteDialog returns a harness with the text note dialog open.
func openNoteDialog(t *testing.T) (s *screentest.Harness, f *screentest.Fake) {
	t.Helper()
	f = fakeWithAnnotations(t)
	s = screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	r.palette.selectTool(annotations.ToolPen)
	r.annotator.notes.startNote(100, 300)
	return s, f
}

// Fyne clears the focus after every click, including the click that placed the note. The dialog's field must still get
// the focus.
func TestNoteDialogKeepsFocus(t *testing.T) {
	s, f := openNoteDialog(t)
	before := f.InkView.PrivateStrokeCount()
	s.Window.Canvas().Unfocus()
	s.RunQueuedWork()
	if s.Window.Canvas().Focused() == nil {
		t.Error("the click that placed the note removed the field's focus")
	}

	s.TypeText("Nhà")
	s.Window.Canvas().Unfocus() // a tap on the dialog
	s.TypeText(" phố?")
	s.Window.Canvas().Overlays().Top().(*widget.Dialog).Tapped(&fyne.PointEvent{})

	page := f.InkView.Private.StrokesOnPage(6)
	if f.InkView.PrivateStrokeCount() != before+1 || page[len(page)-1].Text != "Nhà phố?" {
		t.Errorf("%d notes after a tap outside the dialog, the last is %q", f.InkView.PrivateStrokeCount()-before, page[len(page)-1].Text)
	}
	if s.Window.Canvas().Overlays().Top() != nil {
		t.Error("the dialog stays open")
	}
}

func TestEscapeConfirmsBeforeDiscardingNote(t *testing.T) {
	s, f := openNoteDialog(t)
	before := f.InkView.PrivateStrokeCount()
	escape := func() { s.Window.Canvas().Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyEscape}) }

	answer := func(label string) {
		for _, o := range test.LaidOutObjects(s.Window.Canvas().Overlays().Top()) {
			if b, ok := o.(*widget.Button); ok && b.Label() == label {
				b.Tapped(nil)
				return
			}
		}
		t.Fatalf("no button is labelled %q", label)
	}

	s.TypeText("Nhà")
	escape()
	answer(i18n.T("ink.note_go_on"))
	s.TypeText(" phố")
	s.Window.Canvas().Overlays().Top().(*widget.Dialog).Tapped(&fyne.PointEvent{})

	page := f.InkView.Private.StrokesOnPage(6)
	if f.InkView.PrivateStrokeCount() != before+1 || page[len(page)-1].Text != "Nhà phố" {
		t.Errorf("%d notes, the last is %q", f.InkView.PrivateStrokeCount()-before, page[len(page)-1].Text)
	}
}
