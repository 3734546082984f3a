package watermark

import (
	"fmt"
	"image"
	"image/draw"
	"math"
	"slices"
	"sync"

	"golang.org/x/image/font"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"
	"golang.org/x/image/vector"

	"phonghop/assets/fonts"
)

var (
	labelFont = sync.OnceValues(func() (*sfnt.Font, error) { return sfnt.Parse(fonts.NotoSansBold) })
	gradeFont = sync.OnceValues(func() (*sfnt.Font, error) { return sfnt.Parse(fonts.TinosBold) })
)

// unitsPerEm is the font size at which outlines are loaded. They are scaled when they are drawn.
const unitsPerEm = 1024

// glyph is an outline and its distance from the start of the text, in ems.
type glyph struct {
	outline sfnt.Segments
	offset  float64
}

// layOut returns the glyphs of a line of text and its width in ems.
func layOut(load func() (*sfnt.Font, error), text string) (glyphs []glyph, width float64, err error) {
	f, err := load()
	if err != nil {
		return nil, 0, fmt.Errorf("load the watermark's font: %w", err)
	}

	var buffer sfnt.Buffer
	for _, r := range text {
		index, err := f.GlyphIndex(&buffer, r)
		if err != nil {
			return nil, 0, err
		}

		advance, err := f.GlyphAdvance(&buffer, index, fixed.I(unitsPerEm), font.HintingNone)
		if err != nil {
			return nil, 0, err
		}

		outline, err := f.LoadGlyph(&buffer, index, fixed.I(unitsPerEm), nil)
		if err != nil {
			return nil, 0, err
		}

		glyphs = append(glyphs, glyph{slices.Clone(outline), width})
		width += toEms(advance)
	}

	return glyphs, width, nil
}

func toEms(v fixed.Int26_6) float64 { return float64(v) / 64 / unitsPerEm }

// canvas rasterises outlines into a region of a page. Positions are in ems, along axes that are rotated about the
// page's top left corner.
type canvas struct {
	rasterizer *vector.Rasterizer
	region     image.Rectangle
	emPixels   float64
	sin, cos   float64
}

func newCanvas(region image.Rectangle, emPixels, angle float64) *canvas {
	// Up to 512 pixels, the rasterizer uses fixed-point numbers, which overflow for the large glyphs of a zoomed page.
	c := &canvas{rasterizer: vector.NewRasterizer(max(region.Dx(), 513), region.Dy()), region: region, emPixels: emPixels}
	c.sin, c.cos = math.Sincos(angle)
	return c
}

func (c *canvas) toPixels(x, y float64) (px, py float32) {
	return float32((x*c.cos-y*c.sin)*c.emPixels - float64(c.region.Min.X)), float32((x*c.sin+y*c.cos)*c.emPixels - float64(c.region.Min.Y))
}

// addText adds a line of text whose baseline starts at (x, y).
func (c *canvas) addText(glyphs []glyph, x, y float64) {
	margin := float32(2 * c.emPixels)
	for _, g := range glyphs {
		px, py := c.toPixels(x+g.offset, y)
		if px < -margin || py < -margin || px > float32(c.region.Dx())+margin || py > float32(c.region.Dy())+margin {
			continue
		}

		for _, s := range g.outline {
			var p [3][2]float32
			for i, point := range s.Args {
				p[i][0], p[i][1] = c.toPixels(x+g.offset+toEms(point.X), y+toEms(point.Y))
			}

			switch s.Op {
			case sfnt.SegmentOpMoveTo:
				c.rasterizer.MoveTo(p[0][0], p[0][1])
			case sfnt.SegmentOpLineTo:
				c.rasterizer.LineTo(p[0][0], p[0][1])
			case sfnt.SegmentOpQuadTo:
				c.rasterizer.QuadTo(p[0][0], p[0][1], p[1][0], p[1][1])
			case sfnt.SegmentOpCubeTo:
				c.rasterizer.CubeTo(p[0][0], p[0][1], p[1][0], p[1][1], p[2][0], p[2][1])
			}
		}
	}
}

// addRectangle adds a rectangle. One whose left is greater than its right cuts a hole into another.
func (c *canvas) addRectangle(left, top, right, bottom float64) {
	c.rasterizer.MoveTo(c.toPixels(left, top))
	c.rasterizer.LineTo(c.toPixels(right, top))
	c.rasterizer.LineTo(c.toPixels(right, bottom))
	c.rasterizer.LineTo(c.toPixels(left, bottom))
	c.rasterizer.ClosePath()
}

func (c *canvas) mask() *image.Alpha {
	mask := image.NewAlpha(c.rasterizer.Bounds())
	c.rasterizer.DrawOp = draw.Src
	c.rasterizer.Draw(mask, mask.Rect, image.Opaque, image.Point{})
	return mask.SubImage(image.Rectangle{Max: c.region.Size()}).(*image.Alpha)
}

// pointSize returns the pixels that correspond to one point, if the page had the area of an A4 sheet. Marks are thus as
// large on a map or a slide, relative to the page, as on a letter.
func pointSize(page image.Point) float64 {
	return math.Sqrt(float64(page.X) * float64(page.Y) / (595 * 842))
}

// labelMask repeats the text in rising rows over the whole page, so that a photo of a paragraph contains it too.
func labelMask(text string, page image.Point, region image.Rectangle) (*image.Alpha, error) {
	const sizePoints, angle, rowDistance, gap = 17, -math.Pi / 6, 6.0, 2.5 // distances in ems
	glyphs, width, err := layOut(labelFont, text)
	if err != nil {
		return nil, err
	}

	c := newCanvas(region, sizePoints*pointSize(page), angle)
	period := width + gap
	reach := math.Hypot(float64(page.X), float64(page.Y)) / c.emPixels
	for row := 0.0; row*rowDistance < reach; row++ {
		for x := -(math.Ceil(reach/period) + math.Mod(row, 2)/2) * period; x < reach; x += period {
			c.addText(glyphs, x, row*rowDistance)
		}
	}

	return c.mask(), nil
}

// gradeMask draws the word "MẬT" in a frame of 20 by 8 mm, and the register number beside it. They are in the top
// left margin, where they cover no text.
func gradeMask(number string, page image.Point, region image.Rectangle) (*image.Alpha, error) {
	const sizePoints = 13
	const left, top, width, height, line = 1.4, 1.2, 4.36, 1.75, 0.1 // ems

	glyphs, textWidth, err := layOut(gradeFont, "MẬT")
	if err != nil {
		return nil, err
	}

	numberGlyphs, _, err := layOut(gradeFont, "Số đăng ký: "+number)
	if err != nil {
		return nil, err
	}

	c := newCanvas(region, sizePoints*pointSize(page), 0)
	c.addText(numberGlyphs, left+width+0.5, top+1.15)
	c.addRectangle(left, top, left+width, top+height)
	c.addRectangle(left+width-line, top+line, left+line, top+height-line)
	c.addText(glyphs, left+(width-textWidth)/2, top+1.15)

	return c.mask(), nil
}
