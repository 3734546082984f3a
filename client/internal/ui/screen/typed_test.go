package screen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
)

// A tablet drops the tab while a note is being written: it is there again on the same page of the same document, once, and as long as it was not saved.
func TestANoteOutlivesTheProgram(t *testing.T) {
	s, f := noteAsked(t)
	before := f.ink.PrivateCount()
	s.types("Hỏi lại ngu")
	again := func() *stand {
		s := newStand(t, f, vi(1), phone)
		s.push(newReader(s.Shell, "m"))
		for s.run(0) {
		}
		return s
	}
	there := f.ink.Target.Sheet
	f.ink.Target.Sheet.Document = "d2"
	if s = again(); s.window.Canvas().Overlays().Top() != nil {
		t.Error("the note comes over another document")
	}
	f.ink.Target.Sheet = there
	s = again()
	top, _ := s.window.Canvas().Overlays().Top().(*widget.Dialog)
	if top == nil {
		t.Fatal("what was written is gone")
	}
	s.looksLike("note-again-phone")
	s.types("ồn")
	f.code = "unavailable"
	top.Tapped(&fyne.PointEvent{})
	if len(f.Texts) == 0 || s.window.Canvas().Overlays().Top() == nil {
		t.Error("a refusal takes the note away")
	}
	f.code = ""
	top.Tapped(&fyne.PointEvent{})
	page := f.ink.Private.Page(6)
	if f.ink.PrivateCount() != before+1 || page[len(page)-1].Text != "Hỏi lại nguồn" {
		t.Errorf("%d notes, the last is %q", f.ink.PrivateCount()-before, page[len(page)-1].Text)
	}
	if len(f.Texts) != 0 || again().window.Canvas().Overlays().Top() != nil {
		t.Errorf("it was saved, and the device keeps %v", f.Texts)
	}
}

func TestAnAnswerOutlivesTheProgram(t *testing.T) {
	f := asked(agenda.Invitation{Asks: true})
	s := newStand(t, f, vi(1), tablet)
	s.press(words.T("answer.stand_in"))
	s.top().(*answerForm).person.SetText("Nguyễn Thị Ưỡn")
	s = newStand(t, f, vi(1), tablet)
	s.press(words.T("answer.absent"))
	if got := s.top().(*answerForm).text.Text(); got != "" {
		t.Errorf("%q stands in another answer", got)
	}
	s.pop()
	s.press(words.T("answer.stand_in"))
	s.press(words.T("common.send"))
	s.wants("answer n " + string(meeting.StandsIn) + "||Nguyễn Thị Ưỡn|")
	if len(f.Texts) != 0 {
		t.Errorf("it was sent, and the device keeps %v", f.Texts)
	}
}
