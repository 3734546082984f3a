// Package pointer unifies mouse, touch and pen input into one event stream and recognises gestures in it.
//
// The stream and the recognisers are pure: they use no UI toolkit, clock or goroutine, and each event carries its
// time. MouseEventConverter and Browser convert platform events to the stream.
package pointer

import "time"

// Kind is the type of pointing device.
type Kind uint8

// Pointer kinds.
const (
	KindMouse Kind = iota
	KindFinger
	KindPen
)

// EventPhase is the type of a pointer event.
type EventPhase uint8

// Phases of a pointer event. For one ID, only Move occurs between Down and Up or Cancel. Hover comes from pointers that are not down.
const (
	Down EventPhase = iota
	Move
	Up
	Cancel // the system interrupted the pointer; discard its action
	Hover
)

// DefaultPressure is reported by devices without a pressure sensor.
const DefaultPressure float32 = 0.5

// Event is one sample of one pointer.
type Event struct {
	ID          int // constant from Down to Up, and unique per finger
	Kind        Kind
	Phase       EventPhase
	X, Y        float32       // canvas units, relative to the listener
	Pressure    float32       // 0 to 1, or DefaultPressure
	ContactSize float32       // the longer side of a touch in canvas units, or 0 if unknown
	Time        time.Duration // monotonic time since an arbitrary origin
}

// WheelEvent is a scroll from a mouse wheel or a two-finger touchpad gesture.
type WheelEvent struct {
	X, Y   float32 // pointer position in canvas units
	DX, DY float32 // canvas units; positive DY scrolls up
	IsZoom bool    // Ctrl is held: zoom instead of scrolling
}
