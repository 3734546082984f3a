package tasks

import (
	"fmt"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
)

func TestRevisedSentenceChangesOnlyWhatItsWordingChanged(t *testing.T) {
	people := []roster.Person{{ID: "nam", Name: "Lê Văn Nam"}, {ID: "mai", Name: "Trần Thị Mai"}}
	parse := func(sentence string, _ task.Source) (meeting.PersonID, []meeting.PersonID, string) {
		p := task.ProposeFromConclusion(sentence, people, "2027-01-02")[0]
		return p.Assignee, p.Helpers, p.Due
	}

	reassignedAndExtended := task.Task{
		ID:          "road",
		Description: "Giao Lê Văn Nam: đường thôn",
		Source:      task.Source{Conclusion: 1},
		Assignee:    task.Party{Person: "binh"},
		Due:         "2027-01-30",
	}

	for sentence, want := range map[string]string{
		"Giao Lê Văn Nam sửa đường liên xã trước ngày 20/1":     "road binh 2027-01-30",
		"Giao Lê Văn Nam sửa đường liên thôn trước ngày 12/1":   "road binh 2027-01-12",
		"Giao Trần Thị Mai sửa đường liên thôn trước ngày 20/1": "road mai 2027-01-30",
		"Giao Trần Thị Mai lập dự toán trước ngày 20/1":         "road binh 2027-01-30",
	} {
		revisions := []meeting.Conclusion{{Text: "Giao Lê Văn Nam sửa đường liên thôn trước ngày 20/1"}, {Text: sentence}}
		d := revisionOf(reassignedAndExtended, revisions, parse)
		if got := fmt.Sprintf("%s %s %s", d.Revises, d.Assignee, d.DueDate); got != want {
			t.Errorf("%q: got %q, want %q", sentence, got, want)
		}
	}

	road := task.Task{
		Description: "Giao Lê Văn Nam sửa đường",
		Source:      task.Source{Conclusion: 1},
		Due:         "2027-01-20",
		AssignedAt:  time.Date(2027, 1, 2, 3, 0, 0, 0, time.UTC),
	}

	revisions := []meeting.Conclusion{
		{Text: road.Description + "; hoàn thành trước 20/1"},
		{Text: road.Description + "; hoàn thành trước 25/1"},
	}
	if d := revisionOf(road, revisions, parse); d.DueDate != "2027-01-25" {
		t.Errorf("a deadline in its own clause became %q", d.DueDate)
	}
}
