package minutesscreen_test

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// openTabAfterOpening shows the proceedings of a sitting in which nothing has begun, so that its opening can be undone.
func openTabAfterOpening(r *apptest.Room) *apptest.Window {
	r.T.Helper()
	r.PublishMeeting()
	for _, who := range []meeting.PersonID{apptest.Chair, apptest.ViceChair, apptest.Member} {
		r.Do(who, meeting.RecordPresence{As: attendance.Present})
	}
	r.Do(apptest.Chair, meeting.OpenSitting{})
	return openTab(r)
}

func undoOpening(r *apptest.Room) {
	r.T.Helper()
	r.Do(apptest.Chair, meeting.EndSitting{Undo: true})
	apptest.ExpectEqual(r, "the number of sittings", len(r.State().Sittings), 0)
}

func TestQuestionOfAVoteIsRefusedAfterTheOpeningIsUndone(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openTabAfterOpening(r)
		w.Tap(i18n.T("proceedings.vote"))
		typeText(w, "Thông qua")
		undoOpening(r)

		pressKey(w, fyne.KeyReturn)
		w.ExpectText(i18n.Refusal(string(meeting.NotFound)))
		apptest.ExpectEqual(r, "the question", w.Field(i18n.T("proceedings.question")).Text(), "Thông qua")
	})
}

func TestCountLeavesNoVoteAfterTheOpeningIsUndone(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openTabAfterOpening(r)
		w.Tap(i18n.T("proceedings.vote"))
		typeText(w, "Thông qua")
		pressKey(w, fyne.KeyReturn)
		fillCounts(w, "3", "0", "0")
		undoOpening(r)

		pressKey(w, fyne.KeyReturn)
		w.ExpectText(i18n.Refusal(string(meeting.NotFound)))
		apptest.ExpectEqual(r, "the number of votes", len(r.State().Contents[apptest.ReportItem].Votes), 0)
	})
}

func TestSpeakerIsAddedWithoutAttendanceAfterTheOpeningIsUndone(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openTabAfterOpening(r)
		held := r.State().RecordOfSitting(1)
		held.Unnamed = 40
		r.Do(apptest.Secretary, meeting.RecordSitting{SittingRecorded: held})
		mention(w, villagerName)
		w.ExpectText(i18n.T("proceedings.was_unnamed"))
		undoOpening(r)

		pressKey(w, fyne.KeyReturn)
		typeText(w, "Xin hỗ trợ xi măng.")
		expectTurns(r, apptest.ReportItem, villagerName+": Xin hỗ trợ xi măng.")
		apptest.ExpectEqual(r, "the number of sittings", len(r.State().Sittings), 0)
	})
}

func TestAttendanceIsRefusedAfterTheOpeningIsUndone(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openTabAfterOpening(r)
		w.Go(route.RecordedAttendance{Meeting: apptest.MeetingID})
		w.PressCell(reporterName, 0)
		undoOpening(r)

		w.Tap(i18n.T("common.save"))
		w.ExpectText(i18n.Refusal(string(meeting.NotFound)))
		apptest.ExpectEqual(r, "the reporter's presence", r.State().IsPresent(apptest.Reporter), false)
	})
}

func TestOpenMenuRecordsTheSittingAnewAfterTheOpeningIsUndone(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openTabAfterOpening(r)
		clickName(w, viceName)
		typeText(w, "Một.")
		r.Wait(time.Minute)
		press(w, fyne.KeyM, fyne.KeyModifierShortcutDefault)
		undoOpening(r)

		w.Tap(i18n.T("proceedings.end_sitting"))
		w.Tap(i18n.T("common.save"))
		s := r.State()
		apptest.ExpectEqual(r, "the phase", s.Phase, meeting.Closed)
		apptest.ExpectEqual(r, "the opening", s.Sittings[0].Started, s.Secretariat[apptest.ReportItem].Notes[0].At)
	})
}
