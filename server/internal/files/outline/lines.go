package outline

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"phonghop/shared/pagetext"
)

type line struct {
	text        string
	box         pagetext.Box
	page, index int

	isBold, isRecognized bool
	isFull               bool // it reaches the right margin
	isInContents         bool // it belongs to a table of contents
	hasCells             bool // it ends with a number that is set apart
}

func (l line) isBeside(o line) bool {
	return l.page == o.page && l.box.IsLevelWith(o.box, pagetext.SameTableRow) && !l.box.OverlapsHorizontally(o.box)
}

var (
	leaderPattern = regexp.MustCompile(`[.…_ ]{5}\d{1,3}$`)
	labelPattern  = regexp.MustCompile(`^(\pL+ )?[\dIVX.]+\.$`)
)

// linesOf returns the lines of all pages, without page numbers. A label is joined with the title after its tab.
func linesOf(pages []pagetext.Page) (out []line) {
	for n, p := range pages {
		var lines []line
		right := 0.8 * p.Width
		lastLeader := 0
		leaders := 0
		for i, source := range p.Lines {
			l := newLine(source.Words, p.IsRecognized)
			l.page = n + 1
			l.index = i
			l.isBold = source.Bold

			_, isNumber := pagetext.PageNumber(l.text)
			last := len(lines) - 1
			switch {
			case l.text == "", isNumber && p.IsInMargin(l.box):
				continue
			case last >= 0 && lines[last].isBeside(l) && labelPattern.MatchString(lines[last].text):
				lines[last].text = lines[last].text + " " + l.text
				lines[last].box[2] = l.box.Right()
			default:
				lines = append(lines, l)
			}

			right = max(right, l.box.Right())
			if leaderPattern.MatchString(l.text[max(len(l.text)-20, 0):]) {
				lastLeader = len(lines) - 1
				leaders++
				lines[lastLeader].isInContents = true
			}
		}

		for i := range lines {
			lines[i].isFull = lines[i].box.Right() > min(right, 0.92*p.Width)-0.07*p.Width
			lines[i].isInContents = lines[i].isInContents || (leaders >= 3 && i < lastLeader)
		}

		out = append(out, lines...)
	}

	return out
}

func newLine(words pagetext.Words, isRecognized bool) line {
	for isRecognized && len(words) > 0 && strings.Trim(words[0].Text, ".,:;'`_|¬~‹›·") == "" { // specks in the margin
		words = words[1:]
	}

	if len(words) == 0 {
		return line{}
	}

	// The height is that of the first word, because the box around a skewed line of a scan overlaps its neighbours.
	l := line{text: words.Text(), box: words[0].Box, isRecognized: isRecognized}
	last := words[len(words)-1]
	l.box[2] = last.Box.Right()

	endsWithCell := len(words) > 2 && words[len(words)-2].Box.IsApartFrom(last.Box, pagetext.ColumnGap)
	l.hasCells = endsWithCell && !strings.ContainsFunc(last.Text, unicode.IsLetter)
	return l
}

// isInTable reports whether line i has other text beside it.
func isInTable(lines []line, i int) bool {
	const reach = 12 // lines; the cells of a row follow each other
	return lines[i].hasCells || slices.ContainsFunc(lines[max(i-reach, 0):min(i+reach, len(lines))], func(o line) bool {
		isSpeck := o.isRecognized && utf8.RuneCountInString(o.text) < 4 && !strings.ContainsFunc(o.text, unicode.IsDigit)
		return o.isBeside(lines[i]) && !isSpeck
	})
}

// referenceWords precede a reference to a part of a document.
var referenceWords = strings.Fields("tại theo của và hoặc ở đến cứ")

// continuesSentence reports whether line i starts only because the line before it was full.
func continuesSentence(lines []line, i int) bool {
	if i == 0 {
		return false
	}

	last := lines[i-1]
	l := lines[i]
	startsBold := l.isBold && !last.isBold
	if pagetext.EndsSentence(last.text) || startsBold || pagetext.IsMostlyCapitals(last.text) || last.isInContents {
		return false
	}

	lastWord := last.text[strings.LastIndex(last.text, " ")+1:]
	if slices.Contains(referenceWords, lastWord) {
		return true
	}

	isIndented := l.box.Left() >= last.box.Left()+l.box.Height()/2
	isSpaced := l.box.Top()-last.box.Bottom() >= l.box.Height()/3
	return last.isFull && !l.isBold && !isIndented && !isSpaced
}

// endOfQuotation returns the last line of the quoted provisions that start on line i, as in an amendment, or -1.
func endOfQuotation(lines []line, i int) int {
	const maxLines = 200
	if !strings.HasPrefix(lines[i].text, "“") || lines[i].isRecognized { // recognition loses quotation marks
		return -1
	}

	depth := 0
	for n := i; n < min(i+maxLines, len(lines)); n++ {
		depth += strings.Count(lines[n].text, "“") - strings.Count(lines[n].text, "”")
		if depth <= 0 {
			return n
		}
	}

	return -1
}
