package versiondiff

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"phonghop/server/internal/files/outline"
)

// This file removes the text that depends on where pages break. In doubt it keeps the text: a needless entry in the
// list does less harm than a missed figure.

// isInMargin reports whether a span is in the top or bottom 20 mm, which Decree 30/2020 keeps free of body text.
func isInMargin(s *span, p outline.Page) bool {
	const margin = 57
	middle := (s.box[1] + s.box[3]) / 2
	return middle < margin || middle > p.Height-margin
}

// pageNumberPattern allows three digits for the page count, because "3/2026" is a month.
var pageNumberPattern = regexp.MustCompile(`(?i)^(?:trang |page |[-–] )?(\d{1,4})(?: ?(?:/|of) ?\d{1,3}| [-–])?$`)

// pageNumberOf returns the value of a span that has the form and the place of a page number, or 0.
func pageNumberOf(s *span, all []*span, p outline.Page) int {
	isTop := s.box[3] < 0.12*p.Height
	if !isTop && s.box[1] < 0.88*p.Height {
		return 0
	}

	m := pageNumberPattern.FindStringSubmatch(s.text)
	if m == nil {
		return 0
	}

	isTextNearerEdge := func(o *span) bool {
		if isInMargin(o, p) {
			return false
		}
		if isTop {
			return o.box[1] < s.box[1]
		}
		return o.box[3] > s.box[3]
	}
	if !hasLetter(s.text) && (s.isCell || slices.ContainsFunc(all, isTextNearerEdge)) {
		return 0
	}

	n, _ := strconv.Atoi(m[1]) // at most four digits
	return n
}

// removePageNumbers removes lone numbers above or below the text that count the pages, from the first page or from that
// of an attachment.
func removePageNumbers(spans [][]*span, pages []outline.Page) {
	type series struct {
		skippedPages int
		isTop        bool
	}

	found := map[series][]*span{}
	for i, p := range pages {
		for _, s := range spans[i] {
			if n := pageNumberOf(s, spans[i], p); n > 0 {
				key := series{s.page - n, s.box[1] < p.Height/2}
				found[key] = append(found[key], s)
			}
		}
	}

	isPageNumber := map[*span]bool{}
	for key, all := range found {
		countsPages := key.skippedPages == 0 || (key.skippedPages > 0 && all[0].page-key.skippedPages <= 2)
		for _, s := range all {
			p := pages[s.page-1]
			inMargin := isInMargin(s, p)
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
func isSetApart(s *span, all []*span, p outline.Page) bool {
	return isInMargin(s, p) || (math.Abs(s.box.centre()-p.Width/2) < 0.05*p.Width && !slices.ContainsFunc(all, func(o *span) bool {
		return o != s && o.isValue && o.box.isAlignedWith(s.box)
	}))
}

// takeRunningText removes the headers and footers that most pages have, and returns one copy of each.
func takeRunningText(spans [][]*span, pages []outline.Page) (out []*span) {
	isCandidate := func(s *span) bool { return isInMargin(s, pages[s.page-1]) && !s.isValue && hasLetter(s.text) }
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
		if s.text != earlier[i].text || !s.box.isAlignedWith(earlier[i].box) {
			break
		}

		if number, _, _ := strings.Cut(s.text, "="); number == strconv.Itoa(column) && (column > 1 || next.text == "2") {
			column++
		} else if s.isValue && !headValuePattern.MatchString(s.text) {
			break
		}

		bottom = max(bottom, s.box[3])
		hasTitles = hasTitles || (s.isCell && hasLetter(s.text))
		if hasTitles && i+1 >= minSpans && next.box[1] > bottom-1 && next.box[2] < s.box[0] {
			length = i + 1
		}
	}

	return length
}
