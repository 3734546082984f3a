package reflow

import (
	"unicode"

	"phonghop/shared/pagetext"
	"phonghop/shared/protocol"
)

// Image is a rendered page as rows of RGBA bytes.
type Image struct {
	Pix    []uint8
	Stride int // bytes per row
	W, H   int // pixels
}

func (img Image) valid() bool {
	return img.W > 0 && img.H > 0 && img.Stride >= 4*img.W && len(img.Pix) >= img.Stride*(img.H-1)+4*img.W
}

// Figure detection parameters. Lengths are in points.
const (
	cellSizePoints           = 4   // side of a cell in the ink detection grid
	minFigureSidePoints      = 12  // minimum side of a standalone figure
	minSymbolSidePoints      = 6   // minimum side of an inline symbol, such as a checkbox
	maxSamplesPerRow         = 800 // pixels
	maxCellsPerSide          = 400
	inkThreshold             = 40 // difference from the background, out of 255
	minStrikethroughCoverage = 0.97

	maxFiguresPerPage = 500 // above this, the whole page is one figure
)

// FindFigures returns the areas of a page with non-text content: images, tables with borders, stamps, boxed words and
// struck-through words. Single straight lines are ignored. All boxes lie within the page.
func FindFigures(img Image, t protocol.PageText, width, height float64) []pagetext.Box {
	if !img.valid() || !(width > 0 && height > 0) {
		return nil
	}

	g := newGrid(img, width, height)
	g.markInk(img)
	for _, l := range t.Lines {
		for _, w := range l.Words {
			g.clearInkUnderWord(w.Box)
		}
	}

	var out []pagetext.Box
	for _, s := range g.findConnectedInkAreas() {
		if g.isPageBorder(s) {
			continue
		}

		w, h := s.box.Width(), s.box.Height()
		switch {
		case w >= minFigureSidePoints && h >= minFigureSidePoints:
			out = append(out, s.box)
		case w >= minSymbolSidePoints && h >= minSymbolSidePoints:
			if box, ok := boxOfLineContainingSymbol(s.box, t); ok {
				out = append(out, box)
			}
		}
	}

	out = append(out, findStruckThroughOrHiddenWords(img, g.background, t, width, height)...)
	if len(out) > maxFiguresPerPage {
		return []pagetext.Box{{0, 0, width, height}}
	}

	return out
}

// boxOfLineContainingSymbol returns the box of the text line that a small symbol is on, including the symbol.
func boxOfLineContainingSymbol(symbol pagetext.Box, t protocol.PageText) (pagetext.Box, bool) {
	for _, l := range t.Lines {
		box := l.Words.Box()
		if len(l.Words) > 0 && symbol.IsLevelWith(box, pagetext.SameRow) {
			return symbol.Union(box), true
		}
	}

	return pagetext.Box{}, false
}

// inkGrid divides a page image into cells and records which cells contain ink (pixels that differ from the
// background).
type inkGrid struct {
	columnCount, rowCount int
	width, height         float64 // page size in points
	hasInk                []bool
	inkBounds             []pagetext.Box // bounds of the ink in each cell, in points
	background            [3]uint8
}

func newGrid(img Image, width, height float64) *inkGrid {
	g := &inkGrid{
		width:       width,
		height:      height,
		columnCount: min(int(width/cellSizePoints)+1, maxCellsPerSide),
		rowCount:    min(int(height/cellSizePoints)+1, maxCellsPerSide),
	}

	g.hasInk = make([]bool, g.columnCount*g.rowCount)
	g.inkBounds = make([]pagetext.Box, g.columnCount*g.rowCount)
	g.background = backgroundColour(img)
	return g
}

// sampleStepPixels returns the distance, in pixels, between the pixels that are sampled when the image is scanned.
func (img Image) sampleStepPixels() int { return max(img.W/maxSamplesPerRow, 1) }

// backgroundColour returns the most frequent colour.
func backgroundColour(img Image) [3]uint8 {
	const coarse = 4 // low bits to drop
	var count [1 << 12]int
	best := 0
	var out [3]uint8
	for y := 0; y < img.H; y += 4 {
		for x := 0; x < img.W; x += 4 {
			p := img.Pix[y*img.Stride+4*x:]
			key := int(p[0]>>coarse)<<8 | int(p[1]>>coarse)<<4 | int(p[2]>>coarse)
			count[key]++
			if count[key] > best {
				best = count[key]
				out = [3]uint8{p[0], p[1], p[2]}
			}
		}
	}

	return out
}

func isInk(pixel []uint8, background [3]uint8) bool {
	for i, v := range background {
		if d := int(pixel[i]) - int(v); d > inkThreshold || d < -inkThreshold {
			return true
		}
	}
	return false
}

func (g *inkGrid) markInk(img Image) {
	step := img.sampleStepPixels()
	for y := 0; y < img.H; y += step {
		py := float64(y) * g.height / float64(img.H)
		row := min(y*g.rowCount/img.H, g.rowCount-1) * g.columnCount
		for x := 0; x < img.W; x += step {
			if !isInk(img.Pix[y*img.Stride+4*x:], g.background) {
				continue
			}

			px := float64(x) * g.width / float64(img.W)
			at := row + min(x*g.columnCount/img.W, g.columnCount-1)

			dot := pagetext.Box{px, py, px + float64(step)*g.width/float64(img.W), py + float64(step)*g.height/float64(img.H)}
			if g.hasInk[at] {
				dot = dot.Union(g.inkBounds[at])
			}

			g.hasInk[at] = true
			g.inkBounds[at] = dot
		}
	}
}

// clearInkUnderWord marks the grid cells that a word covers, including its diacritics, as containing no ink.
func (g *inkGrid) clearInkUnderWord(b pagetext.Box) {
	up := 0.25 * b.Height()
	x0 := g.columnIndexAt(b.Left() - 2)
	x1 := g.columnIndexAt(b.Right() + 2)
	for y := g.rowIndexAt(b.Top() - up); y <= g.rowIndexAt(b.Bottom()+up/2); y++ {
		for x := x0; x <= x1; x++ {
			g.hasInk[y*g.columnCount+x] = false
		}
	}
}

func (g *inkGrid) columnIndexAt(x float64) int {
	return clampIndex(x*float64(g.columnCount)/g.width, g.columnCount)
}
func (g *inkGrid) rowIndexAt(y float64) int {
	return clampIndex(y*float64(g.rowCount)/g.height, g.rowCount)
}

// clampIndex converts v to an index in [0, length). NaN maps to 0.
func clampIndex(v float64, length int) int {
	if !(v > 0) {
		return 0
	}
	return int(min(v, float64(length-1)))
}

// connectedInkArea is a group of neighbouring grid cells that contain ink, that is, pixels that differ from the page
// background.
type connectedInkArea struct {
	box         pagetext.Box
	cellIndexes []int
}

// findConnectedInkAreas finds the connected areas of ink. Areas that are only one cell apart count as connected.
func (g *inkGrid) findConnectedInkAreas() []connectedInkArea {
	seen := make([]bool, len(g.hasInk))
	var out []connectedInkArea
	for i, inked := range g.hasInk {
		if !inked || seen[i] {
			continue
		}

		s := connectedInkArea{box: g.inkBounds[i], cellIndexes: []int{i}}
		seen[i] = true
		for n := 0; n < len(s.cellIndexes); n++ {
			at := s.cellIndexes[n]
			s.box = s.box.Union(g.inkBounds[at])

			x, y := at%g.columnCount, at/g.columnCount
			for ny := max(y-2, 0); ny <= min(y+2, g.rowCount-1); ny++ {
				for nx := max(x-2, 0); nx <= min(x+2, g.columnCount-1); nx++ {
					if to := ny*g.columnCount + nx; g.hasInk[to] && !seen[to] {
						seen[to] = true
						s.cellIndexes = append(s.cellIndexes, to)
					}
				}
			}
		}

		out = append(out, s)
	}

	return out
}

// isPageBorder reports whether a connected area of ink is only a border drawn around the page.
func (g *inkGrid) isPageBorder(s connectedInkArea) bool {
	if s.box.Width() < 0.8*g.width || s.box.Height() < 0.8*g.height {
		return false
	}

	dx := 0.1 * g.width
	dy := 0.1 * g.height
	inner := pagetext.Box{s.box.Left() + dx, s.box.Top() + dy, s.box.Right() - dx, s.box.Bottom() - dy}
	in := 0
	for _, at := range s.cellIndexes {
		e := g.inkBounds[at]
		if e.Left() > inner.Left() && e.Right() < inner.Right() && e.Top() > inner.Top() && e.Bottom() < inner.Bottom() {
			in++
		}
	}

	return in*200 < len(g.hasInk)
}

// findStruckThroughOrHiddenWords returns the boxes of words that are struck through or invisible.
func findStruckThroughOrHiddenWords(img Image, background [3]uint8, t protocol.PageText, width, height float64) []pagetext.Box {
	var out []pagetext.Box
	for _, l := range t.Lines {
		for _, w := range l.Words {
			n := countRunes(w.Text, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) })
			isStruck := n >= 3 && isStruckThrough(img, background, w.Box, width, height)
			if isStruck || (n > 0 && isBlank(img, background, w.Box, width, height)) {
				out = append(out, w.Box)
			}
		}
	}

	return out
}

// isBlank reports whether a box contains no ink.
func isBlank(img Image, background [3]uint8, b pagetext.Box, width, height float64) bool {
	sx := float64(img.W) / width
	sy := float64(img.H) / height
	for y := clampIndex(b.Top()*sy, img.H); y <= clampIndex(b.Bottom()*sy, img.H); y++ {
		for x := clampIndex(b.Left()*sx, img.W); x <= clampIndex(b.Right()*sx, img.W); x++ {
			if isInk(img.Pix[y*img.Stride+4*x:], background) {
				return false
			}
		}
	}

	return true
}

func countRunes(s string, matches func(rune) bool) (n int) {
	for _, r := range s {
		if matches(r) {
			n++
		}
	}
	return n
}

// isStruckThrough looks for a horizontal line of ink across the middle of a word.
func isStruckThrough(img Image, background [3]uint8, b pagetext.Box, width, height float64) bool {
	sx := float64(img.W) / width
	sy := float64(img.H) / height

	x0 := clampIndex(b.Left()*sx+1, img.W)
	x1 := clampIndex(b.Right()*sx-1, img.W)
	high := b.Height()
	for y := clampIndex((b.Top()+0.4*high)*sy, img.H); y <= clampIndex((b.Top()+0.7*high)*sy, img.H); y++ {
		inked := 0
		for x := x0; x < x1; x++ {
			if isInk(img.Pix[y*img.Stride+4*x:], background) {
				inked++
			}
		}
		if n := x1 - x0; n > 8 && float64(inked) >= minStrikethroughCoverage*float64(n) {
			return true
		}
	}

	return false
}
