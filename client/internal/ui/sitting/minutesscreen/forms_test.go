package minutesscreen_test

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

var minutesRef = meeting.OfficialRef{Type: official.Minutes}

// recordVote enters a show of hands with one click, and then the keyboard.
func recordVote(w *apptest.Window, question string, counts ...string) {
	w.T.Helper()
	w.Tap(i18n.T("proceedings.vote"))
	if w.Shows(i18n.T("proceedings.other_vote")) {
		w.Tap(i18n.T("proceedings.other_vote"))
	}
	typeText(w, question)
	pressKey(w, fyne.KeyReturn)
	fillCounts(w, counts...)
	pressKey(w, fyne.KeyReturn)
}

func fillCounts(w *apptest.Window, counts ...string) {
	for i, field := range apptest.FindAll[*input.TextField](w)[:len(counts)] {
		w.Act(func() { field.SetText(counts[i]) })
	}
}

func TestPastMeetingOfThreeItemsTakesFewClicks(t *testing.T) {
	const maxClicks = 15
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Secretary, desk...)
		clicks := 0
		click := func(do func()) {
			clicks++
			do()
		}
		fill := func(key, text string) { w.Fill(i18n.T(key), text) } // Tab leads from field to field

		day := time.Now().AddDate(0, 0, -3)
		click(func() { w.OpenPlace(shell.PlaceMeetings) })
		click(func() { w.Tap(i18n.T("past.heading")) })
		fill("past.title", "Họp dân thôn Nà Pài")
		fill("proceedings.date", form.FormatDate(day))
		fill("proceedings.chair", "do khac tuong")
		fill("past.attendees", "1. Ông Lò Văn Pản, Trưởng thôn\n2. Bà Vi Thị Sen\n3. Lê Thu Hà\n4. Lò Văn Pản")
		fill("proceedings.unnamed", "40")
		fill("past.items", "1. Làm đường\n2. Nước sạch\n3. Quỹ thôn")
		uitest.SaveScreenshot(t, "past-meeting", w.Canvas)
		click(func() { w.Tap(i18n.T("desk.step_record")) })

		for i, title := range []string{"1. Làm đường", "2. Nước sạch", "3. Quỹ thôn"} {
			if i > 0 {
				click(func() { clickName(w, title) })
			}
			click(func() { clickName(w, "Lò Văn Pản") })
			typeText(w, "Đề nghị. ")
			mention(w, "sen")
			typeText(w, "Nhất trí.")
			if i == 2 {
				click(func() { recordVote(w, "Thu mỗi hộ 50.000 đồng", "41", "1", "2") })
			}
			click(func() { w.Tap(i18n.T("conclusion.title")) })
			typeText(w, "Thống nhất.")
		}

		r.Wait(timeToSave)
		uitest.SaveScreenshot(t, "past-proceedings", w.Canvas)
		if clicks > maxClicks {
			t.Errorf("it took %d clicks", clicks)
		}

		s := r.StateOf(w.MeetingPage().MeetingID)
		apptest.ExpectEqual(r, "the day", form.FormatDate(s.Sittings[0].Started), form.FormatDate(day))
		apptest.ExpectEqual(r, "the time in lists", i18n.FormatTimeRange(s.Starts, s.Ends), i18n.FormatDate(day))
		apptest.ExpectEqual(r, "the chair", s.Presiding, meeting.PersonID(apptest.Chair))
		apptest.ExpectEqual(r, "the number of participants", len(s.People), 5)
		apptest.ExpectEqual(r, "the review", s.Review(minutesRef, roster.State{}), []meeting.Problem{{Kind: meeting.NoTimes, Sitting: 1}})
		apptest.ExpectEqual(r, "the verdict", s.Contents[s.Agenda[2]].Votes[0].Result.Verdict, poll.Passed)
		for _, id := range s.Agenda {
			apptest.ExpectEqual(r, "the turns", turnsOf(s, id), []string{"Lò Văn Pản: Đề nghị.", "Vi Thị Sen: Nhất trí."})
		}
	})
}

func TestSecretaryCannotWriteHerselfUpAsTheChair(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Secretary, desk...)
		w.Go(route.PastMeeting{})
		w.Fill(i18n.T("past.title"), "Họp")
		w.Fill(i18n.T("proceedings.date"), form.FormatDate(time.Now().AddDate(0, 0, -1)))
		w.Fill(i18n.T("proceedings.chair"), "Trần Thu Vân")
		w.Tap(i18n.T("desk.step_record"))
		w.ExpectText(i18n.Refusal("chair_is_secretary"))
		w.CheckCurrentLayout("past meeting")
	})
}

func TestAttendanceNeedsAReasonOnlyIfAResultRestsOnIt(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		r.Do(apptest.Secretary, meeting.CorrectAttendance{Sitting: 1, Person: apptest.Member, As: attendance.Present})
		w := openTab(r)
		markAbsent := func(who meeting.PersonID) {
			w.Go(route.RecordedAttendance{Meeting: apptest.MeetingID, Person: who})
			w.Tap(i18n.T("attendance.absent"))
			w.Tap(i18n.T("common.save"))
		}

		markAbsent(apptest.ViceChair)
		apptest.ExpectEqual(r, "the attendance", r.State().AttendanceAt(1)[apptest.ViceChair].Attended, false)

		r.Wait(time.Minute)
		recordVote(w, "Thông qua", "2", "0", "0")
		markAbsent(apptest.Member)
		w.Fill(i18n.T("proceedings.correction_reason"), "Ghi nhầm")
		w.Tap(i18n.T("common.save"))
		w.ExpectText(i18n.Refusal(string(meeting.NeedsConsent)))
		w.CheckCurrentLayout("correction")

		w.Tap(i18n.T("proceedings.has_consented", chairName))
		w.Tap(i18n.T("common.save"))
		apptest.ExpectEqual(r, "the attendance", r.State().AttendanceAt(1)[apptest.Member].Attended, false)
	})
}

func TestReviewLeadsToEachRemedy(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		r.Wait(time.Minute)
		r.Do(apptest.Secretary,
			meeting.CorrectAttendance{Sitting: 1, Person: apptest.Member, As: attendance.Absent},
			meeting.WriteNote{Item: item, Note: "a", Placement: meeting.Placement{Speaker: apptest.Member}, Text: "Nhất trí."},
			meeting.WriteNote{Item: apptest.ReportItem, Note: "b", Text: "Cần làm rõ."},
		)
		r.Do(apptest.Chair, meeting.Close{})
		kinds := func() (out []meeting.ProblemKind) {
			for _, p := range r.State().Review(minutesRef, roster.State{}) {
				out = append(out, p.Kind)
			}
			return out
		}

		isSubmitted := false
		w := openTab(r)
		w.Go(route.Review{Meeting: apptest.MeetingID, Ref: minutesRef, OnSubmit: func() { isSubmitted = true }})
		uitest.SaveScreenshot(t, "review", w.Canvas)
		apptest.ExpectEqual(r, "whether it can be submitted", w.Button(i18n.T("issuing.submit_anyway")).Enabled(), false)
		w.CheckCurrentLayout("review")

		w.Tap(i18n.T("record_review.present_from_start"))
		apptest.ExpectEqual(r, "an absent speaker", slices.Contains(kinds(), meeting.AbsentSpeaker), false)
		w.Tap(i18n.T("issuing.submit_anyway"))
		apptest.ExpectEqual(r, "whether it was submitted", isSubmitted, true)

		w.Go(route.Review{Meeting: apptest.MeetingID, Ref: minutesRef})
		w.Tap(i18n.T("record_review.show"))
		clickName(w, viceName)
		expectTurns(r, apptest.ReportItem, viceName+": Cần làm rõ.")
	})
}

func TestEveryProblemHasASentence(t *testing.T) {
	for _, kind := range []meeting.ProblemKind{
		meeting.OpenObjection, meeting.AbsentSpeaker, meeting.TextConflict, meeting.NoTimes, meeting.LongSitting, meeting.NoAttendance,
		meeting.LateByTap, meeting.ItemNotConsidered, meeting.ItemUnfinished, meeting.NoConclusion, meeting.OnlyConclusion,
		meeting.NoSpeaker, meeting.SpeechWithoutWords, meeting.VoteNotCounted, meeting.RollDiffers, meeting.FormerChair,
		meeting.AdoptedButDropped, meeting.TurnAfterSitting,
	} {
		if key := "record_review.problem." + string(kind); i18n.T(key) == key {
			t.Errorf("%s has no translation", key)
		}
	}
}
