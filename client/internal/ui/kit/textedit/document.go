package textedit

import (
	"cmp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"
)

// document is the editing model: the texts, the selection and the history. It knows nothing about layout or input devices.
type document struct {
	blocks []*buffer
	// byID also keeps the removed blocks that were edited, because undoing a recorded step may bring them back.
	byID           map[string]*buffer
	anchor, cursor Position // the fixed and the moving end of the selection
	history        history
	unreported     []*buffer
	// ignoredRunes counts the invisible runes that were just typed. Input methods send one and then delete it.
	ignoredRunes int

	onChanged func(block, text string)
	onEmptied func(blocks []string)
	onTooLong func(block string)
}

func newDocument() *document {
	return &document{
		byID:      map[string]*buffer{},
		onChanged: func(string, string) {},
		onEmptied: func([]string) {},
		onTooLong: func(string) {},
	}
}

// find returns a block of the page, or nil.
func (d *document) find(id string) *buffer {
	if b := d.byID[id]; b != nil && b.index >= 0 {
		return b
	}
	return nil
}

func (d *document) setBlocks(blocks []Block) {
	previous := d.blocks
	for _, b := range previous {
		b.index = -1
	}

	d.blocks = make([]*buffer, len(blocks))
	for i, block := range blocks {
		b := d.byID[block.ID]
		if b == nil {
			b = &buffer{id: block.ID, text: norm.NFC.String(block.Text)}
			b.runes = []rune(b.text)
			d.byID[b.id] = b
		} else if b.text != block.Text && !b.isUnreported {
			d.receive(b, norm.NFC.String(block.Text))
		}

		b.index = i
		b.maxRunes = block.MaxRunes
		b.isReadOnly = block.IsReadOnly
		b.isSkipped = block.IsReadOnly && b.text == "" && block.Placeholder == ""
		d.blocks[i] = b
	}

	if !d.canHold(d.cursor) {
		d.moveTo(d.nearest(previous, d.cursor.Block), false)
	}
	if !d.canHold(d.anchor) {
		d.anchor = d.cursor
	}

	for _, b := range previous {
		if b.index < 0 && b.cells == nil {
			delete(d.byID, b.id)
		}
	}
}

func (d *document) receive(b *buffer, text string) {
	hunks := b.receive(text)
	for _, p := range []*Position{&d.anchor, &d.cursor} {
		if p.Block == b.id {
			p.Offset = mapOffset(hunks, p.Offset)
		}
	}
}

// canHold reports whether the cursor may be in the block of p.
func (d *document) canHold(p Position) bool {
	b := d.find(p.Block)
	return b != nil && !b.isSkipped
}

// nearest returns the place for a cursor whose block has gone from the previous page. A cursor that was nowhere stays there.
func (d *document) nearest(previous []*buffer, id string) Position {
	was := slices.IndexFunc(previous, func(b *buffer) bool { return b.id == id })
	if was < 0 {
		return Position{}
	}

	for distance := 1; distance < len(previous); distance++ {
		if i := was - distance; i >= 0 && d.canHold(previous[i].end()) {
			return previous[i].end()
		}
		if i := was + distance; i < len(previous) && d.canHold(previous[i].at(0)) {
			return previous[i].at(0)
		}
	}

	return d.start()
}

// neighbour returns the next block after an index in a direction (1 or -1) that can hold the cursor, or nil.
func (d *document) neighbour(index, direction int) *buffer {
	for i := index + direction; i >= 0 && i < len(d.blocks); i += direction {
		if !d.blocks[i].isSkipped {
			return d.blocks[i]
		}
	}
	return nil
}

func (d *document) start() Position {
	if b := d.neighbour(-1, 1); b != nil {
		return b.at(0)
	}
	return Position{}
}

func (d *document) end() Position {
	if b := d.neighbour(len(d.blocks), -1); b != nil {
		return b.end()
	}
	return Position{}
}

// editableEnd returns the end of the last editable block, or of the page if it has none.
func (d *document) editableEnd() Position {
	for _, b := range slices.Backward(d.blocks) {
		if !b.isReadOnly {
			return b.end()
		}
	}
	return d.end()
}

// clamp returns the closest place to p where the cursor may be, or nowhere if its block is unknown.
func (d *document) clamp(p Position) Position {
	b := d.find(p.Block)
	if b == nil {
		return Position{}
	}
	if !b.isSkipped {
		return b.at(min(max(p.Offset, 0), len(b.runes)))
	}
	if next := d.neighbour(b.index, 1); next != nil {
		return next.at(0)
	}

	return d.end()
}

// ordered returns two valid positions in page order.
func (d *document) ordered(a, b Position) (from, to Position) {
	if a == b || cmp.Or(d.byID[a.Block].index-d.byID[b.Block].index, a.Offset-b.Offset) < 0 {
		return a, b
	}
	return b, a
}

func (d *document) selection() (from, to Position) { return d.ordered(d.anchor, d.cursor) }

func (d *document) hasSelection() bool { return d.anchor != d.cursor }

// moveTo moves the cursor, which ends the word that is being typed. extends keeps the other end of the selection.
func (d *document) moveTo(p Position, extends bool) {
	d.cursor = d.clamp(p)
	if !extends || !d.canHold(d.anchor) || !d.canHold(d.cursor) {
		d.anchor = d.cursor
	}

	d.history.open = nil
	d.ignoredRunes = 0
}

func (d *document) selectRange(from, to Position) {
	d.moveTo(from, false)
	d.moveTo(to, true)
}

// beside returns the position one rune or one word from p in a direction (1 or -1), which may be in another block.
func (d *document) beside(p Position, direction int, byWord bool) Position {
	b := d.find(p.Block)
	offset := p.Offset + direction
	if offset >= 0 && offset <= len(b.runes) {
		if byWord && direction > 0 {
			offset = nextWord(b.runes, p.Offset)
		} else if byWord {
			offset = previousWord(b.runes, p.Offset)
		}
		return b.at(offset)
	}

	next := d.neighbour(b.index, direction)
	switch {
	case next == nil:
		return p
	case direction > 0:
		return next.at(0)
	}

	return next.end()
}

// span is the part of a range that lies in one block.
type span struct {
	block    *buffer
	from, to int
}

// spans splits an ordered range by blocks.
func (d *document) spans(from, to Position) (out []span) {
	first := d.find(from.Block)
	last := d.find(to.Block)
	if first == nil || last == nil {
		return nil
	}

	for _, b := range d.blocks[first.index : last.index+1] {
		if !b.isSkipped {
			out = append(out, span{b, 0, len(b.runes)})
		}
	}

	out[0].from = from.Offset
	out[len(out)-1].to = to.Offset
	return out
}

// selectedText returns the selection, with "\n" between blocks.
func (d *document) selectedText() string {
	var parts []string
	for _, s := range d.spans(d.selection()) {
		parts = append(parts, string(s.block.runes[s.from:s.to]))
	}
	return strings.Join(parts, "\n")
}

// editableSpans is like spans, without the read-only blocks.
func (d *document) editableSpans(from, to Position) []span {
	return slices.DeleteFunc(d.spans(from, to), func(s span) bool { return s.block.isReadOnly })
}

// replace deletes an ordered range from its editable blocks, and inserts cells into the first of them.
func (d *document) replace(from, to Position, inserted []*cell, kind stepKind) {
	spans := d.editableSpans(from, to)
	if len(spans) == 0 || (from == to && len(inserted) == 0) {
		return
	}

	first := spans[0]
	length := len(first.block.runes)
	if first.block.isTooLong(length, length-(first.to-first.from)+len(inserted)) {
		d.onTooLong(first.block.id)
		return
	}

	current := d.beginStep(kind)
	defer d.endStep()

	cursor := first.block.at(first.from + len(inserted))
	var emptied []string
	for _, s := range spans {
		if s.block.id != from.Block && s.to == len(s.block.runes) && len(inserted) == 0 {
			emptied = append(emptied, s.block.id)
		}

		if s.from < s.to || len(inserted) > 0 {
			deleted := s.block.splice(s.from, s.to, inserted)
			current.changes = append(current.changes, &change{block: s.block, inserted: inserted, deleted: deleted})
			d.markChanged(s.block)
		}
		inserted = nil
	}

	d.cursor = cursor
	d.anchor = cursor
	d.report()
	if len(emptied) > 0 {
		d.onEmptied(emptied)
	}
}

// insert replaces the selection, as one step of the history.
func (d *document) insert(text string) {
	from, to := d.selection()
	d.ignoredRunes = 0
	d.replace(from, to, newCells([]rune(cleanText(text))), stepOther)
}

// typeRune inserts a typed rune. A combining mark is composed with the letter before it.
func (d *document) typeRune(typed rune) {
	r := cleanRune(typed)
	if r < 0 || typed == '\u202F' { // some input methods use the narrow no-break space as their invisible rune
		d.ignoredRunes++
		return
	}

	d.ignoredRunes = 0
	from, to := d.selection()
	inserted := newCells([]rune(norm.NFC.String(string(r))))
	if b := d.find(from.Block); b != nil && from == to && from.Offset > 0 {
		letter := b.cellBefore(from.Offset)
		composed := []rune(norm.NFC.String(string([]rune{letter.value, r})))
		if len(composed) == 1 {
			from.Offset--
			inserted = []*cell{{value: composed[0], base: letter}}
		}
	}

	kind := stepLetter
	if r == ' ' || r == '\n' {
		kind = stepSpace
	}

	d.replace(from, to, inserted, kind)
}

// erase deletes the selection, or else a rune or a word in a direction (1 or -1). It reports false at the edge of a block.
func (d *document) erase(direction int, byWord bool) bool {
	if d.ignoredRunes > 0 && direction < 0 {
		d.ignoredRunes--
		return true
	}
	if d.hasSelection() {
		d.insert("")
		return true
	}

	other := d.beside(d.cursor, direction, byWord)
	if other == d.cursor || other.Block != d.cursor.Block {
		return false
	}

	from, to := d.ordered(other, d.cursor)
	erased := d.find(to.Block).cellBefore(to.Offset)
	switch {
	case byWord:
		d.replace(from, to, nil, stepOther)
	case direction > 0 || !isWordRune(erased.value):
		d.replace(from, to, nil, stepErase)
	case erased.base != nil: // an input method that sends marks separately also deletes them separately
		d.replace(from, to, []*cell{{value: erased.base.value, base: erased.base.base}}, stepCorrection)
	default:
		d.replace(from, to, nil, stepCorrection)
	}

	return true
}

func (d *document) markChanged(b *buffer) {
	if !b.isUnreported {
		b.isUnreported = true
		d.unreported = append(d.unreported, b)
	}
}

// report calls onChanged for the edited blocks. The callback may use the document.
func (d *document) report() {
	for len(d.unreported) > 0 {
		b := d.unreported[0]
		d.unreported = d.unreported[1:]
		b.isUnreported = false
		d.onChanged(b.id, b.text)
	}
}
