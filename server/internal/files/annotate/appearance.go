package annotate

import (
	"bytes"
	"fmt"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"

	"phonghop/shared/domain/ink"
	"phonghop/shared/notetext"
)

// buildAppearanceStream draws a stroke as a form XObject and returns its bounds on the displayed page. form is nil if
// nothing is visible.
func (w *annotationWriter) buildAppearanceStream(
	s Stroke,
	points []ink.Point,
	v pageTransform,
) (form *types.IndirectRef, box ink.Box, err error) {
	var b bytes.Buffer
	resources := types.Dict{}
	fmt.Fprintf(&b, "q %s cm %s RG %s rg\n", v.formatMatrix(), formatRGB(s.RGB()), formatRGB(s.RGB()))

	if s.Tool.UsesMultiplyBlend() || s.Tool == ink.Note {
		ref, err := w.multiplyBlendStateRef()
		if err != nil {
			return nil, box, err
		}
		resources["ExtGState"] = types.Dict{"M": *ref}
	}

	if s.Tool.UsesMultiplyBlend() {
		b.WriteString("/M gs\n")
	}

	switch {
	case s.IsIcon:
		box = drawIcon(&b, s.Stroke)
	case s.Tool == ink.Note:
		if len(points) != 2 {
			return nil, box, nil
		}
		ref, err := w.font.Embed(w.ctx)
		if err != nil {
			return nil, box, err
		}
		resources["Font"] = types.Dict{"F": *ref}
		box = drawNote(&b, s.Stroke)
	default:
		paths := s.Paths(ink.DrawTolerance)
		if len(paths) == 0 {
			return nil, box, nil
		}
		drawPaths(&b, s, paths)
		box = s.Bounds().Grow(1) // room for anti-aliasing
	}

	b.WriteString("Q\n")
	form, err = w.newFormXObject(b.Bytes(), v.toPDFRect(box), resources, s.Tool.UsesMultiplyBlend())
	return form, box, err
}

// drawPaths draws constant-width strokes as lines, and all others as filled outlines.
func drawPaths(b *bytes.Buffer, s Stroke, paths []ink.Path) {
	if ink.HasPressure(s.Ink) && s.Tool.IsCurved() {
		for _, p := range paths {
			for _, edge := range p.Outline(ink.DrawTolerance) {
				drawPolygon(b, edge)
			}
		}
		b.WriteString("f\n")
		return
	}

	if paths[0].Filled {
		for _, p := range paths {
			for _, edge := range p.Outline(ink.DrawTolerance) {
				drawPolygon(b, edge)
			}
		}
		b.WriteString("f\n")
		return
	}

	fmt.Fprintf(b, "%s w 1 J 1 j\n", formatNumber(s.Thickness()))
	for _, p := range paths {
		for i, v := range p.Vertices {
			op := "l"
			if i == 0 {
				op = "m"
			}
			fmt.Fprintf(b, "%s %s %s\n", formatNumber(v.X), formatNumber(v.Y), op)
		}

		switch {
		case len(p.Vertices) == 1: // a dot is a zero-length line
			fmt.Fprintf(b, "%s %s l\n", formatNumber(p.Vertices[0].X), formatNumber(p.Vertices[0].Y))
		case p.Closed:
			b.WriteString("h\n")
		}
	}

	b.WriteString("S\n")
}

func drawPolygon(b *bytes.Buffer, edge ink.Polygon) {
	for i, p := range edge {
		op := "l"
		if i == 0 {
			op = "m"
		}
		fmt.Fprintf(b, "%s %s %s\n", formatNumber(p[0]), formatNumber(p[1]), op)
	}
	b.WriteString("h\n")
}

// drawNote draws a text note and returns its box.
func drawNote(b *bytes.Buffer, s ink.Stroke) ink.Box {
	drawNoteBackground(b, s)
	drawNoteText(b, s)
	return s.Bounds()
}

// drawNoteText draws the words of a note. The page transform flips the y axis, so the text matrix flips it back.
func drawNoteText(b *bytes.Buffer, s ink.Stroke) {
	lines := notetext.Lines(s)
	for i, glyphs := range notetext.Glyphs(s) {
		// Shaping joins and reorders characters, so copying the text needs ActualText.
		fmt.Fprintf(b, "/Span <</ActualText %s>> BDC BT /F %s Tf\n", pdfString(lines[i]).PDFString(), formatNumber(s.Thickness()))
		for _, g := range glyphs {
			fmt.Fprintf(b, "1 0 0 -1 %.2f %.2f Tm <%04x> Tj\n", g.X, g.Y, g.ID)
		}
		b.WriteString("ET EMC\n")
	}
}

// drawIcon draws a note with three bars in place of its text, and returns its box.
func drawIcon(b *bytes.Buffer, s ink.Stroke) ink.Box {
	drawNoteBackground(b, s)
	inner := s.Bounds().Grow(-ink.NotePadding)
	for _, y := range []float64{inner.MinY + 1, (inner.MinY + inner.MaxY) / 2, inner.MaxY - 1} {
		b.WriteString(formatRectangle(ink.Box{MinX: inner.MinX, MinY: y, MaxX: inner.MaxX, MaxY: y}.Grow(0.5)) + " f\n")
	}
	return s.Bounds()
}

// drawNoteBackground fills a note's box, and selects the colour of its text. The background is multiplied with the page, so
// that a copy never hides the document's own text or its watermark.
func drawNoteBackground(b *bytes.Buffer, s ink.Stroke) {
	fmt.Fprintf(b, "q /M gs %s rg\n", formatRGB(ink.NoteBackground))
	drawPolygon(b, notetext.Background(s))
	fmt.Fprintf(b, "f Q %s rg\n", formatRGB(notetext.TextColour(s)))
}

// newFormXObject creates a form XObject from a content stream.
func (w *annotationWriter) newFormXObject(content []byte, box types.Array, resources types.Dict, group bool) (*types.IndirectRef, error) {
	sd, err := w.ctx.NewStreamDictForBuf(content)
	if err != nil {
		return nil, err
	}

	sd.Dict["Type"] = types.Name("XObject")
	sd.Dict["Subtype"] = types.Name("Form")
	sd.Dict["FormType"] = types.Integer(1)
	sd.Dict["BBox"] = box
	sd.Dict["Resources"] = resources

	if group {
		sd.Dict["Group"] = types.Dict{"S": types.Name("Transparency")}
	}
	if err := sd.Encode(); err != nil {
		return nil, err
	}

	return w.ctx.IndRefForNewObject(*sd)
}

// multiplyBlendStateRef returns the graphics state with the Multiply blend mode. Highlighter strokes use it so that
// the text under them stays dark.
func (w *annotationWriter) multiplyBlendStateRef() (*types.IndirectRef, error) {
	if w.multiplyRef == nil {
		var err error
		w.multiplyRef, err = w.ctx.IndRefForNewObject(types.Dict{"Type": types.Name("ExtGState"), "BM": types.Name("Multiply")})
		if err != nil {
			return nil, err
		}
	}
	return w.multiplyRef, nil
}
