package roster

import (
	"maps"
	"slices"
	"strconv"
	"time"

	"phonghop/shared/domain/workday"
)

// Limits on the yearly holiday schedules.
const (
	MaxYears       = 50  // years with a schedule
	MaxDaysOff     = 100 // days off per year, and likewise make-up working days
	minHolidayYear = 2000
	maxHolidayYear = 2199
)

// SetDaysOff sets or replaces the holiday schedule of a year.
type SetDaysOff struct {
	Year   int                     `json:"year"`
	Notice workday.HolidaySchedule `json:"notice"`
}

// RemoveDaysOff removes a year's schedule, so that the built-in holidays apply again.
type RemoveDaysOff struct {
	Year int `json:"year"`
}

func (SetDaysOff) requiredRole() Role    { return Secretary }
func (RemoveDaysOff) requiredRole() Role { return Secretary }

// Holiday events, all at version 1.
type (
	// DaysOffSet sets a year's holiday schedule.
	DaysOffSet struct {
		Year   int                     `json:"year"`
		Notice workday.HolidaySchedule `json:"notice"`
	}
	// DaysOffRemoved removes a year's holiday schedule.
	DaysOffRemoved struct {
		Year int `json:"year"`
	}
)

// Kind implements Event.
func (DaysOffSet) Kind() string { return "days_off.set" }

// Kind implements Event.
func (DaysOffRemoved) Kind() string { return "days_off.removed" }

var _ = eventTypes.Declare(DaysOffSet{}, DaysOffRemoved{})

func (c SetDaysOff) decide(s State, _ Actor) ([]Event, error) {
	if c.Year < minHolidayYear || c.Year > maxHolidayYear {
		return nil, &Refusal{"invalid", "year"}
	}

	n := c.Notice
	var err error
	if n.OfficialNotice, err = cleanLine("notice.official_notice", n.OfficialNotice, 1, MaxRuleSource); err != nil {
		return nil, err
	}
	if n.DatesOff, err = normalizeDays(c.Year, "notice.dates_off", n.DatesOff); err != nil {
		return nil, err
	}
	if n.ExtraWorkingDates, err = normalizeDays(c.Year, "notice.extra_working_dates", n.ExtraWorkingDates); err != nil {
		return nil, err
	}
	if slices.ContainsFunc(n.ExtraWorkingDates, func(day string) bool { return slices.Contains(n.DatesOff, day) }) {
		return nil, &Refusal{"invalid", "notice.extra_working_dates"}
	}

	old, exists := s.DaysOff[c.Year]
	switch {
	case exists &&
		old.OfficialNotice == n.OfficialNotice &&
		slices.Equal(old.DatesOff, n.DatesOff) &&
		slices.Equal(old.ExtraWorkingDates, n.ExtraWorkingDates):
		return nil, nil
	case !exists && len(s.DaysOff) >= MaxYears:
		return nil, &Refusal{"too_many", "years"}
	}

	return []Event{DaysOffSet{c.Year, n}}, nil
}

// normalizeDays checks that every date in days belongs to the given year. It returns the dates sorted and without
// duplicates.
func normalizeDays(year int, field string, days []string) ([]string, error) {
	if len(days) > MaxDaysOff {
		return nil, &Refusal{"too_many", field}
	}

	for _, day := range days {
		if t, err := time.Parse(time.DateOnly, day); err != nil || t.Year() != year {
			return nil, &Refusal{"invalid", field + " " + strconv.Quote(day)}
		}
	}

	return slices.Compact(slices.Sorted(slices.Values(days))), nil
}

func (c RemoveDaysOff) decide(s State, _ Actor) ([]Event, error) {
	if _, ok := s.DaysOff[c.Year]; !ok {
		return nil, nil
	}
	return []Event{DaysOffRemoved(c)}, nil
}

func (e DaysOffSet) apply(s State) State {
	s.DaysOff = maps.Clone(s.DaysOff)
	if s.DaysOff == nil {
		s.DaysOff = workday.Calendar{}
	}
	s.DaysOff[e.Year] = e.Notice
	return s
}

func (e DaysOffRemoved) apply(s State) State {
	s.DaysOff = maps.Clone(s.DaysOff)
	delete(s.DaysOff, e.Year)
	return s
}
