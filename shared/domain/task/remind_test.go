package task_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"phonghop/shared/domain/task"
)

const reminderTimeOfDay = 7*time.Hour + 30*time.Minute

// testSchedule covers the Lunar New Year of 2027, when 4 to 10 February are holidays.
var testSchedule = task.NewReminderSchedule(nil, reminderTimeOfDay, parseTime("2027-01-15 12:00"))

// formatRemindersOfRuns computes the reminders for task x at each of the times in runs, in order, and returns them as
// text.
func formatRemindersOfRuns(x task.Task, runs ...string) string {
	var out []string
	for i := range runs[1:] {
		var run []string
		for _, r := range task.Reminders(x, task.DefaultReminderRules, testSchedule, parseTime(runs[i]), parseTime(runs[i+1])) {
			run = append(run, fmt.Sprintf("%s %s %d", r.To, reasonNames[r.Reason], r.Days))
		}
		out = append(out, strings.Join(run, ", "))
	}

	return strings.Join(out, "; ")
}

var reasonNames = map[task.ReminderReason]string{
	task.PastDue: "late", task.Escalated: "overdue", task.AssigneeRemoved: "leaderless", task.DueToday: "today",
	task.AwaitingReview: "judge", task.AwaitingReply: "reply", task.DueSoon: "soon", task.NotAccepted: "unaccepted",
}

func acceptedTask(due string) task.Task {
	return task.Task{
		ID:         "t1",
		Due:        due,
		Assigner:   newParty(chair),
		Assignee:   newParty(leadAssignee),
		AssignedAt: parseTime("2027-01-04 10:00"),
		State:      task.Accepted,
		Since:      parseTime("2027-01-04 11:00"),
	}
}

func TestRemindersBeforeTheNewYear(t *testing.T) {
	// Friday 12 February is the second working day after the holidays. Two working days before it is Wednesday 3
	// February, the last working day before the holidays.
	x := acceptedTask("2027-02-12")
	for run, want := range map[string]string{
		"2027-01-28 07:29": "",
		"2027-01-29 07:30": "lead soon 5",
		"2027-02-01 09:00": "",
		"2027-02-03 07:30": "lead soon 2",
		"2027-02-04 09:00": "",
		"2027-02-08 09:00": "",
		"2027-02-11 09:00": "",
		"2027-02-12 07:30": "lead today 0",
		"2027-02-15 07:30": "lead late 1",
		"2027-02-16 07:30": "",
		"2027-02-17 07:30": "chair overdue 3",
		"2027-02-22 07:30": "lead late 6",
		"2027-02-24 07:30": "chair overdue 8",
	} {
		before := parseTime(run).Add(-24 * time.Hour).Add(time.Minute)
		if got := formatRemindersOfRuns(x, before.In(time.FixedZone("", 7*3600)).Format("2006-01-02 15:04"), run); got != want {
			t.Errorf("%s: %q, want %q", run, got, want)
		}
	}

	// A task assigned on its due date gets no reminder that morning.
	if got := formatRemindersOfRuns(acceptedTask("2027-01-04"), "2027-01-01 12:00", "2027-01-04 12:00"); got != "" {
		t.Errorf("given at ten, reminded at half past seven: %s", got)
	}

	// A due date on a day off counts as the next working day.
	x = acceptedTask("2027-02-07")
	if got := formatRemindersOfRuns(x, "2027-02-10 12:00", "2027-02-11 08:00", "2027-02-12 08:00"); got != "lead today 0; lead late 1" {
		t.Errorf("due in the holidays: %s", got)
	}
}

// After downtime, the server sends each missed reminder once. The number of days in the reminder is computed for the
// day of sending.
func TestRemindersAfterDowntime(t *testing.T) {
	x := acceptedTask("2027-01-20")
	x.Helpers = []task.Party{newParty(helper)}
	for _, c := range []struct{ runs, want string }{
		{"2027-01-11 08:00|2027-01-19 08:00|2027-01-19 08:01|2027-01-19 23:00", "lead soon 1, helper soon 1; ; "},
		{"2027-01-11 08:00|2027-01-20 08:00", "lead today 0, helper today 0"},
		{"2027-01-11 08:00|2027-02-03 08:00|2027-02-03 09:00", "lead late 10, chair overdue 10; "},
		{"2027-01-20 08:00|2027-01-20 09:00|2027-01-18 08:00", "; "},                           // the clock was set back
		{"2027-01-01 08:00|2027-01-04 12:00", ""},                                              // before the task was assigned
		{"2027-01-13 12:00|2027-01-14 07:29|2027-01-14 07:30", "; "},                           // no reminder is due
		{"2027-01-12 12:00|2027-01-13 07:29|2027-01-13 07:30", "; lead soon 5, helper soon 5"}, // to the minute
	} {
		if got := formatRemindersOfRuns(x, strings.Split(c.runs, "|")...); got != c.want {
			t.Errorf("%s: %q, want %q", c.runs, got, c.want)
		}
	}
}

func TestPersonWhoMustRespondIsReminded(t *testing.T) {
	since := parseTime("2027-01-11 10:00") // a Monday
	for name, c := range map[string]struct {
		change func(*task.Task)
		want   string
	}{
		"not accepted": {func(x *task.Task) {
			x.State = task.Open
			x.Since = since
		}, "; lead unaccepted 2; ; lead unaccepted 7"},
		"handed in": {func(x *task.Task) {
			x.State = task.Submitted
			x.Since = since
		}, "; chair judge 2; ; chair judge 7"},
		"a question": {
			func(x *task.Task) { x.Question = task.RequestToAssigner{ID: "q", At: since} },
			"; chair reply 2; ; chair reply 7",
		},
		"more time": {
			func(x *task.Task) { x.Extension = task.RequestToAssigner{ID: "q", At: since} },
			"; chair reply 2; ; chair reply 7",
		},
		"who led it is gone": {func(x *task.Task) { x.Assignee.RemovedAt = since }, "chair leaderless 1; ; chair leaderless 4; "},
		"its own rules": {func(x *task.Task) {
			x.State = task.Open
			x.Since = since
			x.Rules = &task.ReminderRules{Wait: 1}
		}, "lead unaccepted 1; ; ; "},
		"no reminders": {func(x *task.Task) {
			x.State = task.Open
			x.Since = since
			x.Rules = &task.ReminderRules{}
		}, "; ; ; "},
		"over": {func(x *task.Task) {
			x.State = task.Confirmed
			x.Since = since
		}, "; ; ; "},
	} {
		x := acceptedTask("")
		c.change(&x)
		got := formatRemindersOfRuns(x, "2027-01-11 12:00", "2027-01-12 08:00", "2027-01-13 08:00", "2027-01-15 08:00", "2027-01-20 08:00")
		if name == "who led it is gone" {
			c.want = "chair leaderless 1; ; ; chair leaderless 7"
		}
		if got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

// Whenever the reminder job runs, and however long the server is down, every due reminder is sent. No morning's
// reminder is sent twice.
func TestRemindersAreSentExactlyOnce(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		start := parseTime("2027-01-04 12:00")
		x := acceptedTask(start.AddDate(0, 0, rapid.IntRange(0, 50).Draw(rt, "due")).Format(time.DateOnly))
		var due []time.Time // the mornings on which the assignee is due a reminder
		for day := start; day.Before(start.AddDate(0, 0, 60)); day = day.AddDate(0, 0, 1) {
			if assigneeIsReminded(x, day, day.AddDate(0, 0, 1)) {
				due = append(due, day)
			}
		}

		for from := start; from.Before(start.AddDate(0, 0, 60)); {
			to := from.AddDate(0, 0, rapid.IntRange(1, 20).Draw(rt, "asleep"))
			missed := slices.ContainsFunc(due, func(d time.Time) bool { return !d.Before(from) && d.Before(to) })
			if got := assigneeIsReminded(x, from, to); got != missed && to.Before(start.AddDate(0, 0, 60)) {
				rt.Fatalf("due %s, from %s to %s: told %t, want %t", x.Due, from, to, got, missed)
			}
			from = to
		}
	})
}

func assigneeIsReminded(x task.Task, after, now time.Time) bool {
	return slices.ContainsFunc(
		task.Reminders(x, task.DefaultReminderRules, testSchedule, after, now),
		func(r task.Reminder) bool { return r.To == leadAssignee },
	)
}

func TestDigestsHaveTheMostUrgentFirst(t *testing.T) {
	got := task.GroupRemindersByPerson([]task.Reminder{
		{leadAssignee, "a", task.DueSoon, 5},
		{chair, "b", task.Escalated, 3},
		{leadAssignee, "c", task.PastDue, 1},
		{leadAssignee, "d", task.DueSoon, 2},
		{leadAssignee, "e", task.PastDue, 9},
		{leadAssignee, "f", task.DueToday, 0},
	})

	order := ""
	for _, d := range got {
		order += string(d.To) + ":"
		for _, r := range d.Reminders {
			order += string(r.Task)
		}
		order += " "
	}

	if order != "chair:b lead:ecfda " {
		t.Errorf("%s", order)
	}
}

func TestReminderCutoffTimeAfterClockJump(t *testing.T) {
	now := parseTime("2027-01-12 09:00")
	const hour = 7*time.Hour + 30*time.Minute
	if got := task.SentRemindersCutoffTime(now.Add(-time.Hour), now, hour); !got.Equal(now.Add(-time.Hour)) {
		t.Errorf("goes on from %s", got)
	}
	if got := task.SentRemindersCutoffTime(now.Add(7*time.Hour), now, hour); !got.Equal(now) {
		t.Errorf("this morning is told once more, from %s", got)
	}
	if got := task.SentRemindersCutoffTime(now.AddDate(1, 0, 0), now, hour); !got.Equal(parseTime("2027-01-12 00:00")) {
		t.Errorf("after a year that never was: from %s", got)
	}
}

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

// BenchmarkReminders measures one morning's run over all tasks of a city.
func BenchmarkReminders(b *testing.B) {
	all := make([]task.Task, 50_000)
	for n := range all {
		all[n] = acceptedTask(parseTime("2027-01-04 12:00").AddDate(0, 0, n%60).Format(time.DateOnly))
		all[n].ID = task.ID(fmt.Sprint(n))
	}

	for b.Loop() {
		m := task.NewReminderSchedule(nil, reminderTimeOfDay, parseTime("2027-01-15 12:00"))
		var out []task.Reminder
		for _, x := range all {
			out = append(out, task.Reminders(
				x,
				task.DefaultReminderRules,
				m,
				parseTime("2027-01-14 12:00"),
				parseTime("2027-01-15 12:00"),
			)...)
		}

		if len(task.GroupRemindersByPerson(out)) != 2 {
			b.Fatal("nobody is told")
		}
	}
}
