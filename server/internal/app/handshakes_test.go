package app

import (
	"log/slog"
	"net"
	"net/http"
	"testing"
	"testing/synctest"
	"time"
)

// testConn is the server end of a connection, together with its peer.
type testConn struct {
	net.Conn
	peer net.Conn
}

func newTestConn(t *testing.T, l handshakeLimiter) testConn {
	here, there := net.Pipe()
	t.Cleanup(func() { _ = there.Close() })
	return testConn{&handshakeLimitedConn{Conn: here, slots: l.slots}, there}
}

// startRead starts a read on the server side. The returned function reports whether the read has finished.
func (c testConn) startRead() (finished func() bool) {
	read := make(chan error, 1)
	go func() {
		_, err := c.Read(make([]byte, 1))
		read <- err
	}()

	return func() bool {
		synctest.Wait()
		return len(read) > 0
	}
}

// sendAndRead makes the peer send one byte and starts a read on the server side.
func (c testConn) sendAndRead() (finished func() bool) {
	go func() { _, _ = c.peer.Write([]byte{22}) }()
	return c.startRead()
}

func TestHandshakesAreLimited(t *testing.T) {
	for name, next := range map[string]func(testConn){
		"gets a response and does not read it": func(c testConn) { go func() { _, _ = c.Write([]byte{22}) }() },
		"stalls before its next message":       func(c testConn) { c.startRead() },
		"is closed":                            func(c testConn) { _ = c.Close() },
	} {
		t.Run("the first "+name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l := limitHandshakes(nil, 2)
				newTestConn(t, l).startRead() // a silent client does not take a handshake slot

				first := newTestConn(t, l)
				if !first.sendAndRead()() {
					t.Fatal("the first handshake got no slot")
				}

				second := newTestConn(t, l).sendAndRead()
				if second() {
					t.Fatal("two handshakes run at once")
				}

				next(first)
				if !second() {
					t.Fatal("the slot was not released")
				}
			})
		})
	}
}

func TestEstablishedConnectionNeedsNoSlot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := limitHandshakes(nil, 1)
		in := newTestConn(t, l)
		in.sendAndRead()()
		go func() { _, _ = in.peer.Read(make([]byte, 1)) }()
		if _, err := in.Write([]byte{22}); err != nil {
			t.Fatal(err)
		}
		if !newTestConn(t, l).sendAndRead()() || !in.sendAndRead()() {
			t.Error("an established connection holds or needs a slot")
		}
	})
}

func TestSlotWaitIsShorterThanHandshakeTimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := limitHandshakes(nil, 1)
		s := &http.Server{}
		began := time.Now() //nolint:gosec // configureHTTP sets the timeouts
		configureHTTP(s, nil, slog.Default())
		newTestConn(t, l).sendAndRead()()
		late := newTestConn(t, l)
		go func() { _, _ = late.peer.Write([]byte{22}) }()
		if _, err := late.Read(make([]byte, 1)); err == nil || time.Since(began) >= s.ReadHeaderTimeout {
			t.Errorf("after %s: %v", time.Since(began), err)
		}
	})
}

func TestClosedConnectionReleasesSlot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := limitHandshakes(nil, 1)
		first := newTestConn(t, l)
		second := newTestConn(t, l)
		first.sendAndRead()()
		second.sendAndRead()()
		_ = second.Close()
		_ = first.Close()
		synctest.Wait()
		if !newTestConn(t, l).sendAndRead()() {
			t.Error("a closed connection still holds its slot")
		}
	})
}
