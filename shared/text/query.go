package text

import (
	"maps"
	"slices"
	"strings"
)

// MaxQueryRunes is the maximum length of a query in runes.
const MaxQueryRunes = 200

// Fit is the closeness of a match to a Query. Smaller values are closer.
type Fit int

// The fits, from the closest.
const (
	// ExactFit has the query's words in their order, with their accents. A query without any accent matches all spellings: "dau tu"
	// finds "đầu tư".
	ExactFit Fit = iota
	// NearFit equals the query only in its LooseForm.
	NearFit
	// WordsFit has all the query's terms in its LooseForm, in any order and at any distance.
	WordsFit
)

// Query is a search for whole words. Its terms are its words, except that the words within quotation marks are one term. It is
// immutable.
type Query struct {
	accentSensitive bool
	hasQuotation    bool
	loosest         Fit
	tokens          []string
	looseTokens     []string
	terms           [][]string // the loose tokens of each distinct term
}

// ParseQuery parses user input into a query for exact matches. ok is false if the input is not UTF-8, is too long, or
// has no letter or digit. A quotation that is not closed lasts to the end.
func ParseQuery(input string) (q Query, ok bool) {
	line, ok := CleanLine(input, 1, MaxQueryRunes)
	if !ok {
		return Query{}, false
	}

	exact := LowerWithAccents(line)
	q = Query{accentSensitive: exact != LowerWithoutAccents(line), tokens: Tokens(exact), looseTokens: looseTokens(line)}
	for i, part := range strings.Split(straightQuotes.Replace(line), `"`) {
		terms := []string{part}
		if i%2 == 1 {
			q.hasQuotation = true
		} else {
			terms = strings.Fields(part)
		}

		for _, term := range terms {
			q.addTerm(looseTokens(term))
		}
	}

	return q, len(q.tokens) > 0
}

var straightQuotes = strings.NewReplacer("“", `"`, "”", `"`, "«", `"`, "»", `"`)

func (q *Query) addTerm(tokens []string) {
	if len(tokens) > 0 && !slices.ContainsFunc(q.terms, func(other []string) bool { return slices.Equal(other, tokens) }) {
		q.terms = append(q.terms, tokens)
	}
}

// UpTo returns a query that finds the matches of a fit and all closer ones.
func (q Query) UpTo(loosest Fit) Query {
	q.loosest = loosest
	return q
}

// HasQuotation reports whether the input has a quotation mark.
func (q Query) HasQuotation() bool { return q.hasQuotation }

// IsAccentSensitive reports whether an exact match must have the accents of the phrase.
func (q Query) IsAccentSensitive() bool { return q.accentSensitive }

// Phrase returns the normalized tokens joined by spaces. It contains only letters, digits and spaces. Look for it in
// the ExactForm of a text if the query is accent-sensitive, and in the FoldedForm otherwise.
func (q Query) Phrase() string { return strings.Join(q.tokens, " ") }

// LooseAlternatives returns the ways in which a text can match other than exactly. It matches if its LooseForm has all the phrases of one
// of them. A phrase contains only letters, digits and spaces.
func (q Query) LooseAlternatives() (out [][]string) {
	if q.loosest >= NearFit && len(q.looseTokens) > 0 {
		out = append(out, []string{strings.Join(q.looseTokens, " ")})
	}
	if !q.findsWords() {
		return out
	}

	var phrases []string
	for _, term := range q.terms {
		phrases = append(phrases, strings.Join(term, " "))
	}

	return append(out, phrases)
}

// findsWords is false for a single term, which can only match as a phrase.
func (q Query) findsWords() bool { return q.loosest >= WordsFit && len(q.terms) > 1 }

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

	isMissing := func(phrase string) bool { return !containsPhrase(text.Loose, phrase) }
	return containsPhrase(all, q.Phrase()) ||
		slices.ContainsFunc(q.LooseAlternatives(), func(phrases []string) bool { return !slices.ContainsFunc(phrases, isMissing) })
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
// has no match of any fit.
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

// WordRange is an inclusive range of word indices.
type WordRange struct{ First, Last int }

// Match is an occurrence of a query.
type Match struct {
	Fit Fit
	// Ranges are in reading order, and do not touch. There is one, unless Fit is WordsFit.
	Ranges []WordRange
}

// Find returns up to limit occurrences of the query in a page's words: first the exact matches, then the near ones that share no word
// with them, both in reading order. If there are none, it returns the place where the terms stand closest together. The words may include
// punctuation.
func (q Query) Find(words []string, limit int) (out []Match) {
	tokenize := foldedTokens
	if q.accentSensitive {
		tokenize = exactTokens
	}

	exact := findTokens(words, tokenize, q.tokens, limit)
	for _, r := range exact {
		out = append(out, Match{ExactFit, []WordRange{r}})
	}
	if q.loosest == ExactFit || len(out) >= limit {
		return out
	}

	for _, r := range findTokens(words, looseTokens, q.looseTokens, limit+len(exact)) {
		overlaps := func(e WordRange) bool { return e.First <= r.Last && r.First <= e.Last }
		if len(out) < limit && !slices.ContainsFunc(exact, overlaps) {
			out = append(out, Match{NearFit, []WordRange{r}})
		}
	}

	if len(out) == 0 && q.findsWords() {
		if ranges := q.closestTerms(words); ranges != nil {
			return []Match{{WordsFit, ranges}}
		}
	}

	return out
}

// closestTerms returns an occurrence of each term within the shortest run of words that has them all, or nil if one is missing.
func (q Query) closestTerms(words []string) []WordRange {
	type occurrence struct {
		WordRange
		term int
	}

	tokensByWord := map[string][]string{} // so that a word is tokenized once for all terms
	tokenize := func(word string) []string {
		if _, isKnown := tokensByWord[word]; !isKnown {
			tokensByWord[word] = looseTokens(word)
		}
		return tokensByWord[word]
	}

	var all []occurrence
	for i, term := range q.terms {
		for _, r := range findTokens(words, tokenize, term, len(words)) {
			all = append(all, occurrence{r, i})
		}
	}
	slices.SortFunc(all, func(a, b occurrence) int { return a.Last - b.Last })

	byStart := func(a, b WordRange) int { return a.First - b.First }
	latest := map[int]WordRange{}
	shortest := len(words)
	var best []WordRange
	for _, o := range all {
		latest[o.term] = o.WordRange
		if len(latest) < len(q.terms) {
			continue
		}

		ranges := slices.SortedFunc(maps.Values(latest), byStart)
		if length := o.Last - ranges[0].First; length < shortest {
			shortest = length
			best = ranges
		}
	}

	return joinTouching(best)
}

// joinTouching joins the ranges, which must be sorted by their start, that overlap or are adjacent.
func joinTouching(ranges []WordRange) (out []WordRange) {
	for _, r := range ranges {
		if n := len(out); n > 0 && r.First <= out[n-1].Last+1 {
			out[n-1].Last = max(out[n-1].Last, r.Last)
		} else {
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
