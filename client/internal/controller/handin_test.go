//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/preparing"
	"phonghop/server/servertest"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// From asking to approval, over the network: he who prepares the documents sees
// nothing of the draft but what he is to do.
func TestAUnitHandsInFromItsOwnDevice(t *testing.T) {
	r := servertest.New(t)
	desk, unit := start(t, t.TempDir()), start(t, t.TempDir())
	desk.enter(r, servertest.Secretary, false)
	unit.enter(r, servertest.Delegate, false)
	id, code := desk.CreateMeeting(preparing.MeetingForm{Title: "Phiên họp tháng 12"})
	desk.ok(code)
	item, code := desk.AddItem(id, preparing.ItemForm{Title: "Đề án", Kind: meeting.ItemReport}, "")
	desk.ok(code)
	desk.ok(desk.SetParticipant(id, meeting.Participant{Person: servertest.Delegate}))
	desk.ok(desk.AskPapers(id, item, servertest.Delegate, "2020-01-02"))
	unit.until("what he is to do", func() bool { v := unit.HandIns(); return len(v) == 1 && v[0].Title == "Đề án" && v[0].Late })
	if v := desk.Desk(id); len(v.Papers) != 1 || !v.Papers[0].Late || len(unit.Meetings().Coming) != 0 {
		t.Errorf("the desk has %+v, the unit sees %+v", v.Papers, unit.Meetings().Coming)
	}
	unit.HandIn(id, item, pdf("Đề án", 3))
	waits := func() []preparing.PaperRow {
		if v := desk.Desk(id).Papers; len(v) == 1 {
			return v[0].Waiting
		}
		return nil
	}
	desk.until("it waits for a word", func() bool { return len(waits()) == 1 })
	hash := waits()[0].Hash
	unit.until("his own file", func() bool {
		d, code := unit.Document(id, item, hash)
		return code == "" && d != nil && d.Pages() == 3
	})
	if _, code := unit.Document(id, item, "0"+hash[1:]); code != protocol.CodeNotFound {
		t.Errorf("what he did not hand in: %q", code)
	}
	looked := make(chan string, 1)
	desk.PaperPage(id, item, waits()[0].Hash, 1, func(picture []byte, code string) {
		if code == "" && len(picture) == 0 {
			code = "empty"
		}
		looked <- code
	})
	desk.ok(<-looked)
	desk.ok(desk.ReturnPaper(id, item, waits()[0].ID, "Thiếu phụ lục"))
	unit.until("the word", func() bool {
		v := unit.HandIns()
		return len(v) == 1 && len(v[0].Uploads) == 0 && len(v[0].Submissions) == 1 && v[0].Submissions[0].Text == "Thiếu phụ lục" && v[0].Awaited
	})
	for pages := 4; pages <= 5; pages++ { // the second time it is the next version
		unit.HandIn(id, item, pdf("Đề án", pages))
		desk.until("it waits again", func() bool { return len(waits()) == 1 })
		desk.ok(desk.AcceptPaper(id, item, waits()[0].ID, "Đề án chuyển đổi số", "Đề án"))
		desk.until("approved", func() bool {
			d := desk.Desk(id).Items[0].Documents
			return len(d) == 1 && d[0].Pages == pages && d[0].Version == pages-3 && d[0].Title == "Đề án chuyển đổi số" && len(waits()) == 0
		})
	}
	unit.until("all is well", func() bool { v := unit.HandIns(); return len(v) == 1 && !v[0].Awaited && !v[0].Late })
}
