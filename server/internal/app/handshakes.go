package app

import (
	"net"
	"os"
	"sync/atomic"
	"time"
)

// handshakeSlotTimeout limits the wait for a slot. It is shorter than the handshake timeout, so that no slot goes to
// an expired handshake. The client retries.
const handshakeSlotTimeout = 8 * time.Second

// handshakeLimiter is a listener that limits concurrent TLS key computations, so that a burst of connections leaves a
// CPU for the running meeting. A slot is held from a read until the connection's next use, never while waiting for the
// peer.
type handshakeLimiter struct {
	net.Listener
	slots chan struct{}
}

// limitHandshakes lets handshakes use all processors but one, and at least one.
func limitHandshakes(l net.Listener, processors int) handshakeLimiter {
	return handshakeLimiter{l, make(chan struct{}, max(1, processors-1))}
}

// Accept implements net.Listener.
func (l handshakeLimiter) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &limitedConn{Conn: c, slots: l.slots}, nil
}

// limitedConn is a connection accepted by a handshakeLimiter.
type limitedConn struct {
	net.Conn
	slots      chan struct{}
	hasSlot    atomic.Bool
	skipsLimit atomic.Bool // set by the first write or by Close
}

// Read implements net.Conn.
func (c *limitedConn) Read(p []byte) (int, error) {
	if c.skipsLimit.Load() {
		return c.Conn.Read(p)
	}
	c.release()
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
		c.release()
	}
	return n, nil
}

// Write implements net.Conn.
func (c *limitedConn) Write(p []byte) (int, error) {
	if !c.skipsLimit.Load() {
		c.stopLimiting()
	}
	return c.Conn.Write(p)
}

// Close implements net.Conn.
func (c *limitedConn) Close() error {
	c.stopLimiting()
	return c.Conn.Close()
}

func (c *limitedConn) stopLimiting() {
	c.skipsLimit.Store(true)
	c.release()
}

func (c *limitedConn) release() {
	if c.hasSlot.Swap(false) {
		<-c.slots
	}
}
