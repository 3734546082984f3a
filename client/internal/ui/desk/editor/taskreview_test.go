package editor_test

import (
	"testing"
	"testing/synctest"

	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// offerTaskReview assigns two tasks in an earlier meeting, and makes the window count them again.
func offerTaskReview(r *apptest.Room) {
	r.T.Helper()
	r.HoldOtherMeeting("earlier", meeting.Description{Title: "Phiên họp tháng 10"})
	for _, id := range []task.ID{"a", "b"} {
		r.DoTask(apptest.Secretary, task.Assign{
			Ref:         task.Ref{Task: id},
			Description: "Báo cáo tiến độ",
			Due:         "2026-12-31",
			Assignee:    task.Party{Person: apptest.Member},
			Source:      task.Source{Meeting: "earlier"},
		})
	}

	r.Disconnect()
	r.Reconnect()
}

func TestTaskReviewIsAddedOnceAndThenUpdated(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		w.ExpectNoText(i18n.N("desk.review", 0))
		offerTaskReview(r)

		r.Stall()
		w.Tap(i18n.N("desk.review", 2))
		w.Tap(i18n.N("desk.review", 2)) // the list is still being fetched
		r.Reconnect()
		expectAgenda(r, task.TaskReviewItemTitle, report, budget, personnel, digitalPlan)
		w.ExpectText(i18n.T("desk.did_add", task.TaskReviewItemTitle))
		if _, row := w.TableRow(task.TaskReviewItemTitle); !row.Highlighted {
			r.T.Error("the new item is not selected")
		}

		w.Tap(i18n.T("common.undo"))
		expectAgenda(r, report, budget, personnel, digitalPlan)
		w.Tap(i18n.T("common.redo"))

		w.Tap(i18n.T("desk.review_again"))
		w.ExpectText(i18n.T("desk.did_replace", task.TaskReviewItemTitle))
		expectAgenda(r, task.TaskReviewItemTitle, report, budget, personnel, digitalPlan)
		state := r.State()
		apptest.ExpectEqual(r, "the number of lists", len(state.Contents[state.Agenda[0]].Documents), 1)
	})
}

func TestTaskReviewIsRedoneIfTheAgendaShowedItBeforeTheResultArrived(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		offerTaskReview(r)
		w.Act(func() {
			test.Tap(w.Button(i18n.N("desk.review", 2)))
			synctest.Wait() // the item is added, and the result waits for the main goroutine
			w.Shell.Refresh()
			w.ExpectText(task.TaskReviewItemTitle)
		})

		w.Tap(i18n.T("common.undo"))
		w.Tap(i18n.T("common.redo"))
		expectAgenda(r, task.TaskReviewItemTitle, report, budget, personnel, digitalPlan)
	})
}

func TestFailedTaskReviewCanBeRetried(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		offerTaskReview(r)
		r.Stall()
		w.Tap(i18n.N("desk.review", 2))
		r.Disconnect()
		w.ExpectText(i18n.Refusal("network"))

		r.Reconnect()
		w.Tap(i18n.N("desk.review", 2))
		expectAgenda(r, task.TaskReviewItemTitle, report, budget, personnel, digitalPlan)
	})
}
