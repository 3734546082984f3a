package main

import (
	"image"
	"image/color"
	"strings"

	"golang.org/x/text/unicode/norm"

	"phonghop/shared/text"
)

// compareWords compares the words of two texts. It ignores word order, because columns and tables have no single
// correct reading order. The similarity result is 1 if all words match.
func compareWords(ours, theirs string) (similarity float64, onlyOurs, onlyTheirs []string) {
	a, b := splitWords(ours), splitWords(theirs)
	counts := map[string]int{}
	for _, w := range b {
		counts[w]++
	}

	for _, w := range a {
		if counts[w] > 0 {
			counts[w]--
		} else {
			onlyOurs = append(onlyOurs, w)
		}
	}

	for _, w := range b {
		if counts[w] > 0 {
			counts[w]--
			onlyTheirs = append(onlyTheirs, w)
		}
	}

	if len(a)+len(b) == 0 {
		return 1, nil, nil
	}

	return 1 - float64(len(onlyOurs)+len(onlyTheirs))/float64(len(a)+len(b)), onlyOurs, onlyTheirs
}

// lineEndHyphenRemover joins words that are hyphenated at the end of a line, as Poppler does.
var lineEndHyphenRemover = strings.NewReplacer("-\n", "", "\u00ad\n", "", "\u00ad", "")

// splitWords splits the text of a page into words, using the same rules as the server's document search.
func splitWords(page string) []string {
	normalized := norm.NFKC.String(lineEndHyphenRemover.Replace(page))
	return text.Tokens(text.LowerWithAccents(normalized))
}

// tileSizePixels is the width and height, in pixels, of the square tiles into which page images are divided for
// comparison. Two renderers never produce identical pixels, so the comparison uses the mean colour of each tile.
const tileSizePixels = 16

// imageDiffRatio returns the share of tiles whose colour differs between two renderings of a page.
func imageDiffRatio(ours, theirs image.Image) float64 {
	const threshold = 0x2000 // out of 0xffff
	columns := max(ours.Bounds().Dx()/tileSizePixels, 1)
	rows := max(ours.Bounds().Dy()/tileSizePixels, 1)
	differ := 0
	for y := range rows {
		for x := range columns {
			a := meanTileColour(ours, x, y, columns, rows)
			b := meanTileColour(theirs, x, y, columns, rows)
			for i := range a {
				if max(a[i], b[i])-min(a[i], b[i]) > threshold {
					differ++
					break
				}
			}
		}
	}

	return float64(differ) / float64(columns*rows)
}

// meanTileColour returns the mean colour of a tile.
func meanTileColour(img image.Image, x, y, columns, rows int) (sum [3]uint64) {
	b := img.Bounds()
	x0 := b.Min.X + x*b.Dx()/columns
	x1 := b.Min.X + (x+1)*b.Dx()/columns

	y0 := b.Min.Y + y*b.Dy()/rows
	y1 := b.Min.Y + (y+1)*b.Dy()/rows
	n := uint64(0)
	for py := y0; py < max(y1, y0+1); py++ {
		for px := x0; px < max(x1, x0+1); px++ {
			r, g, b, _ := img.At(px, py).RGBA()
			sum[0] += uint64(r)
			sum[1] += uint64(g)
			sum[2] += uint64(b)
			n++
		}
	}

	for i := range sum {
		sum[i] /= n
	}

	return sum
}

// joinImagesSideBySide joins two images horizontally.
func joinImagesSideBySide(a, b image.Image) image.Image {
	const gap = 8
	w := a.Bounds().Dx()

	h := max(a.Bounds().Dy(), b.Bounds().Dy())
	out := image.NewRGBA(image.Rect(0, 0, w+gap+b.Bounds().Dx(), h))
	for y := range h {
		for x := range out.Rect.Dx() {
			out.Set(x, y, color.RGBA{R: 0x30, G: 0x60, B: 0xc0, A: 0xff})
		}
	}

	for _, p := range []struct {
		img image.Image
		at  int
	}{{a, 0}, {b, w + gap}} {
		from := p.img.Bounds()
		for y := range from.Dy() {
			for x := range from.Dx() {
				out.Set(p.at+x, y, p.img.At(from.Min.X+x, from.Min.Y+y))
			}
		}
	}

	return out
}
