package harness

import "image"

// A primary button is a filled area in the accent colour. These are its minimum dimensions in pixels.
const (
	minButtonWidth  = 120
	minButtonHeight = 12 // rows that contain no text
)

// sameColourPixelRun is a horizontal run of pixels of one colour.
type sameColourPixelRun struct {
	colour   [3]byte
	from, to int
}

// colourArea is a candidate for a button. It counts the pixel rows that contain a run with one particular position and
// colour. The rows need not be adjacent, because a button's label interrupts the runs.
type colourArea struct {
	rowCount    int
	first, last int
}

// FindPrimaryButton returns the centre of the largest filled area in the accent colour.
func FindPrimaryButton(img *image.RGBA) (at image.Point, ok bool) {
	areas := map[sameColourPixelRun]*colourArea{}
	b := img.Bounds()
	for y := b.Min.Y; y < b.Max.Y; y++ {
		for _, r := range accentPixelRuns(img, y) {
			a := areas[r]
			if a == nil || y-a.last > 80 {
				a = &colourArea{first: y}
				areas[r] = a
			}
			a.rowCount++
			a.last = y
		}
	}

	best := minButtonHeight - 1
	for r, a := range areas {
		if a.rowCount > best {
			best = a.rowCount
			ok = true
			at = image.Pt((r.from+r.to)/2, (a.first+a.last)/2)
		}
	}

	return at, ok
}

// accentPixelRuns returns the horizontal stretches of the accent colour in row y that are wide enough to be a
// button.
func accentPixelRuns(img *image.RGBA, y int) []sameColourPixelRun {
	var all []sameColourPixelRun
	b := img.Bounds()
	for x := b.Min.X; x < b.Max.X; {
		r := sameColourPixelRun{colour: colourAt(img, x, y), from: x}
		for x < b.Max.X && colourAt(img, x, y) == r.colour {
			x++
		}
		r.to = x
		if r.to-r.from >= minButtonWidth && isAccent(r.colour) {
			all = append(all, r)
		}
	}

	return all
}

func colourAt(img *image.RGBA, x, y int) [3]byte {
	p := img.PixOffset(x, y)
	return [3]byte{img.Pix[p], img.Pix[p+1], img.Pix[p+2]}
}

// isAccent reports whether c is the accent colour of the light or the dark theme. The match is exact, because the cover of
// a document may have a similar colour.
func isAccent(c [3]byte) bool {
	return c == [3]byte{0x08, 0x4C, 0x7A} || c == [3]byte{0x8C, 0xC8, 0xF0}
}
