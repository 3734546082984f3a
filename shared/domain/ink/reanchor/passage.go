package reanchor

import (
	"math"
	"slices"

	"phonghop/shared/domain/ink"
	"phonghop/shared/pagetext"
)

// index finds the runs of a Map by page.
type index struct {
	Map
	runsByPage  map[int][]int
	runsByEdit  map[int][]int
	linesByPage map[int][]pagetext.Box // of the new version
}

func newIndex(m Map) *index {
	x := &index{Map: m, runsByPage: map[int][]int{}, runsByEdit: map[int][]int{}, linesByPage: map[int][]pagetext.Box{}}
	for i, r := range m.Runs {
		x.runsByPage[r.Page] = append(x.runsByPage[r.Page], i)
		if r.Edit == 0 {
			x.linesByPage[r.Target.Page] = append(x.linesByPage[r.Target.Page], r.Target.Box)
		} else {
			x.runsByEdit[r.Edit] = append(x.runsByEdit[r.Edit], i)
		}
	}

	for _, e := range m.Edits {
		for _, l := range e.New {
			x.linesByPage[l.Page] = append(x.linesByPage[l.Page], l.Box)
		}
	}
	return x
}

// editOf returns the zero Edit for a run that has none.
func (x *index) editOf(r Run) Edit {
	if r.Edit < 1 || r.Edit > len(x.Edits) {
		return Edit{}
	}
	return x.Edits[r.Edit-1]
}

// part is the part of a run that a mark means.
type part struct {
	run int // its index in Map.Runs
	box pagetext.Box
}

// partOf returns the part of a line that lies between the sides of a box. ok is false if the box only touches the line's end.
func partOf(line pagetext.Box, b ink.Box) (_ pagetext.Box, ok bool) {
	const minWidth = 2
	out := pagetext.Box{max(line.Left(), b.MinX), line.Top(), min(line.Right(), b.MaxX), line.Bottom()}
	return out, line.Width() > 0 && out.Width() >= min(minWidth, line.Width()/2, b.MaxX-b.MinX)
}

// underlineDepth is how far below the edge of its words an underline may be, in points.
const underlineDepth = 4

// linesMeant returns the indexes of the lines that a box covers. If it covers none, they are those that it underlines or crosses.
func linesMeant(lines []pagetext.Box, b ink.Box) (out []int) {
	var underlined []int
	y := (b.MinY+b.MaxY)/2 - underlineDepth
	for i, l := range lines {
		switch _, overlaps := partOf(l, b); {
		case !overlaps:
		case l.Middle() >= b.MinY && l.Middle() <= b.MaxY:
			out = append(out, i)
		case l.Top() <= y && y <= l.Bottom():
			underlined = append(underlined, i)
		}
	}

	if len(out) == 0 {
		return underlined
	}
	return out
}

// partsUnder returns the words that boxes on an old page mean, in reading order, with the insertions between them.
func (x *index) partsUnder(page int, boxes ...ink.Box) []part {
	runs := x.runsByPage[page]
	lines := make([]pagetext.Box, len(runs))
	for i, run := range runs {
		lines[i] = x.Runs[run].Box
	}

	var found []part
	for _, b := range boxes {
		for _, i := range linesMeant(lines, b) {
			box, _ := partOf(lines[i], b)
			found = append(found, part{runs[i], box})
		}
	}
	slices.SortStableFunc(found, func(a, b part) int { return a.run - b.run })

	var out []part
	for i, p := range found {
		if between := p.run - 1; i > 0 && found[i-1].run == between-1 && x.Runs[between].Box.Width() == 0 {
			out = append(out, part{between, x.Runs[between].Box})
		}
		out = append(out, p)
	}
	return out
}

// paragraphsOf returns all words of the paragraphs of some runs.
func (x *index) paragraphsOf(runs ...int) (out []part) {
	for _, run := range slices.Sorted(slices.Values(runs)) {
		if len(out) > 0 && out[len(out)-1].run >= run {
			continue
		}

		paragraph := x.Runs[run].Paragraph
		for run > 0 && x.Runs[run-1].Paragraph == paragraph {
			run--
		}
		for ; run < len(x.Runs) && x.Runs[run].Paragraph == paragraph; run++ {
			out = append(out, part{run, x.Runs[run].Box})
		}
	}
	return out
}

// nearestRun returns the run of an old page that is nearest to a height. Of those in one row, it is the first.
func (x *index) nearestRun(page int, y float64) (run int, ok bool) {
	least := math.Inf(1)
	for _, i := range x.runsByPage[page] {
		b := x.Runs[i].Box
		if distance := max(b.Top()-y, y-b.Bottom(), 0); distance < least && b.Width() > 0 {
			least = distance
			run = i
			ok = true
		}
	}
	return run, ok
}

// targetsOf returns where a part is now: one line if its words are unchanged, and otherwise all lines of its edit.
func (x *index) targetsOf(p part) []Line {
	r := x.Runs[p.run]
	if e := x.editOf(r); e.Kind == SameWords && len(e.New) == 1 && len(x.runsByEdit[r.Edit]) == 1 {
		r.Target = e.New[0]
	}
	if r.Target.Page == 0 || r.Box.Width() <= 0 {
		return x.editOf(r).New
	}

	to := r.Target.Box
	scale := to.Width() / r.Box.Width()
	left := to.Left() + (p.box.Left()-r.Box.Left())*scale
	return []Line{{r.Target.Page, pagetext.Box{left, to.Top(), left + p.box.Width()*scale, to.Bottom()}}}
}

// passage is what has become of the words that a mark means.
type passage struct {
	lines      []Line // where they are now; none if they are gone
	changes    []Change
	isDoubtful bool
}

// follow returns the passage of some parts. It does not count the edits of the ignored kinds as changes.
func (x *index) follow(parts []part, ignored ...EditKind) (out passage) {
	isFollowed := map[int]bool{}
	for _, p := range parts {
		r := x.Runs[p.run]
		out.isDoubtful = out.isDoubtful || r.IsDoubtful
		if r.Edit != 0 && isFollowed[r.Edit] {
			continue
		}

		isFollowed[r.Edit] = true
		out.lines = AppendLines(out.lines, x.targetsOf(p)...)
		if r.Edit != 0 && !slices.Contains(ignored, x.editOf(r).Kind) {
			out.changes = append(out.changes, x.changeOf(r.Edit, parts))
		}
	}
	return out
}

// changeOf describes an edit. Of removed words, it has only those among the parts.
func (x *index) changeOf(edit int, parts []part) Change {
	out := Change{New: x.editOf(Run{Edit: edit}).New}
	for _, i := range x.runsByEdit[edit] {
		line := x.Runs[i].Line
		if at := slices.IndexFunc(parts, func(p part) bool { return p.run == i }); len(out.New) == 0 && at >= 0 {
			line.Box = parts[at].box
		} else if len(out.New) == 0 {
			continue
		}

		if line.Box.Width() > 0 {
			out.Old = append(out.Old, line)
		}
	}
	return out
}

// AppendLines is like append, but joins a line to the one before if it continues it.
func AppendLines(lines []Line, more ...Line) []Line {
	for _, l := range more {
		if n := len(lines) - 1; n >= 0 && lines[n].isContinuedBy(l) {
			lines[n].Box = lines[n].Box.Union(l.Box)
		} else {
			lines = append(lines, l)
		}
	}
	return lines
}

func (l Line) isContinuedBy(next Line) bool {
	return l.Page == next.Page && l.Box.IsLevelWith(next.Box, pagetext.SameRow) && next.Box.Left() >= l.Box.Left() &&
		!l.Box.IsApartFrom(next.Box, pagetext.ColumnGap)
}

// offset is a move to a page of the new version, in points to the right and down. Its page is 0 if there is no such move.
type offset struct {
	page int
	x, y float64
}

// offsetOf returns the move of the middle of a part or, if its words have changed, of their start.
func (x *index) offsetOf(p part) offset {
	targets := x.targetsOf(p)
	if len(targets) == 0 || p.box.Width() <= 0 {
		return offset{}
	}

	to := targets[0]
	if edit := x.Runs[p.run].Edit; edit != 0 {
		from := x.Runs[x.runsByEdit[edit][0]]
		if from.Page != x.Runs[p.run].Page {
			from = x.Runs[p.run]
		}
		return offset{to.Page, to.Box.Left() - from.Box.Left(), to.Box.Middle() - from.Box.Middle()}
	}
	return offset{to.Page, to.Box.Centre() - p.box.Centre(), to.Box.Middle() - p.box.Middle()}
}

// offsetBeside returns the vertical move of a run or, if its words are gone, of the nearest one of its paragraph.
func (x *index) offsetBeside(run int) (out offset) {
	least := math.MaxInt
	for _, p := range x.paragraphsOf(run) {
		distance := max(p.run-run, run-p.run)
		if o := x.offsetOf(p); o.page != 0 && distance < least {
			least = distance
			out = offset{page: o.page, y: x.targetsOf(p)[0].Box.Middle() - x.Runs[run].Box.Middle()}
		}
	}
	return out
}

// runsBeside returns a run, and then the others of its page that are level with it or whose middles are between two heights.
func (x *index) runsBeside(first int, top, bottom float64) []int {
	out := []int{first}
	for _, i := range x.runsByPage[x.Runs[first].Page] {
		b := x.Runs[i].Box
		isBetween := b.Middle() >= top && b.Middle() <= bottom
		if i != first && (isBetween || b.IsLevelWith(x.Runs[first].Box, pagetext.SameRow)) {
			out = append(out, i)
		}
	}
	return out
}

// moveTogether reports whether the cells and paragraphs of some runs move about as far as the first run. Within a cell or a paragraph,
// words may move to other lines.
func (x *index) moveTogether(runs []int) bool {
	const maxSpread = 30 // points; less than two lines
	first := x.Runs[runs[0]]
	by := x.offsetBeside(runs[0])
	for _, run := range runs[1:] {
		r := x.Runs[run]
		continuesLine := run > 0 && x.Runs[run-1].isContinuedBy(r.Line)

		var tolerance float64
		switch {
		case r.Box.IsLevelWith(first.Box, pagetext.SameRow) && !continuesLine:
			tolerance = r.Box.Height() / 2
		case r.Paragraph != first.Paragraph:
			tolerance = maxSpread
		default:
			continue
		}

		if o := x.offsetBeside(run); o.page != 0 && (o.page != by.page || math.Abs(o.y-by.y) > tolerance) {
			return false
		}
	}
	return true
}

// maxSlip is how far an end of a stroke may be from its word, in points. It is less than half of a short word.
const maxSlip = 3

// keepsWords reports whether a box that means some parts means the same words, and no others, after a move.
func (x *index) keepsWords(b ink.Box, parts []part, by offset) bool {
	moved := shifted(b, by.x, by.y)
	lines := x.linesByPage[by.page]
	var now []Line
	for _, i := range linesMeant(lines, moved) {
		box, _ := partOf(lines[i], moved)
		now = append(now, Line{by.page, box})
	}

	meant := x.follow(parts).lines
	return isWithin(now, meant) && isWithin(meant, AppendLines(nil, sortedByPosition(now)...))
}

func sortedByPosition(lines []Line) []Line {
	return slices.SortedStableFunc(slices.Values(lines), func(a, b Line) int {
		if a.Box.IsLevelWith(b.Box, pagetext.SameRow) {
			return int(math.Copysign(1, a.Box.Left()-b.Box.Left()))
		}
		return int(math.Copysign(1, a.Box.Top()-b.Box.Top()))
	})
}

// isWithin reports whether each of the lines lies within one of the others, up to maxSlip at each end.
func isWithin(lines, others []Line) bool {
	return !slices.ContainsFunc(lines, func(l Line) bool {
		return l.Box.Width() > maxSlip && !slices.ContainsFunc(others, func(o Line) bool {
			return o.Page == l.Page && o.Box.IsLevelWith(l.Box, pagetext.SameRow) &&
				l.Box.Left() >= o.Box.Left()-maxSlip && l.Box.Right() <= o.Box.Right()+maxSlip
		})
	})
}
