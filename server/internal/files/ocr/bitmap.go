package ocr

import (
	"image"
	"math"
)

const white = 255

func rowOf(g *image.Gray, y int) []uint8 { return g.Pix[y*g.Stride : y*g.Stride+g.Rect.Dx()] }

func newWhiteImage(w, h int) *image.Gray {
	g := image.NewGray(image.Rect(0, 0, w, h))
	for i := range g.Pix {
		g.Pix[i] = white
	}
	return g
}

// fill paints the part of r that lies within g.
func fill(g *image.Gray, r image.Rectangle, value uint8) {
	r = r.Intersect(g.Rect)
	for y := r.Min.Y; y < r.Max.Y; y++ {
		row := rowOf(g, y)[r.Min.X:r.Max.X]
		for x := range row {
			row[x] = value
		}
	}
}

// rotation maps the pixels of a rotated image to those of its source. The centres of the two images coincide.
type rotation struct {
	sin, cos       float64
	source, target image.Point // sizes
}

// newRotation returns the rotation that makes text horizontal if it runs at angle, in radians clockwise. The target
// is large enough for the whole source.
func newRotation(source image.Point, angle float64) rotation {
	sin, cos := math.Sincos(angle)
	w, h := float64(source.X), float64(source.Y)

	// Both sides grow by an even number, so that a rotation by a right angle needs no interpolation.
	side := func(along, across float64) int {
		long := along
		grown := along*math.Abs(cos) + across*math.Abs(sin)
		if math.Abs(sin) > math.Abs(cos) {
			long = across
		}
		return int(long + 2*math.Round((grown-long)/2))
	}

	return rotation{sin: sin, cos: cos, source: source, target: image.Pt(side(w, h), side(h, w))}
}

// toSource converts a position in the rotated image to the source.
func (r rotation) toSource(x, y float64) (sourceX, sourceY float64) {
	x -= float64(r.target.X) / 2
	y -= float64(r.target.Y) / 2
	return x*r.cos - y*r.sin + float64(r.source.X)/2, x*r.sin + y*r.cos + float64(r.source.Y)/2
}

// apply returns a rotated copy of g, interpolated bilinearly. It is several times faster than x/image/draw, which has
// no fast path for gray targets.
func (r rotation) apply(g *image.Gray) *image.Gray {
	const one = 1 << 16
	out := newWhiteImage(r.target.X, r.target.Y)
	stepX := int64(math.Round(r.cos * one))
	stepY := int64(math.Round(r.sin * one))
	for y := range r.target.Y {
		startX, startY := r.toSource(0.5, float64(y)+0.5)
		fx := int64(math.Round((startX - 0.5) * one))
		fy := int64(math.Round((startY - 0.5) * one))
		row := rowOf(out, y)
		for x := range row {
			if sx, sy := int(fx>>16), int(fy>>16); sx >= 0 && sy >= 0 && sx < r.source.X-1 && sy < r.source.Y-1 {
				at := sy*g.Stride + sx
				u := int(fx >> 8 & 255)
				v := int(fy >> 8 & 255)
				top := int(g.Pix[at])*(256-u) + int(g.Pix[at+1])*u
				bottom := int(g.Pix[at+g.Stride])*(256-u) + int(g.Pix[at+g.Stride+1])*u
				row[x] = uint8((top*(256-v) + bottom*v) >> 16) //nolint:gosec // a weighted mean of bytes
			}
			fx, fy = fx+stepX, fy+stepY
		}
	}

	return out
}

// run is a horizontal sequence of dark pixels, from x0 up to but not including x1.
type run struct{ y, x0, x1 int32 }

func (r run) rect() image.Rectangle {
	return image.Rect(int(r.x0), int(r.y), int(r.x1), int(r.y)+1)
}

// maxRuns limits the memory and time for a page. A dense page of text has about 200,000 runs.
const maxRuns = 2_000_000

// findRuns returns the runs of pixels that are darker than threshold, row by row. It stops at about maxRuns.
func findRuns(g *image.Gray, threshold uint8) (runs []run) {
	for y := 0; y < g.Rect.Dy() && len(runs) < maxRuns; y++ {
		row := rowOf(g, y)
		for x := 0; x < len(row); x++ {
			if row[x] >= threshold {
				continue
			}
			start := x
			for x < len(row) && row[x] < threshold {
				x++
			}
			runs = append(runs, run{int32(y), int32(start), int32(x)}) //nolint:gosec // at most maxSidePixels
		}
	}

	return runs
}

// component is a connected set of dark pixels, such as a letter or an accent.
type component struct {
	image.Rectangle
	runs []run
	line *textLine // nil unless the component is a letter of a line
}

func (c *component) center() image.Point { return c.Min.Add(c.Max).Div(2) }

// findComponents returns the 8-connected components of the pixels that are darker than threshold, from top to bottom.
func findComponents(g *image.Gray, threshold uint8) (out []*component) {
	runs := findRuns(g, threshold)
	parent := make([]int, len(runs))
	root := func(i int) int {
		for parent[i] != i {
			parent[i] = parent[parent[i]]
			i = parent[i]
		}
		return i
	}

	above := 0 // the first run that may touch the current run
	for i, r := range runs {
		parent[i] = i
		for runs[above].y < r.y-1 || (runs[above].y < r.y && runs[above].x1 < r.x0) {
			above++
		}
		for k := above; runs[k].y < r.y && runs[k].x0 <= r.x1; k++ {
			a, b := root(k), root(i)
			parent[max(a, b)] = min(a, b)
		}
	}

	byRoot := make([]*component, len(runs))
	for i, r := range runs {
		c := byRoot[root(i)]
		if c == nil {
			c = &component{}
			byRoot[i] = c
			out = append(out, c)
		}
		c.Rectangle = c.Union(r.rect())
		c.runs = append(c.runs, r)
	}

	return out
}
