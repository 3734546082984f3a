package cluster

import (
	"context"
	"net"
	"sync"
	"time"
)

const (
	// ownerWaitTimeout is how long a client waits for a room that has no reachable owner.
	ownerWaitTimeout = 15 * time.Second
	// retryDelay is the pause after a failed dial or accept.
	retryDelay = 100 * time.Millisecond
)

// connSource says whether a connection came from a client or from another node. The source determines whether the
// connection may be forwarded again, which limits the number of hops.
type connSource int

const (
	fromClient connSource = iota // may be relayed or forwarded
	fromRelay                    // may be forwarded
	fromPeer                     // must be served here
)

// routeTarget is where a room's connections can go.
type routeTarget struct {
	relayAddr     string          // address of the peer to relay through, or ""
	localListener *tenantListener // nil unless the room is open on this node
	ownerID       string          // Member.ID of another live node that owns the room, or ""
}

// nextHop returns the address of the node to which a connection is forwarded, and the prefix to put before the room
// name in the forwarding request. The address is "" if the connection stays on this node.
func (t routeTarget) nextHop(source connSource) (peer, prefix string) {
	switch {
	case source == fromClient && t.relayAddr != "":
		return t.relayAddr, relayPrefix
	case source != fromPeer && t.localListener == nil:
		return t.ownerID, ""
	}
	return "", ""
}

// route delivers the client connections of one room to the node that serves the room.
type route struct {
	room string
	dial func(ctx context.Context, address string, client net.Conn, request string) (net.Conn, error)

	mu            sync.Mutex
	target        routeTarget
	targetChanged chan struct{} // closed when target changes
}

func (r *route) currentTarget() (routeTarget, <-chan struct{}) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.target, r.targetChanged
}

func (r *route) update(change func(*routeTarget)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	before := r.target
	change(&r.target)
	if r.target != before {
		close(r.targetChanged)
		r.targetChanged = make(chan struct{})
	}
}

// deliverConn passes c to the room if the room is open on this node, and otherwise forwards c to another node. If no
// node serves the room yet, it waits for one. If delivery fails, it closes c, and the client reconnects.
func (r *route) deliverConn(ctx context.Context, c net.Conn, source connSource) {
	ctx, cancel := context.WithTimeout(ctx, ownerWaitTimeout)
	defer cancel()

	for {
		t, changed := r.currentTarget()
		var retry <-chan time.Time
		switch peer, prefix := t.nextHop(source); {
		case peer != "":
			if upstream, err := r.dial(ctx, addressOf(peer), c, prefix+r.room); err == nil {
				r.forward(c, upstream, source, peer)
				return
			}
			retry = time.After(retryDelay)
		case t.localListener != nil:
			if t.localListener.offerConn(ctx, c) {
				return
			}
		case t.ownerID != "": // the sender's view is outdated
			cancel()
		}

		select {
		case <-changed:
		case <-retry:
		case <-ctx.Done():
			_ = c.Close()
			return
		}
	}
}

// forward copies data between the client connection and the upstream connection to the peer node. It stops when the
// room's route no longer leads to that peer. Waiting for the connection to end is not enough, because a paused or
// unreachable peer never closes its side.
func (r *route) forward(c, upstream net.Conn, source connSource, peer string) {
	done := make(chan struct{})
	go func() {
		copyBothWays(c, upstream)
		close(done)
	}()

	for {
		t, changed := r.currentTarget()
		if nextHop, _ := t.nextHop(source); nextHop != peer {
			_ = c.Close()
			_ = upstream.Close()
			return
		}

		select {
		case <-changed:
		case <-done:
			return
		}
	}
}

// listen directs the room's connections to a new listener with the given address.
func (r *route) listen(addr net.Addr) *tenantListener {
	l := &tenantListener{route: r, addr: addr, pendingConns: make(chan net.Conn), closed: make(chan struct{})}
	r.update(func(t *routeTarget) { t.localListener = l })
	return l
}

// tenantListener is the net.Listener of a room that is open on this node.
type tenantListener struct {
	route        *route
	addr         net.Addr
	pendingConns chan net.Conn
	conns        connSet // accepted
	once         sync.Once
	closed       chan struct{}
}

func (l *tenantListener) offerConn(ctx context.Context, c net.Conn) bool {
	select {
	case l.pendingConns <- c:
		return true
	case <-l.closed:
	case <-ctx.Done():
	}
	return false
}

// Accept implements net.Listener.
func (l *tenantListener) Accept() (net.Conn, error) {
	select {
	case c := <-l.pendingConns:
		return l.conns.add(c), nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

// Close implements net.Listener. It does not close the network port. New clients can still connect, and wait until a
// node serves the room again.
func (l *tenantListener) Close() error {
	l.once.Do(func() {
		close(l.closed)
		l.route.update(func(t *routeTarget) {
			if t.localListener == l {
				t.localListener = nil
			}
		})
	})

	return nil
}

// Addr implements net.Listener. It is the room's dedicated port, or else the shared one.
func (l *tenantListener) Addr() net.Addr { return l.addr }
