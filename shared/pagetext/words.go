package pagetext

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// IsCapitals reports whether s has a capital letter and no small one.
func IsCapitals(s string) bool {
	return strings.ContainsFunc(s, unicode.IsUpper) && !strings.ContainsFunc(s, unicode.IsLower)
}

// IsMostlyCapitals is IsCapitals for text that may be recognised from a scan. It requires three capitals, and allows one small
// letter for each five more.
func IsMostlyCapitals(s string) bool {
	upper := 0
	lower := 0
	for _, r := range s {
		if unicode.IsUpper(r) {
			upper++
		} else if unicode.IsLower(r) {
			lower++
		}
	}

	return upper >= 3+5*lower
}

// StartsWithCapital reports whether the first character of s is a capital letter.
func StartsWithCapital(s string) bool {
	r, _ := utf8.DecodeRuneInString(s)
	return unicode.IsUpper(r)
}

// EndsSentence reports whether s ends with a mark that closes a sentence or a clause. Closing quotes and brackets may follow.
func EndsSentence(s string) bool {
	r, _ := utf8.DecodeLastRuneInString(strings.TrimRight(s, `”")`))
	return strings.ContainsRune(".:;!?…", r)
}

const (
	maxPageDigits      = 4
	maxPageCountDigits = 3 // "3/2026" is a month
)

// PageNumber returns the page that s states, if s has the form of a page number: "3", "- 3 -", "Trang 3", "3/12" or "Page 3 of 12".
// Whether it stands where page numbers do is for the caller to check.
func PageNumber(s string) (page int, ok bool) {
	s = strings.ReplaceAll(strings.ToLower(s), "–", "-")
	if inner, endsWithDash := strings.CutSuffix(s, "-"); endsWithDash { // "-3" alone is a negative number
		s = strings.TrimPrefix(inner, "-")
	}
	for _, label := range []string{"trang ", "page ", "- "} {
		s = strings.TrimPrefix(s, label)
	}

	number, count, hasCount := strings.Cut(strings.Replace(s, "of", "/", 1), "/")
	if _, isCount := parseDigits(count, maxPageCountDigits); hasCount && !isCount {
		return 0, false
	}

	return parseDigits(number, maxPageDigits)
}

func parseDigits(s string, maxDigits int) (int, bool) {
	s = strings.TrimSpace(s)
	n, err := strconv.ParseUint(s, 10, 16)
	if err != nil || len(s) > maxDigits {
		return 0, false
	}
	return int(n), true
}
