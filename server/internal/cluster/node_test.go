package cluster

import (
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func TestNodesShareRoomsAndForward(t *testing.T) {
	runClusterSimulation(t, 7, func(t *testing.T, s *simCluster) {
		s.start(1)
		s.start(2)
		s.start(3)
		synctest.Wait()
		if s.connect(1, 0).addressOfServingNode() == "" {
			t.Error("a client that came before the first owner was rejected")
		}

		time.Sleep(5 * time.Second)
		counts, acquisitions := s.roomCountsByNode()
		slices.Sort(counts)
		if !slices.Equal(counts, []int{2, 2, 3}) || acquisitions != 7 {
			t.Errorf("distribution %v after %d acquisitions", counts, acquisitions)
		}

		for room := range 7 {
			servedBy := s.connect(1, room).addressOfServingNode()
			if servedBy == "" ||
				s.connect(2, room).addressOfServingNode() != servedBy ||
				s.connect(3, room).addressOfServingNode() != servedBy {
				t.Errorf("room %d does not have one owner", room)
			}
		}
	})
}

func TestPausedNodeLosesItsRooms(t *testing.T) {
	runClusterSimulation(t, 2, func(t *testing.T, s *simCluster) {
		a, b := s.startOwnerAndPeer()
		direct := s.connect(1, 0)

		forwarded := s.connect(2, 0)
		if direct.sendLine("document") != a.Address || forwarded.sendLine("document") != a.Address {
			t.Fatal("the first node does not own the room")
		}

		resume := a.registry.pause()
		defer resume()

		time.Sleep(testTimeouts.Lease + 2*testTimeouts.Heartbeat)
		if servedBy := s.connect(2, 0).addressOfServingNode(); servedBy != b.Address {
			t.Errorf("the owner is %q", servedBy)
		}
		if servedBy := forwarded.sendLine("document"); servedBy != "" {
			t.Errorf("a client is still forwarded to %q", servedBy)
		}
		if servedBy := s.connect(1, 0).addressOfServingNode(); servedBy != "" {
			t.Errorf("stale state from %q", servedBy)
		}

		resume()
		time.Sleep(time.Second)
		if servedBy := direct.sendLine("document"); servedBy != "" {
			t.Errorf("%q keeps a connection to a room that it knows it has lost", servedBy)
		}
		if servedBy := s.reconnectUntilServed(1, 0); servedBy != b.Address {
			t.Errorf("the old owner routes to %q", servedBy)
		}
	})
}

func TestShortPauseKeepsConnections(t *testing.T) {
	runClusterSimulation(t, 1, func(t *testing.T, s *simCluster) {
		a, _ := s.startOwnerAndPeer()
		c := s.connect(2, 0)
		for range 10 {
			resume := a.registry.pause()
			time.Sleep(time.Second)
			resume()
			time.Sleep(testTimeouts.Heartbeat)
			if servedBy := c.addressOfServingNode(); servedBy != a.Address {
				t.Fatalf("unexpected reply from %q", servedBy)
			}
		}
	})
}

// A new node process starts with the address of a process that is already registered. The new process may take over
// rooms only after the lease of the old process has expired.
func TestReplacedNode(t *testing.T) {
	runClusterSimulation(t, 2, func(t *testing.T, s *simCluster) {
		a, _ := s.startOwnerAndPeer(withLongLease)
		resume := a.registry.pause()
		s.start(1, withBusyRooms)
		time.Sleep(15 * time.Second)
		resume()
		if err := a.wait(); !errors.Is(err, ErrNodeReplaced) {
			t.Errorf("the first run ends with %v", err)
		}
		if counts, _ := s.roomCountsByNode(); !slices.Equal(counts, []int{0, 1, 1}) {
			t.Errorf("distribution %v", counts)
		}
	})
}

func TestAnotherNodeOpensARoomThatFailed(t *testing.T) {
	runClusterSimulation(t, 1, func(t *testing.T, s *simCluster) {
		s.start(1, withBusyRooms, func(n *simNode) { n.unopenableRoomPrefix = "r0" })
		b := s.start(2, withBusyRooms)
		time.Sleep(6 * time.Second)
		if servedBy := s.reconnectUntilServed(1, 0); servedBy != b.Address {
			t.Errorf("the owner is %q", servedBy)
		}
	})
}

func TestNoRebalancingToABrokenNode(t *testing.T) {
	runClusterSimulation(t, 4, func(t *testing.T, s *simCluster) {
		s.start(1)
		time.Sleep(3 * time.Second)
		s.start(2, func(n *simNode) { n.unopenableRoomPrefix = "r" })
		time.Sleep(time.Minute)
		if counts, acquisitions := s.roomCountsByNode(); !slices.Equal(counts, []int{4, 0}) || acquisitions > 4+4 {
			t.Errorf("distribution %v after %d acquisitions", counts, acquisitions)
		}
	})
}

func TestRebalanceAndGracefulShutdown(t *testing.T) {
	runClusterSimulation(t, 6, func(t *testing.T, s *simCluster) {
		a := s.start(1)
		time.Sleep(3 * time.Second)
		b := s.start(2)
		time.Sleep(10 * time.Second)
		if counts, _ := s.roomCountsByNode(); !slices.Equal(counts, []int{3, 3}) {
			t.Errorf("distribution %v", counts)
		}

		a.stop()
		if err := a.wait(); err != nil {
			t.Error(err)
		}

		stopped := time.Now()
		for room := range 6 {
			if servedBy := s.reconnectUntilServed(2, room); servedBy != b.Address {
				t.Errorf("room %d: %q", room, servedBy)
			}
		}

		if gap := time.Since(stopped); gap > time.Second {
			t.Errorf("released rooms were unavailable for %s", gap)
		}
	})
}

func TestValidateTimeouts(t *testing.T) {
	const ms = time.Millisecond
	for timeouts, valid := range map[Timeouts]bool{
		testTimeouts:                     true,
		{50 * ms, 50 * ms, 100 * ms}:     true,
		{}:                               false,
		{49 * ms, 50 * ms, 100 * ms}:     false,
		{300 * ms, 200 * ms, 2000 * ms}:  false,
		{300 * ms, 900 * ms, 1100 * ms}:  false,
		{300 * ms, 900 * ms, -time.Hour}: false,
		{300 * ms, 900 * ms, time.Hour}:  false,
	} {
		if err := timeouts.Validate(); (err == nil) != valid {
			t.Errorf("%+v: %v", timeouts, err)
		}
	}
}
