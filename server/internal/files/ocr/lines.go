package ocr

import (
	"cmp"
	"image"
	"slices"
)

// Limits on the work for one page. A page of small print has about 8,000 letters, and a large table 1,000 cells.
const (
	maxLetters = 30_000
	maxLines   = 2_000
)

// minLetterHeight is the height in pixels below which nothing is legible.
const minLetterHeight = 8

// layout is a page that was straightened and split into lines. Lengths are in pixels of image.
type layout struct {
	image, rules *image.Gray // see eraseRules
	rotation     rotation    // from the rendered page to image
	components   []*component
	letterHeight int         // the median on the page, which is a little more than the height of an x
	lines        []*textLine // the longest first
	linesRead    int         // how many of the first lines Tesseract has read
}

// textLine is a line of text, or the part of a line within one column or table cell.
type textLine struct {
	letters     []*component    // from left to right
	middle      float64         // the vertical centre of the last few letters
	right       int             // the right edge of the letters
	baseline    int             // set by measure, as are the following fields
	capHeight   int             // of capitals, digits and letters such as h
	box         image.Rectangle // with room for two accents above and a dot below
	strokeWidth float64
	words       []word // set by tesseract.readLines
}

// newLayout rotates a whitened page so that text at angle, in radians clockwise, is horizontal, and finds its lines.
func newLayout(page *image.Gray, angle float64) *layout {
	l := &layout{rotation: newRotation(page.Rect.Size(), angle)}
	l.image = l.rotation.apply(page)
	components := findComponents(l.image, inkThreshold)

	l.letterHeight = medianLetterHeight(components)
	if l.letterHeight == 0 {
		return l
	}

	eraseStampFrames(l.image, components, l.letterHeight)
	l.rules = eraseRules(l.image, 4*l.letterHeight)
	l.components = findComponents(l.image, inkThreshold)

	l.lines = l.withoutNestedLines(l.groupLetters())
	for _, line := range l.lines {
		l.includePunctuation(line)
	}

	return l
}

// medianLetterHeight returns 0 if no component may be a letter. Taller components count more, because a page can have
// more accents and specks than letters.
func medianLetterHeight(components []*component) int {
	var heights histogram
	for _, c := range components {
		if h := c.Dy(); h >= minLetterHeight && h < len(heights)/2 && c.Dx() < 4*h {
			heights[h] += h
		}
	}
	return heights.quantile(0.4, len(heights))
}

// groupLetters sweeps the page from left to right, and appends each letter to the line that it continues.
func (l *layout) groupLetters() (lines []*textLine) {
	letters := slices.DeleteFunc(slices.Clone(l.components), func(c *component) bool {
		return c.Dy() < max(l.letterHeight*55/100, minLetterHeight) || c.Dy() > 6*l.letterHeight || c.Dx() > 12*c.Dy()
	})
	letters = letters[:min(len(letters), maxLetters)]
	slices.SortStableFunc(letters, func(a, b *component) int { return a.Min.X - b.Min.X })

	var open []*textLine
	for _, c := range letters {
		open = slices.DeleteFunc(open, func(line *textLine) bool { return c.Min.X-line.right > l.maxGapAfter(line) })
		line := l.lineContinuedBy(c, open)
		if line == nil {
			line = &textLine{middle: float64(c.center().Y)}
			open = append(open, line)
			lines = append(lines, line)
		}
		line.letters = append(line.letters, c)
		line.right = max(line.right, c.Max.X)
		line.middle += (float64(c.center().Y) - line.middle) / float64(min(len(line.letters), 6))
	}

	return lines
}

// maxGapAfter returns the widest space after which a line continues.
func (l *layout) maxGapAfter(line *textLine) int {
	return max(l.letterHeight*7/2, line.letters[len(line.letters)-1].Dy()*3/2)
}

// lineContinuedBy returns the line at the height of letter c that no rule separates from it, or nil. If there are
// several, the others are usually accents, so it prefers the longest.
func (l *layout) lineContinuedBy(c *component, open []*textLine) (best *textLine) {
	y := c.center().Y
	for _, line := range open {
		reach := 0.45 * float64(max(l.letterHeight*5/4, min(c.Dy(), line.letters[len(line.letters)-1].Dy())))
		if d := float64(y) - line.middle; max(d, -d) > reach || (best != nil && len(best.letters) >= len(line.letters)) {
			continue
		}
		if !hasInk(l.rules, image.Rect(line.right, y, c.Min.X, y+1)) {
			best = line
		}
	}

	return best
}

// withoutNestedLines measures the lines and drops specks, and those that lie within a longer line, such as a
// row of accents.
func (l *layout) withoutNestedLines(lines []*textLine) (kept []*textLine) {
	covered := newWhiteImage(l.image.Rect.Dx(), l.image.Rect.Dy())
	slices.SortStableFunc(lines, func(a, b *textLine) int { return b.inkHeight() - a.inkHeight() })
	for _, line := range lines {
		if len(line.letters) == 1 && l.isSpeck(line) {
			line.letters[0] = l.withBrokenOffParts(line.letters[0])
			line.right = line.letters[0].Max.X
		}

		nested := 0
		for _, c := range line.letters {
			if covered.GrayAt(c.center().X, c.center().Y).Y == 0 {
				nested++
			}
		}

		if l.isSpeck(line) || 2*nested > len(line.letters) || len(kept) == maxLines {
			continue
		}

		kept = append(kept, line)
		line.measure(l.letterHeight)
		fill(covered, line.box, 0)

		for _, c := range line.letters {
			c.line = line
		}
	}

	return kept
}

func (l *layout) isSpeck(line *textLine) bool {
	return len(line.letters) <= 2 && line.inkHeight() < len(line.letters)*l.letterHeight*9/10
}

// withBrokenOffParts returns c together with the parts directly above and below it that belong to no line. A scanner
// often breaks the thin stroke of a digit, and a digit that is alone in its cell would then count as two specks.
func (l *layout) withBrokenOffParts(c *component) *component {
	const maxGapPixels = 2
	reach := image.Rect(c.Min.X, c.Min.Y-maxGapPixels-1, c.Max.X, c.Max.Y+maxGapPixels+1)
	whole := &component{Rectangle: c.Rectangle, runs: slices.Clone(c.runs)}
	for _, part := range l.componentsNear(reach) {
		if part != c && part.line == nil && part.Overlaps(reach) && max(part.Dx(), part.Dy()) < l.letterHeight {
			whole.Rectangle = whole.Union(part.Rectangle)
			whole.runs = append(whole.runs, part.runs...)
		}
	}

	return whole
}

// inkHeight returns the sum of the letters' heights.
func (t *textLine) inkHeight() (sum int) {
	for _, c := range t.letters {
		sum += c.Dy()
	}
	return sum
}

func (t *textLine) measure(pageLetterHeight int) {
	var bottoms, tops []int
	ink, runs := 0, 0
	for _, c := range t.letters {
		bottoms = append(bottoms, c.Max.Y)
		tops = append(tops, c.Min.Y)
		for _, r := range c.runs {
			ink += min(int(r.x1-r.x0), pageLetterHeight/2)
			runs++
		}
	}

	slices.Sort(bottoms)
	slices.Sort(tops)
	t.baseline = bottoms[(len(bottoms)-1)/2]
	t.capHeight = max(t.baseline-tops[len(tops)/8], pageLetterHeight)
	t.box = image.Rect(t.letters[0].Min.X, t.baseline-t.capHeight*145/100, t.right, t.baseline+t.capHeight*42/100)
	t.strokeWidth = float64(ink) / float64(runs)
}

// includePunctuation widens a line's box by the marks next to it that are too small for letters, such as a dash.
func (l *layout) includePunctuation(line *textLine) {
	letters := line.box
	reach := 2 * l.letterHeight
	near := image.Rect(letters.Min.X-reach, line.baseline-line.capHeight, letters.Max.X+reach*2/3, line.baseline+line.capHeight*3/10)
	for _, c := range l.componentsNear(near) {
		if c.line != nil || !c.center().In(near) || max(c.Dx(), c.Dy()) < l.letterHeight/6 || c.Dy() > line.capHeight || c.Dx() > reach {
			continue
		}

		if c.Min.Y >= line.baseline { // a dot below, which the next line must not take for an accent
			c.line = line
			continue
		}

		wider := image.Rect(min(line.box.Min.X, c.Min.X), letters.Min.Y, max(line.box.Max.X, c.Max.X), letters.Max.Y)
		if y := line.baseline - line.capHeight/2; !hasInk(l.rules, image.Rect(wider.Min.X-3, y, wider.Max.X+3, y+1)) {
			line.box = wider
		}
	}
}

// componentsNear returns the components whose top is within r or a little above it.
func (l *layout) componentsNear(r image.Rectangle) []*component {
	index := func(y int) int {
		i, _ := slices.BinarySearchFunc(l.components, y, func(c *component, y int) int { return c.Min.Y - y })
		return i
	}
	return l.components[index(r.Min.Y-3*l.letterHeight):index(r.Max.Y)]
}

// cropBox returns the line's box with a white margin. With a smaller margin, Tesseract loses accents and first letters.
// It reads a wider one as punctuation.
func (t *textLine) cropBox() image.Rectangle {
	margin := image.Pt(t.capHeight/4+1, t.capHeight/3+1)
	return image.Rectangle{Min: t.box.Min.Sub(margin), Max: t.box.Max.Add(margin)}
}

// crop returns the image of a line, without the parts of the lines above and below that reach into its box.
func (l *layout) crop(line *textLine) *image.Gray {
	origin := line.cropBox().Min
	out := newWhiteImage(line.cropBox().Dx(), line.cropBox().Dy())
	r := line.box.Inset(-1).Intersect(l.image.Rect)
	for y := r.Min.Y; y < r.Max.Y; y++ {
		copy(rowOf(out, y-origin.Y)[r.Min.X-origin.X:], rowOf(l.image, y)[r.Min.X:r.Max.X])
	}

	for _, c := range l.componentsNear(r) {
		touchesLetters := c.Max.Y > line.baseline-line.capHeight/2 && c.Min.Y < line.baseline-line.capHeight/4
		if !c.Overlaps(r) || c.line == line || touchesLetters {
			continue
		}

		y := c.center().Y
		belongsElsewhere := c.line != nil || y < r.Min.Y || y >= r.Max.Y
		if belongsElsewhere {
			for _, part := range c.runs {
				fill(out, part.rect().Inset(-1).Sub(origin), white)
			}
		}
	}

	return out
}

// inReadingOrder sorts lines by row and from left to right, but keeps the lines of a column or table cell together.
func (l *layout) inReadingOrder(lines []*textLine) (out []*textLine) {
	slices.SortStableFunc(lines, func(a, b *textLine) int { return a.baseline - b.baseline })
	for start, i := 0, 1; i <= len(lines); i++ {
		if i == len(lines) || lines[i].baseline-lines[start].baseline > l.letterHeight {
			slices.SortStableFunc(lines[start:i], func(a, b *textLine) int { return cmp.Compare(a.box.Min.X, b.box.Min.X) })
			start = i
		}
	}

	below := map[*textLine][]*textLine{}
	above := map[*textLine]int{}
	for i, a := range lines {
		for _, b := range lines[i+1:] {
			if l.isDirectlyBelow(a, b) {
				below[a] = append(below[a], b)
				above[b]++
			}
		}
	}

	done := map[*textLine]bool{}
	for _, line := range lines {
		for !done[line] {
			done[line] = true
			out = append(out, line)
			if next := below[line]; len(next) == 1 && above[next[0]] == 1 && len(line.words) > 1 {
				line = next[0]
			}
		}
	}

	return out
}

// isDirectlyBelow reports whether line b may continue the text of line a.
func (l *layout) isDirectlyBelow(a, b *textLine) bool {
	left := max(a.box.Min.X, b.box.Min.X)
	right := min(a.box.Max.X, b.box.Max.X)
	distance := b.baseline - a.baseline
	return left < right && distance > l.letterHeight && distance < a.capHeight*5/2 &&
		!hasInk(l.rules, image.Rect((left+right)/2, a.baseline+a.capHeight/3, (left+right)/2+1, b.baseline))
}
