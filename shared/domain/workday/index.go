package workday

import "time"

// Index gives consecutive numbers to the working days of a period. With these numbers, the working days between two
// dates can be counted in constant time.
type Index struct {
	firstDay           time.Time // midnight
	cumulativeWorkdays []int     // cumulative working days up to and including each day
}

// Index numbers the working days between the dates from and to, inclusive.
func (c Calendar) Index(from, to time.Time) Index {
	out := Index{firstDay: startOfDay(from)}
	n := 0
	year := 0
	off := map[string]bool{}
	for day := out.firstDay; !day.After(to); day = day.AddDate(0, 0, 1) {
		if day.Year() != year {
			year = day.Year()
			off = c.workdayOverridesByDate(year)
		}

		isOff, isOverridden := off[day.Format(time.DateOnly)]
		if !isOverridden {
			isOff = isWeekend(day)
		}
		if !isOff {
			n++
		}
		out.cumulativeWorkdays = append(out.cumulativeWorkdays, n)
	}

	return out
}

// workdayOverridesByDate maps each date in the year's schedule to whether it is a day off.
func (c Calendar) workdayOverridesByDate(year int) map[string]bool {
	notice := c.ScheduleFor(year)
	out := map[string]bool{}
	for _, day := range notice.DatesOff {
		out[day] = true
	}

	for _, day := range notice.ExtraWorkingDates {
		out[day] = false
	}

	return out
}

// WorkdayNumberAt returns the sequence number of the last working day on or before t. It returns 0 if t is before the
// indexed period, and the highest number if t is after that period.
func (c Index) WorkdayNumberAt(t time.Time) int {
	if len(c.cumulativeWorkdays) == 0 {
		return 0
	}

	day := int(startOfDay(t).Sub(c.firstDay) / (24 * time.Hour))
	switch {
	case day < 0:
		return 0
	case day >= len(c.cumulativeWorkdays):
		return c.cumulativeWorkdays[len(c.cumulativeWorkdays)-1]
	}

	return c.cumulativeWorkdays[day]
}
