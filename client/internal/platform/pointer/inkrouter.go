package pointer

import "time"

// InkRouter splits a pointer stream into ink events and page events. Like Recognizer it is pure, and it runs first:
// the page events from Feed go on to a Recognizer.
//
//   - While Enabled, one finger, the mouse or a pen writes, and two fingers always move the page. A second finger
//     cancels a stroke that has just begun.
//   - Once a pen is detected, fingers never write. Two fingers that land together and move control the page; a resting
//     palm does nothing.
//   - While not Enabled, all events go to the page.
//
// The zero value is ready to use. It is not safe for concurrent use.
type InkRouter struct {
	Enabled bool

	penDetected      bool
	strokeInProgress bool
	firstStrokeEvent Event // Down event of the writing pointer
	lastStrokeEvent  Event // latest event of the writing pointer
	fingers          []fingerState
	pinching         bool // two fingers control the page
	lastPenTime      time.Duration
	hasLastPenTime   bool // lastPenTime is valid
}

// fingerState is a finger that is down.
type fingerState struct {
	downEvent, lastEvent Event
	// ignored is true for a palm, or for a finger whose gesture has ended. Its events are dropped until it lifts.
	ignored bool
}

// Thresholds for two-finger gestures and palm rejection.
const (
	// maxTwoFingerDelay is the longest time between the touches of two fingers for which they are still treated as one
	// two-finger gesture.
	maxTwoFingerDelay = 250 * time.Millisecond
	// A second finger cancels the stroke in progress, unless the stroke is both older than strokeCancelWindow and
	// longer than strokeCancelDistance.
	strokeCancelWindow   = 400 * time.Millisecond
	strokeCancelDistance = 24 // canvas units
	pinchStartDistance   = 10 // canvas units; applies once a pen is detected
	palmRejectionPeriod  = 400 * time.Millisecond
)

// PenDetected reports whether a pen has been used.
func (r *InkRouter) PenDetected() bool { return r.penDetected }

// IsWriting reports whether a stroke is in progress.
func (r *InkRouter) IsWriting() bool { return r.strokeInProgress }

// StartsStroke reports whether a pointer going down now would start a stroke. A palm or a second finger would not.
func (r *InkRouter) StartsStroke(e Event) bool {
	switch {
	case !r.Enabled:
		return false
	case e.Kind == KindFinger:
		return !r.penDetected && len(r.fingers) == 0 && !r.isPalm(e.Time)
	}
	return !r.strokeInProgress || r.firstStrokeEvent.Kind == KindFinger
}

// RouteEvent processes an event. inkEvents holds Down, Move and Up of one pointer at a time, or Cancel to discard the
// stroke. Mouse and pen Hover also go to inkEvents, so that a cursor can be shown.
func (r *InkRouter) RouteEvent(e Event) (inkEvents, pageEvents []Event) {
	if e.Kind == KindPen {
		r.penDetected, r.hasLastPenTime, r.lastPenTime = true, true, e.Time
	}
	if !r.Enabled && !r.strokeInProgress {
		r.fingers, r.pinching = nil, false
		return nil, []Event{e}
	}
	switch {
	case e.Phase == Hover:
		return []Event{e}, nil
	case e.Kind == KindFinger:
		return r.routeFingerEvent(e)
	default:
		return r.routePenOrMouseEvent(e)
	}
}

// routePenOrMouseEvent handles mouse and pen events. Unlike a finger, a mouse or pen draws ink and does not move the
// page.
func (r *InkRouter) routePenOrMouseEvent(e Event) (inkEvents, pageEvents []Event) {
	switch e.Phase {
	case Down:
		if r.strokeInProgress && r.firstStrokeEvent.Kind != KindFinger {
			return nil, nil
		}
		if r.strokeInProgress { // a palm was mistaken for a finger
			inkEvents = append(inkEvents, r.endStroke(Cancel, e.Time))
		}
		pageEvents = r.cancelFingers(e.Time)
		r.strokeInProgress, r.firstStrokeEvent, r.lastStrokeEvent = true, e, e
		return append(inkEvents, e), pageEvents
	case Move, Up, Cancel:
		if !r.strokeInProgress || r.firstStrokeEvent.ID != e.ID || r.firstStrokeEvent.Kind != e.Kind {
			return nil, nil
		}
		r.lastStrokeEvent = e
		r.strokeInProgress = e.Phase == Move
		return []Event{e}, nil
	default:
		return nil, nil
	}
}

// endStroke ends the current stroke.
func (r *InkRouter) endStroke(p EventPhase, at time.Duration) Event {
	e := r.lastStrokeEvent
	e.Phase, e.Time = p, at
	r.strokeInProgress = false
	return e
}

// cancelFingers cancels any page gesture and ignores all fingers until they lift.
func (r *InkRouter) cancelFingers(at time.Duration) (pageEvents []Event) {
	for i := range r.fingers {
		f := &r.fingers[i]
		if r.pinching && !f.ignored {
			e := f.lastEvent
			e.Phase, e.Time = Cancel, at
			pageEvents = append(pageEvents, e)
		}
		f.ignored = true
	}
	r.pinching = false
	return pageEvents
}

func (r *InkRouter) fingerIndexByID(id int) int {
	for i := range r.fingers {
		if r.fingers[i].downEvent.ID == id {
			return i
		}
	}
	return -1
}

func (r *InkRouter) routeFingerEvent(e Event) (inkEvents, pageEvents []Event) {
	i := r.fingerIndexByID(e.ID)
	switch e.Phase {
	case Down:
		if i >= 0 {
			return nil, nil
		}
		r.fingers = append(r.fingers, fingerState{downEvent: e, lastEvent: e})
		return r.fingerDown(e)
	case Move:
		if i < 0 {
			return nil, nil
		}
		r.fingers[i].lastEvent = e
		return r.fingerMove(i, e)
	default:
		if i < 0 {
			return nil, nil
		}
		return r.fingerUp(i, e)
	}
}

// isPalm reports whether a new touch comes from the user's hand resting on the screen while writing with a pen.
func (r *InkRouter) isPalm(at time.Duration) bool {
	return r.strokeInProgress && r.firstStrokeEvent.Kind != KindFinger || r.hasLastPenTime && at-r.lastPenTime < palmRejectionPeriod
}

func (r *InkRouter) fingerDown(e Event) (inkEvents, pageEvents []Event) {
	last := &r.fingers[len(r.fingers)-1]
	switch {
	case r.isPalm(e.Time):
		last.ignored = true
	case len(r.fingers) > 2:
		last.ignored = true
	case len(r.fingers) == 1 && !r.penDetected:
		r.strokeInProgress, r.firstStrokeEvent, r.lastStrokeEvent = true, e, e
		return []Event{e}, nil
	case len(r.fingers) == 2 && !r.penDetected:
		return r.secondFingerDown(e)
	case len(r.fingers) == 2 && e.Time-r.fingers[0].downEvent.Time > maxTwoFingerDelay:
		last.ignored = true // a shifting hand, not a two-finger gesture
	}
	return nil, nil
}

// secondFingerDown handles a second finger when no pen has been detected.
func (r *InkRouter) secondFingerDown(e Event) (inkEvents, pageEvents []Event) {
	before := &r.fingers[0]
	if before.ignored {
		r.fingers[1].ignored = true
		return nil, nil
	}
	long := e.Time-before.downEvent.Time > strokeCancelWindow && distance(before.downEvent, before.lastEvent) > strokeCancelDistance
	if r.strokeInProgress && long {
		r.fingers[1].ignored = true
		return nil, nil
	}
	if r.strokeInProgress {
		inkEvents = append(inkEvents, r.endStroke(Cancel, e.Time))
	}
	return inkEvents, r.startPinch(e.Time)
}

// startPinch returns the Down events of both fingers as page events, which starts a pinch.
func (r *InkRouter) startPinch(at time.Duration) []Event {
	r.pinching = true
	page := make([]Event, 0, 2)
	for _, f := range r.fingers[:2] {
		d := f.lastEvent
		d.Phase, d.Time = Down, at
		page = append(page, d)
	}
	return page
}

func (r *InkRouter) fingerMove(i int, e Event) (inkEvents, pageEvents []Event) {
	f := &r.fingers[i]
	switch {
	case r.strokeInProgress && r.firstStrokeEvent.Kind == KindFinger && r.firstStrokeEvent.ID == e.ID:
		r.lastStrokeEvent = e
		return []Event{e}, nil
	case f.ignored:
		return nil, nil
	case r.pinching:
		return nil, []Event{e}
	case r.penDetected && len(r.fingers) == 2 && !r.fingers[0].ignored && !r.fingers[1].ignored && distance(f.downEvent, e) > pinchStartDistance:
		return nil, r.startPinch(e.Time)
	}
	return nil, nil
}

func (r *InkRouter) fingerUp(i int, e Event) (inkEvents, pageEvents []Event) {
	f := r.fingers[i]
	r.fingers = append(r.fingers[:i], r.fingers[i+1:]...)
	switch {
	case r.strokeInProgress && r.firstStrokeEvent.Kind == KindFinger && r.firstStrokeEvent.ID == e.ID:
		r.strokeInProgress = false
		return []Event{e}, nil
	case r.pinching && !f.ignored:
		pageEvents = append(pageEvents, e)
		// Cancel the other finger too, so that it neither writes nor moves the page.
		pageEvents = append(pageEvents, r.cancelFingers(e.Time)...)
	}
	return nil, pageEvents
}

func distance(a, b Event) float32 { return max(abs(a.X-b.X), abs(a.Y-b.Y)) }
