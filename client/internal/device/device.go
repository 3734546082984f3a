// Package device is one device of a person: it knows rooms, signs in and is
// inside one, and has there what the session sees. A wish is decided here,
// shown at once, kept and sent when the server can be reached. It tells of
// changes, and has notices for the person. Of what meetings are for it knows
// nothing: the rooms of features Join it.
package device

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"phonghop/client/internal/cache"
	"phonghop/client/internal/session"
	"phonghop/shared/discovery"
	"phonghop/shared/protocol"
	"phonghop/shared/replica"
)

// Stage is where a device stands on its way into a room.
type Stage string

// The stages.
const (
	StageRooms  Stage = "rooms"   // show Rooms
	StageSignIn Stage = "sign_in" // show SignIn
	StageInside Stage = "inside"  // show Meetings and what is behind it
)

// Finder lists the rooms on the network; *discovery.Browser is one.
type Finder interface {
	Rooms() []discovery.Room
	Updates() <-chan struct{}
	Stop()
}

// Options are what a Controller is made with.
type Options struct {
	// Dir is where the device keeps what it read and what waits to be sent.
	// Empty: in memory only, as in a browser.
	Dir string
	// CacheBytes bounds what is kept in Dir; 0 means 2 GB.
	CacheBytes int64
	// Program names the client program and its version.
	Program string
	// DeviceName is what the server notes of this device, e.g. "Tablet 12".
	DeviceName string
	// Home is the address of the only room there is, as a browser knows it
	// from its own page; "" to choose one. It skips StageRooms.
	Home string
	// Resumed says that this start goes on with the one before, as a tab does
	// whose page is loaded anew: nobody else had the device in between.
	Resumed bool
	// Shared says that a sign-in that is found in Home is on a device that is not
	// the person's own.
	Shared bool
	// Visit opens the page of another room at a meeting, where the client is a page
	// itself; nil where it goes there without. The device may be shared.
	Visit func(base, meeting string, shared bool)
	// Now is the device's clock; nil means time.Now.
	Now func() time.Time
	// Find starts to look for rooms; nil means by multicast DNS, where the
	// platform has it.
	Find func(probe discovery.Prober) Finder
}

// Notice is something to tell the person, once: a wish the server refused, or
// something that did not work behind the scenes.
type Notice struct {
	// Code is a refusal code the screens have words for.
	Code string
	// Args are for the words.
	Args []string
	// Meeting is the meeting concerned, "" for none.
	Meeting string
}

// Part is what a room of the client hears from the device, which tells all of
// them alike. What a room has no use for it leaves out.
type Part struct {
	// Entered: somebody comes in, and nothing is shown to him yet. What the
	// room had of the person before him ends here.
	Entered func(in *Stay)
	// Changed: the session knows something new, or Renew was called.
	Changed func(in *Stay)
	// Settle follows changes up, one call at a time: also when the network is
	// back.
	Settle func(in *Stay, v session.View)
	// Refused: the server refused a wish. taken says that the person need not
	// be told.
	Refused func(r replica.Refused) (taken bool)
	// Left: the person leaves; the session still takes wishes.
	Left func(in *Stay)
	// Unsent names records of a person that nobody else has: they stay when the
	// device is told to forget him.
	Unsent func(area *cache.Area) []string
}

// Device is one device of a person: it knows rooms, signs in, is inside, and
// has there what the session sees. It knows nothing of what meetings are for.
type Device struct {
	opt    Options
	store  *cache.Store
	device *cache.Area
	id     string              // the device's, random, kept across starts
	key    string              // protocol.SignInRequest.DeviceKey: like id, but secret
	resets []protocol.PINReset // of the last sign-in, until they are shown
	outbox string              // this program's, see session.Options
	fickle bool                // it was told that nothing can be kept here
	finder Finder
	parts  []Part // fixed before Start
	ctx    context.Context
	cancel context.CancelFunc
	all    sync.WaitGroup

	// dirty says that something may have changed, told that there is
	// something to tell.
	dirty, told chan struct{}

	entering sync.Mutex // held while somebody comes in
	mu       sync.Mutex
	closed   bool
	rooms    []knownRoom
	answers  map[string]Answer // of known rooms, by address
	entry    entry
	inside   *Stay
	moving   bool // from one room into another
	view     session.View
	notices  []Notice
	hearers  map[int]func()
	readers  map[int]func(Notice)
	next     int // number of the next hearer
}

// Stay is being in a room, as one person.
type Stay struct {
	device  *Device
	Session *session.Session
	room    knownRoom
	Area    *cache.Area     // what is kept here for this person
	Context context.Context // ends with it
	cancel  context.CancelFunc
	// opened has the meetings that a screen shows, followed those that the
	// session was told to follow.
	opened, followed map[string]bool
}

// New makes a device. The rooms of features Join it; then Start.
func New(opt Options) *Device {
	if opt.Now == nil {
		opt.Now = time.Now
	}
	ctx, cancel := context.WithCancel(context.Background())
	c := &Device{
		opt: opt, ctx: ctx, cancel: cancel,
		dirty: make(chan struct{}, 1), told: make(chan struct{}, 1),
		answers: map[string]Answer{}, hearers: map[int]func(){}, readers: map[int]func(Notice){},
	}
	c.store = cache.Open(opt.Dir, opt.CacheBytes)
	c.device = c.store.Area()
	c.id, c.key = deviceID(c.device, recordDevice), deviceID(c.device, recordKey)
	c.outbox = ownOutbox()
	c.rooms = knownRooms(c.device)
	return c
}

// Join has a room of features hear what the device tells all of them, in the
// order in which they join.
func (c *Device) Join(p Part) { c.parts = append(c.parts, p) }

// Start goes into the last room by itself where this device was left signed in.
func (c *Device) Start() {
	c.wipeShared()
	c.all.Go(c.notify)
	c.find()
	switch {
	case c.opt.Home != "":
		c.comeHome()
	case len(c.rooms) > 0 && c.rooms[0].Token != "":
		c.goInside(c.rooms[0], nil)
	}
}

// Close ends everything, waits for it, and keeps what waits to be sent.
func (c *Device) Close() {
	c.mu.Lock()
	if c.closed {
		c.mu.Unlock()
		return
	}
	c.closed = true
	in := c.inside
	c.mu.Unlock()
	c.cancel()
	c.leave(in)
	c.wipeShared()
	if c.finder != nil {
		c.finder.Stop()
	}
	c.all.Wait()
}

// Subscribe has f called whenever models may have changed: on a goroutine of
// the device's own, many changes in one call, never two calls at a time.
// f may call every method but Close. cancel ends it.
func (c *Device) Subscribe(f func()) (cancel func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	n := c.next
	c.next++
	c.hearers[n] = f
	return func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		delete(c.hearers, n)
	}
}

// OnNotice has f called with what the person is to be told, on a goroutine of
// the device's own.
func (c *Device) OnNotice(f func(Notice)) (cancel func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	n := c.next
	c.next++
	c.readers[n] = f
	return func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		delete(c.readers, n)
	}
}

// Stage tells which screens to show.
func (c *Device) Stage() Stage {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case c.inside != nil || c.moving:
		return StageInside
	case c.entry.met || c.opt.Home != "":
		return StageSignIn
	}
	return StageRooms
}

// Wake is to be called when the device comes back from sleep, the program to
// the foreground, or the network is said to be back: the connection is tried
// at once.
func (c *Device) Wake() {
	if in := c.Stay(); in != nil {
		in.Session.Wake()
	}
}

// Stay is being inside, or nil.
func (c *Device) Stay() *Stay {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.inside
}

// Seen is what the session knows now.
func (c *Device) Seen() session.View {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.view
}

// Now is the device's clock.
func (c *Device) Now() time.Time { return c.opt.Now() }

// Own is what the device keeps whoever uses it.
func (c *Device) Own() *cache.Area { return c.device }

// Touch says that models may have changed.
func (c *Device) Touch() {
	select {
	case c.dirty <- struct{}{}:
	default:
	}
}

// Tell gives the person a notice.
func (c *Device) Tell(n Notice) {
	c.mu.Lock()
	c.notices = append(c.notices, n)
	c.mu.Unlock()
	select {
	case c.told <- struct{}{}:
	default:
	}
}

// notify calls those who want to hear, and does what follows from a change.
func (c *Device) notify() {
	for {
		select {
		case <-c.ctx.Done():
			return
		case <-c.dirty:
			c.settle()
			for _, f := range values(&c.mu, c.hearers) {
				f()
			}
		case <-c.told:
			c.mu.Lock()
			all := c.notices
			c.notices = nil
			c.mu.Unlock()
			for _, n := range all {
				for _, f := range values(&c.mu, c.readers) {
					f(n)
				}
			}
		}
	}
}

// values copies a map's values, so that they can be called without the lock.
func values[F any](mu *sync.Mutex, m map[int]F) []F {
	mu.Lock()
	defer mu.Unlock()
	var out []F
	for _, n := range slices.Sorted(maps.Keys(m)) {
		out = append(out, m[n])
	}
	return out
}
