package ws

import (
	"bufio"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"
)

// maxCoalescedBytes is the largest coalesced write: one TLS record (RFC 8446, 5.1).
const maxCoalescedBytes = 16 << 10

// coalescingConn is the network connection under a WebSocket. It merges consecutive messages into one write, which
// saves Wi-Fi packets. Writes must not be concurrent.
type coalescingConn struct {
	net.Conn
	moreFollows     atomic.Bool   // another message follows at once
	buf             *bufio.Writer // nil if nothing is buffered
	ignoreDeadlines bool          // conn detects stalled writes itself; set before the value is shared
}

// SetWriteDeadline implements net.Conn. It is called before every message, and setting a real timer each time would
// cost a tenth of a page turn.
func (c *coalescingConn) SetWriteDeadline(t time.Time) error {
	if c.ignoreDeadlines {
		return nil
	}
	return c.Conn.SetWriteDeadline(t)
}

// setCloseDeadline gives pending and later writes closeTimeout to finish.
func (c *coalescingConn) setCloseDeadline() {
	_ = c.Conn.SetWriteDeadline(time.Now().Add(closeTimeout)) // fails only if already closed
}

var writeBufferPool = sync.Pool{New: func() any { return bufio.NewWriterSize(nil, maxCoalescedBytes) }}

// Write implements net.Conn.
func (c *coalescingConn) Write(p []byte) (int, error) {
	more := c.moreFollows.Load()
	if c.buf == nil {
		if !more {
			return c.Conn.Write(p)
		}
		c.buf, _ = writeBufferPool.Get().(*bufio.Writer)
		c.buf.Reset(c.Conn)
	}
	n, err := c.buf.Write(p)
	if more || err != nil {
		return n, err
	}
	err = c.buf.Flush()
	c.buf.Reset(nil)
	writeBufferPool.Put(c.buf)
	c.buf = nil
	return n, err
}

// coalescingHijacker wraps a hijacked connection in a coalescingConn.
type coalescingHijacker struct{ http.ResponseWriter }

// Hijack implements http.Hijacker.
func (w coalescingHijacker) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	c, buffers, err := http.NewResponseController(w.ResponseWriter).Hijack()
	if err != nil {
		return nil, nil, err
	}
	return &coalescingConn{Conn: c}, buffers, nil
}
