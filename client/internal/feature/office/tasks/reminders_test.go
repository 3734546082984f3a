//go:build !js

package tasks

import (
	"testing"
	"time"

	"phonghop/client/internal/core/device/devicetest"
)

// Reminders come once per morning, even after the device was off for several days.
func TestRemindersAreShownOncePerMorning(t *testing.T) {
	d := devicetest.New(t, sampleView(), now)
	a := New(d, nil)
	if a.Reminders() != nil {
		t.Error("a reminder is reported for someone who was not reminded")
	}

	d.SimulateSignIn()
	told := func() (out string) {
		for _, r := range a.Reminders() {
			out += string(r.ID) + " "
		}
		return out
	}
	if got := told(); got != "" {
		t.Errorf("a new device reports %s", got)
	}

	for _, c := range []struct {
		after time.Duration
		want  string
	}{
		{time.Hour, ""}, {22 * time.Hour, ""}, // before 07:30
		{23 * time.Hour, "soon "}, // due today
	} {
		d.SetNow(now.Add(c.after))
		if got := told(); got != c.want {
			t.Errorf("after %s: %q, want %q", c.after, got, c.want)
		}
	}

	if told() == "" {
		t.Error("the unsent data was deleted")
	}

	a.MarkRemindersShown()
	if got := told(); got != "" {
		t.Errorf("once more: %s", got)
	}

	d.SetNow(now.AddDate(0, 0, 6)) // Wednesday: the last morning before the holidays
	got := a.Reminders()
	if len(got) < 2 || got[0].ID != "late" || got[1].ID != "soon" || !got[1].Overdue {
		t.Errorf("after some days off: %+v", got)
	}
}
