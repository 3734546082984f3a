package task_test

import (
	"slices"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/task"
)

func TestDueDatesOfPeriods(t *testing.T) {
	for _, c := range []struct {
		name   string
		every  task.Interval
		first  string
		period int
		want   string
	}{
		{"the same weekday", task.Weekly, "2026-11-27", 2, "2026-12-11"},
		{"after the Lunar New Year", task.Weekly, "2027-01-29", 1, "2027-02-11"},
		{"the holidays move no later period", task.Weekly, "2027-01-29", 3, "2027-02-19"},
		{"a Sunday becomes Monday", task.Monthly, "2026-11-20", 1, "2026-12-21"},
		{"February has no 30th", task.Monthly, "2027-12-30", 2, "2028-02-29"},
		{"March has it again", task.Monthly, "2027-12-30", 3, "2028-03-30"},
		{"the end of a short month", task.Monthly, "2026-11-30", 1, "2026-12-31"},
		{"the end of a quarter", task.Quarterly, "2026-09-30", 2, "2027-03-31"},
		{"a day in a quarter", task.Quarterly, "2026-12-15", 1, "2027-03-15"},
	} {
		if got := (task.Repeat{Every: c.every, First: c.first}).DueOf(c.period, nil); got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
	}
}

// recur creates the tasks that are due on a morning, each with that day as its ID, and returns their due dates.
func (w *fixture) recur(t *testing.T, day string) (dueDates string) {
	t.Helper()
	w.now = parseTime(day + " 07:30")
	for _, c := range task.DueRecurrences(w.allTasks.All(), nil, w.now) {
		c.Task = task.ID(day)
		w.mustDo(t, "", c)
		dueDates += w.task(t, c.Task).Due
	}
	return dueDates
}

func TestNextPeriodStartsAfterTheDueDate(t *testing.T) {
	w := newFixtureWithRepeat(t, task.Monthly)
	rules := &task.ReminderRules{Before: []int{1}}
	w.mustDo(t, chair,
		task.SetReminders{Ref: taskRef, Rules: rules},
		task.Reassign{Ref: taskRef, To: newParty(staff)},
		task.SetDue{Ref: taskRef, Due: "2026-12-28"},
		task.Withdraw{Ref: taskRef, Text: "Tháng này không cần"},
	)

	for _, c := range [][2]string{
		{"2026-12-15", ""},
		{"2026-12-16", "2027-01-15"},
		{"2026-12-17", ""},
		{"2027-04-01", "2027-04-15"}, // the server was off for two periods
	} {
		if got := w.recur(t, c[0]); got != c[1] {
			t.Errorf("on %s: %q, want %q", c[0], got, c[1])
		}
	}

	next, isListed := w.listsByPerson[staff].Task("2027-04-01")
	if !isListed || next.State != task.Open || next.Clerk != clerk || next.Repeat.Period != 4 || !next.Rules.Equal(rules) || next.IsMark() {
		t.Errorf("%+v", next)
	}
}

func TestHolidaysJoinTwoWeeklyPeriods(t *testing.T) {
	w := newFixture()
	w.mustDo(t, chair, task.Assign{Ref: taskRef, Description: "Báo cáo", Due: "2027-01-28", Every: task.Weekly, Assignee: newParty(staff)})

	var got []string
	for day := org.Date("2027-01-28"); day < "2027-02-18"; day = day.AddDays(1) {
		if due := w.recur(t, string(day)); due != "" {
			got = append(got, due)
		}
	}
	if want := []string{"2027-02-11", "2027-02-18"}; !slices.Equal(got, want) {
		t.Errorf("%v, want %v", got, want)
	}
}

func TestAnEarlierTaskStopsTheSeries(t *testing.T) {
	w := newFixtureWithRepeat(t, task.Monthly)
	w.recur(t, "2026-12-16")
	w.mustDo(t, chair, task.Confirm{Ref: taskRef}, task.StopRepeating{Ref: taskRef})
	w.wantNoOp(t, chair, task.StopRepeating{Ref: taskRef})

	if got := w.recur(t, "2027-01-18"); got != "" {
		t.Errorf("another task is due on %s", got)
	}
	if w.task(t, "2026-12-16").IsFinished() {
		t.Error("the current period has ended too")
	}
}

func TestInvalidRepeatsAreRefused(t *testing.T) {
	w := newFixtureWithTask(t)
	valid := task.Assign{Ref: task.Ref{Task: "t2"}, Description: "Việc", Due: "2026-12-01", Every: task.Weekly, Assignee: newParty(staff)}
	undated := valid
	undated.Due = ""
	daily := valid
	daily.Every = "day"
	part := valid
	part.Parent = "t1"

	w.wantRefusal(t, meeting.Invalid, chair, undated, daily)
	w.wantRefusal(t, meeting.Invalid, leadAssignee, part)
	w.mustDo(t, chair, valid)
	if _, err := w.do(chair, task.Recur{Ref: task.Ref{Task: "t3"}, Previous: w.task(t, "t2"), Period: 1}); err == nil {
		t.Error("a person has sent the server's command")
	}
}
