package typeset

// block is content that has been measured but not drawn yet. Its draw function inserts page breaks where needed.
type block struct {
	height float64
	draw   func()
}

// hold stores a block without drawing it, and draws the block that was stored before. Drawing is delayed because a
// signature may follow. If the signature needs a new page, the stored block must move to that page too.
func (d *Doc) hold(height float64, draw func()) {
	d.drawHeld()
	d.held = block{height, draw}
}

// extendHeld appends content to the block that hold stored, so that both parts move to a new page together.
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

// flush draws all deferred blocks and headings. Call it before drawing at an explicit position. A deferred heading
// moves to a new page unless two lines of text fit below it.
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

// EnsureSpace starts a new page unless the deferred headings and content of the given height fit on the current page.
// It then draws the deferred headings.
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

// startSignature prepares to draw a signature block. It keeps the preceding block on one page with the signature,
// starting a new page if necessary, and adds the given space above the signature.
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
