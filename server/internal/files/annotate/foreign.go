package annotate

import (
	"cmp"
	"encoding/json"
	"fmt"
	"html"
	"io"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/model"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"
	"golang.org/x/text/unicode/norm"

	"phonghop/server/internal/files/document"
	"phonghop/shared/domain/ink"
	"phonghop/shared/text"
)

// markupSubtypes are the annotations with which people mark a document (ISO 32000-1, 12.5.6.2).
var markupSubtypes = []string{"Text", "FreeText", "Line", "Square", "Circle", "Polygon", "PolyLine", "Highlight", "Underline",
	"Squiggly", "StrikeOut", "Stamp", "Caret", "Ink", "FileAttachment", "Sound"}

// GeneratedKey marks an appearance that pdfium has made up in memory. It counts as none.
const GeneratedKey = "PDFIUM_HasGeneratedAP"

// Limits on what is read. Further annotations and points are ignored.
const (
	maxAnnotations = MaxStrokes
	maxPoints      = 2_000_000 // in a file
	maxTextRunes   = 10_000    // of one annotation
	maxLineWidth   = 100       // points
)

// File holds the visible markup annotations of a PDF, from any program. It is not safe for concurrent use.
type File struct {
	src         io.ReadSeeker
	ctx         *model.Context
	pages       []*filePage
	annotations []*annotation // in page and drawing order
	pointsLeft  int
}

type filePage struct {
	number        int // 1-based
	dict          types.Dict
	ref           types.IndirectRef
	view          pageTransform
	mediaBox      ink.Box // in user space
	width, height float64 // as displayed
	annots        types.Array
}

// annotation is a markup annotation in displayed coordinates.
type annotation struct {
	page    *filePage
	index   int // in page.annots
	dict    types.Dict
	subtype string
	box     ink.Box

	author, text string
	colour, fill *ink.RGB // nil if absent
	opacity      float64  // 0 to 1
	width        float64  // of lines, in points
	// paths holds the strokes of ink, or the points of a line or polygon. For marked text, it holds the corners of each line:
	// top left, top right, bottom right and bottom left, in the direction of the text.
	paths [][]vec
}

// Open reads the annotations of a file. It skips damaged ones. If the file cannot be parsed, the error wraps ErrCannotAnnotate.
func Open(src io.ReadSeeker) (f *File, err error) {
	defer recoverAsError(&err)

	f = &File{src: src}
	if f.ctx, err = parsePDF(src); err != nil {
		return nil, err
	}

	for number := 1; number <= f.ctx.PageCount; number++ {
		dict, ref, inherited, err := f.ctx.PageDict(noDeadline, number, false)
		if err != nil {
			return nil, fmt.Errorf("%w: page %d: %w", ErrCannotAnnotate, number, err)
		}

		page := &filePage{
			number: number,
			dict:   dict,
			ref:    *ref,
			view:   newPageTransform(inherited),
			annots: f.array(dict["Annots"]),
		}

		_, page.width, page.height = PageMatrix(inherited)
		b := &page.mediaBox
		b.MinX, b.MinY, b.MaxX, b.MaxY = visibleBox(&model.InheritedPageAttrs{MediaBox: inherited.MediaBox})
		f.pages = append(f.pages, page)
	}

	f.readAnnotations()
	return f, nil
}

func (f *File) readAnnotations() {
	f.annotations = nil
	f.pointsLeft = maxPoints
	for _, page := range f.pages {
		for index := range page.annots {
			if a := f.readAnnotation(page, index); a != nil && len(f.annotations) < maxAnnotations {
				f.annotations = append(f.annotations, a)
			}
		}
	}
}

// upright returns a typed note in the coordinates in which its text is level. Its Rotate entry is the page's rotation while it
// was typed. Other annotations are returned unchanged.
func (f *File) upright(a *annotation) *annotation {
	if a.subtype != "FreeText" || a.dict["Rotate"] == nil {
		return a
	}
	page := *a.page
	page.view = newPageTransform(&model.InheritedPageAttrs{Rotate: int(f.number(a.dict["Rotate"], 0))})
	return cmp.Or(f.readAnnotation(&page, a.index), a)
}

func recoverAsError(err *error) {
	if v := recover(); v != nil {
		*err = fmt.Errorf("%w: %v", ErrCannotAnnotate, v)
	}
}

// readAnnotation returns nil unless the annotation is a visible markup annotation.
func (f *File) readAnnotation(page *filePage, index int) *annotation {
	const hidden, noView = 2, 32
	d := f.dict(page.annots[index])
	a := &annotation{page: page, index: index, dict: d, subtype: f.name(d["Subtype"])}

	corners := f.points(page, d["Rect"])
	if !slices.Contains(markupSubtypes, a.subtype) || len(corners) != 2 || int(f.number(d["F"], 0))&(hidden|noView) != 0 {
		return nil
	}

	a.box = boundsOf(corners)
	a.author = document.CleanTitle(f.text(d["T"]))

	a.text = f.text(d["Contents"])
	if a.text == "" {
		richText := strings.ReplaceAll(f.text(d["RC"]), "</p>", "\n")
		withoutTags := tagPattern.ReplaceAllString(richText, "")
		a.text = cleanText(html.UnescapeString(withoutTags))
	}

	a.colour = f.colour(d["C"])
	a.fill = f.colour(d["IC"])
	a.opacity = min(max(f.number(d["CA"], 1), 0), 1)

	a.width = 1
	if d["BS"] != nil {
		a.width = f.number(f.dict(d["BS"])["W"], 1)
	} else if border := f.array(d["Border"]); len(border) > 2 {
		a.width = f.number(border[2], 1)
	}

	a.width = min(max(a.width, 0), maxLineWidth)
	a.paths = f.readPaths(a)
	return a
}

var tagPattern = regexp.MustCompile(`<[^>]*>`)

func (f *File) readPaths(a *annotation) (paths [][]vec) {
	switch a.subtype {
	case "Ink":
		for _, stroke := range f.array(a.dict["InkList"]) {
			paths = append(paths, f.points(a.page, stroke))
		}
	case "Line":
		paths = [][]vec{f.points(a.page, a.dict["L"])}
	case "Polygon", "PolyLine":
		paths = [][]vec{f.points(a.page, a.dict["Vertices"])}
	case "Highlight", "Underline", "Squiggly", "StrikeOut":
		corners := f.points(a.page, a.dict["QuadPoints"])
		for q := range slices.Chunk(corners[:len(corners)/4*4], 4) {
			if (q[1].x-q[0].x)*(q[3].x-q[2].x)+(q[1].y-q[0].y)*(q[3].y-q[2].y) < 0 { // the standard's order, from the bottom left
				paths = append(paths, []vec{q[3], q[2], q[1], q[0]})
			} else { // Acrobat's order, which most programs write
				paths = append(paths, []vec{q[0], q[1], q[3], q[2]})
			}
		}

		if paths == nil {
			paths = [][]vec{cornersOf(a.box)}
		}
	}

	return slices.DeleteFunc(paths, func(p []vec) bool { return len(p) == 0 })
}

func boundsOf(points []vec) ink.Box {
	box := ink.Box{MinX: points[0].x, MinY: points[0].y, MaxX: points[0].x, MaxY: points[0].y}
	for _, p := range points {
		box = box.Union(ink.Box{MinX: p.x, MinY: p.y, MaxX: p.x, MaxY: p.y})
	}
	return box
}

func cornersOf(b ink.Box) []vec {
	return []vec{{b.MinX, b.MinY}, {b.MaxX, b.MinY}, {b.MaxX, b.MaxY}, {b.MinX, b.MaxY}}
}

// isHighlighter reports whether ink must not hide the text under it. PDF.js says so only by the intent.
func (f *File) isHighlighter(a *annotation) bool {
	isWideAndTranslucent := a.opacity < 0.8 && a.width >= 5
	return f.name(a.dict["IT"]) == "InkHighlight" || f.name(a.dict["BM"]) == "Multiply" || isWideAndTranslucent
}

func (f *File) lineEndings(a *annotation) (endings [2]string) {
	if list := f.array(a.dict["LE"]); len(list) == len(endings) {
		return [2]string{f.name(list[0]), f.name(list[1])}
	}
	return endings
}

// textStyle returns the font size and the colour of a typed note.
func (f *File) textStyle(a *annotation) (size float64, colour ink.RGB) {
	const defaultSize, minSize, maxSize = 12, 4, 100
	var operands []float64
	for _, word := range strings.Fields(f.text(a.dict["DA"])) {
		if n, err := strconv.ParseFloat(word, 64); err == nil && !math.IsNaN(n) {
			operands = append(operands, n)
			continue
		}

		setsFillColour := word == "g" || word == "rg" || word == "k"
		if c := toRGB(operands); c != nil && setsFillColour {
			colour = *c
		} else if word == "Tf" && len(operands) == 1 {
			size = operands[0]
		}
		operands = nil
	}

	if size <= 0 {
		size = defaultSize
	}

	return min(max(size, minSize), maxSize), colour
}

// ownStroke returns the stroke that Write stored in an annotation.
func (f *File) ownStroke(a *annotation) (s Stroke, ok bool) {
	data, err := f.ctx.DereferenceText(a.dict[strokeDictKey])
	if err != nil || json.Unmarshal([]byte(data), &s.Stroke) != nil {
		return s, false
	}
	clean, err := s.Normalize()
	clean.Author = s.Author
	clean.At = s.At
	return Stroke{Stroke: clean, AuthorName: a.author, Subject: f.text(a.dict["Subj"])}, err == nil
}

// Strokes returns the strokes that Write stored in the file, in page and drawing order. A stroke that crosses onto a blank
// page is returned twice.
func (f *File) Strokes() (out []Stroke) {
	for _, a := range f.annotations {
		if s, ok := f.ownStroke(a); ok && s.Page <= a.page.number { // blank pages have no number of their own
			out = append(out, s)
		}
	}
	return out
}

// Comments returns the words of the annotations, in page and drawing order.
func (f *File) Comments() (out []document.Comment) {
	for _, a := range f.annotations {
		isLabel := a.subtype == "Square" && a.width == 0 && a.fill == nil // drawing programs make their lettering searchable this way
		if a.text != "" && !isLabel && f.name(a.dict["RT"]) != "Group" {  // a group has the text of its first annotation
			b := a.box
			out = append(out, document.Comment{
				Page:    a.page.number,
				Author:  a.author,
				Text:    a.text,
				IsDrawn: a.subtype == "FreeText" || a.subtype == "Stamp",
				Box: document.Box{
					X: float32(b.MinX),
					Y: float32(b.MinY),
					W: float32(b.MaxX - b.MinX),
					H: float32(b.MaxY - b.MinY),
				},
			})
		}
	}

	return out
}

// The methods below resolve an object of one type. They return the zero value for any other object.

func (f *File) dict(o types.Object) types.Dict {
	d, _ := f.ctx.DereferenceDict(o)
	return d
}

func (f *File) array(o types.Object) types.Array {
	a, _ := f.ctx.DereferenceArray(o)
	return a
}

func (f *File) name(o types.Object) string {
	o, _ = f.ctx.Dereference(o)
	name, _ := o.(types.Name)
	return name.Value()
}

func (f *File) number(o types.Object, fallback float64) float64 {
	if n, err := f.ctx.DereferenceNumber(o); err == nil && o != nil && math.Abs(n) < math.MaxInt32 {
		return n
	}
	return fallback
}

func (f *File) numbers(o types.Object) (out []float64) {
	for _, n := range f.array(o) {
		f.pointsLeft--
		if f.pointsLeft < 0 {
			break
		}
		out = append(out, f.number(n, 0))
	}
	return out
}

func (f *File) points(page *filePage, o types.Object) (out []vec) {
	n := f.numbers(o)
	for i := 0; i+1 < len(n); i += 2 {
		out = append(out, page.view.toDisplayed(n[i], n[i+1]))
	}
	return out
}

func (f *File) colour(o types.Object) *ink.RGB { return toRGB(f.numbers(o)) }

// toRGB converts a gray, RGB or CMYK colour. It returns nil for another number of components.
func toRGB(c []float64) *ink.RGB {
	switch len(c) {
	case 1:
		c = []float64{c[0], c[0], c[0]}
	case 3:
	case 4:
		c = []float64{1 - c[0] - c[3], 1 - c[1] - c[3], 1 - c[2] - c[3]}
	default:
		return nil
	}

	level := func(v float64) uint8 { return uint8(math.Round(255 * min(max(v, 0), 1))) }
	return &ink.RGB{R: level(c[0]), G: level(c[1]), B: level(c[2])}
}

func (f *File) text(o types.Object) string {
	s, _ := f.ctx.DereferenceText(o)
	return cleanText(s)
}

// cleanText returns at most maxTextRunes of NFC text, with no control characters but newlines.
func cleanText(s string) string {
	s = strings.Map(func(r rune) rune {
		switch {
		case r == '\r', r == '\n':
			return '\n'
		case unicode.IsSpace(r):
			return ' '
		case unicode.IsControl(r), unicode.Is(unicode.Bidi_Control, r), r == unicode.ReplacementChar, r == '\ufeff':
			return -1
		}
		return r
	}, strings.ReplaceAll(s[:min(len(s), 4*maxTextRunes)], "\r\n", "\n"))

	return strings.TrimSpace(text.Truncate(norm.NFC.String(s), maxTextRunes))
}
