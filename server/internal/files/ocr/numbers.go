package ocr

import (
	"context"
	"image"
	"regexp"
	"slices"
	"strings"
)

// numberOptions make Tesseract read a line as a number. It then crops the line itself, which suits short lines.
var numberOptions = []string{"--psm", "7", "-c", "tessedit_char_whitelist=0123456789.,-/%()+: "}

var (
	cleanNumberPattern = regexp.MustCompile(`^[-+(]?\d+(?:[-.,/: ]\d+)*[%)]?$`)
	// misreadNumberPattern also has the characters that Tesseract takes digits, and the margins of a line, for.
	misreadNumberPattern = regexp.MustCompile(`^[-\d.,/%()+: lI§ốO⁄|!'"“_]{1,24}$`)
	// romanNumberPattern matches the headings of a table's sections, such as II or I.1.
	romanNumberPattern = regexp.MustCompile(`^I[Il]*(?:\.|$)`)
)

// Thresholds for Tesseract's confidence in a well-formed number.
const (
	minSureNumberConfidence   = 95 // below it, the number is read again
	minLikelyNumberConfidence = 85 // below it, the second reading wins whatever its confidence
)

// isDoubtfulNumber reports whether a line, typically a table cell, is a malformed number, or a well-formed one with less
// than minConfidence.
func isDoubtfulNumber(line *textLine, minConfidence float64) bool {
	content := joinWords(line.words, " ")
	if confidence, _ := meanConfidence(line.words); cleanNumberPattern.MatchString(content) {
		return confidence < minConfidence
	}
	return misreadNumberPattern.MatchString(content) &&
		strings.ContainsAny(content, "0123456789l§ố") &&
		!romanNumberPattern.MatchString(content)
}

func joinWords(words []word, separator string) string {
	var texts []string
	for _, w := range words {
		texts = append(texts, w.text)
	}
	return strings.Join(texts, separator)
}

// lacksSeparator reports whether a line was read as digits only, although it has a mark at the baseline between them.
// Tesseract can be sure that "61,4" is "614".
func (l *layout) lacksSeparator(line *textLine) bool {
	if len(line.words) != 1 || strings.Trim(line.words[0].text, "0123456789") != "" {
		return false
	}
	low := image.Rect(line.letters[0].Min.X, line.baseline-line.capHeight/3, line.right, line.box.Max.Y)
	return slices.ContainsFunc(l.componentsNear(low), func(c *component) bool {
		return c.Min.In(low) && c.Dy() >= l.letterHeight/10
	})
}

// rereadNumbers reads the doubtful numbers of a page again, allowing only digits and separators. Without words around
// it, Tesseract often takes 1 for l, and 8 for §. It also loses narrow characters that stand close together, as in "7,1"
// and "11", so the characters are moved apart first.
func (t tesseract) rereadNumbers(ctx context.Context, l *layout) error {
	lines := slices.DeleteFunc(slices.Clone(l.lines), func(line *textLine) bool {
		return !isDoubtfulNumber(line, minSureNumberConfidence) && !l.lacksSeparator(line)
	})
	images := l.cropAll(lines)
	for i, img := range images {
		if len(lines[i].words) == 1 { // otherwise the added gaps could not be told from spaces
			images[i] = spreadCharacters(img, lines[i].capHeight/7)
		}
	}

	all, err := t.read(ctx, images, numberOptions)
	for i, words := range all {
		l.takeSecondReading(lines[i], words)
	}

	return err
}

// takeSecondReading replaces the words of a number unless its first reading is the better one.
func (l *layout) takeSecondReading(line *textLine, words []word) {
	before, _ := meanConfidence(line.words)
	after, digits := meanConfidence(words)
	if digits == 0 {
		return
	}

	isFirstBetter := after < before && !isDoubtfulNumber(line, minLikelyNumberConfidence) && !l.lacksSeparator(line)
	if isFirstBetter {
		return
	}

	if len(line.words) == 1 {
		words = []word{{
			text:       joinWords(words, ""),
			left:       line.words[0].left,
			right:      line.words[0].right,
			confidence: after,
		}}
	}

	for k := range words {
		words[k].confidence = max(words[k].confidence, before) // it is often 0 when characters are excluded
	}

	line.words = words
}

// spreadCharacters returns a copy of a line's image in which every gap between characters is wider by extra pixels.
func spreadCharacters(g *image.Gray, extra int) *image.Gray {
	w, h := g.Rect.Dx(), g.Rect.Dy()
	cuts := []int{0}
	inkEnd := 0
	for x := range w {
		if hasInk(g, image.Rect(x, 0, x+1, h)) {
			if inkEnd > 0 && x > inkEnd {
				cuts = append(cuts, (inkEnd+x)/2)
			}
			inkEnd = x + 1
		}
	}

	out := newWhiteImage(w+extra*(len(cuts)-1), h)
	cuts = append(cuts, w)
	for y := range h {
		for i, left := range cuts[:len(cuts)-1] {
			copy(rowOf(out, y)[left+i*extra:], rowOf(g, y)[left:cuts[i+1]])
		}
	}

	return out
}
