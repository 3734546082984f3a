package textedit

import "slices"

// maxSteps is the length of the undo history.
const maxSteps = 1000

// stepKind is the latest edit of a step. It decides whether the next edit joins the step.
type stepKind int

const (
	stepOther      stepKind = iota // joins nothing
	stepLetter                     // a typed rune of a word, or punctuation
	stepSpace                      // a typed space or line break, which ends a word
	stepCorrection                 // Backspace in a word; an input method may type its letters again
	stepErase                      // any other Backspace or Delete
)

// change is an edit of one block or, if block is nil, a step that the caller has recorded.
type change struct {
	block             *buffer
	inserted, deleted []*cell
	isUndone          bool
	undo, redo        func()
}

// bookmark is a position that follows its rune through all edits.
type bookmark struct {
	block *buffer
	after *cell
}

// step is what one Undo takes back.
type step struct {
	kind    stepKind
	changes []*change
	// The selection before the step, and the cursor after it.
	anchor, cursor, end bookmark
	// word is the step with the beginning of the word that this step corrects, or nil.
	word *step
}

type history struct {
	done, undone []*step
	open         *step // the last of done, if typing may continue it
	current      *step // collects the changes while depth > 0
	depth        int
	isReplaying  bool
}

func (d *document) bookmarkAt(p Position) bookmark {
	b := d.find(p.Block)
	if b == nil {
		return bookmark{}
	}
	return bookmark{b, b.cellBefore(p.Offset)}
}

// beginStep returns the step that takes the changes until the matching endStep. Calls may be nested.
func (d *document) beginStep(kind stepKind) *step {
	h := &d.history
	h.depth++
	if h.depth > 1 {
		return h.current
	}

	open := h.open
	h.current = h.resume(kind)
	if h.current == nil {
		h.current = &step{anchor: d.bookmarkAt(d.anchor), cursor: d.bookmarkAt(d.cursor)}
		if kind == stepCorrection && open != nil && open.kind == stepLetter {
			h.current.word = open
		}
	}

	h.current.kind = kind
	h.open = h.current // until a callback moves the cursor
	return h.current
}

// resume removes the open step from the history and returns it, if an edit of a kind continues it. Otherwise it returns nil.
func (h *history) resume(kind stepKind) *step {
	s := h.open
	if s == nil || !continues(s.kind, kind) {
		return nil
	}

	h.done = h.done[:len(h.done)-1]
	word := s.word
	if kind != stepCorrection {
		s.word = nil
	}
	if word == nil || kind != stepLetter {
		return s
	}

	h.done = h.done[:len(h.done)-1]
	word.changes = append(word.changes, s.changes...)
	return word
}

func continues(previous, next stepKind) bool {
	switch next {
	case stepLetter:
		return previous == stepLetter || previous == stepCorrection
	case stepSpace:
		return previous == stepLetter || previous == stepSpace
	case stepCorrection, stepErase:
		return previous == stepCorrection || previous == stepErase
	default:
		return false
	}
}

func (d *document) endStep() {
	h := &d.history
	h.depth--
	if h.depth > 0 {
		return
	}

	s := h.current
	h.current = nil
	if len(s.changes) == 0 || h.isReplaying {
		h.open = nil
		return
	}

	s.end = d.bookmarkAt(d.cursor)
	h.done = append(h.done, s)
	h.done = h.done[max(len(h.done)-maxSteps, 0):]
	h.undone = nil
}

func (d *document) group(f func()) {
	d.beginStep(stepOther)
	defer d.endStep()

	f()
}

func (d *document) record(undo, redo func()) {
	s := d.beginStep(stepOther)
	s.kind = stepOther
	s.changes = append(s.changes, &change{undo: undo, redo: redo})
	d.endStep()
}

func (d *document) undo() { d.replay(&d.history.done, &d.history.undone, true) }

func (d *document) redo() { d.replay(&d.history.undone, &d.history.done, false) }

// replay moves steps from one stack to the other until one has an effect. A step has none if others have removed its text.
func (d *document) replay(from, to *[]*step, isUndo bool) {
	h := &d.history
	if h.depth > 0 || h.isReplaying {
		return
	}

	h.open = nil
	h.isReplaying = true
	defer func() { h.isReplaying = false }()

	for len(*from) > 0 {
		s := (*from)[len(*from)-1]
		hasEffect, isRefused := d.applyStep(s, isUndo)
		if isRefused {
			return
		}

		*from = (*from)[:len(*from)-1]
		*to = append(*to, s)
		if hasEffect {
			return
		}
	}
}

// applyStep undoes or redoes a step. It refuses a step of text alone that would exceed a limit.
func (d *document) applyStep(s *step, isUndo bool) (hasEffect, isRefused bool) {
	changes := slices.Clone(s.changes)
	if isUndo {
		slices.Reverse(changes)
	}

	if slices.ContainsFunc(changes, func(c *change) bool { return c.block == nil }) {
		d.applyRecorded(s, changes, isUndo)
		return true, false
	}

	changes = slices.DeleteFunc(changes, func(c *change) bool { return c.block.index < 0 || c.block.isReadOnly })
	before := map[*buffer][]rune{}
	for _, c := range changes {
		before[c.block] = c.block.runes
	}

	setUndone(changes, isUndo)
	for _, c := range changes {
		if c.block.isTooLong(len(before[c.block]), len(c.block.runes)) {
			setUndone(changes, !isUndo)
			d.onTooLong(c.block.id)
			return false, true
		}
	}

	for _, c := range changes {
		if !slices.Equal(before[c.block], c.block.runes) {
			hasEffect = true
			d.markChanged(c.block)
		}
	}

	if hasEffect {
		d.restoreSelection(s, isUndo)
		d.report()
	}

	return hasEffect, false
}

// applyRecorded replays a step that contains functions of the caller, who learns of each text before the next function runs. It
// also edits blocks that are not on the page, because the caller may call SetBlocks only later.
func (d *document) applyRecorded(s *step, changes []*change, isUndo bool) {
	hasText := false
	for _, c := range changes {
		switch {
		case c.block == nil && isUndo:
			c.undo()
		case c.block == nil:
			c.redo()
		case !c.block.isReadOnly:
			hasText = true
			setUndone([]*change{c}, isUndo)
			d.selectRange(d.anchor, d.cursor)
			d.markChanged(c.block)
			d.report()
		}
	}

	if hasText {
		d.restoreSelection(s, isUndo)
	}
}

func setUndone(changes []*change, isUndone bool) {
	by := -1
	if isUndone {
		by = 1
	}

	for _, c := range changes {
		if c.isUndone == isUndone {
			continue
		}

		c.isUndone = isUndone
		for _, inserted := range c.inserted {
			inserted.hidden += by
		}
		for _, deleted := range c.deleted {
			deleted.hidden -= by
		}
		c.block.rebuild()
	}
}

func (d *document) restoreSelection(s *step, isUndo bool) {
	anchor, cursor := s.end, s.end
	if isUndo {
		anchor = s.anchor
		cursor = s.cursor
	}

	d.selectRange(d.positionOf(anchor), d.positionOf(cursor))
}

// positionOf returns where a bookmark is now, or the cursor if its block has gone.
func (d *document) positionOf(m bookmark) Position {
	if m.block == nil || m.block.index < 0 {
		return d.cursor
	}
	return m.block.at(m.block.offsetAfter(m.after))
}
