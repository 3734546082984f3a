package cluster

import (
	"io"
	"math/rand/v2"
	"slices"
	"testing"
	"time"
)

// Besides its own assertions, every test here relies on simCluster.checkLeasesDoNotOverlap.

func withLongLease(n *simNode) { n.timeouts.Lease = 10 * time.Second }

// The node that owns a room loses its database connection, so its heartbeats fail. It also cannot reach the second
// node, as if a firewall blocked it. Its lease must still expire on time.
func TestFailedHeartbeatDoesNotRenewLease(t *testing.T) {
	runClusterSimulation(t, 1, func(t *testing.T, s *simCluster) {
		a, b := s.startOwnerAndPeer()
		socket := s.connect(1, 0)
		if servedBy := socket.addressOfServingNode(); servedBy != a.Address {
			t.Fatalf("unexpected reply from %q", servedBy)
		}

		a.registry.isDisconnected.Store(true)
		_ = b.PeerListener.Close()

		cut := time.Now()
		if _, err := io.ReadAll(socket); err != nil || time.Since(cut) > testTimeouts.Lease {
			t.Errorf("the idle socket ended after %s: %v", time.Since(cut), err)
		}

		time.Sleep(time.Minute)
		if servedBy := s.connect(2, 0).addressOfServingNode(); servedBy != b.Address {
			t.Errorf("the owner is %q", servedBy)
		}
		if servedBy := s.connect(1, 0).addressOfServingNode(); servedBy != "" {
			t.Errorf("stale state from %q", servedBy)
		}
		if servedBy := s.connect(1, 0).sendLine("document"); servedBy != a.Address {
			t.Errorf("a document comes from %q", servedBy)
		}
	})
}

func TestRefusedConnectionDoesNotEndLease(t *testing.T) {
	runClusterSimulation(t, 1, func(t *testing.T, s *simCluster) {
		a, b := s.startOwnerAndPeer()
		_ = a.PeerListener.Close()
		defer a.registry.pause()()

		time.Sleep(testTimeouts.Lease - testTimeouts.Heartbeat)
		if len(b.Rooms()) != 0 {
			t.Error("the room was acquired before its lease expired")
		}

		time.Sleep(3 * testTimeouts.Heartbeat)
		if len(b.Rooms()) != 1 {
			t.Error("the room was not acquired after its lease expired")
		}
	})
}

func TestLeaseStartsWhenHeartbeatIsSent(t *testing.T) {
	runClusterSimulation(t, 1, func(t *testing.T, s *simCluster) {
		a, b := s.startOwnerAndPeer()
		a.registry.replyDelay.Store(int64(5 * time.Second))
		time.Sleep(20 * time.Second)
		if len(b.Rooms()) != 1 {
			t.Error("the room did not move")
		}
	})
}

// The database may commit a heartbeat although the node never gets the reply. The node's next heartbeat must then have
// a different count, or the other nodes would not see it as a new heartbeat.
func TestHeartbeatAfterLostReplyIsVisible(t *testing.T) {
	runClusterSimulation(t, 1, func(t *testing.T, s *simCluster) {
		a, _ := s.startOwnerAndPeer()
		a.registry.loseReplies.Store(true)
		time.Sleep(testTimeouts.Lease - testTimeouts.Heartbeat)
		a.registry.loseReplies.Store(false)
		time.Sleep(testTimeouts.Heartbeat)
		a.registry.isDisconnected.Store(true)
		time.Sleep(10 * time.Second)
	})
}

// Acquiring a room must not extend the node's lease. The other nodes compute the end of the lease only from the node's
// heartbeats, so they would not know about the extension.
func TestAcquisitionDoesNotRenewLease(t *testing.T) {
	runClusterSimulation(t, 0, func(t *testing.T, s *simCluster) {
		a, b := s.startOwnerAndPeer()
		a.registry.replyDelay.Store(int64(600 * time.Millisecond))
		s.editRegistry(func(v *RegistrySnapshot) {
			for _, name := range "abcdefghijkl" {
				v.Rooms = append(v.Rooms, Room{Name: string(name), Port: int(name)})
			}
		})

		for len(a.Rooms()) == 0 {
			time.Sleep(10 * time.Millisecond)
		}

		a.registry.failsHeartbeats.Store(true)
		time.Sleep(10 * time.Second)
		if len(b.Rooms()) != 12 {
			t.Errorf("the peer has %v", b.Rooms())
		}
	})
}

func TestOtherNodesRespectLeaseDurationOfRoomOwner(t *testing.T) {
	runClusterSimulation(t, 1, func(t *testing.T, s *simCluster) {
		a, b := s.startOwnerAndPeer(withLongLease)
		defer a.registry.pause()()
		time.Sleep(9 * time.Second)
		if servedBy := s.connect(2, 0).addressOfServingNode(); servedBy != a.Address {
			t.Errorf("%q answers during the owner's lease", servedBy)
		}
		time.Sleep(2 * time.Second)
		if servedBy := s.connect(2, 0).addressOfServingNode(); servedBy != b.Address {
			t.Errorf("%q answers after the owner's lease", servedBy)
		}
	})
}

// The database does not respond for 22 s, as happens when Patroni switches PostgreSQL to a standby server.
func TestDatabaseOutage(t *testing.T) {
	runClusterSimulation(t, 1, func(t *testing.T, s *simCluster) {
		a, b := s.startOwnerAndPeer()
		a.registry.isHanging.Store(true)
		b.registry.isHanging.Store(true)
		time.Sleep(testTimeouts.Lease)

		for range 20 {
			for node := 1; node <= 2; node++ {
				if s.connect(node, 0).addressOfServingNode() != "" || s.connect(node, 0).sendLine("document") != a.Address {
					t.Fatalf("node %d must serve documents and no state", node)
				}
			}
			time.Sleep(time.Second)
		}

		b.registry.isHanging.Store(false) // the peer reconnects first
		time.Sleep(time.Second)
		a.registry.isHanging.Store(false)
		back := time.Now()

		servedBy := s.reconnectUntilServed(2, 0)
		if servedBy != a.Address || time.Since(back) > testTimeouts.Request+testTimeouts.Heartbeat {
			t.Errorf("%q answers after %s", servedBy, time.Since(back))
		}

		time.Sleep(5 * time.Second)
		if counts, acquisitions := s.roomCountsByNode(); !slices.Equal(counts, []int{1, 0}) || acquisitions != 1 {
			t.Errorf("distribution %v after %d acquisitions", counts, acquisitions)
		}
	})
}

func TestNodeWithoutDatabaseRelaysClients(t *testing.T) {
	runClusterSimulation(t, 2, func(t *testing.T, s *simCluster) {
		a, _ := s.startOwnerAndPeer()
		s.start(3, withBusyRooms)
		time.Sleep(5 * time.Second)
		a.registry.isDisconnected.Store(true)
		time.Sleep(5 * time.Second)

		for room := range 2 { // one of them needs a second hop
			servedBy := s.connect(1, room).addressOfServingNode()
			if servedBy == "" || servedBy == a.Address || servedBy != s.connect(2, room).addressOfServingNode() {
				t.Errorf("room %d: %q answers", room, servedBy)
			}
		}

		a.registry.isDisconnected.Store(false)
		time.Sleep(time.Second)
		if servedBy := s.connect(1, 0).addressOfServingNode(); servedBy == "" || len(a.Rooms()) != 0 {
			t.Errorf("after the repair %q answers, and the node has %v", servedBy, a.Rooms())
		}
	})
}

// Nodes with different timeout settings suffer random faults. Two nodes must never have a valid lease on one room at
// the same time. After the faults end, every room must be served.
func TestLeasesNeverOverlap(t *testing.T) {
	for seed := range uint64(30) {
		runClusterSimulation(t, 4, func(t *testing.T, s *simCluster) {
			random := rand.New(rand.NewPCG(seed, 0)) //nolint:gosec // reproducible faults
			s.start(1)
			s.start(2, func(n *simNode) {
				n.timeouts = Timeouts{100 * time.Millisecond, 200 * time.Millisecond, 400 * time.Millisecond}
			})
			s.start(3, func(n *simNode) { n.timeouts = Timeouts{time.Second, time.Second, 4 * time.Second} })

			for step := range 61 {
				for _, n := range s.nodes {
					fault := random.IntN(8)
					if step == 60 {
						fault = -1
					}

					n.registry.isDisconnected.Store(fault == 0)
					n.registry.isHanging.Store(fault == 1)
					n.registry.loseReplies.Store(fault == 2)
					n.cannotDialPeers.Store(fault == 1 || fault == 3)
					n.registry.replyDelay.Store(0)
					if fault == 4 {
						n.registry.replyDelay.Store(random.Int64N(int64(2 * time.Second)))
					}
				}

				time.Sleep(time.Duration(random.Int64N(int64(4 * time.Second))))
			}

			for room := range 4 {
				if s.reconnectUntilServed(1, room) == "" {
					t.Errorf("seed %d: room %d is not served", seed, room)
				}
			}
		})
	}
}
