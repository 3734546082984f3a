package roster

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"phonghop/shared/domain/workday"
)

func newSchedule(off, worked []string) workday.HolidaySchedule {
	return workday.HolidaySchedule{OfficialNotice: "Thông báo số 12/TB-BNV", DatesOff: off, ExtraWorkingDates: worked}
}

func TestSetDaysOffPerYear(t *testing.T) {
	first := SetDaysOff{2028, newSchedule([]string{"2028-01-26", "2028-01-25", "2028-01-26"}, []string{"2028-02-05"})}
	s := mustApply(t, stateWithAdmin(), first)

	got := s.DaysOff[2028]
	if !slices.Equal(got.DatesOff, []string{"2028-01-25", "2028-01-26"}) || got.OfficialNotice != first.Notice.OfficialNotice {
		t.Errorf("%+v", got)
	}
	if s.DaysOff.IsWorkingDay(time.Date(2028, 1, 25, 9, 0, 0, 0, workday.VietnamTimeZone)) {
		t.Error("the day is worked")
	}
	if events, err := Decide(s, Actor{Person: "s"}, first); err != nil || len(events) > 0 {
		t.Errorf("the second time: %v, %v", events, err)
	}

	raw, err := s.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	if again, err := Restore(raw); err != nil || !reflect.DeepEqual(again, s) {
		t.Errorf("restored %+v, %v", again, err)
	}

	gone := mustApply(t, s, RemoveDaysOff{2028})
	if len(gone.DaysOff) > 0 || len(s.DaysOff) != 1 {
		t.Error("it is still there, or the state of before is changed")
	}
	if events, err := Decide(gone, Actor{Person: "s"}, RemoveDaysOff{2028}); err != nil || len(events) > 0 {
		t.Errorf("removed twice: %v, %v", events, err)
	}
}

func TestDaysOffLimits(t *testing.T) {
	for want, c := range map[string]SetDaysOff{
		"invalid year":                                    {1999, newSchedule(nil, nil)},
		"invalid notice.official_notice":                  {2028, workday.HolidaySchedule{}},
		`invalid notice.dates_off "2028-02-30"`:           {2028, newSchedule([]string{"2028-02-30"}, nil)},
		`invalid notice.dates_off "2027-12-31"`:           {2028, newSchedule([]string{"2027-12-31"}, nil)},
		"invalid notice.extra_working_dates":              {2028, newSchedule([]string{"2028-01-25"}, []string{"2028-01-25"})},
		"too_many notice.extra_working_dates":             {2028, newSchedule(nil, make([]string, MaxDaysOff+1))},
		`invalid notice.extra_working_dates "25 tháng 1"`: {2028, newSchedule(nil, []string{"25 tháng 1"})},
	} {
		if _, err := Decide(stateWithAdmin(), Actor{Person: "s"}, c); refusalCodeOf(err) != want {
			t.Errorf("%v, want %s", err, want)
		}
	}

	for _, c := range []Command{SetDaysOff{2028, newSchedule(nil, nil)}, RemoveDaysOff{2028}} {
		if _, err := Decide(stateWithAdmin(), Actor{Person: "p"}, c); refusalCodeOf(err) == "" {
			t.Errorf("%T by anybody", c)
		}
	}

	s := stateWithAdmin()
	for i := range MaxYears {
		s = mustApply(t, s, SetDaysOff{2030 + i, newSchedule(nil, nil)})
	}

	if _, err := Decide(s, Actor{Person: "s"}, SetDaysOff{2029, newSchedule(nil, nil)}); refusalCodeOf(err) != "too_many years" {
		t.Errorf("one too many: %v", err)
	}
}
