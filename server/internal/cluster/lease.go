package cluster

import (
	"context"
	"net"
	"sync"
	"time"
)

// Lease is the period in which no other node can own a room, so that the room's state
// in memory is current. An expired lease becomes valid again if a heartbeat shows that
// the room has had no other owner; a revoked lease never does. It is safe for concurrent
// use.
type Lease struct {
	mu           sync.Mutex
	expiresAt    time.Time
	revoked      bool
	stateChanged chan struct{} // closed when expiresAt or revoked changes
	timer        *time.Timer   // fires at expiresAt
	guardedConns connSet
}

func newLease(expiresAt time.Time) *Lease {
	l := &Lease{expiresAt: expiresAt, stateChanged: make(chan struct{})}
	l.timer = time.AfterFunc(time.Until(expiresAt), func() {
		if valid, _, _ := l.state(); !valid {
			l.guardedConns.closeAll()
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
	l.guardedConns.closeAll()
}

// WaitUntilValid reports whether the lease is valid. If it has expired, Wait blocks until it is renewed or revoked, or
// ctx ends.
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

// GuardConn wraps a long-lived connection that carries live state. Nothing is written to it without a valid lease, and
// it is closed when the lease expires, so that the client shows that it is offline.
func (l *Lease) GuardConn(c net.Conn) net.Conn { return guardedConn{l.guardedConns.add(c), l} }

type guardedConn struct {
	*trackedConn
	lease *Lease
}

// Write implements net.Conn. It checks the lease itself, because after a pause of the process a write may run before
// the expiry timer closes the connection.
func (c guardedConn) Write(p []byte) (int, error) {
	if valid, _, _ := c.lease.state(); !valid {
		c.lease.guardedConns.closeAll()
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
