package deskscreen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/preparing"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
)

// thrown is a draft that was deleted.
func thrown() preparing.EditorView {
	v := draft()
	v.CanEdit, v.CanAttach, v.CanPublish, v.PhaseKey, v.Checks = false, false, false, "meetings.discarded", nil
	v.Discarded = preparing.Discarded{Reason: "Lập trùng với phiên họp tháng 11", By: "Trần Thu Vân", At: time.Date(2026, 12, 18, 2, 30, 0, 0, time.UTC)}
	return v
}

// A draft goes with a reason, which can be one tap, and comes back with another.
func TestADraftIsDeletedAndBroughtBack(t *testing.T) {
	view := draft()
	view.CanDiscard = true
	on(t, "m", view, func(b bench) {
		b.press(words.T("desk.edit_details"))
		b.press(words.T("discard.title"))
		b.press(words.T("discard.title"))
		if len(b.r.asked) > 0 || !b.says(words.T("desk.needed")) {
			t.Fatalf("deleted without a reason: %q", b.r.asked)
		}
		found[*suggestion](b.c)[0].Tapped(&fyne.PointEvent{})
		b.press(words.T("discard.title"))
		b.want("discard: " + words.T("discard.twice"))
		b.r.done[0]("")
		b.r.view = thrown()
		b.s.Refresh()
		if !b.says("Lập trùng với phiên họp tháng 11") {
			t.Error("the reason is not told")
		}
		for _, x := range found[*widget.Button](b.c) {
			if x.Label() == words.T("desk.publish") || x.Label() == words.T("desk.edit_details") {
				t.Errorf("%q is offered", x.Label())
			}
		}
		b.press(words.T("discard.undo"))
		b.want("discard: "+words.T("discard.twice"), "bring back")
	})
	on(t, "m", sent(), func(b bench) {
		b.press(words.T("desk.edit_details"))
		for _, x := range found[*widget.Button](b.c) {
			if x.Label() == words.T("discard.title") {
				t.Error("what was sent can be deleted")
			}
		}
	})
}
