package annotate

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"

	"phonghop/shared/domain/ink"
	"phonghop/shared/notesummary"
	"phonghop/shared/notetext"
	"phonghop/shared/protocol"
)

// IDs of the notes that the server adds to an exported copy.
const (
	CopyLabelID     = "copy"
	LeftBehindID    = "left-behind"
	SpeakingNoteID  = "speaking-note"
	WarningIDPrefix = notesummary.WarningIDPrefix
)

// sheetDictKey marks a blank page that Write has inserted.
const sheetDictKey = "PhonghopBlankPage"

// marginCoverID names the stamp with which Write keeps cropped annotations out of a margin.
const marginCoverID = "margin-cover"

// ErrOtherDocument means that a file does not have the pages of the document that it should be a copy of.
var ErrOtherDocument = errors.New("annotate: the file is not a copy of the document")

// place is where a page of a copy lies on the paper of the original.
type place struct {
	original *filePage
	sheet    int // as in ink.Paper.Sheet
}

// CopyPage is the page of a copy that shows a page of the original.
type CopyPage struct {
	Number int // 1-based
	// SharesUserSpace means that it has the original's coordinates, although it may have been rotated or cropped.
	SharesUserSpace bool
}

// importer converts annotations to strokes.
type importer struct {
	*File
	out     protocol.ImportedNotes
	seen    map[string]bool     // IDs
	margins map[place][]ink.Box // what is written in each margin
}

// MarksOn converts the annotations that a copy has and the original lacks to strokes on version 1 of the original. Colours and
// widths become the nearest of ours, and comments become notes in the margin. The same annotation always gets the same ID.
// pages holds the copy's page for each page of the original. The error is ErrOtherDocument if their sizes differ.
// f must not be used afterwards.
func (f *File) MarksOn(original *File) (marks protocol.ImportedNotes, pages []CopyPage, err error) {
	defer recoverAsError(&err)

	places, pages := f.placeOn(original)
	if len(pages) != len(original.pages) {
		return marks, nil, ErrOtherDocument
	}

	f.readAnnotations() // placeOn may have changed the views
	inOriginal := map[string]bool{}
	for _, a := range original.annotations {
		inOriginal[a.identity(a.page.number)] = true
	}

	im := &importer{File: f, seen: map[string]bool{}, margins: map[place][]ink.Box{}}
	f.annotations = slices.DeleteFunc(f.annotations, func(a *annotation) bool {
		return inOriginal[a.identity(places[a.page.number-1].original.number)]
	})
	f.removeRepeatedTexts()

	for _, a := range f.annotations {
		if at := places[a.page.number-1]; a.box.MinX > at.original.width && a.subtype != "Text" {
			im.margins[at] = append(im.margins[at], ink.Box{MinY: a.box.MinY + at.top(), MaxY: a.box.MaxY + at.top()})
		}
	}

	for _, a := range f.annotations {
		im.importAnnotation(a, places[a.page.number-1])
	}

	return im.out, pages, nil
}

// removeRepeatedTexts keeps the text of a group once: in its typed note, or else in its first annotation.
func (f *File) removeRepeatedTexts() {
	byReference := map[types.IndirectRef]*annotation{}
	for _, a := range f.annotations {
		if ref, ok := a.page.annots[a.index].(types.IndirectRef); ok {
			byReference[ref] = a
		}
	}

	for _, a := range f.annotations {
		ref, _ := a.dict["IRT"].(types.IndirectRef)
		first := byReference[ref]
		if first == nil || first == a || first.text != a.text || f.name(a.dict["RT"]) != "Group" {
			continue
		}

		if a.subtype == "FreeText" {
			first.text = ""
		} else {
			a.text = ""
		}
	}
}

// placeOn returns the place of each page, and the pages that are not blank. It returns nil if one does not fit. A page that
// was rotated or cropped gets the original's view back.
func (f *File) placeOn(original *File) (places []place, pages []CopyPage) {
	const tolerance = 2 // points
	for _, page := range f.pages {
		if n := len(places); n > 0 && page.dict[sheetDictKey] != nil && len(f.pages) > len(original.pages) {
			places = append(places, place{places[n-1].original, min(places[n-1].sheet+1, ink.MaxBlankPages)})
			continue
		}

		if len(pages) == len(original.pages) {
			return nil, nil
		}

		want := original.pages[len(pages)]
		widened := want.view.transformBox(ink.Paper{Width: want.width, Height: want.height, HasMargin: true}.Sheet(0))

		sharesUserSpace := min(boxDistance(page.mediaBox, want.mediaBox), boxDistance(page.mediaBox, widened)) <= tolerance
		if sharesUserSpace {
			page.view = want.view
		} else if math.Abs(page.height-want.height) > tolerance ||
			min(math.Abs(page.width-want.width), math.Abs(page.width-want.width*(1+ink.MarginRatio))) > tolerance {
			return nil, nil
		}

		places = append(places, place{want, 0})
		pages = append(pages, CopyPage{page.number, sharesUserSpace})
	}

	return places, pages
}

// boxDistance returns the largest distance between corresponding sides.
func boxDistance(a, b ink.Box) float64 {
	return max(math.Abs(a.MinX-b.MinX), math.Abs(a.MinY-b.MinY), math.Abs(a.MaxX-b.MaxX), math.Abs(a.MaxY-b.MaxY))
}

// identity is equal for an annotation and its copy in a file that another program has saved.
func (a *annotation) identity(page int) string {
	return fmt.Sprintf("%d %s %.0f %s", page, a.subtype, a.box, a.text)
}

func (im *importer) importAnnotation(a *annotation, at place) {
	switch id := im.text(a.dict["NM"]); {
	case id == CopyLabelID, id == LeftBehindID, id == marginCoverID, strings.HasPrefix(id, WarningIDPrefix):
		return
	case id == SpeakingNoteID:
		im.out.SpeakingNote = a.text
		return
	}

	shapes, isOwn := im.uneditedStroke(a, at)
	if !isOwn {
		shapes = im.shapesOf(a, at)
	}

	isNote := a.subtype == "Text" || a.subtype == "FreeText"
	hasNothingToImport := len(shapes) == 0 && a.text == "" && !isNote
	hasEmbeddedFile := a.subtype == "FileAttachment" || a.subtype == "Sound"
	if hasNothingToImport || hasEmbeddedFile {
		im.out.Skipped++
	}

	highlightID := ""
	for _, s := range shapes {
		if id := im.add(s, at); s.Tool.UsesMultiplyBlend() {
			highlightID = id
		}
	}

	if !isOwn || shapes[0].Tool != ink.Note {
		im.addNotes(a, at, highlightID)
	}
}

// uneditedStroke returns the stroke that Write stored in an annotation, unless another program has moved or rewritten that since.
func (im *importer) uneditedStroke(a *annotation, at place) ([]ink.Stroke, bool) {
	const tolerance = 3 // points
	s, ok := im.ownStroke(a)
	b := s.Bounds()
	b.MinY -= at.top()
	b.MaxY -= at.top()

	isMoved := boxDistance(b, a.box) > tolerance
	isRewritten := s.Tool == ink.Note && cleanText(s.Text) != a.text
	return []ink.Stroke{s.Stroke}, ok && !isMoved && !isRewritten
}

func (p place) top() float64 { return float64(p.sheet) * p.original.height }

func hashID(parts ...any) string {
	return fmt.Sprintf("%x", sha256.Sum256(fmt.Appendln(nil, parts...)))[:32]
}

// add appends a stroke, and returns its ID. A stroke that is not valid counts as skipped.
func (im *importer) add(s ink.Stroke, at place) string {
	s.Page = at.original.number
	s.Version = 1
	if s.ID == "" {
		s.ID = hashID(s.Page, s.Tool, s.Ink, s.Text)
	}

	s, err := s.Normalize()
	switch {
	case err != nil || len(im.out.Strokes) == protocol.MaxImportedStrokes:
		im.out.Skipped++
	case !im.seen[s.ID]:
		im.seen[s.ID] = true
		im.out.Strokes = append(im.out.Strokes, s)
	}

	return s.ID
}

// shapesOf returns the strokes that draw an annotation without its text.
func (im *importer) shapesOf(a *annotation, at place) (shapes []ink.Stroke) {
	add := func(tool ink.Tool, path ...vec) {
		points := make([]ink.Point, len(path))
		for i, p := range path {
			points[i] = ink.Point{X: p.x, Y: p.y + at.top()}
		}
		s := nearestStyle(tool, *cmp.Or(a.colour, &black), a.width)
		s.Ink, _ = ink.Pack(points, false) // add skips a stroke without points
		shapes = append(shapes, s)
	}

	b := a.box.Grow(-a.width / 2)
	switch a.subtype {
	case "Square", "Circle":
		add(map[string]ink.Tool{"Square": ink.Rect, "Circle": ink.Ellipse}[a.subtype], vec{b.MinX, b.MinY}, vec{b.MaxX, b.MaxY})
	case "Caret":
		add(ink.Pen, vec{b.MinX, b.MaxY}, vec{(b.MinX + b.MaxX) / 2, b.MinY}, vec{(b.MinX + b.MaxX) / 2, b.MinY}, vec{b.MaxX, b.MaxY})
	case "Highlight":
		for lines := range slices.Chunk(a.paths, ink.MaxHighlightLines) {
			var corners []vec
			for _, line := range lines {
				b := boundsOf(line)
				corners = append(corners, vec{b.MinX, b.MinY}, vec{b.MaxX, b.MaxY})
			}
			add(ink.TextHighlight, corners...)
		}
	default:
		for _, path := range a.paths {
			im.splitPath(a, path, add)
		}
	}

	return shapes
}

// splitPath calls add for each stroke that one path of ink, of a line or of marked text needs.
func (im *importer) splitPath(a *annotation, path []vec, add func(ink.Tool, ...vec)) {
	switch a.subtype {
	case "Ink":
		for part := range slices.Chunk(path, ink.MaxStrokePoints) {
			add(map[bool]ink.Tool{false: ink.Pen, true: ink.Highlighter}[im.isHighlighter(a)], part...)
		}
	case "Line", "PolyLine", "Polygon":
		endings := im.lineEndings(a)
		if a.subtype == "Polygon" {
			path = append(slices.Clip(path), path[0])
		}

		for i := 1; i < min(len(path), ink.MaxStrokesPerCommand); i++ {
			switch {
			case i == len(path)-1 && strings.HasSuffix(endings[1], "Arrow"):
				add(ink.Arrow, path[i-1], path[i])
			case i == 1 && strings.HasSuffix(endings[0], "Arrow"):
				add(ink.Arrow, path[i], path[i-1])
			default:
				add(ink.Line, path[i-1], path[i])
			}
		}
	default:
		add(ink.Line, lineAlongText(a.subtype, path)...)
	}
}

// nearestStyle returns a stroke with the colour and the thickness of the tool that are closest to the given ones.
func nearestStyle(tool ink.Tool, colour ink.RGB, thickness float64) (best ink.Stroke) {
	distance := func(s ink.Stroke) float64 {
		return colourDistance(s.RGB(), colour) + math.Abs(s.Thickness()-thickness)
	}
	best.Tool = tool

	for i := range ink.ColourCount * ink.WidthCount {
		if s := (ink.Stroke{Tool: tool, Colour: i / ink.WidthCount, Width: i % ink.WidthCount}); distance(s) < distance(best) {
			best = s
		}
	}

	return best
}

// colourDistance compares hues and not brightness, because our highlighters are pale and our pens are dark.
func colourDistance(a, b ink.RGB) float64 {
	hue := func(c ink.RGB) vec {
		v := vec{float64(c.R) - (float64(c.G)+float64(c.B))/2, (float64(c.G) - float64(c.B)) * math.Sqrt(3) / 2}
		const gray = 40 // the chroma below which a colour has no clear hue
		return vec{}.addScaled(1/max(math.Hypot(v.x, v.y), gray), v)
	}
	d := hue(a).addScaled(-1, hue(b))
	return math.Hypot(d.x, d.y)
}

func (p place) bounds() ink.Box {
	return ink.Paper{Width: p.original.width, Height: p.original.height, HasMargin: true}.Sheet(p.sheet)
}

// addNotes adds the text of an annotation: a typed note in its place, and a comment in the margin beside its place.
func (im *importer) addNotes(a *annotation, at place, highlightID string) {
	note := ink.Stroke{Tool: ink.Note, AttachedTo: highlightID}
	y := a.box.MinY + at.top()

	fit := func() (ink.Stroke, error) { return im.fitInMargin(note, at, y) }
	if a.subtype == "FreeText" {
		size, colour := im.textStyle(a)
		level := im.upright(a).box
		note = nearestStyle(ink.Note, colour, size)
		fit = func() (ink.Stroke, error) {
			return notetext.Fit(note, a.box.MinX, y, level.MaxX-level.MinX+2*ink.NotePadding, at.bounds())
		}
	}

	for i, part := range splitNoteText(a.text) {
		note.Text = part
		note.ID = hashID(a.identity(at.original.number), a.author, at.sheet, i) // its place in the margin depends on other notes
		placed, err := fit()
		if err != nil {
			im.out.Skipped++
			continue
		}
		y = placed.Bounds().MaxY + ink.NoteGap
		im.add(placed, at)
	}
}

// fitInMargin puts a note in the free part of the margin that is nearest to y. If the margin is full, it uses that of the
// next blank page.
func (im *importer) fitInMargin(note ink.Stroke, at place, y float64) (ink.Stroke, error) {
	x := at.original.width + ink.NoteGap
	width := at.bounds().MaxX - ink.NoteGap - x
	measured, err := notetext.Fit(note, x, y, width, at.bounds())
	for b := measured.Bounds(); err == nil && at.sheet <= ink.MaxBlankPages; at.sheet++ {
		if top, ok := ink.NearestFreeTop(im.margins[at], at.bounds(), y, b.MaxY-b.MinY); ok {
			note, err = notetext.Fit(note, x, top, width, at.bounds())
			im.margins[at] = append(im.margins[at], note.Bounds())
			return note, err
		}
	}

	return note, notetext.ErrTooLong
}

// splitNoteText splits a text into parts within the limits of a note, at a space if it has one.
func splitNoteText(text string) (parts []string) {
	for runes := []rune(text); len(runes) > 0; {
		end := 0
		lines := 1
		lastSpace := 0
		for ; end < min(len(runes), ink.MaxText) && lines < ink.MaxNoteLines; end++ {
			if runes[end] == '\n' {
				lines++
			}
			if runes[end] == '\n' || runes[end] == ' ' {
				lastSpace = end + 1
			}
		}

		if end < len(runes) && lastSpace > 0 {
			end = lastSpace
		}
		if part := strings.TrimSpace(string(runes[:end])); part != "" {
			parts = append(parts, part)
		}

		runes = runes[end:]
	}

	return parts
}
