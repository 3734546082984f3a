package deskscreen

import (
	"slices"
	"testing"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/session"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/task"
)

// TaskStatistics are those of meetings of this kind.
func (r *room) TaskStatistics(look session.TaskFilter, done func([]task.Stats, string)) {
	if !look.Review || look.Kind != r.view.Form.Kind {
		done(nil, "")
		return
	}
	done(r.tasks, "")
}

// AddTaskReviewItem adds the item when the server says so.
func (r *room) AddTaskReviewItem(id string, done func(meeting.ItemID, string)) {
	r.later(taken(func(code string) { done("review", code) }, func() {
		if r.view.Items[0].ID != "review" {
			r.view.Items = slices.Concat([]agenda.ItemRow{item("review", "1", task.ReviewTitle, "", 0)}, r.view.Items)
		}
	}), "review tasks in %s", id)
}

var someOpen = []task.Stats{{Unit: "Sở Tài chính", Month: "2026-10", InTime: 4, Open: 3, Overdue: 2}, {Unit: "Sở Xây dựng", Month: "2026-11", Late: 1, Open: 2}}

func reviewOffered(s *Screen) {
	s.actions.(*room).tasks, s.desk.review.asked = someOpen, false
	s.Refresh()
}

// One tap puts the open tasks on the agenda, the next one renews their list; no tap is done twice.
func TestEarlierConclusionsComeOntoTheAgenda(t *testing.T) {
	on(t, "m", draft(), func(b bench) {
		label := words.N("desk.review", 7)
		if b.says(words.N("desk.review", 0)) {
			t.Error("a room without tasks offers them")
		}
		reviewOffered(b.s)
		b.press(label)
		b.press(label) // the list is still being fetched
		b.want("review tasks in m")
		b.r.done[0]("")
		if b.s.desk.selected != "review" || !b.says(words.T("desk.did_add", task.ReviewTitle)) {
			t.Errorf("%s is chosen, and nothing says what was done", b.s.desk.selected)
		}
		b.press(words.T("common.undo"))
		b.press(words.T("common.redo"))
		b.press(words.T("desk.review_again"))
		b.want("review tasks in m", "remove review", `restore review before "i1"`, "review tasks in m")
		b.r.done[1]("")
		if !b.says(words.T("desk.did_replace", task.ReviewTitle)) {
			t.Error("nothing says that the list was renewed")
		}
	})
}

// What is refused is told, and can be tried again.
func TestARefusedReviewIsTold(t *testing.T) {
	on(t, "m", bare(), func(b bench) {
		reviewOffered(b.s)
		b.press(words.N("desk.review", 7))
		b.r.done[0]("network")
		if !b.says(words.Refusal("network")) {
			t.Error("nothing says why there is no list")
		}
		b.press(words.N("desk.review", 7))
		b.want("review tasks in m", "review tasks in m")
	})
}
