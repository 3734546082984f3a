package inkview

import (
	"math"
	"slices"

	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/shared/domain/ink"
	"phonghop/shared/protocol"
)

// snapToWords returns the highlight rectangles from a to b, snapped to whole words line by line, like a text
// selection. It returns nil if there are no words.
func snapToWords(t protocol.PageText, a, b ink.Point) []ink.Point {
	lines := wordBoxes(t)
	from := lineAt(lines, a)
	to := lineAt(lines, b)
	if from < 0 || to < 0 {
		return nil
	}
	if from > to || (from == to && a.X > b.X) {
		from, to, a, b = to, from, b, a
	}

	var out []ink.Point
	for i := from; i <= to && len(out) < 2*ink.MaxHighlightLines; i++ {
		words := lines[i]
		first := 0
		last := len(words) - 1
		if i == from {
			first = nearestWord(words, a.X)
		}
		if i == to {
			last = nearestWord(words, b.X)
		}
		if first > last {
			continue
		}

		box := enclosingBox(words[first : last+1])
		out = append(out, ink.Point{X: box.MinX, Y: box.MinY}, ink.Point{X: box.MaxX, Y: box.MaxY})
	}

	return out
}

// wordBoxes returns the valid word boxes of each non-empty line.
func wordBoxes(t protocol.PageText) [][]ink.Box {
	var out [][]ink.Box
	for _, l := range t.Lines {
		var words []ink.Box
		for _, w := range l.Words {
			b := ink.Box{MinX: w.Box[0], MinY: w.Box[1], MaxX: w.Box[2], MaxY: w.Box[3]}
			if b.MinX <= b.MaxX && b.MinY <= b.MaxY {
				words = append(words, b)
			}
		}
		if len(words) > 0 {
			out = append(out, words)
		}
	}

	return out
}

func enclosingBox(words []ink.Box) ink.Box {
	box := words[0]
	for _, w := range words {
		box = ink.Box{
			MinX: min(box.MinX, w.MinX),
			MinY: min(box.MinY, w.MinY),
			MaxX: max(box.MaxX, w.MaxX),
			MaxY: max(box.MaxY, w.MaxY),
		}
	}

	return box
}

// lineAt is like nearestLine, but prefers a line of the same column that is level with p, because a drag often runs past
// the end of a short line.
func lineAt(lines [][]ink.Box, p ink.Point) int {
	best := nearestLine(lines, p)
	if best < 0 {
		return best
	}

	column := enclosingBox(lines[best])
	least := math.Inf(1)
	if distanceToRange(p.Y, column.MinY, column.MaxY) == 0 {
		return best
	}

	for i, words := range lines {
		box := enclosingBox(words)
		isCandidate := distanceToRange(p.Y, box.MinY, box.MaxY) == 0 && box.MinX < column.MaxX && column.MinX < box.MaxX
		if d := distanceToRange(p.X, box.MinX, box.MaxX); isCandidate && d < least {
			best = i
			least = d
		}
	}

	return best
}

// nearestLine returns the index of the line with the word nearest to p.
func nearestLine(lines [][]ink.Box, p ink.Point) int {
	best := -1
	least := math.Inf(1)
	for i, words := range lines {
		for _, w := range words {
			dx := distanceToRange(p.X, w.MinX, w.MaxX)
			dy := distanceToRange(p.Y, w.MinY, w.MaxY)
			if d := math.Hypot(dx, 3*dy); d < least {
				best = i
				least = d
			}
		}
	}

	return best
}

func nearestWord(words []ink.Box, x float64) int {
	best := 0
	least := math.Inf(1)
	for i, w := range words {
		if d := distanceToRange(x, w.MinX, w.MaxX); d < least {
			best = i
			least = d
		}
	}

	return best
}

func distanceToRange(x, low, high float64) float64 { return max(low-x, x-high, 0) }

// NewTextHighlight returns a stroke that highlights the given boxes, at most ink.MaxHighlightLines, in the colour of
// the highlighter.
func NewTextHighlight(settings annotations.PenSettings, target annotations.StrokeDestination, lines []ink.Box) (s ink.Stroke, err error) {
	var corners []ink.Point
	for _, box := range lines {
		corners = append(corners, ink.Point{X: box.MinX, Y: box.MinY}, ink.Point{X: box.MaxX, Y: box.MaxY})
	}

	s = ink.Stroke{
		ID:      annotations.NewStrokeID(),
		Page:    target.Page,
		Version: target.Version,
		Tool:    ink.TextHighlight,
		Colour:  settings.HighlighterColour,
	}
	if s.Ink, err = ink.Pack(corners, false); err != nil {
		return s, err
	}

	return s.Normalize()
}

// snapDistance is how near to a word, in points, the highlighter must start to snap to the text.
const snapDistance = 4

// textAt returns the text of the page, and reports whether p is on one of its words.
func (v *View) textAt(p ink.Point) (protocol.PageText, bool) {
	if v.callbacks.PageText == nil {
		return protocol.PageText{}, false
	}
	text, ok := v.callbacks.PageText()
	return text, ok && slices.ContainsFunc(slices.Concat(wordBoxes(text)...), func(w ink.Box) bool {
		return max(distanceToRange(p.X, w.MinX, w.MaxX), distanceToRange(p.Y, w.MinY, w.MaxY)) <= snapDistance
	})
}
