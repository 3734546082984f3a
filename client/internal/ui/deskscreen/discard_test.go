package deskscreen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/preparing"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
)

// discardedView returns a deleted draft.
func discardedView() preparing.EditorView {
	v := draftView()
	v.CanEdit, v.CanAttach, v.CanPublish, v.PhaseKey, v.Checks = false, false, false, "meetings.discarded", nil
	v.Discarded = preparing.Discarded{Reason: "Lập trùng với phiên họp tháng 11", By: "Trần Thu Vân", At: time.Date(2026, 12, 18, 2, 30, 0, 0, time.UTC)}
	return v
}

// Deleting a draft requires a reason, which can be a suggested one.
func TestDiscardAndRestoreDraft(t *testing.T) {
	view := draftView()
	view.CanDiscard = true
	withDesk(t, "m", view, func(b harness) {
		b.press(words.T("desk.edit_details"))
		b.press(words.T("discard.title"))
		b.press(words.T("discard.title"))
		if len(b.r.calls) > 0 || !b.showsText(words.T("desk.needed")) {
			t.Fatalf("deleted without a reason: %q", b.r.calls)
		}
		findAll[*suggestion](b.c)[0].Tapped(&fyne.PointEvent{})
		b.press(words.T("discard.title"))
		b.wantCalls("discard: " + words.T("discard.twice"))
		b.r.pending[0]("")
		b.r.view = discardedView()
		b.s.Refresh()
		if !b.showsText("Lập trùng với phiên họp tháng 11") {
			t.Error("the reason is not told")
		}
		for _, x := range findAll[*widget.Button](b.c) {
			if x.Label() == words.T("desk.publish") || x.Label() == words.T("desk.edit_details") {
				t.Errorf("%q is offered", x.Label())
			}
		}
		b.press(words.T("discard.undo"))
		b.wantCalls("discard: "+words.T("discard.twice"), "bring back")
	})
	withDesk(t, "m", publishedView(), func(b harness) {
		b.press(words.T("desk.edit_details"))
		for _, x := range findAll[*widget.Button](b.c) {
			if x.Label() == words.T("discard.title") {
				t.Error("what was sent can be deleted")
			}
		}
	})
}
