package deskscreen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
)

// discardedView returns a deleted draft.
func discardedView() admin.EditorView {
	v := draftView()
	v.CanEdit, v.CanAttach, v.CanPublish, v.PhaseKey, v.Checks = false, false, false, "meetings.discarded", nil
	v.Discarded = admin.Discarded{Reason: "Lập trùng với phiên họp tháng 11", By: "Trần Thu Vân", At: time.Date(2026, 12, 18, 2, 30, 0, 0, time.UTC)}
	return v
}

// Deleting a draft requires a reason, which can be a suggested one.
func TestDiscardAndRestoreDraft(t *testing.T) {
	view := draftView()
	view.CanDiscard = true
	withDesk(t, "m", view, func(b harness) {
		b.press(i18n.T("desk.edit_details"))
		b.press(i18n.T("discard.title"))
		b.press(i18n.T("discard.title"))
		if len(b.r.calls) > 0 || !b.showsText(i18n.T("desk.needed")) {
			t.Fatalf("deleted without a reason: %q", b.r.calls)
		}
		findAll[*suggestion](b.c)[0].Tapped(&fyne.PointEvent{})
		b.press(i18n.T("discard.title"))
		b.wantCalls("discard: " + i18n.T("discard.twice"))
		b.r.pending[0]("")
		b.r.view = discardedView()
		b.s.Refresh()
		if !b.showsText("Lập trùng với phiên họp tháng 11") {
			t.Error("the reason is not told")
		}
		for _, x := range findAll[*widget.Button](b.c) {
			if x.Label() == i18n.T("desk.publish") || x.Label() == i18n.T("desk.edit_details") {
				t.Errorf("%q is offered", x.Label())
			}
		}
		b.press(i18n.T("discard.undo"))
		b.wantCalls("discard: "+i18n.T("discard.twice"), "bring back")
	})
	withDesk(t, "m", publishedView(), func(b harness) {
		b.press(i18n.T("desk.edit_details"))
		for _, x := range findAll[*widget.Button](b.c) {
			if x.Label() == i18n.T("discard.title") {
				t.Error("what was sent can be deleted")
			}
		}
	})
}
