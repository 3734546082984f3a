package task

import (
	"cmp"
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

// ReminderReason is the reason for a reminder. Smaller values are more urgent.
type ReminderReason int

// Reminder reasons.
const (
	PastDue         ReminderReason = iota // to the assignee: the due date has passed
	Escalated                             // to the assigner: the due date has passed
	AssigneeRemoved                       // to the assigner: the assignee was removed from the roster
	DueToday
	AwaitingReview // to the assigner: the task was submitted
	AwaitingReply  // to the assigner: a question or request is pending
	DueSoon
	NotAccepted // to the assignee: the task has not been accepted
)

// Reminder is one morning's notification to one person about one task.
type Reminder struct {
	To     PersonID
	Task   ID
	Reason ReminderReason
	// Days is a number of working days. Depending on Reason, it is the time until the due date, the time since the due
	// date, or the time spent waiting for a response.
	Days int
}

// ReminderSchedule gives consecutive numbers to the reminder times. There is one reminder time on the morning of each
// working day.
type ReminderSchedule struct {
	timeOfDay time.Duration
	workdays  workday.Index
}

// reminderScheduleSpan is how far a Schedule extends before and after now. A due date further in the future causes no
// reminders yet.
const reminderScheduleSpan = 2 * 366 * 24 * time.Hour

// NewReminderSchedule creates a schedule around now. timeOfDay is the reminder time as an offset from midnight.
func NewReminderSchedule(c workday.Calendar, timeOfDay time.Duration, now time.Time) ReminderSchedule {
	return ReminderSchedule{timeOfDay, c.Index(now.Add(-reminderScheduleSpan), now.Add(reminderScheduleSpan))}
}

// MorningIndexAt returns the sequence number of the last reminder time (a working day's morning) at or before t.
func (schedule ReminderSchedule) MorningIndexAt(t time.Time) int {
	return schedule.workdays.WorkdayNumberAt(t.Add(-schedule.timeOfDay))
}

// morningIndexOfDueDate returns the sequence number of the reminder time on the due date. If that date is a day off,
// it uses the next working day.
func (schedule ReminderSchedule) morningIndexOfDueDate(due string) (int, bool) {
	day, err := time.ParseInLocation(time.DateOnly, due, workday.VietnamTimeZone)
	if err != nil {
		return 0, false
	}
	return schedule.workdays.WorkdayNumberAt(day.AddDate(0, 0, -1)) + 1, true
}

// Reminders returns the task's reminders that became due in the interval (after, now]. It uses the task's reminder
// rules, or roomRules if the task has none. Even if the interval spans several mornings, each person gets at most one
// reminder, computed for the last morning. This prevents repeated reminders after the server was down for several days.
func Reminders(t Task, roomRules ReminderRules, schedule ReminderSchedule, after, now time.Time) []Reminder {
	span := morningRange{max(schedule.MorningIndexAt(after), schedule.MorningIndexAt(t.AssignedAt)) + 1, schedule.MorningIndexAt(now)}
	if t.IsFinished() || span.from > span.to {
		return nil
	}

	rules := roomRules
	if t.Rules != nil {
		rules = *t.Rules
	}

	r := reminderBuilder{task: t, rules: rules, schedule: schedule, mornings: span}
	if last, ok := schedule.morningIndexOfDueDate(t.Due); ok && t.State != Submitted {
		r.addDueReminders(last)
	}

	r.addPendingReminders()
	return r.reminders
}

// morningRange is an inclusive range of reminder times, as numbered by Schedule.
type morningRange struct{ from, to int }

// contains reports whether the range includes a morning on which a repeating reminder is due. The reminder is due on
// the morning numbered first, and then every interval mornings.
func (s morningRange) contains(first, interval int) bool {
	if first >= s.from || interval <= 0 {
		return first >= s.from && first <= s.to
	}
	return (s.to-first)/interval > (s.from-1-first)/interval
}

type reminderBuilder struct {
	task      Task
	rules     ReminderRules
	schedule  ReminderSchedule
	mornings  morningRange
	reminders []Reminder
}

// add adds a reminder for a person. If that person already has a reminder, only the more urgent of the two is kept.
func (r *reminderBuilder) add(who Party, reason ReminderReason, days int) {
	if who.IsZero() || !who.RemovedAt.IsZero() {
		return
	}

	next := Reminder{To: who.Person, Task: r.task.ID, Reason: reason, Days: days}
	at := slices.IndexFunc(r.reminders, func(o Reminder) bool { return o.To == who.Person })
	switch {
	case at < 0:
		r.reminders = append(r.reminders, next)
	case reason < r.reminders[at].Reason:
		r.reminders[at] = next
	}
}

// addDueReminders adds the reminders that depend on the due date. dueMorning is the schedule's number for
// that date.
func (r *reminderBuilder) addDueReminders(dueMorning int) {
	left := dueMorning - r.mornings.to
	if left >= 0 {
		if !slices.ContainsFunc(r.rules.Before, func(n int) bool { return r.mornings.contains(dueMorning-n, 0) }) {
			return
		}

		why := DueSoon
		if left == 0 {
			why = DueToday
		}

		r.add(r.task.Assignee, why, left)
		for _, p := range r.task.Helpers {
			r.add(p, why, left)
		}

		return
	}

	if r.rules.Late > 0 && r.mornings.contains(dueMorning+r.rules.Late, r.rules.Again) {
		r.add(r.task.Assignee, PastDue, -left)
	}
	if r.rules.Escalate > 0 && r.mornings.contains(dueMorning+r.rules.Escalate, r.rules.Again) {
		r.add(r.task.Assigner, Escalated, -left)
	}
}

// addPendingReminders adds reminders for the people who have not yet responded to the task or to a request about it.
func (r *reminderBuilder) addPendingReminders() {
	wait := func(who Party, why ReminderReason, since time.Time, days int) {
		from := r.schedule.MorningIndexAt(since)
		if !since.IsZero() && days > 0 && r.mornings.contains(from+days, r.rules.Again) {
			r.add(who, why, r.mornings.to-from)
		}
	}

	t := r.task
	wait(t.Assigner, AssigneeRemoved, t.Assignee.RemovedAt, 1)
	switch t.State {
	case Submitted:
		wait(t.Assigner, AwaitingReview, t.Since, r.rules.Wait)
	case Open:
		wait(t.Assignee, NotAccepted, t.Since, r.rules.Wait)
	}

	for _, w := range []RequestToAssigner{t.Question, t.Extension, t.Reassignment} {
		wait(t.Assigner, AwaitingReply, w.At, r.rules.Wait)
	}
}

// ReminderDigest holds one person's reminders for a morning, most urgent first.
type ReminderDigest struct {
	To        PersonID
	Reminders []Reminder
}

// GroupRemindersByPerson groups reminders by recipient, sorted by person ID.
func GroupRemindersByPerson(reminders []Reminder) []ReminderDigest {
	reminders = slices.SortedStableFunc(slices.Values(reminders), func(a, b Reminder) int {
		days := cmp.Compare(b.Days, a.Days) // longest overdue or pending first
		if a.Reason == DueSoon {
			days = -days
		}
		return cmp.Or(cmp.Compare(a.To, b.To), cmp.Compare(a.Reason, b.Reason), days, cmp.Compare(a.Task, b.Task))
	})

	var out []ReminderDigest
	for _, r := range reminders {
		if len(out) == 0 || out[len(out)-1].To != r.To {
			out = append(out, ReminderDigest{To: r.To})
		}
		d := &out[len(out)-1]
		d.Reminders = append(d.Reminders, r)
	}

	return out
}

// LastReminderDate returns the date of the last reminder time at or before t, on any day of the week. timeOfDay is an
// offset from midnight.
func LastReminderDate(t time.Time, timeOfDay time.Duration) string {
	return t.Add(-timeOfDay).In(workday.VietnamTimeZone).Format(time.DateOnly)
}

// SentRemindersCutoffTime returns a cutoff time: reminders due after it still have to be sent. Normally the cutoff is
// lastRun. If a wrong clock put lastRun in the future, the cutoff is now when today's reminders were already sent, and
// the start of today otherwise. This may repeat a reminder, which is better than missing one.
func SentRemindersCutoffTime(lastRun, now time.Time, timeOfDay time.Duration) time.Time {
	switch {
	case !lastRun.After(now):
		return lastRun
	case LastReminderDate(lastRun, timeOfDay) == LastReminderDate(now, timeOfDay):
		return now
	}
	y, m, d := now.In(workday.VietnamTimeZone).Date()
	return time.Date(y, m, d, 0, 0, 0, 0, workday.VietnamTimeZone)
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
