// Package workday computes the working days of Vietnamese authorities: Monday to Friday except public holidays, in
// Vietnam time.
//
// The days off are announced each year. If the office has entered a year's Schedule, only that is used. Other years
// use built-in data: fixed holidays, a table of lunar holidays, and the customary days around them, so a person should
// confirm such dates.
//
// The package has no clock, randomness or I/O.
package workday

import (
	"slices"
	"time"
)

// VietnamTimeZone is the time zone used everywhere, regardless of device settings. All of Vietnam is on UTC+7 all year
// (Decision 134/2002/QĐ-TTg).
var VietnamTimeZone = time.FixedZone("+07", 7*60*60)

// HolidaySchedule is the complete holiday schedule of a year. Apart from weekends, only the days it lists are off.
type HolidaySchedule struct {
	// OfficialNotice is the official notice, e.g. "Thông báo số 12/TB-BNV".
	OfficialNotice string `json:"official_notice"`
	// DatesOff lists the days off (2006-01-02). Weekends need not be listed.
	DatesOff []string `json:"dates_off,omitempty"`
	// ExtraWorkingDates lists the weekend days that are make-up working days.
	ExtraWorkingDates []string `json:"extra_working_dates,omitempty"`
}

// Calendar holds the schedules entered by the office, by year. Other years use the built-in data.
type Calendar map[int]HolidaySchedule

// IsWorkingDay reports whether t falls on a working day in Vietnam.
func (c Calendar) IsWorkingDay(t time.Time) bool {
	day := startOfDay(t)
	n := c.ScheduleFor(day.Year())
	switch on := day.Format(time.DateOnly); {
	case slices.Contains(n.ExtraWorkingDates, on):
		return true
	case slices.Contains(n.DatesOff, on):
		return false
	}

	return !isWeekend(day)
}

// NextWorkday returns t if t falls on a working day. Otherwise it returns the next working day, with the time of day of
// t.
func (c Calendar) NextWorkday(t time.Time) time.Time {
	for !c.IsWorkingDay(t) {
		t = t.In(VietnamTimeZone).AddDate(0, 0, 1)
	}
	return t
}

// AddWorkdays returns t moved forward by n working days, with the time of day unchanged. The day of t is not counted. n
// must not be negative.
func (c Calendar) AddWorkdays(t time.Time, n int) time.Time { return c.shiftByWorkdays(t, n, 1) }

// SubtractWorkdays returns t moved back by n working days, with the time of day unchanged. The day of t is not counted.
// n must not be negative.
func (c Calendar) SubtractWorkdays(t time.Time, n int) time.Time { return c.shiftByWorkdays(t, n, -1) }

func (c Calendar) shiftByWorkdays(t time.Time, n, step int) time.Time {
	for t = t.In(VietnamTimeZone); n > 0; {
		t = t.AddDate(0, 0, step)
		if c.IsWorkingDay(t) {
			n--
		}
	}
	return t
}

// HasHolidaySchedule reports whether the official holiday schedule for the year of t is known. If it is not, the
// calendar assumes the customary days off, and has no lunar holidays from 2036 on. A person must then check the
// computed dates.
func (c Calendar) HasHolidaySchedule(t time.Time) bool {
	year := t.In(VietnamTimeZone).Year()
	if _, ok := c[year]; ok {
		return true
	}
	_, ok := holidayAdjustmentsByYear[year]
	return ok
}

// ScheduleFor returns the holiday schedule that the office entered for the year. If there is none, it returns the
// built-in schedule, whose Source is empty.
func (c Calendar) ScheduleFor(year int) HolidaySchedule {
	if n, ok := c[year]; ok {
		return n
	}
	return builtinSchedule(year)
}

// builtinSchedule returns the built-in holidays of a year as a Schedule.
func builtinSchedule(year int) HolidaySchedule {
	var out HolidaySchedule
	differs := holidayAdjustmentsByYear[year]
	for _, d := range differs.extraWorkingDays {
		if day := d.dateInYear(year); isWeekend(day) {
			out.ExtraWorkingDates = append(out.ExtraWorkingDates, day.Format(time.DateOnly))
		}
	}

	for _, d := range differs.extraDaysOff {
		out.DatesOff = append(out.DatesOff, d.dateInYear(year).Format(time.DateOnly))
	}

	for _, day := range holidays(year) {
		if !slices.Contains(differs.extraWorkingDays, monthDay{day.Month(), day.Day()}) {
			out.DatesOff = append(out.DatesOff, day.Format(time.DateOnly))
		}
	}

	slices.Sort(out.DatesOff)
	out.DatesOff = slices.Compact(out.DatesOff)
	return out
}

// startOfDay returns the midnight that starts the day of t in Vietnam.
func startOfDay(t time.Time) time.Time {
	y, m, d := t.In(VietnamTimeZone).Date()
	return time.Date(y, m, d, 0, 0, 0, 0, VietnamTimeZone)
}

func isWeekend(day time.Time) bool {
	return day.Weekday() == time.Saturday || day.Weekday() == time.Sunday
}

// monthDay is a date without a year.
type monthDay struct {
	month time.Month
	day   int
}

func (d monthDay) dateInYear(year int) time.Time {
	return time.Date(year, d.month, d.day, 0, 0, 0, 0, VietnamTimeZone)
}

// fixedHolidays are the holidays with a fixed date. The second day off for National Day is announced each year as
// either 1 or 3 September. This list assumes 1 September.
var fixedHolidays = []monthDay{{time.January, 1}, {time.April, 30}, {time.May, 1}, {time.September, 1}, {time.September, 2}}

// cultureDayHoliday is the date of Culture Day, which is a public holiday from the year cultureDayFirstYear onwards
// (Resolution 28/2026/QH16).
var cultureDayHoliday = monthDay{time.November, 24}

const cultureDayFirstYear = 2026

// holidayAdjustment describes how the Government's schedule for a year differs from the customary one. It lists the
// extra days off and the extra working days.
type holidayAdjustment struct{ extraDaysOff, extraWorkingDays []monthDay }

var holidayAdjustmentsByYear = map[int]holidayAdjustment{
	2026: {
		extraDaysOff:     []monthDay{{time.January, 2}, {time.August, 31}},
		extraWorkingDays: []monthDay{{time.January, 10}, {time.August, 22}},
	},
	2027: {
		extraDaysOff:     []monthDay{{time.February, 4}, {time.September, 3}},
		extraWorkingDays: []monthDay{{time.February, 11}, {time.September, 1}},
	},
}

// lunarHolidayDates are a year's lunar holidays: New Year's Day and the Hùng Kings' anniversary (10th day of the 3rd
// month).
type lunarHolidayDates struct{ newYear, hungKingsDay monthDay }

// lunarHolidaysByYear holds the lunar holidays by year.
var lunarHolidaysByYear = map[int]lunarHolidayDates{
	2026: {monthDay{time.February, 17}, monthDay{time.April, 26}},
	2027: {monthDay{time.February, 6}, monthDay{time.April, 16}},
	2028: {monthDay{time.January, 26}, monthDay{time.April, 4}},
	2029: {monthDay{time.February, 13}, monthDay{time.April, 23}},
	2030: {monthDay{time.February, 2}, monthDay{time.April, 12}}, // in UTC+7; the Chinese calendar differs by a day
	2031: {monthDay{time.January, 23}, monthDay{time.April, 1}},
	2032: {monthDay{time.February, 11}, monthDay{time.April, 19}},
	2033: {monthDay{time.January, 31}, monthDay{time.April, 9}},
	2034: {monthDay{time.February, 19}, monthDay{time.April, 28}},
	2035: {monthDay{time.February, 8}, monthDay{time.April, 17}},
}

// newYearFirstDayOffset and newYearLastDayOffset bound the five lunar new year holidays, relative to New Year's Day:
// usually the day before it, the day itself and the next three days.
const newYearFirstDayOffset, newYearLastDayOffset = -1, 3

// holidays returns a year's holidays, plus the next working day for each one that falls on a weekend (Labour Code
// 45/2019/QH14, articles 111 and 112).
func holidays(year int) []time.Time {
	var out []time.Time
	for _, d := range fixedHolidays {
		out = append(out, d.dateInYear(year))
	}

	if year >= cultureDayFirstYear {
		out = append(out, cultureDayHoliday.dateInYear(year))
	}

	if l, ok := lunarHolidaysByYear[year]; ok {
		for n := newYearFirstDayOffset; n <= newYearLastDayOffset; n++ {
			out = append(out, l.newYear.dateInYear(year).AddDate(0, 0, n))
		}
		out = append(out, l.hungKingsDay.dateInYear(year))
	}

	slices.SortStableFunc(out, time.Time.Compare)
	for _, day := range slices.Clone(out) {
		if !isWeekend(day) {
			continue
		}
		instead := day
		for isWeekend(instead) || slices.Contains(out, instead) {
			instead = instead.AddDate(0, 0, 1)
		}
		out = append(out, instead)
	}

	return out
}
