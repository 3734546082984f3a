package deskscreen

import (
	"testing"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

// The reset needs a confirmation, and so does leaving before the handouts are saved.
func TestBulkPINReset(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.r.list.Me.ID = "lan"
		var kept []byte
		b.s.callbacks.Save = func(name string, data []byte, done func(string)) {
			kept = data
			done("")
		}
		b.s.openRoster()
		b.press(i18n.T("pins.title"))
		if len(matchingLabels(b, "Đỗ Thị Lan")) > 0 {
			t.Error("one's own PIN is among them")
		}
		b.tapCard("Lê Thu Hà")
		b.press(i18n.N("pins.give_to", 1))
		b.wantCalls()
		b.press(i18n.T("common.cancel"))
		b.press(i18n.T("pins.all"))
		b.press(i18n.N("pins.give_to", 4))
		b.press(i18n.T("pins.give"))
		b.wantCalls("pins [minh ha hung screen] 6 digits")
		b.r.onPINProgress(admin.PINBatch{Done: 2, Total: 4})
		if !b.showsText(i18n.T("pins.done", 2, 4)) {
			t.Error("how far it has come is not told")
		}
		b.s.Back()
		b.press(i18n.T("desk.stay"))
		b.r.onPINProgress(admin.PINBatch{Done: 3, Total: 4, Failed: []meeting.PersonID{"hung"}, Code: "network", Finished: true})
		if !b.showsText("Đỗ Văn Hưng") {
			t.Error("whose PIN could not be set is not told")
		}
		b.press(i18n.T("common.retry"))
		b.r.onPINProgress(admin.PINBatch{Done: 3, Total: 4, Failed: []meeting.PersonID{"hung"}, Code: "network", Finished: true, HandoutPDF: []byte("%PDF")})
		b.press(i18n.T("pins.save"))
		if string(kept) != "%PDF" || !b.showsText(i18n.T("pins.saved")) {
			t.Errorf("saved %q", kept)
		}
		depth := b.s.stack.Depth()
		b.s.Back() // saved, so no confirmation
		if b.s.stack.Depth() != depth-1 {
			t.Error("a saved paper is held back")
		}
	})
}

func matchingLabels(b harness, title string) (out []string) {
	for _, text := range buttonLabels(b.c) {
		if text == title {
			out = append(out, text)
		}
	}
	return out
}
