// Package datefmt writes dates and times in the forms used in Vietnam. Each function uses the time zone of its argument,
// so convert the time to the room's zone first. The zero time gives "", except in the forms for official documents.
package datefmt

import (
	"fmt"
	"time"
)

func format(t time.Time, layout string) string {
	if t.IsZero() {
		return ""
	}
	return t.Format(layout)
}

// Date returns "05/09/2026".
func Date(t time.Time) string { return format(t, "02/01/2006") }

// Day rewrites the date "2026-09-05" as "05/09/2026". It returns any other text unchanged.
func Day[S ~string](day S) string {
	t, err := time.Parse(time.DateOnly, string(day))
	if err != nil {
		return string(day)
	}
	return Date(t)
}

// DayAndMonth returns "05/09".
func DayAndMonth(t time.Time) string { return format(t, "02/01") }

// Month returns "09/2026".
func Month(t time.Time) string { return format(t, "01/2006") }

// TimeWithSeconds returns "08:05:30", for logs.
func TimeWithSeconds(t time.Time) string { return format(t, "15:04:05") }

// Time returns "08:05".
func Time(t time.Time) string { return format(t, "15:04") }

// TimeAndDate returns "08:05, 05/09/2026".
func TimeAndDate(t time.Time) string { return format(t, "15:04, 02/01/2006") }

// Stamp returns "08:05 05/09/2026", for table cells, watermarks and signatures.
func Stamp(t time.Time) string { return format(t, "15:04 02/01/2006") }

// LongDate returns "ngày 05 tháng 9 năm 2026". Days below 10 and the months 1 and 2 have a leading zero (Decree
// 30/2020/NĐ-CP, Annex I).
func LongDate(t time.Time) string {
	month := fmt.Sprint(int(t.Month()))
	if t.Month() <= time.February {
		month = "0" + month
	}
	return fmt.Sprintf("ngày %02d tháng %s năm %d", t.Day(), month, t.Year())
}

// LongTime returns "08 giờ 05", for official documents.
func LongTime(t time.Time) string { return t.Format("15 giờ 04") }

// LongTimeAndDate returns "08 giờ 05, ngày 05 tháng 9 năm 2026", for official documents.
func LongTimeAndDate(t time.Time) string { return LongTime(t) + ", " + LongDate(t) }

// LongWeekdayAndDate returns LongDate after the weekday, such as "thứ Ba, ngày 24 tháng 11 năm 2026".
func LongWeekdayAndDate(t time.Time) string {
	return [...]string{"Chủ nhật", "thứ Hai", "thứ Ba", "thứ Tư", "thứ Năm", "thứ Sáu", "thứ Bảy"}[t.Weekday()] + ", " + LongDate(t)
}
