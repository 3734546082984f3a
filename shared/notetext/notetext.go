// Package notetext lays out the text of typed notes, identically on screens and in exported files. Lengths are in
// points. It is safe for concurrent use.
package notetext

import (
	"cmp"
	"errors"
	"math"
	"strings"
	"sync"

	"golang.org/x/image/font"
	"golang.org/x/image/font/sfnt"

	"phonghop/assets/fonts"
	"phonghop/shared/domain/ink"
)

// MinWidth is the width of the narrowest note.
const MinWidth = 60

// ErrTooLong means that a text does not fit on its sheet.
var ErrTooLong = errors.New("the note does not fit on the page")

// Fit returns the note with a box that holds all its text and lies inside sheet. The box has the top left corner (x, y)
// and the given width if possible. Otherwise Fit moves it, then widens it, and then makes the text smaller.
func Fit(note ink.Stroke, x, y, width float64, sheet ink.Box) (_ ink.Stroke, err error) {
	maxWidth := sheet.MaxX - sheet.MinX
	for width = min(max(width, MinWidth), maxWidth); ; {
		height := float64(len(wrap(note, width)))*note.Thickness()*ink.NoteLineHeightFactor + 2*ink.NotePadding
		switch {
		case height <= sheet.MaxY-sheet.MinY:
			x, y = max(min(x, sheet.MaxX-width), sheet.MinX), max(min(y, sheet.MaxY-height), sheet.MinY)
			// Whole points survive packing, so that Lines wraps at the same width.
			x = math.Floor(x)
			note.Ink, err = ink.Box{MinX: x, MinY: y, MaxX: x + math.Floor(width), MaxY: y + height}.Pack()
			return note, err
		case width < maxWidth:
			width = min(width*1.25, maxWidth)
		case note.Width > 0:
			note.Width--
		default:
			return note, ErrTooLong
		}
	}
}

// Lines returns the text of a note, wrapped in its box.
func Lines(note ink.Stroke) []string {
	b := note.Bounds()
	return wrap(note, b.MaxX-b.MinX)
}

func wrap(note ink.Stroke, boxWidth float64) (lines []string) {
	limit := (math.Floor(boxWidth) - 2*ink.NotePadding) / note.Thickness()
	for paragraph := range strings.SplitSeq(note.Text, "\n") {
		line := ""
		for _, r := range paragraph {
			if line != "" && r != ' ' && emWidth(line+string(r)) > limit {
				cut := cmp.Or(strings.LastIndexByte(line, ' ')+1, len(line))
				lines, line = append(lines, line[:cut]), line[cut:]
			}
			line += string(r)
		}
		lines = append(lines, line)
	}
	return lines
}

var regular = sync.OnceValues(func() (*sfnt.Font, error) { return sfnt.Parse(fonts.NotoSansRegular) })

func emWidth(text string) (width float64) {
	f, err := regular()
	if err != nil {
		return 0
	}
	var buffer sfnt.Buffer
	for _, r := range text {
		glyph, _ := f.GlyphIndex(&buffer, r)
		advance, _ := f.GlyphAdvance(&buffer, glyph, 1000, font.HintingNone)
		width += float64(advance) / 1000
	}
	return width
}
