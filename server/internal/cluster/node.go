package cluster

import (
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	"maps"
	"net"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"
)

// Tenant is a room that is open on this node.
type Tenant interface {
	// Run serves the room until ctx ends or this node loses ownership of the room. Then it closes the room.
	Run(ctx context.Context) error
	// Idle reports whether the room can move to another node without anybody noticing.
	Idle() bool
}

// Config configures a Node. All fields are required.
type Config struct {
	Registry Registry
	Timeouts Timeouts // must pass Validate
	// Listen opens a port for clients.
	Listen func(ctx context.Context, port int) (net.Listener, error)
	// SharedPort is the port for rooms that have a host name; 0 disables it.
	SharedPort int
	// ServeUnknownHost answers and closes a connection to the shared port whose host name does not belong to any room.
	ServeUnknownHost func(c net.Conn, host string)
	// PeerListener accepts connections from other nodes. They reach this listener at the address in the Address field.
	PeerListener net.Listener
	Address      string
	// OpenTenant opens a room that this node has acquired. The returned Tenant accepts clients from l. It may send
	// meeting state to those clients only while the given lease is valid.
	OpenTenant func(ctx context.Context, r Room, l net.Listener, lease *Lease) (Tenant, error)
	Log        *slog.Logger
}

// Node is one server of the cluster. It is safe for concurrent use.
type Node struct {
	Config
	dial                func(ctx context.Context, address string) (net.Conn, error)
	self                Member                // without the fields that change
	newestSnapshot      chan RegistrySnapshot // holds the newest view that is not reconciled yet
	isRebalancing       atomic.Bool
	isProbingPeers      atomic.Bool
	tenantWaitGroup     sync.WaitGroup // tenants
	backgroundWaitGroup sync.WaitGroup // accept loops and probes

	mu                    sync.Mutex
	lastHeartbeat         time.Time     // when the last successful heartbeat was sent
	heartbeatDone         chan struct{} // closed at the next successful heartbeat
	partitionStartedAt    time.Time     // since when only other nodes reach the database, or zero
	relayAddr             string        // address of the peer that gets all clients meanwhile, or ""
	isShuttingDown        bool
	peerSecret            string
	peers                 []Member             // live, and not draining
	listenerByPort        map[int]net.Listener // by port
	listenRetryTimeByPort map[int]time.Time    // retry times of ports that could not be opened
	routeByEndpoint       map[endpoint]*route
	routeByRoom           map[string]*route    // by room name
	tenantByRoom          map[string]*tenant   // by room name
	openRetryTimeByRoom   map[string]time.Time // earliest time to acquire a room again
}

// New returns a Node that does nothing until Run is called.
func New(c Config) *Node {
	return &Node{
		Config:                c,
		dial:                  dialTCP,
		self:                  Member{Address: c.Address, RunID: rand.Text(), LeaseDuration: c.Timeouts.Lease},
		newestSnapshot:        make(chan RegistrySnapshot, 1),
		heartbeatDone:         make(chan struct{}),
		listenerByPort:        map[int]net.Listener{},
		listenRetryTimeByPort: map[int]time.Time{},
		tenantByRoom:          map[string]*tenant{},
		openRetryTimeByRoom:   map[string]time.Time{},
	}
}

// FallbackAddr returns the host:port at which another live node accepts clients on a room's dedicated port. Clients use
// it when they cannot reach this node. It returns "" if there is no other node. It also returns "" if port is 0,
// because a room on the shared port is selected by host name and cannot be reached by IP address.
func (n *Node) FallbackAddr(port int) string {
	n.mu.Lock()
	defer n.mu.Unlock()

	if len(n.peers) == 0 || port == 0 {
		return ""
	}

	host, _, err := net.SplitHostPort(n.peers[port%len(n.peers)].Address)
	if err != nil {
		return ""
	}

	return net.JoinHostPort(host, strconv.Itoa(port))
}

// Rooms returns the sorted names of the rooms that are open on this node.
func (n *Node) Rooms() []string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.Sorted(maps.Keys(n.tenantByRoom))
}

// Run serves rooms until ctx ends. Then it shuts the rooms down, and releases each room to the other nodes as soon as
// that room has stopped. It returns nil or ErrNodeReplaced.
func (n *Node) Run(ctx context.Context) error {
	serving, stop := context.WithCancel(context.WithoutCancel(ctx)) // rooms shut down gracefully
	defer stop()

	servePeer := func(c net.Conn) { n.servePeer(serving, c) }
	n.backgroundWaitGroup.Go(func() { acceptLoop(serving, n.PeerListener, servePeer) })

	reconciled := make(chan struct{})
	go func() {
		defer close(reconciled)
		n.applyRegistrySnapshotsLoop(serving)
	}()

	err := n.heartbeatLoop(serving, ctx.Done())

	close(n.newestSnapshot)
	<-reconciled
	n.closeListeners()
	stop()
	n.backgroundWaitGroup.Wait()

	return err
}

// heartbeatLoop sends heartbeats to the registry. After shutdown begins, it continues until all rooms are released.
// Otherwise the rooms' leases could expire while their last requests are still running.
func (n *Node) heartbeatLoop(ctx context.Context, shutdown <-chan struct{}) error {
	tick := time.NewTicker(n.Timeouts.Heartbeat)
	defer tick.Stop()

	drained := make(chan struct{})
	failing := false
	self := n.self
	self.IsJoining = true
	for {
		self.HeartbeatCount++ // also after an error: that attempt may have been committed and seen
		err := n.heartbeat(ctx, self)
		switch {
		case errors.Is(err, ErrNodeReplaced):
			n.updateLeases(nil, time.Time{})
			n.stopAllTenants()
			return err
		case err != nil && !failing:
			n.Log.Warn("cluster heartbeat failed; when the lease expires, this node serves only documents until the database is back",
				"err", err,
			)
		case err == nil && failing:
			n.Log.Info("cluster heartbeat succeeds again")
		}

		failing = err != nil
		self.IsJoining = self.IsJoining && failing
		select {
		case <-shutdown:
			shutdown = nil
			self.IsShuttingDown = true
			go func() {
				n.stopAllTenants()
				close(drained)
			}()
		case <-drained:
			n.deregister(ctx)
			return nil
		case <-tick.C:
		}
	}
}

func (n *Node) heartbeat(ctx context.Context, self Member) error {
	callCtx, cancel := context.WithTimeout(ctx, n.Timeouts.Request)
	defer cancel()

	sent := time.Now()
	v, err := n.Registry.Heartbeat(callCtx, self)
	if err != nil {
		n.checkForNetworkPartition(ctx)
		return err
	}

	n.recordHeartbeat(sent)
	n.updateLeases(v.Rooms, n.Timeouts.leaseExpiry(sent))
	select {
	case <-n.newestSnapshot: // superseded
	default:
	}

	n.newestSnapshot <- v
	return nil
}

// updateLeases renews the leases of the rooms that this node still owns, and revokes
// the others.
func (n *Node) updateLeases(rooms []Room, expiresAt time.Time) {
	n.mu.Lock()
	defer n.mu.Unlock()

	for name, t := range n.tenantByRoom {
		i := slices.IndexFunc(rooms, func(r Room) bool { return r.Name == name })
		switch {
		case i >= 0 && rooms[i].OwnershipTerm < t.ownershipTerm: // the view is older than the acquisition
		case i >= 0 && rooms[i].OwnershipTerm == t.ownershipTerm && rooms[i].OwnerID == n.self.ID():
			t.lease.renew(expiresAt)
			if rooms[i].Host != t.host {
				t.stop() // it reopens with a certificate and join links for the new name
			}
		default:
			t.lease.revoke()
			t.stop()
			t.listener.conns.closeAll()
		}
	}
}

// stopAllTenants stops all tenants and waits for them. No room is opened afterwards.
func (n *Node) stopAllTenants() {
	n.mu.Lock()
	n.isShuttingDown = true
	for _, t := range n.tenantByRoom {
		t.stop()
	}
	n.mu.Unlock()
	n.tenantWaitGroup.Wait()
}

func (n *Node) deregister(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, n.Timeouts.Request)
	defer cancel()
	if err := n.Registry.Deregister(ctx, n.self); err != nil {
		n.Log.Warn("cannot deregister this node; the others will notice when its lease expires", "err", err)
	}
}
