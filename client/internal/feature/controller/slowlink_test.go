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
	linkBytesPerSecond = 10e6 / 8 // bytes per second
	linkDelay          = 20 * time.Millisecond
	linkLossRate       = 0.05
	linkSegmentBytes   = 1448 // TCP payload of an Ethernet frame
	linkWindowSegments = 64   // segments in flight
	// linkRetransmitTimeout is the delay after a segment loss that does not trigger a fast retransmit: Linux's minimum
	// retransmission timeout.
	linkRetransmitTimeout = 200 * time.Millisecond
	// fastRetransmitSegments is how many later segments trigger a fast retransmit, which costs one round trip.
	fastRetransmitSegments = 3
)

// slowLink is a proxy that simulates a slow, lossy Wi-Fi link. It needs no privileges, and its losses are deterministic
// for a given send order. As in TCP, a loss stalls only its own connection, but retransmissions use shared bandwidth.
// It has no congestion window; real TCP would be slower for both the client and the baseline.
type slowLink struct {
	net.Listener
	targetAddress    string
	uplink, downlink linkDirection
	wg               sync.WaitGroup
	mu               sync.Mutex
	openConns        map[net.Conn]struct{} // nil after shutdown
}

// newSlowLink starts a link to an address for the duration of the test.
func newSlowLink(t testing.TB, target string) *slowLink {
	t.Helper()
	var lc net.ListenConfig

	l, err := lc.Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	k := &slowLink{Listener: l, targetAddress: target, openConns: map[net.Conn]struct{}{}}
	k.uplink.rand = rand.New(rand.NewPCG(1, 1))
	k.downlink.rand = rand.New(rand.NewPCG(2, 2)) //nolint:gosec // deterministic
	k.wg.Go(k.accept)
	t.Cleanup(k.shutdown)

	return k
}

func (link *slowLink) accept() {
	for {
		near, err := link.Accept()
		if err != nil {
			return
		}

		var d net.Dialer
		far, err := d.DialContext(context.Background(), "tcp", link.targetAddress)
		if err != nil {
			_ = near.Close()
			continue
		}

		link.mu.Lock()
		ended := link.openConns == nil
		if !ended {
			link.openConns[near] = struct{}{}
			link.openConns[far] = struct{}{}
		}
		link.mu.Unlock()

		if ended {
			_ = near.Close()
			_ = far.Close()
			return
		}

		link.wg.Go(func() { link.forward(&link.uplink, near, far) })
		link.wg.Go(func() { link.forward(&link.downlink, far, near) })
	}
}

// shutdown closes all connections and waits for the goroutines.
func (link *slowLink) shutdown() {
	_ = link.Close()
	link.mu.Lock()
	for c := range link.openConns {
		_ = c.Close()
	}
	link.openConns = nil
	link.mu.Unlock()
	link.wg.Wait()
}

// delayedDataChunk is a chunk of data and its arrival time.
type delayedDataChunk struct {
	data    []byte
	arrival time.Time
}

// forward relays one direction of a connection.
func (link *slowLink) forward(direction *linkDirection, from, to net.Conn) {
	way := make(chan delayedDataChunk, linkWindowSegments)
	link.wg.Go(func() {
		defer func() { _ = to.Close() }()
		broken := false
		for s := range way {
			time.Sleep(time.Until(s.arrival))
			if !broken {
				_, err := to.Write(s.data)
				broken = err != nil
			}
		}
	})
	defer close(way)
	defer func() { _ = from.Close() }()

	var last time.Time
	buf := make([]byte, linkWindowSegments*linkSegmentBytes)
	for {
		n, err := from.Read(buf)
		for rest := buf[:n]; len(rest) > 0; {
			one := rest[:min(linkSegmentBytes, len(rest))]
			rest = rest[len(one):]
			at := direction.scheduleSegment(len(one), (len(rest)+linkSegmentBytes-1)/linkSegmentBytes)
			if at.Before(last) {
				at = last // TCP delivers in order
			}
			last = at
			way <- delayedDataChunk{append([]byte(nil), one...), at}
		}

		if err != nil {
			return
		}
	}
}

// linkDirection is one direction of a link, limited to linkBytesPerSecond.
type linkDirection struct {
	mu     sync.Mutex
	rand   *rand.Rand
	idleAt time.Time // when the link becomes idle
}

// scheduleSegment returns the arrival time of a segment sent now, given how many segments follow it.
func (p *linkDirection) scheduleSegment(size, followingSegments int) time.Time {
	p.mu.Lock()
	defer p.mu.Unlock()

	takes := time.Duration(float64(size) / linkBytesPerSecond * float64(time.Second))
	if now := time.Now(); p.idleAt.Before(now) {
		p.idleAt = now
	}

	p.idleAt = p.idleAt.Add(takes)
	at := p.idleAt.Add(linkDelay)
	for lost := p.rand.Float64() < linkLossRate; lost; lost = p.rand.Float64() < linkLossRate {
		wait := linkRetransmitTimeout
		if followingSegments >= fastRetransmitSegments {
			wait = 2 * linkDelay
		}
		followingSegments = 0 // a second loss is detected only by timeout
		p.idleAt = p.idleAt.Add(takes)
		at = at.Add(wait + takes)
	}

	return at
}

// baselineConn is a plain connection, over a separate slow link, to a test server that sends as many bytes as it is
// asked for. Its transfer times are the lower bound against which the client is compared.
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

// measureTransfer requests byteCount bytes and returns how long they took.
func (b baselineConn) measureTransfer(t testing.TB, byteCount int) time.Duration {
	t.Helper()
	from := time.Now()
	if _, err := b.Write([]byte{byte(byteCount >> 24), byte(byteCount >> 16), byte(byteCount >> 8), byte(byteCount)}); err != nil {
		t.Fatal(err)
	}
	if _, err := io.CopyN(io.Discard, b, int64(byteCount)); err != nil {
		t.Fatal(err)
	}

	return time.Since(from)
}

func TestSlowLinkLimitsThroughput(t *testing.T) {
	const n = 100_000
	took := newBaselineConn(t).measureTransfer(t, n)
	least := time.Duration(n/linkBytesPerSecond*float64(time.Second)) + 2*linkDelay
	if took < least {
		t.Errorf("%d bytes in %v, which takes %v at least", n, took, least)
	}
}
