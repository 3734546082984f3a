package versiondiff

import (
	"math"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"phonghop/server/internal/files/outline"
	"phonghop/shared/protocol"
)

// box is left, top, right and bottom, in points.
type box [4]float64

func (b box) height() float64 { return b[3] - b[1] }
func (b box) centre() float64 { return (b[0] + b[2]) / 2 }

func (b box) union(o box) box {
	return box{min(b[0], o[0]), min(b[1], o[1]), max(b[2], o[2]), max(b[3], o[3])}
}

func (b box) isLevelWith(o box) bool {
	return min(b[3], o[3])-max(b[1], o[1]) > min(b.height(), o.height())/3
}

// offset returns the smallest distance between the left edges, the centres or the right edges.
func (b box) offset(o box) float64 {
	return min(math.Abs(b[0]-o[0]), math.Abs(b[2]-o[2]), math.Abs(b.centre()-o.centre()))
}

func (b box) isAlignedWith(o box) bool { return b.offset(o) < 2 }

// span is a line of a paragraph, or of a table's cell.
type span struct {
	words         []protocol.TextWord
	text, article string
	box           box
	page          int

	isValue      bool // a number with at most a unit, or a mark such as "x"
	isCell       bool // other text is beside it
	isRecognized bool
}

type word struct {
	*protocol.TextWord
	span                        *span
	startsSpan, startsParagraph bool // a table's row counts as a paragraph
}

func (w word) isBoundary() bool { return w.startsParagraph || w.span.isValue }

// wordsOf returns the words to compare, in reading order.
func wordsOf(pages []outline.Page) (out []word) {
	spans := spansOf(pages)
	removePageNumbers(spans, pages)
	running := takeRunningText(spans, pages)
	removeRepeatedTableHeads(spans)

	var last *span
	for _, s := range append(slices.Concat(spans...), running...) {
		starts := last == nil || startsParagraph(last, s, pages[last.page-1].Width)
		for i := range s.words {
			out = append(out, word{TextWord: &s.words[i], span: s, startsSpan: i == 0, startsParagraph: i == 0 && starts})
		}
		last = s
	}

	return out
}

func startsParagraph(last, s *span, pageWidth float64) bool {
	if s.page == last.page && s.box[0] >= last.box[2] && s.isCell {
		return false
	}
	if last.isCell && s.isCell {
		return s.box[2] < last.box[0]
	}

	first, _ := utf8.DecodeRuneInString(s.text)
	followsPunctuation := strings.TrimRight(last.text, ".:;") != last.text
	startsAfterShortLine := last.box[2] < 0.8*pageWidth && !unicode.IsLower(first)
	return followsPunctuation || last.isValue || startsAfterShortLine
}

// valuePattern does not match the "1." or "1)" of a list.
var valuePattern = regexp.MustCompile(`^([-+−–<>≤≥±] ?)?(\d(\S*[^.)\s])?( \S+){0,2}|\([\d.,]+\)|[xX✓])$`)

// spansOf returns the spans of each page.
func spansOf(pages []outline.Page) [][]*span {
	const reach = 12 // spans; the cells of a row follow each other
	out := make([][]*span, len(pages))
	headings := outline.Find(pages)
	article := ""
	for n, p := range pages {
		var spans []*span
		for i, l := range p.Lines {
			if len(headings) > 0 && headings[0].Page == n+1 && headings[0].Line == i {
				article = headings[0].Label
				headings = headings[1:]
			}

			for _, words := range splitCells(l.Words) {
				s := &span{words: words, article: article, box: words[0].Box, page: n + 1, isRecognized: p.Recognized}
				texts := make([]string, len(words))
				for k, w := range words {
					texts[k] = w.Text
					s.box = s.box.union(w.Box)
				}

				s.text = strings.Join(texts, " ")
				s.isValue = valuePattern.MatchString(s.text)
				for _, o := range spans[max(len(spans)-reach, 0):] {
					if o.box.isLevelWith(s.box) {
						o.isCell = true
						s.isCell = true
					}
				}

				spans = append(spans, s)
			}
		}

		out[n] = spans
	}

	return out
}

// splitCells splits a line at gaps that are wider than its spaces. Text extraction joins cells that are close together.
func splitCells(words []protocol.TextWord) (out [][]protocol.TextWord) {
	if len(words) == 0 {
		return nil
	}

	height := box(words[0].Box).height()
	start := 0

	spaces := []float64{0} // wider than usual in a justified line
	for i := 1; i < len(words); i++ {
		if gap := words[i].Box[0] - words[i-1].Box[2]; gap < 0.6*height && hasLetter(words[i-1].Text) && hasLetter(words[i].Text) {
			spaces = append(spaces, gap)
		}
	}

	slices.Sort(spaces)
	space := spaces[len(spaces)/2]
	for i := 1; i < len(words); i++ {
		first, _ := utf8.DecodeRuneInString(words[i].Text)
		mayFollowRowNumber := i-1 == start && unicode.IsUpper(first)
		endsValue := isNumber(words[i-1].Text) && (isNumber(words[i].Text) || mayFollowRowNumber)
		if endsValue || words[i].Box[0]-words[i-1].Box[2] > max(height/3, 2.2*space) {
			out = append(out, words[start:i])
			start = i
		}
	}

	return append(out, words[start:])
}

func hasLetter(s string) bool { return strings.ContainsFunc(s, unicode.IsLetter) }
func hasDigit(s string) bool  { return strings.ContainsFunc(s, unicode.IsNumber) }
func isNumber(s string) bool  { return s != "" && !hasLetter(s) && hasDigit(s[len(s)-1:]) }
