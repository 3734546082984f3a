package ocr

import (
	"image"
	"image/color"
	"image/draw"
	"math"
	"slices"
)

// Gray levels of a page after whiten.
const (
	inkThreshold  = 150 // darker pixels belong to letters
	ruleThreshold = 205 // ruled lines are often thinner, and so lighter, than letters
)

// toGray returns a gray copy of a page without its red seals, which hide the text under them. Red text elsewhere is kept.
func toGray(img image.Image) *image.Gray {
	if g, ok := img.(*image.Gray); ok {
		return g
	}

	const cell, minRedness = 8, 40
	w, h := img.Bounds().Dx(), img.Bounds().Dy()
	gray := image.NewGray(image.Rect(0, 0, w, h))
	red := image.NewGray(image.Rect(0, 0, w, h))

	redCells := newWhiteImage(w/cell+1, h/cell+1)
	readRow := rowReader(img)
	pixels := make([]uint8, 4*w)
	for y := range h {
		readRow(y, pixels)
		grayRow := rowOf(gray, y)
		redRow := rowOf(red, y)
		cellRow := rowOf(redCells, y/cell)
		for x := range grayRow {
			r := int(pixels[4*x])
			g := int(pixels[4*x+1])
			b := int(pixels[4*x+2])
			grayRow[x] = uint8((77*r + 150*g + 29*b) >> 8)
			redRow[x] = pixels[4*x] //nolint:gosec // a weighted mean of bytes
			if r-g > minRedness {
				cellRow[x/cell] = 0
			}
		}
	}

	minSealSide := max(w, h) / cell / 16 // 19 mm on A4
	for _, c := range findComponents(redCells, inkThreshold) {
		short := min(c.Dx(), c.Dy())
		long := max(c.Dx(), c.Dy())
		if short >= minSealSide && long < 3*short && short < min(w, h)/cell/2 {
			seal := image.Rectangle{Min: c.Min.Mul(cell), Max: c.Max.Mul(cell)}.Intersect(gray.Rect)
			for y := seal.Min.Y; y < seal.Max.Y; y++ {
				copy(rowOf(gray, y)[seal.Min.X:seal.Max.X], rowOf(red, y)[seal.Min.X:])
			}
		}
	}

	return gray
}

// rowReader returns a function that copies row y of img as RGBA bytes.
func rowReader(img image.Image) func(y int, pixels []uint8) {
	paletted, ok := img.(*image.Paletted)
	if !ok {
		return func(y int, pixels []uint8) {
			row := &image.RGBA{Pix: pixels, Stride: len(pixels), Rect: image.Rect(0, 0, len(pixels)/4, 1)}
			draw.Draw(row, row.Rect, img, img.Bounds().Min.Add(image.Pt(0, y)), draw.Src)
		}
	}

	var colors [256][4]uint8 // package draw is slow for paletted images
	for i, c := range paletted.Palette {
		rgba := color.RGBAModel.Convert(c).(color.RGBA)
		colors[i] = [4]uint8{rgba.R, rgba.G, rgba.B, rgba.A}
	}

	return func(y int, pixels []uint8) {
		for x, index := range paletted.Pix[y*paletted.Stride:][:len(pixels)/4] {
			*(*[4]uint8)(pixels[4*x:]) = colors[index]
		}
	}
}

// histogram counts pixels by gray level.
type histogram [256]int

// histogramOf samples every third pixel of every third row of r.
func histogramOf(g *image.Gray, r image.Rectangle) (h histogram) {
	r = r.Intersect(g.Rect)
	for y := r.Min.Y; y < r.Max.Y; y += 3 {
		row := rowOf(g, y)
		for x := r.Min.X; x < r.Max.X; x += 3 {
			h[row[x]]++
		}
	}
	return h
}

// quantile returns the gray level below which the given fraction of the pixels darker than limit lie. It returns 0 if
// there are no such pixels.
func (h *histogram) quantile(fraction float64, limit int) int {
	total := 0
	for _, n := range h[:limit] {
		total += n
	}

	left := int(fraction * float64(total))
	for level, n := range h[:limit] {
		left -= n
		if left < 0 {
			return level
		}
	}

	return 0
}

// whiten changes g so that the paper is white, also in shadows and shaded table cells, and faint print is dark.
func whiten(g *image.Gray) {
	const tile, darkestPaper, paperLevel, lightestInk = 48, 90, 235, 160
	for top := 0; top < g.Rect.Dy(); top += tile {
		for left := 0; left < g.Rect.Dx(); left += tile {
			r := image.Rect(left, top, left+tile, top+tile).Intersect(g.Rect)
			h := histogramOf(g, r)
			if paper := max(h.quantile(0.75, len(h)), darkestPaper); paper < white {
				stretch(g, r, 0, paper)
			}
		}
	}

	h := histogramOf(g, g.Rect)
	stretch(g, g.Rect, min(h.quantile(0.1, paperLevel-20), lightestInk), paperLevel)
}

// stretch maps the gray levels from dark to light within r to the full range.
func stretch(g *image.Gray, r image.Rectangle, dark, light int) {
	var levels [256]uint8
	for v := range levels {
		levels[v] = uint8(min(max((v-dark)*white/(light-dark), 0), white)) //nolint:gosec // clamped
	}

	for y := r.Min.Y; y < r.Max.Y; y++ {
		row := rowOf(g, y)[r.Min.X:r.Max.X]
		for x, v := range row {
			row[x] = levels[v]
		}
	}
}

// findSkew returns the angle of the text lines and rules of g, in radians clockwise, within 6 degrees of horizontal or,
// if sideways is set, of vertical. It is the angle at which the ink's projection profile has the sharpest edges.
func findSkew(g *image.Gray, sideways bool) float64 {
	const degree, maxPoints = math.Pi / 180, 40_000
	var all []image.Point
	for y := range g.Rect.Dy() {
		row := rowOf(g, y)
		for x := y % 3; x < len(row); x += 3 {
			if row[x] < inkThreshold && isInterior(g, x, y) {
				all = append(all, image.Pt(x, y))
			}
		}
	}

	points := all[:0]
	for i := 0; i < len(all); i += len(all)/maxPoints + 1 {
		p := all[i]
		if sideways {
			p = image.Pt(p.Y, g.Rect.Dx()-p.X)
		}
		points = append(points, p)
	}

	side := max(g.Rect.Dx(), g.Rect.Dy())
	coarse := sharpestAngle(points, side, 0, 0.25*degree, 24, 4)
	return sharpestAngle(points, side, coarse, 0.04*degree, 6, 2)
}

// isInterior reports whether a pixel is away from the edges of the page, where scanners leave black borders.
func isInterior(g *image.Gray, x, y int) bool {
	w, h := g.Rect.Dx(), g.Rect.Dy()
	return min(x, w-x) > w/25 && min(y, h-y) > h/25
}

// sharpestAngle tries the angles up to the given number of steps on either side of center. The coordinates of the
// points are at most side, and binPixels is the resolution of the projection profile.
func sharpestAngle(points []image.Point, side int, center, step float64, steps, binPixels int) float64 {
	best := center
	bestScore := 0
	bins := make([]int, 2*side/binPixels+1)
	for i := range 2*steps + 1 {
		angle := center + step*float64((i+1)/2*(1-i%2*2)) // the nearest first, so that it wins a tie
		slope := math.Tan(angle)
		clear(bins)

		for _, p := range points {
			bins[int(float64(p.Y+side/2)-float64(p.X)*slope)/binPixels]++
		}

		score := 0
		for k := range bins[1:] {
			score += (bins[k+1] - bins[k]) * (bins[k+1] - bins[k])
		}

		if score > bestScore {
			best = angle
			bestScore = score
		}
	}

	return best
}

// eraseRules removes the horizontal and vertical lines of at least minLength pixels from g, and returns an image in
// which they are black. Tesseract misreads the digits next to a table's lines.
func eraseRules(g *image.Gray, minLength int) (rules *image.Gray) {
	var found []image.Rectangle
	for _, r := range findRuns(g, ruleThreshold) {
		if int(r.x1-r.x0) >= minLength*3/2 { // the serifs of a bold word can touch
			found = append(found, r.rect())
		}
	}

	lengths := make([]int, g.Rect.Dx())
	for y := range g.Rect.Dy() {
		for x, v := range rowOf(g, y) {
			if v < ruleThreshold && y < g.Rect.Dy()-1 {
				lengths[x]++
			} else if lengths[x] > 0 {
				if lengths[x] >= minLength {
					found = append(found, image.Rect(x, y-lengths[x], x+1, y))
				}
				lengths[x] = 0
			}
		}
	}

	rules = newWhiteImage(g.Rect.Dx(), g.Rect.Dy())
	for _, r := range found {
		fill(rules, r, 0)
		fill(g, r.Inset(-2), white)
	}

	return rules
}

// eraseStampFrames removes the frames around stamps such as "MẬT" and "KHẨN". They are too small or too slanted for
// eraseRules, and would be read as letters.
func eraseStampFrames(g *image.Gray, components []*component, letterHeight int) {
	for _, c := range components {
		w, h := c.Dx(), c.Dy()
		if h < 2*letterHeight || h > 6*letterHeight || w < 2*h || w > 8*h || len(c.runs) < h*3/2 { // most rows cross two sides
			continue
		}
		inside := c.Inset(h / 3)
		if hasInk(g, inside) && !slices.ContainsFunc(c.runs, func(r run) bool { return r.rect().Overlaps(inside) }) {
			for _, r := range c.runs {
				fill(g, r.rect().Inset(-2), white)
			}
		}
	}
}

// hasInk reports whether r contains a dark pixel.
func hasInk(g *image.Gray, r image.Rectangle) bool {
	r = r.Intersect(g.Rect)
	for y := r.Min.Y; y < r.Max.Y; y++ {
		for _, v := range rowOf(g, y)[r.Min.X:r.Max.X] {
			if v < inkThreshold {
				return true
			}
		}
	}

	return false
}
