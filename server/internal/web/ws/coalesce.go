package ws

import (
	"bufio"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"
)

// maxMergedWriteBytes is the maximum size of a write that combines several messages. It equals the size of one TLS
// record (RFC 8446, 5.1).
const maxMergedWriteBytes = 16 << 10

// writeMergingConn is the network connection under a WebSocket. It merges consecutive messages into one write, which
// saves Wi-Fi packets. Writes must not be concurrent.
type writeMergingConn struct {
	net.Conn
	moreMessagesFollow atomic.Bool   // another message follows at once
	buf                *bufio.Writer // nil if nothing is buffered
	ignoreDeadlines    bool          // conn detects stalled writes itself; set before the value is shared
}

// SetWriteDeadline implements net.Conn. It does nothing while ignoreDeadlines is set. The WebSocket library calls this
// method before every message, and setting a timer each time would make broadcasting a page turn about 10% slower.
func (c *writeMergingConn) SetWriteDeadline(t time.Time) error {
	if c.ignoreDeadlines {
		return nil
	}
	return c.Conn.SetWriteDeadline(t)
}

// setCloseDeadline sets the write deadline to closeTimeout from now. The deadline applies to writes in progress and to
// later writes.
func (c *writeMergingConn) setCloseDeadline() {
	_ = c.Conn.SetWriteDeadline(time.Now().Add(closeTimeout)) // fails only if already closed
}

var writeBufferPool = sync.Pool{New: func() any { return bufio.NewWriterSize(nil, maxMergedWriteBytes) }}

// Write implements net.Conn.
func (c *writeMergingConn) Write(p []byte) (int, error) {
	more := c.moreMessagesFollow.Load()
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

// writeMergingHijacker is a ResponseWriter whose Hijack method returns the connection wrapped in a writeMergingConn.
type writeMergingHijacker struct{ http.ResponseWriter }

// Hijack implements http.Hijacker.
func (w writeMergingHijacker) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	c, buffers, err := http.NewResponseController(w.ResponseWriter).Hijack()
	if err != nil {
		return nil, nil, err
	}
	return &writeMergingConn{Conn: c}, buffers, nil
}
