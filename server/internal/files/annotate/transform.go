package annotate

import (
	"fmt"
	"strconv"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/model"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"

	"phonghop/shared/domain/ink"
)

// pageTransform maps displayed page coordinates (origin top left, y down) to PDF user space: x' = a*x + c*y + e, y' =
// b*x + d*y + f.
type pageTransform struct{ a, b, c, d, e, f float64 }

// visibleBox returns the part of the media box that lies within the crop box.
func visibleBox(p *model.InheritedPageAttrs) (x0, y0, x1, y1 float64) {
	x0 = 0.0
	y0 = 0.0
	x1 = 612.0

	y1 = 792.0 // US Letter, the viewers' default
	if m := p.MediaBox; m != nil {
		x0, y0, x1, y1 = normalizeRect(m)
	}

	if c := p.CropBox; c != nil {
		cx0, cy0, cx1, cy1 := normalizeRect(c)
		cx0 = max(cx0, x0)
		cy0 = max(cy0, y0)
		cx1 = min(cx1, x1)

		cy1 = min(cy1, y1)
		if cx0 < cx1 && cy0 < cy1 {
			x0 = cx0
			y0 = cy0
			x1 = cx1
			y1 = cy1
		}
	}

	return x0, y0, x1, y1
}

// newPageTransform returns the transform for a page's boxes and rotation.
func newPageTransform(p *model.InheritedPageAttrs) pageTransform {
	x0, y0, x1, y1 := visibleBox(p)
	switch ((p.Rotate%360 + 360) % 360) / 90 {
	case 1:
		return pageTransform{0, 1, 1, 0, x0, y0}
	case 2:
		return pageTransform{-1, 0, 0, 1, x1, y0}
	case 3:
		return pageTransform{0, -1, -1, 0, x1, y1}
	}

	return pageTransform{1, 0, 0, -1, x0, y1}
}

// PageMatrix returns the matrix that maps displayed page coordinates (origin top left, y down) to PDF user space, and the
// displayed size of the page in points.
func PageMatrix(p *model.InheritedPageAttrs) (matrix [6]float64, width, height float64) {
	v := newPageTransform(p)
	x0, y0, x1, y1 := visibleBox(p)
	width = x1 - x0
	height = y1 - y0
	if v.a == 0 {
		width, height = height, width
	}
	return [6]float64{v.a, v.b, v.c, v.d, v.e, v.f}, width, height
}

func normalizeRect(r *types.Rectangle) (x0, y0, x1, y1 float64) {
	return min(r.LL.X, r.UR.X), min(r.LL.Y, r.UR.Y), max(r.LL.X, r.UR.X), max(r.LL.Y, r.UR.Y)
}

func (v pageTransform) apply(x, y float64) (px, py float64) {
	return v.a*x + v.c*y + v.e, v.b*x + v.d*y + v.f
}

// toDisplayed is the inverse of apply. The matrix without its offset is its own inverse.
func (v pageTransform) toDisplayed(x, y float64) vec {
	x, y = x-v.e, y-v.f
	return vec{v.a*x + v.c*y, v.b*x + v.d*y}
}

// formatMatrix returns the transform as operands of the cm operator.
func (v pageTransform) formatMatrix() string {
	return fmt.Sprintf("%s %s %s %s %s %s",
		formatNumber(v.a), formatNumber(v.b), formatNumber(v.c), formatNumber(v.d), formatNumber(v.e), formatNumber(v.f))
}

// transformBox maps a box to PDF user space.
func (v pageTransform) transformBox(b ink.Box) ink.Box {
	ax, ay := v.apply(b.MinX, b.MinY)
	bx, by := v.apply(b.MaxX, b.MaxY)
	return ink.Box{MinX: min(ax, bx), MinY: min(ay, by), MaxX: max(ax, bx), MaxY: max(ay, by)}
}

func (v pageTransform) toPDFRect(b ink.Box) types.Array {
	b = v.transformBox(b)
	return types.Array{pdfNumber(b.MinX), pdfNumber(b.MinY), pdfNumber(b.MaxX), pdfNumber(b.MaxY)}
}

func (v pageTransform) applyAll(points ...ink.Point) types.Array {
	out := make(types.Array, 0, 2*len(points))
	for _, p := range points {
		x, y := v.apply(p.X, p.Y)
		out = append(out, pdfNumber(x), pdfNumber(y))
	}
	return out
}

// quadPoints returns the corners of a highlight's boxes in the order that viewers expect: top left, top right, bottom
// left, bottom right, as displayed.
func quadPoints(points []ink.Point, v pageTransform) types.Array {
	var out types.Array
	for i := 0; i+1 < len(points); i += 2 {
		x0 := min(points[i].X, points[i+1].X)
		x1 := max(points[i].X, points[i+1].X)
		y0 := min(points[i].Y, points[i+1].Y)
		y1 := max(points[i].Y, points[i+1].Y)
		out = append(out, v.applyAll(ink.Point{X: x0, Y: y0}, ink.Point{X: x1, Y: y0}, ink.Point{X: x0, Y: y1}, ink.Point{X: x1, Y: y1})...)
	}

	return out
}

func formatNumber(x float64) string {
	s := strconv.FormatFloat(x, 'f', 4, 64)
	for s[len(s)-1] == '0' {
		s = s[:len(s)-1]
	}

	if s[len(s)-1] == '.' {
		s = s[:len(s)-1]
	}
	if s == "-0" {
		return "0"
	}

	return s
}

func pdfNumber(x float64) types.Float {
	f, _ := strconv.ParseFloat(formatNumber(x), 64) // cannot fail
	return types.Float(f)
}

// pdfString encodes s as UTF-16 with a byte order mark.
func pdfString(s string) types.HexLiteral {
	return types.NewHexLiteral([]byte(types.EncodeUTF16String(s)))
}

func formatRGB(c ink.RGB) string {
	return formatNumber(float64(c.R)/255) + " " + formatNumber(float64(c.G)/255) + " " + formatNumber(float64(c.B)/255)
}

func colourArray(c ink.RGB) types.Array {
	return types.Array{pdfNumber(float64(c.R) / 255), pdfNumber(float64(c.G) / 255), pdfNumber(float64(c.B) / 255)}
}
