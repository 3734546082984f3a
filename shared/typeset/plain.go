package typeset

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Sanitize makes untrusted text safe to typeset. It disables the ** and __ markup and replaces characters that the
// fonts cannot encode. It also splits long words so that they fit on a line; the parameter longest is the maximum word
// length in runes.
func Sanitize(text string, longest int) string {
	text = strings.Map(sanitizeRune, text)
	text = strings.NewReplacer("**", "* *", "__", "_ _").Replace(text)
	words := strings.Fields(text)
	for i, w := range words {
		if utf8.RuneCountInString(w) <= longest {
			continue
		}
		var b strings.Builder
		n := 0
		for _, r := range w {
			if n > 0 && n%longest == 0 {
				b.WriteByte(' ')
			}
			b.WriteRune(r)
			n++
		}
		words[i] = b.String()
	}
	return strings.Join(words, " ")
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
