package text

import (
	"slices"
	"strings"
)

// MaxQueryRunes is the maximum length of a query in runes.
const MaxQueryRunes = 200

// Query is a search phrase that matches whole, consecutive words. It is immutable.
//
// An exact match has the accents of the phrase. A phrase without any accent matches all spellings exactly ("dau tu"
// finds "đầu tư"). A near miss equals the phrase only in its LooseForm; see WithNearMisses.
type Query struct {
	accentSensitive    bool
	includesNearMisses bool
	tokens             []string
	looseTokens        []string
}

// ParseQuery parses user input into a query for exact matches. ok is false if the input is not UTF-8, is too long, or
// has no letter or digit.
func ParseQuery(input string) (q Query, ok bool) {
	line, ok := CleanLine(input, 1, MaxQueryRunes)
	if !ok {
		return Query{}, false
	}
	exact := LowerWithAccents(line)
	q = Query{accentSensitive: exact != LowerWithoutAccents(line), tokens: Tokens(exact), looseTokens: looseTokens(line)}
	return q, len(q.tokens) > 0
}

// WithNearMisses returns a query that finds the near misses as well as the exact matches.
func (q Query) WithNearMisses() Query {
	q.includesNearMisses = true
	return q
}

// IsAccentSensitive reports whether an exact match must have the accents of the phrase.
func (q Query) IsAccentSensitive() bool { return q.accentSensitive }

// Phrase returns the normalized tokens joined by spaces. It contains only letters, digits and spaces. Look for it in
// the ExactForm of a text if the query is accent-sensitive, and in the FoldedForm otherwise.
func (q Query) Phrase() string { return strings.Join(q.tokens, " ") }

// LoosePhrase returns the phrase to look for in the LooseForm of a text, or "" if the query finds no near misses.
func (q Query) LoosePhrase() string {
	if !q.includesNearMisses {
		return ""
	}
	return strings.Join(q.looseTokens, " ")
}

// Forms holds the forms of a text that Query.Matches needs. The databases index them too; see FormsVersion.
type Forms struct{ Exact, Folded, Loose string }

// FormsVersion must be increased when SearchableForms or Tokens gives another result for any text. The server then rebuilds its
// search index.
const FormsVersion = 1

// SearchableForms returns all forms of a text.
func SearchableForms(s string) Forms {
	return Forms{Exact: ExactForm(s), Folded: FoldedForm(s), Loose: LooseForm(s)}
}

// ExactForm returns the tokens of s in lower case, joined by spaces.
func ExactForm(s string) string { return strings.Join(exactTokens(s), " ") }

// FoldedForm is like ExactForm, but without accents.
func FoldedForm(s string) string { return strings.Join(foldedTokens(s), " ") }

// LooseForm is like FoldedForm, but also separates digits from letters, and writes numbers without thousands separators
// and leading zeros: "Số 05/CV2026: 1.250" becomes "so 5 cv 2026 1250".
func LooseForm(s string) string { return strings.Join(looseTokens(s), " ") }

func exactTokens(s string) []string  { return Tokens(LowerWithAccents(s)) }
func foldedTokens(s string) []string { return Tokens(LowerWithoutAccents(s)) }

// Matches reports whether the query occurs in a text.
func (q Query) Matches(text Forms) bool {
	all := text.Folded
	if q.accentSensitive {
		all = text.Exact
	}
	return containsPhrase(all, q.Phrase()) || containsPhrase(text.Loose, q.LoosePhrase())
}

func containsPhrase(form, phrase string) bool {
	for at := 0; phrase != ""; {
		i := strings.Index(form[at:], phrase)
		if i < 0 {
			return false
		}

		from := at + i
		to := at + i + len(phrase)
		startsWord := from == 0 || form[from-1] == ' '
		endsWord := to == len(form) || form[to] == ' '
		if startsWord && endsWord {
			return true
		}
		at = from + 1
	}

	return false
}

// MayOccurIn is a quick filter for data that contains a text's words, such as its JSON. If it returns false, the text
// has no exact match and no near miss.
func (q Query) MayOccurIn(data string) bool {
	folded := LowerWithoutAccents(data)
	for _, t := range q.looseTokens {
		if isDigit(rune(t[0])) {
			t = t[max(len(t)-digitsPerGroup, 0):] // the text may have thousands separators
		}
		if !strings.Contains(folded, t) {
			return false
		}
	}

	return true
}

// WordRange is an occurrence of a query: an inclusive range of word indices.
type WordRange struct {
	First, Last int
	Near        bool // a near miss, not an exact match
}

// Find returns up to limit occurrences of the query in a page's words: first the exact matches, then the near misses
// that share no word with one, both in reading order. The words may include punctuation.
func (q Query) Find(words []string, limit int) []WordRange {
	tokenize := foldedTokens
	if q.accentSensitive {
		tokenize = exactTokens
	}

	exact := findTokens(words, tokenize, q.tokens, limit)
	if !q.includesNearMisses || len(exact) >= limit {
		return exact
	}

	out := exact
	for _, r := range findTokens(words, looseTokens, q.looseTokens, limit+len(exact)) {
		overlaps := func(e WordRange) bool { return e.First <= r.Last && r.First <= e.Last }
		if len(out) < limit && !slices.ContainsFunc(exact, overlaps) {
			r.Near = true
			out = append(out, r)
		}
	}

	return out
}

// findTokens returns up to limit non-overlapping occurrences of phrase in the tokens of words.
func findTokens(words []string, tokenize func(string) []string, phrase []string, limit int) (out []WordRange) {
	if len(phrase) == 0 || limit <= 0 {
		return nil
	}

	var all []string
	var owners []int
	at := 0
	for i, w := range words {
		for _, t := range tokenize(w) {
			all = append(all, t)
			owners = append(owners, i)
		}

		for end := at + len(phrase); end <= len(all); end = at + len(phrase) {
			if !slices.Equal(all[at:end], phrase) {
				at++
				continue
			}
			out = append(out, WordRange{First: owners[at], Last: owners[end-1]})
			if len(out) == limit {
				return out
			}
			at = end
		}
	}

	return out
}
