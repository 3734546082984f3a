package browser

import (
	"image"
	"image/color"
	"image/draw"
	"math"
	"time"
)

// These helpers recognise pages by their pixels, and find the primary button for the benchmarks, which also measure
// clients without an accessibility mirror. Tests find controls with the helpers in controls_test.go.

// integralImage is a summed-area table of an image's brightness, which gives the mean of any rectangle in constant
// time.
type integralImage struct {
	w, h int
	sum  []float64
}

func newIntegralImage(img image.Image) integralImage {
	in := toRGBA(img)
	size := in.Rect.Size()
	l := integralImage{size.X, size.Y, make([]float64, (size.X+1)*(size.Y+1))}
	for y := range size.Y {
		row := 0
		line := in.Pix[y*in.Stride:]
		above := l.sum[y*(l.w+1)+1:]
		here := l.sum[(y+1)*(l.w+1)+1:]
		for x := range size.X {
			row += (19595*int(line[4*x]) + 38470*int(line[4*x+1]) + 7471*int(line[4*x+2]) + 1<<15) >> 16
			here[x] = above[x] + float64(row)
		}
	}

	return l
}

// meanAround returns the mean brightness around a position, from 0 to 255.
func (l integralImage) meanAround(x, y, radius float64) float64 {
	left := max(int(x-radius), 0)
	top := max(int(y-radius), 0)
	right := min(int(x+radius)+1, l.w)

	below := min(int(y+radius)+1, l.h)
	if left >= right || top >= below {
		return 255
	}

	at := func(x, y int) float64 { return l.sum[y*(l.w+1)+x] }
	return (at(right, below) - at(left, below) - at(right, top) + at(left, top)) / float64((right-left)*(below-top))
}

// rect is an area of the screen in CSS pixels.
type rect struct{ x, y, w, h float64 }

// colourAt returns a pixel's colour, or black outside the image. It has a fast path for RGBA because tests read
// millions of pixels.
func colourAt(img image.Image, x, y int) (r, g, b int) {
	if p, ok := img.(*image.RGBA); ok {
		if !(image.Point{X: x, Y: y}).In(p.Rect) {
			return 0, 0, 0
		}
		at := p.PixOffset(x, y)
		return int(p.Pix[at]), int(p.Pix[at+1]), int(p.Pix[at+2])
	}

	c := color.RGBAModel.Convert(img.At(x, y)).(color.RGBA)
	return int(c.R), int(c.G), int(c.B)
}

func isWhite(img image.Image, x, y int) bool {
	r, g, b := colourAt(img, x, y)
	return r >= 253 && g >= 253 && b >= 253
}

// isPrimaryColour reports whether a pixel has the colour of the primary button.
func isPrimaryColour(img image.Image, x, y int) bool {
	r, g, b := colourAt(img, x, y)
	near := func(v, to int) bool { return v-to <= 6 && to-v <= 6 }
	return near(r, 0x08) && near(g, 0x4C) && near(b, 0x7A)
}

// findPage returns the position of the document page, which is the white area between the toolbars. aspectRatio is the
// page's height divided by its width.
func (b *browserTab) findPage(img image.Image, aspectRatio float64) (rect, bool) {
	size := img.Bounds().Size()
	left := size.X

	right := -1
	top := size.Y
	count := 0
	for y := size.Y * 10 / 100; y < size.Y*80/100; y += 2 {
		first, last := -1, -1
		for x := 0; x < size.X; x++ {
			if isWhite(img, x, y) {
				if first < 0 {
					first = x
				}
				last = x
			}
		}

		if first < 0 || last-first < size.X/5 {
			continue
		}

		left = min(left, first)
		right = max(right, last)
		top = min(top, y)
		count++
	}

	if count < size.Y/10 {
		return rect{}, false
	}

	// The page may start above the first row that was scanned.
	for middle := (left + right) / 2; top > 0 && isWhite(img, middle, top-1); {
		top--
	}

	w := float64(right-left+1) / b.scale
	return rect{float64(left) / b.scale, float64(top) / b.scale, w, w * aspectRatio}, true
}

// pageImageDifference compares the screen area comparedRect with a reference page image placed at pageRect. It returns
// the difference per sample, from 0 to 255. Both images are blurred first, so that sharp edges do not dominate the
// result.
func (b *browserTab) pageImageDifference(screen, page integralImage, pageRect, comparedRect rect) float64 {
	const (
		steps = 40
		reach = 4.0 // CSS pixels
	)
	sum := 0.0
	n := 0
	for j := range steps {
		for i := range steps {
			x := comparedRect.x + comparedRect.w*(float64(i)+0.5)/steps
			y := comparedRect.y + comparedRect.h*(float64(j)+0.5)/steps
			u := (x - pageRect.x) / pageRect.w

			v := (y - pageRect.y) / pageRect.h
			if u < 0.02 || v < 0.02 || u > 0.98 || v > 0.98 {
				continue
			}

			sum += math.Abs(
				screen.meanAround(x*b.scale, y*b.scale, reach*b.scale) -
					page.meanAround(u*float64(page.w), v*float64(page.h), reach*float64(page.w)/pageRect.w),
			)
			n++
		}
	}

	if n == 0 {
		return 255
	}

	return sum / float64(n)
}

// findPrimaryButton finds the primary button by its colour. It ignores card borders, which have the button's colour but
// are thin.
func (b *browserTab) findPrimaryButton(img image.Image) (point, bool) {
	size := img.Bounds().Size()
	best := 0
	at := image.Point{}
	thick := int(8 * b.scale)
	for y := 0; y < size.Y; y += 4 {
		run := 0
		for x := 0; x < size.X; x++ {
			if !isPrimaryColour(img, x, y) || !isPrimaryColour(img, x, y+thick) {
				run = 0
				continue
			}
			run++
			if run > best {
				best = run
				at = image.Pt(x-run/2, y)
			}
		}
	}

	if float64(best) < 40*b.scale {
		return point{}, false
	}

	return point{float64(at.X) / b.scale, float64(at.Y)/b.scale + 8}, true
}

// toRGBA converts an image to RGBA with its origin at 0,0, for fast pixel access.
func toRGBA(img image.Image) *image.RGBA {
	if p, ok := img.(*image.RGBA); ok && p.Rect.Min == (image.Point{}) {
		return p
	}
	out := image.NewRGBA(image.Rectangle{Max: img.Bounds().Size()})
	draw.Draw(out, out.Rect, img, img.Bounds().Min, draw.Src)
	return out
}

// waitStableThreeSeconds waits until the screen has not changed for three seconds.
func (b *browserTab) waitStableThreeSeconds() {
	b.t.Helper()
	b.waitFor("the screen is stable for 3 s", func() bool {
		before := b.waitUntilScreenIsStable()
		time.Sleep(3 * time.Second)
		return changedPixelRatio(before, b.screenshot()) == 0
	})
}
