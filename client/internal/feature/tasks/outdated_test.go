package tasks

import (
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

func TestTaskIsOutdatedOnlyIfItsSentenceLeftTheConclusion(t *testing.T) {
	revisions := []meeting.Conclusion{{Text: "1. Sửa đường trong tháng 1.\n2. Lập dự toán."}, {Text: "1. Sửa đường trước 20/1.\n2. Lập  dự toán;"}}
	for text, want := range map[string]bool{"Sửa đường trong tháng 1.": true, "Lập dự toán.": false, "Việc khác": false} {
		if got := isOutdated(task.Task{Description: text}, revisions); got != want {
			t.Errorf("%q: got %t", text, got)
		}
		if isOutdated(task.Task{Description: text, State: task.Withdrawn}, revisions) {
			t.Errorf("%q is outdated after its withdrawal", text)
		}
	}
}

func TestTaskIsOutdatedUntilItsDueDateFollowsTheConclusion(t *testing.T) {
	revisions := []meeting.Conclusion{
		{Text: "Sửa đường trước 20/1.\nLập dự toán.\nBáo cáo trong tháng 1."},
		{Text: "Sửa đường trước 12/1.\nLập dự toán trước 9/1.\nBáo cáo trong tháng 1."},
	}
	for _, c := range []struct {
		text, due string
		want      bool
	}{
		{"Sửa đường trước 12/1.", "2027-01-20", true},
		{"Sửa đường trước 12/1.", "2027-01-12", false},
		{"Lập dự toán.", "", true},
		{"Báo cáo trong tháng 1.", "2027-01-25", false},
	} {
		x := task.Task{Description: c.text, Due: c.due, Source: task.Source{Conclusion: 1}, AssignedAt: time.Date(2027, 1, 2, 3, 0, 0, 0, time.UTC)}
		if got := isOutdated(x, revisions); got != c.want {
			t.Errorf("%q due %q: got %t", c.text, c.due, got)
		}
	}
}
