package task

import (
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
)

// Interval is how often a task repeats.
type Interval string

// The intervals. The empty one means that a task does not repeat.
const (
	Weekly    Interval = "week"
	Monthly   Interval = "month"
	Quarterly Interval = "quarter"
)

// Repeat places a task in a series (SPEC [Z14]). Each period of a series is a task of its own.
type Repeat struct {
	Every Interval `json:"every"`
	// Series is the ID of the first task, and First its due date as it was assigned. A later change of a due date moves no other one.
	Series ID     `json:"series"`
	First  string `json:"first"`
	// Period is the number of intervals since the first task.
	Period int `json:"period,omitempty"`
	// IsStopped on any task ends its whole series.
	IsStopped bool `json:"is_stopped,omitempty"`
}

func (c Assign) firstRepeat() (Repeat, error) {
	switch {
	case c.Every == "":
		return Repeat{}, nil
	case !slices.Contains([]Interval{Weekly, Monthly, Quarterly}, c.Every), c.Parent != "":
		return Repeat{}, newRefusal(meeting.Invalid, "every")
	case c.Due == "":
		return Repeat{}, newRefusal(meeting.Invalid, "due")
	}
	return Repeat{Every: c.Every, Series: c.Task, First: c.Due}, nil
}

// DueOf returns the due date of a period, as 2006-01-02. It has the weekday or the day of the month of First. A month without that day
// uses its last one, and so does every month if First is the last day of its month. A day off becomes the next working day (Civil Code
// 91/2015/QH13, article 148).
func (r Repeat) DueOf(period int, daysOff workday.Calendar) string {
	first, _ := time.ParseInLocation(time.DateOnly, r.First, workday.VietnamTimeZone)
	day := first.AddDate(0, 0, 7*period)
	if r.Every != Weekly {
		months := period
		if r.Every == Quarterly {
			months = 3 * period
		}

		day = first.AddDate(0, months+1, -first.Day()) // the last day of that month
		if isMonthEnd := first.AddDate(0, 0, 1).Day() == 1; !isMonthEnd && first.Day() < day.Day() {
			day = first.AddDate(0, months, 0)
		}
	}

	return daysOff.NextWorkday(day).Format(time.DateOnly)
}

// LatestOfSeries returns the task with the highest period of each series among the tasks that is not stopped, by Repeat.Series.
func LatestOfSeries(tasks []Task) map[ID]Task {
	latest := map[ID]Task{}
	for _, t := range tasks {
		if t.Repeat.Every != "" && t.Repeat.Period >= latest[t.Repeat.Series].Repeat.Period {
			latest[t.Repeat.Series] = t
		}
	}
	for _, t := range tasks {
		if t.Repeat.IsStopped {
			delete(latest, t.Repeat.Series)
		}
	}

	return latest
}

// DueRecurrences returns a command, still without the ID of its new task, for each series whose latest period ended before today.
// tasks must hold all tasks of their series. Periods that have ended meanwhile are skipped.
func DueRecurrences(tasks []Task, daysOff workday.Calendar, now time.Time) (out []Recur) {
	today := now.In(workday.VietnamTimeZone).Format(time.DateOnly)
	latest := LatestOfSeries(tasks)
	for _, series := range slices.Sorted(maps.Keys(latest)) {
		t := latest[series]
		period := t.Repeat.Period
		for t.Repeat.DueOf(period, daysOff) < today {
			period++
		}
		if period > t.Repeat.Period {
			out = append(out, Recur{Previous: t, Period: period, Due: t.Repeat.DueOf(period, daysOff)})
		}
	}

	return out
}

// Recur is the server's command that creates the task of a later period. It copies Previous as that is now, whatever its state.
type Recur struct {
	Ref
	Previous Task
	Period   int
	Due      string
}

// StopRepeating lets the assigner end a series, with any of its tasks. The tasks that exist remain.
type StopRepeating struct{ Ref }

// RepeatingStopped ends the series of a task.
type RepeatingStopped struct{ Ref }

// Kind implements Command and Body.
func (Recur) Kind() string            { return "task.recur" }
func (StopRepeating) Kind() string    { return "task.stop_repeating" }
func (RepeatingStopped) Kind() string { return "task.repeating_stopped" }

var (
	_ = declare(Recur{}, byServer)
	_ = declare(StopRepeating{}, byAssigner, RepeatingStopped{})
)

func (c Recur) decide(d *decision) error {
	if d.task.ID != "" {
		return nil
	}
	if d.actor.OpenTasks >= MaxOpen {
		return newRefusal(meeting.TooMany, "tasks")
	}

	previous := c.Previous
	next := Assigned{
		Ref:         c.Ref,
		Description: previous.Description,
		Due:         c.Due,
		Assigner:    previous.Assigner,
		Clerk:       previous.Clerk,
		Assignee:    previous.Assignee,
		Helpers:     previous.Helpers,
		Source:      previous.Source,
		Group:       previous.Group,
		Repeat:      previous.Repeat,
	}
	next.Source.Conclusion = 0 // the sentence states the first deadline
	next.Repeat.Period = c.Period

	d.onBehalfOf = previous.Assigner.Person
	d.emit(next)
	if previous.Rules != nil {
		d.emit(RemindersSet{Ref: c.Ref, Rules: previous.Rules})
	}
	return nil
}

func (c StopRepeating) decide(d *decision) error {
	if d.task.Repeat.Every != "" && !d.task.Repeat.IsStopped {
		d.emit(RepeatingStopped(c))
	}
	return nil
}

func (RepeatingStopped) apply(t Task, _ *HistoryStep) Task {
	t.Repeat.IsStopped = true
	return t
}
