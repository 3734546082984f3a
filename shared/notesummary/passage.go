package notesummary

import (
	"cmp"
	"slices"
	"strings"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
)

// Passage returns the entries for the strokes of a page that form a mark, whose place is box. The first has the quoted words, or else a
// picture with the lines beside the mark. remark has a picture only if the mark has handwriting in the margin, which would be too small to
// read beside those lines.
func Passage(p Page, box ink.Box, c Content) (out, remark Entry) {
	isRemark := func(s ink.Stroke) bool {
		return s.Tool != ink.Note && s.Tool != ink.TextHighlight && c.IsInMargin(s.Bounds()) && c.sheetOf(s.Bounds()) == 0
	}
	if strokes := slices.DeleteFunc(slices.Clone(p.Strokes), func(s ink.Stroke) bool { return !isRemark(s) }); len(strokes) > 0 {
		remark = Entry{Kind: Handwriting, Box: PlaceOf(strokes), Region: PlaceOf(strokes).Grow(picturePadding)}
		box.MaxX = min(box.MaxX, remark.Box.MinX-contextHeight)
		box.MinX = min(box.MinX, c.Width/2)
	}

	out = Entry{Kind: TypedNote, Box: box}
	var quotes, typed []string
	needsPicture := false
	for _, e := range Entries(Page{Strokes: slices.DeleteFunc(slices.Clone(p.Strokes), isRemark)}, c) {
		needsPicture = needsPicture || e.HasPicture()
		if e.Kind == Handwriting || (e.Kind == Highlight && out.Kind == TypedNote) {
			out.Kind = e.Kind
		}
		if e.Quote != "" {
			quotes = append(quotes, e.Quote)
			out.Colour = e.Colour
			out.IsMachineRead = e.IsMachineRead
		}
		if e.Note != "" {
			typed = append(typed, e.Note)
		}
	}

	out.Quote = strings.Join(quotes, " … ")
	out.Note = strings.Join(typed, "\n")
	out.IsOnBlankPage = c.sheetOf(box) > 0
	if needsPicture || (out.Quote == "" && c.Width > 0 && !out.IsOnBlankPage) {
		out.Region = c.regionAround(box)
	}
	return out, remark
}

// PlaceOf returns the place of a mark: the bounds of its highlights and handwriting or, if it has only a typed note, that note's first
// line. There must be a stroke.
func PlaceOf(strokes []ink.Stroke) ink.Box {
	out := ink.EmptyBox()
	for _, s := range strokes {
		if s.Tool != ink.Note {
			out = out.Union(s.Bounds())
		}
	}
	if out != ink.EmptyBox() {
		return out
	}

	b := strokes[0].Bounds()
	y := b.MinY + ink.NotePadding
	return ink.Box{MinX: b.MinX, MinY: y, MaxX: b.MinX, MaxY: y + strokes[0].Thickness()}
}

// MarkAt returns those strokes of a page that form the mark within reach of a point, or none. A mark is a highlight with its notes and the
// handwriting beside it, a typed note, or the handwriting at one height. c needs only the size of the page.
func MarkAt(strokes []ink.Stroke, x, y, reach float64, c Content) []ink.Stroke {
	at := -1
	for i, s := range strokes {
		if s.Tool != ink.BlankPage && isHit(s, x, y, reach) && (at < 0 || s.Tool == ink.Note || strokes[at].Tool != ink.Note) {
			at = i
		}
	}
	if at < 0 {
		return nil
	}

	entries := Entries(Page{Strokes: strokes}, c)
	mark := entries[slices.IndexFunc(entries, func(e Entry) bool { return slices.Contains(e.StrokeIDs, strokes[at].ID) })]
	ids := mark.StrokeIDs
	for _, e := range entries {
		isLevel := e.Box.MinY <= mark.Box.MaxY && mark.Box.MinY <= e.Box.MaxY
		if isLevel && e.Kind != mark.Kind && e.Kind != TypedNote && mark.Kind != TypedNote {
			ids = append(slices.Clip(ids), e.StrokeIDs...)
		}
	}
	return slices.DeleteFunc(slices.Clone(strokes), func(s ink.Stroke) bool { return !slices.Contains(ids, s.ID) })
}

func isHit(s ink.Stroke, x, y, reach float64) bool {
	switch s.Tool {
	case ink.Note:
		return s.Bounds().Contains(x, y)
	case ink.TextHighlight:
		return coverageOf(s)(ink.Box{MinX: x, MinY: y, MaxX: x, MaxY: y})
	}

	const maxFilledHeight = 60 // the inside of a circle or a word counts as the stroke, but not that of a larger shape
	b := s.Bounds()
	if !b.Grow(reach).Contains(x, y) {
		return false
	}
	return b.MaxY-b.MinY <= maxFilledHeight || len(ink.NewStrokeGridIndex([]ink.Stroke{s}).StrokesTouchedBy(x, y, x, y, reach)) > 0
}

// LinesOf returns the boxes of the page that a mark means: the lines of its highlights, or else the rows beside it. There are none for a
// mark on a blank page.
func LinesOf(strokes []ink.Stroke, c Content) (out [][4]float64) {
	width := cmp.Or(c.Width, ink.MaxCoordinate) // a confidential page has no known size
	height := cmp.Or(c.Height, ink.MaxCoordinate)
	add := func(b ink.Box) {
		clipped := [4]float64{max(b.MinX, 0), max(b.MinY, 0), min(b.MaxX, width), min(b.MaxY, height)}
		if clipped[0] < clipped[2] && clipped[1] < clipped[3] && len(out) < meeting.MaxPassageLines {
			out = append(out, clipped)
		}
	}

	for _, s := range strokes {
		points, _ := ink.Unpack(s.Ink) // an invalid stroke means nothing
		for i := 0; s.Tool == ink.TextHighlight && i+1 < len(points); i += 2 {
			add(ink.Box{MinX: points[i].X, MinY: points[i].Y, MaxX: points[i+1].X, MaxY: points[i+1].Y})
		}
	}
	if len(out) == 0 && len(strokes) > 0 && c.Width > 0 {
		add(c.regionAround(PlaceOf(strokes)))
	}
	return out
}

// Point is one of a person's points, with its mark.
type Point struct {
	notes.Point
	// Page has only the strokes and the warnings of the mark. It is zero for a point without one.
	Page Page
}

// pointsOf returns the points on an item with these documents. It omits those whose mark is erased and that have no text, so that undoing
// the erasure brings them back.
func (s Source) pointsOf(item meeting.ItemID, documents []Document) (out []Point) {
	for _, p := range s.Notes.Points(item) {
		point := Point{Point: p}
		for _, d := range documents {
			for i := 0; d.ID == p.Document && i < len(d.Pages) && point.Page.Hash == ""; i++ {
				point.Page = d.Pages[i].withMarkOf(p)
			}
		}

		if p.Text != "" || point.Page.Hash != "" {
			out = append(out, point)
		}
	}
	return out
}

// withMarkOf returns the zero Page if the mark is not on the page. The mark includes what was written at it after the point was made.
func (p Page) withMarkOf(point notes.Point) Page {
	var ids []string
	for _, s := range p.Strokes {
		if notes.IsMarkOf(point, s) {
			ids = append(ids, s.ID)
		}
	}
	if len(ids) == 0 {
		return Page{}
	}

	var all []string
	for _, e := range Entries(Page{Strokes: p.Strokes}, Content{}) {
		if slices.ContainsFunc(ids, e.Has) {
			all = append(all, e.StrokeIDs...)
		}
	}

	p.IsBookmarked = false
	p.Strokes = slices.DeleteFunc(slices.Clone(p.Strokes), func(s ink.Stroke) bool { return !slices.Contains(all, s.ID) })
	p.Warnings = slices.DeleteFunc(slices.Clone(p.Warnings), func(w reanchor.Warning) bool { return !slices.Contains(all, w.IDs[0]) })
	return p
}
