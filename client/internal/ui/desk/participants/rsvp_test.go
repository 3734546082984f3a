package participants_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/secretariat/entry"
)

const (
	standInName     = "Phạm Thị Chi"
	standInPosition = "Phó Giám đốc"
)

// collectReplies publishes the sample meeting. The Chair and the ViceChair come, the Reporter is absent, the Member sends a stand-in,
// and the Guest does not reply.
func collectReplies(r *apptest.Room) {
	r.T.Helper()
	r.PublishMeeting()
	r.Do(apptest.Chair, meeting.GiveRSVP{Reply: meeting.Coming})
	r.Do(apptest.ViceChair, meeting.GiveRSVP{Reply: meeting.Coming})
	r.Do(apptest.Secretary, meeting.GiveRSVP{Person: apptest.Reporter, Reply: meeting.Absent, Reason: "Lý do sức khỏe"})
	r.Do(apptest.Member, meeting.GiveRSVP{Reply: meeting.SendsSubstitute, Name: standInName, Position: standInPosition})
}

func runWithReplies(t *testing.T, test func(r *apptest.Room, w *apptest.Window)) {
	t.Helper()
	apptest.Run(t, func(r *apptest.Room) {
		collectReplies(r)
		test(r, r.OpenDesk(agendascreen.TabInvitation, apptest.Mouse))
	})
}

func openReply(w *apptest.Window, name string) {
	w.T.Helper()
	const replyColumn = 4
	w.PressCell(name, replyColumn)
}

func standInOf(r *apptest.Room, person meeting.PersonID) meeting.Participant {
	return r.State().StandIns()[person]
}

func TestRepliesAreCountedAndRemindersSent(t *testing.T) {
	runWithReplies(t, func(r *apptest.Room, w *apptest.Window) {
		w.ExpectText(i18n.T("rsvp.counts", 2, 1, 1, 1), i18n.N("desk.unanswered", 1))

		w.Tap(i18n.N("rsvp.remind", 1))
		w.ExpectText(i18n.T("waiting.outcome", 0, 1), guestName)
		w.Act(w.Shell.Env().Owed.DismissOutcome)

		w.Tap(i18n.T("rsvp.copy_names"))
		apptest.ExpectEqual(r, "the clipboard", fyne.CurrentApp().Clipboard().Content(), guestName+", Phó Giám đốc Sở\n")

		r.Do(apptest.Secretary, meeting.Cancel{Reason: "Bão"})
		w.ExpectNoText(i18n.T("rsvp.list"))
	})
}

func TestSecretaryRecordsAndUndoesReply(t *testing.T) {
	runWithReplies(t, func(r *apptest.Room, w *apptest.Window) {
		expectReply := func(reply meeting.RSVPReply, reason string) {
			r.T.Helper()
			answer := r.State().InvitationAnswerOf(apptest.Reporter)
			apptest.ExpectEqual(r, "the reply", answer.Reply, reply)
			apptest.ExpectEqual(r, "the reason", answer.Reason, reason)
		}

		openReply(w, reporterName)
		w.ExpectText("Lý do sức khỏe", i18n.T("rsvp.noted_by", secretaryName))
		w.Tap(i18n.T("rsvp.coming"))
		expectReply(meeting.Coming, "")

		w.Tap(i18n.T("rsvp.absent"))
		w.Fill(i18n.T("rsvp.reason_if_any"), "Trùng lịch")
		w.Tap(i18n.T("common.save"))
		expectReply(meeting.Absent, "Trùng lịch")

		w.Back()
		w.Undo()
		expectReply(meeting.Coming, "")
		w.Undo()
		expectReply(meeting.Absent, "Lý do sức khỏe")
	})
}

func TestReplyOnPaperKeepsItsScan(t *testing.T) {
	runWithReplies(t, func(r *apptest.Room, w *apptest.Window) {
		openReply(w, guestName)
		w.Tap(i18n.T("rsvp.absent"))
		w.ExpectNoText(i18n.T("entry.attach_scan"))
		w.Tap(i18n.T("entry.paper"))
		w.Desktop.Choose(apptest.File{Name: "don.pdf", Data: servertest.PDF("Đơn xin vắng", 1)})
		w.Tap(i18n.T("entry.attach_scan"))
		w.ExpectText("don.pdf")
		w.Tap(i18n.T("common.save"))

		got := r.State().Secretariat[""].Entry(secretariat.Key{Fact: secretariat.FactReply, Person: apptest.Guest})
		apptest.ExpectEqual(r, "the evidence", got.Evidence, entry.Paper)
		apptest.ExpectEqual(r, "the scan", got.Scan.Name, "don.pdf")
	})
}

func TestStandInGetsAnAccountAndIsReleasedOnlyAfterAConfirmation(t *testing.T) {
	runWithReplies(t, func(r *apptest.Room, w *apptest.Window) {
		openReply(w, memberName)
		w.Tap(i18n.T("rsvp.make_account"))
		w.Tap(i18n.T("common.add")) // the fields are filled from the reply
		w.ExpectText(i18n.T("signin.pin_of", standInName))

		account := r.Roster().People[standInOf(r, apptest.Member).Person]
		got := []string{account.Name, account.Position, account.Unit}
		apptest.ExpectEqual(r, "the account", got, []string{standInName, standInPosition, "Sở Xây dựng"})

		w.Tap(i18n.T("common.done"))
		w.Tap(i18n.T("rsvp.coming"))
		w.ExpectText(i18n.T("rsvp.comes_in_person_help", standInName))
		expectRoles(r, account.ID, "for member")

		w.Tap(i18n.T("rsvp.coming"))
		expectAbsent(r, account.ID)
	})
}

func TestStandInKeepsExistingAccount(t *testing.T) {
	runWithReplies(t, func(r *apptest.Room, w *apptest.Window) {
		r.AddPerson(roster.Person{ID: "chi", Name: standInName, Position: standInPosition, Unit: "Sở Xây dựng"})
		openReply(w, memberName)
		w.Tap(i18n.T("rsvp.make_account"))
		w.Tap(i18n.T("common.add"))

		expectRoles(r, "chi", "for member")
		w.ExpectNoText(i18n.T("signin.pin_of", standInName))
	})
}

func TestRepliesToAPostponedMeetingAreReadOnly(t *testing.T) {
	runWithReplies(t, func(r *apptest.Room, w *apptest.Window) {
		r.Do(apptest.Secretary, meeting.Reschedule{Reason: "Bão"})
		w.ExpectText(i18n.T("rsvp.list"))
		w.ExpectNoText(i18n.T("rsvp.copy_names"))

		openReply(w, memberName)
		w.ExpectText("Giám đốc")
		w.ExpectNoText(i18n.T("rsvp.note_down"), i18n.T("rsvp.make_account"))
	})
}
