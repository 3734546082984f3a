package textedit

import "slices"

// cell is a rune that is or was in a buffer. A deleted rune stays as a tombstone, so the history refers to cells and needs no
// offsets. A step can therefore be undone whatever others have written since.
type cell struct {
	value rune
	// hidden counts the reasons why the rune is not in the text: deletions, and the undoing of its insertion.
	hidden int
	// base is the letter before a combining mark was typed, or nil.
	base *cell
}

// buffer is the text of one block.
type buffer struct {
	id         string
	text       string
	runes      []rune
	cells      []*cell // created by the first edit
	index      int     // on the page, or -1 if the block has been removed
	maxRunes   int
	isReadOnly bool
	isSkipped  bool // the cursor cannot be in it
	// isUnreported is set from an edit until its OnChanged. Until then the caller has an outdated text.
	isUnreported bool
}

func newCells(text []rune) []*cell {
	values := make([]cell, len(text))
	cells := make([]*cell, len(text))
	for i, r := range text {
		values[i].value = r
		cells[i] = &values[i]
	}
	return cells
}

func (b *buffer) at(offset int) Position { return Position{b.id, offset} }

func (b *buffer) end() Position { return b.at(len(b.runes)) }

// isTooLong reports whether the text must not grow from one length to another.
func (b *buffer) isTooLong(before, after int) bool {
	return b.maxRunes > 0 && after > b.maxRunes && after > before
}

// cellIndex returns the index after the cell of the rune that precedes an offset.
func (b *buffer) cellIndex(offset int) int {
	if b.cells == nil {
		b.cells = newCells(b.runes)
	}

	index := 0
	for ; offset > 0; index++ {
		if b.cells[index].hidden == 0 {
			offset--
		}
	}

	return index
}

// cellBefore returns the cell of the rune that precedes an offset, or nil at the start.
func (b *buffer) cellBefore(offset int) *cell {
	index := b.cellIndex(offset)
	if index == 0 {
		return nil
	}
	return b.cells[index-1]
}

// offsetAfter is the inverse of cellBefore. c may be hidden.
func (b *buffer) offsetAfter(c *cell) (offset int) {
	for _, other := range b.cells[:slices.Index(b.cells, c)+1] {
		if other.hidden == 0 {
			offset++
		}
	}
	return offset
}

// splice replaces a range with new cells, and returns the cells that it has hidden.
func (b *buffer) splice(from, to int, inserted []*cell) (deleted []*cell) {
	start := b.cellIndex(from)
	end := b.cellIndex(to)
	for _, c := range b.cells[start:end] {
		if c.hidden == 0 {
			c.hidden++
			deleted = append(deleted, c)
		}
	}

	b.cells = slices.Insert(b.cells, end, inserted...)
	b.rebuild()
	return deleted
}

// rebuild derives the text from the cells. It makes a new slice, because the layout keeps the old one.
func (b *buffer) rebuild() {
	b.runes = make([]rune, 0, len(b.runes)+1)
	for _, c := range b.cells {
		if c.hidden == 0 {
			b.runes = append(b.runes, c.value)
		}
	}
	b.text = string(b.runes)
}

// receive takes a text that was written elsewhere, and returns what has changed.
func (b *buffer) receive(text string) []hunk {
	runes := []rune(text)
	hunks := diff(b.runes, runes)
	if b.cells == nil {
		b.text = text
		b.runes = runes
		return hunks
	}

	for _, h := range slices.Backward(hunks) {
		b.splice(h.from, h.to, newCells(h.text))
	}

	return hunks
}
