package task_test

import (
	"testing"
	"time"

	"phonghop/shared/domain/task"
)

func TestQuietHours(t *testing.T) {
	night := task.QuietHours{From: 21 * time.Hour, To: 6 * time.Hour}
	noonRest := task.QuietHours{From: 12 * time.Hour, To: 13 * time.Hour}
	for _, c := range []struct {
		q        task.QuietHours
		at, want string
	}{
		{night, "2027-01-12 20:59", "2027-01-12 20:59"},
		{night, "2027-01-12 21:00", "2027-01-13 06:00"},
		{night, "2027-01-13 05:59", "2027-01-13 06:00"},
		{night, "2027-01-13 06:00", "2027-01-13 06:00"},
		{noonRest, "2027-01-13 12:30", "2027-01-13 13:00"},
		{noonRest, "2027-01-13 13:00", "2027-01-13 13:00"},
		{task.QuietHours{}, "2027-01-13 00:00", "2027-01-13 00:00"},
	} {
		if got := c.q.NextAllowedTime(parseTime(c.at)); !got.Equal(parseTime(c.want)) {
			t.Errorf("%s: %s, want %s", c.at, got, c.want)
		}
	}
}
