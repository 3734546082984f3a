package chairscreen_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func TestItemPageStartsSuspendsAndEndsItsItem(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSitting(r)
		w := r.Open(apptest.Chair)

		openItem(w, budgetTitle)
		tap(w, "chair.suspend_item")
		expectItem(r, item, meeting.Suspended)

		openItem(w, nextTitle)
		w.Tap(i18n.T("chair.start_item", 3))
		expectItem(r, nextItem, meeting.Running)

		openItem(w, nextTitle)
		w.Tap(i18n.T("chair.end_item", 3))
		expectItem(r, nextItem, meeting.Done)

		openItem(w, reportTitle)
		w.Tap("Báo cáo kinh tế - xã hội")
		w.ExpectText("1/2")
	})
}

func TestItemPageClosesOnBackOrWithItsItem(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.DraftMeeting() // a published item cannot be removed, and only a secretary sees a draft
		both := meeting.Participant{Person: apptest.Secretary, Roles: []meeting.Role{meeting.Chair, meeting.Secretary}}
		r.Do(apptest.Secretary, meeting.SetParticipant{Participant: both})
		w := r.Open(apptest.Secretary)
		w.Go(route.Meeting{ID: apptest.MeetingID})
		w.Go(console)
		w.ExpectText(i18n.T("chair.not_published"))

		pages := w.PageCount()
		expectConsole := func() {
			r.T.Helper()
			if w.PageCount() != pages || !w.Shows(i18n.T("common.more")) {
				r.T.Fatalf("%d pages are open instead of %d: %q", w.PageCount(), pages, w.Texts())
			}
		}

		openItem(w, reportTitle)
		w.Back()
		expectConsole()

		openItem(w, reportTitle)
		r.Do(apptest.Secretary, meeting.RemoveItem{ID: apptest.ReportItem})
		expectConsole()
	})
}

func TestTypedReasonAndScriptAreKeptWhenTheCommandIsRefused(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSitting(r)
		w := r.Open(apptest.Chair)
		expectRefusal := func(key string) *input.TextField {
			r.T.Helper()
			const text = "Mời \xff" // not UTF-8
			field := apptest.FindAll[*input.TextField](w)[0]
			field.SetText(text)
			tap(w, key)
			w.ExpectText(i18n.Refusal(string(meeting.Invalid)))
			if got := apptest.FindAll[*input.TextField](w); len(got) != 1 || got[0].Text() != text {
				r.T.Fatalf("the text is lost: %q", w.Texts())
			}
			return field
		}

		openItem(w, nextTitle)
		tap(w, "common.more_actions", "chair.withdraw", "chair.withdraw")
		w.ExpectText(i18n.T("chair.reason_needed"))

		reason := expectRefusal("chair.withdraw")
		reason.SetText("cơ quan trình xin rút")
		w.Canvas.Focus(reason.Focusable())
		w.PressKey(fyne.KeyReturn)
		expectItem(r, nextItem, meeting.Withdrawn)

		openItem(w, nextTitle)
		w.ExpectText("cơ quan trình xin rút")
		tap(w, "chair.hold_after_all")
		expectItem(r, nextItem, meeting.Waiting)

		const script = "Mời Sở Tài chính trình bày trong 10 phút."
		openItem(w, budgetTitle)
		tap(w, "script.write")
		expectRefusal("common.save").SetText(script)
		tap(w, "common.save")
		w.Back()
		tap(w, "script.title")
		w.ExpectText(script)
	})
}

func TestEveryWayOfLeavingAnItemAsksOnce(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSitting(r)
		w := r.Open(apptest.Chair)
		leave := func(label string, id meeting.ItemID, want meeting.ItemState) {
			r.T.Helper()
			w.Tap(label)
			w.ExpectText(i18n.T("waiting.in_item", r.State().ItemNumber(id)))
			expectItem(r, id, meeting.Running)

			for _, field := range apptest.FindAll[*input.TextField](w) {
				field.SetText("hết giờ")
			}
			w.Tap(label)
			expectItem(r, id, want)
		}
		restart := func() {
			r.T.Helper()
			r.Do(apptest.Chair, meeting.SetItemState{Item: item, To: meeting.Running, Previous: meeting.Suspended})
			askToSpeak(r, apptest.Member)
		}

		askToSpeak(r, apptest.Member)
		tap(w, "chair.next_short")
		w.ExpectText(i18n.T("waiting.in_item", 2))
		w.Tap(i18n.T("chair.next_item", 3))
		expectItem(r, item, meeting.Done)

		askToSpeak(r, apptest.ViceChair)
		tap(w, "common.more")
		leave(i18n.T("chair.undo"), nextItem, meeting.Suspended)

		for _, c := range []struct {
			title, menuKey, label string
			want                  meeting.ItemState
		}{
			{nextTitle, "", i18n.T("chair.start_item", 3), meeting.Suspended},
			{budgetTitle, "", i18n.T("chair.suspend_item"), meeting.Suspended},
			{budgetTitle, "", i18n.T("chair.end_item", 2), meeting.Done},
			{budgetTitle, "", i18n.T("chair.postpone"), meeting.Postponed},
			{budgetTitle, "common.more_actions", i18n.T("chair.withdraw"), meeting.Withdrawn},
		} {
			openItem(w, c.title)
			if c.menuKey != "" {
				tap(w, c.menuKey)
			}
			leave(c.label, item, c.want)
			restart()
		}

		tap(w, "common.more")
		leave(i18n.T("chair.end_sitting"), item, meeting.Suspended)
		expectPhase(r, meeting.Adjourned)

		r.Do(apptest.Chair, meeting.OpenSitting{})
		r.Do(apptest.Member, meeting.RecordPresence{As: attendance.Present})
		restart()
		tap(w, "common.more")
		leave(i18n.T("chair.close_meeting"), item, meeting.Done)
		expectPhase(r, meeting.Closed)
	})
}

func TestEndingTheLastItemAsksWhilePeopleWait(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSitting(r)
		withdrawLaterItems(r)
		r.Do(apptest.Member, meeting.RequestPresenter{Item: item})
		w := r.Open(apptest.Chair)

		w.Tap(i18n.T("chair.end_item", 2))
		w.ExpectText(i18n.T("waiting.in_item", 2))
		w.Tap(i18n.T("chair.end_item", 2))
		expectItem(r, item, meeting.Done)
	})
}

func TestDraftConclusionsCanBeOpenedOrSkipped(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSitting(r)
		r.Do(apptest.Secretary,
			meeting.RecordConclusion{Item: apptest.ReportItem, Text: "Ghi nhận báo cáo."},
			meeting.RecordConclusion{Item: item, Text: "Thống nhất dự toán."},
		)
		w := r.Open(apptest.Chair)

		tap(w, "chair.review")
		w.ExpectText("Thống nhất dự toán.")
		w.Back()

		w.Tap(i18n.T("chair.drafts_count", 2))
		w.Tap("1. Báo cáo tình hình kinh tế…")
		w.ExpectText("Ghi nhận báo cáo.")
		w.Back()

		tap(w, "chair.next_short")
		expectItem(r, nextItem, meeting.Running)
	})
}

func TestQuestionStillWaitsWhenNoItemRuns(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSitting(r)
		askReporter(r, apptest.Member, "Vì sao giải ngân chậm?")
		r.Do(apptest.Chair, meeting.SetItemState{Item: item, To: meeting.Done})
		w := r.Open(apptest.Chair)
		w.ExpectText(i18n.T("chair.start_for_questions", 3))

		withdrawLaterItems(r)
		w.ExpectText(i18n.T("chair.reopen_for_questions", 2))
	})
}

func TestChairIsLedBackToACountedVote(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSitting(r)
		prepareVote(r, true)
		r.Do(apptest.Chair,
			meeting.PoseVote{Item: item, Vote: "v1"},
			meeting.SetItemState{Item: nextItem, To: meeting.Running, Previous: meeting.Suspended},
		)
		w := r.Open(apptest.Chair)
		w.ExpectText(i18n.T("chair.counting_item", 2))

		tally := poll.ManualTally{Counts: []int{4, 0, 0}, Cast: 4, Chairman: -1}
		r.Do(apptest.Secretary, meeting.EnterManualTally{Item: item, Vote: "v1", Tally: tally})
		w.Tap(i18n.T("chair.counted_item", 2))
		w.Tap(i18n.T("chair.start_item", 2))
		expectItem(r, item, meeting.Running)
		expectItem(r, nextItem, meeting.Suspended)
	})
}
