package task_test

import (
	"fmt"
	"testing"
	"time"

	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

func TestComputeStats(t *testing.T) {
	now := time.Date(2027, 3, 10, 9, 0, 0, 0, workday.VietnamTimeZone) // a Wednesday
	at := func(month time.Month, day int) time.Time {
		return time.Date(2027, month, day, 9, 0, 0, 0, workday.VietnamTimeZone)
	}

	x := func(unit, due string, given time.Time, state task.State, handed time.Time) task.Task {
		return task.Task{
			Due:        due,
			AssignedAt: given,
			State:      state,
			Since:      at(3, 9),
			Assignee:   task.Party{Unit: unit},
			Result:     task.HistoryStep{At: handed},
		}
	}

	none := time.Time{}
	all := []task.Task{
		// submitted on the due date, confirmed later
		x("Sở Tài chính", "2027-03-05", at(2, 1), task.Confirmed, at(3, 5)),
		x("Sở Tài chính", "2027-03-06", at(2, 2), task.Confirmed, at(3, 8)),                     // a Saturday counts as the Monday
		x("Sở Tài chính", "2027-03-05", at(2, 3), task.Confirmed, at(3, 8)),                     // too late
		x("Sở Tài chính", "2027-03-05", at(2, 4), task.Submitted, at(3, 4)),                     // awaiting only the assigner
		x("Sở Tài chính", "2027-03-09", at(2, 5), task.Accepted, none),                          // overdue
		x("Sở Tài chính", "", at(2, 6), task.Open, none),                                        // no due date
		x("Sở Tài chính", "2027-03-09", at(2, 7), task.Withdrawn, none),                         // does not count
		x("Sở Tài chính", "2027-03-10", at(3, 1), task.Accepted, none),                          // due today
		x("Sở Nội vụ", "2020-01-15", at(1, 1).AddDate(-7, 0, 0), "", none),                      // long ago
		x("Sở Nội vụ", "", time.Date(2027, 1, 31, 18, 0, 0, 0, time.UTC), task.Confirmed, none), // already February in Vietnam
	}

	want := "[{Sở Nội vụ 2020-01 0 0 0 0 1} {Sở Nội vụ 2027-02 0 0 1 0 0} {Sở Tài chính 2027-02 2 1 0 2 1} {Sở Tài chính 2027-03 0 0 0 1 0}]"
	if got := fmt.Sprint(task.ComputeStats(all, nil, now)); got != want {
		t.Errorf("\n got %s\nwant %s", got, want)
	}
}

func TestReturnedReportDoesNotDateTheCompletion(t *testing.T) {
	w := newFixtureWithTask(t)
	w.mustDo(t, leadAssignee, task.Submit{Ref: taskRef, Message: newMessage("h1", "Xong")})
	w.now = parseTime("2026-11-25 09:00")
	w.mustDo(t, chair, task.Return{Ref: taskRef, Result: "h1", Text: "Làm lại"})
	if step, ok := w.task(t, "t1").LastReturn(); !ok || step.Text != "Làm lại" {
		t.Errorf("the last return is %+v, %v", step, ok)
	}

	w.now = parseTime("2026-12-28 09:00")
	w.mustDo(t, chair, task.Confirm{Ref: taskRef})
	if got := task.ComputeStats([]task.Task{w.task(t, "t1")}, nil, w.now); got[0].CompletedLateCount != 1 {
		t.Errorf("%+v", got)
	}
}
