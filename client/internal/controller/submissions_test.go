//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/feature/admin"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// The submitter sees nothing of the draft except the request.
func TestSubmissionFromRequestToApproval(t *testing.T) {
	r := servertest.New(t)
	secretary, unit := startDevice(t, t.TempDir()), startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	unit.signIn(r, servertest.Delegate, false)
	id, code := secretary.CreateMeeting(admin.MeetingForm{Title: "Phiên họp tháng 12"})
	secretary.mustSucceed(code)
	item, code := secretary.AddItem(id, admin.ItemForm{Title: "Đề án", Kind: meeting.ItemReport}, "")
	secretary.mustSucceed(code)
	secretary.mustSucceed(secretary.SetParticipant(id, meeting.Participant{Person: servertest.Delegate}))
	secretary.mustSucceed(secretary.RequestSubmission(id, item, servertest.Delegate, "2020-01-02"))
	unit.waitFor("what he is to do", func() bool { v := unit.SubmissionsDue(); return len(v) == 1 && v[0].Title == "Đề án" && v[0].Late })
	if v := secretary.MeetingEditor(id); len(v.Submissions) != 1 || !v.Submissions[0].Late || len(unit.Meetings().Coming) != 0 {
		t.Errorf("the desk has %+v, the unit sees %+v", v.Submissions, unit.Meetings().Coming)
	}
	unit.SubmitDocument(id, item, pdf("Đề án", 3))
	waits := func() []admin.SubmissionRow {
		if v := secretary.MeetingEditor(id).Submissions; len(v) == 1 {
			return v[0].Waiting
		}
		return nil
	}
	secretary.waitFor("it waits for a word", func() bool { return len(waits()) == 1 })
	hash := waits()[0].Hash
	unit.waitFor("his own file", func() bool {
		d, code := unit.Document(id, item, hash)
		return code == "" && d != nil && d.Pages() == 3
	})
	if _, code := unit.Document(id, item, "0"+hash[1:]); code != protocol.CodeNotFound {
		t.Errorf("what he did not hand in: %q", code)
	}
	looked := make(chan string, 1)
	secretary.SubmissionPageImage(id, item, waits()[0].Hash, 1, func(picture []byte, code string) {
		if code == "" && len(picture) == 0 {
			code = "empty"
		}
		looked <- code
	})
	secretary.mustSucceed(<-looked)
	secretary.mustSucceed(secretary.ReturnSubmission(id, item, waits()[0].ID, "Thiếu phụ lục"))
	unit.waitFor("the word", func() bool {
		v := unit.SubmissionsDue()
		return len(v) == 1 && len(v[0].Uploads) == 0 && len(v[0].Submissions) == 1 && v[0].Submissions[0].Text == "Thiếu phụ lục" && v[0].Awaited
	})
	for pages := 4; pages <= 5; pages++ { // the second submission becomes a new version
		unit.SubmitDocument(id, item, pdf("Đề án", pages))
		secretary.waitFor("it waits again", func() bool { return len(waits()) == 1 })
		secretary.mustSucceed(secretary.AcceptSubmission(id, item, waits()[0].ID, "Đề án chuyển đổi số", "Đề án"))
		secretary.waitFor("approved", func() bool {
			d := secretary.MeetingEditor(id).Items[0].Documents
			return len(d) == 1 && d[0].Pages == pages && d[0].Version == pages-3 && d[0].Title == "Đề án chuyển đổi số" && len(waits()) == 0
		})
	}
	unit.waitFor("all is well", func() bool { v := unit.SubmissionsDue(); return len(v) == 1 && !v[0].Awaited && !v[0].Late })
}
