// Package text sanitizes, searches and sorts Vietnamese text, and validates IDs. All external text passes through it
// to be normalized to NFC (macOS sends file names decomposed), stripped of invisible characters and limited in length.
package text

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// MaxID is the maximum length of an ID in bytes.
const MaxID = 64

// ValidID reports whether s consists of 1 to 64 characters from [A-Za-z0-9_-].
func ValidID(s string) bool {
	if len(s) == 0 || len(s) > MaxID {
		return false
	}

	for i := range len(s) {
		c := s[i]
		switch {
		case c >= 'a' && c <= 'z', c >= 'A' && c <= 'Z', c >= '0' && c <= '9', c == '-', c == '_':
			// allowed
		default:
			return false
		}
	}

	return true
}

// CleanLine normalizes one line of text to NFC, removes control, format and direction marks, and collapses and trims
// white space. ok is false if s is not UTF-8 or the result is not minRunes to maxRunes runes long.
func CleanLine(s string, minRunes, maxRunes int) (out string, ok bool) {
	return clean(s, minRunes, maxRunes, false)
}

// Truncate returns at most the first maxRunes runes of s. Invalid UTF-8 becomes U+FFFD.
func Truncate(s string, maxRunes int) string {
	runes := []rune(s)
	return string(runes[:min(len(runes), maxRunes)])
}

// CleanParagraphs is like CleanLine, but keeps line feeds.
func CleanParagraphs(s string, minRunes, maxRunes int) (out string, ok bool) {
	return clean(s, minRunes, maxRunes, true)
}

func clean(s string, minRunes, maxRunes int, keepNewlines bool) (string, bool) {
	// Reject very long input before the expensive normalization. One resulting rune comes from at most 16 bytes: a
	// letter and up to three marks, with at most 4 bytes each.
	if len(s) > maxRunes*16+16 || !utf8.ValidString(s) {
		return "", false
	}

	// Repeat until the text stops changing. Removing a character can let a letter combine with an accent, and
	// normalization can turn a mark into a space. The loop ends because no round makes the text longer.
	out := norm.NFC.String(stripInvisible(norm.NFC.String(s), keepNewlines))
	for again := norm.NFC.String(
		stripInvisible(out, keepNewlines),
	); again != out; again = norm.NFC.String(stripInvisible(out, keepNewlines)) {
		out = again
	}

	n := utf8.RuneCountInString(out)
	return out, n >= minRunes && n <= maxRunes
}

// stripInvisible removes invisible characters and collapses white space.
func stripInvisible(s string, keepNewlines bool) string {
	var b strings.Builder
	b.Grow(len(s))

	blank := false
	for _, r := range s {
		switch {
		case r == '\n' && keepNewlines:
			b.WriteRune('\n')
			blank = false
		case unicode.IsSpace(r):
			blank = true
		case !unicode.IsGraphic(r) || r == utf8.RuneError:
			// Drop control, format, private-use and unassigned characters, and bidi marks.
		default:
			if blank && b.Len() > 0 {
				b.WriteByte(' ')
			}
			blank = false
			b.WriteRune(r)
		}
	}

	return strings.TrimSpace(b.String())
}
