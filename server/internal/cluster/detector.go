package cluster

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"
)

// rebalanceExclusionPeriod is how long a node gets no rooms from rebalancing after it failed to acquire or open a room.
// Without this pause, other nodes would keep releasing rooms for the failing node, and each time the room would be left
// unserved.
const rebalanceExclusionPeriod = 5 * time.Minute

// failureDetector decides which other nodes have failed, and plans which rooms this node acquires. It counts only the
// time in which this node's heartbeats succeeded. After a database outage or a pause of this node, every other node
// therefore gets a full lease duration to reconnect.
type failureDetector struct {
	timeouts              Timeouts
	lastSnapshotAt        time.Time                       // of the previous view
	uptime                time.Duration                   // counted time since the first view
	members               map[string]memberObservation    // by Member.ID
	roomsWithoutLiveOwner map[string]roomWithoutLiveOwner // by room name
	exclusionStartByNode  map[string]time.Duration        // by Member.ID: the uptime when it was marked
}

// memberObservation holds what the failure detector has seen of one node process.
type memberObservation struct {
	heartbeatCount       int64         // 0 if the node owns rooms but has no Member entry
	leaseDuration        time.Duration // that node's setting, not ours
	timeWithoutHeartbeat time.Duration // at most the real time since heartbeats was first seen
	uptimeWhenFirstSeen  time.Duration // the uptime then
}

func (o memberObservation) isLeaseExpired() bool { return o.timeWithoutHeartbeat >= o.leaseDuration }

// roomWithoutLiveOwner records how long a room has been without a running node that serves it. The measurement
// restarts whenever the room's owner changes.
type roomWithoutLiveOwner struct {
	ownershipTerm    int64
	timeWithoutOwner time.Duration
}

// recordSnapshot records a snapshot of the registry. now must not be earlier than the time at which v was received.
func (d *failureDetector) recordSnapshot(v RegistrySnapshot, now time.Time) {
	if d.lastSnapshotAt.IsZero() {
		d.lastSnapshotAt = now
		d.roomsWithoutLiveOwner = map[string]roomWithoutLiveOwner{}
		d.exclusionStartByNode = map[string]time.Duration{}
	}

	elapsed := now.Sub(d.lastSnapshotAt)
	outage := elapsed > d.timeouts.Request+d.timeouts.Heartbeat/2
	elapsed = min(elapsed, 2*d.timeouts.Heartbeat)
	d.lastSnapshotAt = now
	d.uptime += elapsed
	maps.DeleteFunc(d.exclusionStartByNode, func(_ string, at time.Duration) bool { return d.uptime-at > rebalanceExclusionPeriod })
	d.observeMembers(v, elapsed, outage)

	for _, r := range v.Rooms {
		o := d.roomsWithoutLiveOwner[r.Name]
		if o.ownershipTerm != r.OwnershipTerm || d.isAlive(r.OwnerID) || !d.hasStartupWaitEnded() {
			o = roomWithoutLiveOwner{ownershipTerm: r.OwnershipTerm}
		} else {
			o.timeWithoutOwner += elapsed
		}
		d.roomsWithoutLiveOwner[r.Name] = o
	}
}

func (d *failureDetector) observeMembers(v RegistrySnapshot, elapsed time.Duration, outage bool) {
	current := map[string]memberObservation{}
	// Also track the owner recorded for each room, even if it is missing from the member list. A new process may have
	// replaced the owner's member entry while the old process still runs with a valid lease.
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
		o.uptimeWhenFirstSeen = d.uptime
		if known {
			o.uptimeWhenFirstSeen = before.uptimeWhenFirstSeen
		}

		isSilent := known && before.heartbeatCount == o.heartbeatCount
		if isSilent && (!outage || before.isLeaseExpired()) {
			o.timeWithoutHeartbeat = before.timeWithoutHeartbeat + elapsed
		}
		current[id] = o
	}

	d.members = current
}

// isAlive reports whether the node with the given ID may still have a valid lease. While it may, no other node can take
// over its rooms.
func (d *failureDetector) isAlive(id string) bool { return !d.members[id].isLeaseExpired() }

// lastSeenHeartbeat returns the last heartbeat seen from a node, for Registry.Acquire.
func (d *failureDetector) lastSeenHeartbeat(id string) Member {
	address, run, _ := strings.Cut(id, " ")
	return Member{Address: address, RunID: run, HeartbeatCount: d.members[id].heartbeatCount}
}

// hasStartupWaitEnded reports whether the nodes that started together with this one have had time to join.
func (d *failureDetector) hasStartupWaitEnded() bool { return d.uptime >= d.timeouts.Lease }

// hasRunLongEnoughToOwnRooms reports whether a node has been running long enough to acquire rooms.
func (d *failureDetector) hasRunLongEnoughToOwnRooms(id string) bool {
	o := d.members[id]
	return d.uptime-o.uptimeWhenFirstSeen >= 2*o.leaseDuration
}

// chooseRoomsToAcquire returns the rooms that this node (self) should acquire. It distributes the rooms that have no
// live owner evenly among the nodes, and every node computes the same plan from the same snapshot. A room that stays
// without an owner is offered to every node, because the planned node may be unable to open it. The overloaded result
// is true if this node should release a room to another node.
func (d *failureDetector) chooseRoomsToAcquire(v RegistrySnapshot, self string) (wanted []Room, overloaded bool) {
	load := map[string]int{self: 0}
	for _, m := range v.Members {
		if d.isAlive(m.ID()) && !m.IsShuttingDown {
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
		planned := leastLoadedNode(load)
		load[planned]++
		abandoned := d.roomsWithoutLiveOwner[r.Name].timeWithoutOwner >= d.timeouts.Lease
		if abandoned && planned != self && d.hasRunLongEnoughToOwnRooms(planned) {
			d.exclusionStartByNode[planned] = d.uptime
		}
		if abandoned || planned == self {
			wanted = append(wanted, r)
		}
	}

	maps.DeleteFunc(load, func(id string, _ int) bool {
		_, unfit := d.exclusionStartByNode[id]
		return id != self && (unfit || !d.hasRunLongEnoughToOwnRooms(id))
	})

	return wanted, len(free) == 0 && load[self] > load[leastLoadedNode(load)]+1
}

func leastLoadedNode(load map[string]int) string {
	return slices.MinFunc(slices.Collect(maps.Keys(load)), func(a, b string) int {
		return cmp.Or(cmp.Compare(load[a], load[b]), cmp.Compare(a, b))
	})
}
