package annotate

import (
	"bytes"
	"fmt"
	"strings"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"

	"phonghop/shared/domain/ink"
)

// buildAppearanceStream draws a stroke as a form XObject and returns its bounds on the displayed page. form is nil if
// nothing is visible.
func (w *annotationWriter) buildAppearanceStream(s Stroke, points []ink.Point, v pageTransform) (form *types.IndirectRef, box ink.Box, err error) {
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
	if s.Tool == ink.Note {
		if len(points) != 2 {
			return nil, box, nil
		}
		ref, err := w.font.Embed(w.ctx)
		if err != nil {
			return nil, box, err
		}
		resources["Font"] = types.Dict{"F": *ref}
		box = w.drawNote(&b, s, points[0])
	} else {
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

// drawNote draws a text note whose top left corner is the given point. The page transform flips the y axis, so the text
// matrix flips it back.
func (w *annotationWriter) drawNote(b *bytes.Buffer, s Stroke, at ink.Point) ink.Box {
	size := s.Thickness()
	widest, y := 0.0, at.Y
	var text bytes.Buffer
	for _, line := range strings.Split(s.Text, "\n") {
		hex, width := w.font.Encode(line)
		fmt.Fprintf(&text, "BT /F %s Tf 1 0 0 -1 %s %s Tm <%s> Tj ET\n", formatNumber(size), formatNumber(at.X), formatNumber(y+size*ink.NoteBaselineFactor), hex)
		widest = max(widest, width*size)
		y += size * ink.NoteLineHeightFactor
	}
	box := ink.Box{MinX: at.X, MinY: at.Y, MaxX: at.X + widest, MaxY: y}.Grow(ink.NotePadding)
	// The background is multiplied with the page, so that a copy never hides any of the document's own text.
	fmt.Fprintf(b, "q /M gs %s rg %s %s %s %s re f Q\n", formatRGB(ink.NoteBackground), formatNumber(box.MinX), formatNumber(box.MinY), formatNumber(box.MaxX-box.MinX), formatNumber(box.MaxY-box.MinY))
	b.Write(text.Bytes())
	return box
}

// newFormXObject creates a form XObject from a content stream.
func (w *annotationWriter) newFormXObject(content []byte, box types.Array, resources types.Dict, group bool) (*types.IndirectRef, error) {
	sd, err := w.ctx.NewStreamDictForBuf(content)
	if err != nil {
		return nil, err
	}
	sd.Dict["Type"], sd.Dict["Subtype"], sd.Dict["FormType"] = types.Name("XObject"), types.Name("Form"), types.Integer(1)
	sd.Dict["BBox"], sd.Dict["Resources"] = box, resources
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
