package cluster

import (
	"context"
	"net"
	"sync"
	"time"
)

// Lease is the period in which no other node can take over a room from this node. During that period, the room's state
// in this node's memory is up to date. An expired lease becomes valid again if a heartbeat shows that no other node has
// owned the room in the meantime. A revoked lease never becomes valid again. Lease is safe for concurrent use.
type Lease struct {
	mu                   sync.Mutex
	expiresAt            time.Time
	revoked              bool
	stateChanged         chan struct{} // closed when expiresAt or revoked changes
	timer                *time.Timer   // fires at expiresAt
	connsToCloseOnExpiry connSet
}

func newLease(expiresAt time.Time) *Lease {
	l := &Lease{expiresAt: expiresAt, stateChanged: make(chan struct{})}
	l.timer = time.AfterFunc(time.Until(expiresAt), func() {
		if valid, _, _ := l.state(); !valid {
			l.connsToCloseOnExpiry.closeAll()
		}
	})
	return l
}

// state reports whether the lease is valid or revoked. It also checks the wall clock, because the monotonic clock
// stops while a host is suspended. The wall clock can only shorten a lease.
func (l *Lease) state() (valid, revoked bool, changed <-chan struct{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	now := time.Now()
	return !l.revoked && now.Before(l.expiresAt) && now.Round(0).Before(l.expiresAt.Round(0)), l.revoked, l.stateChanged
}

func (l *Lease) renew(expiresAt time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()

	if l.revoked {
		return
	}

	l.expiresAt = expiresAt
	l.timer.Reset(time.Until(expiresAt))
	close(l.stateChanged)
	l.stateChanged = make(chan struct{})
}

func (l *Lease) revoke() {
	l.mu.Lock()
	defer l.mu.Unlock()

	if l.revoked {
		return
	}

	l.revoked = true
	l.timer.Stop()
	close(l.stateChanged)
	l.connsToCloseOnExpiry.closeAll()
}

// WaitUntilValid reports whether the lease is valid. If the lease has expired, WaitUntilValid first blocks until the
// lease is renewed or revoked, or until ctx ends.
func (l *Lease) WaitUntilValid(ctx context.Context) bool {
	for {
		valid, revoked, changed := l.state()
		if valid || revoked {
			return valid
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return false
		}
	}
}

// GuardConn wraps a long-lived connection that sends live meeting state to a client. The wrapper writes only while the
// lease is valid. It closes the connection when the lease expires, so that the client tells its user that it is
// offline.
func (l *Lease) GuardConn(c net.Conn) net.Conn {
	return leaseCheckingConn{l.connsToCloseOnExpiry.add(c), l}
}

type leaseCheckingConn struct {
	*trackedConn
	lease *Lease
}

// Write implements net.Conn. It checks the lease before every write. The timer that closes the connection on expiry is
// not enough: after the process was paused, a write may run before that timer fires.
func (c leaseCheckingConn) Write(p []byte) (int, error) {
	if valid, _, _ := c.lease.state(); !valid {
		c.lease.connsToCloseOnExpiry.closeAll()
		return 0, net.ErrClosed
	}
	return c.Conn.Write(p)
}

// connSet tracks open connections so that they can be closed together.
type connSet struct{ conns sync.Map }

func (s *connSet) add(c net.Conn) *trackedConn {
	t := &trackedConn{c, s}
	s.conns.Store(t, nil)
	return t
}

// closeAll closes all connections without waiting, because closing a TLS connection can block for seconds.
func (s *connSet) closeAll() {
	for key := range s.conns.Range {
		if _, first := s.conns.LoadAndDelete(key); first {
			go key.(*trackedConn).Conn.Close() //nolint:errcheck,forcetypeassert // only add stores keys
		}
	}
}

type trackedConn struct {
	net.Conn
	set *connSet
}

// Close implements net.Conn.
func (c *trackedConn) Close() error {
	c.set.conns.Delete(c)
	return c.Conn.Close()
}
