package versiondiff

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"phonghop/shared/pagetext"
)

// This file removes the text that depends on where pages break. In doubt it keeps the text: a needless entry in the
// list does less harm than a missed figure.

// pageNumberOf returns the value of a span that has the form and the place of a page number, or 0.
func pageNumberOf(s *span, all []*span, p pagetext.Page) int {
	isTop := s.box.Bottom() < 0.12*p.Height
	if !isTop && s.box.Top() < 0.88*p.Height {
		return 0
	}

	n, ok := pagetext.PageNumber(s.text)
	if !ok {
		return 0
	}

	isTextNearerEdge := func(o *span) bool {
		if p.IsInMargin(o.box) {
			return false
		}
		if isTop {
			return o.box.Top() < s.box.Top()
		}
		return o.box.Bottom() > s.box.Bottom()
	}
	if !hasLetter(s.text) && (s.isCell || slices.ContainsFunc(all, isTextNearerEdge)) {
		return 0
	}

	return n
}

// removePageNumbers removes lone numbers above or below the text that count the pages, from the first page or from that
// of an attachment.
func removePageNumbers(spans [][]*span, pages []pagetext.Page) {
	type series struct {
		skippedPages int
		isTop        bool
	}

	found := map[series][]*span{}
	for i, p := range pages {
		for _, s := range spans[i] {
			if n := pageNumberOf(s, spans[i], p); n > 0 {
				key := series{s.page - n, s.box.Top() < p.Height/2}
				found[key] = append(found[key], s)
			}
		}
	}

	isPageNumber := map[*span]bool{}
	for key, all := range found {
		countsPages := key.skippedPages == 0 || (key.skippedPages > 0 && all[0].page-key.skippedPages <= 2)
		for _, s := range all {
			p := pages[s.page-1]
			inMargin := p.IsInMargin(s.box)
			isRepeated := len(all) > 1

			isLikely := isRepeated || s.page-key.skippedPages == 2
			isCertain := len(all) > 2 || (isLikely && isSetApart(s, spans[s.page-1], p))
			isOwnNumberInMargin := key.skippedPages == 0 && inMargin
			isInSequence := countsPages && (isCertain || isOwnNumberInMargin)

			isRepeatedOutsideTable := isRepeated && !s.isCell
			isLabeled := hasLetter(s.text) && (inMargin || isRepeatedOutsideTable)
			isPageNumber[s] = isLabeled || isInSequence
		}
	}

	for i := range spans {
		spans[i] = slices.DeleteFunc(spans[i], func(s *span) bool { return isPageNumber[s] })
	}
}

// isSetApart reports whether a number is in the margin, or is centred and does not continue a column.
func isSetApart(s *span, all []*span, p pagetext.Page) bool {
	return p.IsInMargin(s.box) || (math.Abs(s.box.Centre()-p.Width/2) < 0.05*p.Width && !slices.ContainsFunc(all, func(o *span) bool {
		return o != s && o.isValue && areAligned(o.box, s.box)
	}))
}

// takeRunningText removes the headers and footers that most pages have, and returns one copy of each.
func takeRunningText(spans [][]*span, pages []pagetext.Page) (out []*span) {
	isCandidate := func(s *span) bool { return pages[s.page-1].IsInMargin(s.box) && !s.isValue && hasLetter(s.text) }
	counts := map[string]int{}
	taken := map[string]bool{}

	for _, s := range slices.Concat(spans...) {
		if isCandidate(s) {
			counts[s.text]++
		}
	}

	for i := range spans {
		spans[i] = slices.DeleteFunc(spans[i], func(s *span) bool {
			isRunning := isCandidate(s) && counts[s.text] > max(len(pages)/2, 1)
			if isRunning && !taken[s.text] {
				out = append(out, s)
				taken[s.text] = true
				s.article = ""
			}
			return isRunning
		})
	}

	return out
}

// removeRepeatedTableHeads removes the rows at the top of a page that repeat a table's head from the page before.
func removeRepeatedTableHeads(spans [][]*span) {
	for i := len(spans) - 1; i > 0; i-- {
		longest := 0
		for start := range spans[i-1] {
			longest = max(longest, repeatedHeadLength(spans[i-1][start:], spans[i]))
		}
		spans[i] = spans[i][longest:]
	}
}

// headValuePattern matches the numbers that name a column: a year, "(3)", or a formula such as "3=2/1".
var headValuePattern = regexp.MustCompile(`^(20\d\d(\D+20\d\d)?|\(\d\d?\)|\d\d? ?=.*)$`)

// repeatedHeadLength returns the number of spans in the whole rows without figures with which both lists start.
func repeatedHeadLength(earlier, page []*span) (length int) {
	const minSpans, maxSpans = 3, 200
	bottom := 0.0
	column := 1
	hasTitles := false
	for i := range min(len(earlier), len(page)-1, maxSpans) {
		s := page[i]
		next := page[i+1]
		if s.text != earlier[i].text || !areAligned(s.box, earlier[i].box) {
			break
		}

		if number, _, _ := strings.Cut(s.text, "="); number == strconv.Itoa(column) && (column > 1 || next.text == "2") {
			column++
		} else if s.isValue && !headValuePattern.MatchString(s.text) {
			break
		}

		bottom = max(bottom, s.box.Bottom())
		hasTitles = hasTitles || (s.isCell && hasLetter(s.text))
		if hasTitles && i+1 >= minSpans && next.box.Top() > bottom-1 && next.box.Right() < s.box.Left() {
			length = i + 1
		}
	}

	return length
}
