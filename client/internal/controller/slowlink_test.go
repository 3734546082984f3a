//go:build !js

package controller

import (
	"context"
	"io"
	"math/rand/v2"
	"net"
	"sync"
	"testing"
	"time"
)

// Parameters of a congested access point: 10 Mbit/s shared in each direction, 20 ms one-way delay and 5% segment loss.
const (
	linkRate    = 10e6 / 8 // bytes per second
	linkDelay   = 20 * time.Millisecond
	linkLoss    = 0.05
	linkSegment = 1448 // TCP payload of an Ethernet frame
	linkWindow  = 64   // segments in flight
	// linkRTO is the cost of a loss that no later segment reveals: Linux's minimum retransmission timeout.
	linkRTO = 200 * time.Millisecond
	// linkFastRetransmitAfter is how many later segments trigger a fast retransmit, which costs one round trip.
	linkFastRetransmitAfter = 3
)

// slowLink is a proxy that simulates such a link. It needs no privileges, and its losses are deterministic for a given
// send order. As in TCP, a loss stalls only its own connection, but retransmissions use shared bandwidth. It has no
// congestion window; real TCP would be slower for both the client and the baseline.
type slowLink struct {
	net.Listener
	to       string
	up, down linkDirection
	wg       sync.WaitGroup
	mu       sync.Mutex
	open     map[net.Conn]struct{} // nil after shutdown
}

// newSlowLink starts a link to an address for the duration of the test.
func newSlowLink(t testing.TB, to string) *slowLink {
	t.Helper()
	var lc net.ListenConfig
	l, err := lc.Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	k := &slowLink{Listener: l, to: to, open: map[net.Conn]struct{}{}}
	k.up.rand, k.down.rand = rand.New(rand.NewPCG(1, 1)), rand.New(rand.NewPCG(2, 2)) //nolint:gosec // deterministic
	k.wg.Go(k.accept)
	t.Cleanup(k.shutdown)
	return k
}

func (k *slowLink) accept() {
	for {
		near, err := k.Accept()
		if err != nil {
			return
		}
		var d net.Dialer
		far, err := d.DialContext(context.Background(), "tcp", k.to)
		if err != nil {
			_ = near.Close()
			continue
		}
		k.mu.Lock()
		ended := k.open == nil
		if !ended {
			k.open[near], k.open[far] = struct{}{}, struct{}{}
		}
		k.mu.Unlock()
		if ended {
			_, _ = near.Close(), far.Close()
			return
		}
		k.wg.Go(func() { k.forward(&k.up, near, far) })
		k.wg.Go(func() { k.forward(&k.down, far, near) })
	}
}

// shutdown closes all connections and waits for the goroutines.
func (k *slowLink) shutdown() {
	_ = k.Close()
	k.mu.Lock()
	for c := range k.open {
		_ = c.Close()
	}
	k.open = nil
	k.mu.Unlock()
	k.wg.Wait()
}

// segment is a chunk of data and its arrival time.
type segment struct {
	data []byte
	at   time.Time
}

// forward relays one direction of a connection.
func (k *slowLink) forward(p *linkDirection, from, to net.Conn) {
	way := make(chan segment, linkWindow)
	k.wg.Go(func() {
		defer func() { _ = to.Close() }()
		broken := false
		for s := range way {
			time.Sleep(time.Until(s.at))
			if !broken {
				_, err := to.Write(s.data)
				broken = err != nil
			}
		}
	})
	defer close(way)
	defer func() { _ = from.Close() }()
	var last time.Time
	buf := make([]byte, linkWindow*linkSegment)
	for {
		n, err := from.Read(buf)
		for rest := buf[:n]; len(rest) > 0; {
			one := rest[:min(linkSegment, len(rest))]
			rest = rest[len(one):]
			at := p.send(len(one), (len(rest)+linkSegment-1)/linkSegment)
			if at.Before(last) {
				at = last // TCP delivers in order
			}
			last = at
			way <- segment{append([]byte(nil), one...), at}
		}
		if err != nil {
			return
		}
	}
}

// linkDirection is one direction of a link, limited to linkRate.
type linkDirection struct {
	mu   sync.Mutex
	rand *rand.Rand
	free time.Time // when the link becomes idle
}

// send returns the arrival time of a segment sent now, given how many segments follow it.
func (p *linkDirection) send(bytes, behind int) time.Time {
	p.mu.Lock()
	defer p.mu.Unlock()
	takes := time.Duration(float64(bytes) / linkRate * float64(time.Second))
	if now := time.Now(); p.free.Before(now) {
		p.free = now
	}
	p.free = p.free.Add(takes)
	at := p.free.Add(linkDelay)
	for lost := p.rand.Float64() < linkLoss; lost; lost = p.rand.Float64() < linkLoss {
		wait := linkRTO
		if behind >= linkFastRetransmitAfter {
			wait = 2 * linkDelay
		}
		behind = 0 // a second loss is detected only by timeout
		p.free = p.free.Add(takes)
		at = at.Add(wait + takes)
	}
	return at
}

// baselineConn connects over its own slow link to a server that returns any requested number of bytes. It is the lower
// bound for transfer times.
type baselineConn struct{ net.Conn }

func newBaselineConn(t testing.TB) baselineConn {
	t.Helper()
	var lc net.ListenConfig
	l, err := lc.Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	done := make(chan struct{})
	go func() {
		defer close(done)
		c, err := l.Accept()
		if err != nil {
			return
		}
		defer func() { _ = c.Close() }()
		var ask [4]byte
		for {
			if _, err := io.ReadFull(c, ask[:]); err != nil {
				return
			}
			n := int(ask[0])<<24 | int(ask[1])<<16 | int(ask[2])<<8 | int(ask[3])
			if _, err := c.Write(make([]byte, n)); err != nil {
				return
			}
		}
	}()
	t.Cleanup(func() {
		_ = l.Close()
		<-done
	})
	var d net.Dialer
	c, err := d.DialContext(t.Context(), "tcp", newSlowLink(t, l.Addr().String()).Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	return baselineConn{c}
}

// fetch requests n bytes and returns how long they took.
func (b baselineConn) fetch(t testing.TB, n int) time.Duration {
	t.Helper()
	from := time.Now()
	if _, err := b.Write([]byte{byte(n >> 24), byte(n >> 16), byte(n >> 8), byte(n)}); err != nil {
		t.Fatal(err)
	}
	if _, err := io.CopyN(io.Discard, b, int64(n)); err != nil {
		t.Fatal(err)
	}
	return time.Since(from)
}

func TestSlowLinkLimitsThroughput(t *testing.T) {
	const n = 100_000
	if took, least := newBaselineConn(t).fetch(t, n), time.Duration(n/linkRate*float64(time.Second))+2*linkDelay; took < least {
		t.Errorf("%d bytes in %v, which takes %v at least", n, took, least)
	}
}
