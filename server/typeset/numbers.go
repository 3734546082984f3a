package typeset

import (
	"math"
	"strconv"
	"strings"
)

// Number formats an integer in Vietnamese style: 12.480.
func Number(v int64) string {
	sign := ""
	if v < 0 {
		sign = "-"
		v = -v
	}

	digits := strconv.FormatInt(v, 10)
	var b strings.Builder
	for i, r := range digits {
		if i > 0 && (len(digits)-i)%3 == 0 {
			b.WriteByte('.')
		}
		b.WriteRune(r)
	}

	return sign + b.String()
}

// FormatDecimal formats v with a decimal comma and the given number of decimal places: 8,7.
func FormatDecimal(v float64, digits int) string {
	scale := math.Pow(10, float64(digits))
	rounded := math.Round(math.Abs(v)*scale) / scale
	whole, frac := math.Modf(rounded)

	out := Number(int64(whole))
	if digits > 0 {
		out += "," + strconv.FormatInt(int64(math.Round(frac*scale))+int64(scale), 10)[1:]
	}
	if v < 0 && rounded != 0 {
		out = "-" + out
	}

	return out
}

// FormatPercent formats part/whole as a percentage with one decimal place: 95,2%. It returns "-" if whole is 0.
func FormatPercent(part, whole int64) string {
	if whole == 0 {
		return "-"
	}
	return FormatDecimal(float64(part)*100/float64(whole), 1) + "%"
}
