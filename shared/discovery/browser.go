package discovery

import (
	"cmp"
	"context"
	"net/netip"
	"sync"
	"time"
)

// RoomProbeFunc checks whether the given room responds at addr, for example by requesting /healthz and verifying the
// room's TLS key. It returns nil if that room responds. A Prober must return when ctx ends and must be safe for
// concurrent use.
type RoomProbeFunc func(ctx context.Context, room Room, addr netip.AddrPort) error

// Options configures a Browser. Zero durations select the defaults.
type Options struct {
	// Probe checks whether a room responds at an address. It is required.
	Probe RoomProbeFunc
	// ProbeInterval is the time between two probes of an address. The default is 10 s.
	ProbeInterval time.Duration
	// ProbeTimeout limits one probe. The default is 3 s.
	ProbeTimeout time.Duration
	// QueryInterval is the time between two mDNS queries. The default is 15 s. The first query is repeated after 1 s
	// and 4 s in case it was lost.
	QueryInterval time.Duration
	// ExpireAfter is how long a room stays listed after it was last seen. The default is 40 s. The room is removed at
	// most about a second after that.
	ExpireAfter time.Duration
	// IdleAfter saves battery and airtime: when Rooms has not been called for this long, the search stops and the list is
	// emptied. The next call starts it again. The default is to search all the time.
	IdleAfter time.Duration
	// AllowMulticast is called when a search starts, and its result when the search stops. Android delivers multicast
	// only to apps that hold a lock. It may be nil.
	AllowMulticast func() (release func())
}

func (o Options) withDefaults() Options {
	o.ProbeInterval = cmp.Or(o.ProbeInterval, 10*time.Second)
	o.ProbeTimeout = cmp.Or(o.ProbeTimeout, 3*time.Second)
	o.QueryInterval = cmp.Or(o.QueryInterval, 15*time.Second)
	o.ExpireAfter = cmp.Or(o.ExpireAfter, 40*time.Second)
	return o
}

// maxConcurrentProbes is the maximum number of concurrent probes.
const maxConcurrentProbes = 32

// announcementSource calls found for each room announcement until ctx ends, and leaves no goroutine running. It calls
// its second callback with an error when it cannot listen on the network, and with nil when listening works again.
type announcementSource func(ctx context.Context, found func(announcement), report func(error))

type probe struct {
	key  roomKey
	room Room
	addr netip.AddrPort
}

type probeResult struct {
	probe
	reachable bool
}

// Browser maintains a live list of the rooms on the network.
type Browser struct {
	opts         Options
	table        *roomTable // owned by the run goroutine
	source       announcementSource
	localNetwork func() network

	updateSignals chan struct{}
	demand        chan struct{} // signals a call of Rooms
	announcements chan announcement
	probeResults  chan probeResult
	cancel        context.CancelFunc
	wg            sync.WaitGroup

	mu    sync.Mutex
	rooms []Room
	err   error
}

// Browse starts looking for rooms until ctx ends or Stop is called. The caller must call Stop in either case.
func Browse(ctx context.Context, o Options) *Browser {
	o = o.withDefaults()
	return browse(ctx, o, multicastSource(o.QueryInterval), localNetwork)
}

func browse(ctx context.Context, o Options, src announcementSource, local func() network) *Browser {
	ctx, cancel := context.WithCancel(ctx)
	b := &Browser{
		opts:          o,
		table:         newRoomTable(o.ExpireAfter),
		source:        src,
		localNetwork:  local,
		updateSignals: make(chan struct{}, 1),
		demand:        make(chan struct{}, 1),
		announcements: make(chan announcement),
		probeResults:  make(chan probeResult),
		cancel:        cancel,
	}

	b.wg.Go(func() {
		for b.search(ctx); ctx.Err() == nil; {
			b.table = newRoomTable(o.ExpireAfter)
			b.publishRooms()
			select {
			case <-ctx.Done():
			case <-b.demand:
				b.search(ctx)
			}
		}
	})

	return b
}

// search looks for rooms until ctx ends or the browser becomes idle.
func (b *Browser) search(ctx context.Context) {
	if b.opts.AllowMulticast != nil {
		defer b.opts.AllowMulticast()()
	}

	var running sync.WaitGroup
	defer running.Wait()

	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	onAnnouncement := func(a announcement) { b.handleAnnouncement(ctx, a) }
	running.Go(func() { b.source(ctx, onAnnouncement, b.setError) })
	b.run(ctx, &running)
}

// Rooms returns a copy of the current list of rooms, sorted by name.
func (b *Browser) Rooms() []Room {
	select {
	case b.demand <- struct{}{}:
	default:
	}

	b.mu.Lock()
	defer b.mu.Unlock()

	out := make([]Room, len(b.rooms))
	copy(out, b.rooms)
	return out
}

// Err returns the reason why discovery is currently failing, such as a missing network connection. It returns nil if
// discovery is working.
func (b *Browser) Err() error {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.err
}

// Updates returns a channel that signals changes to Rooms or Err. Signals may be coalesced, and the channel is never
// closed.
func (b *Browser) Updates() <-chan struct{} { return b.updateSignals }

// Stop ends the search and waits for its goroutines. Rooms keeps its last value. It is safe to call more than once.
func (b *Browser) Stop() {
	b.cancel()
	b.wg.Wait()
}

func (b *Browser) handleAnnouncement(ctx context.Context, a announcement) {
	select {
	case b.announcements <- a:
	case <-ctx.Done():
	}
}

func (b *Browser) setError(err error) {
	b.mu.Lock()
	same := (b.err == nil) == (err == nil)
	b.err = err
	b.mu.Unlock()
	if !same {
		b.notifyUpdate()
	}
}

func (b *Browser) notifyUpdate() {
	select {
	case b.updateSignals <- struct{}{}:
	default:
	}
}

// run is the browser's event loop. Only this goroutine accesses b.table.
func (b *Browser) run(ctx context.Context, probes *sync.WaitGroup) {
	tick := time.NewTicker(min(time.Second, b.opts.ProbeInterval))
	defer tick.Stop()

	var interfacesAt time.Time
	for demandAt := time.Now(); b.opts.IdleAfter == 0 || time.Since(demandAt) < b.opts.IdleAfter; {
		now := time.Now()
		if interfacesAt.IsZero() || now.Sub(interfacesAt) >= b.opts.ProbeInterval {
			b.table.localNetwork = b.localNetwork()
			interfacesAt = now
		}

		var changed bool
		select {
		case <-ctx.Done():
			return
		case <-b.demand:
			demandAt = time.Now()
		case a := <-b.announcements:
			changed = b.table.recordAnnouncement(a, time.Now())
		case o := <-b.probeResults:
			now := time.Now()
			changed = b.table.recordProbe(o.key, o.addr, o.reachable, now, now.Add(b.opts.ProbeInterval))
		case <-tick.C:
			changed = b.table.removeExpired(time.Now())
		}

		if changed {
			b.publishRooms()
		}

		for _, p := range b.table.startDueProbes(time.Now(), maxConcurrentProbes) {
			probes.Go(func() { b.probe(ctx, p) })
		}
	}
}

func (b *Browser) publishRooms() {
	list := b.table.sortedRooms()
	b.mu.Lock()
	b.rooms = list
	b.mu.Unlock()
	b.notifyUpdate()
}

func (b *Browser) probe(ctx context.Context, p probe) {
	limited, cancel := context.WithTimeout(ctx, b.opts.ProbeTimeout)
	defer cancel()
	ok := b.opts.Probe(limited, p.room, p.addr) == nil
	select {
	case b.probeResults <- probeResult{p, ok}:
	case <-ctx.Done():
	}
}
