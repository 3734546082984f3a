package pageview

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/driver/mobile"

	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// pageInput merges Fyne's mouse and touch events into one pointer stream, recognises gestures, and runs the timer for
// time-based gestures.
type pageInput struct {
	view            *PageView
	startTime       time.Time
	mouse           pointer.Mouse
	touches         pointer.Touches
	recognizer      pointer.Recognizer
	timer           *time.Timer
	gracePeriodUsed bool // the grace period after a stall has been granted
	flingAnimation  *fyne.Animation
	onOtherPage     map[pointerKey]bool // pointers that went down on another page, and those that joined them
}

func (in *pageInput) init(v *PageView) {
	in.view, in.startTime, in.onOtherPage = v, time.Now(), map[pointerKey]bool{}
	in.recognizer.DetectDoubleTap = true
}

func (in *pageInput) now() time.Duration { return time.Since(in.startTime) }

func (in *pageInput) release() {
	if in.timer != nil {
		in.timer.Stop()
	}
	in.stopFling()
}

// handleEvents processes events given in view coordinates.
func (in *pageInput) handleEvents(events []pointer.Event) {
	for _, e := range events {
		if e.Phase == pointer.Down {
			in.stopFling()
		}
		if in.divertToOtherPage(e) {
			continue
		}
		left := []pointer.Event{e}
		if in.view.overlay != nil {
			left = in.view.overlay.HandlePointer(e)
		}
		for _, e := range left {
			if !in.view.handleSelectionDrag(e) {
				in.dispatch(in.recognizer.Feed(e))
			}
		}
	}
}

// drawingOverlay is an overlay that accepts drawing. Its method reports whether a pointer-down event starts a stroke.
type drawingOverlay interface{ StartsStroke(e pointer.Event) bool }

// pointerKey identifies a pointer between its Down and Up events.
type pointerKey struct {
	kind pointer.Kind
	id   int
}

// divertToOtherPage consumes the events of a pointer that would start drawing on a page other than the current one,
// and requests that page instead, so that nothing is drawn outside the page. Pointers that go down before it lifts are
// consumed too, so a second finger does not draw.
func (in *pageInput) divertToOtherPage(e pointer.Event) bool {
	by := pointerKey{e.Kind, e.ID}
	was := in.onOtherPage[by]
	switch e.Phase {
	case pointer.Down:
		delete(in.onOtherPage, by) // its Up event was missed
		page := in.otherPage(e)
		if page > 0 {
			in.view.scrolledPage = page
			in.view.requestPage(page)
		}
		if page > 0 || len(in.onOtherPage) > 0 {
			in.onOtherPage[by] = true
		}
		return in.onOtherPage[by]
	case pointer.Up, pointer.Cancel:
		delete(in.onOtherPage, by)
	}
	return was
}

// otherPage returns the adjacent page on which the pointer would start drawing, or 0.
func (in *pageInput) otherPage(e pointer.Event) int {
	if w, ok := in.view.overlay.(drawingOverlay); !ok || len(in.onOtherPage) > 0 || !w.StartsStroke(e) {
		return 0
	}
	return in.view.subviewPageAt(fyne.NewPos(e.X, e.Y))
}

func (in *pageInput) dispatch(gestures []pointer.Gesture) {
	for _, g := range gestures {
		in.view.handleGesture(g)
	}
	if in.timer != nil {
		in.timer.Stop()
	}
	in.gracePeriodUsed = false
	if at, ok := in.recognizer.NextDeadline(); ok {
		in.timer = time.AfterFunc(max(at-in.now(), 0), func() { mainthread.Do(in.tick) })
	}
}

// If tick is more than stallThreshold late, input events may still be queued, so they get stallGracePeriod to arrive.
// Otherwise a double tap could be taken for a single tap, or a lifted finger for a long press.
const (
	stallThreshold   = 50 * time.Millisecond
	stallGracePeriod = 50 * time.Millisecond
)

// tick runs on the main goroutine when a time-based gesture may be due.
func (in *pageInput) tick() {
	at, ok := in.recognizer.NextDeadline()
	if !ok {
		return
	}
	if !in.gracePeriodUsed && in.now()-at > stallThreshold {
		in.gracePeriodUsed = true
		in.timer = time.AfterFunc(stallGracePeriod, func() { mainthread.Do(in.tick) })
		return
	}
	in.dispatch(in.recognizer.Tick(max(in.now(), at)))
}

// fling starts inertial scrolling, for about 0.2 s or, in the continuous layout, 0.9 s.
func (in *pageInput) fling(vx, vy float32) {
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
	in.flingAnimation = fyne.NewAnimation(time.Duration(float64(seconds)*float64(time.Second)), func(at float32) {
		step := at - gone
		gone = at
		in.view.geometry.pan(dx*step, dy*step)
		in.view.onUserMove()
	})
	in.flingAnimation.Curve = fyne.AnimationEaseOut
	in.flingAnimation.Start()
}

func (in *pageInput) stopFling() {
	if in.flingAnimation != nil {
		in.flingAnimation.Stop()
		in.flingAnimation = nil
	}
}

// Desktop mouse events. Browsers deliver them too, but there the pointer is claimed from the browser directly.

// MouseDown implements desktop.Mouseable.
func (v *PageView) MouseDown(e *desktop.MouseEvent) {
	if e.Button != desktop.MouseButtonPrimary || claimPointer(v, e.AbsolutePosition) {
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

// Dragged implements fyne.Draggable.
func (v *PageView) Dragged(e *fyne.DragEvent) {
	in := &v.input
	if render.IsMobileDriver() {
		in.handleEvents(in.touches.Drag(e.Position.X, e.Position.Y, e.Dragged.DX, e.Dragged.DY, in.now()))
		return
	}
	in.handleEvents(in.mouse.Motion(e.Position.X, e.Position.Y, in.now()))
}

// DragEnd implements fyne.Draggable.
func (v *PageView) DragEnd() {
	in := &v.input
	if render.IsMobileDriver() {
		in.handleEvents(in.touches.DragEnd(in.now()))
		return
	}
	in.handleEvents(in.mouse.ReleaseAtLastPosition(in.now()))
}

// TouchDown implements mobile.Touchable.
func (v *PageView) TouchDown(e *mobile.TouchEvent) {
	v.input.handleEvents(v.input.touches.Down(e.Position.X, e.Position.Y, v.input.now()))
}

// TouchUp implements mobile.Touchable.
func (v *PageView) TouchUp(e *mobile.TouchEvent) {
	v.input.handleEvents(v.input.touches.Up(e.Position.X, e.Position.Y, v.input.now()))
}

// TouchCancel implements mobile.Touchable.
func (v *PageView) TouchCancel(e *mobile.TouchEvent) {
	v.input.handleEvents(v.input.touches.Cancel(e.Position.X, e.Position.Y, v.input.now()))
}

// Scrolled implements fyne.Scrollable. With the Control key it zooms around the cursor.
func (v *PageView) Scrolled(e *fyne.ScrollEvent) {
	zoom := false
	if d, ok := fyne.CurrentApp().Driver().(desktop.Driver); ok {
		zoom = d.CurrentKeyModifiers()&(fyne.KeyModifierControl|fyne.KeyModifierSuper) != 0
	}
	v.handleWheel(pointer.Wheel{X: e.Position.X, Y: e.Position.Y, DX: e.Scrolled.DX, DY: e.Scrolled.DY, Zoom: zoom})
}

// Mouse wheel thresholds; distances are in canvas units.
const (
	wheelTurnDistance = 40 // overscroll needed to turn the page
	wheelTurnInterval = 250 * time.Millisecond
)

// handleWheel scrolls the page. Past the top or bottom edge it turns the page, at most once per wheelTurnInterval.
func (v *PageView) handleWheel(w pointer.Wheel) {
	if v.source == nil {
		return
	}
	if w.Zoom {
		v.geometry.zoomAt(1+min(max(w.DY, -60), 60)/250, w.X, w.Y)
		v.onUserMove()
		return
	}
	x, y := v.geometry.pan(w.DX, w.DY)
	if x != 0 || y != 0 {
		v.wheelOverscroll = 0
		v.onUserMove()
		return
	}
	if v.wheelOverscroll*w.DY < 0 {
		v.wheelOverscroll = 0
	}
	v.wheelOverscroll += w.DY
	now := time.Now()
	if v.wheelOverscroll > -wheelTurnDistance && v.wheelOverscroll < wheelTurnDistance || now.Sub(v.lastWheelTurn) < wheelTurnInterval {
		return
	}
	step := 1
	if v.wheelOverscroll > 0 {
		step = -1
	}
	v.wheelOverscroll, v.lastWheelTurn = 0, now
	v.requestPage(v.pageAfter(step))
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
		v.SetFit(FitPage)
	default:
		return
	}
	v.onUserMove()
}

// scrollOrTurn scrolls by about one screen, or turns the page if it is already at the edge.
func (v *PageView) scrollOrTurn(step int) {
	if _, moved := v.geometry.pan(0, -float32(step)*v.geometry.viewHeight*0.85); moved != 0 {
		v.onUserMove()
		return
	}
	v.requestPage(v.pageAfter(step))
}

// TypedKey implements fyne.Focusable. Left and Right turn the page, Page Up and Page Down scroll and then turn, Up and
// Down scroll, and Home and End go to the first and last page. The owner may forward keys that reach the canvas while
// nothing has focus.
func (v *PageView) TypedKey(e *fyne.KeyEvent) {
	step := v.geometry.viewHeight * 0.2
	switch e.Name {
	case fyne.KeyRight:
		v.requestPage(v.pageAfter(1))
	case fyne.KeyLeft:
		v.requestPage(v.pageAfter(-1))
	case fyne.KeyPageDown, fyne.KeySpace:
		v.scrollOrTurn(1)
	case fyne.KeyPageUp:
		v.scrollOrTurn(-1)
	case fyne.KeyHome:
		v.requestPage(1)
	case fyne.KeyEnd:
		v.requestPage(v.Pages())
	case fyne.KeyDown:
		v.geometry.pan(0, -step)
		v.onUserMove()
	case fyne.KeyUp:
		v.geometry.pan(0, step)
		v.onUserMove()
	}
}
