package reanchor

import (
	"math"

	"phonghop/shared/domain/ink"
)

// sheetKey identifies a blank page in the new version.
type sheetKey struct{ page, sheet int }

// sheetUse describes the strokes on a blank page. They can be of several versions, because people go on writing on a blank
// page that has followed, but only one version has added it.
type sheetUse struct {
	lastVersion int
	isAdded     bool // by a BlankPage stroke
}

// reserveSheet records a blank page that was added in the new version itself.
func (p *placer) reserveSheet(blank ink.Stroke) {
	if b := blank.Bounds(); b.MaxY > b.MinY {
		p.sheets[sheetKey{blank.Page, int(math.Round(b.MinY / (b.MaxY - b.MinY)))}] = sheetUse{p.version, true}
	}
}

// placeBlankPages moves all marks on the blank pages of one page, or none. Blank pages keep their numbers, so that they
// stay under the strokes of later versions.
func (p *placer) placeBlankPages(marks []mark, from ink.Paper) {
	if len(marks) == 0 {
		return
	}

	page := p.m.MapPage(marks[0].Page)
	to, ok := paperOf(p.m.TargetSizes, page)
	if !ok || p.hasConflict[page] { // after a conflict it is unknown on whose blank page later strokes were written
		return
	}

	moved := make([]ink.Stroke, len(marks))
	for i, k := range marks {
		use := p.sheets[sheetKey{page, k.sheet(from)}]
		isAddedTwice := use.isAdded && k.Tool == ink.BlankPage
		moved[i], ok = p.moveToSheet(k, page, from, to)
		if !ok || use.lastVersion == k.Version || isAddedTwice {
			p.hasConflict[page] = true
			return
		}
	}

	for i, k := range marks {
		key := sheetKey{page, k.sheet(from)}
		p.Strokes[k.ID] = moved[i : i+1 : i+1]
		p.sheets[key] = sheetUse{k.Version, p.sheets[key].isAdded || k.Tool == ink.BlankPage}
	}
}

// moveToSheet moves a mark to the same blank page of another paper. Handwriting shrinks if that paper is smaller.
func (p *placer) moveToSheet(k mark, page int, from, to ink.Paper) (ink.Stroke, bool) {
	n := k.sheet(from)
	scale := min(1, to.Width/from.Width, to.Height/from.Height)

	dx := 0.0
	dy := float64(n) * (to.Height - scale*from.Height)
	ok := true
	switch {
	case from == to:
		// the stroke already fits the paper
	case k.Tool == ink.BlankPage:
		var err error
		to.HasMargin = false
		k.Ink, err = to.Sheet(n).Pack()
		scale = 1
		dy = 0
		ok = err == nil
	case k.Tool == ink.Note: // its text needs a box of the same size
		dx, dy, ok = offsetInside(k.box, (scale-1)*k.box.MinX, (scale-1)*k.box.MinY+dy, to.Sheet(n))
		scale = 1
	}

	s, isPacked := p.transform(k.Stroke, page, scale, dx, dy)
	return s, ok && isPacked
}
