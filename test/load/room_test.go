package main

import (
	"context"
	"io"
	"net"
	"strings"
	"sync"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/discovery"
	"phonghop/test/harness"
)

// tcpProxy forwards connections until it is cut.
type tcpProxy struct {
	listener net.Listener
	mu       sync.Mutex
	conns    []net.Conn
}

func startProxy(t *testing.T, targetAddr string) *tcpProxy {
	t.Helper()
	var lc net.ListenConfig

	l, err := lc.Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	c := &tcpProxy{listener: l}
	t.Cleanup(c.closeAllConnections)
	go func() {
		for {
			from, err := l.Accept()
			if err != nil {
				return
			}

			var d net.Dialer
			there, err := d.DialContext(context.Background(), "tcp", targetAddr)
			if err != nil {
				_ = from.Close()
				continue
			}

			c.mu.Lock()
			c.conns = append(c.conns, from, there)
			c.mu.Unlock()
			go func() { _, _ = io.Copy(there, from) }()
			go func() { _, _ = io.Copy(from, there) }()
		}
	}()

	return c
}

// closeAllConnections closes all connections and the listener.
func (c *tcpProxy) closeAllConnections() {
	_ = c.listener.Close()
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, end := range c.conns {
		_ = end.Close()
	}
}

// Devices reach the room through two network paths, and one path is cut while people annotate. All devices must
// reconnect through the remaining path, and every acknowledged stroke must exist exactly once.
func TestDevicesReconnectWithoutLosingStrokes(t *testing.T) {
	room := servertest.New(t)
	at, err := discovery.ParseAddress(room.URL)
	if err != nil {
		t.Fatal(err)
	}

	t.Setenv("PHONGHOP_SECRETARY", room.Services().Registry.Roster().State().People[servertest.Secretary].Name)
	ctx := t.Context()

	c, err := newTestRoom(ctx, nil, harness.NewClient(at), servertest.PIN)
	if err != nil {
		t.Fatal(err)
	}

	c.newDocument = func() ([]byte, error) { return servertest.PDF("Tờ trình", pageCount), nil }
	proxy := startProxy(t, strings.TrimPrefix(room.URL, "https://"))
	other := *c

	through, err := discovery.ParseAddress("https://" + proxy.listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}

	other.api = harness.NewClient(through)
	if err := c.ensurePeople(ctx, 4); err != nil {
		t.Fatal(err)
	}

	other.people = c.people
	h, err := newLiveMeeting(ctx, []*testRoom{c, &other}, 4)
	if err != nil {
		t.Fatal(err)
	}
	if err := h.connectAll(ctx); err != nil {
		t.Fatal(err)
	}

	stopWriters := h.startAnnotators(ctx)
	proxy.closeAllConnections()
	for range pageCount + 2 { // more turns than the document has pages
		if _, err := h.turnPage(ctx, time.Now()); err != nil {
			t.Fatal(err)
		}
	}

	if err := stopWriters(); err != nil {
		t.Fatal(err)
	}
	if n, err := h.countMissingOrDuplicateStrokes(ctx); n != 0 || err != nil || len(h.strokeLatencies()) < len(h.annotators) {
		t.Errorf("%d of %d strokes are lost or duplicated: %v", n, len(h.strokeLatencies()), err)
	}

	h.annotators[0].ackLatencies = append(h.annotators[0].ackLatencies, 0)
	if n, err := h.countMissingOrDuplicateStrokes(ctx); n != 1 || err != nil {
		t.Errorf("one missing stroke: counted %d, %v", n, err)
	}
}

func TestPageTurnTracker(t *testing.T) {
	b := pageTurnTracker{lastSeenTurnByDevice: make([]int, 2)}
	turn, all := b.beginTurn()
	b.recordPage(0, showPageCommand(turn).PageRef.Page)
	b.recordPage(0, showPageCommand(turn).PageRef.Page) // again, as after a reconnection
	b.recordPage(1, showPageCommand(turn-1).PageRef.Page)

	select {
	case <-all:
		t.Fatal("the turn completed before the second device saw it")
	default:
	}

	b.recordPage(1, showPageCommand(turn).PageRef.Page)
	<-all
}

func TestParseShownPage(t *testing.T) {
	for text, want := range map[string]int{
		`{"snapshot":{"documents":[{"id":"d-1"}],"shown":{"document":"d-1","version":1,"page":7}}}`:            7,
		`[{"data":{"document":"d-1","version":1,"page":4}},{"data":{"document":"d-1","version":1,"page":15}}]`: 15,
		`{"type":"welcome"}`: 0,
	} {
		if got, ok := parseShownPage([]byte(text)); got != want || ok != (want > 0) {
			t.Errorf("%s: %d", text, got)
		}
	}
}
