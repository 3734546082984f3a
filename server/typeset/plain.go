package typeset

import (
	"strings"
	"unicode"
)

// Sanitize makes untrusted text safe to typeset. It disables the ** and __ markup and replaces characters that the
// fonts cannot encode.
func Sanitize(text string) string {
	text = strings.Map(sanitizeRune, text)
	separate := strings.NewReplacer("**", "* *", "__", "_ _").Replace
	text = separate(separate(text)) // once leaves pairs in a longer run
	return strings.Join(strings.Fields(text), " ")
}

// sanitizeRune replaces runes outside the Basic Multilingual Plane, such as emoji, and drops format characters, such
// as direction overrides.
func sanitizeRune(r rune) rune {
	switch {
	case r > 0xffff:
		return '?'
	case unicode.Is(unicode.Cf, r):
		return -1
	}
	return r
}
