package pointer

import (
	"cmp"
	"math"
	"time"
)

// GestureKind is the type of a gesture.
type GestureKind uint8

// Gestures and the fields that they set. Each PanStart or PinchStart is followed by any number of Pan or Pinch and
// exactly one matching end. At most one pan or pinch is active at a time.
const (
	Tap        GestureKind = iota // X, Y
	DoubleTap                     // X, Y
	LongPress                     // X, Y; the finger is still down, and lifting it is not a tap
	PanStart                      // X, Y of the start
	Pan                           // X, Y; DX, DY since the previous gesture
	PanEnd                        // X, Y, VX, VY and Swipe
	PinchStart                    // X, Y of the midpoint
	Pinch                         // X, Y of the midpoint; DX, DY and Scale since the previous gesture
	PinchEnd                      // X, Y
)

// Direction is the direction of a swipe.
type Direction uint8

// Swipe directions. Left means that the finger moves left, which turns to the next page.
const (
	NoSwipe Direction = iota
	Left
	Right
)

// Gesture is a gesture found by a Recognizer. Each GestureKind documents which fields it sets.
type Gesture struct {
	Kind           GestureKind
	PointerKind    Kind    // pointing device
	X, Y           float32 // canvas units
	DX, DY         float32 // canvas units
	VX, VY         float32 // canvas units per second at lift; 0 if the pointer had stopped
	Scale          float32 // 1 means no change
	SwipeDirection Direction
	IsLifted       bool // a PanEnd was caused by lifting the pointer, and not by an interruption
}

// TapSlop is how far a tap may drift on each axis, in canvas units. It also applies to the mouse, because desktops
// report a touch screen as one. The patch "touch" gives Fyne's controls the same slop.
const TapSlop = 16

// isDrift reports whether a move is within TapSlop. A fraction of a unit is an effect of rounding.
func isDrift(dx, dy float32) bool { return max(abs(dx), abs(dy)) < TapSlop+1 }

// Gesture thresholds, similar to those on phones.
const (
	longPressTime        = 500 * time.Millisecond
	doubleTapTimeout     = 300 * time.Millisecond
	doubleTapDistance    = 40 // canvas units between the two taps
	velocitySampleWindow = 100 * time.Millisecond
	minSwipeDistance     = 60  // canvas units
	minSlowSwipeDistance = 250 // canvas units; at any speed, because slow frames distort the speed of native events
	minSwipeSpeed        = 300 // canvas units per second
)

// GestureRecognizer detects gestures in one event stream. The zero value is ready to use, with double taps disabled.
// It is not safe for concurrent use.
type GestureRecognizer struct {
	// DetectDoubleTap enables double taps. Single taps are then delayed by doubleTapTimeout.
	DetectDoubleTap bool

	touches        []touch // pointers that are down, oldest first; at most two
	ignoredIDs     map[int]bool
	mode           recognizerState
	pendingTap     *Gesture // a tap that may become a double tap
	expiredTap     *Gesture // the tap that Tick has reported; a busy device may deliver the second tap after that
	tapDeadline    time.Duration
	panSamples     []positionSample // recent pan samples, for the velocity
	midpoint       positionSample
	fingerDistance float32
}

type recognizerState uint8

const (
	stateIdle     recognizerState = iota
	statePressed                  // one pointer is down and has not moved
	stateConsumed                 // after a long press or double tap, until the pointer lifts
	panning
	pinching
)

type touch struct {
	id             int
	kind           Kind
	x, y           float32
	startX, startY float32
	start          time.Duration
}

type positionSample struct {
	x, y float32
	at   time.Duration
}

// NextDeadline returns when Tick must be called if no event arrives earlier, to complete a long press or single tap.
// ok is false if nothing is pending.
func (r *GestureRecognizer) NextDeadline() (at time.Duration, ok bool) {
	switch {
	case r.mode == statePressed && len(r.touches) == 1:
		return r.touches[0].start + longPressTime, true
	case r.pendingTap != nil && len(r.touches) == 0:
		return r.tapDeadline, true
	default:
		return 0, false
	}
}

// Tick advances the recognizer's time to now. It returns the gestures that are recognised by waiting, such as a long
// press or a delayed single tap.
func (r *GestureRecognizer) Tick(now time.Duration) []Gesture {
	if r.mode == statePressed && len(r.touches) == 1 && now >= r.touches[0].start+longPressTime {
		t := r.touches[0]
		r.mode = stateConsumed
		return append(r.flushPendingTap(), Gesture{Kind: LongPress, PointerKind: t.kind, X: t.startX, Y: t.startY})
	}

	if r.pendingTap != nil && len(r.touches) == 0 && now >= r.tapDeadline {
		r.expiredTap = r.pendingTap
		return r.flushPendingTap()
	}

	return nil
}

func (r *GestureRecognizer) flushPendingTap() []Gesture {
	if r.pendingTap == nil {
		return nil
	}
	g := *r.pendingTap
	r.pendingTap = nil
	return []Gesture{g}
}

// ProcessEvent processes an event and returns the gestures that it completes. It ignores invalid events (a Move
// without Down, a repeated Down), and fingers while a pen is down (palm rejection).
func (r *GestureRecognizer) ProcessEvent(e Event) []Gesture {
	before := r.Tick(e.Time)
	switch e.Phase {
	case Down:
		return append(before, r.handleDown(e)...)
	case Move:
		return append(before, r.handleMove(e)...)
	case Up, Cancel:
		return append(before, r.handleUp(e)...)
	default:
		return before
	}
}

func (r *GestureRecognizer) touchIndexByID(id int) int {
	for i, t := range r.touches {
		if t.id == id {
			return i
		}
	}
	return -1
}

func (r *GestureRecognizer) handleDown(e Event) []Gesture {
	if r.touchIndexByID(e.ID) >= 0 || r.ignoredIDs[e.ID] {
		return nil
	}

	wouldPairWithPen := len(r.touches) == 1 && (r.touches[0].kind == KindPen || e.Kind == KindPen)
	if len(r.touches) == 2 || wouldPairWithPen {
		if r.ignoredIDs == nil {
			r.ignoredIDs = map[int]bool{}
		}
		r.ignoredIDs[e.ID] = true
		return nil
	}

	t := touch{id: e.ID, kind: e.Kind, x: e.X, y: e.Y, startX: e.X, startY: e.Y, start: e.Time}
	r.touches = append(r.touches, t)
	if len(r.touches) == 1 {
		r.mode = statePressed
		r.panSamples = r.panSamples[:0]
		return r.handleSecondTap(t)
	}

	gestures := r.flushPendingTap()
	if r.mode == panning {
		gestures = append(gestures, Gesture{
			Kind:        PanEnd,
			PointerKind: r.touches[0].kind,
			X:           r.touches[0].x,
			Y:           r.touches[0].y,
		})
	}

	r.mode = pinching
	r.midpoint, r.fingerDistance = r.fingerMidpointAndDistance(e.Time)
	return append(gestures, Gesture{Kind: PinchStart, PointerKind: e.Kind, X: r.midpoint.x, Y: r.midpoint.y, Scale: 1})
}

// handleSecondTap reports a double tap as soon as the second touch goes down, because users expect a response at that
// moment.
func (r *GestureRecognizer) handleSecondTap(t touch) []Gesture {
	first := cmp.Or(r.pendingTap, r.expiredTap)
	r.expiredTap = nil
	if first == nil || t.start >= r.tapDeadline {
		return nil
	}
	if distanceSquared(first.X-t.x, first.Y-t.y) > doubleTapDistance*doubleTapDistance {
		return r.flushPendingTap()
	}

	r.pendingTap = nil
	r.mode = stateConsumed
	return []Gesture{{Kind: DoubleTap, PointerKind: t.kind, X: first.X, Y: first.Y}}
}

func (r *GestureRecognizer) fingerMidpointAndDistance(at time.Duration) (positionSample, float32) {
	a, b := r.touches[0], r.touches[1]
	spread := float32(math.Hypot(float64(a.x-b.x), float64(a.y-b.y)))
	return positionSample{(a.x + b.x) / 2, (a.y + b.y) / 2, at}, max(spread, 1)
}

func (r *GestureRecognizer) handleMove(e Event) []Gesture {
	i := r.touchIndexByID(e.ID)
	if i < 0 {
		return nil
	}

	t := &r.touches[i]
	dx, dy := e.X-t.x, e.Y-t.y
	t.x, t.y = e.X, e.Y
	switch r.mode {
	case statePressed:
		if isDrift(t.x-t.startX, t.y-t.startY) {
			return nil
		}
		gestures := append(r.flushPendingTap(), r.startPan(*t, t.startX, t.startY, t.start)...)
		return append(gestures, r.pan(*t, t.x-t.startX, t.y-t.startY, e.Time))
	case panning:
		return []Gesture{r.pan(*t, dx, dy, e.Time)}
	case pinching:
		middle, spread := r.fingerMidpointAndDistance(e.Time)
		g := Gesture{
			Kind:        Pinch,
			PointerKind: t.kind,
			X:           middle.x,
			Y:           middle.y,
			DX:          middle.x - r.midpoint.x,
			DY:          middle.y - r.midpoint.y,
			Scale:       spread / r.fingerDistance,
		}

		r.midpoint = middle
		r.fingerDistance = spread
		return []Gesture{g}
	default:
		return nil
	}
}

func (r *GestureRecognizer) startPan(t touch, x, y float32, at time.Duration) []Gesture {
	r.mode = panning
	r.panSamples = append(r.panSamples[:0], positionSample{x, y, at})
	return []Gesture{{Kind: PanStart, PointerKind: t.kind, X: x, Y: y}}
}

func (r *GestureRecognizer) pan(t touch, dx, dy float32, at time.Duration) Gesture {
	r.panSamples = append(r.panSamples, positionSample{t.x, t.y, at})
	if len(r.panSamples) > 64 {
		r.panSamples = append(r.panSamples[:0], r.panSamples[32:]...)
	}
	return Gesture{Kind: Pan, PointerKind: t.kind, X: t.x, Y: t.y, DX: dx, DY: dy}
}

func (r *GestureRecognizer) handleUp(e Event) []Gesture {
	if r.ignoredIDs[e.ID] {
		delete(r.ignoredIDs, e.ID)
		return nil
	}

	i := r.touchIndexByID(e.ID)
	if i < 0 {
		return nil
	}

	t := r.touches[i]
	r.touches = append(r.touches[:i], r.touches[i+1:]...)
	was := r.mode
	r.mode = stateIdle

	switch was {
	case statePressed:
		if e.Phase == Cancel {
			return nil
		}
		return r.handleTap(t, e.Time)
	case panning:
		return []Gesture{r.endPan(t, e)}
	case pinching:
		// One finger of the pinch has lifted. The finger that is still down now starts a pan gesture.
		rest := &r.touches[0]
		rest.startX = rest.x
		rest.startY = rest.y
		rest.start = e.Time
		end := Gesture{Kind: PinchEnd, PointerKind: t.kind, X: r.midpoint.x, Y: r.midpoint.y, Scale: 1}
		return append([]Gesture{end}, r.startPan(*rest, rest.x, rest.y, e.Time)...)
	default:
		return nil
	}
}

func (r *GestureRecognizer) handleTap(t touch, at time.Duration) []Gesture {
	g := Gesture{Kind: Tap, PointerKind: t.kind, X: t.startX, Y: t.startY}
	if !r.DetectDoubleTap {
		return []Gesture{g}
	}
	r.pendingTap = &g
	r.tapDeadline = at + doubleTapTimeout
	return nil
}

func (r *GestureRecognizer) endPan(t touch, e Event) Gesture {
	g := Gesture{Kind: PanEnd, PointerKind: t.kind, X: t.x, Y: t.y}
	if e.Phase == Cancel {
		return g
	}

	g.IsLifted = true
	g.VX, g.VY = endVelocity(r.panSamples, positionSample{t.x, t.y, e.Time})
	dx, dy := t.x-t.startX, t.y-t.startY
	isFast := abs(g.VX) >= minSwipeSpeed
	isOnward := (g.VX > 0) == (dx > 0)
	isFlick := abs(dx) >= minSwipeDistance && isFast && isOnward

	isLong := abs(dx) >= minSlowSwipeDistance && (isOnward || !isFast)
	if (isFlick || isLong) && abs(dx) > 2*abs(dy) {
		g.SwipeDirection = Left
		if dx > 0 {
			g.SwipeDirection = Right
		}
	}

	return g
}

func abs(v float32) float32 { return max(v, -v) }

func distanceSquared(dx, dy float32) float32 { return dx*dx + dy*dy }
