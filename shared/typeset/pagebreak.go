package typeset

// block is content that has been measured but not drawn. draw makes its own page breaks.
type block struct {
	height float64
	draw   func()
}

// hold defers a block until the next call, which may be a signature that takes the block along to a new page.
func (d *Doc) hold(height float64, draw func()) {
	d.drawHeld()
	d.held = block{height, draw}
}

// extendHeld appends to the held block, so that both move together.
func (d *Doc) extendHeld(height float64, draw func()) {
	first := d.held.draw
	d.held = block{d.held.height + height, func() {
		if first != nil {
			first()
		}
		draw()
	}}
}

func (d *Doc) drawHeld() {
	for d.held.draw != nil { // drawing may hold another block
		draw := d.held.draw
		d.held = block{}
		draw()
	}
}

// flush draws everything that was deferred, before the caller draws at a position of its own. Headings get space for
// two lines after them.
func (d *Doc) flush() {
	d.drawHeld()
	if len(d.pendingHeadings) > 0 {
		d.EnsureSpace(2 * LineHeight(d.opt.BodySize))
	}
}

// KeepWithNext keeps the paragraph just written, or the end of a long one, on the same page as what follows.
func (d *Doc) KeepWithNext() {
	if d.held.draw != nil {
		d.pendingHeadings, d.held = append(d.pendingHeadings, d.held), block{}
	}
}

// EnsureSpace starts a new page unless height and any pending headings fit on this one, and then draws those headings.
func (d *Doc) EnsureSpace(height float64) {
	d.drawHeld()
	waiting, total := d.pendingHeadings, height
	d.pendingHeadings = nil
	for _, h := range waiting {
		total += h.height
	}
	if d.RemainingHeight() < total {
		d.NewPage()
	}
	for _, h := range waiting {
		h.draw()
		d.drawHeld()
	}
	const roundingError = 0.01
	if len(waiting) > 0 && d.RemainingHeight() < height-roundingError { // together they are taller than a page
		d.NewPage()
	}
}

// startSignature makes room for a signature block on the same page as the block before it, and adds space above it.
func (d *Doc) startSignature(space, height float64) {
	d.KeepWithNext()
	d.EnsureSpace(space + height)
	d.y += space
}

// Space adds vertical space.
func (d *Doc) Space(height float64) {
	d.extendHeld(height, func() {
		d.flush()
		d.y += height
	})
}
