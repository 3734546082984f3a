package textedit

import (
	"sort"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/render"
)

// textStyle is all that the wrapping of a text depends on, apart from its content.
type textStyle struct {
	font       render.Font
	width      float32
	lineHeight float32
	chipGap    float32
}

// chipSlot is the room for the chip of a mark.
type chipSlot struct {
	mark   int // index in Block.Marks
	offset int
	size   fyne.Size
}

// placedChip is a chip in a line.
type placedChip struct {
	chipSlot
	x float32
}

// run is a part of a line that no chip interrupts.
type run struct {
	from, to int
	x        float32
}

// line is one row of a wrapped text. Its range includes the spaces at its end, but no "\n". It has at least one run.
type line struct {
	from, to  int
	y, height float32 // y is relative to the top of the text
	runs      []run
	chips     []placedChip
}

// wrappedText is a text that has been broken into at least one line.
type wrappedText struct {
	textStyle
	text  string
	runes []rune
	slots []chipSlot
	lines []line
}

// wrapText breaks a text after spaces, and inside words that are wider than a line. slots are sorted.
func wrapText(b *buffer, slots []chipSlot, style textStyle) *wrappedText {
	t := &wrappedText{textStyle: style, text: b.text, runes: b.runes, slots: slots}
	t.startLine(0)

	space := style.font.Measure(" ").Width
	x := float32(0)
	for at := 0; at < len(t.runes) || len(slots) > 0; {
		limit := len(t.runes)
		if len(slots) > 0 {
			limit = slots[0].offset
		}

		switch {
		case at >= limit:
			x = t.addChip(slots[0], x)
			slots = slots[1:]
			continue
		case t.runes[at] == '\n':
			at++
			t.startLine(at)
			x = 0
		case t.runes[at] == ' ':
			at++
			x += space
		default:
			at, x = t.addWord(at, limit, x)
		}

		last := t.lastLine()
		last.to = at
		last.runs[len(last.runs)-1].to = at
	}

	return t
}

func (t *wrappedText) lastLine() *line { return &t.lines[len(t.lines)-1] }

func (t *wrappedText) height() float32 {
	if len(t.lines) == 0 {
		return 0
	}
	return t.lastLine().y + t.lastLine().height
}

func (t *wrappedText) startLine(at int) {
	t.lines = append(t.lines, line{from: at, to: at, y: t.height(), height: t.lineHeight, runs: []run{{from: at, to: at}}})
}

func (t *wrappedText) measure(from, to int) float32 {
	if from >= to {
		return 0
	}
	return t.font.Measure(string(t.runes[from:to])).Width
}

// addWord makes room for the word at an offset, or for as much of it as fits in a line. It returns the offset and x after that.
func (t *wrappedText) addWord(at, limit int, x float32) (end int, endX float32) {
	const maxRunesPerLine = 400 // bounds the cost of measuring a pasted text without spaces
	limit = min(limit, at+maxRunesPerLine)
	end = at
	for end < limit && t.runes[end] != ' ' && t.runes[end] != '\n' {
		end++
	}

	width := t.measure(at, end)
	if x > 0 && x+width > t.width {
		t.startLine(at)
		x = 0
	}

	if width > t.width {
		end = at + max(sort.Search(end-at, func(n int) bool { return t.measure(at, at+n+1) > t.width }), 1)
		width = t.width
	}

	return end, x + width
}

// addChip places a chip at the end of the last line or on a new one, and returns the x after it.
func (t *wrappedText) addChip(slot chipSlot, x float32) float32 {
	last := t.lastLine()
	if x > 0 {
		tail := last.runs[len(last.runs)-1]
		x = tail.x + t.measure(tail.from, tail.to) + t.chipGap
	}

	if x > 0 && x+slot.size.Width > t.width {
		t.startLine(slot.offset)
		last = t.lastLine()
		last.runs = nil
		x = 0
	}

	last.chips = append(last.chips, placedChip{slot, x})
	last.height = max(last.height, slot.size.Height+t.chipGap)
	x += slot.size.Width + t.chipGap
	last.runs = append(last.runs, run{slot.offset, slot.offset, x})
	return x
}

// lineOf returns the index of the line that shows the cursor at an offset. Where a line wraps, that is the later line, unless it
// begins with a chip.
func (t *wrappedText) lineOf(offset int) int {
	n := max(sort.Search(len(t.lines), func(i int) bool { return t.lines[i].from > offset })-1, 0)
	for n > 0 && t.lines[n-1].to == offset && t.lines[n].runs[0].x > 0 {
		n--
	}
	return n
}

// lineAt returns the index of the line that is closest to y.
func (t *wrappedText) lineAt(y float32) int {
	return max(sort.Search(len(t.lines), func(i int) bool { return t.lines[i].y > y })-1, 0)
}

// xOf returns the x of an offset in a line. Spaces that hang over the right edge are at that edge.
func (t *wrappedText) xOf(l line, offset int) float32 {
	for _, r := range l.runs {
		if offset <= r.to {
			return min(r.x+t.measure(r.from, offset), t.width)
		}
	}
	return t.width
}

// offsetAt returns the offset in a line that is closest to x.
func (t *wrappedText) offsetAt(l line, x float32) int {
	r := l.runs[0]
	for _, other := range l.runs {
		if other.x <= x {
			r = other
		}
	}

	return r.from + sort.Search(r.to-r.from, func(n int) bool {
		middle := (t.measure(r.from, r.from+n) + t.measure(r.from, r.from+n+1)) / 2
		return r.x+middle > x
	})
}
