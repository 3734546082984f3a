package ws

import (
	"bufio"
	"bytes"
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"strconv"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// pipeConn is a WebSocket connection that is registered with a Hub and runs over an unbuffered pipe. A write blocks
// until the peer reads.
type pipeConn struct {
	*conn
	peer       *websocket.Conn
	writeCount *atomic.Int64 // writes to the connection since the upgrade
}

// hijackableWriter is a response writer that supports Hijack.
type hijackableWriter struct {
	http.ResponseWriter
	net.Conn
	reader     *bufio.Reader
	writeCount *atomic.Int64
}

func (w hijackableWriter) Write(p []byte) (int, error) {
	w.writeCount.Add(1)
	return w.Conn.Write(p)
}

func (w hijackableWriter) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	return w, bufio.NewReadWriter(w.reader, bufio.NewWriter(w)), nil
}

// newPipeConn opens a pipe connection to the hub for a person. The person's session expires after one hour.
func newPipeConn(t *testing.T, h *Hub, person string) pipeConn {
	t.Helper()
	serverEnd, clientEnd := net.Pipe()
	p := pipeConn{writeCount: new(atomic.Int64)}
	dialed := make(chan error)

	go func() {
		d := websocket.Dialer{NetDial: func(_, _ string) (net.Conn, error) { return clientEnd, nil }}
		peer, resp, err := d.Dial("ws://room/", nil)
		p.peer = peer
		if err == nil {
			err = resp.Body.Close()
		}
		dialed <- err
	}()

	in := bufio.NewReader(serverEnd)
	r, err := http.ReadRequest(in)
	if err != nil {
		t.Fatal(err)
	}

	ws, err := upgrade(hijackableWriter{httptest.NewRecorder(), serverEnd, in, p.writeCount}, r)
	if err = errors.Join(err, <-dialed); err != nil {
		t.Fatal(err)
	}

	p.writeCount.Store(0)
	expiry := time.Now().Add(time.Hour)

	p.conn = newConn(ws, httpx.Caller{Person: roster.Person{ID: roster.PersonID(person)}}, func() int {
		if time.Now().After(expiry) {
			return protocol.CloseSignInRequired
		}
		return 0
	})
	if code := h.addConn(p.conn); code != 0 {
		t.Fatal(code)
	}

	t.Cleanup(func() {
		_ = clientEnd.Close()
		p.closeWith(websocket.CloseGoingAway)
	})

	return p
}

// newStalledConn returns a connection whose queued frames are never sent, as if the client had stopped reading.
func newStalledConn(t *testing.T, h *Hub, person string) *conn {
	t.Helper()
	c := newPipeConn(t, h, person).conn
	c.isWriting = true
	return c
}

func (c *conn) isClosing() bool { return c.ctx.Err() != nil }

// isDone reports whether the connection has shut down completely.
func (c *conn) isDone() bool {
	select {
	case <-c.writeDone:
		return true
	default:
		return false
	}
}

// deliverNumberedMessages queues one message on the connection for each number in the given range.
func (p pipeConn) deliverNumberedMessages(from, to int) {
	for i := from; i < to; i++ {
		p.Deliver(engine.NewFrame([]byte(strconv.Itoa(i)), nil))
	}
}

// expectNumberedMessages reads the numbered messages sent by deliverNumberedMessages.
func (p pipeConn) expectNumberedMessages(t *testing.T, from, to int) {
	t.Helper()
	for i := from; i < to; i++ {
		if _, got, err := p.peer.ReadMessage(); err != nil || string(got) != strconv.Itoa(i) {
			t.Fatalf("for message %d came %.20q, %v", i, got, err)
		}
	}
}

func TestBlockedConnectionsDoNotDelayOthers(t *testing.T) { // [R7]
	synctest.Test(t, func(t *testing.T) {
		h := NewHub(1000)
		var all []pipeConn
		for i := range 200 {
			all = append(all, newPipeConn(t, h, strconv.Itoa(i)))
		}

		start := time.Now()
		for _, p := range all {
			p.startPings()
			p.deliverNumberedMessages(0, 3)
		}

		last := all[len(all)-1] // none of the earlier peers reads
		last.expectNumberedMessages(t, 0, 3)
		if time.Since(start) > 0 {
			t.Errorf("reading connection was delayed by %s", time.Since(start))
		}

		last.peer.SetPingHandler(func(string) error { return nil })
		go func() { _, _, _ = last.peer.ReadMessage() }() // the peer reads its pings
		time.Sleep(2*protocol.PingInterval + closeTimeout)
		synctest.Wait()

		for i, p := range all {
			if p.isDone() == (p == last) {
				t.Errorf("socket %d: isDone() = %v, want the opposite", i, p.isDone())
			}
		}
	})
}

func TestSlowEncodingDoesNotLoseCloseCode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPipeConn(t, NewHub(1), "one")
		p.isWriting = true // a sender holds the frame and waits for it to be encoded
		p.closeWith(protocol.CloseServerRestart)
		time.Sleep(2 * closeTimeout)
		go func() {
			_ = p.writeFrame(engine.NewFrame([]byte("0"), nil))
			p.sendClose()
			_ = p.ws.Close()
		}()

		p.expectNumberedMessages(t, 0, 1)
		if _, _, err := p.peer.ReadMessage(); !websocket.IsCloseError(err, protocol.CloseServerRestart) {
			t.Error(err)
		}

		time.Sleep(closeTimeout)
	})
}

// A connection with a command result, such as the result of casting a vote, is written to before other connections that
// have only broadcasts queued. The messages within one connection keep their order.
func TestCommandResultHasPriority(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := NewHub(2)
		other := newPipeConn(t, h, "other")
		voter := newPipeConn(t, h, "voter")
		h.senders.isSenderStarting = true // keeps the pool from starting a sender
		other.deliverNumberedMessages(0, 1)
		voter.deliverNumberedMessages(0, 1)
		voter.Send(protocol.Message{Type: protocol.TypeCommandDone})
		go h.senders.nextQueue().pop()()
		voter.expectNumberedMessages(t, 0, 1)

		_, got, err := voter.peer.ReadMessage()
		if err != nil || !bytes.Contains(got, []byte(protocol.TypeCommandDone)) || other.writeCount.Load() > 0 {
			t.Errorf("%s, %v, after %d writes to the other", got, err, other.writeCount.Load())
		}

		go h.senders.run()
		other.expectNumberedMessages(t, 0, 1)
		synctest.Wait()
		if voter.writeCount.Load() != 1 {
			t.Errorf("%d writes to the voter", voter.writeCount.Load())
		}
	})
}

func TestQueuedMessagesAreSentInOneWrite(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPipeConn(t, NewHub(1), "one")
		p.deliverNumberedMessages(0, 1)
		synctest.Wait() // this one is being written
		p.deliverNumberedMessages(1, 100)
		p.expectNumberedMessages(t, 0, 100)
		if p.writeCount.Load() != 2 {
			t.Errorf("%d writes", p.writeCount.Load())
		}
	})
}

func TestLongMessagesKeepOrder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPipeConn(t, NewHub(1), "one")
		p.deliverNumberedMessages(0, 1)
		synctest.Wait()
		long := bytes.Repeat([]byte("họp "), maxMergedWriteBytes)
		p.deliverNumberedMessages(1, 5)
		p.Deliver(engine.NewFrame(long, nil))
		p.Deliver(engine.NewFrame(long, PrepareMessage(long)))
		p.deliverNumberedMessages(5, 9)
		p.expectNumberedMessages(t, 0, 5)

		for range 2 {
			if _, got, err := p.peer.ReadMessage(); err != nil || !bytes.Equal(got, long) {
				t.Fatalf("%d bytes, %v", len(got), err)
			}
		}

		p.expectNumberedMessages(t, 5, 9)
	})
}

func TestASocketIsPingedUntilItsSessionEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPipeConn(t, NewHub(1), "one")
		pings := 0
		start := time.Now()
		p.peer.SetPingHandler(func(string) error {
			pings++
			return nil
		})
		p.startPings()

		_, _, err := p.peer.ReadMessage()
		if !websocket.IsCloseError(err, protocol.CloseSignInRequired) || time.Since(start) > time.Hour+2*protocol.PingInterval {
			t.Errorf("after %s: %v", time.Since(start), err)
		}
		if want := int(time.Hour / protocol.PingInterval); pings != want {
			t.Errorf("%d pings, not %d", pings, want)
		}

		<-p.writeDone
	})
}

// The server limits the memory queued for a client that never reads, summed over all of that client's connections.
// Other clients are not affected.
func TestQueuedBytesAreBounded(t *testing.T) {
	h := NewHub(100)
	data := make([]byte, protocol.MaxServerMessage)
	large := engine.NewFrame(data, nil)

	fill := func(c *conn, limit int) (count int) {
		for ; count < limit && !c.isClosing(); count++ {
			c.Deliver(large)
		}
		return count
	}

	session := newStalledConn(t, h, "one")
	two := newStalledConn(t, h, "one")
	other := newStalledConn(t, h, "other")

	const fits = maxQueuedBytes / protocol.MaxServerMessage
	if n := fill(session, fits); n != fits || session.isClosing() {
		t.Fatalf("ended after %d of %d messages", n, fits)
	}

	two.Deliver(large) // the first is always taken
	if two.isClosing() {
		t.Fatal("ended by its first message")
	}

	fill(two, 1)
	if !two.isClosing() || two.closeCode != protocol.CloseClientTooSlow {
		t.Errorf("a second socket has more: ended %v with %d", two.isClosing(), two.closeCode)
	}
	if n := fill(other, fits); n != fits || other.isClosing() {
		t.Errorf("another person's connection was closed after %d messages", n)
	}

	for range protocol.MaxQueuedMessages - fits {
		session.Deliver(engine.NewFrame(data, "of all")) // a shared frame does not count towards the quota
	}

	if session.isClosing() {
		t.Error("connection was closed because of shared frames")
	}

	h.removeConn(two)
	for range fits {
		session.subtractFrameFromQuota(session.queue.pop())
	}

	fill(session, 1)
	if session.isClosing() {
		t.Error("sent frames or closed connections still count towards the quota")
	}
}

// Repeated subscriptions are rate-limited.
func TestSubscriptionsAreRateLimited(t *testing.T) { // [L2]
	synctest.Test(t, func(t *testing.T) {
		p := newPipeConn(t, NewHub(1), "one")
		answered := 0
		all := make(chan struct{})

		go func() {
			defer close(all)
			for _, _, err := p.peer.ReadMessage(); err == nil; _, _, err = p.peer.ReadMessage() {
				answered++
			}
		}()

		d := newSocketSession(&Handler{}, p.conn)
		start := time.Now()
		if err := d.subscribe(t.Context(), make([]protocol.Position, protocol.MaxStreams)); err != nil || time.Since(start) > 0 {
			t.Errorf("the first streams took %s: %v", time.Since(start), err)
		}

		err := d.subscribe(t.Context(), make([]protocol.Position, 10*messagesPerSecond))
		if err != nil || time.Since(start) < 9*time.Second {
			t.Errorf("more took %s: %v", time.Since(start), err)
		}

		synctest.Wait()
		_ = p.peer.Close()
		<-all
		if answered != protocol.MaxStreams+10*messagesPerSecond {
			t.Errorf("%d answers", answered)
		}
	})
}
