package readerscreen

import (
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/reader/pageview"
)

const projectedPageHeightFraction = reader.ProjectorViewportHeight

// sendViewport sends the presenter's viewport to the followers and the projector.
func (r *Page) sendViewport() {
	if !r.controlsProjector() {
		return
	}

	top, height := r.projectorViewport()
	if p := r.annotator.view.Paper(); p.BlankPages > 0 && height != projectedPageHeightFraction && top > 0 &&
		r.pageView.ToViewPosition(0, float32(p.Height)).Y < r.pageView.Size().Height {
		return // the presenter has scrolled to a private blank page
	}

	r.Reader.ShareViewport(r.meetingID, top, height)
	r.updateHighlights()
	if height == projectedPageHeightFraction && !r.projectorHintShown && !r.isTinyWindow { // on tiny screens only the panel shows the hint
		r.projectorHintShown = true
		r.Shell.ShowToast(i18n.T("presenter.wall_help"))
	}
}

// controlsProjector reports whether the page area that this user views is shared with the projector and the other
// participants.
func (r *Page) controlsProjector() bool {
	return r.readerView.CanTurnPageForAll && r.doc != nil && !r.reflow.isShowing() && !r.isViewportPrivate
}

// projectorViewport returns the part of the page that the projector should show, as fractions of the page height. On a
// portrait page, this part starts where the presenter is reading. It never extends beyond the area that is visible on
// the presenter's screen.
func (r *Page) projectorViewport() (top, height float64) {
	w, h := r.doc.PageSize(r.readerView.Page)
	part := r.pageView.VisibleRect()
	from := float64(min(max(part.Y/h, 0), 1))
	to := float64(min(max((part.Y+part.H)/h, 0), 1))
	if w >= h || to-from <= projectedPageHeightFraction {
		return from, to - from
	}
	return min(max(r.presenterScrollFraction, from), to-projectedPageHeightFraction), projectedPageHeightFraction
}

// handleTapAt handles taps on notes and links, and moves the projected region when the presenter taps outside it. It returns
// false for other taps.
func (r *Page) handleTapAt(x, y float32) bool {
	r.noteTouch()
	if !r.readerView.IsReadOnly && r.annotator.handleTap(float64(x), float64(y)) || r.textLayer.handleTap(x, y) {
		return true
	}
	if !r.controlsProjector() {
		return false
	}

	_, h := r.doc.PageSize(r.readerView.Page)
	top, height := r.projectorViewport()

	at := float64(y / h)
	if height != projectedPageHeightFraction || at >= top && at <= top+height {
		return false
	}

	r.presenterScrollFraction = min(max(at-projectedPageHeightFraction/4, 0), 1-projectedPageHeightFraction)
	r.sendViewport()
	return true
}

// projectedAreaHighlight returns the margin marker that shows the presenter the projected region. It is hidden
// while a finger writes.
func (r *Page) projectedAreaHighlight(page int) []pageview.Highlight {
	if !r.controlsProjector() || page != r.readerView.Page || r.annotator.view.FingerWrites() {
		return nil
	}

	_, h := r.doc.PageSize(page)
	top, height := r.projectorViewport()
	if height != projectedPageHeightFraction {
		return nil
	}

	return []pageview.Highlight{{Rect: pageview.PageRect{X: 6, Y: float32(top) * h, W: 1, H: float32(height) * h}, DrawAsMarginLine: true}}
}
