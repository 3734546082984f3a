package task_test

import (
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

func TestTaskIsOutdatedUntilItIsConfirmed(t *testing.T) {
	revisions := []meeting.Conclusion{
		{Text: "1. Sửa cầu, kinh phí 200 triệu.\n2. Lập dự toán.\n3. Báo cáo."},
		{Text: "1. Lập  dự toán;\n2. Sửa cầu, kinh phí 150 triệu.\n3. Báo cáo.\n- Xong trước 9/1."},
	}
	for description, want := range map[string]bool{
		"Sửa cầu, kinh phí 200 triệu.": true, "Cầu (200 triệu)": true, "Báo cáo.": true, "Lập dự toán.": false,
		"Sửa cầu, kinh phí 150 triệu.": true, // edited by hand, so its deadline may be the old one
	} {
		ref := task.Ref{Task: "t"}
		chair := task.Actor{Person: "chair"}
		assigned := task.Event{By: "chair", Body: task.Assigned{
			Ref:         ref,
			Description: description,
			Assigner:    task.Party{Person: "chair"},
			Assignee:    task.Party{Person: "nam"},
			Source:      task.Source{Meeting: "m", Item: "i", Conclusion: 1},
		}}

		list := task.Apply(task.List{}, assigned)
		if x, _ := list.Task("t"); x.IsOutdated(revisions) != want {
			t.Errorf("%q: want outdated = %t", description, want)
		}

		for _, c := range []task.Command{
			task.Amend{Ref: ref, Description: description, Conclusion: 2},
			task.Withdraw{Ref: ref, Text: "Bỏ"},
		} {
			events, err := task.Decide(list, chair, c, assigned.At)
			if x, _ := task.Apply(list, events...).Task("t"); err != nil || x.IsOutdated(revisions) {
				t.Errorf("%q is outdated after %s (%v)", description, c.Kind(), err)
			}
		}
	}
}
