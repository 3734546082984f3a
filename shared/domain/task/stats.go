package task

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/workday"
)

// TaskReviewItemTitle is the title of the agenda item that reviews the progress of tasks assigned in earlier meetings'
// conclusions. The report for that item also uses this title.
const TaskReviewItemTitle = "Kiểm điểm việc thực hiện kết luận"

// WorkdaysLeft returns the number of working days between the given time and the task's due date. The result is 0 on
// the due date and negative afterwards. ok is false if there is no due date. A due date on a day off counts as the next
// working day.
func WorkdaysLeft(t Task, c workday.Index, at time.Time) (days int, ok bool) {
	day, err := time.ParseInLocation(time.DateOnly, t.Due, workday.VietnamTimeZone)
	if err != nil {
		return 0, false
	}
	return c.WorkdayNumberAt(day.AddDate(0, 0, -1)) + 1 - c.WorkdayNumberAt(at), true
}

// CompletedAt returns when a submitted or confirmed task was completed: the time that an entered result states, or that of
// its submission, or else of its confirmation. It is zero for other tasks.
func (t Task) CompletedAt() time.Time {
	switch {
	case t.State != Submitted && t.State != Confirmed:
		return time.Time{}
	case !t.ReportedDoneAt().IsZero():
		return cmp.Or(t.Result.Entry.At, t.Result.At)
	}
	return t.Since
}

// Stats holds the task counts for one unit (department) and one month. It covers the tasks assigned to the unit's
// people in that month, except withdrawn tasks and those for information.
type Stats struct {
	Unit  string `json:"unit"`  // empty if the unit is unknown
	Month string `json:"month"` // 2006-01
	// CompletedOnTimeCount counts the confirmed tasks that were submitted by the due date, CompletedLateCount those that
	// were submitted after it, and CompletedUndatedCount those that had no due date.
	CompletedOnTimeCount  int `json:"completed_on_time_count"`
	CompletedLateCount    int `json:"completed_late_count"`
	CompletedUndatedCount int `json:"completed_undated_count,omitempty"`
	// Overdue counts the unconfirmed tasks that were not submitted by the due date. Open counts the other unconfirmed
	// tasks.
	OpenCount    int `json:"open_count"`
	OverdueCount int `json:"overdue_count"`
}

// ComputeStats returns the statistics of the tasks, sorted by unit and then month.
func ComputeStats(tasks []Task, calendar workday.Calendar, now time.Time) []Stats {
	count := workdayIndexFor(tasks, calendar, now)
	by := map[[2]string]Stats{}
	for _, t := range tasks {
		if t.State == Withdrawn || t.IsForInformation {
			continue
		}

		key := [2]string{t.Assignee.Unit, t.AssignedAt.In(workday.VietnamTimeZone).Format("2006-01")}
		f := by[key]
		f.Unit, f.Month = key[0], key[1]

		at := now
		if done := t.CompletedAt(); !done.IsZero() {
			at = done
		}

		left, due := WorkdaysLeft(t, count, at)
		switch late := due && left < 0; {
		case t.State == Confirmed && !due:
			f.CompletedUndatedCount++
		case t.State == Confirmed && late:
			f.CompletedLateCount++
		case t.State == Confirmed:
			f.CompletedOnTimeCount++
		case late:
			f.OverdueCount++
		default:
			f.OpenCount++
		}

		by[key] = f
	}

	return slices.SortedStableFunc(maps.Values(by), func(a, b Stats) int {
		return cmp.Or(cmp.Compare(a.Unit, b.Unit), cmp.Compare(a.Month, b.Month))
	})
}

// statsSpan is how far the index of working days extends before and after now.
const statsSpan = 2 * 366 * 24 * time.Hour

// workdayIndexFor returns a working-day index that covers the due dates of all tasks.
func workdayIndexFor(tasks []Task, calendar workday.Calendar, now time.Time) workday.Index {
	from := now.Add(-statsSpan)
	for _, t := range tasks {
		if !t.AssignedAt.IsZero() && t.AssignedAt.Before(from) {
			from = t.AssignedAt
		}
	}
	return calendar.Index(from.AddDate(0, 0, -1), now.Add(statsSpan))
}

// ReportedDoneAt returns the time of the completion report, or zero if there is none or it was returned.
func (t Task) ReportedDoneAt() time.Time {
	if slices.ContainsFunc(t.Steps, func(s HistoryStep) bool { return s.Kind == (Returned{}).Kind() && s.At.After(t.Result.At) }) {
		return time.Time{}
	}
	return t.Result.At
}

// LastReturn returns the step in which the assigner sent the result back, if the task is still being reworked by the same
// assignee.
func (t Task) LastReturn() (HistoryStep, bool) {
	for _, s := range slices.Backward(t.Steps) {
		switch s.Kind {
		case Returned{}.Kind():
			return s, t.State == Accepted
		case Reassigned{}.Kind():
			return HistoryStep{}, false
		}
	}

	return HistoryStep{}, false
}
