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
)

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
	case security.IsCommon(out):
		return "", &WeakSecretError{TooCommon}
	case security.IsDate(out):
		return "", &WeakSecretError{IsDate}
	}

	return out, nil
}

// IsPassword reports whether a secret is a password rather than a PIN, which has only digits.
func IsPassword(secret string) bool {
	return strings.ContainsFunc(secret, func(r rune) bool { return r < '0' || r > '9' })
}
