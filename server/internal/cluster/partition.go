package cluster

import (
	"context"
	"net"
	"time"
)

// When a node's heartbeats fail, it asks the other nodes whether their heartbeats succeed. If no node says yes, the
// database is down or this node is isolated, and this node continues to serve documents. Otherwise it relays its
// clients to a healthy node, which knows the current room owners. Leases do not depend on this mechanism.

// probeReplyDatabaseReachable is the reply to a probe when the peer reaches the database.
const probeReplyDatabaseReachable = '1'

// recordHeartbeat records the success of a heartbeat that was sent at the given time.
func (n *Node) recordHeartbeat(sentAt time.Time) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.lastHeartbeat = sentAt
	n.partitionStartedAt = time.Time{}
	n.setRelayPeer("")
	close(n.heartbeatDone)
	n.heartbeatDone = make(chan struct{})
}

// checkForNetworkPartition probes the peers in the background, unless a probe is running.
func (n *Node) checkForNetworkPartition(ctx context.Context) {
	if !n.isProbingPeers.CompareAndSwap(false, true) {
		return
	}

	n.backgroundWaitGroup.Go(func() {
		defer n.isProbingPeers.Store(false)

		started := time.Now()
		peer := n.findHealthyPeer(ctx)
		n.mu.Lock()
		defer n.mu.Unlock()

		switch {
		case n.lastHeartbeat.After(started): // a heartbeat succeeded meanwhile, so the probe is out of date
		case peer == "":
			n.partitionStartedAt = time.Time{}
			n.setRelayPeer("")
		case n.partitionStartedAt.IsZero():
			n.partitionStartedAt = time.Now()
		case time.Since(n.partitionStartedAt) >= n.Timeouts.Lease: // after a failover, nodes reconnect one by one
			n.setRelayPeer(peer)
		}
	})
}

// setRelayPeer makes this node forward all client connections through the given peer node. An empty peer stops this
// forwarding. The caller must hold n.mu.
func (n *Node) setRelayPeer(peer string) {
	if peer == n.relayAddr {
		return
	}

	n.relayAddr = peer
	for _, r := range n.routeByRoom {
		r.update(func(t *routeTarget) { t.relayAddr = peer })
	}

	if peer == "" {
		return
	}

	n.Log.Error("this node cannot reach the database, but another node can; relaying clients to it. Check this node's network",
		"peer", peer,
	)

	for _, t := range n.tenantByRoom {
		t.listener.conns.closeAll()
	}
}

// findHealthyPeer returns the address of another node that can reach the database, or "" if there is none. It prefers
// the node through which clients are already forwarded, because switching to another node disconnects the clients.
func (n *Node) findHealthyPeer(ctx context.Context) string {
	n.mu.Lock()
	peers := n.peers
	relay := n.relayAddr
	n.mu.Unlock()

	if relay != "" && n.probePeer(ctx, relay) {
		return relay
	}

	results := make(chan string, len(peers))
	for _, p := range peers {
		n.backgroundWaitGroup.Go(func() {
			if n.probePeer(ctx, p.Address) {
				results <- p.Address
			} else {
				results <- ""
			}
		})
	}

	for range peers {
		if address := <-results; address != "" {
			return address
		}
	}

	return ""
}

// probePeer asks the node at address whether it can reach the database. It returns true if a new heartbeat of that node
// succeeds.
func (n *Node) probePeer(ctx context.Context, address string) bool {
	c, err := n.dialPeer(ctx, address, nil, probeRequest)
	if err != nil {
		return false
	}
	defer func() { _ = c.Close() }()

	var reply [1]byte
	_ = c.SetReadDeadline(time.Now().Add(n.Timeouts.Lease)) // if this fails, so does the read
	_, err = c.Read(reply[:])
	return err == nil && reply[0] == probeReplyDatabaseReachable
}

// answerProbe sends probeReplyDatabaseReachable to the probing node if a new heartbeat of this node succeeds within
// one lease duration.
func (n *Node) answerProbe(ctx context.Context, c net.Conn) {
	ctx, cancel := context.WithTimeout(ctx, n.Timeouts.Lease)
	defer cancel()

	for probedAt := time.Now(); ; {
		n.mu.Lock()
		last := n.lastHeartbeat
		done := n.heartbeatDone
		n.mu.Unlock()

		if last.After(probedAt) {
			_, _ = c.Write([]byte{probeReplyDatabaseReachable}) // the peer may have given up
			return
		}

		select {
		case <-done:
		case <-ctx.Done():
			return
		}
	}
}
