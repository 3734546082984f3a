package officialscreen_test

import (
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

func openCorrections(w *apptest.Window) {
	w.Go(minutesRoute)
	choose(w, "correct.title")
}

func openAttendanceForm(w *apptest.Window) {
	openCorrections(w)
	w.Tap("Lưu Thị Hoài Ngân")
}

func openSpeakerForm(w *apptest.Window) {
	openCorrections(w)
	press(w, "correct.speakers")
	w.Tap(spokenNote)
}

// holdTwoSittings closes a meeting whose first sitting ends after midnight. The ViceChair arrives at 22:17:30 and votes, and the
// Guest's attendance has been corrected.
func holdTwoSittings(r *apptest.Room) {
	r.AdvanceClock(14 * time.Hour)
	r.PublishWithoutDocuments()
	others := []meeting.PersonID{apptest.Chair, apptest.Reporter, apptest.Member, apptest.Secretary}
	r.Do(apptest.Chair, meeting.OpenSitting{}, meeting.SetItemState{Item: apptest.BudgetItem, To: meeting.Running})
	r.Do(apptest.Secretary, meeting.RecordPresence{People: others, As: attendance.Present})

	r.Wait(17*time.Minute + 30*time.Second)
	r.Do(apptest.ViceChair, meeting.RecordPresence{As: attendance.Present})
	r.Do(apptest.Secretary, meeting.TakeNote{Item: apptest.BudgetItem, Note: "note", Text: spokenNote})
	holdVote(r)

	r.AdvanceClock(132*time.Minute + 30*time.Second)
	r.Do(apptest.Chair, meeting.EndSitting{})
	r.AdvanceClock(450 * time.Minute)
	r.Do(apptest.Chair, meeting.OpenSitting{})
	r.AdvanceClock(time.Hour)
	r.Do(apptest.Chair, meeting.Close{})
	r.Do(apptest.Secretary, meeting.CorrectAttendance{
		Sitting: 1,
		Person:  apptest.Guest,
		As:      attendance.Absent,
		Excuse:  "Đi công tác",
		Reason:  "Điểm danh nhầm",
	})
}

func TestCorrectAttendanceFromEditor(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		holdTwoSittings(r)
		w := r.Open(apptest.Secretary, wholeText)
		openCorrections(w)
		w.ExpectText("Đi công tác", i18n.T("correct.done_by", "Trần Thu Vân", "24/11/2026", "Điểm danh nhầm"))

		w.Tap("Lưu Thị Hoài Ngân")
		press(w, "attendance.absent")
		w.Fill(i18n.T("correct.excuse"), "Ốm")
		w.Fill(i18n.T("correct.reason"), "Nhầm")
		press(w, "correct.save")
		w.ExpectText(i18n.Refusal(string(meeting.PersonVoted)))

		press(w, "attendance.present")
		w.Fill(i18n.T("correct.to"), "0:10")
		press(w, "correct.save")

		attendees := w.Controller.Minutes.Corrections(apptest.MeetingID, 1).Attendees
		arrived := time.Date(2026, 11, 23, 22, 17, 30, 0, time.Local)
		left := time.Date(2026, 11, 24, 0, 10, 0, 0, time.Local)
		if got := attendees[1].Spans; len(got) != 1 || !got[0].From.Equal(arrived) || !got[0].To.Equal(left) {
			r.T.Errorf("%s attended %v", attendees[1].Name, got)
		}

		w.Back()
		w.ExpectText("về lúc 00 giờ 10")
	})
}

func TestCorrectSpeakerFromEditor(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r)
		w := r.Open(apptest.Secretary)
		openSpeakerForm(w)
		w.Fill(i18n.T("correct.reason"), "Nhầm")
		w.Choose(i18n.T("correct.speakers"), "Phạm Văn Bình")
		press(w, "correct.save")

		w.ExpectText(i18n.T("correct.done_by", "Trần Thu Vân", "23/11/2026", "Nhầm"))
		if got := findPassage(r, spokenNote).Text; !strings.Contains(got, "Phạm Văn Bình") {
			r.T.Errorf("the minutes say %q", got)
		}
	})
}

func TestCorrectionLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		holdTwoSittings(r)
		blankPreview(r)
		w := r.Open(apptest.Secretary, apptest.Phone)
		openAttendanceForm(w)
		w.ExpectSnapshot("corrections-attendance-phone")

		w.CheckLayouts("corrections", func() { openCorrections(w) })
		w.CheckLayouts("corrections-attendance", func() { openAttendanceForm(w) })
		w.CheckLayouts("corrections-speaker", func() { openSpeakerForm(w) })
	})
}
