package taskscreen

import (
	"testing"
	"time"

	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

func TestReminderPresetsMatchDescriptions(t *testing.T) {
	due := time.Date(2026, 10, 16, 8, 0, 0, 0, workday.VietnamTimeZone) // a Friday
	x := task.Task{
		ID:         "t",
		Due:        due.Format(time.DateOnly),
		State:      task.Accepted,
		AssignedAt: due.AddDate(0, -1, 0),
		Assigner:   task.Party{Person: "assigner"},
		Assignee:   task.Party{Person: "assignee"},
	}

	for _, r := range reminderPresets {
		x.Rules = r.rules
		reported := "" // each day from two weeks before to five days after the due date
		for day := -14; day <= 5; day++ {
			now := due.AddDate(0, 0, day)
			caption := "."
			if obligation.NewSchedule(workday.Calendar{}, now).Reminds(obligation.OfTask(x)[0], now.AddDate(0, 0, -1)) {
				caption = "x"
			}
			reported += caption
		}

		want := map[string]string{
			"task.remind.usual": ".......x....x.x..x..", // five and two days before, and when overdue
			"task.remind.often": "x......x...xxxx..xxx",
			"task.remind.last":  "..............x..x..",
			"task.remind.never": "....................",
		}[r.labelTranslationKey]
		if reported != want {
			t.Errorf("%s: %s", r.labelTranslationKey, reported)
		}
	}
}
