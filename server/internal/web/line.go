package web

import (
	"bufio"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"
)

// lineHolds is how many bytes leave together at most: one record of TLS (RFC 8446, 5.1).
const lineHolds = 16 << 10

// line is the connection under a socket. Messages that wait one behind the other leave in
// one write, and so in one packet of the room's Wi-Fi. The socket lets one write at a time.
type line struct {
	net.Conn
	more    atomic.Bool   // another message follows at once
	held    *bufio.Writer // nil: nothing is held
	watched bool          // by its socket, which cuts it when nothing leaves; set before it is shared
}

// SetWriteDeadline implements net.Conn. It is asked for before every message, and a timer
// of the system for each would be a tenth of the work of a page turn.
func (l *line) SetWriteDeadline(t time.Time) error {
	if l.watched {
		return nil
	}
	return l.Conn.SetWriteDeadline(t)
}

// cutSoon gives what is written, now or later, the time of last words.
func (l *line) cutSoon() {
	_ = l.Conn.SetWriteDeadline(time.Now().Add(closeWithin)) // it fails on one that is closed
}

var holders = sync.Pool{New: func() any { return bufio.NewWriterSize(nil, lineHolds) }}

// Write implements net.Conn.
func (l *line) Write(p []byte) (int, error) {
	more := l.more.Load()
	if l.held == nil {
		if !more {
			return l.Conn.Write(p)
		}
		l.held, _ = holders.Get().(*bufio.Writer)
		l.held.Reset(l.Conn)
	}
	n, err := l.held.Write(p)
	if more || err != nil {
		return n, err
	}
	err = l.held.Flush()
	l.held.Reset(nil)
	holders.Put(l.held)
	l.held = nil
	return n, err
}

// lined gives a line to who takes the connection of a request over.
type lined struct{ http.ResponseWriter }

// Hijack implements http.Hijacker.
func (w lined) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	c, buffers, err := http.NewResponseController(w.ResponseWriter).Hijack()
	if err != nil {
		return nil, nil, err
	}
	return &line{Conn: c}, buffers, nil
}
