package editor

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

var openTaskStats = []task.Stats{
	{Unit: "Sở Tài chính", Month: "2026-10", CompletedOnTimeCount: 4, OpenCount: 3, OverdueCount: 2},
	{Unit: "Sở Xây dựng", Month: "2026-11", CompletedLateCount: 1, OpenCount: 2},
}

func offerTaskReview(b harness) {
	b.Fake.TaskStats = openTaskStats
	b.UI.taskReview.statsFetched = false
	b.Host.Refresh()
}

// The first tap on the button adds an agenda item that lists the open tasks. The next tap updates that list. Taps are
// ignored while a request to the server is in progress.
func TestAddTaskReviewToAgenda(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		label := i18n.N("desk.review", 7)
		if b.ShowsText(i18n.N("desk.review", 0)) {
			t.Error("the review is offered without open tasks")
		}

		offerTaskReview(b)
		b.PressButton(label)
		b.PressButton(label) // the list is still being fetched
		b.AssertCalls("review tasks in m")
		b.Fake.PendingCallbacks[0](nil)
		if b.UI.Meeting.SelectedItemID != "review" || !b.ShowsText(i18n.T("desk.did_add", task.TaskReviewItemTitle)) {
			t.Errorf("%s is selected, or the undo notice is missing", b.UI.Meeting.SelectedItemID)
		}

		b.PressButton(i18n.T("common.undo"))
		b.PressButton(i18n.T("common.redo"))
		b.PressButton(i18n.T("desk.review_again"))

		b.AssertCalls(
			"review tasks in m",
			meeting.RemoveItem{ID: "review"},
			meeting.RestoreItem{ID: "review", Before: "i1"},
			"review tasks in m",
		)

		b.Fake.PendingCallbacks[1](nil)
		if !b.ShowsText(i18n.T("desk.did_replace", task.TaskReviewItemTitle)) {
			t.Error("no notice about the updated list")
		}
	})
}

func TestRefusedTaskReviewCanBeRetried(t *testing.T) {
	suite.Run(t, desktest.EmptyMeetingView(), func(b harness) {
		offerTaskReview(b)
		b.PressButton(i18n.N("desk.review", 7))
		b.Fake.PendingCallbacks[0](device.NewError("network"))
		if !b.ShowsText(i18n.Refusal("network")) {
			t.Error("the refusal is not shown")
		}
		b.PressButton(i18n.N("desk.review", 7))
		b.AssertCalls("review tasks in m", "review tasks in m")
	})
}
