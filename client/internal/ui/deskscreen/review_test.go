package deskscreen

import (
	"slices"
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// TaskStatistics returns statistics only for the meeting's own kind.
func (r *fakeActions) TaskStatistics(look session.TaskFilter, done func([]task.Stats, string)) {
	if !look.Review || look.Kind != r.view.Form.Kind {
		done(nil, "")
		return
	}
	done(r.tasks, "")
}

// AddTaskReviewItem adds the item when the test completes the request.
func (r *fakeActions) AddTaskReviewItem(id string, done func(meeting.ItemID, string)) {
	r.recordAsync(onSuccess(func(code string) { done("review", code) }, func() {
		if r.view.Items[0].ID != "review" {
			r.view.Items = slices.Concat([]agenda.ItemRow{testItem("review", "1", task.ReviewTitle, "", 0)}, r.view.Items)
		}
	}), "review tasks in %s", id)
}

var openTaskStats = []task.Stats{{Unit: "Sở Tài chính", Month: "2026-10", InTime: 4, Open: 3, Overdue: 2}, {Unit: "Sở Xây dựng", Month: "2026-11", Late: 1, Open: 2}}

func offerTaskReview(s *Screen) {
	s.actions.(*fakeActions).tasks, s.desk.review.fetched = openTaskStats, false
	s.Refresh()
}

// The first tap adds the open tasks and the next updates their list. Taps during a request are ignored.
func TestAddTaskReviewToAgenda(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		label := i18n.N("desk.review", 7)
		if b.showsText(i18n.N("desk.review", 0)) {
			t.Error("a room without tasks offers them")
		}
		offerTaskReview(b.s)
		b.press(label)
		b.press(label) // the list is still being fetched
		b.wantCalls("review tasks in m")
		b.r.pending[0]("")
		if b.s.desk.selected != "review" || !b.showsText(i18n.T("desk.did_add", task.ReviewTitle)) {
			t.Errorf("%s is chosen, and nothing says what was done", b.s.desk.selected)
		}
		b.press(i18n.T("common.undo"))
		b.press(i18n.T("common.redo"))
		b.press(i18n.T("desk.review_again"))
		b.wantCalls("review tasks in m", "remove review", `restore review before "i1"`, "review tasks in m")
		b.r.pending[1]("")
		if !b.showsText(i18n.T("desk.did_replace", task.ReviewTitle)) {
			t.Error("nothing says that the list was renewed")
		}
	})
}

func TestRefusedTaskReviewCanBeRetried(t *testing.T) {
	withDesk(t, "m", emptyView(), func(b harness) {
		offerTaskReview(b.s)
		b.press(i18n.N("desk.review", 7))
		b.r.pending[0]("network")
		if !b.showsText(i18n.Refusal("network")) {
			t.Error("nothing says why there is no list")
		}
		b.press(i18n.N("desk.review", 7))
		b.wantCalls("review tasks in m", "review tasks in m")
	})
}
