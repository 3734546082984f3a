package serve

import (
	"net"
	"os"
	"sync/atomic"
	"time"
)

// turnWithin is how long a turn is waited for: less than a handshake may take, so that no
// turn is spent on one that is over. The device tries again.
const turnWithin = 8 * time.Second

// admitting is a listener whose connections take turns at the beginning of their
// handshakes, where the server computes keys: a crowd that arrives leaves a processor to the
// meeting that is under way. A turn lasts from a read until the connection is next used,
// and so never while a peer is waited for.
type admitting struct {
	net.Listener
	turns chan struct{}
}

// admit lets all processors but one compute handshakes, and at least one.
func admit(l net.Listener, processors int) admitting {
	return admitting{l, make(chan struct{}, max(1, processors-1))}
}

// Accept implements net.Listener.
func (l admitting) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &admitted{Conn: c, turns: l.turns}, nil
}

// admitted is such a connection.
type admitted struct {
	net.Conn
	turns   chan struct{}
	holds   atomic.Bool // it has a turn
	through atomic.Bool // it was answered or closed, and needs none any more
}

// Read implements net.Conn.
func (c *admitted) Read(p []byte) (int, error) {
	if c.through.Load() {
		return c.Conn.Read(p)
	}
	c.release()
	n, err := c.Conn.Read(p)
	if err != nil {
		return n, err
	}
	select {
	case c.turns <- struct{}{}:
	case <-time.After(turnWithin):
		return 0, os.ErrDeadlineExceeded
	}
	c.holds.Store(true)
	if c.through.Load() { // closed while it waited
		c.release()
	}
	return n, nil
}

// Write implements net.Conn.
func (c *admitted) Write(p []byte) (int, error) {
	if !c.through.Load() {
		c.pass()
	}
	return c.Conn.Write(p)
}

// Close implements net.Conn.
func (c *admitted) Close() error {
	c.pass()
	return c.Conn.Close()
}

func (c *admitted) pass() {
	c.through.Store(true)
	c.release()
}

func (c *admitted) release() {
	if c.holds.Swap(false) {
		<-c.turns
	}
}
