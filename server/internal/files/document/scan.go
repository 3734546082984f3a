package document

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"phonghop/shared/text"
)

// ScanState tells whether a page is a scan, and whether its text has been recognised. The values are stored.
type ScanState int

// The scan states of a page.
const (
	// NotScanned is a typed page, or a page on which recognition found no further text.
	NotScanned ScanState = 0
	// ScanPending is a page that waits for recognition. It has no lines, or only those of a stamp.
	ScanPending ScanState = 1
	// ScanRecognized is a page whose words were read by a machine, and may be wrong.
	ScanRecognized ScanState = 2
	// ScanUnreadable is a page with writing that recognition cannot read, such as handwriting. Its lines are the printed ones,
	// as in ScanRecognized.
	ScanUnreadable ScanState = 3
)

// PageContent holds the facts about a page that distinguish a scan from a typed page.
type PageContent struct {
	ImageCoverage    float64 `json:"image_coverage,omitempty"`     // the fraction of the page that images cover, 0 to 1
	HasInvisibleText bool    `json:"has_invisible_text,omitempty"` // most text is not drawn, as in a text layer from OCR
}

const (
	minScanImageCoverage = 0.4 // a scan that was pasted into a document has wide margins
	maxStampWords        = 100 // of all stamps, watermarks and headers on a scan
	minSlideTextCoverage = 0.02
)

// classifyPage decides whether the text that a Renderer extracted is usable. It sets Scan, and removes garbage.
func classifyPage(t Text, size Size) Text {
	content := t.Content
	words := t.WordTexts()
	t.Content = PageContent{}

	t.Lines = withUnicodeLinesUnmarked(t.Lines)
	switch {
	case len(words) == 0 && !t.Truncated, isMostlyLegacyEncoded(t.Lines):
		t.Scan = ScanPending
	case content.ImageCoverage < minScanImageCoverage:
		// Not a scan, so the text stays as it is.
	case isGarbage(words, content.HasInvisibleText):
		t.Lines = nil
		t.Scan = ScanPending
	case content.HasInvisibleText:
		t.Scan = ScanRecognized // by the scanner's own program
	case len(words) <= maxStampWords && !isSlide(t.Lines, size):
		t.Scan = ScanPending
	}

	return t
}

// withUnicodeLinesUnmarked clears LegacyEncoded on lines with letters that no legacy encoding has. Unicode text is often
// set in a font that still has a name such as .VnTime.
func withUnicodeLinesUnmarked(lines []Line) []Line {
	lines = slices.Clone(lines)
	for i, l := range lines {
		lines[i].LegacyEncoded = l.LegacyEncoded && !slices.ContainsFunc(l.Words, func(w Word) bool {
			return strings.ContainsFunc(w.Text, func(r rune) bool { return r >= 'Ạ' && r <= 'ỹ' })
		})
	}
	return lines
}

func isMostlyLegacyEncoded(lines []Line) bool {
	balance := 0
	for _, l := range lines {
		if l.LegacyEncoded {
			balance += len(l.Words)
		} else {
			balance -= len(l.Words)
		}
	}

	return balance > 0
}

// isSlide reports whether a page with a background picture is in landscape format and has large text.
func isSlide(lines []Line, size Size) bool {
	var area float32
	for _, l := range lines {
		for _, w := range l.Words {
			area += w.Box.W * w.Box.H
		}
	}
	return size.W > size.H && area > minSlideTextCoverage*size.W*size.H
}

// commonEnglishWords make up about a quarter of an English text. None of them is a Vietnamese word without accents.
var commonEnglishWords = strings.Fields("of and is are was were be for with that this from by as or not on at it shall will which has have")

// isGarbage reports whether words are what OCR for another language makes of Vietnamese: "Di6u 1. Ph6 duyQt". In such
// text, up to 2 % of the words have a letter that only Vietnamese has, and a signature stamp adds a few; in real text, at
// least 14 %. Visible text may be typed in any language, so it is garbage only if many words are also malformed.
func isGarbage(words []string, invisible bool) bool {
	var total, vietnamese, english, malformed int
	for _, w := range words {
		w = strings.TrimFunc(text.RepairLetters(w), unicode.IsPunct)
		if !strings.ContainsFunc(w, func(r rune) bool { return unicode.Is(unicode.Latin, r) }) {
			continue
		}

		total++
		switch {
		case strings.ContainsFunc(w, isVietnameseLetter):
			vietnamese++
		case slices.Contains(commonEnglishWords, strings.ToLower(w)):
			english++
		case isMalformed(w):
			malformed++
		}
	}

	if 100*vietnamese >= 14*total || 100*english >= 8*total {
		return false
	}

	const minMalformed = 4 // a stamp may have an address or a file name
	return invisible || (malformed >= minMalformed && 100*malformed >= 10*total)
}

func isVietnameseLetter(r rune) bool {
	return (r >= 'Ạ' && r <= 'ỹ') || strings.ContainsRune("đăơưĐĂƠƯ", r)
}

// isMalformed reports whether a short word has a digit, symbol or capital after its first letter and next to a small
// letter, or has only small consonants.
func isMalformed(word string) bool {
	const maxSyllableRunes = 8
	runes := []rune(word)
	if len(runes) > maxSyllableRunes || len(runes) < 2 {
		return false
	}

	for i, r := range runes[1:] {
		besideSmall := unicode.IsLower(runes[i]) || (i+2 < len(runes) && unicode.IsLower(runes[i+2]))
		if !besideSmall {
			continue
		}
		if unicode.IsDigit(r) || unicode.IsUpper(r) || unicode.IsSymbol(r) || strings.ContainsRune("@§!{}", r) {
			return true
		}
	}

	return utf8.RuneCountInString(word) > 2 && strings.Trim(word, "bcdfghjklmnpqrstvwxz") == ""
}

// withRecognizedLines returns the final text of a pending page. The page's own lines, such as a signature stamp, are
// exact, so they replace the recognised lines at their place.
func withRecognizedLines(t Text, recognized []Line) Text {
	const maxOverlap = 0.5
	own := slices.DeleteFunc(slices.Clone(t.Lines), func(l Line) bool { return l.LegacyEncoded })
	own = own[:min(len(own), maxStampWords)]

	recognized = slices.DeleteFunc(recognized, func(l Line) bool {
		box := l.Box()
		covered := float32(0)
		for _, o := range own {
			// A diagonal watermark has a box that covers many lines.
			if other := o.Box(); min(other.W, other.H) < 3*min(box.W, box.H) {
				covered += overlapArea(box, other)
			}
		}
		return covered > maxOverlap*box.W*box.H
	})

	t.Scan = NotScanned
	if len(recognized) == 0 {
		return t
	}

	// Stamps above the text come first, and the others last, so that they interrupt no sentence.
	var before, after []Line
	for _, l := range own {
		if l.Box().Y < recognized[0].Box().Y {
			before = append(before, l)
		} else {
			after = append(after, l)
		}
	}

	t.Lines = slices.Concat(before, recognized, after)
	t.Scan = ScanRecognized
	return t
}

func overlapArea(a, b Box) float32 {
	return max(min(a.X+a.W, b.X+b.W)-max(a.X, b.X), 0) * max(min(a.Y+a.H, b.Y+b.H)-max(a.Y, b.Y), 0)
}

// IsRecognized reports whether the page has words that a machine has read.
func (t Text) IsRecognized() bool {
	return t.Scan == ScanRecognized || (t.Scan == ScanUnreadable && len(t.Lines) > 0)
}
