package pageview

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// pageInput merges Fyne's mouse and touch events into one pointer stream, recognises gestures, and runs the timer for
// time-based gestures.
type pageInput struct {
	view                     *PageView
	startTime                time.Time
	mouse                    pointer.MouseEventConverter
	recognizer               pointer.GestureRecognizer
	timer                    *time.Timer
	lateTimerGracePeriodUsed bool // the grace period after a stall has been granted
	inertiaAnimation         *fyne.Animation
}

func (in *pageInput) init(v *PageView) {
	in.view = v
	in.startTime = time.Now()
	in.recognizer.DetectDoubleTap = true
}

func (in *pageInput) now() time.Duration { return time.Since(in.startTime) }

func (in *pageInput) release() {
	if in.timer != nil {
		in.timer.Stop()
	}
	in.stopInertialScroll()
}

// handleEvents processes events given in view coordinates.
func (in *pageInput) handleEvents(events []pointer.Event) {
	for _, e := range events {
		if e.Phase == pointer.Down {
			render.NoteInput()
			in.stopInertialScroll()
		}

		if e.Phase == pointer.Down && !in.turnToPageOfStroke(e) {
			continue
		}

		left := []pointer.Event{e}
		if in.view.overlay != nil {
			left = in.view.overlay.HandlePointer(e)
		}

		for _, e := range left {
			if !in.view.handleSelectionDrag(e) {
				in.dispatch(in.recognizer.ProcessEvent(e))
			}
		}
	}
}

// drawingOverlay is an overlay that accepts drawing.
type drawingOverlay interface {
	// StartsStroke reports whether a pointer-down event starts a stroke.
	StartsStroke(e pointer.Event) bool
	InterruptGesture()
}

// turnToPageOfStroke makes an adjacent page the current one, without moving it, if the pointer starts a stroke on it. It
// returns false if the view's owner has refused.
func (in *pageInput) turnToPageOfStroke(e pointer.Event) bool {
	v := in.view
	page := v.adjacentPageNumberAt(fyne.NewPos(e.X, e.Y))
	if w, ok := v.overlay.(drawingOverlay); !ok || page == 0 || !w.StartsStroke(e) {
		return true
	}
	v.lastScrolledToPage = page
	v.requestPage(page)
	return v.page == page
}

func (in *pageInput) dispatch(gestures []pointer.Gesture) {
	for _, g := range gestures {
		in.view.handleGesture(g)
	}

	if in.timer != nil {
		in.timer.Stop()
	}

	in.lateTimerGracePeriodUsed = false
	if at, ok := in.recognizer.NextDeadline(); ok {
		in.timer = time.AfterFunc(max(at-in.now(), 0), func() { mainthread.Do(in.checkTimedGestures) })
	}
}

// If the gesture timer fires more than lateTimerThreshold late, input events may still be queued, so the view waits
// lateTimerGracePeriod for them. Otherwise it could mistake a double tap for a single tap, or a lifted finger for a
// long press.
const (
	lateTimerThreshold   = 50 * time.Millisecond
	lateTimerGracePeriod = 50 * time.Millisecond
)

// checkTimedGestures runs on the main goroutine when a time-based gesture may be due.
func (in *pageInput) checkTimedGestures() {
	at, ok := in.recognizer.NextDeadline()
	if !ok {
		return
	}

	if !in.lateTimerGracePeriodUsed && in.now()-at > lateTimerThreshold {
		in.lateTimerGracePeriodUsed = true
		in.timer = time.AfterFunc(lateTimerGracePeriod, func() { mainthread.Do(in.checkTimedGestures) })
		return
	}

	in.dispatch(in.recognizer.Tick(max(in.now(), at)))
}

// startInertialScroll starts inertial scrolling, for about 0.2 s or, in the continuous layout, 0.9 s.
func (in *pageInput) startInertialScroll(vx, vy float32) {
	const minimum = 150 // canvas units per second
	if vx*vx+vy*vy < minimum*minimum || theme.ReduceMotion() {
		in.view.geometryChanged(true)
		return
	}

	seconds := float32(0.19)
	if in.view.layout == Continuous {
		seconds = 0.9
	}

	dx, dy := vx*seconds/2, vy*seconds/2
	gone := float32(0)
	in.inertiaAnimation = fyne.NewAnimation(time.Duration(float64(seconds)*float64(time.Second)), func(at float32) {
		step := at - gone
		gone = at
		in.view.geometry.pan(dx*step, dy*step)
		in.view.onUserPannedOrZoomed()
	})

	in.inertiaAnimation.Curve = fyne.AnimationEaseOut
	in.inertiaAnimation.Start()
}

func (in *pageInput) stopInertialScroll() {
	if in.inertiaAnimation != nil {
		in.inertiaAnimation.Stop()
		in.inertiaAnimation = nil
	}
}

// The following methods handle desktop mouse events. In a browser, the view reads pointer events directly from the
// browser instead.

// MouseDown implements desktop.Mouseable.
func (v *PageView) MouseDown(e *desktop.MouseEvent) {
	if e.Button != desktop.MouseButtonPrimary || captureBrowserPointer(v, e.AbsolutePosition) {
		return
	}
	v.input.handleEvents(v.input.mouse.Press(e.Position.X, e.Position.Y, v.input.now()))
}

// MouseUp implements desktop.Mouseable.
func (v *PageView) MouseUp(e *desktop.MouseEvent) {
	if e.Button == desktop.MouseButtonPrimary {
		v.input.handleEvents(v.input.mouse.Release(e.Position.X, e.Position.Y, v.input.now()))
	}
}

// MouseIn implements desktop.Hoverable.
func (v *PageView) MouseIn(e *desktop.MouseEvent) { v.MouseMoved(e) }

// MouseMoved implements desktop.Hoverable.
func (v *PageView) MouseMoved(e *desktop.MouseEvent) {
	v.input.handleEvents(v.input.mouse.Motion(e.Position.X, e.Position.Y, v.input.now()))
}

// MouseOut implements desktop.Hoverable.
func (v *PageView) MouseOut() {}

// TapSlop tells the patched Fyne to pass on every move, because a tone mark is smaller than the drift of a tap.
func (v *PageView) TapSlop(fyne.Size) fyne.Size { return fyne.Size{} }

// Dragged implements fyne.Draggable.
func (v *PageView) Dragged(e *fyne.DragEvent) {
	v.input.handleEvents(v.input.mouse.Motion(e.Position.X, e.Position.Y, v.input.now()))
}

// DragEnd implements fyne.Draggable.
func (v *PageView) DragEnd() {
	v.input.handleEvents(v.input.mouse.ReleaseAtLastPosition(v.input.now()))
}

// ReceiveTouch receives the touches of the patched mobile driver, in place of taps and drags. phase is a
// pointer.EventPhase, and pos is in view coordinates.
func (v *PageView) ReceiveTouch(id, phase int, pos fyne.Position) {
	v.input.handleEvents([]pointer.Event{{
		ID:       id,
		Kind:     pointer.KindFinger,
		Phase:    pointer.EventPhase(phase), //nolint:gosec // 0 to 2
		X:        pos.X,
		Y:        pos.Y,
		Pressure: pointer.DefaultPressure,
		Time:     v.input.now(),
	}})
}

// Scrolled implements fyne.Scrollable. With the Control key it zooms around the cursor.
func (v *PageView) Scrolled(e *fyne.ScrollEvent) {
	zoom := false
	if d, ok := fyne.CurrentApp().Driver().(desktop.Driver); ok {
		zoom = d.CurrentKeyModifiers()&(fyne.KeyModifierControl|fyne.KeyModifierSuper) != 0
	}

	v.handleWheel(pointer.WheelEvent{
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
func (v *PageView) handleWheel(w pointer.WheelEvent) {
	render.NoteInput()
	if v.source == nil {
		return
	}

	if w.IsZoom {
		v.geometry.zoomAt(1+min(max(w.DY, -60), 60)/250, w.X, w.Y)
		v.onUserPannedOrZoomed()
		return
	}

	x, y := v.geometry.pan(w.DX, w.DY)
	if x != 0 || y != 0 {
		v.wheelOverscroll = 0
		v.onUserPannedOrZoomed()
		return
	}

	if v.wheelOverscroll*w.DY < 0 {
		v.wheelOverscroll = 0
	}

	v.wheelOverscroll += w.DY
	now := time.Now()
	if v.wheelOverscroll > -wheelDistanceForPageTurn && v.wheelOverscroll < wheelDistanceForPageTurn ||
		now.Sub(v.lastWheelPageTurnAt) < minWheelPageTurnInterval {
		return
	}

	step := 1
	if v.wheelOverscroll > 0 {
		step = -1
	}

	v.wheelOverscroll = 0
	v.lastWheelPageTurnAt = now
	v.requestPage(v.pageNumberAfterStep(step))
}

// FocusGained implements fyne.Focusable.
func (v *PageView) FocusGained() {}

// FocusLost implements fyne.Focusable.
func (v *PageView) FocusLost() {}

// TypedRune implements fyne.Focusable: + and - zoom, and 0 fits the whole page.
func (v *PageView) TypedRune(r rune) {
	switch r {
	case '+', '=':
		v.ZoomBy(1.25)
	case '-':
		v.ZoomBy(1 / 1.25)
	case '0':
		v.SetFitMode(FitPage)
	default:
		return
	}

	v.onUserPannedOrZoomed()
}

// scrollOrTurnPage scrolls by about one screen, or turns the page if it is already at the edge.
func (v *PageView) scrollOrTurnPage(step int) {
	if _, moved := v.geometry.pan(0, -float32(step)*v.geometry.viewHeight*0.85); moved != 0 {
		v.onUserPannedOrZoomed()
		return
	}
	v.requestPage(v.pageNumberAfterStep(step))
}

// TypedKey implements fyne.Focusable. Left and Right turn the page. Page Up and Page Down scroll, and turn the page at
// its edge. Up and Down scroll. Home and End go to the first and last page. The enclosing screen may also call TypedKey
// when no widget has the focus.
func (v *PageView) TypedKey(e *fyne.KeyEvent) {
	render.NoteInput()
	step := v.geometry.viewHeight * 0.2
	switch e.Name {
	case fyne.KeyRight:
		v.requestPage(v.pageNumberAfterStep(1))
	case fyne.KeyLeft:
		v.requestPage(v.pageNumberAfterStep(-1))
	case fyne.KeyPageDown, fyne.KeySpace:
		v.scrollOrTurnPage(1)
	case fyne.KeyPageUp:
		v.scrollOrTurnPage(-1)
	case fyne.KeyHome:
		v.requestPage(1)
	case fyne.KeyEnd:
		v.requestPage(v.Pages())
	case fyne.KeyDown:
		v.geometry.pan(0, -step)
		v.onUserPannedOrZoomed()
	case fyne.KeyUp:
		v.geometry.pan(0, step)
		v.onUserPannedOrZoomed()
	}
}
