package pointer

import (
	"slices"
	"sync"
	"syscall/js"
	"time"
)

// Browser converts the browser's Pointer Events to the event stream. Fyne handles only mouse events, so Browser
// listens first, in the capture phase:
//
//   - A pointer down is forwarded as a mouse down. The widget that receives it may call Claim to get that pointer's
//     full stream in order, with coalesced moves and pressure.
//   - An unclaimed pointer continues as a mouse, so fingers can press buttons and drag lists.
//
// Positions are CSS pixels, which equal Fyne's canvas units when the canvas scale is the device pixel ratio.
type Browser struct {
	mu              sync.Mutex
	activeContacts  map[int]*contact
	unclaimed       []*contact // oldest first, including pointers that have lifted
	lastVelocity    [2]float32 // velocity of the last lifted pointer, in canvas units per second
	stopFling       func(x, y float32) bool
	target          js.Value
	onLeaveTimeout  js.Func
	onCancelTimeout js.Func
	handlers        []handler
}

// contact is a pointer that is down or was just lifted. Its events are buffered until it is claimed, because Fyne sees
// it only on the next frame, when a quick tap is already over.
type contact struct {
	emit     func(Event)
	buffered []Event
	kind     Kind
	// stoppedFling means that the touch stopped a fling. Fyne is told about it only if it starts to drag.
	stoppedFling bool
}

// buffer stores an event for a later claim. A long path keeps only its start and end.
func (c *contact) buffer(e Event) {
	if len(c.buffered) >= maxBufferedEvents {
		c.buffered = slices.Delete(c.buffered, 1, 1+maxBufferedEvents/2)
	}
	c.buffered = append(c.buffered, e)
}

// ended reports whether and when the pointer lifted.
func (c *contact) ended() (at time.Duration, lifted bool) {
	last := c.buffered[len(c.buffered)-1]
	return last.Time, last.Phase == Up || last.Phase == Cancel
}

// liftVelocity returns the pointer's velocity when it lifted.
func (c *contact) liftVelocity() (v [2]float32) {
	end := c.buffered[len(c.buffered)-1]
	if end.Phase != Up {
		return v
	}
	var trail []sample
	for _, e := range c.buffered[:len(c.buffered)-1] {
		trail = append(trail, sample{e.X, e.Y, e.Time})
	}
	v[0], v[1] = endVelocity(trail, sample{end.X, end.Y, end.Time})
	return v
}

// wasNear reports whether the pointer passed near a point. Fyne may already have seen a later move, so all buffered
// events count.
func (c *contact) wasNear(x, y float32) bool {
	const room = 3
	for _, e := range c.buffered {
		if abs(e.X-x) <= room && abs(e.Y-y) <= room {
			return true
		}
	}
	return false
}

type handler struct {
	name     string
	callback js.Func
}

// Limits for unclaimed pointers. A claim normally comes within one frame.
const (
	maxBufferedEvents = 256
	maxUnclaimed      = 16
	unclaimedTimeout  = time.Second // applies to lifted pointers
)

// ListenToBrowser starts listening on the document until Close. stopFling is called on each finger or pen down; it must
// stop any fling at that point and report whether there was one. It runs in a browser callback and must not block.
func ListenToBrowser(stopFling func(x, y float32) bool) *Browser {
	b := &Browser{activeContacts: map[int]*contact{}, stopFling: stopFling, target: js.Global().Get("document")}
	b.disableNativeGestures()
	b.listen("pointerdown", b.pointerDown)
	b.listen("pointermove", b.pointerMove)
	b.listen("pointerup", b.pointerUp)
	b.listen("pointercancel", b.pointerUp)
	// Suppress the browser's emulated mouse events. Preventing pointerdown instead would make Firefox drop a second
	// finger.
	b.listen("touchstart", func(event js.Value) { event.Call("preventDefault") })
	b.onLeaveTimeout = js.FuncOf(func(js.Value, []js.Value) any {
		b.clearHover()
		return nil
	})
	b.onCancelTimeout = js.FuncOf(func(js.Value, []js.Value) any {
		b.target.Call("dispatchEvent", js.Global().Get("MouseEvent").New("mouseup", map[string]any{"bubbles": true, "clientX": -1, "clientY": -1}))
		return nil
	})
	return b
}

// disableNativeGestures stops the browser from scrolling, zooming or selecting on touch.
func (b *Browser) disableNativeGestures() {
	s := b.target.Get("documentElement").Get("style")
	s.Call("setProperty", "touch-action", "none")
	s.Call("setProperty", "overscroll-behavior", "none")
}

func (b *Browser) listen(name string, f func(event js.Value)) {
	h := handler{name, js.FuncOf(func(_ js.Value, args []js.Value) any {
		if !isNativeInput(args[0]) {
			f(args[0])
		}
		return nil
	})}
	b.handlers = append(b.handlers, h)
	b.target.Call("addEventListener", name, h.callback, map[string]any{"capture": true, "passive": false})
}

// isNativeInput reports whether an event targets a text input, which the browser handles itself.
func isNativeInput(event js.Value) bool {
	target := event.Get("target")
	if !target.Truthy() || target.Get("tagName").Type() != js.TypeString {
		return false
	}
	tag := target.Get("tagName").String()
	return tag == "INPUT" || tag == "TEXTAREA"
}

// Close stops listening, including for claimed pointers.
func (b *Browser) Close() {
	for _, h := range b.handlers {
		b.target.Call("removeEventListener", h.name, h.callback, map[string]any{"capture": true})
		h.callback.Release()
	}
	b.handlers = nil
	b.onLeaveTimeout.Release()
	b.onCancelTimeout.Release()
}

// FlingVelocity returns the velocity of the last unclaimed pointer when it lifted, in canvas units per second. It
// returns 0 while another pointer is down.
func (b *Browser) FlingVelocity() (vx, vy float32) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.activeContacts) > 0 {
		return 0, 0
	}
	return b.lastVelocity[0], b.lastVelocity[1]
}

// Claim routes the unclaimed pointer that went down at (x, y) to emit: first the buffered events, then new ones from
// browser callbacks. Further fingers that go down meanwhile go to the same emit. It returns false if there is nothing
// to claim.
func (b *Browser) Claim(x, y float32, emit func(Event)) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	at := slices.IndexFunc(b.unclaimed, func(c *contact) bool { return c.wasNear(x, y) })
	if at < 0 {
		return false
	}
	c := b.unclaimed[at]
	b.unclaimed = b.unclaimed[at+1:] // earlier pointers belonged to other widgets
	c.emit = emit
	for _, e := range c.buffered {
		emit(e)
	}
	c.buffered = nil
	return true
}

// claimedReceiver returns the receiver of a claimed pointer that is still down, or nil.
func (b *Browser) claimedReceiver() func(Event) {
	for _, c := range b.activeContacts {
		if c.emit != nil {
			return c.emit
		}
	}
	return nil
}

func (b *Browser) pointerDown(event js.Value) {
	e := toEvent(event, Down)
	b.mu.Lock()
	c := &contact{kind: e.Kind, emit: b.claimedReceiver()}
	b.activeContacts[e.ID] = c
	if c.emit != nil {
		c.emit(e)
	} else {
		c.buffer(e)
		b.unclaimed = slices.DeleteFunc(b.unclaimed, func(old *contact) bool {
			at, up := old.ended()
			return up && e.Time-at > unclaimedTimeout // e.g. a tap on a button, which never claims
		})
		b.unclaimed = append(b.unclaimed, c)
		b.unclaimed = b.unclaimed[max(0, len(b.unclaimed)-maxUnclaimed):]
	}
	claimed := c.emit != nil
	b.mu.Unlock()
	b.capture(event, e.ID)
	if e.Kind != KindFinger && (claimed || e.Kind != KindMouse) {
		// Otherwise the browser sends its own mouse events after the pen lifts.
		event.Call("preventDefault")
	}
	switch {
	case claimed:
		event.Call("stopPropagation")
	case e.Kind != KindMouse:
		if b.stopFling(e.X, e.Y) {
			c.stoppedFling = true
			return
		}
		b.dispatchMouse("mousemove", event)
		b.dispatchMouse("mousedown", event)
	}
}

// startDragIfMoved forwards a finger that stopped a fling to Fyne, from its starting point, once it has moved far
// enough to drag.
func (b *Browser) startDragIfMoved(c *contact, event js.Value) bool {
	first := c.buffered[0]
	if distanceSquared(float32(event.Get("clientX").Float())-first.X, float32(event.Get("clientY").Float())-first.Y) <= fingerMoveTolerance*fingerMoveTolerance {
		return false
	}
	c.stoppedFling = false
	b.dispatchMouseAt("mousemove", event, first.X, first.Y)
	b.dispatchMouseAt("mousedown", event, first.X, first.Y)
	return true
}

func (b *Browser) capture(event js.Value, id int) {
	target := event.Get("target")
	if target.Truthy() && target.Get("setPointerCapture").Truthy() {
		target.Call("setPointerCapture", id)
	}
}

func (b *Browser) pointerMove(event js.Value) {
	id := event.Get("pointerId").Int()
	b.mu.Lock()
	c := b.activeContacts[id]
	if c == nil {
		b.mu.Unlock()
		return
	}
	for _, e := range coalescedEvents(event) {
		if c.emit != nil {
			c.emit(e)
		} else {
			c.buffer(e)
		}
	}
	claimed := c.emit != nil
	b.mu.Unlock()
	if claimed {
		event.Call("preventDefault")
		event.Call("stopPropagation")
	} else if c.kind != KindMouse && (!c.stoppedFling || b.startDragIfMoved(c, event)) {
		b.dispatchMouse("mousemove", event)
	}
}

func (b *Browser) pointerUp(event js.Value) {
	phase := Up
	if event.Get("type").String() == "pointercancel" {
		phase = Cancel
	}
	e := toEvent(event, phase)
	b.mu.Lock()
	c := b.activeContacts[e.ID]
	delete(b.activeContacts, e.ID)
	claimed := c != nil && c.emit != nil
	switch {
	case c == nil:
	case c.emit != nil:
		c.emit(e)
	default:
		c.buffer(e)
		b.lastVelocity = c.liftVelocity()
	}
	b.mu.Unlock()
	if c != nil && c.kind != KindMouse && !c.stoppedFling {
		// Send this for claimed pointers too: Fyne saw the mouse down and needs the mouse up.
		if phase == Cancel && !claimed {
			b.cancelPress(event)
		} else {
			b.dispatchMouse("mouseup", event)
		}
		js.Global().Call("setTimeout", b.onLeaveTimeout, hoverClearDelayMillis)
	}
}

// cancelPress releases Fyne's mouse button off screen, so that a cancelled touch presses nothing. It moves sideways so
// that no list scrolls.
func (b *Browser) cancelPress(event js.Value) {
	b.dispatchMouseAt("mousemove", event, -1, float32(event.Get("clientY").Float()))
	js.Global().Call("setTimeout", b.onCancelTimeout, 0)
}

// hoverClearDelayMillis is the delay before the emulated mouse leaves after a finger lifts. Fyne must see the mouse up
// first.
const hoverClearDelayMillis = 120

// clearHover moves the emulated mouse off screen, so that the last touched widget does not stay hovered.
func (b *Browser) clearHover() {
	b.mu.Lock()
	quiet := len(b.activeContacts) == 0
	b.mu.Unlock()
	if quiet {
		b.target.Call("dispatchEvent", js.Global().Get("MouseEvent").New("mousemove", map[string]any{"bubbles": true, "clientX": -1, "clientY": -1}))
	}
}

// dispatchMouse sends Fyne a mouse event at the pointer event's position.
func (b *Browser) dispatchMouse(name string, event js.Value) {
	b.dispatchMouseAt(name, event, float32(event.Get("clientX").Float()), float32(event.Get("clientY").Float()))
}

func (b *Browser) dispatchMouseAt(name string, event js.Value, x, y float32) {
	init := map[string]any{
		"bubbles": true, "cancelable": true, "button": 0, "clientX": x, "clientY": y,
		"screenX": event.Get("screenX"), "screenY": event.Get("screenY"),
		"ctrlKey": event.Get("ctrlKey"), "shiftKey": event.Get("shiftKey"),
		"altKey": event.Get("altKey"), "metaKey": event.Get("metaKey"),
	}
	b.target.Call("dispatchEvent", js.Global().Get("MouseEvent").New(name, init))
}

func coalescedEvents(event js.Value) []Event {
	if f := event.Get("getCoalescedEvents"); f.Type() == js.TypeFunction {
		list := event.Call("getCoalescedEvents")
		if n := list.Length(); n > 0 {
			events := make([]Event, n)
			for i := range events {
				events[i] = toEvent(list.Index(i), Move)
			}
			return events
		}
	}
	return []Event{toEvent(event, Move)}
}

func toEvent(event js.Value, phase Phase) Event {
	e := Event{
		ID: event.Get("pointerId").Int(), Phase: phase, Pressure: DefaultPressure,
		X: float32(event.Get("clientX").Float()), Y: float32(event.Get("clientY").Float()),
		Time: time.Duration(event.Get("timeStamp").Float() * float64(time.Millisecond)),
	}
	switch event.Get("pointerType").String() {
	case "touch":
		e.Kind = KindFinger
	case "pen":
		e.Kind = KindPen
		e.Pressure = float32(event.Get("pressure").Float())
	}
	return e
}
