package cluster

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"
)

// Member is a node's entry in the registry.
type Member struct {
	Address        string        // host:port for connections from other nodes; unique
	RunID          string        // random, new for each start of the process
	HeartbeatCount int64         // grows with every attempt, successful or not
	LeaseDuration  time.Duration // the node's Timeouts.Lease
	IsJoining      bool          // no heartbeat has succeeded yet; not stored
	IsShuttingDown bool          // the node is shutting down and acquires no more rooms
}

// ID returns an identifier that is unique to one start of the node's process.
func (m Member) ID() string { return m.Address + " " + m.RunID }

// addressOf returns the address part of a Member.ID.
func addressOf(id string) string {
	address, _, _ := strings.Cut(id, " ")
	return address
}

// Room is a room's entry in the registry. It has a Port, a Host, or both.
type Room struct {
	Name          string        // names its schema and its folder
	Port          int           // its dedicated port on every node, or 0
	Host          string        // its lower-case host name on the shared port, or ""
	OwnerID       string        // Member.ID of the owner, or ""
	OwnershipTerm int64         // grows with each new owner
	LeaseDuration time.Duration // the owner's lease duration; outlives the owner's Member entry
}

// RegistrySnapshot is the content of the registry at one moment.
type RegistrySnapshot struct {
	Members    []Member
	Rooms      []Room
	PeerSecret string // authenticates connections between nodes
}

// ErrNodeReplaced is returned when another node has started with this node's address.
var ErrNodeReplaced = errors.New("another node has started with the same --cluster address")

// Registry stores membership and room ownership. Implementations are safe for concurrent use and return when the
// context ends. After an error other than ErrNodeReplaced, the change may or may not have been applied.
type Registry interface {
	// Heartbeat stores m and returns the current content of the registry. It succeeds only when the write will survive
	// a database failover. If m is joining, it replaces the entry of an earlier process at the same address. Otherwise
	// Heartbeat returns ErrNodeReplaced if another process has registered that address.
	Heartbeat(ctx context.Context, m Member) (RegistrySnapshot, error)
	// Acquire makes owner the owner of r and increments r's ownership term (a counter of owner changes). It returns
	// false if the stored term differs from r.OwnershipTerm, or if the previous owner's latest heartbeat is not
	// lastSeenHeartbeat. It never runs concurrently with a heartbeat of the previous owner.
	Acquire(ctx context.Context, r Room, lastSeen, owner Member) (bool, error)
	// Release clears the owner of room r in the registry. It does so only if the stored owner and ownership term (a
	// counter of owner changes) still equal the values in r.
	Release(ctx context.Context, r Room) error
	// Deregister removes a member that has released all its rooms.
	Deregister(ctx context.Context, m Member) error
}

// Timeouts are the timing settings of one node. Nodes may use different values. Each node publishes its Lease duration,
// and the other nodes wait for that published duration before they take over its rooms.
type Timeouts struct {
	Heartbeat time.Duration // interval between heartbeats
	Request   time.Duration // deadline of one call to the registry or to another node
	Lease     time.Duration // how long a successful heartbeat keeps the node's rooms
}

// Limits of Timeouts.
const (
	minHeartbeatInterval = 50 * time.Millisecond
	maxLeaseDuration     = 5 * time.Minute
)

// Validate checks that 50 ms <= Heartbeat <= Request and that
// Heartbeat + Request <= Lease <= 5 min.
func (t Timeouts) Validate() error {
	switch {
	case t.Heartbeat < minHeartbeatInterval:
		return fmt.Errorf("the heartbeat interval (%s) must be at least %s", t.Heartbeat, minHeartbeatInterval)
	case t.Request < t.Heartbeat:
		return fmt.Errorf("the timeout (%s) must be at least the heartbeat interval (%s)", t.Request, t.Heartbeat)
	case t.Lease > maxLeaseDuration:
		return fmt.Errorf("the lease (%s) must be at most %s", t.Lease, maxLeaseDuration)
	case t.Lease < t.Request || t.Lease-t.Request < t.Heartbeat:
		return fmt.Errorf("the lease (%s) must be at least the heartbeat interval (%s) plus the timeout (%s)",
			t.Lease, t.Heartbeat, t.Request)
	}

	return nil
}

// leaseExpiry returns when a lease ends, given the time at which the heartbeat that renewed it was sent. The result is
// 2 % earlier than the full lease duration, in case the clock of another node runs faster.
func (t Timeouts) leaseExpiry(sentAt time.Time) time.Time { return sentAt.Add(t.Lease - t.Lease/50) }
