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

// detector is one node's failure detector, and plans which rooms that node acquires.
// It counts only time in which its own heartbeats succeeded. After a database outage or
// a pause of this node, every other node therefore has a full lease to reconnect.
type detector struct {
	timeouts   Timeouts
	lastViewAt time.Time                // of the previous view
	uptime     time.Duration            // counted time since the first view
	members    map[string]observation   // by Member.ID
	orphans    map[string]orphan        // by room name
	unfit      map[string]time.Duration // by Member.ID: the uptime when it was marked
}

// observation is what the detector knows about one run of a node.
type observation struct {
	heartbeats int64         // 0 if the node owns rooms but has no Member entry
	lease      time.Duration // that node's setting, not ours
	silentFor  time.Duration // at most the real time since heartbeats was first seen
	firstSeen  time.Duration // the uptime then
}

func (o observation) expired() bool { return o.silentFor >= o.lease }

// orphan is how long a room has had no live owner in one term.
type orphan struct {
	term     int64
	duration time.Duration
}

// observe records a view. now must not be earlier than the view's arrival.
func (d *detector) observe(v View, now time.Time) {
	if d.lastViewAt.IsZero() {
		d.lastViewAt, d.orphans, d.unfit = now, map[string]orphan{}, map[string]time.Duration{}
	}
	elapsed := now.Sub(d.lastViewAt)
	outage := elapsed > d.timeouts.Request+d.timeouts.Heartbeat/2
	elapsed = min(elapsed, 2*d.timeouts.Heartbeat)
	d.lastViewAt = now
	d.uptime += elapsed
	maps.DeleteFunc(d.unfit, func(_ string, at time.Duration) bool { return d.uptime-at > unfitPeriod })
	d.observeMembers(v, elapsed, outage)
	for _, r := range v.Rooms {
		o := d.orphans[r.Name]
		if o.term != r.Term || d.alive(r.Owner) || !d.ready() {
			o = orphan{term: r.Term}
		} else {
			o.duration += elapsed
		}
		d.orphans[r.Name] = o
	}
}

func (d *detector) observeMembers(v View, elapsed time.Duration, outage bool) {
	current := map[string]observation{}
	// An owner that was replaced at its address may still be running, with a valid lease.
	for _, r := range v.Rooms {
		if r.Owner != "" {
			current[r.Owner] = observation{lease: r.Lease}
		}
	}
	for _, m := range v.Members {
		current[m.ID()] = observation{heartbeats: m.Heartbeats, lease: m.Lease}
	}
	for id, o := range current {
		before, known := d.members[id]
		o.firstSeen = d.uptime
		if known {
			o.firstSeen = before.firstSeen
		}
		if known && before.heartbeats == o.heartbeats && (!outage || before.expired()) {
			o.silentFor = before.silentFor + elapsed
		}
		current[id] = o
	}
	d.members = current
}

// alive reports whether a node may still hold a lease.
func (d *detector) alive(id string) bool { return !d.members[id].expired() }

// lastSeen returns the last heartbeat seen from a node, for Registry.Acquire.
func (d *detector) lastSeen(id string) Member {
	address, run, _ := strings.Cut(id, " ")
	return Member{Address: address, Run: run, Heartbeats: d.members[id].heartbeats}
}

// ready reports whether the nodes that started together with this one have had time to join.
func (d *detector) ready() bool { return d.uptime >= d.timeouts.Lease }

// settled reports whether a node has been running long enough to acquire rooms.
func (d *detector) settled(id string) bool {
	o := d.members[id]
	return d.uptime-o.firstSeen >= 2*o.lease
}

// plan distributes the rooms without a live owner evenly, and returns those for the node
// self. Nodes with the same view compute the same plan. A room that stays without an
// owner is offered to every node, because the planned one may be unable to open it.
// overloaded means that self should release a room to another node.
func (d *detector) plan(v View, self string) (wanted []Room, overloaded bool) {
	load := map[string]int{self: 0}
	for _, m := range v.Members {
		if d.alive(m.ID()) && !m.Draining {
			load[m.ID()] = 0
		}
	}
	var free []Room
	for _, r := range v.Rooms {
		if r.Owner != self && !d.alive(r.Owner) {
			free = append(free, r)
		} else if _, ok := load[r.Owner]; ok {
			load[r.Owner]++
		}
	}
	for _, r := range free {
		planned := leastLoaded(load)
		load[planned]++
		abandoned := d.orphans[r.Name].duration >= d.timeouts.Lease
		if abandoned && planned != self && d.settled(planned) {
			d.unfit[planned] = d.uptime
		}
		if abandoned || planned == self {
			wanted = append(wanted, r)
		}
	}
	maps.DeleteFunc(load, func(id string, _ int) bool {
		_, unfit := d.unfit[id]
		return id != self && (unfit || !d.settled(id))
	})
	return wanted, len(free) == 0 && load[self] > load[leastLoaded(load)]+1
}

func leastLoaded(load map[string]int) string {
	return slices.MinFunc(slices.Collect(maps.Keys(load)), func(a, b string) int {
		return cmp.Or(cmp.Compare(load[a], load[b]), cmp.Compare(a, b))
	})
}
