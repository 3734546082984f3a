package app

import (
	"net"
	"os"
	"sync/atomic"
	"time"
)

// handshakeSlotTimeout limits how long a connection waits for its turn to compute a TLS handshake. It is shorter than
// the handshake timeout, so that no CPU is spent on a handshake that has already timed out. If the wait times out, the
// client reconnects.
const handshakeSlotTimeout = 8 * time.Second

// handshakeLimiter is a listener that limits concurrent TLS key computations, so that a burst of connections leaves one
// CPU free for the running meeting. A connection takes a slot after a read returns, and releases the slot at its next
// read, write or close. It never holds a slot while it waits for the peer.
type handshakeLimiter struct {
	net.Listener
	slots chan struct{}
}

// limitHandshakes wraps l to limit the number of TLS handshakes that are computed at once. The limit is the number of
// processors minus one, but at least one.
func limitHandshakes(l net.Listener, processors int) handshakeLimiter {
	return handshakeLimiter{l, make(chan struct{}, max(1, processors-1))}
}

// Accept implements net.Listener.
func (l handshakeLimiter) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &handshakeLimitedConn{Conn: c, slots: l.slots}, nil
}

// handshakeLimitedConn is a connection accepted by a handshakeLimiter.
type handshakeLimitedConn struct {
	net.Conn
	slots      chan struct{}
	hasSlot    atomic.Bool
	skipsLimit atomic.Bool // set by the first write or by Close
}

// Read implements net.Conn.
func (c *handshakeLimitedConn) Read(p []byte) (int, error) {
	if c.skipsLimit.Load() {
		return c.Conn.Read(p)
	}

	c.releaseSlot()
	n, err := c.Conn.Read(p)
	if err != nil {
		return n, err
	}

	select {
	case c.slots <- struct{}{}:
	case <-time.After(handshakeSlotTimeout):
		return 0, os.ErrDeadlineExceeded
	}

	c.hasSlot.Store(true)
	if c.skipsLimit.Load() { // closed while it waited
		c.releaseSlot()
	}

	return n, nil
}

// Write implements net.Conn.
func (c *handshakeLimitedConn) Write(p []byte) (int, error) {
	if !c.skipsLimit.Load() {
		c.stopLimiting()
	}
	return c.Conn.Write(p)
}

// Close implements net.Conn.
func (c *handshakeLimitedConn) Close() error {
	c.stopLimiting()
	return c.Conn.Close()
}

func (c *handshakeLimitedConn) stopLimiting() {
	c.skipsLimit.Store(true)
	c.releaseSlot()
}

func (c *handshakeLimitedConn) releaseSlot() {
	if c.hasSlot.Swap(false) {
		<-c.slots
	}
}
