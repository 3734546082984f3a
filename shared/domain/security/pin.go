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

// commonPINsAndPasswords lists easily guessed secrets that the pattern rules do not catch. Most come from lists of
// popular passwords.
var commonPINsAndPasswords = map[string]bool{
	"112233": true, "223344": true, "332211": true, "123321": true, "111222": true, "102030": true,
	"147258": true, "159753": true, "147369": true, "258369": true, "789456": true, "123654": true,
	"11223344": true, "12341234": true, "1234512345": true, "123456123456": true,
	"password": true, "password1": true, "password123": true, "passw0rd": true, "matkhau1": true,
	"matkhau123": true, "mật khẩu": true, "mậtkhẩu1": true, "qwertyui": true, "qwerty123": true,
	"qwertyuiop": true, "asdfghjk": true, "asdfghjkl": true, "1q2w3e4r": true, "abc12345": true,
	"phonghop": true, "phonghop1": true, "phonghop123": true, "vietnam1": true, "admin123": true,
	"administrator": true, "iloveyou": true, "anhyeuem": true,
}

// maxRepeatedPatternLength is the length of the longest group that isRepeatedPattern finds.
const maxRepeatedPatternLength = 3

// IsCommon reports whether a PIN or a password in NFC is a popular one, a run such as 123456, or a repeated group.
func IsCommon(secret string) bool {
	runes := []rune(secret)
	return isRepeatedPattern(runes) || hasConstantStep(runes, 1) || hasConstantStep(runes, -1) ||
		commonPINsAndPasswords[strings.ToLower(secret)]
}

// hasConstantStep reports whether each rune differs from the previous one by step. Digits wrap around between 9 and 0.
func hasConstantStep(s []rune, step rune) bool {
	for i, r := range s[1:] {
		last := s[i]
		next := last + step
		switch {
		case last == '9' && step > 0:
			next = '0'
		case last == '0' && step < 0:
			next = '9'
		}

		if r != next {
			return false
		}
	}

	return true
}

// isRepeatedPattern reports whether s is a repeated short group, such as 111111, 121212 or 123123.
func isRepeatedPattern(s []rune) bool {
	for size := 1; size <= maxRepeatedPatternLength; size++ {
		same := true
		for i := size; i < len(s); i++ {
			same = same && s[i] == s[i-size]
		}
		if same {
			return true
		}
	}

	return false
}
