package task

import (
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
)

// Limits on reminder rules.
const (
	MaxAdvanceReminders = 10 // reminders before the due date
	MaxReminderDays     = 60 // largest value, in working days
)

// ReminderRules define when people are reminded of a task, on the mornings of working days. All values are in working
// days. A due date on a day off counts as the next working day.
type ReminderRules struct {
	// Before lists how many days before the due date the assignee and helpers are reminded; 0 is the due date itself.
	Before []int `json:"before,omitempty"`
	// Late is how many days after the due date the assignee is notified. Escalate is how many days after the due date
	// the assigner is notified. 0 means never.
	Late     int `json:"late,omitempty"`
	Escalate int `json:"escalate,omitempty"`
	// Wait is the number of working days that a person may take to respond before being reminded. 0 means no reminder.
	Wait int `json:"wait,omitempty"`
	// Again is the interval in days at which the Late, Escalate and Wait reminders repeat. 0 means never.
	Again int `json:"again,omitempty"`
}

// DefaultReminderRules apply in a room that has no rules of its own: reminders a week before the due date, two days
// before, and on the day.
var DefaultReminderRules = ReminderRules{Before: []int{5, 2, 0}, Late: 1, Escalate: 3, Wait: 2, Again: 5}

func (r *ReminderRules) check() error {
	if r == nil {
		return nil
	}
	if len(r.Before) > MaxAdvanceReminders {
		return newRefusal(meeting.TooMany, "rules.before")
	}

	for _, n := range slices.Concat(r.Before, []int{r.Late, r.Escalate, r.Wait, r.Again}) {
		if n < 0 || n > MaxReminderDays {
			return newRefusal(meeting.Invalid, "rules")
		}
	}

	return nil
}

// Equal reports whether r and o contain the same rules. A nil pointer stands for the room's default rules and equals
// only another nil pointer.
func (r *ReminderRules) Equal(o *ReminderRules) bool {
	if r == nil || o == nil {
		return r == o
	}
	return slices.Equal(r.Before, o.Before) && r.Late == o.Late && r.Escalate == o.Escalate && r.Wait == o.Wait && r.Again == o.Again
}

// QuietHours is the daily period in which devices make no sound. From and To are offsets from midnight, and the period
// may span midnight. Equal values disable it.
type QuietHours struct {
	From time.Duration `json:"from"`
	To   time.Duration `json:"to"`
}

// NextAllowedTime returns t if it is outside the quiet hours. Otherwise it returns the end of the quiet hours.
func (q QuietHours) NextAllowedTime(t time.Time) time.Time {
	y, m, d := t.In(workday.VietnamTimeZone).Date()
	midnight := time.Date(y, m, d, 0, 0, 0, 0, workday.VietnamTimeZone)
	at := t.Sub(midnight)
	switch {
	case q.From < q.To && at >= q.From && at < q.To, q.From > q.To && at < q.To:
		return midnight.Add(q.To)
	case q.From > q.To && at >= q.From:
		return midnight.AddDate(0, 0, 1).Add(q.To)
	}

	return t
}
