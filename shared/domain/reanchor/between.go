package reanchor

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"phonghop/shared/domain/ink"
)

const (
	// minAnchorLetters is the number of letters that a line needs to be matched by its text alone.
	minAnchorLetters = 10
	// minRunLetters is the number of letters that a run of lines needs to be trusted when its neighbours did not move
	// with it.
	minRunLetters = 30
	// marginRows is the number of rows at the top and bottom of a page that may be headers or footers.
	marginRows = 2
	// tolerance is the largest difference, in points, at which two offsets or sizes count as equal.
	tolerance = 0.6
)

// Between maps the pages old to the pages now.
//
// It first matches the pages and lines that are unique in both, then extends each match to equal neighbouring lines,
// across page breaks (Heckel, "A technique for isolating differences between files", 1978). Headers, footers and page
// numbers are skipped, since they stay with the page and not with the text. Whole pages may have been reordered.
func Between(old, now []Page) Map {
	a, b := newDocument(old), newDocument(now)
	to := match(a, b)
	dropWeakMatches(a, b, to)
	out := Map{Pages: make([]int, len(old)), Areas: []Area{}}
	for p := range old {
		out.Pages[p] = majorityPage(a, b, to, p)
		out.Areas = append(out.Areas, areas(a, b, to, p)...)
	}
	return out
}

// document holds all lines of one version, in order.
type document struct {
	pages     []Page
	lines     []line
	pageStart []int // index of each page's first line, plus a sentinel
	rows      [][]row
	flow      []int // the lines that are not headers or footers
}

type line struct {
	Line
	page    int // 0-based
	key     string
	letters int
	row     int
	flow    int // index in the flow, or -1 for a header or footer
}

func newDocument(pages []Page) document {
	r := document{pages: pages}
	for n, p := range pages {
		r.pageStart = append(r.pageStart, len(r.lines))
		if len(p.Lines) == 0 { // treat the whole page as one line, identified by its image hash
			l := line{Line: Line{"\x00" + p.ImageHash, ink.Box{MaxX: p.Width, MaxY: p.Height}}, page: n}
			if p.ImageHash != "" {
				l.key, l.letters = l.Text, minRunLetters
			}
			r.lines = append(r.lines, l)
		}
		for _, of := range p.Lines {
			l := line{Line: of, page: n, key: of.Text}
			_, l.letters = maskNumbers(of.Text)
			r.lines = append(r.lines, l)
		}
		r.rows = append(r.rows, groupRows(r.lines[r.pageStart[n]:], r.pageStart[n]))
	}
	r.pageStart = append(r.pageStart, len(r.lines))
	titles := r.headersAndFooters()
	for i := range r.lines {
		if l := &r.lines[i]; titles[i] {
			l.key, l.flow = "", -1
		} else {
			l.flow = len(r.flow)
			r.flow = append(r.flow, i)
		}
	}
	return r
}

// headersAndFooters returns the lines at page edges that repeat across pages except for the page number, or that have
// no letters.
func (r document) headersAndFooters() map[int]bool {
	type place struct {
		row int // from the top or, if negative, from the bottom
		key string
	}
	at, out := map[place][]int{}, map[int]bool{}
	for page, rows := range r.rows {
		for i, row := range rows {
			if i >= marginRows {
				i -= len(rows)
			}
			if i < -marginRows || len(r.pages[page].Lines) == 0 {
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
		} else if figure = true; !was {
			out.WriteByte('0')
		}
	}
	return out.String(), letters
}

// match returns, for each line of a, the index of its match in b, or -1.
func match(a, b document) []int {
	to, taken := make([]int, len(a.lines)), make([]bool, len(b.lines))
	for i := range to {
		to[i] = -1
	}
	pair := func(i, j int) {
		if i >= 0 && j >= 0 && i < len(to) && j < len(taken) && to[i] < 0 && !taken[j] && alike(a.lines[i], b.lines[j]) {
			to[i], taken[j] = j, true
		}
	}
	matchUnique(len(a.pages), len(b.pages), a.pageText, b.pageText, func(p, q int) {
		for i := range a.pageStart[p+1] - a.pageStart[p] {
			pair(a.pageStart[p]+i, b.pageStart[q]+i)
		}
	})
	matchUnique(len(a.lines), len(b.lines), a.key, b.key, pair)
	pair(a.after(-1, 1), b.after(-1, 1))
	pair(a.after(len(a.flow), -1), b.after(len(b.flow), -1))
	follow := func(i, by int) {
		if to[i] >= 0 && b.lines[to[i]].flow >= 0 {
			pair(a.after(a.lines[i].flow, by), b.after(b.lines[to[i]].flow, by))
		}
	}
	for _, i := range a.flow {
		follow(i, 1)
	}
	for _, i := range slices.Backward(a.flow) {
		follow(i, -1)
	}
	return to
}

// after returns the line at the given offset in the flow, or -1.
func (r document) after(flow, by int) int {
	if flow += by; flow < 0 || flow >= len(r.flow) {
		return -1
	}
	return r.flow[flow]
}

// key returns the text by which a line is matched, or "" if it is too short.
func (r document) key(line int) string {
	if r.lines[line].letters < minAnchorLetters {
		return ""
	}
	return r.lines[line].key
}

// pageText returns the whole text of a page.
func (r document) pageText(page int) string {
	var all strings.Builder
	for _, l := range r.lines[r.pageStart[page]:r.pageStart[page+1]] {
		all.WriteString(l.Text + "\n")
	}
	return all.String()
}

// matchUnique calls found for each pair whose key occurs exactly once in both lists.
func matchUnique(a, b int, keyA, keyB func(int) string, found func(i, j int)) {
	type times struct{ a, b, at int }
	seen := map[string]times{}
	for i := range a {
		t := seen[keyA(i)]
		t.a++
		seen[keyA(i)] = t
	}
	for j := range b {
		t := seen[keyB(j)]
		t.b, t.at = t.b+1, j
		seen[keyB(j)] = t
	}
	for i := range a {
		if t := seen[keyA(i)]; t.a == 1 && t.b == 1 && keyA(i) != "" {
			found(i, t.at)
		}
	}
}

// alike reports whether two lines have the same text and size.
func alike(a, b line) bool {
	return a.Text == b.Text && math.Abs(a.Box.MaxX-a.Box.MinX-b.Box.MaxX+b.Box.MinX) < tolerance && math.Abs(a.Box.MaxY-a.Box.MinY-b.Box.MaxY+b.Box.MinY) < tolerance
}

// dropWeakMatches removes short, isolated matches, unless a longer run links the same two pages.
func dropWeakMatches(a, b document, to []int) {
	type way struct{ from, to int }
	sure := map[way]bool{}
	var weak [][]int
	for f := 0; f < len(a.flow); {
		i := a.flow[f]
		if to[i] < 0 {
			f++
			continue
		}
		end, letters := f+1, a.lines[i].letters
		for end < len(a.flow) && to[a.flow[end]] >= 0 && b.after(b.lines[to[a.flow[end-1]]].flow, 1) == to[a.flow[end]] {
			letters += a.lines[a.flow[end]].letters
			end++
		}
		if letters < minRunLetters {
			weak = append(weak, a.flow[f:end])
		} else {
			for _, k := range a.flow[f:end] {
				sure[way{a.lines[k].page, b.lines[to[k]].page}] = true
			}
		}
		f = end
	}
	for _, run := range weak {
		for _, k := range run {
			if !sure[way{a.lines[k].page, b.lines[to[k]].page}] {
				to[k] = -1
			}
		}
	}
}

// majorityPage returns the 1-based page of b that has more than half of the page's letters, or 0.
func majorityPage(a, b document, to []int, page int) int {
	all, went := 0, map[int]int{}
	for i := a.pageStart[page]; i < a.pageStart[page+1]; i++ {
		n := a.lines[i].letters + 1
		all += n
		if to[i] >= 0 {
			went[b.lines[to[i]].page] += n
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

// groupRows groups a page's lines into rows, top to bottom. from is the index of the first line.
func groupRows(lines []line, from int) []row {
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
			if shared := min(last.bottom, box.MaxY) - box.MinY; shared > 0.3*min(last.bottom-last.top, box.MaxY-box.MinY) {
				last.lines, last.bottom = append(last.lines, from+i), max(last.bottom, box.MaxY)
				lines[i].row = n - 1
				continue
			}
		}
		lines[i].row = len(out)
		out = append(out, row{[]int{from + i}, box.MinY, box.MaxY})
	}
	return out
}

// displacement is the target page and offset of something that moved.
type displacement struct {
	page int // 0-based
	x, y float64
}

func (m displacement) approxEqual(o displacement) bool {
	return m.page == o.page && math.Abs(m.x-o.x) < tolerance && math.Abs(m.y-o.y) < tolerance
}

func displacementOf(a, b line) displacement {
	return displacement{b.page, b.Box.MinX - a.Box.MinX, b.Box.MinY - a.Box.MinY}
}

// areas returns the matched parts of a page: a full-width band for each run of unchanged rows, and single lines of the
// other rows.
func areas(a, b document, to []int, page int) (out []Area) {
	all := a.rows[page]
	for r := 0; r < len(all); {
		m, at, whole := rowMovedIntact(a, b, to, all[r])
		if !whole {
			out = append(out, lineAreas(a, b, to, all[r])...)
			r++
			continue
		}
		end := r + 1
		for end < len(all) {
			next, there, ok := rowMovedIntact(a, b, to, all[end])
			if !ok || !next.approxEqual(m) || there != at+end-r {
				break
			}
			end++
		}
		out = append(out, band(a, b, page, [2]int{r, end}, m, at))
		r = end
	}
	return out
}

// rowMovedIntact reports whether the row appears unchanged as a row of the other version.
func rowMovedIntact(a, b document, to []int, r row) (m displacement, at int, ok bool) {
	for n, i := range r.lines {
		if to[i] < 0 {
			return m, 0, false
		}
		l := b.lines[to[i]]
		if went := displacementOf(a.lines[i], l); n == 0 {
			m, at = went, l.row
		} else if !went.approxEqual(m) || l.row != at {
			return m, 0, false
		}
	}
	return m, at, len(b.rows[m.page][at].lines) == len(r.lines)
}

// lineAreas returns one area for each matched line of a row.
func lineAreas(a, b document, to []int, r row) (out []Area) {
	for _, i := range r.lines {
		if to[i] >= 0 {
			l := a.lines[i]
			out = append(out, newArea(l.page, l.Box, displacementOf(l, b.lines[to[i]])))
		}
	}
	return out
}

// band returns the area of a run of rows, extended halfway into the gaps above and below, or to the page's edge.
func band(a, b document, page int, r [2]int, m displacement, at int) Area {
	old, now := a.rows[page], b.rows[m.page]
	first, last := old[r[0]], old[r[1]-1]
	top := first.top - min(gapAbove(old, r[0]), gapAbove(now, at))
	bottom := last.bottom + min(gapBelow(old, r[1]-1, a.pages[page]), gapBelow(now, at+r[1]-r[0]-1, b.pages[m.page]))
	return newArea(page, ink.Box{MinX: -ink.EdgeMargin, MinY: top, MaxX: a.pages[page].Width + ink.EdgeMargin, MaxY: bottom}, m)
}

func gapAbove(rows []row, r int) float64 {
	if r == 0 {
		return rows[0].top + ink.EdgeMargin
	}
	return max(rows[r].top-rows[r-1].bottom, 0) / 2
}

func gapBelow(rows []row, r int, p Page) float64 {
	if r == len(rows)-1 {
		return max(p.Height-rows[r].bottom, 0) + ink.EdgeMargin
	}
	return max(rows[r+1].top-rows[r].bottom, 0) / 2
}

// newArea creates an Area with values rounded for the wire. Tiny offsets become 0.
func newArea(page int, box ink.Box, m displacement) Area {
	still := func(v float64) float64 {
		if math.Abs(v) < tolerance/2 {
			return 0
		}
		return roundToHundredths(v)
	}
	return Area{Page: page + 1, Box: [4]float64{roundToHundredths(box.MinX), roundToHundredths(box.MinY), roundToHundredths(box.MaxX), roundToHundredths(box.MaxY)},
		To: m.page + 1, X: still(m.x), Y: still(m.y)}
}
