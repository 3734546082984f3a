package ink

import (
	"cmp"
	"math"
	"slices"
)

const (
	// MarginRatio is the width of the margin as a fraction of the page's width.
	MarginRatio = 1.0 / 3
	// MaxBlankPages is the number of blank pages that may follow one page.
	MaxBlankPages = 9
)

// Paper is the area on which a person writes privately: a page, the margin to its right, and the blank pages below it.
// All of it uses the page's number and coordinates, so page numbers stay the same for everybody. A shared layer has the
// page only.
type Paper struct {
	Width, Height float64 // of the page and of each blank page, in points; above 0
	HasMargin     bool
	BlankPages    int // 0 to MaxBlankPages
}

// Bounds returns the whole area.
func (p Paper) Bounds() Box { return p.Sheet(0).Union(p.Sheet(p.BlankPages)) }

// Sheet returns the area of the page (n is 0) or of its nth blank page, including the margin.
func (p Paper) Sheet(n int) Box {
	b := Box{MinX: 0, MinY: float64(n) * p.Height, MaxX: p.Width, MaxY: float64(n+1) * p.Height}
	if p.HasMargin {
		b.MaxX *= 1 + MarginRatio
	}
	return b
}

// SheetAt returns the number, as Sheet takes it, of the sheet that is nearest to y.
func (p Paper) SheetAt(y float64) int { return min(max(int(math.Floor(y/p.Height)), 0), p.BlankPages) }

// PaperFor returns the smallest Paper that shows the strokes of one page. It has a blank page for handwriting even if
// another device has erased the BlankPage stroke.
func PaperFor(width, height float64, strokes []Stroke) Paper {
	p := Paper{Width: width, Height: height}
	for _, s := range strokes {
		points, _ := Unpack(s.Ink) // an invalid stroke needs no paper
		for i, at := range points {
			slip := float64(AllowedPointsBeyondPageEdge / 2)
			if i == 0 {
				slip = 0
			}
			p.HasMargin = p.HasMargin || at.X > width+slip+1
			p.BlankPages = max(p.BlankPages, min(int((at.Y-min(slip+1, height/2))/height), MaxBlankPages))
		}
	}

	return p
}

// Handwriting in the margin is one remark if the vertical gaps between its strokes are less than RemarkGap. It may begin RemarkOverhang
// inside the page's right edge. Both are in points.
const (
	RemarkGap      = 28
	RemarkOverhang = 48
)

// NoteGap is the space between two notes in the margin, in points.
const NoteGap = 6

// NearestFreeTop returns the top, nearest to y, of a band of a sheet that has the height and meets no used box. It sorts used.
func NearestFreeTop(used []Box, sheet Box, y, height float64) (top float64, ok bool) {
	slices.SortFunc(used, func(a, b Box) int { return cmp.Compare(a.MinY, b.MinY) })
	first := sheet.MinY
	for _, b := range append(slices.Clip(used), Box{MinY: sheet.MaxY + NoteGap}) {
		last := min(b.MinY-NoteGap, sheet.MaxY) - height
		// A place below is preferred, so that a reply follows its comment.
		if t := min(max(y, first), last); first <= last && (!ok || t-y < 2*(y-top)) {
			top = t
			ok = true
		}
		first = max(first, b.MaxY+NoteGap)
	}

	return top, ok
}
