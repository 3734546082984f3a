package document

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// CleanTitle normalises s to one line of NFC text, at most MaxTitleRunes long.
func CleanTitle(s string) string {
	s = strings.Map(func(r rune) rune {
		switch {
		case unicode.IsSpace(r):
			return ' '
		case unicode.IsControl(r), unicode.Is(unicode.Bidi_Control, r), r == unicode.ReplacementChar:
			return -1
		}
		return r
	}, s)

	s = norm.NFC.String(strings.Join(strings.Fields(s), " "))
	runes := 0
	for i := range s {
		if runes == MaxTitleRunes {
			return s[:i]
		}
		runes++
	}

	return s
}

// CleanNames applies CleanTitle to the names that the signature's certificates supplied.
func (s *Signature) CleanNames() {
	s.SignerName = CleanTitle(s.SignerName)
	s.SignerUnit = CleanTitle(s.SignerUnit)
	s.Issuer = CleanTitle(s.Issuer)
	for i := range s.Timestamps {
		s.Timestamps[i].Authority = CleanTitle(s.Timestamps[i].Authority)
	}
}

// FirstLine returns the first line of an error's text. Libraries that parse files may append a stack trace.
func FirstLine(err error) string {
	line, _, _ := strings.Cut(err.Error(), "\n")
	return line
}
