// Package notetext lays out the text of typed notes, identically on screens and in exported files. Lengths are in
// points. It is safe for concurrent use.
package notetext

import (
	"errors"
	"math"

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
	paragraphs := shape(note.Text)
	for width = min(max(width, MinWidth), maxWidth); ; {
		height := float64(len(wrap(paragraphs, note.Thickness(), width)))*note.Thickness()*ink.NoteLineHeightFactor + 2*ink.NotePadding
		switch {
		case height <= sheet.MaxY-sheet.MinY:
			x = max(min(x, sheet.MaxX-width), sheet.MinX)
			y = max(min(y, sheet.MaxY-height), sheet.MinY)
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
func Lines(note ink.Stroke) (lines []string) {
	b := note.Bounds()
	for _, line := range wrap(shape(note.Text), note.Thickness(), b.MaxX-b.MinX) {
		var text []rune
		for _, c := range line {
			text = append(text, c.text...)
		}
		lines = append(lines, string(text))
	}

	return lines
}

// Glyphs returns the glyphs of each of the note's Lines, in page coordinates.
func Glyphs(note ink.Stroke) (lines [][]Glyph) {
	b := note.Bounds()
	size := note.Thickness()
	for i, line := range wrap(shape(note.Text), size, b.MaxX-b.MinX) {
		var glyphs []Glyph
		x := b.MinX + ink.NotePadding
		y := b.MinY + ink.NotePadding + size*(ink.NoteBaselineFactor+float64(i)*ink.NoteLineHeightFactor)
		for _, c := range line {
			for _, g := range c.glyphs {
				glyphs = append(glyphs, Glyph{g.ID, x + g.X*size, y + g.Y*size})
			}
			x += c.width * size
		}
		lines = append(lines, glyphs)
	}

	return lines
}

// wrap breaks lines after spaces or, within a word that is too long, between clusters.
func wrap(paragraphs [][]cluster, fontSize, boxWidth float64) (lines [][]cluster) {
	limit := (math.Floor(boxWidth) - 2*ink.NotePadding) / fontSize
	for _, p := range paragraphs {
		lineStart := 0
		wordStart := 0
		lineWidth := 0.0
		wordWidth := 0.0
		for i, c := range p {
			isSpace := c.text[0] == ' '
			for !isSpace && i > lineStart && lineWidth+c.width > limit {
				if wordStart == lineStart {
					wordStart = i
					wordWidth = 0
				}
				lines = append(lines, p[lineStart:wordStart])
				lineStart = wordStart
				lineWidth = wordWidth
			}

			lineWidth += c.width
			wordWidth += c.width
			if isSpace {
				wordStart = i + 1
				wordWidth = 0
			}
		}

		lines = append(lines, p[lineStart:])
	}

	return lines
}

// TextColour returns the colour of a note's text: nearly black for the default pen, and otherwise the pen's colour.
func TextColour(note ink.Stroke) ink.RGB {
	if note.Colour == 0 {
		return ink.RGB{R: 0x1e, G: 0x23, B: 0x28}
	}
	return note.RGB()
}

// Background returns the note's box with rounded corners.
func Background(note ink.Stroke) (edge ink.Polygon) {
	const maxRadius, steps = 5, 6
	b := note.Bounds()
	radius := min(maxRadius, (b.MaxX-b.MinX)/2, (b.MaxY-b.MinY)/2)
	b = b.Grow(-radius)
	for corner, centre := range [][2]float64{{b.MaxX, b.MaxY}, {b.MinX, b.MaxY}, {b.MinX, b.MinY}, {b.MaxX, b.MinY}} {
		for i := range steps + 1 {
			sin, cos := math.Sincos((float64(corner) + float64(i)/steps) * math.Pi / 2)
			edge = append(edge, [2]float64{centre[0] + radius*cos, centre[1] + radius*sin})
		}
	}

	return edge
}
