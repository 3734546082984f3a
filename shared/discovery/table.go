package discovery

import (
	"cmp"
	"maps"
	"net/netip"
	"slices"
	"strings"
	"time"

	"phonghop/shared/keypin"
)

// These limits bound the list of discovered rooms, so that a flood of announcements cannot use much memory or CPU time.
const (
	maxDiscoveredRooms = 128
	maxAddrsPerRoom    = 16
)

// roomKey identifies a discovered room. It includes the key fingerprint, so an attacker who announces a real room's ID
// with another key creates a separate entry and cannot change the real room's entry.
type roomKey struct {
	id          string
	fingerprint keypin.Fingerprint
}

// roomTable holds the known rooms and their probe results. It has no clock and does no I/O.
type roomTable struct {
	expireAfter  time.Duration
	rooms        map[roomKey]*trackedRoom
	localNetwork network
}

type trackedRoom struct {
	service    Service
	lastSeen   time.Time // last announcement or successful probe
	addrs      map[netip.AddrPort]*addressReachability
	chosenAddr netip.AddrPort
}

// addressReachability is the probe state of one address of a room.
type addressReachability struct {
	lastSeen    time.Time // last announcement or successful probe
	wasProbed   bool      // at least one probe has ended
	reachable   bool      // result of the last probe
	nextProbeAt time.Time // time of the next probe
	isProbing   bool      // a probe is in progress
}

func newRoomTable(expireAfter time.Duration) *roomTable {
	return &roomTable{expireAfter: expireAfter, rooms: make(map[roomKey]*trackedRoom)}
}

// recordAnnouncement records an announcement and reports whether the list changed.
func (t *roomTable) recordAnnouncement(a announcement, now time.Time) bool {
	k := roomKey{a.ID, a.Fingerprint}
	e, known := t.rooms[k]

	candidates := t.localNetwork.candidateAddrs(a.addrs, a.Port)
	if !known {
		if len(t.rooms) >= maxDiscoveredRooms || len(candidates) == 0 {
			return false
		}
		e = &trackedRoom{addrs: make(map[netip.AddrPort]*addressReachability)}
		t.rooms[k] = e
	}

	changed := !known || e.service != a.Service
	e.service = a.Service
	e.lastSeen = now

	for _, ap := range candidates {
		o, ok := e.addrs[ap]
		if !ok {
			if len(e.addrs) >= maxAddrsPerRoom {
				continue
			}
			o = &addressReachability{nextProbeAt: now}
			e.addrs[ap] = o
			changed = true
		}
		o.lastSeen = now
	}

	t.chooseAddr(e)
	return changed
}

// recordProbe records a probe's result and reports whether the list changed.
func (t *roomTable) recordProbe(k roomKey, addr netip.AddrPort, reachable bool, now, nextProbeAt time.Time) bool {
	e := t.rooms[k]
	if e == nil || e.addrs[addr] == nil {
		return false
	}

	o := e.addrs[addr]
	before := e.status()
	chosen := e.chosenAddr
	o.isProbing = false
	o.wasProbed = true
	o.reachable = reachable
	o.nextProbeAt = nextProbeAt

	if reachable {
		o.lastSeen = now
		e.lastSeen = now
	}

	t.chooseAddr(e)
	return e.status() != before || e.chosenAddr != chosen
}

// removeExpired removes the addresses and rooms not seen for expireAfter, and reports whether the list changed.
func (t *roomTable) removeExpired(now time.Time) bool {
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

// startDueProbes returns the reachability checks (probes) that should run now, and marks them as in progress. The
// number of probes in progress never exceeds the limit argument.
func (t *roomTable) startDueProbes(now time.Time, limit int) []probe {
	var out []probe
	for _, e := range t.rooms {
		for _, o := range e.addrs {
			if o.isProbing {
				limit--
			}
		}
	}

	for k, e := range t.rooms {
		for ap, o := range e.addrs {
			if o.isProbing || o.nextProbeAt.After(now) || len(out) >= limit {
				continue
			}
			o.isProbing = true
			out = append(out, probe{key: k, room: t.room(e), addr: ap})
		}
	}

	return out
}

// chooseAddr selects the address to connect to. It keeps the current address while that is reachable, so that the room
// list does not change while the user taps a room.
func (t *roomTable) chooseAddr(e *trackedRoom) {
	if o := e.addrs[e.chosenAddr]; o != nil && o.reachable {
		return
	}

	e.chosenAddr = netip.AddrPort{}
	for _, ap := range t.sortedAddrs(e) {
		if !e.chosenAddr.IsValid() {
			e.chosenAddr = ap
		}
		if e.addrs[ap].reachable {
			e.chosenAddr = ap
			return
		}
	}
}

func (t *roomTable) sortedAddrs(e *trackedRoom) []netip.AddrPort {
	return slices.SortedFunc(maps.Keys(e.addrs), func(a, b netip.AddrPort) int {
		byRank := cmp.Compare(t.localNetwork.addressRank(a.Addr()), t.localNetwork.addressRank(b.Addr()))
		return cmp.Or(byRank, a.Compare(b))
	})
}

func (e *trackedRoom) status() Status {
	status := Checking
	for _, o := range e.addrs {
		if o.reachable {
			return Reachable
		}
		if o.wasProbed {
			status = Unreachable
		}
	}

	return status
}

func (t *roomTable) room(e *trackedRoom) Room {
	return Room{Service: e.service, Status: e.status(), Addr: e.chosenAddr, Addrs: t.sortedAddrs(e)}
}

// sortedRooms returns the rooms sorted by name, then ID.
func (t *roomTable) sortedRooms() []Room {
	out := make([]Room, 0, len(t.rooms))
	for _, e := range t.rooms {
		out = append(out, t.room(e))
	}

	slices.SortStableFunc(out, func(a, b Room) int {
		return cmp.Or(strings.Compare(a.Name, b.Name), strings.Compare(a.ID, b.ID),
			strings.Compare(a.Fingerprint.String(), b.Fingerprint.String()))
	})

	return out
}
