package pdf

import (
	"fmt"
	"os"
	"sync"

	"github.com/klippa-app/go-pdfium/enums"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"
	"github.com/klippa-app/go-pdfium/structs"

	"phonghop/server/internal/document/annotate"
)

// addShapeAppearances generates appearance streams for line and polygon annotations that have none. pdfium generates
// missing appearance streams for other annotation types, but not for lines and polygons.
func (o *openFile) addShapeAppearances(page requests.Page) error {
	number := page.ByIndex.Index
	if o.pagesWithShapesAdded[number] {
		return nil
	}
	annots, err := o.pdfium.FPDFPage_GetAnnotCount(&requests.FPDFPage_GetAnnotCount{Page: page})
	if err != nil {
		return ignoreUnlessWasmTrap(err)
	}
	styles := sync.OnceValue(func() map[int]annotate.LineStyle { return o.readLineStyles(number + 1) })
	for i := range min(annots.Count, maxAnnotationsReadPerPage) {
		got, err := o.pdfium.FPDFPage_GetAnnot(&requests.FPDFPage_GetAnnot{Page: page, Index: i})
		if err == nil {
			err = o.addShapeAppearance(got.Annotation, func() annotate.LineStyle {
				if style, ok := styles()[i]; ok {
					return style
				}
				return annotate.LineStyle{Width: 1}
			})
			_, _ = o.pdfium.FPDFPage_CloseAnnot(&requests.FPDFPage_CloseAnnot{Annotation: got.Annotation}) // freed with the document at the latest
		}
		if isWasmTrap(err) {
			return err
		}
	}
	if o.pagesWithShapesAdded == nil {
		o.pagesWithShapesAdded = map[int]bool{}
	}
	o.pagesWithShapesAdded[number] = true
	return nil
}

// maxLineStyleFileSize is the size in bytes of the largest file whose line widths and line endings are read. pdfium
// does not expose these values, so reading them means parsing the file a second time.
const maxLineStyleFileSize = 64 << 20

// readLineStyles returns the line styles of a page by annotation index, or nil if they cannot be read.
func (o *openFile) readLineStyles(page int) map[int]annotate.LineStyle {
	if o.stat.Size() > maxLineStyleFileSize {
		return nil
	}
	in, err := os.Open(o.path)
	if err != nil {
		return nil
	}
	defer func() { _ = in.Close() }() // read-only
	got, _ := annotate.ReadLineStyles(in, page)
	return got
}

// addShapeAppearance generates the appearance of one line or polygon annotation, if it has none.
func (o *openFile) addShapeAppearance(annot references.FPDF_ANNOTATION, style func() annotate.LineStyle) error {
	points, closed, err := o.shapeVertices(annot)
	if err != nil || len(points) < 2 {
		return err
	}
	has, err := o.pdfium.FPDFAnnot_HasKey(&requests.FPDFAnnot_HasKey{Annotation: annot, Key: "AP"})
	if err != nil || has.HasKey {
		return err
	}
	paint, err := o.readPaintState(annot)
	if err != nil {
		return err
	}
	path := linePath{points: points, closed: closed, filled: paint.filled, LineStyle: style()}
	if err := o.fitAnnotationRect(annot, points, path.padding()); err != nil {
		return err
	}
	value := paint.operators + path.drawingOperators()
	_, err = o.pdfium.FPDFAnnot_SetAP(&requests.FPDFAnnot_SetAP{
		Annotation: annot, AppearanceMode: enums.FPDF_ANNOT_APPEARANCEMODE_NORMAL, Value: &value,
	})
	return err
}

type paintState struct {
	operators string
	filled    bool
}

// readPaintState reads an annotation's colours and opacity.
func (o *openFile) readPaintState(annot references.FPDF_ANNOTATION) (p paintState, err error) {
	line, err := o.colorOperator(annot, enums.FPDFANNOT_COLORTYPE_Color, "RG")
	if err != nil {
		return p, err
	}
	p.operators = line
	has, err := o.pdfium.FPDFAnnot_HasKey(&requests.FPDFAnnot_HasKey{Annotation: annot, Key: "IC"})
	if err != nil {
		return p, err
	}
	if has.HasKey { // without the key, pdfium reports black
		inside, err := o.colorOperator(annot, enums.FPDFANNOT_COLORTYPE_InteriorColor, "rg")
		if err != nil {
			return p, err
		}
		p = paintState{line + inside, inside != ""}
	}
	has, err = o.pdfium.FPDFAnnot_HasKey(&requests.FPDFAnnot_HasKey{Annotation: annot, Key: "CA"})
	if err != nil || !has.HasKey {
		return p, err
	}
	opaque, err := o.pdfium.FPDFAnnot_GetNumberValue(&requests.FPDFAnnot_GetNumberValue{Annotation: annot, Key: "CA"})
	if err == nil && opaque.Value < 1 {
		p.operators = "/GS gs " + p.operators // pdfium adds /GS to the stream's resources
	}
	return p, ignoreUnlessWasmTrap(err)
}

// fitAnnotationRect sets the annotation's rectangle to enclose its points plus padding. Some programs write a wrong
// rectangle, which would clip the drawing.
func (o *openFile) fitAnnotationRect(annot references.FPDF_ANNOTATION, points []structs.FPDF_FS_POINTF, reach float32) error {
	r := structs.FPDF_FS_RECTF{Left: points[0].X, Right: points[0].X, Bottom: points[0].Y, Top: points[0].Y}
	for _, p := range points {
		r.Left, r.Right = min(r.Left, p.X-reach), max(r.Right, p.X+reach)
		r.Bottom, r.Top = min(r.Bottom, p.Y-reach), max(r.Top, p.Y+reach)
	}
	_, err := o.pdfium.FPDFAnnot_SetRect(&requests.FPDFAnnot_SetRect{Annotation: annot, Rect: r})
	return err
}

// shapeVertices returns the vertices of a line or polygon annotation, and nil for other types.
func (o *openFile) shapeVertices(annot references.FPDF_ANNOTATION) (points []structs.FPDF_FS_POINTF, closed bool, err error) {
	kind, err := o.pdfium.FPDFAnnot_GetSubtype(&requests.FPDFAnnot_GetSubtype{Annotation: annot})
	if err != nil {
		return nil, false, err
	}
	switch kind.Subtype {
	case enums.FPDF_ANNOT_SUBTYPE_LINE:
		line, err := o.pdfium.FPDFAnnot_GetLine(&requests.FPDFAnnot_GetLine{Annotation: annot})
		if err != nil {
			return nil, false, err
		}
		return []structs.FPDF_FS_POINTF{line.Start, line.End}, false, nil
	case enums.FPDF_ANNOT_SUBTYPE_POLYGON, enums.FPDF_ANNOT_SUBTYPE_POLYLINE:
		corners, err := o.pdfium.FPDFAnnot_GetVertices(&requests.FPDFAnnot_GetVertices{Annotation: annot})
		if err != nil {
			return nil, false, err
		}
		return corners.Vertices, kind.Subtype == enums.FPDF_ANNOT_SUBTYPE_POLYGON, nil
	}
	return nil, false, nil
}

// colorOperator returns the operator that sets one of the annotation's colours, or "" if it has none.
func (o *openFile) colorOperator(annot references.FPDF_ANNOTATION, which enums.FPDFANNOT_COLORTYPE, operator string) (string, error) {
	c, err := o.pdfium.FPDFAnnot_GetColor(&requests.FPDFAnnot_GetColor{Annotation: annot, ColorType: which})
	if err != nil {
		return "", ignoreUnlessWasmTrap(err)
	}
	return fmt.Sprintf("%.3f %.3f %.3f %s ", float32(c.R)/255, float32(c.G)/255, float32(c.B)/255, operator), nil
}
