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

// isDoubtfulNumber reports whether a line, typically a table cell, is a number that may have been misread.
func isDoubtfulNumber(line *textLine) bool {
	const minSureConfidence = 85
	var texts []string
	for _, w := range line.words {
		texts = append(texts, w.text)
	}
	content := strings.Join(texts, " ")
	if confidence, _ := meanConfidence(line.words); cleanNumberPattern.MatchString(content) {
		return confidence < minSureConfidence
	}
	return misreadNumberPattern.MatchString(content) && strings.ContainsAny(content, "0123456789l§ố") && !romanNumberPattern.MatchString(content)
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
// it, Tesseract often takes 1 for l, and 8 for §.
func (e *Engine) rereadNumbers(ctx context.Context, l *layout) error {
	lines := slices.DeleteFunc(slices.Clone(l.lines), func(line *textLine) bool { return !isDoubtfulNumber(line) && !l.lacksSeparator(line) })
	all, err := e.tesseract.read(ctx, l.cropAll(lines), numberOptions)
	for i, words := range all {
		before, _ := meanConfidence(lines[i].words)
		if _, digits := meanConfidence(words); digits == 0 {
			continue
		}
		for k := range words {
			words[k].confidence = max(words[k].confidence, before) // it is often 0 when characters are excluded
		}
		lines[i].words = words
	}
	return err
}
