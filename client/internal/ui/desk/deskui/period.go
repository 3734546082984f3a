package deskui

import (
	"time"

	"phonghop/shared/domain/workday"
)

// FirstOfLastDays returns the first day, as 2006-01-02, of a period of days that ends today. It returns "" for 0 days,
// which stand for a whole log.
func FirstOfLastDays(now time.Time, days int) string {
	if days == 0 {
		return ""
	}
	return now.In(workday.VietnamTimeZone).AddDate(0, 0, 1-days).Format(time.DateOnly)
}
