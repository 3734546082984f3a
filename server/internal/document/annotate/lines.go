package annotate

import (
	"fmt"
	"io"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/model"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"
)

// LineStyle is the style of a line or polygon annotation. It is needed to draw an annotation that has no appearance
// stream (ISO 32000-1, 12.5.6.7).
type LineStyle struct {
	Width       float64
	LineEndings [2]string // e.g. "OpenArrow"; "" or "None" for none
}

// ReadLineStyles returns the styles of the line and polygon annotations on a page. The map key is the annotation's
// index on the page.
func ReadLineStyles(src io.ReadSeeker, page int) (out map[int]LineStyle, err error) {
	defer func() {
		if v := recover(); v != nil {
			out, err = nil, fmt.Errorf("%w: %v", ErrCannotAnnotate, v)
		}
	}()
	ctx, err := parsePDF(src)
	if err != nil {
		return nil, err
	}
	dict, _, _, err := ctx.PageDict(noDeadline, page, false)
	if err != nil {
		return nil, fmt.Errorf("%w: page %d: %w", ErrCannotAnnotate, page, err)
	}
	annots, err := ctx.DereferenceArray(dict["Annots"])
	if err != nil {
		return nil, fmt.Errorf("%w: page %d: %w", ErrCannotAnnotate, page, err)
	}
	out = map[int]LineStyle{}
	for i, o := range annots {
		d, err := ctx.DereferenceDict(o)
		if err != nil || d == nil {
			continue
		}
		switch name, _ := ctx.DereferenceName(d["Subtype"], model.V10, nil); name {
		case "Line", "PolyLine", "Polygon":
			out[i] = parseLineStyle(ctx, d)
		}
	}
	return out, nil
}

func parseLineStyle(ctx *model.Context, d types.Dict) LineStyle {
	l := LineStyle{Width: 1} // PDF default
	if border, err := ctx.DereferenceArray(d["Border"]); err == nil && len(border) > 2 {
		l.Width = numberOrDefault(ctx, border[2], l.Width)
	}
	if style, err := ctx.DereferenceDict(d["BS"]); err == nil && style != nil {
		l.Width = numberOrDefault(ctx, style["W"], 1)
	}
	if ends, err := ctx.DereferenceArray(d["LE"]); err == nil && len(ends) == len(l.LineEndings) {
		for i, o := range ends {
			name, _ := ctx.DereferenceName(o, model.V10, nil) // no line ending on error
			l.LineEndings[i] = name.Value()
		}
	}
	return l
}

func numberOrDefault(ctx *model.Context, o types.Object, fallback float64) float64 {
	if n, err := ctx.DereferenceNumber(o); err == nil && o != nil {
		return n
	}
	return fallback
}
