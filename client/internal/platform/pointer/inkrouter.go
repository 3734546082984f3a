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

	penDetected bool
	writing     bool
	strokeStart Event // Down event of the writing pointer
	strokeLast  Event // its latest event
	fingers     []fingerState
	pinching    bool // two fingers control the page
	lastPen     time.Duration
	penSeen     bool // lastPen is valid
}

// fingerState is a finger that is down.
type fingerState struct {
	down, now Event
	// ignored marks a palm or a finger whose gesture has ended. It does nothing until it lifts.
	ignored bool
}

// Thresholds for two-finger gestures and palm rejection.
const (
	// twoFingerWindow is the longest gap between two fingers that count as one gesture.
	twoFingerWindow = 250 * time.Millisecond
	// A second finger cancels a stroke unless it exceeds both strokeCancelWindow and strokeCancelDistance.
	strokeCancelWindow   = 400 * time.Millisecond
	strokeCancelDistance = 24 // canvas units
	pinchStartDistance   = 10 // canvas units; applies once a pen is detected
	palmRejectWindow     = 400 * time.Millisecond
)

// PenDetected reports whether a pen has been used.
func (w *InkRouter) PenDetected() bool { return w.penDetected }

// IsWriting reports whether a stroke is in progress.
func (w *InkRouter) IsWriting() bool { return w.writing }

// StartsStroke reports whether a pointer going down now would start a stroke. A palm or a second finger would not.
func (w *InkRouter) StartsStroke(e Event) bool {
	switch {
	case !w.Enabled:
		return false
	case e.Kind == KindFinger:
		return !w.penDetected && len(w.fingers) == 0 && !w.isPalm(e.At)
	}
	return !w.writing || w.strokeStart.Kind == KindFinger
}

// Feed processes an event. ink receives Down, Move and Up of one pointer at a time, or Cancel to discard the stroke.
// Mouse and pen Hover also go to ink, so that a cursor can be shown.
func (w *InkRouter) Feed(e Event) (ink, page []Event) {
	if e.Kind == KindPen {
		w.penDetected, w.penSeen, w.lastPen = true, true, e.At
	}
	if !w.Enabled && !w.writing {
		w.fingers, w.pinching = nil, false
		return nil, []Event{e}
	}
	switch {
	case e.Phase == Hover:
		return []Event{e}, nil
	case e.Kind == KindFinger:
		return w.feedFinger(e)
	default:
		return w.feedPenOrMouse(e)
	}
}

// feedPenOrMouse handles mouse and pen events, which always write.
func (w *InkRouter) feedPenOrMouse(e Event) (ink, page []Event) {
	switch e.Phase {
	case Down:
		if w.writing && w.strokeStart.Kind != KindFinger {
			return nil, nil
		}
		if w.writing { // a palm was mistaken for a finger
			ink = append(ink, w.endStroke(Cancel, e.At))
		}
		page = w.cancelFingers(e.At)
		w.writing, w.strokeStart, w.strokeLast = true, e, e
		return append(ink, e), page
	case Move, Up, Cancel:
		if !w.writing || w.strokeStart.ID != e.ID || w.strokeStart.Kind != e.Kind {
			return nil, nil
		}
		w.strokeLast = e
		w.writing = e.Phase == Move
		return []Event{e}, nil
	default:
		return nil, nil
	}
}

// endStroke ends the current stroke.
func (w *InkRouter) endStroke(p Phase, at time.Duration) Event {
	e := w.strokeLast
	e.Phase, e.At = p, at
	w.writing = false
	return e
}

// cancelFingers cancels any page gesture and ignores all fingers until they lift.
func (w *InkRouter) cancelFingers(at time.Duration) (page []Event) {
	for i := range w.fingers {
		f := &w.fingers[i]
		if w.pinching && !f.ignored {
			e := f.now
			e.Phase, e.At = Cancel, at
			page = append(page, e)
		}
		f.ignored = true
	}
	w.pinching = false
	return page
}

func (w *InkRouter) find(id int) int {
	for i := range w.fingers {
		if w.fingers[i].down.ID == id {
			return i
		}
	}
	return -1
}

func (w *InkRouter) feedFinger(e Event) (ink, page []Event) {
	i := w.find(e.ID)
	switch e.Phase {
	case Down:
		if i >= 0 {
			return nil, nil
		}
		w.fingers = append(w.fingers, fingerState{down: e, now: e})
		return w.fingerDown(e)
	case Move:
		if i < 0 {
			return nil, nil
		}
		w.fingers[i].now = e
		return w.fingerMove(i, e)
	default:
		if i < 0 {
			return nil, nil
		}
		return w.fingerUp(i, e)
	}
}

// isPalm reports whether a new touch is the hand that holds the pen.
func (w *InkRouter) isPalm(at time.Duration) bool {
	return w.writing && w.strokeStart.Kind != KindFinger || w.penSeen && at-w.lastPen < palmRejectWindow
}

func (w *InkRouter) fingerDown(e Event) (ink, page []Event) {
	last := &w.fingers[len(w.fingers)-1]
	switch {
	case w.isPalm(e.At):
		last.ignored = true
	case len(w.fingers) > 2:
		last.ignored = true
	case len(w.fingers) == 1 && !w.penDetected:
		w.writing, w.strokeStart, w.strokeLast = true, e, e
		return []Event{e}, nil
	case len(w.fingers) == 2 && !w.penDetected:
		return w.secondFingerDown(e)
	case len(w.fingers) == 2 && e.At-w.fingers[0].down.At > twoFingerWindow:
		last.ignored = true // a shifting hand, not a two-finger gesture
	}
	return nil, nil
}

// secondFingerDown handles a second finger when no pen has been detected.
func (w *InkRouter) secondFingerDown(e Event) (ink, page []Event) {
	before := &w.fingers[0]
	if before.ignored {
		w.fingers[1].ignored = true
		return nil, nil
	}
	long := e.At-before.down.At > strokeCancelWindow && distance(before.down, before.now) > strokeCancelDistance
	if w.writing && long {
		w.fingers[1].ignored = true
		return nil, nil
	}
	if w.writing {
		ink = append(ink, w.endStroke(Cancel, e.At))
	}
	return ink, w.startPinch(e.At)
}

// startPinch sends both fingers to the page.
func (w *InkRouter) startPinch(at time.Duration) []Event {
	w.pinching = true
	page := make([]Event, 0, 2)
	for _, f := range w.fingers[:2] {
		d := f.now
		d.Phase, d.At = Down, at
		page = append(page, d)
	}
	return page
}

func (w *InkRouter) fingerMove(i int, e Event) (ink, page []Event) {
	f := &w.fingers[i]
	switch {
	case w.writing && w.strokeStart.Kind == KindFinger && w.strokeStart.ID == e.ID:
		w.strokeLast = e
		return []Event{e}, nil
	case f.ignored:
		return nil, nil
	case w.pinching:
		return nil, []Event{e}
	case w.penDetected && len(w.fingers) == 2 && !w.fingers[0].ignored && !w.fingers[1].ignored && distance(f.down, e) > pinchStartDistance:
		return nil, w.startPinch(e.At)
	}
	return nil, nil
}

func (w *InkRouter) fingerUp(i int, e Event) (ink, page []Event) {
	f := w.fingers[i]
	w.fingers = append(w.fingers[:i], w.fingers[i+1:]...)
	switch {
	case w.writing && w.strokeStart.Kind == KindFinger && w.strokeStart.ID == e.ID:
		w.writing = false
		return []Event{e}, nil
	case w.pinching && !f.ignored:
		page = append(page, e)
		// Cancel the other finger too, so that it neither writes nor moves the page.
		page = append(page, w.cancelFingers(e.At)...)
	}
	return nil, page
}

func distance(a, b Event) float32 { return max(abs(a.X-b.X), abs(a.Y-b.Y)) }
