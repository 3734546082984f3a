//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// A person asked to submit documents sees only that request, not the draft meeting.
func TestSubmissionFromRequestToApproval(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	unit := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	unit.signIn(r, servertest.Delegate, false)
	id, err := secretary.MeetingAdmin.CreateMeeting(desk.MeetingForm{Title: "Phiên họp tháng 12"})
	secretary.mustSucceed(err)
	item, err := secretary.MeetingAdmin.AddItem(id, desk.ItemForm{Title: "Đề án", Kind: meeting.ItemReport}, "")
	secretary.mustSucceed(err)
	secretary.mustSucceed(secretary.Device.Submit(id, meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Delegate},
	}))
	secretary.mustSucceed(secretary.Device.Submit(id, meeting.RequestSubmission{Item: item, From: servertest.Delegate, Due: "2020-01-02"}))
	unit.waitFor("what he is to do", func() bool {
		v := unit.MeetingAdmin.SubmissionsDue()
		return len(v) == 1 && v[0].Title == "Đề án" && v[0].Overdue
	})

	v := secretary.MeetingAdmin.MeetingEditorView(id)
	if len(v.Submissions) != 1 || !v.Submissions[0].Overdue || len(unit.Agenda.Meetings().Upcoming) != 0 {
		t.Errorf("the secretary sees %+v, the unit sees %+v", v.Submissions, unit.Agenda.Meetings().Upcoming)
	}

	unit.MeetingAdmin.SubmitDocument(id, item, samplePDF("Đề án", 3))
	waits := func() []desk.SubmissionRow {
		if v := secretary.MeetingAdmin.MeetingEditorView(id).Submissions; len(v) == 1 {
			return v[0].AwaitingReview
		}
		return nil
	}

	secretary.waitFor("it waits for a word", func() bool { return len(waits()) == 1 })
	hash := waits()[0].Hash
	unit.waitFor("his own file", func() bool {
		d, err := unit.Reader.Document(id, item, hash)
		return err == nil && d != nil && d.Pages() == 3
	})
	if _, err := unit.Reader.Document(id, item, "0"+hash[1:]); device.ErrorCode(err) != protocol.CodeNotFound {
		t.Errorf("a file that the user did not submit: %q", err)
	}

	secretary.waitFor("the submitted file", func() bool {
		d, _ := secretary.Reader.Document(id, item, hash)
		return d != nil
	})
	secretary.mustSucceed(secretary.Device.Submit(id, meeting.ReturnSubmission{
		Item:       item,
		Submission: waits()[0].ID,
		Text:       "Thiếu phụ lục",
	}))

	unit.waitFor("the word", func() bool {
		v := unit.MeetingAdmin.SubmissionsDue()
		return len(v) == 1 &&
			len(v[0].Uploads) == 0 &&
			len(v[0].Submissions) == 1 &&
			v[0].Submissions[0].Text == "Thiếu phụ lục" &&
			v[0].Awaited
	})

	for pages := 4; pages <= 5; pages++ { // the second submission becomes a new version
		unit.MeetingAdmin.SubmitDocument(id, item, samplePDF("Đề án", pages))
		secretary.waitFor("it waits again", func() bool { return len(waits()) == 1 })
		secretary.mustSucceed(secretary.MeetingAdmin.AcceptSubmission(id, item, waits()[0].ID, "Đề án chuyển đổi số", "Đề án"))

		secretary.waitFor("approved", func() bool {
			d := secretary.MeetingAdmin.MeetingEditorView(id).Items[0].Documents
			return len(d) == 1 &&
				d[0].PageCount == pages &&
				d[0].Version == pages-3 &&
				d[0].Title == "Đề án chuyển đổi số" &&
				len(waits()) == 0
		})
	}

	unit.waitFor("all is well", func() bool {
		v := unit.MeetingAdmin.SubmissionsDue()
		return len(v) == 1 && !v[0].Awaited && !v[0].Overdue
	})
}
