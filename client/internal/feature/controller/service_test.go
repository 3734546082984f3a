//go:build !js

package controller

import (
	"testing"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/text"
)

// Notes taken offline keep their original time and speaker.
func TestOfflineNotesAndRequestsArriveOnce(t *testing.T) {
	r := servertest.New(t)
	office := startDevice(t, t.TempDir())
	delegate := startDevice(t, t.TempDir())
	office.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(office, 2)
	delegate.signIn(r, servertest.Delegate, false)
	delegate.Device.OpenMeeting(m.id)
	delegate.waitFor("an item to speak on", func() bool {
		return delegate.Speakers.Floor(m.id).CanRequestToSpeak && delegate.Requests.AssistanceRequests(m.id).CanRequestAssistance
	})
	office.mustSucceed(office.Speakers.GiveFloor(m.id, servertest.Delegate, false))
	delegate.waitFor("the floor", func() bool { return delegate.Speakers.Floor(m.id).IsSpeaking })
	office.waitFor("the speaker", func() bool { return len(office.Minutes.Page(m.id, m.item).Entries) == 1 })
	proposed := *office.Minutes.Page(m.id, m.item).Entries[0].Turn
	speaker := meeting.PersonID(servertest.Delegate)

	r.Stop()
	office.waitFor("offline", func() bool { return office.Agenda.Meeting(m.id).Status.ConnState == session.ConnOffline })
	delegate.waitFor("offline", func() bool { return delegate.Agenda.Meeting(m.id).Status.ConnState == session.ConnOffline })
	office.Minutes.TypeTurn(m.id, m.item, proposed, "", "Đề nghị làm rõ số liệu")
	office.Minutes.SaveTexts(m.id)
	office.mustSucceed(office.Device.Submit(m.id, meeting.RecordConclusion{Item: m.item, Text: "Thống nhất phương án 1"}))
	delegate.mustSucceed(delegate.Device.Submit(m.id, meeting.RequestService{
		Call: secretariat.ServiceRequestID(uuid.NewString()),
		Type: secretariat.ServiceKindQuestion,
		Text: "Phụ lục 3 ở đâu?",
	}))

	if rows := office.Minutes.LatestTurns(m.id, m.item, 9); len(rows) != 1 || rows[0].Speaker != speaker {
		t.Errorf("without the server: %+v", rows)
	}

	r.Start()
	office.waitFor("the call", func() bool { return len(office.Requests.AssistanceRequests(m.id).OpenRequests) == 1 })
	call := office.Requests.AssistanceRequests(m.id).OpenRequests[0]
	office.mustSucceed(office.Device.Submit(m.id, meeting.SetServiceState{Call: call.ID, State: secretariat.ServiceRequestSeen}))
	delegate.waitFor("that it was seen", func() bool {
		mine := delegate.Requests.AssistanceRequests(m.id).OwnRequests
		return len(mine) == 1 && mine[0].State == secretariat.ServiceRequestSeen
	})
	office.mustSucceed(office.Device.Submit(m.id, meeting.Announce{
		Notice: secretariat.AnnouncementID(uuid.NewString()),
		To:     servertest.Delegate,
		Text:   "Trang 14",
	}))

	delegate.waitFor("the answer", func() bool { return len(delegate.Controller.Requests.Announcements(m.id)) == 1 })
	office.waitFor("the note on the server", func() bool { return office.Agenda.Meeting(m.id).Status.PendingCommands == 0 })

	rows := office.Minutes.LatestTurns(m.id, m.item, 9)
	if len(rows) != 1 || rows[0].Speaker != speaker || time.Since(rows[0].At) > time.Minute {
		t.Errorf("on the server: %+v", rows)
	}

	approveAndClose(r, office, delegate, m)
	if v := delegate.Minutes.Page(m.id, m.item); v.CanRead || len(v.Entries) != 0 {
		t.Errorf("a delegate reads %+v", v)
	}
	if len(office.noticeCodes)+len(delegate.noticeCodes) != 0 {
		t.Errorf("told: %v %v", office.noticeCodes, delegate.noticeCodes)
	}
}

// approveAndClose approves the conclusion, closes the meeting and adds a document, and checks that the delegate sees
// each step.
func approveAndClose(r *servertest.Room, secretary, delegate *testDevice, m testMeeting) {
	secretary.t.Helper()
	row := func() agenda.ItemRow { return delegate.Conclusions.Conclusion(m.id, m.item).Item }
	delegate.waitFor("the conclusion", func() bool { return row().Conclusion.Text == "Thống nhất phương án 1" })
	secretary.mustSucceed(r.Execute(m.id, servertest.Chair, meeting.ApproveConclusion{Item: m.item, Number: 1}))
	delegate.waitFor("the approval", func() bool { return !row().Conclusion.ApprovedAt.IsZero() })
	secretary.mustSucceed(secretary.Chair.SubmitForSitting(m.id, meeting.Close{}))
	secretary.waitFor("the close", func() bool {
		return secretary.Agenda.Meeting(m.id).Phase == meeting.Closed && secretary.Agenda.Meeting(m.id).Status.PendingCommands == 0
	})
	secretary.MeetingAdmin.AttachFile(m.id, m.item, samplePDF("Thông báo kết luận", 1))
	delegate.waitFor("the paper", func() bool { return len(row().Documents) == 2 && row().Documents[1].AddedAfterClose })
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.RecordConclusion{
		Item:     m.item,
		Text:     "Thống nhất phương án 2",
		Replaces: text.BaseOf("Thống nhất phương án 1"),
		Reason:   "Ghi nhầm",
	}))
	delegate.waitFor("the correction", func() bool { return row().Conclusion.IsCorrection && row().Conclusion.Revision == 2 })
}
