package serve

import (
	"log/slog"
	"net"
	"net/http"
	"testing"
	"testing/synctest"
	"time"
)

// comer is a connection at the server's end, and who is at the other.
type comer struct {
	net.Conn
	peer net.Conn
}

func comes(t *testing.T, l admitting) comer {
	here, there := net.Pipe()
	t.Cleanup(func() { _ = there.Close() })
	return comer{&admitted{Conn: here, turns: l.turns}, there}
}

// listen has the server read, and tells whether it has got something by now.
func (c comer) listen() (heard func() bool) {
	read := make(chan error, 1)
	go func() { _, err := c.Read(make([]byte, 1)); read <- err }()
	return func() bool { synctest.Wait(); return len(read) > 0 }
}

// hello is the same with a peer who says something.
func (c comer) hello() (heard func() bool) {
	go func() { _, _ = c.peer.Write([]byte{22}) }()
	return c.listen()
}

func TestHandshakesTakeTurns(t *testing.T) {
	for name, next := range map[string]func(comer){
		"is answered, and does not read": func(c comer) { go func() { _, _ = c.Write([]byte{22}) }() },
		"has more to say, and is silent": func(c comer) { c.listen() },
		"is closed":                      func(c comer) { _ = c.Close() },
	} {
		t.Run("the first "+name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l := admit(nil, 2)
				comes(t, l).listen() // who says nothing takes no turn
				first := comes(t, l)
				if !first.hello()() {
					t.Fatal("the first waits")
				}
				second := comes(t, l).hello()
				if second() {
					t.Fatal("two at once")
				}
				if next(first); !second() {
					t.Fatal("the second still waits")
				}
			})
		})
	}
}

func TestWhoIsInWaitsForNoHandshake(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := admit(nil, 1)
		in := comes(t, l)
		in.hello()()
		go func() { _, _ = in.peer.Read(make([]byte, 1)) }()
		if _, err := in.Write([]byte{22}); err != nil {
			t.Fatal(err)
		}
		if !comes(t, l).hello()() || !in.hello()() {
			t.Error("one of both waits")
		}
	})
}

func TestATurnIsNotWaitedForLongerThanAHandshakeMayTake(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, s, began := admit(nil, 1), &http.Server{}, time.Now() //nolint:gosec // bound sets the timeouts
		bound(s, nil, slog.Default())
		comes(t, l).hello()()
		late := comes(t, l)
		go func() { _, _ = late.peer.Write([]byte{22}) }()
		if _, err := late.Read(make([]byte, 1)); err == nil || time.Since(began) >= s.ReadHeaderTimeout {
			t.Errorf("after %s: %v", time.Since(began), err)
		}
	})
}

func TestWhoIsClosedWhileWaitingKeepsNoTurn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := admit(nil, 1)
		first, second := comes(t, l), comes(t, l)
		first.hello()()
		second.hello()()
		_, _ = second.Close(), first.Close()
		if synctest.Wait(); !comes(t, l).hello()() {
			t.Error("nobody gets in any more")
		}
	})
}
