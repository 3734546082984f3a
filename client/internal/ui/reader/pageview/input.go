package pageview

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/render"
)

// pageInput routes Fyne's mouse and touch events to the part that handles them. The overlay sees an event first, then the
// text selection. The remaining events become gestures, some of which need a timer.
type pageInput struct {
	// OnTapped is called on a single tap.
	OnTapped func()
	// OnTappedAt receives a single tap before OnTapped, in page points. Returning true consumes the tap.
	OnTappedAt func(x, y float32) bool

	inputTargets
	overlay Overlay // may be nil

	startTime                time.Time
	mouse                    pointer.MouseEventConverter
	recognizer               pointer.GestureRecognizer
	timer                    *time.Timer
	lateTimerGracePeriodUsed bool // the grace period after a stall has been granted
}

// inputTargets is what a pageInput acts on.
type inputTargets struct {
	pages          *pageArrangement
	viewport       *viewport
	selection      *textSelection
	navigator      *pageNavigator
	adjacentPageAt func(fyne.Position) int // returns 0 if there is none
	focus          func()                  // gives the keyboard focus to the view
}

func newPageInput(targets inputTargets) pageInput {
	return pageInput{inputTargets: targets, startTime: time.Now(), recognizer: pointer.GestureRecognizer{DetectDoubleTap: true}}
}

func (in *pageInput) now() time.Duration { return time.Since(in.startTime) }

func (in *pageInput) release() {
	if in.timer != nil {
		in.timer.Stop()
	}
}

func (in *pageInput) setOverlay(o Overlay) { in.overlay = o }

// InterruptOverlay ends what the user is drawing, as if the pen had lifted.
func (in *pageInput) InterruptOverlay() {
	if o, ok := in.overlay.(drawingOverlay); ok {
		o.InterruptGesture()
	}
}

// handleEvents processes events given in view coordinates.
func (in *pageInput) handleEvents(events []pointer.Event) {
	for _, e := range events {
		if e.Phase == pointer.Down {
			render.NoteInput()
			in.navigator.stopInertialScroll()
		}

		if e.Phase == pointer.Down && !in.turnToPageOfStroke(e) {
			continue
		}

		left := []pointer.Event{e}
		if in.overlay != nil {
			left = in.overlay.HandlePointer(e)
		}

		for _, e := range left {
			if !in.selection.handleDrag(e) {
				in.dispatch(in.recognizer.ProcessEvent(e))
			}
		}
	}
}

// turnToPageOfStroke makes an adjacent page the current one, without moving it, if the pointer starts a stroke on it. It
// returns false if the view's owner has refused.
func (in *pageInput) turnToPageOfStroke(e pointer.Event) bool {
	page := in.adjacentPageAt(fyne.NewPos(e.X, e.Y))
	if w, ok := in.overlay.(drawingOverlay); !ok || page == 0 || !w.StartsStroke(e) {
		return true
	}
	return in.navigator.requestPageInPlace(page)
}

func (in *pageInput) dispatch(gestures []pointer.Gesture) {
	for _, g := range gestures {
		in.handleGesture(g)
	}

	if in.timer != nil {
		in.timer.Stop()
	}

	in.lateTimerGracePeriodUsed = false
	if at, ok := in.recognizer.NextDeadline(); ok {
		in.timer = time.AfterFunc(max(at-in.now(), 0), func() { mainthread.Do(in.checkTimedGestures) })
	}
}

func (in *pageInput) handleGesture(g pointer.Gesture) {
	if !in.pages.hasSource() || in.selection.handleGesture(g) {
		return
	}

	in.navigator.handleGesture(g)
	if g.Kind == pointer.Tap {
		in.handleTap(fyne.NewPos(g.X, g.Y))
	}
}

func (in *pageInput) handleTap(pos fyne.Position) {
	in.focus()
	if in.OnTappedAt != nil && in.OnTappedAt(in.viewport.ToPageCoordinates(pos)) {
		return
	}
	render.CallIfSet(in.OnTapped)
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

// The following methods handle desktop mouse events. In a browser, the view reads pointer events directly from the
// browser instead.

// pressMouse handles the press of the primary button.
func (in *pageInput) pressMouse(pos fyne.Position) {
	in.handleEvents(in.mouse.Press(pos.X, pos.Y, in.now()))
}

// MouseUp implements desktop.Mouseable.
func (in *pageInput) MouseUp(e *desktop.MouseEvent) {
	if e.Button == desktop.MouseButtonPrimary {
		in.handleEvents(in.mouse.Release(e.Position.X, e.Position.Y, in.now()))
	}
}

// MouseIn implements desktop.Hoverable.
func (in *pageInput) MouseIn(e *desktop.MouseEvent) { in.MouseMoved(e) }

// MouseMoved implements desktop.Hoverable.
func (in *pageInput) MouseMoved(e *desktop.MouseEvent) {
	in.handleEvents(in.mouse.Motion(e.Position.X, e.Position.Y, in.now()))
}

// MouseOut implements desktop.Hoverable.
func (in *pageInput) MouseOut() {}

// TapSlop tells the patched Fyne to pass on every move, because a tone mark is smaller than the drift of a tap.
func (in *pageInput) TapSlop(fyne.Size) fyne.Size { return fyne.Size{} }

// Dragged implements fyne.Draggable.
func (in *pageInput) Dragged(e *fyne.DragEvent) {
	in.handleEvents(in.mouse.Motion(e.Position.X, e.Position.Y, in.now()))
}

// DragEnd implements fyne.Draggable.
func (in *pageInput) DragEnd() {
	in.handleEvents(in.mouse.ReleaseAtLastPosition(in.now()))
}

// ReceiveTouch receives the touches of the patched mobile driver, in place of taps and drags. phase is a
// pointer.EventPhase, and pos is in view coordinates.
func (in *pageInput) ReceiveTouch(id, phase int, pos fyne.Position) {
	in.handleEvents([]pointer.Event{{
		ID:       id,
		Kind:     pointer.KindFinger,
		Phase:    pointer.EventPhase(phase), //nolint:gosec // 0 to 2
		X:        pos.X,
		Y:        pos.Y,
		Pressure: pointer.DefaultPressure,
		Time:     in.now(),
	}})
}
