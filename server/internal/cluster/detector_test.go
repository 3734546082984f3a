package cluster

import (
	"fmt"
	"testing"
	"time"

	"pgregory.net/rapid"
)

// simulatedNodeGroup simulates several nodes, each with a failure detector that observes one shared registry. The test
// advances the simulation step by step.
type simulatedNodeGroup struct {
	now                  time.Time
	view                 RegistrySnapshot
	detectors            map[string]*failureDetector // by ID, of running nodes
	heartbeatCountByNode map[string]int64
	startCount           int
}

func newSimulatedNodeGroup(nodes, rooms int) *simulatedNodeGroup {
	c := &simulatedNodeGroup{
		now:                  time.Date(2026, 12, 24, 8, 0, 0, 0, time.UTC),
		detectors:            map[string]*failureDetector{},
		heartbeatCountByNode: map[string]int64{},
	}

	for i := range rooms {
		c.view.Rooms = append(c.view.Rooms, Room{Name: fmt.Sprint("r", i)})
	}

	for i := range nodes {
		c.start(i)
	}

	return c
}

func address(node int) string { return fmt.Sprintf("10.0.0.%d:7", node) }

// start starts or restarts a node.
func (c *simulatedNodeGroup) start(node int) {
	c.kill(node)
	c.startCount++
	c.detectors[Member{Address: address(node), RunID: fmt.Sprint("run", c.startCount)}.ID()] = &failureDetector{timeouts: testTimeouts}
}

func (c *simulatedNodeGroup) kill(node int) {
	for id := range c.detectors {
		if addressOf(id) == address(node) {
			delete(c.detectors, id)
		}
	}
}

func (c *simulatedNodeGroup) heartbeat(id string) {
	c.heartbeatCountByNode[id]++
	s := Member{
		Address:        addressOf(id),
		RunID:          id[len(addressOf(id))+1:],
		HeartbeatCount: c.heartbeatCountByNode[id],
		LeaseDuration:  testTimeouts.Lease,
	}

	for i, o := range c.view.Members {
		if o.Address == s.Address {
			c.view.Members[i] = s
			return
		}
	}

	c.view.Members = append(c.view.Members, s)
}

// step advances the time. Every running node that is not paused sends a heartbeat.
func (c *simulatedNodeGroup) step(elapsed time.Duration, paused func(id string) bool) {
	c.now = c.now.Add(elapsed)
	for id := range c.detectors {
		if !paused(id) {
			c.heartbeat(id)
		}
	}

	for id, w := range c.detectors {
		if !paused(id) {
			w.recordSnapshot(c.view, c.now)
		}
	}
}

// acquirePlannedRooms lets every node acquire the rooms in its plan. It returns a map from room name to the number of
// nodes that tried to acquire that room.
func (c *simulatedNodeGroup) acquirePlannedRooms() map[string]int {
	wantedBy := map[string]int{}
	view := RegistrySnapshot{Members: c.view.Members, Rooms: append([]Room(nil), c.view.Rooms...)}
	for id, w := range c.detectors {
		if !w.hasStartupWaitEnded() {
			continue
		}

		wanted, _ := w.chooseRoomsToAcquire(view, id)
		for _, r := range wanted {
			wantedBy[r.Name]++
			for i := range c.view.Rooms {
				if c.view.Rooms[i].Name == r.Name && c.view.Rooms[i].OwnershipTerm == r.OwnershipTerm {
					c.view.Rooms[i].OwnerID = id
					c.view.Rooms[i].OwnershipTerm = r.OwnershipTerm + 1
					c.view.Rooms[i].LeaseDuration = testTimeouts.Lease
				}
			}
		}
	}

	return wantedBy
}

func neverPaused(string) bool { return false }

// runUntilStable runs the nodes without faults for two lease durations. It returns a map from room name to the number
// of nodes that tried to acquire that room during this time.
func (c *simulatedNodeGroup) runUntilStable() map[string]int {
	wantedBy := map[string]int{}
	for range 2*testTimeouts.Lease/testTimeouts.Heartbeat + 3 {
		c.step(testTimeouts.Heartbeat, neverPaused)
		for name, n := range c.acquirePlannedRooms() {
			wantedBy[name] += n
		}
	}
	return wantedBy
}

// After any crashes, restarts, pauses and outages, each room gets exactly one live owner.
func TestEveryRoomGetsOneOwner(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		nodes := rapid.IntRange(1, 5).Draw(t, "nodes")
		c := newSimulatedNodeGroup(nodes, rapid.IntRange(0, 12).Draw(t, "rooms"))
		for range rapid.IntRange(0, 30).Draw(t, "steps") {
			one := rapid.IntRange(0, nodes-1).Draw(t, "node")
			switch rapid.IntRange(0, 5).Draw(t, "what") {
			case 0:
				c.start(one)
			case 1:
				c.kill(one)
			case 2:
				c.view.Members = nil // as after the upgrade from an unlogged table
			case 3:
				c.step(time.Duration(rapid.IntRange(0, 10_000).Draw(t, "away"))*time.Millisecond, neverPaused)
			default:
				c.step(testTimeouts.Heartbeat, func(id string) bool { return addressOf(id) == address(one) })
				c.acquirePlannedRooms()
			}
		}

		c.start(nodes)
		c.runUntilStable()
		for id := range c.detectors {
			if addressOf(id) != address(nodes) {
				c.kill(int(id[len("10.0.0.")] - '0'))
				break
			}
		}

		for name, n := range c.runUntilStable() {
			if n != 1 {
				t.Errorf("%d nodes want %s", n, name)
			}
		}

		for _, r := range c.view.Rooms {
			if c.detectors[r.OwnerID] == nil {
				t.Errorf("%s has %q", r.Name, r.OwnerID)
			}
		}
	})
}

func TestDistributionIsEven(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		c := newSimulatedNodeGroup(rapid.IntRange(1, 5).Draw(t, "nodes"), rapid.IntRange(0, 20).Draw(t, "rooms"))
		c.runUntilStable()

		count := map[string]int{}
		for _, r := range c.view.Rooms {
			count[r.OwnerID]++
		}

		low, high := len(c.view.Rooms), 0
		for id, w := range c.detectors {
			low = min(low, count[id])
			high = max(high, count[id])
			if _, overloaded := w.chooseRoomsToAcquire(c.view, id); overloaded {
				t.Errorf("%s has %d of %v", id, count[id], count)
			}
		}

		if high > low+1 {
			t.Errorf("distribution: %v", count)
		}
	})
}

// A running node keeps its rooms after a database outage, even if it is the last node to reconnect to the database.
func TestOutageMovesNoRooms(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		c := newSimulatedNodeGroup(rapid.IntRange(2, 4).Draw(t, "nodes"), 6)
		c.runUntilStable()
		for range rapid.IntRange(1, 10).Draw(t, "pauses") {
			if rapid.Bool().Draw(t, "crash") {
				c.view.Members = nil
			}

			late := address(rapid.IntRange(0, len(c.detectors)-1).Draw(t, "late"))
			isLate := func(id string) bool { return addressOf(id) == late }

			steps := []time.Duration{time.Duration(rapid.IntRange(1400, 60_000).Draw(t, "pause")) * time.Millisecond}
			for long := time.Duration(0); long < testTimeouts.Request; long += testTimeouts.Heartbeat {
				steps = append(steps, testTimeouts.Heartbeat)
			}

			for _, elapsed := range steps {
				c.step(elapsed, isLate)
				if n := len(c.acquirePlannedRooms()); n > 0 {
					t.Fatalf("%d rooms are taken", n)
				}
			}

			c.step(testTimeouts.Heartbeat, neverPaused)
		}
	})
}

func TestRoomLeftWithoutOwnerIsOfferedToAllNodes(t *testing.T) {
	c := newSimulatedNodeGroup(3, 1)
	for range 2*testTimeouts.Lease/testTimeouts.Heartbeat + 3 {
		c.step(testTimeouts.Heartbeat, neverPaused)
	}
	if n := c.acquirePlannedRooms()["r0"]; n != 3 {
		t.Errorf("room is offered to %d nodes, want 3", n)
	}
}

func TestNodeThatIsShuttingDownGetsNoRooms(t *testing.T) {
	c := newSimulatedNodeGroup(2, 4)
	c.runUntilStable()
	c.view.Rooms = append(c.view.Rooms, Room{Name: "new1"}, Room{Name: "new2"}, Room{Name: "new3"})
	c.view.Members[0].IsShuttingDown = true

	draining := c.view.Members[0].ID()
	for id, w := range c.detectors {
		wanted, _ := w.chooseRoomsToAcquire(c.view, id)
		if id != draining && len(wanted) != 3 {
			t.Errorf("remaining node wants %d rooms, want 3", len(wanted))
		}
	}
}
