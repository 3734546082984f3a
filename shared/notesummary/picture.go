package notesummary

import (
	"context"
	"image"
	"math"

	"golang.org/x/image/draw"
	"golang.org/x/image/vector"

	"phonghop/shared/domain/ink"
)

const (
	pixelsPerPoint = 2
	maxPictureSide = 1600 // pixels
)

// Size returns the size of Region, in points.
func (e Entry) Size() (width, height float64) {
	return e.Region.MaxX - e.Region.MinX, e.Region.MaxY - e.Region.MinY
}

// Draw returns the picture of an entry: its Region of the page, under the page's strokes. Typed notes are omitted, because
// they have their own entries. page is an image of the whole page at any scale, or nil for the ink alone. The picture is
// incomplete if ctx ends: a page full of long strokes can take minutes.
func (e Entry) Draw(ctx context.Context, p Page, c Content, page image.Image) *image.RGBA {
	w, h := e.Size()
	scale := min(pixelsPerPoint, maxPictureSide/max(w, h))
	out := image.NewRGBA(pixelsOf(e.Region, scale))
	draw.Draw(out, out.Rect, image.White, image.Point{}, draw.Src)

	if page != nil {
		draw.ApproxBiLinear.Scale(out, pixelsOf(ink.Box{MaxX: c.Width, MaxY: c.Height}, scale), page, page.Bounds(), draw.Src, nil)
	}

	for _, s := range p.Strokes {
		if ctx.Err() == nil {
			drawStroke(out, s, scale)
		}
	}

	out.Rect = out.Rect.Sub(out.Rect.Min)
	return out
}

func pixelsOf(b ink.Box, scale float64) image.Rectangle {
	return image.Rect(
		int(math.Floor(b.MinX*scale)),
		int(math.Floor(b.MinY*scale)),
		int(math.Ceil(b.MaxX*scale)),
		int(math.Ceil(b.MaxY*scale)),
	)
}

// drawStroke draws on an opaque image.
func drawStroke(dst *image.RGBA, s ink.Stroke, scale float64) {
	area := pixelsOf(s.Bounds(), scale).Intersect(dst.Rect)
	if area.Empty() || s.Tool == ink.Note {
		return
	}

	raster := vector.NewRasterizer(area.Dx(), area.Dy())
	mask := image.NewAlpha(area.Sub(area.Min))
	c := s.RGB()

	for _, path := range s.Paths(ink.DrawTolerance) {
		for _, polygon := range path.Outline(ink.DrawTolerance) {
			to := raster.MoveTo
			for _, p := range polygon {
				to(float32(p[0]*scale)-float32(area.Min.X), float32(p[1]*scale)-float32(area.Min.Y))
				to = raster.LineTo
			}
			raster.ClosePath()
		}
	}

	raster.Draw(mask, mask.Rect, image.Opaque, image.Point{})
	for i, alpha := range mask.Pix {
		if alpha == 0 {
			continue
		}
		pixel := dst.Pix[dst.PixOffset(area.Min.X+i%area.Dx(), area.Min.Y+i/area.Dx()):]
		for n, colour := range [3]int{int(c.R), int(c.G), int(c.B)} {
			if s.Tool.UsesMultiplyBlend() {
				colour = colour * int(pixel[n]) / 255
			}
			pixel[n] = uint8((int(pixel[n])*(255-int(alpha)) + colour*int(alpha)) / 255 & 0xff)
		}
	}
}
