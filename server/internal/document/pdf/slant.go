package pdf

import (
	"math"
	"slices"

	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"
)

// slantedBox is the position of a glyph on a diagonal line, such as a watermark or chart label, in the line
// coordinates of lineGlyph.
type slantedBox struct {
	angle          float64 // radians clockwise from left-to-right, as displayed
	u0, v0, u1, v1 float64
}

// skewTolerance is the largest angle, in radians, that still counts as straight. Scans are often slightly skewed.
const skewTolerance = 0.04

// isDiagonal reports whether angle is neither horizontal nor vertical.
func isDiagonal(angle float64) bool {
	return math.Abs(math.Remainder(angle, math.Pi/2)) > skewTolerance
}

// isParallel reports whether two glyphs have the same text direction.
func isParallel(a, b lineGlyph) bool {
	if a.slant == nil || b.slant == nil {
		return a.slant == b.slant && a.direction == b.direction
	}
	return math.Abs(math.Remainder(a.slant.angle-b.slant.angle, 2*math.Pi)) <= skewTolerance
}

// readSlantedBox returns the position of a glyph along its diagonal baseline, or nil if it is merely italic. pdfium's
// box is axis-aligned and so cannot be used.
func (o *openFile) readSlantedBox(page references.FPDF_TEXTPAGE, i int, transform pageTransform) (*slantedBox, error) {
	got, err := o.pdfium.FPDFText_GetMatrix(&requests.FPDFText_GetMatrix{TextPage: page, Index: i})
	if err != nil {
		return nil, ignoreUnlessWasmTrap(err)
	}
	m := got.Matrix
	angle := -math.Atan2(float64(m.B), float64(m.A))
	size, err := o.pdfium.FPDFText_GetFontSize(&requests.FPDFText_GetFontSize{TextPage: page, Index: i})
	if err != nil || !isDiagonal(angle) {
		return nil, ignoreUnlessWasmTrap(err)
	}
	at, err := o.pdfium.FPDFText_GetCharOrigin(&requests.FPDFText_GetCharOrigin{TextPage: page, Index: i})
	if err != nil {
		return nil, ignoreUnlessWasmTrap(err)
	}
	em := size.FontSize * math.Hypot(float64(m.C), float64(m.D))
	s := &slantedBox{angle: angle + float64(transform.quarterTurns)*math.Pi/2}
	u, v := s.toLineCoordinates(transform.transformPoint(at.X, at.Y))
	s.u0, s.u1, s.v0, s.v1 = u, u+em/2, v-0.75*em, v+0.25*em
	// The next character, even a generated one, starts where this one ends.
	next, err := o.pdfium.FPDFText_GetCharOrigin(&requests.FPDFText_GetCharOrigin{TextPage: page, Index: i + 1})
	if isWasmTrap(err) {
		return nil, err
	}
	if err == nil {
		if end, across := s.toLineCoordinates(transform.transformPoint(next.X, next.Y)); end > u && end < u+1.5*em && math.Abs(across-v) < em/4 {
			s.u1 = end
		}
	}
	return s, nil
}

// toLineCoordinates converts a page point to line coordinates.
func (s *slantedBox) toLineCoordinates(x, y float64) (u, v float64) {
	sin, cos := math.Sincos(s.angle)
	return x*cos + y*sin, y*cos - x*sin
}

// withoutWatermarks removes diagonal runs that cross normal text, because they would appear in the middle of
// sentences.
func withoutWatermarks(runs []*textRun) []*textRun {
	const limit = 200 // diagonal runs; a page with more is a drawing
	across := 0
	for _, p := range runs {
		if p.glyphs[0].slant != nil {
			across++
		}
	}
	if across == 0 || across > limit {
		return runs
	}
	return slices.DeleteFunc(slices.Clone(runs), func(p *textRun) bool { return p.overlapsText(runs) })
}

// overlapsText reports whether a diagonal run overlaps straight text.
func (p *textRun) overlapsText(runs []*textRun) bool {
	const minGaps = 2 // glyphs; a label may touch one
	s, on := p.glyphs[0].slant, 0
	if s == nil {
		return false
	}
	for _, other := range runs {
		if other.glyphs[0].slant != nil {
			continue
		}
		for _, g := range other.glyphs {
			if u, v := s.toLineCoordinates((g.box.x0+g.box.x1)/2, (g.box.y0+g.box.y1)/2); u > p.u0 && u < p.u1 && v > p.v0 && v < p.v1 {
				on++
			}
		}
	}
	return on >= minGaps
}
