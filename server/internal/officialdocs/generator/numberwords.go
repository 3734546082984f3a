package generator

import "strings"

var digits = []string{"không", "một", "hai", "ba", "bốn", "năm", "sáu", "bảy", "tám", "chín"}

// numberInWords spells out a number below one million in Vietnamese. Official documents give decisive figures in both
// digits and words.
func numberInWords(n int) string {
	switch {
	case n < 0 || n >= 1_000_000:
		return ""
	case n < 10:
		return digits[n]
	case n < 1000:
		return hundredsInWords(n, false)
	}

	out := hundredsInWords(n/1000, false) + " nghìn"
	if rest := n % 1000; rest > 0 {
		out += " " + hundredsInWords(rest, true)
	}

	return out
}

// hundredsInWords spells out a number below 1,000 in Vietnamese. If afterThousands is true, the number follows a
// thousands part. The hundreds digit is then spelled out even if it is zero ("không trăm").
func hundredsInWords(n int, afterThousands bool) string {
	var parts []string
	hundred := n / 100
	ten := n / 10 % 10
	one := n % 10

	if hundred > 0 || afterThousands {
		parts = append(parts, digits[hundred], "trăm")
	}

	switch {
	case ten > 1:
		parts = append(parts, digits[ten], "mươi")
	case ten == 1:
		parts = append(parts, "mười")
	case one > 0 && len(parts) > 0:
		parts = append(parts, "linh")
	}

	switch {
	case one == 1 && ten > 1:
		parts = append(parts, "mốt")
	case one == 5 && ten > 0:
		parts = append(parts, "lăm")
	case one > 0:
		parts = append(parts, digits[one])
	}

	return strings.Join(parts, " ")
}

// romanNumeral formats a number from 1 to 399.
func romanNumeral(n int) string {
	ones := []string{"", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX"}
	return strings.Repeat("C", n/100) + strings.NewReplacer("I", "X", "V", "L", "X", "C").Replace(ones[n/10%10]) + ones[n%10]
}
