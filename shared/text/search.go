package text

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// LowerWithAccents returns the form of s for accent-sensitive comparison: NFC and lower case. It also unifies the
// position of the tone mark in oa, oe and uy, because two spellings are in use (hòa and hoà are the same word).
func LowerWithAccents(s string) string {
	if isASCII(s) {
		return strings.ToLower(s)
	}
	s = strings.ToLower(norm.NFC.String(s))
	if !strings.ContainsAny(s, oldSpellingToneVowels) {
		return s
	}
	return toneMarkMover.Replace(s)
}

// LowerWithoutAccents removes accents and lowers the case: "Đặng Thị Hòa" becomes "dang thi hoa".
func LowerWithoutAccents(s string) string {
	if isASCII(s) {
		return strings.ToLower(s)
	}
	for _, r := range s {
		if int(r) >= len(unaccentedLatinLetters) || unaccentedLatinLetters[r] == 0 {
			// NFD also splits scripts such as Hangul into parts that are letters, not accents. Convert back to NFC to
			// join those parts again.
			return norm.NFC.String(strings.Map(foldRune, norm.NFD.String(s)))
		}
	}
	return strings.Map(func(r rune) rune { return unaccentedLatinLetters[r] }, s)
}

// foldRune converts one rune of decomposed text to lower case without accents. It returns -1 to drop the rune.
func foldRune(r rune) rune {
	switch {
	case unicode.Is(unicode.Mn, r):
		return -1
	case r == 'đ' || r == 'Đ':
		return 'd'
	}
	return unicode.ToLower(r)
}

func isASCII(s string) bool {
	for i := range len(s) {
		if s[i] >= utf8.RuneSelf {
			return false
		}
	}
	return true
}

// oldSpellingToneVowels are the vowels that carry the tone mark in the old spelling of oa, oe and uy. toneMarkMover
// changes only vowel pairs that start with one of them.
const oldSpellingToneVowels = "òóỏõọùúủũụ"

// toneMarkMover converts the old spelling of oa, oe and uy by moving the tone mark from the first vowel to the second:
// "òa" becomes "oà".
var toneMarkMover = strings.NewReplacer(
	"òa", "oà", "óa", "oá", "ỏa", "oả", "õa", "oã", "ọa", "oạ",
	"òe", "oè", "óe", "oé", "ỏe", "oẻ", "õe", "oẽ", "ọe", "oẹ",
	"ùy", "uỳ", "úy", "uý", "ủy", "uỷ", "ũy", "uỹ", "ụy", "uỵ",
)

// Tokens splits normalized text into search tokens: runs of letters, digits and combining marks.
func Tokens(s string) []string {
	return strings.FieldsFunc(s, func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsNumber(r) && !unicode.Is(unicode.Mn, r)
	})
}

// MaxQueryRunes is the maximum length of a query in runes.
const MaxQueryRunes = 200

// Query is a search phrase that matches whole, consecutive words. A query with any accent is accent-sensitive; one
// without matches all spellings ("dau tu" finds "đầu tư"). It is immutable.
type Query struct {
	accentSensitive bool
	tokens          []string
}

// ParseQuery parses user input. ok is false if it is not UTF-8, is too long, or has no letter or digit.
func ParseQuery(input string) (q Query, ok bool) {
	line, ok := CleanLine(input, 1, MaxQueryRunes)
	if !ok {
		return Query{}, false
	}
	exact, folded := LowerWithAccents(line), LowerWithoutAccents(line)
	q.accentSensitive = exact != folded
	if q.accentSensitive {
		q.tokens = Tokens(exact)
	} else {
		q.tokens = Tokens(folded)
	}
	return q, len(q.tokens) > 0
}

// IsAccentSensitive reports whether the query is accent-sensitive.
func (q Query) IsAccentSensitive() bool { return q.accentSensitive }

// Phrase returns the normalized tokens joined by spaces. It contains only letters, digits and spaces.
func (q Query) Phrase() string { return strings.Join(q.tokens, " ") }

// SearchableForms returns the two forms of a text that Query.Matches needs. Both consist of the text's tokens joined by
// spaces; exact keeps the accents and folded has none.
func SearchableForms(page string) (exact, folded string) {
	return strings.Join(Tokens(LowerWithAccents(page)), " "), strings.Join(Tokens(LowerWithoutAccents(page)), " ")
}

// Matches reports whether a text contains the phrase, given the two forms returned by SearchableForms.
func (q Query) Matches(exact, folded string) bool {
	all, phrase := folded, q.Phrase()
	if q.accentSensitive {
		all = exact
	}
	for at := 0; phrase != ""; {
		i := strings.Index(all[at:], phrase)
		if i < 0 {
			return false
		}
		from, to := at+i, at+i+len(phrase)
		if (from == 0 || all[from-1] == ' ') && (to == len(all) || all[to] == ' ') {
			return true
		}
		at = from + 1
	}
	return false
}

// WordRange is an inclusive range of word indices.
type WordRange struct{ First, Last int }

// Find returns up to limit non-overlapping occurrences of the phrase in a page's words. The words may include
// punctuation.
func (q Query) Find(words []string, limit int) []WordRange {
	if len(q.tokens) == 0 || limit <= 0 {
		return nil
	}
	form := LowerWithoutAccents
	if q.accentSensitive {
		form = LowerWithAccents
	}
	var all []string
	var owners []int
	var out []WordRange
	at := 0
	for i, w := range words {
		for _, t := range Tokens(form(w)) {
			all, owners = append(all, t), append(owners, i)
		}
		for at+len(q.tokens) <= len(all) {
			if !hasPrefixTokens(all[at:], q.tokens) {
				at++
				continue
			}
			end := at + len(q.tokens)
			if out = append(out, WordRange{owners[at], owners[end-1]}); len(out) == limit {
				return out
			}
			at = end
		}
	}
	return out
}

func hasPrefixTokens(tokens, prefix []string) bool {
	for i, w := range prefix {
		if tokens[i] != w {
			return false
		}
	}
	return true
}
