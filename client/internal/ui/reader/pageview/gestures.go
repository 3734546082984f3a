package pageview

import (
	"cmp"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

var _ fyne.Focusable = (*PageView)(nil)
var _ fyne.Scrollable = (*PageView)(nil)

func (v *PageView) handleGesture(g pointer.Gesture) {
	if v.source == nil {
		return
	}
	if v.handleSelectionGesture(g) {
		return
	}

	v.isPinching = g.Kind == pointer.Pinch
	switch g.Kind {
	case pointer.Tap:
		v.focus()
		if v.OnTappedAt != nil && v.OnTappedAt(v.ToPageCoordinates(fyne.NewPos(g.X, g.Y))) {
			return
		}
		render.CallIfSet(v.OnTapped)
	case pointer.DoubleTap:
		v.onDoubleTap(g.X, g.Y)
	case pointer.Pan:
		v.continuePan(g)
	case pointer.PanEnd:
		v.endPan(g)
	case pointer.Pinch:
		v.geometry.zoomAt(g.Scale, g.X, g.Y)
		v.geometry.pan(g.DX, g.DY)
		v.onUserPannedOrZoomed()
	case pointer.PinchEnd:
		v.drag.hasScrolled = true // the remaining finger continues as a drag
		v.geometry.snapToFit()
		v.geometryChanged(true)
	}
}

func (v *PageView) onUserPannedOrZoomed() {
	v.geometryChanged(false)
	v.updateCurrentPageAfterScroll()
	if v.OnViewportMoved != nil {
		v.OnViewportMoved(v.VisibleRect())
	}
}

// onDoubleTap zooms to the text column under the tap. If there is no column, it zooms in on the tapped point. If the
// view is already zoomed in, it shows the whole page again.
func (v *PageView) onDoubleTap(x, y float32) {
	if v.geometry.fitMode == FitFree {
		v.geometry.fitMode = FitPage
		v.geometry.scrollToTop() // a floating button leaves room to scroll even a whole page
	} else if !v.zoomToColumn(x, y) {
		v.geometry.zoomAt(max(2*v.geometry.fitZoom(FitWidth)/v.geometry.zoom, 1.2), x, y)
	}
	v.onUserPannedOrZoomed()
	v.geometryChanged(true)
}

// overscrollDistanceForPageTurn is how far the user must drag past the top or bottom edge to turn the page.
const overscrollDistanceForPageTurn = 48

// dragState is the progress of a one-finger drag. A drag either scrolls or turns the page, never both.
type dragState struct {
	dx, dy      float32
	hasScrolled bool
}

func (v *PageView) fitsHorizontally() bool {
	return v.geometry.facingPagesWidth()+2*v.geometry.marginFor(v.geometry.viewWidth) <= v.geometry.viewWidth+1
}

func (v *PageView) continuePan(g pointer.Gesture) {
	d := &v.drag
	d.dx, d.dy = d.dx+g.DX, d.dy+g.DY
	if !d.hasScrolled && v.fitsHorizontally() && d.dx*d.dx > d.dy*d.dy {
		return // a swipe, which is never exactly level
	}

	if x, y := v.geometry.pan(g.DX, g.DY); x*x+y*y > 0.01 {
		d.hasScrolled = true
		v.onUserPannedOrZoomed()
	}
}

// endPan turns the page after a swipe, or a drag past the top or bottom edge, that has not scrolled. Otherwise it starts
// inertial scrolling.
func (v *PageView) endPan(g pointer.Gesture) {
	d := v.drag
	distance := float32(0)
	v.drag = dragState{}

	switch {
	case d.hasScrolled || !g.IsLifted:
	case g.SwipeDirection != pointer.NoSwipe && v.fitsHorizontally():
		distance = d.dx
	case v.layout != Continuous && max(d.dy, -d.dy) > max(theme.Scaled(overscrollDistanceForPageTurn), d.dx, -d.dx):
		distance = d.dy
	}

	if distance == 0 {
		v.input.startInertialScroll(g.VX, g.VY)
		return
	}

	v.requestPage(v.pageNumberAfterStep(cmp.Compare(0, distance)))
}

// requestPage calls OnPageTurn if the page exists and is not the current one.
func (v *PageView) requestPage(page int) {
	if v.source == nil || v.OnPageTurn == nil || page == v.page || page < 1 || page > v.source.Pages() {
		return
	}
	v.OnPageTurn(page)
}

// focus gives the keyboard focus to the view. It does nothing on tablets, because the focus would open the on-screen
// keyboard. On tablets, the enclosing screen forwards unhandled keys to the view instead.
func (v *PageView) focus() {
	if render.IsMobileDriver() {
		return
	}
	if c := fyne.CurrentApp().Driver().CanvasForObject(v); c != nil && c.Focused() != fyne.Focusable(v) {
		c.Focus(v)
	}
}
