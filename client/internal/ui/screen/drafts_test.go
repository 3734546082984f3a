package screen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// An unsaved note draft is restored once, on the same page of the same document.
func TestNoteDraftSurvivesRestart(t *testing.T) {
	s, f := openNoteDialog(t)
	before := f.ink.PrivateCount()
	s.typeText("Hỏi lại ngu")
	again := func() *harness {
		s := newHarness(t, f, viOptions(1), phone)
		s.push(newReaderPage(s.Shell, "m"))
		for s.runPending(0) {
		}
		return s
	}
	exists := f.ink.Target.Sheet
	f.ink.Target.Sheet.Document = "d2"
	if s = again(); s.window.Canvas().Overlays().Top() != nil {
		t.Error("the note comes over another document")
	}
	f.ink.Target.Sheet = exists
	s = again()
	top, _ := s.window.Canvas().Overlays().Top().(*widget.Dialog)
	if top == nil {
		t.Fatal("what was written is gone")
	}
	s.assertScreenshot("note-again-phone")
	s.typeText("ồn")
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

func TestAnswerDraftSurvivesRestart(t *testing.T) {
	f := fakeInvited(agenda.Invitation{Asks: true})
	s := newHarness(t, f, viOptions(1), tablet)
	s.tap(i18n.T("answer.stand_in"))
	s.top().(*answerForm).nameField.SetText("Nguyễn Thị Ưỡn")
	s = newHarness(t, f, viOptions(1), tablet)
	s.tap(i18n.T("answer.absent"))
	if got := s.top().(*answerForm).reasonField.Text(); got != "" {
		t.Errorf("%q stands in another answer", got)
	}
	s.pop()
	s.tap(i18n.T("answer.stand_in"))
	s.tap(i18n.T("common.send"))
	s.expectCommands("answer n " + string(meeting.StandsIn) + "||Nguyễn Thị Ưỡn|")
	if len(f.Texts) != 0 {
		t.Errorf("it was sent, and the device keeps %v", f.Texts)
	}
}
