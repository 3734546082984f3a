package agendascreen_test

import (
	"testing"
	"time"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat/entry"
	"phonghop/shared/protocol"
)

func enterAbsenceOnPaper(r *apptest.Room) {
	r.T.Helper()
	r.PublishMeeting()
	scan := entry.Scan{Hash: r.Upload(apptest.Secretary, "don.pdf", servertest.PDF("Đơn xin vắng", 1)), Name: "don.pdf"}
	r.Do(apptest.Secretary, meeting.GiveRSVP{
		Entered: meeting.Entered{Entry: entry.Source{Evidence: entry.Paper, Scan: scan}},
		Person:  apptest.Member,
		Reply:   meeting.Absent,
		Reason:  "Đi công tác",
	})
}

func TestMemberReadsAnEntryAndObjects(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		enterAbsenceOnPaper(r)
		others := apptest.Fetch(r, apptest.Reporter, protocol.ListEntries.At(apptest.MeetingID))
		apptest.ExpectEqual(r, "another member's entries", len(others.Facts), 0)

		w := r.Open(apptest.Member)
		w.Tap(i18n.Join(": ", i18n.T("inbox.read_entries"), r.State().Title))
		w.ExpectText(i18n.T("entry.fact_reply"), i18n.T("rsvp.absent"), "Đi công tác", i18n.T("entry.from_paper"))

		w.Tap(i18n.T("entry.open_scan"))
		w.ExpectText("don.pdf")
		w.ExpectNoText(i18n.Refusal(protocol.CodeNotFound))
		if d, err := w.Controller.Reader.Document(apptest.MeetingID, "official", r.State().Secretariat[""].Entries[0].Scan.Hash); d == nil {
			r.T.Errorf("the scan has not loaded: %v", err)
		}
		w.Back()

		w.Tap(i18n.T("entry.object"))
		w.Fill(i18n.T("entry.objection"), "Tôi vẫn dự họp")
		w.Tap(i18n.T("common.send"))
		w.ExpectText("Tôi vẫn dự họp", i18n.T("entry.not_answered"))
		w.Tap(i18n.T("entry.read"))
		w.ExpectNoText(i18n.T("inbox.read_entries"))
		w.Go(route.Entries{Meeting: apptest.MeetingID})

		r.Wait(time.Minute)
		r.Do(apptest.Secretary, meeting.AnswerObjection{ID: r.State().Secretariat[""].Objections[0].ID, Text: "Sẽ sửa lại"})
		r.Wait(time.Minute)
		w.ExpectText(i18n.T("entry.answer", "Sẽ sửa lại"))
		w.CheckCurrentLayout("entries")

		w.Tap(i18n.T("entry.read"))
		r.Wait(time.Minute)
		w.ExpectNoText(i18n.T("inbox.read_entries"), i18n.T("entry.fact_reply"))
	})
}

func TestEnteredAttendanceIsNotShownAsTheMembersOwnAct(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		enterAbsenceOnPaper(r)
		w := r.Open(apptest.Member)
		w.Go(route.InvitationReply{Meeting: apptest.MeetingID})
		w.ExpectText(i18n.T("rsvp.entered", i18n.T("rsvp.absent")))
		w.Tap(i18n.T("common.close"))

		r.StartSitting()
		r.Do(apptest.Secretary, meeting.RecordPresence{People: []meeting.PersonID{apptest.Member}, As: attendance.AttendsByPhone})
		w.Go(route.Meeting{ID: apptest.MeetingID})
		w.TapInPageMenu(i18n.T("entry.mine"))
		w.ExpectText(i18n.T("entry.fact_attendance", 1))
	})
}

func TestOpenEntriesFollowAChangeOfUnreadOnes(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		enterAbsenceOnPaper(r)
		w := r.Open(apptest.Member)
		w.Go(route.Entries{Meeting: apptest.MeetingID})
		r.Wait(time.Minute)

		r.Do(apptest.Secretary, meeting.GiveRSVP{Person: apptest.Member, Reply: meeting.Absent, Reason: "Nghỉ phép"})
		r.Wait(time.Minute)
		w.ExpectText("Nghỉ phép")
	})
}
