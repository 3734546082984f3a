package reanchor

import (
	"cmp"
	"slices"

	"phonghop/shared/domain/ink"
)

// Distances in the margin, in points.
const (
	remarkGap       = 14  // handwriting with a smaller vertical gap is one remark
	remarkOverhang  = 48  // how far inside the page's right edge a remark may begin
	firstLineMiddle = 10  // from the top of a remark or a note
	maxNudge        = 100 // how far a remark or a note may move so that it does not cover another
)

// Place returns the strokes of earlier versions at their positions in version, by ID (SPEC [W10] and [W10a]). It omits those
// that cannot follow. strokes are those of one layer, in any order; of version itself, only blank pages matter. maps has
// the Map from each earlier version.
func Place(strokes []ink.Stroke, version int, maps map[int]Map) map[string]ink.Stroke {
	p := placer{
		version:     version,
		sources:     map[string]mark{},
		placed:      map[string]ink.Stroke{},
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
			p.m = maps[old[start].Version]
			p.remarks = map[int][]placedRemark{}
		}
		p.placePage(old[start:end])
	}

	return p.placed
}

// mark is a stroke with the bounding box of its points.
type mark struct {
	ink.Stroke
	box ink.Box
}

func (k mark) sheet(on ink.Paper) int { return on.SheetAt((k.box.MinY + k.box.MaxY) / 2) }

// placer holds the state of one call of Place.
type placer struct {
	version     int
	sources     map[string]mark
	placed      map[string]ink.Stroke
	sheets      map[sheetKey]sheetUse
	hasConflict map[int]bool // target pages that had no room for some blank pages

	// These belong to the version that is being placed.
	m       Map
	remarks map[int][]placedRemark // by target page
}

type placedRemark struct {
	box        ink.Box
	sourcePage int
	offsetY    float64
}

func sizesOf(pages []Page) (sizes [][2]float64) {
	for _, p := range pages {
		sizes = append(sizes, [2]float64{roundToHundredths(p.Width), roundToHundredths(p.Height)})
	}
	return sizes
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
	paper, ok := paperOf(p.m.Sizes, marks[0].Page)
	if !ok {
		return
	}

	var onBlankPages, notes, beside []mark
	for _, k := range marks {
		switch {
		case k.sheet(paper) > 0:
			onBlankPages = append(onBlankPages, k)
		case k.Tool == ink.Note:
			notes = append(notes, k)
		case k.Tool != ink.TextHighlight && k.box.MinX > paper.Width-remarkOverhang:
			beside = append(beside, k)
		default:
			p.placeOnText(k, paper)
		}
	}

	p.placeHandwriting(beside, paper)
	for _, note := range notes {
		p.placeNote(note, paper)
	}

	p.placeBlankPages(onBlankPages, paper)
}

// placeOnText moves a mark with the text under it, unless that would take it below the page.
func (p *placer) placeOnText(k mark, from ink.Paper) {
	s, ok := p.m.MapStroke(k.Stroke, p.version)
	to, isKnown := paperOf(p.m.TargetSizes, s.Page)
	if !ok || !isKnown {
		return
	}

	isUnchanged := s.Ink == k.Ink && to == from
	if isUnchanged || ink.PaperFor(to.Width, to.Height, []ink.Stroke{s}).BlankPages == 0 {
		p.placed[s.ID] = s
	}
}

// placeHandwriting groups the marks at the right of the text into remarks, and moves each as a whole.
func (p *placer) placeHandwriting(marks []mark, paper ink.Paper) {
	for len(marks) > 0 {
		box := marks[0].box
		n := 1
		for ; n < len(marks) && marks[n].box.MinY <= box.MaxY+remarkGap; n++ {
			box = box.Union(marks[n].box)
		}

		if box.MaxX <= paper.Width {
			for _, k := range marks[:n] {
				p.placeOnText(k, paper)
			}
		} else if a, ok := p.m.areaBeside(marks[0].Page, box); ok {
			p.moveRemark(marks[:n], box, a, paper)
		}

		marks = marks[n:]
	}
}

// areaBeside returns the unchanged rows beside the first line of a box in the margin.
func (m Map) areaBeside(page int, b ink.Box) (Area, bool) {
	y := min(b.MinY+firstLineMiddle, (b.MinY+b.MaxY)/2)
	return m.areaContaining(page, ink.Box{MinX: b.MaxX, MinY: y, MaxX: b.MaxX, MaxY: y})
}

func (p *placer) placeNote(note mark, paper ink.Paper) {
	a, ok := p.m.areaContaining(note.Page, note.box)
	if note.box.MaxX > paper.Width+1 {
		a, ok = p.m.areaBeside(note.Page, note.box)
	}

	if highlight, isAttached := p.sources[note.AttachedTo]; isAttached {
		moved, hasMoved := p.placed[highlight.ID]
		switch top := moved.Bounds().MinY; {
		case highlight.Version == note.Version:
			a = Area{TargetPage: moved.Page, OffsetY: top - highlight.Bounds().MinY}
			ok = hasMoved
		case hasMoved && a.TargetPage != moved.Page: // the highlight's position in the note's version is unknown
			a = Area{TargetPage: moved.Page, OffsetY: top - ink.NotePadding - note.box.MinY}
			ok = true
		}
	}

	if ok {
		p.moveRemark([]mark{note}, note.box, a, paper)
	}
}

// moveRemark moves marks, whose bounds are box, with an area. It keeps them on the paper and off other remarks.
func (p *placer) moveRemark(marks []mark, box ink.Box, a Area, from ink.Paper) {
	to, isKnown := paperOf(p.m.TargetSizes, a.TargetPage)
	to.HasMargin = box.MaxX > from.Width+1
	if to.HasMargin {
		a.OffsetX = to.Width - from.Width
	}

	sheet := to.Sheet(0)
	if to.Width == from.Width && to.Height == from.Height && a.OffsetY == 0 {
		sheet = sheet.Union(box) // a slip over the edge is no reason to move
	}

	dx, dy, fits := offsetInside(box, a.OffsetX, a.OffsetY, sheet)
	if !isKnown || !fits {
		return
	}

	others := p.remarks[a.TargetPage]
	covered := func(dy float64) int {
		return slices.IndexFunc(others, func(o placedRemark) bool {
			return (o.sourcePage != marks[0].Page || o.offsetY != dy) && o.box.Overlaps(shifted(box, dx, dy))
		})
	}
	if i := covered(dy); i >= 0 {
		below := others[i].box.MaxY + 2 - box.MinY
		above := others[i].box.MinY - 2 - box.MaxY
		switch {
		case below-dy <= maxNudge && box.MaxY+below <= sheet.MaxY && covered(below) < 0:
			dy = below
		case dy-above <= maxNudge && box.MinY+above >= sheet.MinY && covered(above) < 0:
			dy = above
		default:
			return
		}
	}

	p.remarks[a.TargetPage] = append(others, placedRemark{box: shifted(box, dx, dy), sourcePage: marks[0].Page, offsetY: dy})
	for _, k := range marks {
		if s, ok := p.transform(k.Stroke, a.TargetPage, 1, dx, dy); ok {
			p.placed[s.ID] = s
		}
	}
}

func shifted(b ink.Box, dx, dy float64) ink.Box {
	return ink.Box{MinX: b.MinX + dx, MinY: b.MinY + dy, MaxX: b.MaxX + dx, MaxY: b.MaxY + dy}
}

// offsetInside returns the offset nearest to (dx, dy) that puts b inside sheet.
func offsetInside(b ink.Box, dx, dy float64, sheet ink.Box) (x, y float64, fits bool) {
	x = max(min(dx, sheet.MaxX-b.MaxX), sheet.MinX-b.MinX)
	y = max(min(dy, sheet.MaxY-b.MaxY), sheet.MinY-b.MinY)
	return x, y, sheet.Grow(tolerancePoints).Contains(b.MaxX+x, b.MaxY+y)
}

// transform scales and then moves a stroke, onto a page of the new version.
func (p *placer) transform(s ink.Stroke, page int, scale, dx, dy float64) (ink.Stroke, bool) {
	s.Page = page
	s.Version = p.version
	if scale == 1 && dx == 0 && dy == 0 {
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
