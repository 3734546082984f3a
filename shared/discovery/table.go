package discovery

import (
	"cmp"
	"net/netip"
	"slices"
	"strings"
	"time"

	"phonghop/shared/keypin"
)

// Limits on the list, so that a flood of announcements is cheap to handle.
const (
	maxRooms = 128
	maxAddrs = 16
)

// roomKey identifies a room. It includes the fingerprint, so that a spoofed ID gets its own entry and cannot alter the
// real room's.
type roomKey struct {
	id string
	fp keypin.Fingerprint
}

// table holds the known rooms and their probe results. It has no clock and does no I/O.
type table struct {
	expireAfter time.Duration
	rooms       map[roomKey]*entry
	net         network
}

type entry struct {
	service  Service
	lastSeen time.Time // last announcement or successful probe
	addrs    map[netip.AddrPort]*addrState
	chosen   netip.AddrPort
}

// addrState is the probe state of one address of a room.
type addrState struct {
	lastSeen  time.Time // last announcement or successful probe
	probed    bool      // at least one probe has ended
	reachable bool      // result of the last probe
	due       time.Time // time of the next probe
	busy      bool      // a probe is in progress
}

func newTable(vanish time.Duration) *table {
	return &table{expireAfter: vanish, rooms: make(map[roomKey]*entry)}
}

// recordAdvert records an announcement and reports whether the list changed.
func (t *table) recordAdvert(a advert, now time.Time) bool {
	k := roomKey{a.ID, a.Fingerprint}
	e, known := t.rooms[k]
	candidates := t.net.candidates(a.addrs, a.Port)
	if !known {
		if len(t.rooms) >= maxRooms || len(candidates) == 0 {
			return false
		}
		e = &entry{addrs: make(map[netip.AddrPort]*addrState)}
		t.rooms[k] = e
	}
	changed := !known || e.service != a.Service
	e.service, e.lastSeen = a.Service, now
	for _, ap := range candidates {
		o, ok := e.addrs[ap]
		if !ok {
			if len(e.addrs) >= maxAddrs {
				continue
			}
			o = &addrState{due: now}
			e.addrs[ap] = o
			changed = true
		}
		o.lastSeen = now
	}
	t.chooseAddr(e)
	return changed
}

// recordProbe records a probe's result and reports whether the list changed.
func (t *table) recordProbe(k roomKey, ap netip.AddrPort, ok bool, now, next time.Time) bool {
	e := t.rooms[k]
	if e == nil || e.addrs[ap] == nil {
		return false
	}
	o := e.addrs[ap]
	before, chosen := e.status(), e.chosen
	o.busy, o.probed, o.reachable, o.due = false, true, ok, next
	if ok {
		o.lastSeen, e.lastSeen = now, now
	}
	t.chooseAddr(e)
	return e.status() != before || e.chosen != chosen
}

// expire removes the addresses and rooms not seen for expireAfter, and reports whether the list changed.
func (t *table) expire(now time.Time) bool {
	changed := false
	for k, e := range t.rooms {
		if now.Sub(e.lastSeen) >= t.expireAfter {
			delete(t.rooms, k)
			changed = true
			continue
		}
		for ap, o := range e.addrs {
			if now.Sub(o.lastSeen) >= t.expireAfter {
				delete(e.addrs, ap)
				changed = true
			}
		}
		t.chooseAddr(e)
	}
	return changed
}

// startDueProbes returns the probes that are due and marks them as in progress, keeping at most limit in progress.
func (t *table) startDueProbes(now time.Time, limit int) []probe {
	var out []probe
	for _, e := range t.rooms {
		for _, o := range e.addrs {
			if o.busy {
				limit--
			}
		}
	}
	for k, e := range t.rooms {
		for ap, o := range e.addrs {
			if o.busy || o.due.After(now) || len(out) >= limit {
				continue
			}
			o.busy = true
			out = append(out, probe{key: k, room: t.room(e), addr: ap})
		}
	}
	return out
}

// chooseAddr selects the address to connect to. A reachable address is kept, so that the entry does not change while
// the user taps it.
func (t *table) chooseAddr(e *entry) {
	if o := e.addrs[e.chosen]; o != nil && o.reachable {
		return
	}
	e.chosen = netip.AddrPort{}
	for _, ap := range t.sorted(e) {
		if !e.chosen.IsValid() {
			e.chosen = ap
		}
		if e.addrs[ap].reachable {
			e.chosen = ap
			return
		}
	}
}

func (t *table) sorted(e *entry) []netip.AddrPort {
	out := make([]netip.AddrPort, 0, len(e.addrs))
	for ap := range e.addrs {
		out = append(out, ap)
	}
	slices.SortFunc(out, func(a, b netip.AddrPort) int {
		return cmp.Or(cmp.Compare(t.net.rank(a.Addr()), t.net.rank(b.Addr())), a.Compare(b))
	})
	return out
}

func (e *entry) status() Status {
	status := Checking
	for _, o := range e.addrs {
		if o.reachable {
			return Reachable
		}
		if o.probed {
			status = Unreachable
		}
	}
	return status
}

func (t *table) room(e *entry) Room {
	return Room{Service: e.service, Status: e.status(), Addr: e.chosen, Addrs: t.sorted(e)}
}

// list returns the rooms sorted by name, then ID.
func (t *table) list() []Room {
	out := make([]Room, 0, len(t.rooms))
	for _, e := range t.rooms {
		out = append(out, t.room(e))
	}
	slices.SortFunc(out, func(a, b Room) int {
		return cmp.Or(strings.Compare(a.Name, b.Name), strings.Compare(a.ID, b.ID),
			strings.Compare(a.Fingerprint.String(), b.Fingerprint.String()))
	})
	return out
}
