package cluster

import (
	"cmp"
	"context"
	"fmt"
	"time"
)

// retryDelayAfterFailure is the pause before a node retries a room or a port that failed.
const retryDelayAfterFailure = 5 * time.Second

// tenant is a room that this node owns, from its acquisition to its release.
type tenant struct {
	ownershipTerm int64
	host          string
	stop          context.CancelFunc
	lease         *Lease
	listener      *tenantListener
	openedTenant  Tenant        // nil while the room is opening; guarded by Node.mu
	releaseDone   chan struct{} // closed after the room is released
}

// applyRegistrySnapshotsLoop updates routes and room ownership for each new registry snapshot. It runs in its own
// goroutine, so that it cannot delay the heartbeats.
func (n *Node) applyRegistrySnapshotsLoop(ctx context.Context) {
	d := &failureDetector{timeouts: n.Timeouts}
	for v := range n.newestSnapshot {
		d.recordSnapshot(v, time.Now())
		n.updatePeers(d, v)
		n.updateRoutes(ctx, d, v.Rooms)

		if !d.hasStartupWaitEnded() {
			continue
		}

		wanted, overloaded := d.chooseRoomsToAcquire(v, n.self.ID())
		for _, r := range v.Rooms {
			if r.OwnerID == n.self.ID() { // possibly from a call whose reply was lost
				wanted = append(wanted, r)
			}
		}

		for _, r := range wanted {
			if n.acquireRoom(ctx, r, d.lastSeenHeartbeat(r.OwnerID)) != nil {
				break // the next view shows what was applied
			}
		}

		if overloaded && n.isRebalancing.CompareAndSwap(false, true) {
			go func() {
				defer n.isRebalancing.Store(false)
				n.releaseIdleRoom()
			}()
		}
	}
}

func (n *Node) updatePeers(detector *failureDetector, v RegistrySnapshot) {
	n.mu.Lock()
	defer n.mu.Unlock()

	n.peerSecret = v.PeerSecret
	n.peers = nil
	for _, m := range v.Members {
		if m.Address != n.Address && detector.isAlive(m.ID()) && !m.IsShuttingDown {
			n.peers = append(n.peers, m)
		}
	}
}

// acquireRoom tries to become the owner of r and opens it, unless it is open already. Errors come from the registry.
func (n *Node) acquireRoom(ctx context.Context, r Room, lastSeen Member) error {
	n.mu.Lock()
	isOpen := n.tenantByRoom[r.Name] != nil
	canOpen := n.listenerByPort[cmp.Or(r.Port, n.SharedPort)] != nil &&
		!n.isShuttingDown &&
		!time.Now().Before(n.openRetryTimeByRoom[r.Name])

	// Compute the lease's end from this node's last heartbeat, not from the time of acquisition, because the other
	// nodes compute it that way.
	until := n.Timeouts.leaseExpiry(n.lastHeartbeat)
	n.mu.Unlock()

	isOwner := r.OwnerID == n.self.ID()
	switch {
	case isOpen, !canOpen && !isOwner:
		return nil
	case !canOpen:
		return n.releaseRoom(ctx, r)
	case isOwner:
		lastSeen = Member{} // its own heartbeats must not stop it
	}

	callCtx, cancel := context.WithTimeout(ctx, n.Timeouts.Request)
	defer cancel()

	if acquired, err := n.Registry.Acquire(callCtx, r, lastSeen, n.self); err != nil || !acquired {
		return err
	}

	r.OwnerID = n.self.ID()
	r.OwnershipTerm++
	r.LeaseDuration = n.self.LeaseDuration

	if !n.startTenant(ctx, r, until) {
		return n.releaseRoom(ctx, r)
	}

	return nil
}

func (n *Node) releaseRoom(ctx context.Context, r Room) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), n.Timeouts.Request)
	defer cancel()
	return n.Registry.Release(ctx, r)
}

// startTenant opens and runs an acquired room in the background. It returns false if the node has begun to shut down.
func (n *Node) startTenant(ctx context.Context, r Room, expiresAt time.Time) bool {
	n.mu.Lock()
	defer n.mu.Unlock()

	if n.isShuttingDown {
		return false
	}

	ctx, stop := context.WithCancel(ctx)
	t := &tenant{
		ownershipTerm: r.OwnershipTerm,
		host:          r.Host,
		stop:          stop,
		lease:         newLease(expiresAt),
		releaseDone:   make(chan struct{}),
		listener:      n.routeByRoom[r.Name].listen(n.listenerByPort[cmp.Or(r.Port, n.SharedPort)].Addr()),
	}

	n.tenantByRoom[r.Name] = t
	n.tenantWaitGroup.Go(func() {
		defer stop()
		n.releaseStoppedRoom(ctx, r, t, n.runTenant(ctx, r, t))
	})

	return true
}

func (n *Node) runTenant(ctx context.Context, r Room, t *tenant) error {
	defer func() { _ = t.listener.Close() }()

	opened, err := n.OpenTenant(ctx, r, t.listener, t.lease)
	if err != nil {
		return fmt.Errorf("open the room: %w", err)
	}

	n.mu.Lock()
	t.openedTenant = opened
	n.mu.Unlock()
	return opened.Run(ctx)
}

// releaseStoppedRoom releases a room that has stopped with the given error, which may be nil.
func (n *Node) releaseStoppedRoom(ctx context.Context, r Room, t *tenant, err error) {
	t.lease.revoke() // first: another node may acquire the room right after the release
	t.listener.conns.closeAll()

	backoff := 2 * n.Timeouts.Heartbeat // the next view may predate the release
	if err != nil {
		n.Log.Error("room stopped on this node", "room", r.Name, "err", err)
		backoff = retryDelayAfterFailure
	}

	if err := n.releaseRoom(ctx, r); err != nil {
		n.Log.Warn("cannot release room", "room", r.Name, "err", err)
	}

	n.mu.Lock()
	defer n.mu.Unlock()

	delete(n.tenantByRoom, r.Name)
	n.openRetryTimeByRoom[r.Name] = time.Now().Add(backoff)
	close(t.releaseDone)
}

// releaseIdleRoom releases at most one idle room, so that a node with fewer rooms can acquire it.
func (n *Node) releaseIdleRoom() {
	for _, name := range n.Rooms() {
		n.mu.Lock()
		t := n.tenantByRoom[name]
		ready := t != nil && t.openedTenant != nil
		n.mu.Unlock()
		if ready && t.openedTenant.Idle() {
			n.Log.Info("moving idle room to a node with fewer rooms", "room", name)
			t.stop()
			<-t.releaseDone
			return
		}
	}
}
