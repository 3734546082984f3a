package desktest

import (
	"slices"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// AddTaskReviewItem starts a fake request for the agenda item that reviews open tasks. The item is added only when the
// test completes the request.
func (r *Fake) AddTaskReviewItem(id string, done func(meeting.ItemID, error)) {
	r.recordAsync(applyOnSuccessBeforeDone(func(err error) { done("review", err) }, func() {
		if r.View.Items[0].ID != "review" {
			r.View.Items = slices.Concat([]agenda.ItemRow{SampleItem("review", "1", task.TaskReviewItemTitle, "", 0)}, r.View.Items)
		}
	}), "review tasks in %s", id)
}
