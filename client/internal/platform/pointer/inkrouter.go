package pointer

import (
	"slices"
	"time"
)

// InkRouter splits a pointer stream into ink events and page events, which go on to a GestureRecognizer.
//
//   - A pen always writes. It cancels whatever the fingers were doing.
//   - Fingers and the mouse move the page. While FingerWrites is set, one finger or the mouse writes, and two fingers
//     move the page.
//   - A palm does nothing. That is a large touch, or any touch while the pen writes or just after.
//
// The zero value is ready to use. It is not safe for concurrent use.
type InkRouter struct {
	// FingerWrites is cleared when a pen goes down.
	FingerWrites bool

	contacts []contact // pointers that are down, oldest first
	penUse
}

type contact struct {
	first, last Event
	role        contactRole
	reach       float32 // the greatest distance from first
}

type contactRole uint8

const (
	roleIgnored contactRole = iota // until it lifts
	roleInk
	rolePage
	roleWaiting // a second touch that is a part of the hand unless the two move
)

const (
	// maxTwoFingerDelay is the longest time between the touches of a two-finger gesture while a pen is in use.
	maxTwoFingerDelay = 250 * time.Millisecond
	// A second finger within strokeCancelWindow starts a two-finger gesture. A later one takes over from a resting hand.
	strokeCancelWindow = 400 * time.Millisecond
	maxRestingReach    = 24 // canvas units
)

// IsWriting reports whether a stroke is in progress.
func (r *InkRouter) IsWriting() bool { return r.find(roleInk) != nil }

// StartsStroke reports whether a pointer going down now would start a stroke.
func (r *InkRouter) StartsStroke(e Event) bool {
	writer := r.find(roleInk)
	switch {
	case r.indexOf(e) >= 0:
		return false
	case e.Kind == KindPen:
		return writer == nil || writer.first.Kind != KindPen
	}

	isWriterResting := writer != nil && writer.first.Kind == KindFinger &&
		e.Time-writer.first.Time > strokeCancelWindow && writer.reach <= maxRestingReach
	isFree := writer == nil || isWriterResting
	return r.FingerWrites && isFree && r.find(rolePage) == nil && !r.isPalm(e)
}

// RouteEvent processes an event. inkEvents holds Down, Move and Up of one pointer at a time, or Cancel to discard the
// stroke. It also holds the Hover of a pointer that would write.
func (r *InkRouter) RouteEvent(e Event) (inkEvents, pageEvents []Event) {
	r.notePen(e)
	i := r.indexOf(e)
	switch {
	case e.Phase == Hover && (r.FingerWrites || e.Kind == KindPen):
		return []Event{e}, nil
	case e.Phase == Hover:
		return nil, []Event{e}
	case e.Phase == Down && i < 0:
		return r.down(e)
	case e.Phase == Down || i < 0:
		return nil, nil
	case e.Phase == Move:
		return r.move(&r.contacts[i], e)
	}

	role := r.contacts[i].role
	r.contacts = slices.Delete(r.contacts, i, i+1)

	inkEvents, pageEvents = role.route(e)
	if role == rolePage && r.FingerWrites { // the other finger must neither write nor move the page
		_, rest := r.cancel(e.Time, rolePage)
		pageEvents = append(pageEvents, rest...)
	}

	return inkEvents, pageEvents
}

func (role contactRole) route(e Event) (inkEvents, pageEvents []Event) {
	switch role {
	case roleInk:
		return []Event{e}, nil
	case rolePage:
		return nil, []Event{e}
	}
	return nil, nil
}

func (r *InkRouter) down(e Event) (inkEvents, pageEvents []Event) {
	c := contact{first: e, last: e}
	writer := r.find(roleInk)
	other := r.find(rolePage)
	switch {
	case r.StartsStroke(e):
		inkEvents, pageEvents = r.cancel(e.Time, roleInk, rolePage, roleWaiting)
		c.role = roleInk
		inkEvents = append(inkEvents, e)
		r.FingerWrites = r.FingerWrites && e.Kind != KindPen
	case e.Kind == KindPen || r.isPalm(e):
		// a second pen or a palm is ignored
	case writer != nil:
		if e.Time-writer.first.Time <= strokeCancelWindow && writer.first.Kind == KindFinger && e.Kind == KindFinger {
			inkEvents = []Event{writer.event(Cancel, e.Time)}
			pageEvents = []Event{writer.event(Down, e.Time), e}
			writer.role = rolePage
			c.role = rolePage
		}
	case other == nil || !r.isPenInUse(e.Time):
		c.role = rolePage
		pageEvents = []Event{e}
	case e.Time-other.first.Time <= maxTwoFingerDelay:
		c.role = roleWaiting
	}

	r.contacts = append(r.contacts, c)
	return inkEvents, pageEvents
}

func (r *InkRouter) move(c *contact, e Event) (inkEvents, pageEvents []Event) {
	c.last = e
	c.reach = max(c.reach, distance(c.first, e))
	if role := c.role; r.hasSeenPen && r.isLarge(e) { // a hand touches with a small part first
		c.role = roleIgnored
		return role.route(c.event(Cancel, e.Time))
	}

	second := r.find(roleWaiting)
	isOneOfPair := second != nil && (c == second || c.role == rolePage)
	if isOneOfPair && distance(c.first, e) > TapSlop {
		second.role = rolePage
		if second == c {
			return nil, []Event{c.event(Down, e.Time)}
		}
		return nil, []Event{second.event(Down, e.Time), e}
	}

	return c.role.route(e)
}

// cancel ends the actions of the pointers with the given roles, and ignores them until they lift.
func (r *InkRouter) cancel(at time.Duration, roles ...contactRole) (inkEvents, pageEvents []Event) {
	for i, c := range r.contacts {
		if slices.Contains(roles, c.role) {
			ink, page := c.role.route(c.event(Cancel, at))
			inkEvents = append(inkEvents, ink...)
			pageEvents = append(pageEvents, page...)
			r.contacts[i].role = roleIgnored
		}
	}

	return inkEvents, pageEvents
}

func (c *contact) event(phase EventPhase, at time.Duration) Event {
	e := c.last
	e.Phase = phase
	e.Time = at
	return e
}

func (r *InkRouter) find(role contactRole) *contact {
	for i := range r.contacts {
		if r.contacts[i].role == role {
			return &r.contacts[i]
		}
	}
	return nil
}

func (r *InkRouter) indexOf(e Event) int {
	return slices.IndexFunc(r.contacts, func(c contact) bool { return c.first.ID == e.ID && c.first.Kind == e.Kind })
}

func (r *InkRouter) isPalm(e Event) bool {
	followsPen := r.hasSeenPen && e.Time-r.lastPenTime < palmRejectionPeriod
	return e.Kind == KindFinger && (r.isLarge(e) || followsPen)
}

func distance(a, b Event) float32 { return max(abs(a.X-b.X), abs(a.Y-b.Y)) }
