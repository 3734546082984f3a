package pointer

import "time"

// MouseEventConverter converts desktop mouse events to this package's Event values. On desktops, touch and pen input
// also arrives as mouse events, without pressure.
type MouseEventConverter struct {
	buttonDown bool
	x, y       float32
}

const mouseID = 0

// Press handles the primary button going down. A repeated press is ignored.
func (m *MouseEventConverter) Press(x, y float32, at time.Duration) []Event {
	if m.buttonDown {
		return nil
	}
	m.buttonDown = true
	m.x = x
	m.y = y
	return []Event{m.newEvent(Down, at)}
}

// Motion handles a mouse move, with or without the button pressed.
func (m *MouseEventConverter) Motion(x, y float32, at time.Duration) []Event {
	m.x, m.y = x, y
	if m.buttonDown {
		return []Event{m.newEvent(Move, at)}
	}
	return []Event{m.newEvent(Hover, at)}
}

// Release handles the primary button going up. It is ignored if the button was not down.
func (m *MouseEventConverter) Release(x, y float32, at time.Duration) []Event {
	if !m.buttonDown {
		return nil
	}
	m.buttonDown = false
	m.x = x
	m.y = y
	return []Event{m.newEvent(Up, at)}
}

// ReleaseAtLastPosition calls Release with the last known mouse position. Use it for drag-end events, which carry no
// position.
func (m *MouseEventConverter) ReleaseAtLastPosition(at time.Duration) []Event {
	return m.Release(m.x, m.y, at)
}

func (m *MouseEventConverter) newEvent(p EventPhase, at time.Duration) Event {
	return Event{ID: mouseID, Kind: KindMouse, Phase: p, X: m.x, Y: m.y, Pressure: DefaultPressure, Time: at}
}
