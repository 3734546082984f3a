package notesummary

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/protocol"
)

// Kind is the kind of an Entry.
type Kind int

// Kinds of entries.
const (
	Bookmark Kind = iota
	Highlight
	TypedNote
	Handwriting
)

// Distances in points.
const (
	clusterGap     = 14 // strokes with less vertical space between them are one piece of handwriting
	contextHeight  = 10 // words this near above or below the ink are in its picture
	picturePadding = 2
)

// Content is what is known of a document's page. The zero value is for a page that is unavailable or may not be shown.
type Content struct {
	Width, Height float64 // in points
	Text          protocol.PageText
	// NoCopy makes highlights pictures instead of quotes.
	NoCopy bool
}

// Entry is one row of a summary. Its boxes are in the coordinates of ink.Paper.
type Entry struct {
	Kind Kind
	Box  ink.Box // the place to open; zero for a bookmark
	// Quote is the words under a highlight, and Colour is its colour. Quote is "" if the words are unknown.
	Quote         string
	Colour        ink.RGB
	IsMachineRead bool
	// Note is the text of a typed note, or of the notes that are attached to a highlight or to handwriting.
	Note string
	// Region is the area that the entry's picture shows, or zero if it has none.
	Region        ink.Box
	IsOnBlankPage bool
	// StrokeIDs has the entry's strokes. The first is its highlight, if it has one.
	StrokeIDs []string
	// Warnings has those of the page that are about its strokes.
	Warnings []reanchor.Warning
}

// Has reports whether the entry shows a stroke, or a part of it.
func (e Entry) Has(strokeID string) bool {
	return slices.ContainsFunc(e.StrokeIDs, func(id string) bool { return id == strokeID || reanchor.WholeID(id) == strokeID })
}

// HasPicture reports whether the entry is shown with the result of Draw.
func (e Entry) HasPicture() bool { return e.Region != ink.Box{} }

// Entries returns the entries of a page, from top to bottom.
func Entries(p Page, c Content) (out []Entry) {
	if p.IsBookmarked {
		out = append(out, Entry{Kind: Bookmark})
	}

	var handwriting []Entry
	entryByID := map[string]int{}

	isCommented := map[string]bool{}
	for _, s := range p.Strokes {
		isCommented[s.AttachedTo] = true
	}

	for _, s := range p.Strokes {
		if s.Tool == ink.Note || s.Tool == ink.BlankPage {
			continue
		}

		quote := c.wordsUnder(s)
		isCommentedHighlight := s.Tool == ink.Highlighter && isCommented[s.ID]
		if quote != "" || s.Tool == ink.TextHighlight || isCommentedHighlight {
			entryByID[s.ID] = len(out)
			out = append(out, c.highlight(s, quote))
		} else {
			handwriting = append(handwriting, Entry{Kind: Handwriting, Box: s.Bounds(), StrokeIDs: []string{s.ID}})
		}
	}

	for _, e := range c.cluster(handwriting) {
		e.Region = c.regionAround(e.Box)
		e.IsOnBlankPage = c.sheetOf(e.Box) > 0
		for _, id := range e.StrokeIDs {
			entryByID[id] = len(out)
		}
		out = append(out, e)
	}

	for _, s := range p.Strokes {
		if at, ok := entryByID[s.AttachedTo]; ok {
			out[at].Note = strings.TrimSpace(out[at].Note + "\n" + s.Text)
			out[at].StrokeIDs = append(out[at].StrokeIDs, s.ID)
		} else if s.Tool == ink.Note {
			out = append(out, Entry{
				Kind:          TypedNote,
				Box:           s.Bounds(),
				Note:          s.Text,
				StrokeIDs:     []string{s.ID},
				IsOnBlankPage: c.sheetOf(s.Bounds()) > 0,
			})
		}
	}

	for i, e := range out {
		out[i].Warnings = slices.DeleteFunc(slices.Clone(p.Warnings), func(w reanchor.Warning) bool { return !e.Has(w.IDs[0]) })
	}

	slices.SortStableFunc(out, func(a, b Entry) int {
		return cmp.Or(cmp.Compare(a.Box.MinY, b.Box.MinY), cmp.Compare(a.Box.MinX, b.Box.MinX))
	})
	return out
}

func (c Content) highlight(s ink.Stroke, quote string) Entry {
	e := Entry{Kind: Highlight, Box: s.Bounds(), Colour: s.RGB(), StrokeIDs: []string{s.ID}}
	if quote != "" && !c.NoCopy {
		e.Quote = quote
		e.IsMachineRead = c.Text.Recognized
	} else if c.Width > 0 {
		e.Region = c.regionAround(e.Box)
	}
	return e
}

// wordsUnder returns the words whose centres a highlight covers, in reading order. An ellipsis stands for skipped words,
// which could change the meaning. It returns "" for other tools, and for text that differs from what the page shows.
func (c Content) wordsUnder(s ink.Stroke) string {
	if !s.Tool.UsesMultiplyBlend() {
		return ""
	}

	var words []string
	covers := coverageOf(s)
	hasSkipped := false
	for _, line := range c.Text.Lines {
		for _, w := range line.Words {
			switch {
			case !covers(boxOf(w)):
				hasSkipped = len(words) > 0
			case line.CustomEncoding:
				return ""
			case hasSkipped:
				words = append(words, "…", w.Text)
				hasSkipped = false
			default:
				words = append(words, w.Text)
			}
		}
	}

	return strings.Join(words, " ")
}

// coverageOf returns a function that reports whether a highlight covers a word.
func coverageOf(s ink.Stroke) func(word ink.Box) bool {
	if s.Tool == ink.Highlighter {
		index := ink.NewStrokeGridIndex([]ink.Stroke{s})
		return func(word ink.Box) bool {
			x, y := centre(word)
			return len(index.StrokesTouchedBy(x, y, x, y, 1)) > 0
		}
	}

	p, _ := ink.Unpack(s.Ink) // an invalid stroke covers nothing
	return func(word ink.Box) bool {
		for i := 0; i+1 < len(p); i += 2 {
			if (ink.Box{MinX: p[i].X, MinY: p[i].Y, MaxX: p[i+1].X, MaxY: p[i+1].Y}).Contains(centre(word)) {
				return true
			}
		}
		return false
	}
}

// cluster joins the handwriting at about the same height of one sheet, such as an underline and the remark beside it.
func (c Content) cluster(strokes []Entry) (out []Entry) {
	slices.SortStableFunc(strokes, func(a, b Entry) int { return cmp.Compare(a.Box.MinY, b.Box.MinY) })
	remarkEnd := math.Inf(-1) // the bottom of the last cluster's handwriting in the margin
	for _, e := range strokes {
		n := len(out) - 1
		continuesRemark := c.IsInMargin(e.Box) && e.Box.MinY-remarkEnd < ink.RemarkGap
		if n >= 0 && (continuesRemark || e.Box.MinY-out[n].Box.MaxY < clusterGap) && c.sheetOf(e.Box) == c.sheetOf(out[n].Box) {
			out[n].Box = out[n].Box.Union(e.Box)
			out[n].StrokeIDs = append(out[n].StrokeIDs, e.StrokeIDs...)
		} else {
			out = append(out, e)
			remarkEnd = math.Inf(-1)
		}

		if c.IsInMargin(e.Box) {
			remarkEnd = max(remarkEnd, e.Box.MaxY)
		}
	}

	return out
}

// IsInMargin reports whether handwriting is beside the text. A page of unknown size counts as A4.
func (c Content) IsInMargin(b ink.Box) bool {
	const a4Width = 595
	return b.MinX > cmp.Or(c.Width, a4Width)-ink.RemarkOverhang
}

// regionAround adds the lines beside a box to it. Without words, as beside a figure, it adds the width of the page.
func (c Content) regionAround(box ink.Box) ink.Box {
	band := box.Grow(contextHeight)
	if c.Width == 0 || c.sheetOf(box) > 0 {
		return band
	}

	band.MinX = min(band.MinX, 0)
	band.MaxX = max(band.MaxX, c.Width)

	hasWords := false
	for _, line := range c.Text.Lines {
		for _, w := range line.Words {
			if band.Overlaps(boxOf(w)) {
				box = box.Union(boxOf(w))
				hasWords = true
			}
		}
	}

	if !hasWords {
		return band.Grow(contextHeight)
	}

	return box.Grow(picturePadding)
}

// sheetOf returns 0 for a box on the page or in its margin, and n for one on the nth blank page.
func (c Content) sheetOf(b ink.Box) int {
	_, y := centre(b)
	return int(y / cmp.Or(c.Height, math.Inf(1)))
}

func centre(b ink.Box) (x, y float64) { return (b.MinX + b.MaxX) / 2, (b.MinY + b.MaxY) / 2 }

func boxOf(w protocol.TextWord) ink.Box {
	return ink.Box{MinX: w.Box[0], MinY: w.Box[1], MaxX: w.Box[2], MaxY: w.Box[3]}
}
