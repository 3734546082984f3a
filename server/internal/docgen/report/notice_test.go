package report

import (
	"testing"

	"phonghop/shared/domain/task"
)

func TestNoticeRepeatsATaskOnlyIfItAddsSomething(t *testing.T) {
	const order = "Giao Sở Tài chính lập danh mục, xong trước ngày 25/01/2027."
	finance, building := task.Party{Name: "Nguyễn Hữu Trạch", Unit: "Sở Tài chính"}, task.Party{Name: "Lê Bá Khoát", Unit: "Sở Xây dựng"}
	for name, c := range map[string]struct {
		task task.Task
		want bool
	}{
		"the same":          {task.Task{Description: order, Assignee: finance, Due: "2027-01-25"}, true},
		"another due date":  {task.Task{Description: order, Assignee: finance, Due: "2027-02-25"}, false},
		"another assignee":  {task.Task{Description: order, Assignee: building}, false},
		"an unnamed helper": {task.Task{Description: order, Assignee: finance, Helpers: []task.Party{building}}, false},
		"another text":      {task.Task{Description: "Giao Sở Tài chính báo cáo", Assignee: finance}, false},
	} {
		if got := isStatedIn("Thống nhất.\n"+order, c.task); got != c.want {
			t.Errorf("%s: stated in the conclusion: %t", name, got)
		}
	}
}
