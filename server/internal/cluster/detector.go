package cluster

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"
)

// unfitPeriod is how long no room is rebalanced to a node that did not acquire or could
// not open one. Otherwise rooms would lose their owner again and again.
const unfitPeriod = 5 * time.Minute

// failureDetector is one node's failure detector, and plans which rooms that node acquires. It counts only time in
// which its own heartbeats succeeded. After a database outage or a pause of this node, every other node therefore has
// a full lease to reconnect.
type failureDetector struct {
	timeouts      Timeouts
	lastViewAt    time.Time                    // of the previous view
	uptime        time.Duration                // counted time since the first view
	members       map[string]memberObservation // by Member.ID
	orphanedRooms map[string]orphanedRoom      // by room name
	unfitSince    map[string]time.Duration     // by Member.ID: the uptime when it was marked
}

// memberObservation holds what the failure detector has seen of one node process.
type memberObservation struct {
	heartbeatCount int64         // 0 if the node owns rooms but has no Member entry
	leaseDuration  time.Duration // that node's setting, not ours
	silentFor      time.Duration // at most the real time since heartbeats was first seen
	firstSeen      time.Duration // the uptime then
}

func (o memberObservation) expired() bool { return o.silentFor >= o.leaseDuration }

// orphanedRoom records how long a room has had no live owner in one ownership term.
type orphanedRoom struct {
	term        int64
	orphanedFor time.Duration
}

// observe records a view. now must not be earlier than the view's arrival.
func (d *failureDetector) observe(v View, now time.Time) {
	if d.lastViewAt.IsZero() {
		d.lastViewAt, d.orphanedRooms, d.unfitSince = now, map[string]orphanedRoom{}, map[string]time.Duration{}
	}
	elapsed := now.Sub(d.lastViewAt)
	outage := elapsed > d.timeouts.Request+d.timeouts.Heartbeat/2
	elapsed = min(elapsed, 2*d.timeouts.Heartbeat)
	d.lastViewAt = now
	d.uptime += elapsed
	maps.DeleteFunc(d.unfitSince, func(_ string, at time.Duration) bool { return d.uptime-at > unfitPeriod })
	d.observeMembers(v, elapsed, outage)
	for _, r := range v.Rooms {
		o := d.orphanedRooms[r.Name]
		if o.term != r.OwnershipTerm || d.isAlive(r.OwnerID) || !d.isReady() {
			o = orphanedRoom{term: r.OwnershipTerm}
		} else {
			o.orphanedFor += elapsed
		}
		d.orphanedRooms[r.Name] = o
	}
}

func (d *failureDetector) observeMembers(v View, elapsed time.Duration, outage bool) {
	current := map[string]memberObservation{}
	// An owner that was replaced at its address may still be running, with a valid lease.
	for _, r := range v.Rooms {
		if r.OwnerID != "" {
			current[r.OwnerID] = memberObservation{leaseDuration: r.LeaseDuration}
		}
	}
	for _, m := range v.Members {
		current[m.ID()] = memberObservation{heartbeatCount: m.HeartbeatCount, leaseDuration: m.LeaseDuration}
	}
	for id, o := range current {
		before, known := d.members[id]
		o.firstSeen = d.uptime
		if known {
			o.firstSeen = before.firstSeen
		}
		if known && before.heartbeatCount == o.heartbeatCount && (!outage || before.expired()) {
			o.silentFor = before.silentFor + elapsed
		}
		current[id] = o
	}
	d.members = current
}

// isAlive reports whether a node may still hold a lease.
func (d *failureDetector) isAlive(id string) bool { return !d.members[id].expired() }

// lastSeen returns the last heartbeat seen from a node, for Registry.Acquire.
func (d *failureDetector) lastSeen(id string) Member {
	address, run, _ := strings.Cut(id, " ")
	return Member{Address: address, RunID: run, HeartbeatCount: d.members[id].heartbeatCount}
}

// isReady reports whether the nodes that started together with this one have had time to join.
func (d *failureDetector) isReady() bool { return d.uptime >= d.timeouts.Lease }

// isSettled reports whether a node has been running long enough to acquire rooms.
func (d *failureDetector) isSettled(id string) bool {
	o := d.members[id]
	return d.uptime-o.firstSeen >= 2*o.leaseDuration
}

// planAcquisitions distributes the rooms without a live owner evenly, and returns those for the node self. Nodes with
// the same view compute the same plan. A room that stays without an owner is offered to every node, because the
// planned one may be unable to open it. overloaded means that self should release a room to another node.
func (d *failureDetector) planAcquisitions(v View, self string) (wanted []Room, overloaded bool) {
	load := map[string]int{self: 0}
	for _, m := range v.Members {
		if d.isAlive(m.ID()) && !m.Draining {
			load[m.ID()] = 0
		}
	}
	var free []Room
	for _, r := range v.Rooms {
		if r.OwnerID != self && !d.isAlive(r.OwnerID) {
			free = append(free, r)
		} else if _, ok := load[r.OwnerID]; ok {
			load[r.OwnerID]++
		}
	}
	for _, r := range free {
		planned := leastLoaded(load)
		load[planned]++
		abandoned := d.orphanedRooms[r.Name].orphanedFor >= d.timeouts.Lease
		if abandoned && planned != self && d.isSettled(planned) {
			d.unfitSince[planned] = d.uptime
		}
		if abandoned || planned == self {
			wanted = append(wanted, r)
		}
	}
	maps.DeleteFunc(load, func(id string, _ int) bool {
		_, unfit := d.unfitSince[id]
		return id != self && (unfit || !d.isSettled(id))
	})
	return wanted, len(free) == 0 && load[self] > load[leastLoaded(load)]+1
}

func leastLoaded(load map[string]int) string {
	return slices.MinFunc(slices.Collect(maps.Keys(load)), func(a, b string) int {
		return cmp.Or(cmp.Compare(load[a], load[b]), cmp.Compare(a, b))
	})
}
