package pointer

import (
	"math"
	"slices"
	"time"
)

// TouchEventConverter converts the touch events of Fyne's mobile driver to pointer events. The driver gives no touch
// IDs, and reports a move only as a drag with a position and a delta. The converter assigns each drag to the finger that
// matches both values. After a dragging finger lifts, the driver keeps reporting the same position with a shrinking
// delta. The converter treats the first such report as the lift.
//
// The driver of Fyne 2.7.1 also shifts all positions of a drag by the drag's first delta. It starts a new drag whenever a
// finger touches or lifts.
type TouchEventConverter struct {
	fingers        []finger
	nextID         int
	shiftX, shiftY float32 // of the current drag's positions
}

type finger struct {
	id      int
	x, y    float32
	movedAt time.Duration // time of the last Down or Move
}

// driverYOffset is how far above the finger the driver reports a touch, in canvas units.
const driverYOffset = 8

// Down handles a new touch.
func (t *TouchEventConverter) Down(x, y float32, at time.Duration) []Event {
	f := finger{id: t.nextID, x: x, y: y + driverYOffset, movedAt: at}
	t.nextID++
	t.shiftX, t.shiftY = 0, 0
	t.fingers = append(t.fingers, f)
	return []Event{f.newEvent(Down, at)}
}

// Drag handles a move to (x, y) by (dx, dy).
func (t *TouchEventConverter) Drag(x, y, dx, dy float32, at time.Duration) []Event {
	y += driverYOffset
	if i := t.fingerAt(x-t.shiftX-dx, y-t.shiftY-dy); i >= 0 {
		return t.move(i, x-t.shiftX, y-t.shiftY, at)
	}
	if i := t.fingerAt(x-t.shiftX, y-t.shiftY); i >= 0 {
		return t.endTouch(i, Up, at)
	}
	if i := t.fingerAt(x-2*dx, y-2*dy); i >= 0 { // the first move of a drag
		t.shiftX, t.shiftY = dx, dy
		return t.move(i, x-dx, y-dy, at)
	}
	return nil
}

// fingerAt returns the index of the finger at (x, y), or -1.
func (t *TouchEventConverter) fingerAt(x, y float32) int {
	best, limit := -1, float32(1.5*1.5) // positions and deltas are rounded to pixels
	for i, f := range t.fingers {
		if e := distanceSquared(f.x-x, f.y-y); e <= limit {
			best, limit = i, e
		}
	}
	return best
}

func (t *TouchEventConverter) move(i int, x, y float32, at time.Duration) []Event {
	f := &t.fingers[i]
	if f.x == x && f.y == y {
		return nil
	}
	f.x, f.y, f.movedAt = x, y, at
	return []Event{f.newEvent(Move, at)}
}

// DragEnd handles the driver's drag-end event when Drag has not already detected which finger lifted. The event does
// not identify the finger, so DragEnd picks the finger that has been still for the longest time.
func (t *TouchEventConverter) DragEnd(at time.Duration) []Event {
	if len(t.fingers) == 0 {
		return nil
	}
	still := 0
	for i, f := range t.fingers {
		if f.movedAt < t.fingers[still].movedAt {
			still = i
		}
	}
	return t.endTouch(still, Up, at)
}

// Up handles a finger that lifts without dragging.
func (t *TouchEventConverter) Up(x, y float32, at time.Duration) []Event {
	return t.endNearestTouch(x, y, Up, at)
}

// Cancel handles a touch that the system interrupted or that left the widget.
func (t *TouchEventConverter) Cancel(x, y float32, at time.Duration) []Event {
	return t.endNearestTouch(x, y, Cancel, at)
}

func (t *TouchEventConverter) endNearestTouch(x, y float32, p EventPhase, at time.Duration) []Event {
	best, d := -1, float32(math.MaxFloat32)
	for i, f := range t.fingers {
		if e := distanceSquared(f.x-x, f.y-y-driverYOffset); e < d {
			best, d = i, e
		}
	}
	if best < 0 {
		return nil
	}
	return t.endTouch(best, p, at)
}

func (t *TouchEventConverter) endTouch(i int, p EventPhase, at time.Duration) []Event {
	e := t.fingers[i].newEvent(p, at)
	t.fingers = slices.Delete(t.fingers, i, i+1)
	t.shiftX, t.shiftY = 0, 0
	return []Event{e}
}

func (f finger) newEvent(p EventPhase, at time.Duration) Event {
	return Event{ID: f.id, Kind: KindFinger, Phase: p, X: f.x, Y: f.y, Pressure: DefaultPressure, Time: at}
}

func distanceSquared(dx, dy float32) float32 { return dx*dx + dy*dy }
