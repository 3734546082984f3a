// Package ocr recognises the text of scanned pages with Tesseract, if it is installed. [Engine] removes seals and ruled
// lines from a page, straightens it and cuts it into lines itself, because Tesseract's own layout analysis cuts off
// stacked Vietnamese accents and loses table cells. All of this happens in a worker process at the lowest priority, which
// runs Tesseract in a sandbox. The worker is the same binary, so the program's main function must start with:
//
//	if ocr.IsWorker(os.Args) {
//		os.Exit(ocr.WorkerMain())
//	}
package ocr

import (
	"context"
	"image"
	_ "image/jpeg" // register the decoders for page images
	_ "image/png"
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"phonghop/server/internal/files/document"
)

// Pages are rendered at dotsPerInch, but with a longer side within these limits in pixels. The page size of a photo
// says nothing about the size of its letters.
const (
	dotsPerInch   = 240
	minSidePixels = 2_400
	maxSidePixels = 4_000
)

// Thresholds for Tesseract's confidence, which ranges from 0 to 100.
const (
	minLineConfidence    = 33 // a line below it is handwriting, a drawing or noise
	minPrintConfidence   = 50 // a line of handwriting stays below it
	minUprightConfidence = 75 // text that is sideways or upside down stays below it
)

// minRunes is the least text from which a confidence says something. A few characters, such as 0, 8 and H, are legible in any
// orientation, and a blank page has specks.
const minRunes = 30

// sampleLineCount is the number of lines that are read to find a page's orientation.
const sampleLineCount = 5

// ImageWidth returns the width in pixels at which a page of the given size is read.
func ImageWidth(size document.Size) int {
	const minWidth = 16
	long := float64(max(size.W, size.H))
	return max(int(min(max(long*dotsPerInch/72, minSidePixels), maxSidePixels)*float64(size.W)/long), minWidth)
}

// readPage returns the lines of a page of the given size, possibly with document.ErrIllegible. It changes the image.
func (t tesseract) readPage(ctx context.Context, page *image.Gray, size document.Size) ([]document.Line, error) {
	whiten(page)
	l, err := t.findUprightLayout(ctx, page)
	if err != nil {
		return nil, err
	}
	if err := t.readLines(ctx, l, l.lines[l.linesRead:]); err != nil {
		return nil, err
	}

	illegible := l.dropHandwriting()
	if err := t.rereadNumbers(ctx, l); err != nil {
		return nil, err
	}
	if err := t.rereadAccents(ctx, l); err != nil {
		return nil, err
	}

	l.restoreDots()
	return l.result(size), illegible
}

// dropHandwriting removes the words of all doubtful lines if a third of the page is doubtful, because some lines of handwriting
// pass minLineConfidence by chance. It then returns document.ErrIllegible. On real pages, print has a
// confidence of about 90, and handwriting 10 to 40.
func (l *layout) dropHandwriting() error {
	var doubtful []*textLine
	total, legible := 0, 0
	for _, line := range l.lines {
		confidence, runes := meanConfidence(line.words)
		total += runes
		if confidence >= minPrintConfidence {
			legible += runes
		}
		if confidence < minUprightConfidence || runes < len([]rune("MẬT")) { // the shortest line that matters is a secrecy stamp
			doubtful = append(doubtful, line)
		}
	}

	if total < minRunes || 3*legible >= 2*total {
		return nil
	}

	for _, line := range doubtful {
		line.words = nil
	}

	return document.ErrIllegible
}

// findUprightLayout returns the layout in the orientation whose sample Tesseract reads best. The sample has been read.
// For an upright page this costs almost nothing, whereas Tesseract's orientation detection takes a second.
func (t tesseract) findUprightLayout(ctx context.Context, page *image.Gray) (best *layout, err error) {
	bestScore := -1.0
	for _, quarterTurns := range []int{0, 3, 1, 2} {
		l := newLayout(page, float64(quarterTurns)*math.Pi/2+findSkew(page, quarterTurns%2 == 1))
		first := l.sample()
		if quarterTurns == 0 && l.hasHorizontalText() { // rarely upside down, so save a start of Tesseract
			first = l.lines
		}
		if err := t.readLines(ctx, l, first); err != nil {
			return nil, err
		}

		var words []word
		for _, line := range l.sample() {
			words = append(words, line.words...)
		}

		confidence, runes := meanConfidence(words)
		score := confidence * min(float64(runes)/minRunes, 1)
		if score > bestScore {
			best = l
			bestScore = score
		}

		if score >= minUprightConfidence || l.letterHeight == 0 {
			break
		}
	}

	return best, nil
}

func (l *layout) sample() []*textLine { return l.lines[:min(len(l.lines), sampleLineCount)] }

// hasHorizontalText reports whether the letters of the longest lines stand close together. On a page that lies on its
// side, those lines run across the text, and their gaps are the space between its lines.
func (l *layout) hasHorizontalText() bool {
	const minGaps = 30
	gaps, narrowGaps := 0, 0
	for _, line := range l.sample() {
		for i, c := range line.letters[1:] {
			gaps++
			if c.Min.X-line.letters[i].Max.X < l.letterHeight/3 {
				narrowGaps++
			}
		}
	}

	return gaps >= minGaps && 2*narrowGaps > gaps && len(l.lines) < maxLines/4
}

// readLines sets the words of the given lines, which must be the next unread ones of l.
func (t tesseract) readLines(ctx context.Context, l *layout, lines []*textLine) error {
	words, err := t.read(ctx, l.cropAll(lines), lineOptions)
	l.linesRead += len(lines)
	for i := range words {
		lines[i].words = words[i]
	}
	return err
}

// cropAll returns the images of the first lines, up to twice the area of the page. The boxes in a drawing can overlap
// many times.
func (l *layout) cropAll(lines []*textLine) (images []*image.Gray) {
	pixelsLeft := 2 * len(l.image.Pix)
	for _, line := range lines {
		pixelsLeft -= line.box.Dx() * line.box.Dy()
		if pixelsLeft < 0 {
			break
		}
		images = append(images, l.crop(line))
	}

	return images
}

// meanConfidence returns the mean confidence of the words' letters and digits, and their number.
func meanConfidence(words []word) (mean float64, runes int) {
	for _, w := range words {
		for _, r := range w.text {
			if unicode.IsLetter(r) || unicode.IsDigit(r) {
				mean += w.confidence
				runes++
			}
		}
	}

	return mean / float64(max(runes, 1)), runes
}

// result returns the legible lines with their boxes on a page of the given size, within the limits of document.Text.
func (l *layout) result(size document.Size) (out []document.Line) {
	const boldStrokeRatio = 1.25
	lines := slices.DeleteFunc(slices.Clone(l.lines), func(line *textLine) bool {
		line.words = slices.DeleteFunc(line.words, func(w word) bool { return strings.Trim(w.text, "|_") == "" }) // remains of rules
		confidence, _ := meanConfidence(line.words)
		return confidence < minLineConfidence
	})

	usualStroke := medianStrokeWidth(lines)
	words := 0
	runes := 0
	for _, line := range l.inReadingOrder(lines) {
		converted := document.Line{Bold: line.strokeWidth > boldStrokeRatio*usualStroke}
		for _, w := range line.words {
			words++
			runes += utf8.RuneCountInString(w.text)
			converted.Words = append(converted.Words, document.Word{Text: w.text, Box: l.boxOnPage(line, w, size)})
		}
		if words > document.MaxWordsPerPage || runes > document.MaxRunesPerPage {
			break
		}
		out = append(out, converted)
	}

	return out
}

func medianStrokeWidth(lines []*textLine) float64 {
	var widths []float64
	for _, line := range lines {
		widths = append(widths, slices.Repeat([]float64{line.strokeWidth}, len(line.words))...)
	}

	if len(widths) == 0 {
		return 0
	}

	slices.Sort(widths)
	return widths[len(widths)/2]
}

// boxOnPage returns the box of a word in points. As in typed text, all words of a line have the height of the font.
func (l *layout) boxOnPage(line *textLine, w word, size document.Size) document.Box {
	left := math.Inf(1)
	top := math.Inf(1)
	right := math.Inf(-1)
	bottom := math.Inf(-1)
	for _, x := range []int{w.left, w.right} {
		x = min(max(line.cropBox().Min.X+x, line.box.Min.X), line.box.Max.X)
		for _, y := range []int{line.baseline - line.capHeight*13/10, line.baseline + line.capHeight*3/10} {
			sourceX, sourceY := l.rotation.toSource(float64(x), float64(y))
			pageX := min(max(sourceX/float64(l.rotation.source.X), 0), 1) * float64(size.W)
			pageY := min(max(sourceY/float64(l.rotation.source.Y), 0), 1) * float64(size.H)
			left = min(left, pageX)
			top = min(top, pageY)
			right = max(right, pageX)
			bottom = max(bottom, pageY)
		}
	}

	return document.Box{X: float32(left), Y: float32(top), W: float32(right - left), H: float32(bottom - top)}
}
