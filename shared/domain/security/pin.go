package security

import (
	"strings"
	"time"
)

// dateLayouts are the ways in which people write a date with digits only.
var dateLayouts = []string{"020106", "060102", "010206", "012006", "02012006", "20060102", "01022006"}

// IsDate reports whether a PIN is a date, such as a birthday: day, month and year in any common order, or month and
// year. Four-digit years range from 1900 to 2099. About one in ten six-digit PINs is a date.
func IsDate(pin string) bool {
	if len(pin) < 6 || len(pin) > 8 || strings.Trim(pin, "0123456789") != "" {
		return false
	}

	// Day and month may lack their leading zeros: 291975 is 2 September 1975.
	head := pin[:len(pin)-4]
	year := pin[len(pin)-4:]
	for at := 1; at < len(head); at++ {
		if matchesDateLayout("2/1/2006", head[:at]+"/"+head[at:]+"/"+year) {
			return true
		}
	}

	for _, layout := range dateLayouts {
		if matchesDateLayout(layout, pin) {
			return true
		}
	}

	return false
}

func matchesDateLayout(layout, digits string) bool {
	t, err := time.Parse(layout, digits)
	return err == nil && t.Year() >= 1900 && t.Year() <= 2099
}
