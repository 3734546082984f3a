package obligation_test

import (
	"slices"
	"testing"
	"time"

	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

func at(s string) time.Time {
	t, err := time.ParseInLocation("2006-01-02 15:04", s, workday.VietnamTimeZone)
	if err != nil {
		panic(err)
	}
	return t
}

func newTask(due string) task.Task {
	return task.Task{
		ID:         "t",
		Due:        due,
		Assigner:   task.Party{Person: "chair"},
		Assignee:   task.Party{Person: "lead"},
		Helpers:    []task.Party{{Person: "helper"}},
		AssignedAt: at("2027-01-18 09:00"),
	}
}

func find(t *testing.T, x task.Task, kind obligation.Kind) obligation.Obligation {
	t.Helper()
	all := obligation.OfTask(x)
	i := slices.IndexFunc(all, func(o obligation.Obligation) bool { return o.Kind == kind })
	if i < 0 {
		t.Fatalf("no %s in %+v", kind, all)
	}
	return all[i]
}

// daysOf returns the days until the end of February on which isDue is true at 08:00.
func daysOf(o obligation.Obligation, isDue func(obligation.Schedule, obligation.Obligation, time.Time) bool) (out []string) {
	var last time.Time
	for now := at("2027-01-19 08:00"); now.Month() < time.March; now = now.AddDate(0, 0, 1) {
		if isDue(obligation.NewSchedule(nil, now), o, last) {
			out = append(out, now.Format("02/01"))
			last = now
		}
	}
	return out
}

// In 2027, the days off for Tết are 4 to 10 February.
func TestRemindersComeBeforeOnAndAfterTheDeadline(t *testing.T) { // [Z23] [Z6]
	reminds := obligation.Schedule.Reminds
	escalates := obligation.Schedule.Escalates
	withoutAccount := newTask("2027-02-02")
	withoutAccount.Assignee = task.Party{Name: "Thôn 3"}
	silent := newTask("2027-02-02")
	silent.Rules = &task.ReminderRules{}
	submitted := newTask("2027-02-02")
	submitted.State = task.Submitted
	submitted.Since = at("2027-02-15 10:00")

	for _, c := range []struct {
		name  string
		task  task.Task
		kind  obligation.Kind
		isDue func(obligation.Schedule, obligation.Obligation, time.Time) bool
		want  []string
	}{
		{"assignee", newTask("2027-02-02"), obligation.TaskResult, reminds, []string{"26/01", "29/01", "02/02", "03/02", "17/02", "24/02"}},
		{"assigner", newTask("2027-02-02"), obligation.TaskResult, escalates, []string{"12/02", "19/02", "26/02"}},
		{"helper", newTask("2027-02-02"), obligation.TaskHelp, reminds, []string{"26/01", "29/01", "02/02"}},
		{"due on a day off", newTask("2027-02-06"), obligation.TaskHelp, reminds, []string{"28/01", "02/02", "11/02"}},
		{"no account", withoutAccount, obligation.TaskResult, escalates, []string{"26/01", "29/01", "02/02", "03/02", "17/02", "24/02"}},
		{"no deadline, not accepted", newTask(""), obligation.TaskResult, reminds, nil},
		{"turned off", silent, obligation.TaskResult, reminds, nil},
		{"review", submitted, obligation.TaskReview, reminds, []string{"17/02", "24/02"}},
	} {
		if got := daysOf(find(t, c.task, c.kind), c.isDue); !slices.Equal(got, c.want) {
			t.Errorf("%s: %v, want %v", c.name, got, c.want)
		}
	}
}

func TestMissedMorningsAndAWrongClockCauseOneReminder(t *testing.T) { // [Z23]
	o := find(t, newTask("2027-01-26"), obligation.TaskResult)
	now := at("2027-01-28 15:00") // no rule names this day
	schedule := obligation.NewSchedule(nil, now)
	if !schedule.Reminds(o, at("2027-01-19 08:00")) || schedule.Reminds(o, now) || schedule.Reminds(o, at("2027-01-27 08:00")) {
		t.Error("missed mornings do not cause exactly one reminder")
	}
	if !obligation.NewSchedule(nil, at("2027-01-26 08:00")).Reminds(o, at("2030-01-01 08:00")) {
		t.Error("a notice from a clock that was ahead prevents the reminder")
	}
}

func TestDeadlineOnADayOffIsLateAfterTheNextWorkingDay(t *testing.T) { // [Z20]
	o := find(t, newTask("2027-01-23"), obligation.TaskResult) // a Saturday
	if o.IsLate(nil, at("2027-01-25 23:59")) || !o.IsLate(nil, at("2027-01-26 00:00")) {
		t.Error("it is not late from Tuesday on")
	}
}
