package meetinglist

import (
	"slices"
	"time"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/datefmt"
)

const daysPerWeek = 7

// period is a week from Monday, or a month. Its bounds are local midnights, and end is not included.
type period struct {
	first, end time.Time
	isWeek     bool
}

func startOfDay(t time.Time) time.Time {
	year, month, day := t.Local().Date()
	return time.Date(year, month, day, 0, 0, 0, 0, time.Local)
}

func mondayOf(day time.Time) time.Time {
	return day.AddDate(0, 0, -(int(day.Weekday())+daysPerWeek-1)%daysPerWeek)
}

// periodAround returns the week or month that contains day, which must be a local midnight.
func periodAround(day time.Time, v view) period {
	if v == weekView {
		return period{first: mondayOf(day), end: mondayOf(day).AddDate(0, 0, daysPerWeek), isWeek: true}
	}
	first := day.AddDate(0, 0, 1-day.Day())
	return period{first: first, end: first.AddDate(0, 1, 0), isWeek: false}
}

func (p period) contains(day time.Time) bool { return !day.Before(p.first) && day.Before(p.end) }

// days returns the days of the whole weeks that cover the period.
func (p period) days() []time.Time {
	var days []time.Time
	for day := mondayOf(p.first); day.Before(p.end) || len(days)%daysPerWeek != 0; day = day.AddDate(0, 0, 1) {
		days = append(days, day)
	}
	return days
}

func (p period) title() string {
	if p.isWeek {
		return datefmt.Date(p.first) + " - " + datefmt.Date(p.end.AddDate(0, 0, -1))
	}
	return i18n.T("schedule.month_title", p.first.Format("01/2006"))
}

// meetingsOn returns the meetings that take place on day, by start time. A meeting of several days is on each of them.
func meetingsOn(day time.Time, meetings []agenda.MeetingRow) []agenda.MeetingRow {
	next := day.AddDate(0, 0, 1)
	var found []agenda.MeetingRow
	for _, m := range meetings {
		startsOnDay := !m.Starts.Before(day) && m.Starts.Before(next)
		continuesOnDay := m.Starts.Before(day) && m.Ends.After(day)
		if !m.Starts.IsZero() && (startsOnDay || continuesOnDay) {
			found = append(found, m)
		}
	}

	slices.SortStableFunc(found, func(a, b agenda.MeetingRow) int { return a.Starts.Compare(b.Starts) })
	return found
}
