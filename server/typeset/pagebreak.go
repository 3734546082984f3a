package typeset

// measuredBlock is content that has been measured but not drawn yet. Its draw function inserts page breaks where
// needed.
type measuredBlock struct {
	height float64
	draw   func()
}

// deferBlock stores a block without drawing it, and draws the block that was stored before. Drawing is delayed because
// a signature may follow. If the signature needs a new page, the stored block must move to that page too.
func (d *Doc) deferBlock(height float64, draw func()) {
	d.drawDeferredBlock()
	d.deferredBlock = measuredBlock{height, draw}
}

// extendDeferredBlock appends content to the block that hold stored, so that both parts move to a new page together.
func (d *Doc) extendDeferredBlock(height float64, draw func()) {
	first := d.deferredBlock.draw
	d.deferredBlock = measuredBlock{d.deferredBlock.height + height, func() {
		if first != nil {
			first()
		}
		draw()
	}}
}

func (d *Doc) drawDeferredBlock() {
	for d.deferredBlock.draw != nil { // drawing may hold another block
		draw := d.deferredBlock.draw
		d.deferredBlock = measuredBlock{}
		draw()
	}
}

// drawDeferredContent draws all deferred blocks and headings. Call it before drawing at an explicit position. A
// deferred heading moves to a new page unless two lines of text fit below it.
func (d *Doc) drawDeferredContent() {
	d.drawDeferredBlock()
	if len(d.pendingHeadings) > 0 {
		d.EnsureSpace(2 * LineHeight(d.opt.BodySize))
	}
}

// KeepWithNext keeps the paragraph just written, or the end of a long one, on the same page as what follows.
func (d *Doc) KeepWithNext() {
	if d.deferredBlock.draw != nil {
		d.pendingHeadings = append(d.pendingHeadings, d.deferredBlock)
		d.deferredBlock = measuredBlock{}
	}
}

// EnsureSpace starts a new page unless the deferred headings and content of the given height fit on the current page.
// It then draws the deferred headings.
func (d *Doc) EnsureSpace(height float64) {
	d.drawDeferredBlock()
	waiting := d.pendingHeadings
	total := height
	d.pendingHeadings = nil

	for _, h := range waiting {
		total += h.height
	}

	if d.RemainingHeight() < total {
		d.NewPage()
	}

	for _, h := range waiting {
		h.draw()
		d.drawDeferredBlock()
	}

	const roundingError = 0.01
	if len(waiting) > 0 && d.RemainingHeight() < height-roundingError { // together they are taller than a page
		d.NewPage()
	}
}

// startSignature prepares to draw a signature block. It keeps the preceding block on one page with the signature,
// starting a new page if necessary, and adds the given space above the signature.
func (d *Doc) startSignature(space, height float64) {
	const maxKeptHeight = 140 // millimetres; a longer list of recipients may continue on the next page
	d.KeepWithNext()
	page := d.pdf.PageNo()
	d.EnsureSpace(space + min(height, maxKeptHeight))
	d.signatureMoved = d.pdf.PageNo() > page
	d.y += space
}

// SignatureMoved reports whether the last signature block needed a new page.
func (d *Doc) SignatureMoved() bool { return d.signatureMoved }

// AddVerticalSpace adds vertical space.
func (d *Doc) AddVerticalSpace(height float64) {
	d.extendDeferredBlock(height, func() {
		d.drawDeferredContent()
		d.y += height
	})
}
