package reanchor

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"phonghop/shared/domain/ink"
)

// Distances in points.
const (
	wordGap         = 20 // strokes on the page with a smaller horizontal gap, and less than accentGap vertically, are one piece
	accentGap       = 7
	firstLineMiddle = 10  // from the top of a remark or a note
	maxNudge        = 100 // how far a remark or a note may move so that it does not cover another
	stillTolerance  = 0.3 // a smaller move is none
)

// Placement is the result of Place.
type Placement struct {
	// Strokes has the strokes that have followed, by their IDs. A highlight whose words are now on several pages has one for each; see
	// WholeID.
	Strokes  map[string][]ink.Stroke
	Warnings []Warning
	// Lost counts the marks whose passage is gone. A piece of handwriting is one mark.
	Lost int
}

// Warning describes a placed mark whose words have changed, are doubtful or have shifted. It has Changes, or one of its flags is set.
type Warning struct {
	// IDs are the strokes of the mark, and Version is the one on which they were made.
	IDs     []string
	Version int
	// Page and Box are the place of the mark in the new version, and Words is that of the words that it means.
	Page  int
	Box   ink.Box
	Words []Line

	Changes []Change
	// IsDoubtful is as in Run. IsShifted means that handwriting or a note no longer lies exactly on, or beside, its words.
	IsDoubtful, IsShifted bool
}

// Change is words of the old version, and those that have replaced them. One of them may be empty.
type Change struct{ Old, New []Line }

const continuationMark = "--"

// WholeID returns the ID of the highlight that a placed stroke may continue.
func WholeID(id string) string {
	if at := strings.LastIndex(id, continuationMark); at > 0 {
		return id[:at]
	}
	return id
}

// Place returns the strokes of earlier versions at their positions in version (SPEC [W10] and [W10a]). It omits those that cannot follow.
// strokes are those of one layer, in any order; of version itself, only blank pages matter. maps has the Map from each earlier version.
func Place(strokes []ink.Stroke, version int, maps map[int]Map) Placement {
	p := placer{
		Placement:   Placement{Strokes: map[string][]ink.Stroke{}},
		version:     version,
		sources:     map[string]mark{},
		sheets:      map[sheetKey]sheetUse{},
		hasConflict: map[int]bool{},
	}

	var old []mark
	for _, s := range strokes {
		if s.Version == version && s.Tool == ink.BlankPage {
			p.reserveSheet(s)
		}
		if s.Version >= version {
			continue
		}
		if points, err := ink.Unpack(s.Ink); err == nil && len(points) > 0 {
			p.sources[s.ID] = mark{s, boundingBox(points)}
			old = append(old, p.sources[s.ID])
		}
	}

	slices.SortStableFunc(old, func(a, b mark) int {
		return cmp.Or(a.Version-b.Version, a.Page-b.Page, cmp.Compare(a.box.MinY, b.box.MinY), cmp.Compare(a.ID, b.ID))
	})

	for start, end := 0, 0; start < len(old); start = end {
		for end < len(old) && old[end].Version == old[start].Version && old[end].Page == old[start].Page {
			end++
		}
		if start == 0 || old[start-1].Version != old[start].Version {
			p.m = newIndex(maps[old[start].Version])
			p.remarks = map[int][]placedRemark{}
		}
		p.placePage(old[start:end])
	}

	return p.Placement
}

// mark is a stroke with the bounding box of its points.
type mark struct {
	ink.Stroke
	box ink.Box
}

func (k mark) sheet(on ink.Paper) int { return on.SheetAt((k.box.MinY + k.box.MaxY) / 2) }

// group is marks of one page that move together, such as the strokes of a handwritten word.
type group struct {
	marks []mark
	box   ink.Box
}

// placer holds the state of one call of Place.
type placer struct {
	Placement
	version     int
	sources     map[string]mark
	sheets      map[sheetKey]sheetUse
	hasConflict map[int]bool // target pages that had no room for some blank pages

	// These belong to the version that is being placed.
	m       *index
	remarks map[int][]placedRemark // by target page
}

type placedRemark struct {
	box        ink.Box
	sourcePage int
	offsetY    float64
}

// paperOf returns the largest paper of a page.
func paperOf(sizes [][2]float64, page int) (ink.Paper, bool) {
	if page < 1 || page > len(sizes) {
		return ink.Paper{}, false
	}
	size := sizes[page-1]
	return ink.Paper{Width: size[0], Height: size[1], HasMargin: true, BlankPages: ink.MaxBlankPages}, size[0] > 0 && size[1] > 0
}

// placePage places the marks of one page, which are sorted from top to bottom.
func (p *placer) placePage(marks []mark) {
	page := marks[0].Page
	paper, ok := paperOf(p.m.Sizes, page)
	if !ok {
		return
	}

	_, isUnchanged := slices.BinarySearch(p.m.Unchanged, page)
	var onBlankPages, notes, beside, onText []mark
	for _, k := range marks {
		switch {
		case k.sheet(paper) > 0:
			onBlankPages = append(onBlankPages, k)
		case isUnchanged:
			p.move([]mark{k}, offset{page: p.m.MapPage(page)})
		case k.Tool == ink.Note:
			notes = append(notes, k)
		case k.Tool == ink.TextHighlight:
			p.placeHighlight(k)
		case k.box.MinX > paper.Width-ink.RemarkOverhang:
			beside = append(beside, k)
		default:
			onText = append(onText, k)
		}
	}

	for _, g := range groupHandwriting(groupMarks(beside, math.Inf(1), ink.RemarkGap), onText) {
		p.placeHandwriting(g, paper)
	}
	for _, note := range notes {
		p.placeNote(note, paper)
	}
	p.placeBlankPages(onBlankPages, paper)
}

// groupMarks joins the marks whose gaps are at most gapX and gapY.
func groupMarks(marks []mark, gapX, gapY float64) (out []group) {
	for _, k := range marks {
		out = addToGroups(out, k, gapX, gapY)
	}
	return out
}

// groupHandwriting adds the marks on the text to the remarks in the margin. A remark takes in those that run into it.
func groupHandwriting(remarks []group, onText []mark) []group {
	for _, k := range onText {
		remarks = addToGroups(remarks, k, wordGap, accentGap)
	}
	return remarks
}

// addToGroups joins a mark with all groups that have a mark near it.
func addToGroups(groups []group, k mark, gapX, gapY float64) []group {
	reach := ink.Box{MinX: k.box.MinX - gapX, MinY: k.box.MinY - gapY, MaxX: k.box.MaxX + gapX, MaxY: k.box.MaxY + gapY}
	joined := group{box: k.box}
	groups = slices.DeleteFunc(groups, func(g group) bool {
		isNear := g.box.Overlaps(reach) && slices.ContainsFunc(g.marks, func(other mark) bool { return other.box.Overlaps(reach) })
		if isNear && joined.marks == nil {
			joined = group{g.marks, g.box.Union(k.box)}
		} else if isNear {
			joined = group{append(joined.marks, g.marks...), joined.box.Union(g.box)}
		}
		return isNear
	})

	joined.marks = append(joined.marks, k)
	return append(groups, joined)
}

// placeHighlight draws a highlight again on its words.
func (p *placer) placeHighlight(k mark) {
	points, _ := ink.Unpack(k.Ink) // Place has read it
	var boxes []ink.Box
	for corners := range slices.Chunk(points, 2) {
		boxes = append(boxes, boundingBox(corners))
	}

	words := p.m.follow(p.m.partsUnder(k.Page, boxes...), SameWords)
	if len(words.lines) == 0 && len(words.changes) > 0 {
		p.Lost++
	}

	var pages []int
	cornersByPage := map[int][]ink.Point{}
	for _, l := range words.lines[:min(len(words.lines), ink.MaxHighlightLines)] {
		if cornersByPage[l.Page] == nil {
			pages = append(pages, l.Page)
		}
		corners := []ink.Point{{X: l.Box.Left(), Y: l.Box.Top()}, {X: l.Box.Right(), Y: l.Box.Bottom()}}
		cornersByPage[l.Page] = append(cornersByPage[l.Page], corners...)
	}

	for i, page := range pages {
		s := k.Stroke
		s.Page = page
		s.Version = p.version
		if i > 0 {
			s.ID += continuationMark + strconv.Itoa(i)
		}

		var err error
		if s.Ink, err = ink.Pack(cornersByPage[page], false); err == nil {
			p.Strokes[k.ID] = append(p.Strokes[k.ID], s)
			p.warn([]mark{k}, page, boundingBox(cornersByPage[page]), words, false)
		}
	}
}

// placeHandwriting moves a group as a whole: with the words under it, or else with the paragraph beside it.
func (p *placer) placeHandwriting(g group, paper ink.Paper) {
	page := g.marks[0].Page
	parts := p.m.partsUnder(page, g.box)
	if len(parts) == 0 {
		p.placeBeside(g, paper, g.box.MaxY)
		return
	}

	by := p.m.offsetOf(slices.MaxFunc(parts, func(a, b part) int { return cmp.Compare(p.weightOf(a), p.weightOf(b)) }))
	to, isKnown := paperOf(p.m.TargetSizes, by.page)
	if !isKnown {
		p.Lost++
		return
	}

	isOneLine := parts[0].box.Middle() > parts[len(parts)-1].box.Top()
	if g.box.MaxX > paper.Width || (!isOneLine && !p.m.keepsWords(g.box, parts, by)) {
		by.x = 0 // moving sideways would fit one line at the cost of the others
	}

	to.HasMargin = g.box.MaxX > paper.Width+1
	if by, fits := keepOnSheet(g.box, by, paper, to); fits {
		p.move(g.marks, by)
		words := p.m.follow(parts, SameWords)
		p.warn(g.marks, by.page, shifted(g.box, by.x, by.y), words, len(words.changes) == 0 && !p.m.keepsWords(g.box, parts, by))
	}
}

// weightOf prefers the widest unchanged part, and then any that is not gone.
func (p *placer) weightOf(part part) float64 {
	switch {
	case p.m.offsetOf(part).page == 0:
		return -1
	case p.m.Runs[part.run].Edit != 0:
		return 0
	}
	return part.box.Width()
}

// placeBeside moves a group with the line beside its first line. It means the paragraphs and cells from there down to the height bottom.
func (p *placer) placeBeside(g group, paper ink.Paper, bottom float64) {
	page := g.marks[0].Page
	first, ok := p.m.nearestRun(page, min(g.box.MinY+firstLineMiddle, (g.box.MinY+g.box.MaxY)/2))
	if !ok {
		return
	}

	wanted := p.m.offsetBeside(first)
	if wanted.page == 0 {
		p.Lost++
	}

	by, ok := p.moveRemark(g, wanted, paper)
	if !ok {
		return
	}

	runs := p.m.runsBeside(first, g.box.MinY, bottom)
	coversWords := g.marks[0].Tool != ink.Note && !p.m.keepsWords(g.box, nil, by)
	words := p.m.follow(p.m.paragraphsOf(runs...), SameWords, OtherNumber)
	isShifted := coversWords || math.Abs(by.y-wanted.y) > firstLineMiddle || !p.m.moveTogether(runs)
	p.warn(g.marks, by.page, shifted(g.box, by.x, by.y), words, isShifted)
}

// placeNote moves a note with its highlight, whose warning then also stands for the note, or else with the paragraph beside it.
func (p *placer) placeNote(note mark, paper ink.Paper) {
	g := group{[]mark{note}, note.box}
	highlight, isAttached := p.sources[note.AttachedTo]
	moved := p.Strokes[highlight.ID]
	switch {
	case isAttached && highlight.Version == note.Version && len(moved) > 0:
		p.moveRemark(g, offset{page: moved[0].Page, y: moved[0].Bounds().MinY - highlight.Bounds().MinY}, paper)
	case len(moved) > 0: // the highlight's position in the note's version is unknown
		p.moveRemark(g, offset{page: moved[0].Page, y: moved[0].Bounds().MinY - ink.NotePadding - note.box.MinY}, paper)
	case !isAttached:
		p.placeBeside(g, paper, note.box.MinY)
	}
}

// keepOnSheet returns the move nearest to by that leaves a box on the first sheet of a paper.
func keepOnSheet(b ink.Box, by offset, from, to ink.Paper) (_ offset, fits bool) {
	sheet := to.Sheet(0)
	if to.Width == from.Width && to.Height == from.Height {
		sheet.MinX = min(sheet.MinX, b.MinX) // a slip over the edge is no reason to move
		sheet.MaxX = max(sheet.MaxX, b.MaxX)
		if math.Abs(by.y) < stillTolerance {
			sheet = sheet.Union(b)
		}
	}

	by.x, by.y, fits = offsetInside(b, by.x, by.y, sheet)
	return by, fits
}

// moveRemark moves a group by about an offset, and returns the exact one. It keeps the group on the paper and off other remarks.
func (p *placer) moveRemark(g group, by offset, from ink.Paper) (_ offset, ok bool) {
	to, isKnown := paperOf(p.m.TargetSizes, by.page)
	to.HasMargin = g.box.MaxX > from.Width+1
	if to.HasMargin {
		by.x = to.Width - from.Width
	}

	by, fits := keepOnSheet(g.box, by, from, to)
	if !isKnown || !fits {
		return by, false
	}

	others := p.remarks[by.page]
	covered := func(dy float64) int {
		return slices.IndexFunc(others, func(o placedRemark) bool {
			return (o.sourcePage != g.marks[0].Page || math.Abs(o.offsetY-dy) > 1) && o.box.Overlaps(shifted(g.box, by.x, dy))
		})
	}
	if i := covered(by.y); i >= 0 {
		below := others[i].box.MaxY + 2 - g.box.MinY
		above := others[i].box.MinY - 2 - g.box.MaxY
		switch {
		case below-by.y <= maxNudge && g.box.MaxY+below <= to.Height && covered(below) < 0:
			by.y = below
		case by.y-above <= maxNudge && g.box.MinY+above >= 0 && covered(above) < 0:
			by.y = above
		default:
			return by, false
		}
	}

	p.remarks[by.page] = append(others, placedRemark{box: shifted(g.box, by.x, by.y), sourcePage: g.marks[0].Page, offsetY: by.y})
	p.move(g.marks, by)
	return by, true
}

func (p *placer) move(marks []mark, by offset) {
	for _, k := range marks {
		if s, ok := p.transform(k.Stroke, by.page, 1, by.x, by.y); ok {
			p.Strokes[s.ID] = []ink.Stroke{s}
		}
	}
}

// warn adds a warning about marks that were placed in a box, if there is a reason.
func (p *placer) warn(marks []mark, page int, box ink.Box, words passage, isShifted bool) {
	if len(words.changes) == 0 && !words.isDoubtful && !isShifted {
		return
	}

	w := Warning{
		Version:    marks[0].Version,
		Page:       page,
		Box:        box,
		Words:      words.lines,
		Changes:    words.changes,
		IsDoubtful: words.isDoubtful,
		IsShifted:  isShifted,
	}
	for _, k := range marks {
		w.IDs = append(w.IDs, k.ID)
	}
	p.Warnings = append(p.Warnings, w)
}

func shifted(b ink.Box, dx, dy float64) ink.Box {
	return ink.Box{MinX: b.MinX + dx, MinY: b.MinY + dy, MaxX: b.MaxX + dx, MaxY: b.MaxY + dy}
}

// offsetInside returns the offset nearest to (dx, dy) that puts b inside sheet.
func offsetInside(b ink.Box, dx, dy float64, sheet ink.Box) (x, y float64, fits bool) {
	x = max(min(dx, sheet.MaxX-b.MaxX), sheet.MinX-b.MinX)
	y = max(min(dy, sheet.MaxY-b.MaxY), sheet.MinY-b.MinY)
	return x, y, sheet.Grow(stillTolerance).Contains(b.MaxX+x, b.MaxY+y)
}

// transform scales and then moves a stroke, onto a page of the new version.
func (p *placer) transform(s ink.Stroke, page int, scale, dx, dy float64) (ink.Stroke, bool) {
	s.Page = page
	s.Version = p.version
	if scale == 1 && math.Hypot(dx, dy) < stillTolerance {
		return s, true
	}

	points, err := ink.Unpack(s.Ink)
	if err != nil {
		return s, false
	}

	for i, at := range points {
		points[i].X = at.X*scale + dx
		points[i].Y = at.Y*scale + dy
	}

	s.Ink, err = ink.Pack(points, ink.HasPressure(s.Ink))
	return s, err == nil
}
