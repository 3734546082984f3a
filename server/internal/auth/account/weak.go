package account

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"phonghop/shared/domain/security"
)

const (
	minPINDigits               = 6
	minPasswordRunes           = 8
	maxSecretBytes             = 128 // bytes, in NFC
	maxUnnormalisedSecretBytes = 4 * maxSecretBytes
	maxRepeatedPatternLength   = 3 // length of the longest repeated pattern that is rejected
)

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

// normaliseSecret converts a secret to NFC before hashing, because devices encode letters such as "ế" differently. ok
// is false if it cannot be a valid secret.
func normaliseSecret(secret string) (out string, ok bool) {
	if len(secret) > maxUnnormalisedSecretBytes || !utf8.ValidString(secret) {
		return "", false
	}
	out = norm.NFC.String(secret)
	return out, out != "" && len(out) <= maxSecretBytes
}

// ValidateSecret returns a *WeakSecretError if a new secret would be rejected.
func ValidateSecret(secret string) error {
	_, err := normaliseAndValidate(secret)
	return err
}

// normaliseAndValidate returns the normalised form of a new secret, or a *WeakSecretError.
func normaliseAndValidate(secret string) (string, error) {
	if !utf8.ValidString(secret) || strings.ContainsFunc(secret, func(r rune) bool { return !unicode.IsGraphic(r) }) {
		return "", &WeakSecretError{InvalidText}
	}

	out, ok := normaliseSecret(secret)
	n := utf8.RuneCountInString(out)
	switch {
	case !ok && secret != "":
		return "", &WeakSecretError{TooLong}
	case n < minPINDigits || (n < minPasswordRunes && IsPassword(out)):
		return "", &WeakSecretError{TooShort}
	case commonPINsAndPasswords[strings.ToLower(out)] ||
		hasConstantStep([]rune(out), 1) ||
		hasConstantStep([]rune(out), -1) ||
		isRepeatedPattern([]rune(out)):
		return "", &WeakSecretError{TooCommon}
	case security.IsDate(out):
		return "", &WeakSecretError{IsDate}
	}

	return out, nil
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

// IsPassword reports whether a secret is a password rather than a PIN, which has only digits.
func IsPassword(secret string) bool {
	return strings.ContainsFunc(secret, func(r rune) bool { return r < '0' || r > '9' })
}
