package inkview

import (
	"image"
	"image/color"
	"image/draw"
	"math"
	"slices"

	"golang.org/x/image/vector"

	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/ink"
	"phonghop/shared/notetext"
)

// brush draws strokes onto images. Pixel coordinates are relative to the whole page, so an image tile has the same
// pixels as that area in an image of the whole page. A brush is not safe for concurrent use.
type brush struct {
	raster vector.Rasterizer
	mask   image.Alpha
	// colorMode is the page's colour mode. In night mode a highlighter lightens the page.
	colorMode pageview.ColorMode
}

// curveTolerancePixels is the maximum distance in pixels between a curve and its line segments.
const curveTolerancePixels = 0.12

// draw draws s onto dst at scale pixels per point. background is the page image at the same scale, or nil. A
// highlighter stroke is multiplied with background, or drawn translucent if background is nil.
func (b *brush) draw(dst *image.RGBA, scale float64, s ink.Stroke, background *image.RGBA) {
	if s.Tool == ink.Note {
		b.drawNote(dst, scale, s)
		return
	}

	var outlines []ink.Polygon
	for _, p := range s.Paths(curveTolerancePixels / scale) {
		outlines = append(outlines, p.OutlineIn(boxOfPixels(dst.Rect, scale), curveTolerancePixels/scale)...)
	}

	b.fill(dst, scale, s, outlines, background)
}

// backgroundFor returns an area of the page if one of the strokes is blended with it, and otherwise nil.
func backgroundFor(page pageview.PagePixels, area image.Rectangle, strokes ...ink.Stroke) *image.RGBA {
	if !slices.ContainsFunc(strokes, func(s ink.Stroke) bool { return s.Tool.UsesMultiplyBlend() }) {
		return nil
	}
	return page.Read(area)
}

// fill is like draw, with the tool and colour of s and the given outlines.
func (b *brush) fill(dst *image.RGBA, scale float64, s ink.Stroke, outlines []ink.Polygon, background *image.RGBA) {
	mask := b.coverageMask(outlines, scale, dst.Rect)
	c := b.colour(s)
	switch {
	case mask == nil: // the stroke covers nothing here
	case !s.Tool.UsesMultiplyBlend():
		blendOver(dst, mask, c)
	case b.colorMode == pageview.ColorModeNight:
		blendMultiply(dst, mask, s.RGB(), nil)
	default:
		blendMultiply(dst, mask, c, background)
	}
}

// colour returns the stroke's colour in the current colour mode.
func (b *brush) colour(s ink.Stroke) ink.RGB {
	c := s.RGB()
	c.R, c.G, c.B = b.colorMode.MapColor(c.R, c.G, c.B)
	return c
}

// coverageMask returns an alpha mask of the pixels inside clip that the polygons cover, or nil if they cover none. The
// mask is valid only until the next call.
func (b *brush) coverageMask(polygons []ink.Polygon, scale float64, clip image.Rectangle) *image.Alpha {
	minX := math.Inf(1)
	minY := math.Inf(1)
	maxX := math.Inf(-1)
	maxY := math.Inf(-1)
	for _, e := range polygons {
		for _, p := range e {
			minX = min(minX, p[0])
			minY = min(minY, p[1])
			maxX = max(maxX, p[0])
			maxY = max(maxY, p[1])
		}
	}

	if minX > maxX {
		return nil
	}

	box := image.Rect(
		toPixelCoordinate(minX*scale),
		toPixelCoordinate(minY*scale),
		toPixelCoordinate(maxX*scale)+1,
		toPixelCoordinate(maxY*scale)+1,
	).Intersect(clip)
	if box.Empty() {
		return nil
	}

	b.raster.Reset(box.Dx(), box.Dy())
	at := func(p [2]float64) (x, y float32) {
		return float32(p[0]*scale - float64(box.Min.X)), float32(p[1]*scale - float64(box.Min.Y))
	}
	for _, e := range polygons {
		for i, p := range e {
			if x, y := at(p); i == 0 {
				b.raster.MoveTo(x, y)
			} else {
				b.raster.LineTo(x, y)
			}
		}
		b.raster.ClosePath()
	}

	if n := box.Dx() * box.Dy(); cap(b.mask.Pix) < n {
		b.mask.Pix = make([]uint8, n)
	}

	b.mask.Stride = box.Dx()
	b.mask.Rect = image.Rect(0, 0, box.Dx(), box.Dy())
	b.mask.Pix = b.mask.Pix[:box.Dx()*box.Dy()]
	clear(b.mask.Pix)
	b.raster.Draw(&b.mask, b.mask.Rect, image.Opaque, image.Point{})
	b.mask.Rect = box

	return &b.mask
}

// toPixelCoordinate rounds v down to a pixel coordinate. It limits the result to ±1e7, so that an extreme value still
// gives valid image bounds.
func toPixelCoordinate(v float64) int { return int(math.Floor(min(max(v, -1e7), 1e7))) }

// blendOver composites a colour over dst through mask.
func blendOver(dst *image.RGBA, mask *image.Alpha, c ink.RGB) {
	for y := mask.Rect.Min.Y; y < mask.Rect.Max.Y; y++ {
		row := mask.Pix[(y-mask.Rect.Min.Y)*mask.Stride:]
		at := dst.PixOffset(mask.Rect.Min.X, y)
		for x := range mask.Rect.Dx() {
			if a := uint32(row[x]); a != 0 {
				p := dst.Pix[at+4*x : at+4*x+4 : at+4*x+4]
				p[0] = blendChannel(p[0], uint32(c.R), a)
				p[1] = blendChannel(p[1], uint32(c.G), a)
				p[2] = blendChannel(p[2], uint32(c.B), a)
				p[3] = blendChannel(p[3], 255, a)
			}
		}
	}
}

func blendChannel(base uint8, overlay, alpha uint32) uint8 {
	return uint8((uint32(base)*(255-alpha) + overlay*alpha + 127) / 255)
}

// highlighterAlpha is the opacity of a highlighter stroke when no page image is available to blend the stroke with.
const highlighterAlpha = 0.45

// blendMultiply darkens dst like a highlighter: each pixel is first composited over the page and then multiplied by
// the colour.
func blendMultiply(dst *image.RGBA, mask *image.Alpha, c ink.RGB, background *image.RGBA) {
	for y := mask.Rect.Min.Y; y < mask.Rect.Max.Y; y++ {
		row := mask.Pix[(y-mask.Rect.Min.Y)*mask.Stride:]
		at := dst.PixOffset(mask.Rect.Min.X, y)
		for x := range mask.Rect.Dx() {
			a := uint32(row[x])
			if a == 0 {
				continue
			}

			p := dst.Pix[at+4*x : at+4*x+4 : at+4*x+4]
			if p[3] != 255 {
				place := image.Pt(mask.Rect.Min.X+x, y)
				if background == nil || !place.In(background.Rect) {
					a = uint32(float64(a) * highlighterAlpha)
					p[0] = blendChannel(p[0], uint32(c.R), a)
					p[1] = blendChannel(p[1], uint32(c.G), a)
					p[2] = blendChannel(p[2], uint32(c.B), a)
					p[3] = blendChannel(p[3], 255, a)
					continue
				}

				q := background.Pix[background.PixOffset(place.X, place.Y):]
				rest := 255 - uint32(p[3])
				for i := range 3 {
					p[i] = uint8(min(uint32(p[i])+(uint32(q[i])*rest+127)/255, 255))
				}

				p[3] = 255
			}

			p[0] = multiplyChannel(p[0], c.R, a)
			p[1] = multiplyChannel(p[1], c.G, a)
			p[2] = multiplyChannel(p[2], c.B, a)
		}
	}
}

func multiplyChannel(base, c uint8, alpha uint32) uint8 {
	return blendChannel(base, (uint32(base)*uint32(c)+127)/255, alpha)
}

// drawNote draws a note's background and then its text.
func (b *brush) drawNote(dst *image.RGBA, scale float64, s ink.Stroke) {
	mask := b.coverageMask([]ink.Polygon{notetext.Background(s)}, scale, dst.Rect)
	if mask == nil || s.Bounds() == (ink.Box{}) {
		return
	}

	paper := ink.NoteBackground
	c := notetext.TextColour(s)
	size := s.Thickness()
	paper.R, paper.G, paper.B = b.colorMode.MapColor(paper.R, paper.G, paper.B)
	c.R, c.G, c.B = b.colorMode.MapColor(c.R, c.G, c.B)
	blendOver(dst, mask, paper)

	text := image.NewUniform(color.RGBA{c.R, c.G, c.B, 255})
	for _, line := range notetext.Glyphs(s) {
		for _, g := range line {
			reach := pixelBounds(ink.Box{MinX: g.X, MinY: g.Y, MaxX: g.X, MaxY: g.Y}.Grow(3*size), scale)
			if !reach.Overlaps(dst.Rect) {
				continue
			}
			mask = b.coverageMask(g.Outline(size), scale, reach)
			if mask != nil {
				draw.DrawMask(dst, mask.Rect, text, image.Point{}, mask, mask.Rect.Min, draw.Over)
			}
		}
	}
}

// pixelBounds converts a stroke's bounding box to pixels, with a small margin.
func pixelBounds(box ink.Box, scale float64) image.Rectangle {
	return image.Rect(
		toPixelCoordinate(box.MinX*scale)-1,
		toPixelCoordinate(box.MinY*scale)-1,
		toPixelCoordinate(box.MaxX*scale)+2,
		toPixelCoordinate(box.MaxY*scale)+2,
	)
}

// boxOfPixels converts pixels to a box in points.
func boxOfPixels(r image.Rectangle, scale float64) ink.Box {
	return ink.Box{
		MinX: float64(r.Min.X) / scale,
		MinY: float64(r.Min.Y) / scale,
		MaxX: float64(r.Max.X) / scale,
		MaxY: float64(r.Max.Y) / scale,
	}
}

// boundingBox returns a box that contains the whole drawn stroke, computed from a coarse curve.
func boundingBox(s ink.Stroke) ink.Box {
	if s.Tool == ink.Note {
		return s.Bounds()
	}

	const coarse = 1.0 // in points
	box := ink.EmptyBox()
	for _, p := range s.Paths(coarse) {
		box = box.Union(p.Bounds())
	}

	if box.MinX > box.MaxX {
		return ink.Box{}
	}

	return box.Grow(coarse)
}
