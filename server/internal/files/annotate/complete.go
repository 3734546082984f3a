package annotate

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"maps"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"

	"phonghop/shared/domain/ink"
	"phonghop/shared/notetext"
)

// drawing is the appearance of an annotation, in displayed coordinates.
type drawing struct {
	*annotation
	content    bytes.Buffer
	bounds     ink.Box
	multiplies bool       // it is blended like a highlighter
	words      ink.Stroke // the note that content draws, if any
}

// AddAppearances writes the file with an update that gives each annotation an appearance if it has none. Viewers make up
// their own, and lose Vietnamese letters, dots of ink and whole stamps. It writes nothing and returns false if there is
// no such annotation. Call it at most once.
func (f *File) AddAppearances(out io.Writer) (written bool, err error) {
	defer recoverAsError(&err)

	var drawings []*drawing
	var notes []Stroke
	for _, a := range f.annotations {
		if f.dict(a.dict["AP"])["N"] == nil || a.dict[GeneratedKey] != nil {
			d := f.draw(f.upright(a))
			drawings = append(drawings, d)
			notes = append(notes, Stroke{Stroke: d.words})
		}
	}

	if len(drawings) == 0 {
		return false, nil
	}

	w := newAnnotationWriter(f.ctx, true)
	if w.font, err = newNoteFont(notes); err != nil {
		return false, err
	}

	for _, d := range drawings {
		if err := w.replaceAnnotation(d); err != nil {
			return false, fmt.Errorf("%w: %w", ErrCannotAnnotate, err)
		}
	}

	return true, w.writeIncremental(f.src, out)
}

// replaceAnnotation puts a copy with the drawing in the annotation's place. The original may not be an object of its own.
func (w *annotationWriter) replaceAnnotation(d *drawing) error {
	state := types.Dict{"CA": pdfNumber(d.opacity), "ca": pdfNumber(d.opacity)}
	if d.multiplies {
		state["BM"] = types.Name("Multiply")
	}

	resources := types.Dict{"ExtGState": types.Dict{"S": state}}
	if d.words.Text != "" {
		font, err := w.font.Embed(w.ctx)
		if err != nil {
			return err
		}
		resources["Font"] = types.Dict{"F": *font}
	}

	page := d.page
	rect := d.page.view.toPDFRect(d.bounds)

	form, err := w.newFormXObject(fmt.Appendf(nil, "/S gs %s cm\n%s", page.view.formatMatrix(), &d.content), rect, resources, false)
	if err != nil {
		return err
	}

	dict := maps.Clone(d.dict)
	dict["Rect"] = rect
	dict["AP"] = types.Dict{"N": *form}
	delete(dict, GeneratedKey)

	ref, err := w.ctx.IndRefForNewObject(dict)
	if err != nil {
		return err
	}

	page.dict["Annots"] = page.annots
	page.annots[d.index] = *ref
	w.changedPages = append(w.changedPages, page.ref.ObjectNumber.Value())
	return nil
}

var black, red, yellow = ink.RGB{}, ink.RGB{R: 0xc6, G: 0x1a, B: 0x1a}, ink.RGB{R: 0xff, G: 0xe9, B: 0x4d}

func (f *File) draw(a *annotation) *drawing {
	d := &drawing{annotation: a, bounds: a.box}
	line := linePath{width: a.width, filled: a.fill != nil}
	d.printf("%s RG %s rg ", formatRGB(*cmp.Or(a.colour, &black)), formatRGB(*cmp.Or(a.fill, &black)))

	switch a.subtype {
	case "Text", "FileAttachment", "Sound":
		d.drawIcon()
	case "FreeText":
		d.drawFreeText(f.textStyle(a))
	case "Stamp":
		d.drawStamp(f.name(a.dict["Name"]))
	case "Caret":
		b := a.box
		d.printf("%s rg %sf", formatRGB(*cmp.Or(a.colour, &black)), pathOperators([]vec{
			{b.MinX, b.MaxY},
			{(b.MinX + b.MaxX) / 2, b.MinY},
			{b.MaxX, b.MaxY},
		}))
	case "Square", "Circle":
		line.points = shapeOutline(a)
		line.closed = true
		d.drawLine(line)
	case "Ink", "Line", "PolyLine", "Polygon":
		d.multiplies = a.subtype == "Ink" && f.isHighlighter(a)
		line.closed = a.subtype == "Polygon"
		line.endings = f.lineEndings(a)
		for _, line.points = range a.paths {
			d.drawLine(line)
		}
	default:
		d.drawTextMarkup()
	}

	return d
}

func (d *drawing) printf(format string, args ...any) { fmt.Fprintf(&d.content, format, args...) }

// drawLine also widens the bounds, because some programs write a rectangle that would clip the drawing.
func (d *drawing) drawLine(line linePath) {
	if len(line.points) == 1 { // a dot, such as a tone mark
		line.points = slices.Repeat(line.points, 2)
	}
	d.content.WriteString(line.drawingOperators())
	d.bounds = d.bounds.Union(boundsOf(line.points).Grow(line.padding()))
}

// shapeOutline returns the outline of a rectangle or an ellipse, whose line lies inside its box.
func shapeOutline(a *annotation) []vec {
	b := a.box.Grow(-a.width / 2)
	if a.subtype == "Square" {
		return cornersOf(b)
	}

	outline := regularPolygon(vec{}, vec{1, 0}, 1, 72)
	for i, p := range outline {
		outline[i] = vec{(b.MinX + b.MaxX + p.x*(b.MaxX-b.MinX)) / 2, (b.MinY + b.MaxY + p.y*(b.MaxY-b.MinY)) / 2}
	}

	return outline
}

func (d *drawing) drawTextMarkup() {
	for _, corners := range d.paths {
		d.multiplies = d.subtype == "Highlight"
		if d.multiplies {
			d.printf("%s rg %sf\n", formatRGB(*cmp.Or(d.colour, &yellow)), pathOperators(corners))
			d.bounds = d.bounds.Union(boundsOf(corners))
		} else {
			d.drawLine(linePath{points: lineAlongText(d.subtype, corners), width: 1})
		}
	}
}

// lineAlongText returns the ends of the line that strikes out or underlines the text within the corners.
func lineAlongText(subtype string, corners []vec) []vec {
	depth := 0.93
	if subtype == "StrikeOut" {
		depth = 0.55
	}
	between := func(top, bottom vec) vec { return top.addScaled(depth, bottom.addScaled(-1, top)) }
	return []vec{between(corners[0], corners[3]), between(corners[1], corners[2])}
}

// drawIcon draws a sticky note as a sheet with three lines.
func (d *drawing) drawIcon() {
	const side = 20
	b := ink.Box{MinX: d.box.MinX, MinY: d.box.MinY, MaxX: d.box.MinX + side, MaxY: d.box.MinY + side}
	d.printf("%s rg 0.25 G 0.8 w %s B ", formatRGB(*cmp.Or(d.colour, &yellow)), formatRectangle(b))
	for _, y := range []float64{6, 10, 14} {
		d.printf("%sS ", pathOperators([]vec{{b.MinX + 4, b.MinY + y}, {b.MaxX - 4, b.MinY + y}}))
	}
	d.bounds = b.Grow(1)
}

func (d *drawing) drawFreeText(size float64, colour ink.RGB) {
	const inset = 2
	b := d.box.Grow(-inset)
	b.MaxX = max(b.MaxX, b.MinX+2*size)

	// Our font is wider than most. If smaller text does not help, the box grows, so that no word is cut off.
	var height float64
	for _, scale := range []float64{1, 0.9, 0.8} {
		height = d.layOut(d.text, b, size*scale)
		if height <= b.MaxY-b.MinY+size/2 || scale == 0.8 {
			size *= scale
			break
		}
	}

	b.MaxY = max(b.MaxY, b.MinY+height)
	d.bounds = b.Grow(inset)
	if d.colour != nil && *d.colour != colour { // some programs give the colour of the text here, not of the background
		d.printf("%s rg %s f ", formatRGB(*d.colour), formatRectangle(d.bounds))
	}
	if d.width > 0 {
		d.printf("%s RG %s w %s S ", formatRGB(colour), formatNumber(d.width), formatRectangle(d.bounds.Grow(-d.width/2)))
	}

	d.drawWords(vec{b.MinX, b.MinY}, size, colour)
}

var wordStartPattern = regexp.MustCompile(`([a-z])([A-Z])`)

// drawStamp draws the name of a standard stamp, such as "NotApproved", in a frame.
func (d *drawing) drawStamp(name string) {
	name = cmp.Or(cleanText(name), "Draft")
	name = strings.ToUpper(wordStartPattern.ReplaceAllString(name, "$1 $2"))

	b := d.box
	colour := *cmp.Or(d.colour, &red)
	const widthOfCapital = 0.68 // in em
	width := widthOfCapital * float64(len([]rune(name)))
	size := max(1, min((b.MaxY-b.MinY)/2, 0.85*(b.MaxX-b.MinX)/width))

	d.printf("%s RG 2 w %s S ", formatRGB(colour), formatRectangle(b.Grow(-1)))
	height := d.layOut(name, ink.Box{MaxX: 2 * width * size}, size)
	d.drawWords(vec{(b.MinX + b.MaxX - width*size) / 2, (b.MinY + b.MaxY - height) / 2}, size, colour)
}

// layOut wraps text at the width of a box, and returns its height. It uses a note, whose sizes are fixed, and scales it.
func (d *drawing) layOut(text string, b ink.Box, size float64) float64 {
	d.words = ink.Stroke{Tool: ink.Note, Text: text}
	width := math.Ceil((b.MaxX-b.MinX)*d.words.Thickness()/size) + 2*ink.NotePadding
	d.words.Ink, _ = ink.Box{MaxX: min(width, ink.MaxCoordinate), MaxY: 1}.Pack() // the box is valid
	return float64(len(notetext.Lines(d.words))) * size * ink.NoteLineHeightFactor
}

func (d *drawing) drawWords(topLeft vec, size float64, colour ink.RGB) {
	if d.words.Text == "" {
		return
	}
	scale := size / d.words.Thickness()
	d.printf("%s rg %.4f 0 0 %.4f %.2f %.2f cm\n",
		formatRGB(colour), scale, scale, topLeft.x-scale*ink.NotePadding, topLeft.y-scale*ink.NotePadding)
	drawNoteText(&d.content, d.words)
}
