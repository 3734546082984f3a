package deskscreen_test

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

var nextMonday = apptest.StartTime.AddDate(0, 0, 7)

// bookHall publishes another meeting of the Chair, in the hall on nextMonday.
func bookHall(r *apptest.Room) {
	r.T.Helper()
	r.DoIn("other", apptest.Secretary,
		meeting.Create{Description: meeting.Description{
			Title:  "Họp Ban Chỉ đạo chuyển đổi số",
			Place:  "Hội trường",
			Starts: nextMonday,
			Ends:   nextMonday.Add(2 * time.Hour),
		}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: apptest.Chair, Roles: []meeting.Role{meeting.Chair}}},
		meeting.Publish{},
	)
}

// shareAsText records that the secretary has copied the invitation's text for a person, or for all if person is "".
func shareAsText(r *apptest.Room, person meeting.PersonID) {
	r.T.Helper()
	taken := protocol.RecordInvitationCopy{Form: protocol.InvitationAsText, Person: person}
	apptest.Fetch(r, apptest.Secretary, protocol.AddInvitationCopy.With(taken, apptest.MeetingID))
}

func moveIntoBookedHall(w *apptest.Window) {
	w.T.Helper()
	w.TapInPageMenu(i18n.T("schedule.move"))
	w.Fill(i18n.T("schedule.reason"), "Chủ tọa đi công tác")
	w.Fill(i18n.T("desk.place"), "Hội trường")
	w.Fill(i18n.T("desk.date"), "30/11/2026")
}

func TestRescheduleWarnsOfConflictAndShowsWhoHasAnOldInvitation(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		bookHall(r)
		shareAsText(r, apptest.Reporter)
		w := r.OpenDesk(agendascreen.TabAgenda, apptest.Mouse)

		moveIntoBookedHall(w)
		warning := i18n.T("schedule.same_place", "Hội trường")
		w.ExpectText(warning)

		w.Fill(i18n.T("desk.date"), "20/11/2026")
		w.Tap(i18n.T("schedule.move_submit"))
		w.ExpectText(i18n.T("schedule.in_past"))
		w.ExpectNoText(warning)

		w.Fill(i18n.T("desk.date"), "01/12/2026")
		w.Tap(i18n.T("schedule.move_submit"))
		s := r.State()
		got := []string{s.Place, i18n.FormatTimeRange(s.Starts, s.Ends), s.Rescheduled.Reason}
		apptest.ExpectEqual(r, "the schedule", got, []string{"Hội trường", "08:00 - 11:00 · Thứ Ba, 01/12/2026", "Chủ tọa đi công tác"})
		w.ExpectText(i18n.N("emails.old_count", 1), i18n.T("emails.kind.old"))
	})
}

func TestRescheduleFormKeepsItsLayoutAndTheDuration(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		w := r.OpenDesk(agendascreen.TabAgenda, apptest.Mouse)
		w.TapInPageMenu(i18n.T("schedule.move"))
		datePosition := func() fyne.Position {
			return fyne.CurrentApp().Driver().AbsolutePositionForObject(w.Field(i18n.T("desk.date")))
		}

		before := datePosition()
		w.Tap(i18n.T("schedule.reason_chair"))
		apptest.ExpectEqual(r, "the reason", w.Field(i18n.T("schedule.reason")).Text(), i18n.T("schedule.reason_chair"))
		apptest.ExpectEqual(r, "the position of the date", datePosition(), before)

		w.Fill(i18n.T("desk.from"), "14h")
		apptest.ExpectEqual(r, "the proposed end", w.Field(i18n.T("desk.to")).Text(), "17:00")

		w.Fill(i18n.T("desk.to"), "16:00")
		w.Fill(i18n.T("desk.from"), "13h30")
		apptest.ExpectEqual(r, "the typed end", w.Field(i18n.T("desk.to")).Text(), "16:00")
	})
}

// publishWithoutMail publishes the sample meeting in a room without a mail server. The invitation was shared as text.
func publishWithoutMail(r *apptest.Room) {
	r.T.Helper()
	r.Stop()
	r.WithoutMail = true
	r.Start()

	r.PublishMeeting()
	shareAsText(r, "")
}

func TestCancelNeedsReasonAndConfirmationAndShowsWhoWasNotTold(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		publishWithoutMail(r)
		w := r.OpenDesk(agendascreen.TabAgenda, apptest.Mouse)
		w.TapInPageMenu(i18n.T("schedule.cancel"))
		w.Tap(i18n.T("schedule.cancel"))
		w.ExpectText(i18n.T("desk.needed"))
		cancel := func() {
			w.Tap(i18n.T("schedule.cancel"))
			w.Tap(i18n.T("schedule.cancel_submit"))
		}

		w.Fill(i18n.T("schedule.reason"), "Bão")
		r.Disconnect()
		cancel()
		w.ExpectText(i18n.Refusal("network"))

		r.Reconnect()
		cancel()
		apptest.ExpectEqual(r, "the reason", r.State().Cancelled.Reason, "Bão")
		w.ExpectText(i18n.T("emails.cancel_unknown"))
		w.ExpectNoText(apptest.NextStep("")) // e-mail is not offered

		w.Tap("Lê Thu Hà")
		w.Tap(i18n.T("emails.copy_one"))
		for _, p := range apptest.Fetch(r, apptest.Secretary, protocol.ListInvitations.At(apptest.MeetingID)).People {
			apptest.ExpectEqual(r, "whether "+p.Name+" was told", !p.Outdated, p.Person == apptest.Reporter)
		}

		w.Tap(i18n.T("emails.copy"))
		w.ExpectNoText(i18n.T("emails.cancel_unknown"))
	})
}

func TestLayoutsOfRescheduling(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		bookHall(r)
		w := r.Open(apptest.Secretary)
		w.CheckLayouts("reschedule", func() {
			w.GoToTab(agendascreen.TabAgenda)
			moveIntoBookedHall(w)
		})
	})
}

func TestMeetingThatWasMovedWarnsOfItsChair(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		bookHall(r)
		r.Do(apptest.Secretary,
			meeting.Reschedule{Place: "Phòng họp A", Starts: nextMonday.AddDate(0, 0, 3), Reason: "Bão"},
			meeting.Reschedule{Place: "Phòng họp A", Starts: nextMonday, Ends: nextMonday.Add(time.Hour), Reason: "Họp sớm"},
		)

		w := r.OpenDesk(agendascreen.TabAgenda)
		w.ExpectText(i18n.T("schedule.same_chair", "Đỗ Khắc Tường"))
		w.CheckLayouts("conflict", func() { w.GoToTab(agendascreen.TabAgenda) })
	})
}

func TestLayoutsOfCancelling(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		publishWithoutMail(r)
		w := r.Open(apptest.Secretary, apptest.LargeText)
		open := func() {
			w.GoToTab(agendascreen.TabAgenda)
			w.TapInPageMenu(i18n.T("schedule.cancel"))
		}
		open()
		w.ExpectSnapshot("cancel-200")

		w = r.Open(apptest.Secretary)
		w.CheckLayouts("cancel", open)

		r.Do(apptest.Secretary, meeting.Cancel{Reason: "Tập trung ứng phó bão số 9"})
		w.CheckLayouts("cancelled", func() { w.GoToTab(agendascreen.TabAgenda) })
		w.CheckLayouts("cancelled-notify", func() { w.GoToTab(agendascreen.TabInvitation) })
	})
}
