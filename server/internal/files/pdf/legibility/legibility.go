// Package legibility compares two images of the same part of a page, and finds the letters that something drawn over them
// has made unreadable. It needs no text layer, so it also works on scans.
package legibility

import (
	"image"
	"image/draw"
	"slices"
)

// PixelsPerPoint is the resolution that HidesLetters needs.
const PixelsPerPoint = 2

const (
	// minContrast is the difference in brightness from which a pixel is ink, not paper.
	minContrast = 90
	// A letter is higher than a dot or a rule, and lower than a handwritten signature or the ring of a seal.
	minLetterHeight, maxLetterHeight = 7 * PixelsPerPoint / 2, 30 * PixelsPerPoint
	// minKeptContrast is the share of its contrast that a letter needs to stay readable.
	minKeptContrast = 0.25
	// maxNoise is the difference in brightness below which two pixels look the same.
	maxNoise = 40
	// The lines of a seal are at most this wide, and make at most this many narrow letters unreadable.
	maxSealLineWidth, maxCrossedLetters = 4 * PixelsPerPoint, 5
)

// Brightness returns the luma of a colour (ITU-R BT.601).
func Brightness(r, g, b uint8) uint8 {
	return uint8((299*int(r) + 587*int(g) + 114*int(b)) / 1000) //nolint:gosec // a mean of bytes
}

// Fill paints a rectangle white.
func Fill(img *image.Gray, r image.Rectangle) {
	draw.Draw(img, r, image.White, image.Point{}, draw.Src)
}

// HidesLetters reports whether letters of before cannot be read in after: one is erased or blotted out, or several have lost
// their contrast. The lines of a seal may cross a few letters. Both images must have the same bounds, which start at the origin.
func HidesLetters(before, after *image.Gray) bool {
	ink, paper := findInk(before)
	obscured := 0
	for _, s := range findShapes(ink, before.Rect.Dx()) {
		if h := s.box.Dy(); h < minLetterHeight || h > maxLetterHeight || !s.box.In(before.Rect.Inset(1)) {
			continue
		}
		if s.isErased(before, after, paper) {
			return true
		}

		if s.contrast(after, ink)/s.contrast(before, ink) < minKeptContrast {
			obscured++
			if obscured > maxCrossedLetters || s.isBlotted(after) {
				return true
			}
		}
	}

	return false
}

// KeepsInk reports whether at most a tenth of the ink of before is paper in after. It counts only the ends of each
// horizontal run of ink, so that a slide's dark band does not outweigh its words. The images must have the same bounds.
func KeepsInk(before, after *image.Gray) bool {
	ink, _ := findInk(before)
	_, paper := findInk(after)

	isMarked := func(v uint8) bool { return distance(v, paper) >= maxNoise }
	total, lost := 0, 0
	for i, isInk := range ink {
		if !isInk {
			continue
		}

		isInsideRun := i > 0 && i+1 < len(ink) && ink[i-1] && ink[i+1]
		if isInsideRun {
			continue
		}

		total++
		if !slices.ContainsFunc(after.Pix[max(i-1, 0):min(i+2, len(ink))], isMarked) { // rounding may shift it by a pixel
			lost++
		}
	}

	return 10*lost <= total
}

func distance(a, b uint8) uint8 { return max(a, b) - min(a, b) }

// isErased reports whether a third of the shape has become paper, or pale. Another letter in its place covers the rest by chance.
func (s shape) isErased(before, after *image.Gray, paper uint8) bool {
	erased := 0
	for _, i := range s.pixels {
		left := distance(after.Pix[i], paper)
		if left < maxNoise || (left < minContrast && distance(before.Pix[i], after.Pix[i]) >= minContrast) {
			erased++
		}
	}
	return 3*erased >= len(s.pixels)
}

// isBlotted reports whether the shape is inside a plain area that is wider than the line of a seal.
func (s shape) isBlotted(img *image.Gray) bool {
	centre := s.box.Min.Add(s.box.Max).Div(2)
	area := s.box.Union(image.Rectangle{centre, centre}.Inset(-maxSealLineWidth/2 - 1)).Intersect(img.Rect)
	for y := area.Min.Y; y < area.Max.Y; y++ {
		for x := area.Min.X; x < area.Max.X; x++ {
			if distance(img.GrayAt(x, y).Y, img.GrayAt(centre.X, centre.Y).Y) >= maxNoise {
				return false
			}
		}
	}

	return true
}

// findInk returns for each pixel whether it differs from the paper, which is the median of the image.
func findInk(img *image.Gray) (ink []bool, paper uint8) {
	var counts [256]int
	for _, v := range img.Pix {
		counts[v]++
	}

	for seen := counts[0]; 2*seen < len(img.Pix); seen += counts[paper] {
		paper++
	}

	ink = make([]bool, len(img.Pix))
	for i, v := range img.Pix {
		ink[i] = distance(v, paper) >= minContrast
	}

	return ink, paper
}

// shape is a set of ink pixels that touch each other.
type shape struct {
	box    image.Rectangle
	pixels []int // indexes into Pix
}

func findShapes(ink []bool, width int) (shapes []shape) {
	bounds := image.Rect(0, 0, width, len(ink)/width)
	unseen := slices.Clone(ink)
	for start := range unseen {
		if !unseen[start] {
			continue
		}

		s := shape{pixels: []int{start}}
		unseen[start] = false
		for i := 0; i < len(s.pixels); i++ {
			x, y := s.pixels[i]%width, s.pixels[i]/width
			s.box = s.box.Union(image.Rect(x, y, x+1, y+1))
			for n := range 9 {
				if p := image.Pt(x+n%3-1, y+n/3-1); p.In(bounds) && unseen[p.Y*width+p.X] {
					unseen[p.Y*width+p.X] = false
					s.pixels = append(s.pixels, p.Y*width+p.X)
				}
			}
		}

		shapes = append(shapes, s)
	}

	return shapes
}

// contrast returns how much brighter the paper around the shape is than the shape, on average.
func (s shape) contrast(img *image.Gray, ink []bool) float64 {
	var inkSum, paperSum, paperCount int
	for _, i := range s.pixels {
		inkSum += int(img.Pix[i])
	}

	around := s.box.Inset(-1)
	for y := around.Min.Y; y < around.Max.Y; y++ {
		for i := y*img.Stride + around.Min.X; i < y*img.Stride+around.Max.X; i++ {
			if !ink[i] {
				paperSum += int(img.Pix[i])
				paperCount++
			}
		}
	}

	return float64(paperSum)/float64(paperCount) - float64(inkSum)/float64(len(s.pixels))
}
