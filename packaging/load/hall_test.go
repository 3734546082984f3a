package main

import (
	"context"
	"io"
	"net"
	"strings"
	"sync"
	"testing"
	"time"

	"phonghop/packaging/stage"
	"phonghop/server/servertest"
	"phonghop/shared/discovery"
)

// cable leads connections on until it is cut.
type cable struct {
	listen net.Listener
	mu     sync.Mutex
	ends   []net.Conn
}

func lay(t *testing.T, to string) *cable {
	t.Helper()
	var lc net.ListenConfig
	l, err := lc.Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	c := &cable{listen: l}
	t.Cleanup(c.cut)
	go func() {
		for {
			from, err := l.Accept()
			if err != nil {
				return
			}
			var d net.Dialer
			there, err := d.DialContext(context.Background(), "tcp", to)
			if err != nil {
				_ = from.Close()
				continue
			}
			c.mu.Lock()
			c.ends = append(c.ends, from, there)
			c.mu.Unlock()
			go func() { _, _ = io.Copy(there, from) }()
			go func() { _, _ = io.Copy(from, there) }()
		}
	}()
	return c
}

// cut ends everything that goes through it, and lets nobody in any more.
func (c *cable) cut() {
	_ = c.listen.Close()
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, end := range c.ends {
		_ = end.Close()
	}
}

// One of two ways to the room is cut while people write: all come back by the other,
// and what was acknowledged is there once.
func TestAHallComesBack(t *testing.T) {
	room := servertest.New(t)
	at, err := discovery.ParseAddress(room.URL)
	if err != nil {
		t.Fatal(err)
	}
	ctx := t.Context()
	c, err := enter(ctx, nil, stage.Enter(at), servertest.PIN)
	if err != nil {
		t.Fatal(err)
	}
	c.paper = func() ([]byte, error) { return servertest.PDF("Tờ trình", pages), nil }
	way := lay(t, strings.TrimPrefix(room.URL, "https://"))
	other := *c
	through, err := discovery.ParseAddress("https://" + way.listen.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	other.office = stage.Enter(through)
	if err := c.invite(ctx, 4); err != nil {
		t.Fatal(err)
	}
	other.people = c.people
	h, err := open(ctx, []*crowd{c, &other}, 4)
	if err != nil {
		t.Fatal(err)
	}
	if err := h.gather(ctx); err != nil {
		t.Fatal(err)
	}
	rest := h.write(ctx)
	way.cut()
	for range pages + 2 { // more than the document has
		if _, err := h.turn(ctx, time.Now()); err != nil {
			t.Fatal(err)
		}
	}
	if err := rest(); err != nil {
		t.Fatal(err)
	}
	if n, err := h.wrong(ctx); n != 0 || err != nil || len(h.kept()) < len(h.writers) {
		t.Errorf("%d of %d are wrong: %v", n, len(h.kept()), err)
	}
	h.writers[0].kept = append(h.writers[0].kept, 0)
	if n, err := h.wrong(ctx); n != 1 || err != nil {
		t.Errorf("a word that is not there is not missed: %d, %v", n, err)
	}
}

func TestBoard(t *testing.T) {
	b := board{known: make([]int, 2)}
	turn, all := b.turned()
	b.sees(0, page(turn).PageRef.Page)
	b.sees(0, page(turn).PageRef.Page) // once more, after it came back
	b.sees(1, page(turn-1).PageRef.Page)
	select {
	case <-all:
		t.Fatal("one device does not know it yet")
	default:
	}
	b.sees(1, page(turn).PageRef.Page)
	<-all
}

func TestShownIn(t *testing.T) {
	for text, want := range map[string]int{
		`{"snapshot":{"documents":[{"id":"d-1"}],"shown":{"document":"d-1","version":1,"page":7}}}`:            7,
		`[{"data":{"document":"d-1","version":1,"page":4}},{"data":{"document":"d-1","version":1,"page":15}}]`: 15,
		`{"type":"welcome"}`: 0,
	} {
		if got, ok := shownIn([]byte(text)); got != want || ok != (want > 0) {
			t.Errorf("%s: %d", text, got)
		}
	}
}
