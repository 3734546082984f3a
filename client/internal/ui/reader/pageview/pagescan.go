package pageview

import "image"

// Thresholds for detecting text columns, as fractions of the page size.
const (
	textColumnScanHeightFraction     = 0.12  // fraction of the page height that is scanned above and below the given point
	minGapBetweenTextColumns         = 0.022 // fraction of the page width; narrower gaps are spaces between words
	minTextColumnWidth               = 0.12  // fraction of the page width
	minColorDifferenceFromBackground = 30    // minimum difference from the background colour
)

// textColumnAt returns the left and right edges of the text column at a point of a full-page image. Coordinates are
// fractions of the page size; ok is false if there is no column.
func textColumnAt(img *image.RGBA, x, y float32) (left, right float32, ok bool) {
	if img == nil || img.Bounds().Empty() {
		return 0, 0, false
	}

	b := img.Bounds()
	w, h := b.Dx(), b.Dy()
	ink := nonBlankPixelColumns(
		img,
		max(int((y-textColumnScanHeightFraction)*float32(h)), 0),
		min(int((y+textColumnScanHeightFraction)*float32(h)), h),
	)

	at := min(max(int(x*float32(w)), 0), w-1)
	gap := max(int(minGapBetweenTextColumns*float32(w)), 2)
	from := findColumnEdge(ink, at, -1, gap)
	to := findColumnEdge(ink, at, 1, gap)
	left = float32(from) / float32(w)
	right = float32(to+1) / float32(w)

	return left, right, right-left >= minTextColumnWidth
}

// nonBlankPixelColumns reports which pixel columns are not blank between the rows top and bottom.
func nonBlankPixelColumns(img *image.RGBA, top, bottom int) []bool {
	w := img.Bounds().Dx()
	out := make([]bool, w)
	background := int(img.Pix[1]) // green channel of the corner pixel
	for row := top; row < bottom; row++ {
		line := img.Pix[row*img.Stride:]
		for x := range w {
			if d := int(line[4*x+1]) - background; d > minColorDifferenceFromBackground || d < -minColorDifferenceFromBackground {
				out[x] = true
			}
		}
	}

	return out
}

// findColumnEdge scans from start in the direction of step and returns the last non-blank pixel column. It stops after
// gap blank columns in a row.
func findColumnEdge(hasInk []bool, start, step, gap int) int {
	last := start
	white := 0
	for x := start; x >= 0 && x < len(hasInk) && white < gap; x += step {
		white++
		if hasInk[x] {
			last = x
			white = 0
		}
	}
	return last
}

// blankPixelThreshold is the lowest colour channel value of a blank pixel. It is low enough for the grey background of
// scans.
const blankPixelThreshold = 0xE0

// nonBlankRange returns the horizontal range of a full-page image that is not blank, as fractions of its width. Both
// results are 0 for a blank page.
func nonBlankRange(img *image.RGBA) (from, to float32) {
	if img == nil || img.Rect.Empty() {
		return 0, 0
	}

	w, h := img.Rect.Dx(), img.Rect.Dy()
	first := w
	last := -1
	for y := range h {
		row := img.Pix[y*img.Stride : y*img.Stride+4*w]
		for x := range w {
			if x >= first && x <= last {
				continue
			}
			if p := row[4*x : 4*x+3]; min(p[0], p[1], p[2]) < blankPixelThreshold {
				first, last = min(first, x), max(last, x)
			}
		}
	}

	if last < first {
		return 0, 0
	}

	return float32(first) / float32(w), float32(last+1) / float32(w)
}
