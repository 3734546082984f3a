package reanchor

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"phonghop/shared/domain/ink"
	"phonghop/shared/pagetext"
	"phonghop/shared/text"
)

const (
	// minLettersToMatchLine is the number of letters that a line needs to be matched by its text alone.
	minLettersToMatchLine = 10
	// minLettersInMatchedRun is the minimum number of letters in a run of consecutive matched lines. A shorter run is
	// accepted only if a long enough run has the same old page and the same new page as the short run.
	minLettersInMatchedRun = 30
	// headerFooterRowCount is the number of rows at the top and bottom of a page that may be headers or footers.
	headerFooterRowCount = 2
	// tolerancePoints is the largest difference, in points, at which two offsets or sizes count as equal.
	tolerancePoints = 0.6
	// scanTolerancePoints replaces tolerancePoints for the lines of a scan. Their widths may also differ by the fraction
	// scanWidthTolerance, because printers and scanners scale a page.
	scanTolerancePoints = 3
	scanWidthTolerance  = 0.02
)

// MapBetweenVersions returns the Map from the pages of an old document version to the pages of a new one.
//
// It first matches the pages and lines that are unique in both, then extends each match to equal neighbouring lines,
// across page breaks (Heckel, "A technique for isolating differences between files", 1978). Headers, footers and page
// numbers are skipped, since they stay with the page and not with the text. Whole pages may have been reordered.
func MapBetweenVersions(oldPages, newPages []Page) Map {
	oldPages, newPages = withoutTextOfEqualScans(oldPages, newPages), withoutTextOfEqualScans(newPages, oldPages)
	hasScannedText := slices.ContainsFunc(slices.Concat(oldPages, newPages), func(p Page) bool { return p.IsScan && len(p.Lines) > 0 })
	a := newDocument(oldPages, hasScannedText)
	b := newDocument(newPages, hasScannedText)
	to := matchLines(a, b)
	dropWeakMatches(a, b, to)

	out := Map{
		Pages:       make([]int, len(oldPages)),
		Areas:       []Area{},
		Sizes:       sizesOf(oldPages),
		TargetSizes: sizesOf(newPages),
	}

	for p := range oldPages {
		out.Pages[p] = pageWithMostMatchedText(a, b, to, p)
		out.Areas = append(out.Areas, matchedAreas(a, b, to, p)...)
	}

	return out
}

// withoutTextOfEqualScans removes the lines of the scans that the other version also has. These are then matched as
// whole pages, whether or not their text has been recognised yet.
func withoutTextOfEqualScans(pages, other []Page) []Page {
	inOther := map[string]bool{}
	for _, p := range other {
		inOther[p.ImageHash] = true
	}

	pages = slices.Clone(pages)
	for i, p := range pages {
		if p.IsScan && p.ImageHash != "" && inOther[p.ImageHash] {
			pages[i].Lines = nil
		}
	}

	return pages
}

// document holds all lines of one version, in order.
type document struct {
	pages           []Page
	lines           []line
	firstLineByPage []int // index of each page's first line, plus a sentinel
	rowsByPage      [][]row
	bodyLineIndexes []int // the lines that are not headers or footers
}

type line struct {
	Line
	page                int // 0-based
	matchKey            string
	isScanned           bool // recognised from a scan
	letterCount         int
	rowIndex            int
	indexAmongBodyLines int // index in document.bodyLineIndexes, or -1 for a header or footer
}

// newDocument indexes the lines of pages. If foldKeys is set, their match keys omit accents and punctuation.
func newDocument(pages []Page, foldKeys bool) document {
	r := document{pages: pages}
	for n, p := range pages {
		r.firstLineByPage = append(r.firstLineByPage, len(r.lines))
		if len(p.Lines) == 0 { // treat the whole page as one line, identified by its image hash
			l := line{Line: Line{"\x00" + p.ImageHash, ink.Box{MaxX: p.Width, MaxY: p.Height}}, page: n}
			if p.ImageHash != "" {
				l.matchKey = l.Text
				l.letterCount = minLettersInMatchedRun
			}
			r.lines = append(r.lines, l)
		}

		for _, of := range p.Lines {
			l := line{Line: of, page: n, matchKey: of.Text, isScanned: p.IsScan}
			if foldKeys {
				l.matchKey = text.FoldedForm(of.Text)
			}
			_, l.letterCount = maskNumbers(of.Text)
			r.lines = append(r.lines, l)
		}

		r.rowsByPage = append(r.rowsByPage, groupRows(r.lines[r.firstLineByPage[n]:], r.firstLineByPage[n]))
	}

	r.firstLineByPage = append(r.firstLineByPage, len(r.lines))
	titles := r.headersAndFooters()
	for i := range r.lines {
		if l := &r.lines[i]; titles[i] {
			l.matchKey = ""
			l.indexAmongBodyLines = -1
		} else {
			l.indexAmongBodyLines = len(r.bodyLineIndexes)
			r.bodyLineIndexes = append(r.bodyLineIndexes, i)
		}
	}

	return r
}

// headersAndFooters returns the set of indexes of the header and footer lines. Such a line is at the top or bottom of a
// page. It either has no letters, or repeats on other pages with only the page number changed.
func (r document) headersAndFooters() map[int]bool {
	type place struct {
		row int // from the top or, if negative, from the bottom
		key string
	}

	at := map[place][]int{}
	out := map[int]bool{}
	for page, rows := range r.rowsByPage {
		for i, row := range rows {
			if i >= headerFooterRowCount {
				i -= len(rows)
			}
			if i < -headerFooterRowCount || len(r.pages[page].Lines) == 0 {
				continue
			}

			for _, l := range row.lines {
				key, letters := maskNumbers(r.lines[l].Text)
				at[place{i, key}] = append(at[place{i, key}], l)
				out[l] = letters == 0
			}
		}
	}

	for _, lines := range at {
		for n, l := range lines {
			if n > 0 && isRepeatedHeader(r.lines[lines[n-1]], r.lines[l]) {
				out[lines[n-1]], out[l] = true, true
			}
		}
	}

	return out
}

// isRepeatedHeader reports whether b is line a on a later page, with only the page number changed.
func isRepeatedHeader(a, b line) bool {
	x, y := numbersIn(a.Text), numbersIn(b.Text)
	for i := range x {
		if by := y[i] - x[i]; by != 0 && by != b.page-a.page {
			return false
		}
	}
	return a.page < b.page
}

// numbersIn returns the numbers in a line.
func numbersIn(s string) (out []int) {
	for _, f := range strings.FieldsFunc(s, func(r rune) bool { return !unicode.IsDigit(r) }) {
		n, _ := strconv.Atoi(f) // on overflow, the value cannot match a page number anyway
		out = append(out, n)
	}
	return out
}

// maskNumbers returns the line with each number replaced by 0, and its letter count.
func maskNumbers(s string) (key string, letters int) {
	var out strings.Builder
	figure := false
	for _, r := range s {
		if unicode.IsLetter(r) {
			letters++
		}

		if was := figure; !unicode.IsDigit(r) {
			figure = false
			out.WriteRune(r)
		} else {
			figure = true
			if !was {
				out.WriteByte('0')
			}
		}
	}

	return out.String(), letters
}

// matchLines returns, for each line of oldDoc, the index of the matching line in newDoc, or -1.
func matchLines(oldDoc, newDoc document) []int {
	to := make([]int, len(oldDoc.lines))
	taken := make([]bool, len(newDoc.lines))
	for i := range to {
		to[i] = -1
	}

	pair := func(i, j int) {
		isInRange := i >= 0 && j >= 0 && i < len(to) && j < len(taken)
		if isInRange && to[i] < 0 && !taken[j] && sameTextAndSize(oldDoc.lines[i], newDoc.lines[j]) {
			to[i] = j
			taken[j] = true
		}
	}

	matchByUniqueKey(len(oldDoc.pages), len(newDoc.pages), oldDoc.pageText, newDoc.pageText, func(p, q int) {
		for i := range oldDoc.firstLineByPage[p+1] - oldDoc.firstLineByPage[p] {
			pair(oldDoc.firstLineByPage[p]+i, newDoc.firstLineByPage[q]+i)
		}
	})

	matchByUniqueKey(len(oldDoc.lines), len(newDoc.lines), oldDoc.matchKey, newDoc.matchKey, pair)
	pair(oldDoc.bodyLineAt(-1, 1), newDoc.bodyLineAt(-1, 1))
	pair(oldDoc.bodyLineAt(len(oldDoc.bodyLineIndexes), -1), newDoc.bodyLineAt(len(newDoc.bodyLineIndexes), -1))
	follow := func(i, by int) {
		if to[i] >= 0 && newDoc.lines[to[i]].indexAmongBodyLines >= 0 {
			pair(oldDoc.bodyLineAt(oldDoc.lines[i].indexAmongBodyLines, by), newDoc.bodyLineAt(newDoc.lines[to[i]].indexAmongBodyLines, by))
		}
	}

	for _, i := range oldDoc.bodyLineIndexes {
		follow(i, 1)
	}

	for _, i := range slices.Backward(oldDoc.bodyLineIndexes) {
		follow(i, -1)
	}

	return to
}

// bodyLineAt returns the index of the body line (not a header or footer) that is offset lines after
// indexAmongBodyLines, or -1.
func (r document) bodyLineAt(bodyIndex, offset int) int {
	bodyIndex += offset
	if bodyIndex < 0 || bodyIndex >= len(r.bodyLineIndexes) {
		return -1
	}
	return r.bodyLineIndexes[bodyIndex]
}

// matchKey returns the text by which a line is matched, or "" if it is too short.
func (r document) matchKey(line int) string {
	if r.lines[line].letterCount < minLettersToMatchLine {
		return ""
	}
	return r.lines[line].matchKey
}

// pageText returns the whole text of a page.
func (r document) pageText(page int) string {
	var all strings.Builder
	for _, l := range r.lines[r.firstLineByPage[page]:r.firstLineByPage[page+1]] {
		all.WriteString(l.Text + "\n")
	}
	return all.String()
}

// matchByUniqueKey calls onMatch(i, j) for each key that occurs exactly once in list A, at index i, and exactly once
// in list B, at index j.
func matchByUniqueKey(countA, countB int, keyA, keyB func(int) string, onMatch func(i, j int)) {
	type times struct{ a, b, at int }
	seen := map[string]times{}
	for i := range countA {
		t := seen[keyA(i)]
		t.a++
		seen[keyA(i)] = t
	}

	for j := range countB {
		t := seen[keyB(j)]
		t.b, t.at = t.b+1, j
		seen[keyB(j)] = t
	}

	for i := range countA {
		if t := seen[keyA(i)]; t.a == 1 && t.b == 1 && keyA(i) != "" {
			onMatch(i, t.at)
		}
	}
}

// sameTextAndSize reports whether lines a and b have equal text and equal size.
func sameTextAndSize(a, b line) bool {
	if width := a.Box.MaxX - a.Box.MinX; a.isScanned || b.isScanned {
		return math.Abs(width-b.Box.MaxX+b.Box.MinX) < scanTolerancePoints+scanWidthTolerance*width &&
			text.FoldedForm(a.Text) == text.FoldedForm(b.Text)
	}
	return a.Text == b.Text &&
		math.Abs(a.Box.MaxX-a.Box.MinX-b.Box.MaxX+b.Box.MinX) < tolerancePoints &&
		math.Abs(a.Box.MaxY-a.Box.MinY-b.Box.MaxY+b.Box.MinY) < tolerancePoints
}

// dropWeakMatches removes short, isolated line matches, because they may be coincidences. It keeps a short match if a
// longer group of matched lines has the same old page and the same new page as that match.
func dropWeakMatches(oldDoc, newDoc document, matches []int) {
	type way struct{ from, to int }
	sure := map[way]bool{}
	var weak [][]int
	for f := 0; f < len(oldDoc.bodyLineIndexes); {
		i := oldDoc.bodyLineIndexes[f]
		if matches[i] < 0 {
			f++
			continue
		}

		end := f + 1
		letters := oldDoc.lines[i].letterCount
		for end < len(oldDoc.bodyLineIndexes) &&
			matches[oldDoc.bodyLineIndexes[end]] >= 0 &&
			newDoc.bodyLineAt(
				newDoc.lines[matches[oldDoc.bodyLineIndexes[end-1]]].indexAmongBodyLines,
				1,
			) == matches[oldDoc.bodyLineIndexes[end]] {
			letters += oldDoc.lines[oldDoc.bodyLineIndexes[end]].letterCount
			end++
		}

		if letters < minLettersInMatchedRun {
			weak = append(weak, oldDoc.bodyLineIndexes[f:end])
		} else {
			for _, k := range oldDoc.bodyLineIndexes[f:end] {
				sure[way{oldDoc.lines[k].page, newDoc.lines[matches[k]].page}] = true
			}
		}

		f = end
	}

	for _, run := range weak {
		for _, k := range run {
			if !sure[way{oldDoc.lines[k].page, newDoc.lines[matches[k]].page}] {
				matches[k] = -1
			}
		}
	}
}

// pageWithMostMatchedText returns the 1-based page of newDoc that contains more than half of the letters of the given
// old page, or 0.
func pageWithMostMatchedText(oldDoc, newDoc document, matches []int, page int) int {
	all := 0
	went := map[int]int{}
	for i := oldDoc.firstLineByPage[page]; i < oldDoc.firstLineByPage[page+1]; i++ {
		n := oldDoc.lines[i].letterCount + 1
		all += n
		if matches[i] >= 0 {
			went[newDoc.lines[matches[i]].page] += n
		}
	}

	for p, n := range went {
		if 2*n > all {
			return p + 1
		}
	}

	return 0
}

// row is a group of lines at the same height.
type row struct {
	lines       []int
	top, bottom float64
}

// groupRows groups a page's lines into rows, top to bottom. firstLine is the index of the page's first line.
func groupRows(lines []line, firstLine int) []row {
	order := make([]int, len(lines))
	for i := range order {
		order[i] = i
	}

	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(lines[a].Box.MinY, lines[b].Box.MinY) })
	var out []row
	for _, i := range order {
		box := lines[i].Box
		if n := len(out); n > 0 {
			last := &out[n-1]
			extent := pagetext.Box{0, last.top, 0, last.bottom}
			if extent.IsLevelWith(pagetext.Box{box.MinX, box.MinY, box.MaxX, box.MaxY}, pagetext.SameTableRow) {
				last.lines = append(last.lines, firstLine+i)
				last.bottom = max(last.bottom, box.MaxY)
				lines[i].rowIndex = n - 1
				continue
			}
		}

		lines[i].rowIndex = len(out)
		out = append(out, row{lines: []int{firstLine + i}, top: box.MinY, bottom: box.MaxY})
	}

	return out
}

// displacement describes where a line or row moved: the target page and the offset on that page.
type displacement struct {
	page      int // 0-based
	x, y      float64
	tolerance float64 // in points
}

func (shift displacement) approxEqual(o displacement) bool {
	return shift.page == o.page && math.Abs(shift.x-o.x) < shift.tolerance && math.Abs(shift.y-o.y) < shift.tolerance
}

func displacementOf(a, b line) displacement {
	shift := displacement{page: b.page, x: b.Box.MinX - a.Box.MinX, y: b.Box.MinY - a.Box.MinY, tolerance: tolerancePoints}
	if a.isScanned || b.isScanned {
		shift.tolerance = scanTolerancePoints
	}
	return shift
}

// matchedAreas returns the parts of a page that also appear in the new version. Consecutive unchanged rows form one
// full-width area. In other rows, each matched line forms its own area.
func matchedAreas(oldDoc, newDoc document, matches []int, page int) (out []Area) {
	all := oldDoc.rowsByPage[page]
	for r := 0; r < len(all); {
		m, at, whole := rowMovedIntact(oldDoc, newDoc, matches, all[r])
		if !whole {
			out = append(out, regionsOfMatchedLines(oldDoc, newDoc, matches, all[r])...)
			r++
			continue
		}

		end := r + 1
		for end < len(all) {
			next, there, ok := rowMovedIntact(oldDoc, newDoc, matches, all[end])
			if !ok || !next.approxEqual(m) || there != at+end-r {
				break
			}
			end++
		}

		out = append(out, areaOfConsecutiveRows(oldDoc, newDoc, page, [2]int{r, end}, m, at))
		r = end
	}

	return out
}

// rowMovedIntact reports whether row r of oldDoc appears unchanged as a whole row of newDoc.
func rowMovedIntact(oldDoc, newDoc document, matches []int, r row) (shift displacement, targetRow int, ok bool) {
	for n, i := range r.lines {
		if matches[i] < 0 {
			return shift, 0, false
		}
		l := newDoc.lines[matches[i]]
		if went := displacementOf(oldDoc.lines[i], l); n == 0 {
			shift = went
			targetRow = l.rowIndex
		} else if !went.approxEqual(shift) || l.rowIndex != targetRow {
			return shift, 0, false
		}
	}

	return shift, targetRow, len(newDoc.rowsByPage[shift.page][targetRow].lines) == len(r.lines)
}

// regionsOfMatchedLines returns one area for each matched line of a row.
func regionsOfMatchedLines(oldDoc, newDoc document, matches []int, r row) (out []Area) {
	for _, i := range r.lines {
		if matches[i] >= 0 {
			l := oldDoc.lines[i]
			out = append(out, newArea(l.page, l.Box, displacementOf(l, newDoc.lines[matches[i]])))
		}
	}
	return out
}

// areaOfConsecutiveRows returns the area that covers consecutive rows of a page. The area extends halfway to the row
// above and the row below. Where there is no such row, it extends to the edge of the page.
func areaOfConsecutiveRows(oldDoc, newDoc document, page int, rowRange [2]int, shift displacement, targetRow int) Area {
	old := oldDoc.rowsByPage[page]
	now := newDoc.rowsByPage[shift.page]
	first := old[rowRange[0]]
	last := old[rowRange[1]-1]
	top := first.top - min(gapAbove(old, rowRange[0]), gapAbove(now, targetRow))
	bottom := last.bottom +
		min(gapBelow(old, rowRange[1]-1, oldDoc.pages[page]), gapBelow(now, targetRow+rowRange[1]-rowRange[0]-1, newDoc.pages[shift.page]))

	return newArea(page, ink.Box{
		MinX: -ink.AllowedPointsBeyondPageEdge,
		MinY: top,
		MaxX: oldDoc.pages[page].Width + ink.AllowedPointsBeyondPageEdge,
		MaxY: bottom,
	}, shift)
}

func gapAbove(rows []row, r int) float64 {
	if r == 0 {
		return rows[0].top + ink.AllowedPointsBeyondPageEdge
	}
	return max(rows[r].top-rows[r-1].bottom, 0) / 2
}

func gapBelow(rows []row, r int, p Page) float64 {
	if r == len(rows)-1 {
		return max(p.Height-rows[r].bottom, 0) + ink.AllowedPointsBeyondPageEdge
	}
	return max(rows[r+1].top-rows[r].bottom, 0) / 2
}

// newArea creates an Area and rounds its values for sending over the network. Very small offsets become 0.
func newArea(page int, box ink.Box, shift displacement) Area {
	still := func(v float64) float64 {
		if math.Abs(v) < tolerancePoints/2 {
			return 0
		}
		return roundToHundredths(v)
	}

	return Area{
		Page: page + 1,
		Box: [4]float64{
			roundToHundredths(box.MinX),
			roundToHundredths(box.MinY),
			roundToHundredths(box.MaxX),
			roundToHundredths(box.MaxY),
		},
		TargetPage: shift.page + 1,
		OffsetX:    still(shift.x),
		OffsetY:    still(shift.y),
	}
}
