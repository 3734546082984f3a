package invite

import (
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/task"
)

func TestDeadlineCalendar(t *testing.T) {
	assignedAt := time.Date(2027, 1, 4, 5, 0, 0, 0, time.UTC)
	sample := task.Task{
		ID:          "t1",
		Description: "BÍ MẬT",
		Due:         "2027-01-13",
		AssignedAt:  assignedAt,
		UpdatedAt:   assignedAt,
		Assigner:    task.Party{Person: "an", Name: "Trần Thị An"},
		Assignee:    task.Party{Person: "binh"},
	}

	others := []task.Task{sample, sample, sample, sample}
	for i := range others {
		others[i].ID = task.ID("other-" + string(rune('a'+i)))
	}

	others[0].Assignee.Person = "chi"
	others[1].Due = ""
	others[2].State = task.Submitted
	others[3].State = task.Withdrawn

	feedFor := func(sample task.Task) string {
		t.Helper()
		data, err := DeadlineCalendar("Phòng họp số 1", "binh", append(others, sample), 0)
		if err != nil {
			t.Fatal(err)
		}
		if strings.Contains(string(data), "BÍ MẬT") || strings.Count(string(data), "BEGIN:VEVENT") != 1 {
			t.Errorf("data = %s", data)
		}
		return string(data)
	}

	first := feedFor(sample)
	for _, want := range []string{
		"UID:t1@phonghop\r\n",
		"SEQUENCE:0\r\n",
		"DTSTART;VALUE=DATE:20270113\r\n",
		"DTEND;VALUE=DATE:20270114\r\n",
		"SUMMARY:Hạn việc: Trần Thị An giao ngày 04/01/2027\r\n",
	} {
		if !strings.Contains(first, want) {
			t.Errorf("calendar lacks %q:\n%s", want, first)
		}
	}

	sample.Due = "2027-01-20"
	sample.UpdatedAt = assignedAt.Add(time.Hour)
	sample.Revision++

	next := feedFor(sample)
	if !strings.Contains(next, "UID:t1@phonghop\r\n") ||
		!strings.Contains(next, "SEQUENCE:1\r\n") ||
		!strings.Contains(next, "DATE:20270120") {
		t.Errorf("calendar after the due date changed:\n%s", next)
	}
}
