// Package textcheck finds the words and numbers that a conversion lost or added. It compares the [Passage] values of the
// source file with the text of the result. [Compare] returns a [Difference] for each passage that is incomplete, and
// [FindAdditions] one for each line of the result that has more than the source.
package textcheck

import (
	"index/suffixarray"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Place is the kind of place in a source file. Its values are stored, and are part of the HTTP API.
type Place string

// The kinds of place. The comments give the meaning of Passage.Ref.
const (
	Paragraph Place = "paragraph" // Ref is empty
	Footnote  Place = "footnote"  // Ref is empty
	Table     Place = "table"     // the table's 1-based number
	Cell      Place = "cell"      // sheet and cell, such as "Dự toán!B4"
	Slide     Place = "slide"     // the slide's 1-based number
	Page      Place = "page"      // the 1-based number of a page of the result, which has words that the source lacks
)

// Passage is a paragraph or cell that the author of the source file can see.
type Passage struct {
	Place Place
	Ref   string
	Text  string // a line break or tab is "\n" or "\t"
}

// Difference describes a passage with missing words or, if Place is Page, a line with added words. Each string has at
// most MaxExcerptRunes runes.
type Difference struct {
	Place Place  `json:"place"`
	Ref   string `json:"ref,omitempty"`
	Start string `json:"start"` // the beginning of the passage or line
	Words string `json:"words"` // the missing or added words and numbers, separated by spaces
}

// MaxExcerptRunes limits the strings of a Difference.
const MaxExcerptRunes = 60

// minDistinctBytes is the length from which a word is unlikely to occur by chance inside other words.
const minDistinctBytes = 7

// Compare returns the passages of source that have words or numbers which result lacks, in the order of source. It
// ignores order, case, punctuation, the separators in numbers and line breaks inside words. It counts repetitions: a
// number that the source has three times must be in the result three times.
func Compare(source []Passage, result string) []Difference {
	resultTokens := tokenize(result)
	unmatched := map[string]int{}
	for _, t := range resultTokens {
		unmatched[t.key]++
	}

	whole := suffixarray.New([]byte(joinKeys(resultTokens)))
	missing, sourceCount := matchWholeWords(source, whole, unmatched)

	// A word may be split over two lines, or joined to a neighbour such as a footnote mark.
	split := countSplitWords(resultTokens, unmatched)
	leftover := suffixarray.New([]byte(joinKeys(slices.DeleteFunc(resultTokens, func(t token) bool {
		unmatched[t.key]--
		return unmatched[t.key] < 0
	}))))
	spare := map[string]int{}

	isFoundInPieces := func(t token) bool {
		if _, counted := spare[t.key]; !counted {
			need := sourceCount[t.key]
			spare[t.key] = max(split[t.key], len(leftover.Lookup([]byte(t.key), need)))
			if len(t.key) >= minDistinctBytes && len(whole.Lookup([]byte(t.key), need)) == need {
				spare[t.key] = need
			}
		}
		spare[t.key]--
		return spare[t.key] >= 0
	}

	var losses []Difference
	for i, p := range source {
		var words []string
		for _, t := range missing[i] {
			if !isFoundInPieces(t) {
				words = append(words, t.text)
			}
		}

		if len(words) > 0 {
			losses = append(losses, Difference{
				Place: p.Place,
				Ref:   excerpt(p.Ref),
				Start: excerpt(p.Text),
				Words: excerpt(strings.Join(words, " ")),
			})
		}
	}

	return losses
}

// matchWholeWords subtracts the source's words from unmatched. It returns the words without a match, by passage, and
// how often the source has each word. Passages that the result contains in one piece are matched first, so that the
// loss of a common word is attributed to the passage that lost it.
func matchWholeWords(
	source []Passage,
	result *suffixarray.Index,
	unmatched map[string]int,
) (missing [][]token, sourceCount map[string]int) {
	missing = make([][]token, len(source))
	sourceCount = map[string]int{}
	match := func(i int, tokens []token) {
		for _, t := range tokens {
			sourceCount[t.key]++
			if unmatched[t.key] > 0 {
				unmatched[t.key]--
			} else {
				missing[i] = append(missing[i], t)
			}
		}
	}

	var broken []int
	for i, p := range source {
		if tokens := tokenize(p.Text); len(result.Lookup([]byte(joinKeys(tokens)), 1)) > 0 {
			match(i, tokens)
		} else {
			broken = append(broken, i)
		}
	}

	for _, i := range broken {
		match(i, tokenize(source[i].Text))
	}

	return missing, sourceCount
}

// countSplitWords counts the words that two or three neighbouring tokens form, if the result has more of each than the source. A
// narrow cell breaks "2024" into "20" and "24", which may also be words of their own elsewhere.
func countSplitWords(result []token, unmatched map[string]int) map[string]int {
	const maxPieces = 3
	counts := map[string]int{}
	for from := range result {
		for to := from; to < min(from+maxPieces, len(result)) && unmatched[result[to].key] > 0; to++ {
			counts[joinKeys(result[from:to+1])] += min(to-from, 1)
		}
	}
	return counts
}

// token is a word or a number.
type token struct {
	text string // as written
	key  string // in lower case and without separators
}

var separatorRemover = strings.NewReplacer(".", "", ",", "")

func tokenize(text string) []token {
	runes := []rune(norm.NFKC.String(strings.ReplaceAll(text, "\u00ad", ""))) // NFKC expands ligatures
	var out []token
	for from := 0; from < len(runes); {
		to := from + 1
		switch {
		case unicode.IsDigit(runes[from]):
			for to < len(runes) && continuesNumber(runes[to:]) {
				to++
			}
		case isComparableLetter(runes[from]):
			for to < len(runes) && isComparableLetter(runes[to]) {
				to++
			}
		default:
			from++
			continue
		}

		word := string(runes[from:to])
		out = append(out, token{word, separatorRemover.Replace(strings.ToLower(word))})
		from = to
	}

	return out
}

// continuesNumber reports whether rest, which must not be empty, starts with a digit, or with a separator and a digit.
func continuesNumber(rest []rune) bool {
	if rest[0] == '.' || rest[0] == ',' {
		return len(rest) > 1 && unicode.IsDigit(rest[1])
	}
	return unicode.IsDigit(rest[0])
}

// isComparableLetter excludes the scripts whose letters are reordered or merged in the text of a PDF.
func isComparableLetter(r rune) bool {
	return unicode.In(r, unicode.Latin, unicode.Greek, unicode.Cyrillic, unicode.Han)
}

func joinKeys(tokens []token) string {
	var out strings.Builder
	for _, t := range tokens {
		out.WriteString(t.key)
	}
	return out.String()
}

func excerpt(text string) string {
	runes := []rune(strings.Join(strings.Fields(text), " "))
	if len(runes) <= MaxExcerptRunes {
		return string(runes)
	}

	cut := string(runes[:MaxExcerptRunes-1])
	if space := strings.LastIndexByte(cut, ' '); space > 0 { // half a number would mislead
		cut = cut[:space]
	}

	return cut + "…"
}
