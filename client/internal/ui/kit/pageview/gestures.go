package pageview

import (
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
		x, y := v.geometry.pan(g.DX, g.DY)
		v.trackOverscroll(g.DY, y)
		if x != 0 || y != 0 {
			v.onUserPannedOrZoomed()
		}
	case pointer.PanEnd:
		v.endPan(g)
	case pointer.Pinch:
		v.geometry.zoomAt(g.Scale, g.X, g.Y)
		v.geometry.pan(g.DX, g.DY)
		v.onUserPannedOrZoomed()
	case pointer.PinchEnd:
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
		v.geometry.clampZoomAndOffset()
	} else if !v.zoomToColumn(x, y) {
		v.geometry.zoomAt(max(2*v.geometry.fitZoom(FitWidth)/v.geometry.zoom, 1.2), x, y)
	}
	v.onUserPannedOrZoomed()
	v.geometryChanged(true)
}

// overscrollDistanceForPageTurn is how far the user must drag past the top or bottom edge to turn the page.
const overscrollDistanceForPageTurn = 48

// trackOverscroll accumulates the distance dragged past the page's edge.
func (v *PageView) trackOverscroll(dragged, moved float32) {
	if moved != 0 || v.dragOverscroll*dragged < 0 {
		v.dragOverscroll = 0
	}
	if moved == 0 {
		v.dragOverscroll += dragged
	}
}

// endPan handles the end of a drag. It turns the page if the user swiped a page that cannot move horizontally, or
// dragged far past the top or bottom edge. Otherwise it starts inertial scrolling.
func (v *PageView) endPan(g pointer.Gesture) {
	pulled := v.dragOverscroll
	v.dragOverscroll = 0
	if g.SwipeDirection != pointer.NoSwipe && v.geometry.facingPagesWidth()+2*v.geometry.marginFor(v.geometry.viewWidth) <= v.geometry.viewWidth+1 {
		step := 1
		if g.SwipeDirection == pointer.Right {
			step = -1
		}
		v.requestPage(v.pageNumberAfterStep(step))
		return
	}
	if far := theme.Scaled(overscrollDistanceForPageTurn); v.layout != Continuous && (pulled < -far || pulled > far) {
		step := 1
		if pulled > 0 {
			step = -1
		}
		v.requestPage(v.pageNumberAfterStep(step))
		return
	}
	v.input.startInertialScroll(g.VX, g.VY)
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
