package pageview

import (
	"cmp"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// pageNavigator moves through the document in response to gestures, the mouse wheel and keys.
type pageNavigator struct {
	// OnPageTurn is called to request a turn to the given page. That page always exists and is never the current page.
	OnPageTurn func(page int)
	// OnViewportMoved is called when the user has changed the visible area. It is not called when the program changes
	// the area through a method.
	OnViewportMoved func(visible PageRect)

	pages    *pageArrangement
	viewport *viewport
	images   *pageImages // a double tap finds the text column in the preview

	drag                dragState
	isPinching          bool
	inertiaAnimation    *fyne.Animation
	wheelOverscroll     float32   // wheel distance past the page's edge
	lastWheelPageTurnAt time.Time // when the wheel last turned the page
	lastScrolledToPage  int       // page requested by scrolling
}

func newPageNavigator(pages *pageArrangement, viewport *viewport, images *pageImages) pageNavigator {
	return pageNavigator{pages: pages, viewport: viewport, images: images}
}

// release ends what the user has started in the current document.
func (n *pageNavigator) release() {
	n.stopInertialScroll()
	n.lastScrolledToPage = 0
}

// onPageTurned must be called when another page has become the current one.
func (n *pageNavigator) onPageTurned() {
	n.wheelOverscroll = 0
	n.lastScrolledToPage = 0
}

// keepsPosition reports whether a turn to page should leave the pages where they are on the screen. In the continuous
// layout that is so only if the user has reached the page by scrolling or drawing.
func (n *pageNavigator) keepsPosition(page int) bool {
	return n.pages.Layout() != Continuous || page == n.lastScrolledToPage
}

// requestPage calls OnPageTurn if the page exists and is not the current one.
func (n *pageNavigator) requestPage(page int) {
	if n.OnPageTurn != nil && page != n.pages.Page() && n.pages.hasPage(page) {
		n.OnPageTurn(page)
	}
}

// requestStep requests the page that is one step forward or back.
func (n *pageNavigator) requestStep(step int) { n.requestPage(n.pages.PageNumberAfterStep(step)) }

// requestPageInPlace requests a turn to an adjacent page that does not move it. It returns false if the view's owner has refused.
func (n *pageNavigator) requestPageInPlace(page int) bool {
	n.lastScrolledToPage = page
	n.requestPage(page)
	return n.pages.Page() == page
}

func (n *pageNavigator) onUserPannedOrZoomed() {
	n.viewport.commit(false)
	n.updateCurrentPageAfterScroll()
	if n.OnViewportMoved != nil {
		n.OnViewportMoved(n.viewport.VisibleRect())
	}
}

// updateCurrentPageAfterScroll keeps the current page up to date while the user scrolls in the continuous layout. It
// requests a turn to the page that is now at the reading position.
func (n *pageNavigator) updateCurrentPageAfterScroll() {
	if n.pages.Layout() != Continuous || !n.pages.hasSource() || !n.viewport.valid() || n.OnPageTurn == nil {
		return
	}

	page := n.pages.pageAtReadingPosition(n.viewport.geometry())
	if page != n.pages.Page() && page != n.lastScrolledToPage {
		n.lastScrolledToPage = page
		n.OnPageTurn(page)
	}
}

// renderPause is how long the view must be unchanged before it is rendered again. Until then the GPU scales what is drawn. A pinch
// waits longer, because a slow device needs more than the usual pause for one of its frames.
func (n *pageNavigator) renderPause() time.Duration {
	if n.isPinching {
		return 800 * time.Millisecond
	}
	return 120 * time.Millisecond
}

func (n *pageNavigator) handleGesture(g pointer.Gesture) {
	n.isPinching = g.Kind == pointer.Pinch
	switch g.Kind {
	case pointer.DoubleTap:
		n.viewport.toggleZoom(n.images.preview(n.pages.Page()), g.X, g.Y)
		n.onUserPannedOrZoomed()
		n.viewport.commit(true)
	case pointer.Pan:
		n.continuePan(g)
	case pointer.PanEnd:
		n.endPan(g)
	case pointer.Pinch:
		n.viewport.zoomAt(g.Scale, g.X, g.Y)
		n.viewport.pan(g.DX, g.DY)
		n.onUserPannedOrZoomed()
	case pointer.PinchEnd:
		n.drag.hasScrolled = true // the remaining finger continues as a drag
		n.viewport.snapToFit()
		n.viewport.commit(true)
	}
}

// overscrollDistanceForPageTurn is how far the user must drag past the top or bottom edge to turn the page.
const overscrollDistanceForPageTurn = 48

// dragState is the progress of a one-finger drag. A drag either scrolls or turns the page, never both.
type dragState struct {
	dx, dy      float32
	hasScrolled bool
}

func (n *pageNavigator) continuePan(g pointer.Gesture) {
	d := &n.drag
	d.dx += g.DX
	d.dy += g.DY
	if !d.hasScrolled && n.viewport.fitsHorizontally() && d.dx*d.dx > d.dy*d.dy {
		return // a swipe, which is never exactly level
	}

	if x, y := n.viewport.pan(g.DX, g.DY); x*x+y*y > 0.01 {
		d.hasScrolled = true
		n.onUserPannedOrZoomed()
	}
}

// endPan turns the page after a swipe, or a drag past the top or bottom edge, that has not scrolled. Otherwise it starts
// inertial scrolling.
func (n *pageNavigator) endPan(g pointer.Gesture) {
	d := n.drag
	distance := float32(0)
	n.drag = dragState{}

	switch {
	case d.hasScrolled || !g.IsLifted: // not a page turn
	case g.SwipeDirection != pointer.NoSwipe && n.viewport.fitsHorizontally():
		distance = d.dx
	case n.pages.Layout() != Continuous && max(d.dy, -d.dy) > max(theme.Scaled(overscrollDistanceForPageTurn), d.dx, -d.dx):
		distance = d.dy
	}

	if distance == 0 {
		n.startInertialScroll(g.VX, g.VY)
		return
	}

	n.requestStep(cmp.Compare(0, distance))
}

// startInertialScroll starts inertial scrolling, for about 0.2 s or, in the continuous layout, 0.9 s.
func (n *pageNavigator) startInertialScroll(vx, vy float32) {
	const minimum = 150 // canvas units per second
	if vx*vx+vy*vy < minimum*minimum || theme.ReduceMotion() {
		n.viewport.commit(true)
		return
	}

	seconds := float32(0.19)
	if n.pages.Layout() == Continuous {
		seconds = 0.9
	}

	dx, dy := vx*seconds/2, vy*seconds/2
	gone := float32(0)
	n.inertiaAnimation = fyne.NewAnimation(time.Duration(float64(seconds)*float64(time.Second)), func(at float32) {
		step := at - gone
		gone = at
		n.viewport.pan(dx*step, dy*step)
		n.onUserPannedOrZoomed()
	})

	n.inertiaAnimation.Curve = fyne.AnimationEaseOut
	n.inertiaAnimation.Start()
}

func (n *pageNavigator) stopInertialScroll() {
	if n.inertiaAnimation != nil {
		n.inertiaAnimation.Stop()
		n.inertiaAnimation = nil
	}
}

// Scrolled implements fyne.Scrollable. With the Control key it zooms around the cursor.
func (n *pageNavigator) Scrolled(e *fyne.ScrollEvent) {
	zoom := false
	if d, ok := fyne.CurrentApp().Driver().(desktop.Driver); ok {
		zoom = d.CurrentKeyModifiers()&(fyne.KeyModifierControl|fyne.KeyModifierSuper) != 0
	}

	n.handleWheel(pointer.WheelEvent{
		X:      e.Position.X,
		Y:      e.Position.Y,
		DX:     e.Scrolled.DX,
		DY:     e.Scrolled.DY,
		IsZoom: zoom,
	})
}

// Mouse wheel thresholds; distances are in canvas units.
const (
	wheelDistanceForPageTurn = 40 // overscroll needed to turn the page
	minWheelPageTurnInterval = 250 * time.Millisecond
)

// handleWheel scrolls the page. Past the top or bottom edge it turns the page, at most once per
// minWheelPageTurnInterval.
func (n *pageNavigator) handleWheel(w pointer.WheelEvent) {
	render.NoteInput()
	if !n.pages.hasSource() {
		return
	}

	if w.IsZoom {
		n.viewport.zoomAt(1+min(max(w.DY, -60), 60)/250, w.X, w.Y)
		n.onUserPannedOrZoomed()
		return
	}

	x, y := n.viewport.pan(w.DX, w.DY)
	if x != 0 || y != 0 {
		n.wheelOverscroll = 0
		n.onUserPannedOrZoomed()
		return
	}

	if n.wheelOverscroll*w.DY < 0 {
		n.wheelOverscroll = 0
	}

	n.wheelOverscroll += w.DY
	now := time.Now()
	if (n.wheelOverscroll > -wheelDistanceForPageTurn && n.wheelOverscroll < wheelDistanceForPageTurn) ||
		now.Sub(n.lastWheelPageTurnAt) < minWheelPageTurnInterval {
		return
	}

	step := 1
	if n.wheelOverscroll > 0 {
		step = -1
	}

	n.wheelOverscroll = 0
	n.lastWheelPageTurnAt = now
	n.requestStep(step)
}

// FocusGained implements fyne.Focusable.
func (n *pageNavigator) FocusGained() {}

// FocusLost implements fyne.Focusable.
func (n *pageNavigator) FocusLost() {}

// TypedRune implements fyne.Focusable: + and - zoom, and 0 fits the whole page.
func (n *pageNavigator) TypedRune(r rune) {
	switch r {
	case '+', '=':
		n.viewport.ZoomBy(1.25)
	case '-':
		n.viewport.ZoomBy(1 / 1.25)
	case '0':
		n.viewport.SetFitMode(FitPage)
	default:
		return
	}

	n.onUserPannedOrZoomed()
}

// scrollOrTurnPage scrolls by about one screen, or turns the page if it is already at the edge.
func (n *pageNavigator) scrollOrTurnPage(step int) {
	if _, moved := n.viewport.pan(0, -float32(step)*n.viewport.viewSize().Height*0.85); moved != 0 {
		n.onUserPannedOrZoomed()
		return
	}
	n.requestStep(step)
}

// TypedKey implements fyne.Focusable. Left and Right turn the page. Page Up and Page Down scroll, and turn the page at
// its edge. Up and Down scroll. Home and End go to the first and last page. The enclosing screen may also call TypedKey
// when no widget has the focus.
func (n *pageNavigator) TypedKey(e *fyne.KeyEvent) {
	render.NoteInput()
	step := n.viewport.viewSize().Height * 0.2
	switch e.Name {
	case fyne.KeyRight:
		n.requestStep(1)
	case fyne.KeyLeft:
		n.requestStep(-1)
	case fyne.KeyPageDown, fyne.KeySpace:
		n.scrollOrTurnPage(1)
	case fyne.KeyPageUp:
		n.scrollOrTurnPage(-1)
	case fyne.KeyHome:
		n.requestPage(1)
	case fyne.KeyEnd:
		n.requestPage(n.pages.Pages())
	case fyne.KeyDown:
		n.viewport.pan(0, -step)
		n.onUserPannedOrZoomed()
	case fyne.KeyUp:
		n.viewport.pan(0, step)
		n.onUserPannedOrZoomed()
	}
}
