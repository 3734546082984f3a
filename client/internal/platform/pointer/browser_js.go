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
//   - A pointer down is forwarded as a mouse down. The widget that receives it may call AttachReceiver to get that pointer's
//     full stream in order, with coalesced moves and pressure.
//   - Any other pointer continues as a mouse, so fingers can press buttons and drag lists. Only the newest one does, and
//     a finger never replaces a pen, so a resting hand does not spoil a tap.
//
// Positions are CSS pixels, which equal Fyne's canvas units when the canvas scale is the device pixel ratio.
type Browser struct {
	mu                      sync.Mutex
	activeContacts          map[int]*pointerContact
	contactsWithoutReceiver []*pointerContact // oldest first, including pointers that have lifted
	lastVelocity            [2]float32        // velocity of the last lifted pointer, in canvas units per second
	stopFling               func(x, y float32) bool
	target                  js.Value
	onLeaveTimeout          js.Func
	mouseOwner              *pointerContact // the finger or pen that holds Fyne's mouse button down, or nil
	mouseX, mouseY          float32
	lastKind                Kind // of the last pointer that went down
	palms                   palmFilter
	handlers                []domEventListener
}

// pointerContact is a finger, pen or mouse that is down or was just lifted. Its events are buffered until a widget
// calls AttachReceiver. The buffer is needed because Fyne notices a pointer only on the next frame, when a quick tap
// has already ended.
type pointerContact struct {
	sendToReceiver func(Event)
	bufferedEvents []Event
	kind           Kind
	start          Event
	// dragsOnly is true if this touch stopped inertial scrolling or is on an HTML text input. Such a touch is forwarded
	// to Fyne only if it starts to drag vertically.
	dragsOnly bool
	isPalm    bool // it has grown into one
}

// bufferEvent stores an event until a widget calls AttachReceiver. Of a long path, only the start and the end are kept.
func (c *pointerContact) bufferEvent(e Event) {
	if len(c.bufferedEvents) >= maxBufferedEvents {
		c.bufferedEvents = slices.Delete(c.bufferedEvents, 1, 1+maxBufferedEvents/2)
	}
	c.bufferedEvents = append(c.bufferedEvents, e)
}

// liftTime reports whether and when the pointer lifted.
func (c *pointerContact) liftTime() (at time.Duration, lifted bool) {
	last := c.bufferedEvents[len(c.bufferedEvents)-1]
	return last.Time, last.Phase == Up || last.Phase == Cancel
}

// liftVelocity returns the pointer's velocity when it lifted.
func (c *pointerContact) liftVelocity() (v [2]float32) {
	end := c.bufferedEvents[len(c.bufferedEvents)-1]
	if end.Phase != Up {
		return v
	}

	var trail []positionSample
	for _, e := range c.bufferedEvents[:len(c.bufferedEvents)-1] {
		trail = append(trail, positionSample{e.X, e.Y, e.Time})
	}

	v[0], v[1] = endVelocity(trail, positionSample{end.X, end.Y, end.Time})
	return v
}

// wasNear reports whether the pointer passed near a point. It checks all buffered events, because Fyne may report the
// position of any of them.
func (c *pointerContact) wasNear(x, y float32) bool {
	const room = 3
	for _, e := range c.bufferedEvents {
		if abs(e.X-x) <= room && abs(e.Y-y) <= room {
			return true
		}
	}
	return false
}

type domEventListener struct {
	name     string
	callback js.Func
}

// Limits for pointers for which no widget has called AttachReceiver yet. A widget normally calls it within one frame.
const (
	maxBufferedEvents          = 256
	maxContactsWithoutReceiver = 16
	attachReceiverTimeout      = time.Second // applies to lifted pointers
)

// ListenToBrowser listens for pointer events on the HTML document until Close is called. stopFling is called whenever a
// finger or pen goes down. It must stop any inertial scrolling at that position and report whether it stopped any. It
// runs in a browser callback and must not block.
func ListenToBrowser(stopFling func(x, y float32) bool) *Browser {
	b := &Browser{activeContacts: map[int]*pointerContact{}, stopFling: stopFling, target: js.Global().Get("document")}
	b.disableNativeGestures()
	b.listen("pointerdown", b.pointerDown)
	b.listen("pointermove", b.pointerMove)
	b.listen("pointerup", b.pointerUp)
	b.listen("pointercancel", b.pointerUp)

	// Prevent the default action of touchstart, so that the browser does not emulate mouse events for a touch. Doing
	// this on pointerdown instead would make Firefox ignore a second finger.
	b.listen("touchstart", func(event js.Value) {
		if !isNativeInput(event) {
			event.Call("preventDefault")
		}
	})

	b.onLeaveTimeout = js.FuncOf(func(js.Value, []js.Value) any {
		b.clearHover()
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
	h := domEventListener{name, js.FuncOf(func(_ js.Value, args []js.Value) any {
		f(args[0])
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

// Close stops listening for events, including those of pointers that a widget is receiving.
func (b *Browser) Close() {
	for _, h := range b.handlers {
		b.target.Call("removeEventListener", h.name, h.callback, map[string]any{"capture": true})
		h.callback.Release()
	}
	b.handlers = nil
	b.onLeaveTimeout.Release()
}

// IsTouch reports whether the last pointer that went down was a finger or a pen.
func (b *Browser) IsTouch() bool { return b.lastKind != KindMouse }

// IsPen reports whether the last pointer that went down was a pen.
func (b *Browser) IsPen() bool { return b.lastKind == KindPen }

// FlingVelocity returns the velocity, in canvas units per second, at which the last pointer lifted. It ignores pointers
// for which a widget called AttachReceiver. It returns 0 while another pointer is down.
func (b *Browser) FlingVelocity() (vx, vy float32) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.activeContacts) > 0 {
		return 0, 0
	}
	return b.lastVelocity[0], b.lastVelocity[1]
}

// AttachReceiver sends the events of the pointer that went down at (x, y) to emit. It first sends the buffered events,
// and then new ones from browser callbacks. The events of further fingers that go down meanwhile also go to emit. It
// returns false if no pointer there is waiting for a receiver.
func (b *Browser) AttachReceiver(x, y float32, emit func(Event)) bool {
	b.mu.Lock()
	defer b.mu.Unlock()

	at := slices.IndexFunc(b.contactsWithoutReceiver, func(c *pointerContact) bool { return c.wasNear(x, y) })
	if at < 0 {
		return false
	}

	c := b.contactsWithoutReceiver[at]
	b.contactsWithoutReceiver = b.contactsWithoutReceiver[at+1:] // earlier pointers belonged to other widgets
	c.sendToReceiver = emit

	for _, e := range c.bufferedEvents {
		emit(e)
	}

	c.bufferedEvents = nil
	return true
}

// activeReceiver returns the function that AttachReceiver attached to a pointer that is still down and is no palm, or nil.
func (b *Browser) activeReceiver() func(Event) {
	for _, c := range b.activeContacts {
		if c.sendToReceiver != nil && !c.isPalm {
			return c.sendToReceiver
		}
	}
	return nil
}

func (b *Browser) pointerDown(event js.Value) {
	e := toEvent(event, Down)
	onInput := isNativeInput(event)
	if b.palms.isPalm(e) {
		return
	}

	b.lastKind = e.Kind
	if onInput && e.Kind == KindMouse {
		return
	}

	c, claimed := b.addContact(e, onInput)
	if onInput {
		return
	}

	b.capturePointer(event, e.ID)
	if e.Kind != KindFinger && (claimed || e.Kind != KindMouse) {
		// Without preventDefault, the browser would send its own mouse events after the pen lifts.
		event.Call("preventDefault")
	}

	switch {
	case claimed:
		event.Call("stopPropagation")
	case e.Kind == KindMouse:
		// Fyne gets the browser's own mouse events
	case b.stopFling(e.X, e.Y):
		c.dragsOnly = true
	default:
		b.pressMouse(c, event)
	}
}

// addContact records a pointer that went down. claimed is true if it has joined the pointers of a receiver. A pen never
// joins, because it may be tapping a button while the hand rests on the page.
func (b *Browser) addContact(e Event, onInput bool) (c *pointerContact, claimed bool) {
	b.mu.Lock()
	defer b.mu.Unlock()

	c = &pointerContact{kind: e.Kind, dragsOnly: onInput, start: e}
	if e.Kind != KindPen && !onInput {
		c.sendToReceiver = b.activeReceiver()
	}

	b.activeContacts[e.ID] = c
	if c.sendToReceiver != nil {
		c.sendToReceiver(e)
		return c, true
	}

	c.bufferEvent(e)
	b.contactsWithoutReceiver = slices.DeleteFunc(b.contactsWithoutReceiver, func(old *pointerContact) bool {
		at, up := old.liftTime()
		return up && e.Time-at > attachReceiverTimeout // e.g. a tap on a button, which never claims
	})
	b.contactsWithoutReceiver = append(b.contactsWithoutReceiver, c)
	b.contactsWithoutReceiver = b.contactsWithoutReceiver[max(0, len(b.contactsWithoutReceiver)-maxContactsWithoutReceiver):]

	return c, false
}

// pressMouse presses Fyne's mouse button where c went down, unless c is a finger and a pen holds the button.
func (b *Browser) pressMouse(c *pointerContact, event js.Value) {
	if b.mouseOwner != nil {
		if b.mouseOwner.kind == KindPen && c.kind == KindFinger {
			return
		}
		b.cancelPress(event)
	}

	b.mouseOwner = c
	b.moveMouse(event, c.start.X, c.start.Y)
	b.dispatchMouse("mousedown", event)
}

func (b *Browser) capturePointer(event js.Value, id int) {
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
		if event.Get("pointerType").String() != "mouse" { // a hovering pen, or a palm
			b.palms.isPalm(toEvent(event, Move))
		}
		return
	}

	for _, e := range coalescedEvents(event) {
		c.isPalm = b.palms.isPalm(e)
		if c.sendToReceiver != nil {
			c.sendToReceiver(e)
		} else {
			c.bufferEvent(e)
		}
	}

	claimed := c.sendToReceiver != nil
	b.mu.Unlock()
	if claimed {
		event.Call("preventDefault")
		event.Call("stopPropagation")
		return
	}

	if c.isPalm { // a hand touches with a small part first
		if b.mouseOwner == c {
			b.cancelPress(event)
			b.mouseOwner = nil
		}
		return
	}

	e := toEvent(event, Move)
	if c.dragsOnly && !isDrift(0, e.Y-c.start.Y) {
		c.dragsOnly = false
		b.pressMouse(c, event)
	}

	if b.mouseOwner == c {
		b.moveMouse(event, e.X, e.Y)
	}
}

func (b *Browser) pointerUp(event js.Value) {
	phase := Up
	if event.Get("type").String() == "pointercancel" {
		phase = Cancel
	}

	e := toEvent(event, phase)
	b.palms.isPalm(e)
	b.mu.Lock()
	c := b.activeContacts[e.ID]
	delete(b.activeContacts, e.ID)

	switch {
	case c == nil:
		// not a tracked contact, such as a palm
	case c.sendToReceiver != nil:
		c.sendToReceiver(e)
	default:
		c.bufferEvent(e)
		b.lastVelocity = c.liftVelocity()
	}
	b.mu.Unlock()

	if c == nil || c != b.mouseOwner {
		return
	}

	if phase == Cancel {
		b.cancelPress(event)
	} else { // also if a widget receives this pointer directly, because Fyne saw the mouse-down event
		b.dispatchMouse("mouseup", event)
	}

	b.mouseOwner = nil
	js.Global().Call("setTimeout", b.onLeaveTimeout, hoverClearDelayMillis)
}

// cancelPress releases Fyne's mouse button outside the screen, so that it activates no button. It moves the mouse
// horizontally, so that no list scrolls.
func (b *Browser) cancelPress(event js.Value) {
	if b.mouseOwner.sendToReceiver == nil {
		b.moveMouse(event, -2*TapSlop, b.mouseY)
	}
	b.dispatchMouse("mouseup", event)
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
		b.target.Call("dispatchEvent", js.Global().Get("MouseEvent").New("mousemove", map[string]any{
			"bubbles": true,
			"clientX": -1,
			"clientY": -1,
		}))
	}
}

func (b *Browser) moveMouse(event js.Value, x, y float32) {
	b.mouseX, b.mouseY = x, y
	b.dispatchMouse("mousemove", event)
}

// dispatchMouse sends Fyne a mouse event with the modifier keys of a pointer event.
func (b *Browser) dispatchMouse(name string, event js.Value) {
	init := map[string]any{
		"bubbles": true, "cancelable": true, "button": 0, "clientX": b.mouseX, "clientY": b.mouseY,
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

func toEvent(event js.Value, phase EventPhase) Event {
	e := Event{
		ID:       event.Get("pointerId").Int(),
		Phase:    phase,
		Pressure: DefaultPressure,
		X:        float32(event.Get("clientX").Float()),
		Y:        float32(event.Get("clientY").Float()),
		Time:     time.Duration(event.Get("timeStamp").Float() * float64(time.Millisecond)),
	}

	switch event.Get("pointerType").String() {
	case "touch":
		e.Kind = KindFinger
		e.ContactSize = float32(max(event.Get("width").Float(), event.Get("height").Float()))
	case "pen":
		e.Kind = KindPen
		e.Pressure = float32(event.Get("pressure").Float())
	}

	return e
}
