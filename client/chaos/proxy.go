package main

import (
	"context"
	"io"
	"math/rand/v2"
	"net"
	"slices"
	"sync"
	"time"
)

// proxy is a TCP proxy between the devices and the servers that can reset a connection after any byte.
type proxy struct {
	listener   net.Listener
	targets    []string // the servers' addresses
	nextTarget int      // round-robin index into targets

	mu    sync.Mutex
	conns []*proxyConn // in order of arrival
	wg    sync.WaitGroup
}

// proxyConn is one proxied connection.
type proxyConn struct {
	ends      [2]*net.TCPConn // device side, server side
	mu        sync.Mutex
	bytesLeft [2]int // by end: bytes to forward before the reset; -1 means no limit
}

func newProxy(targets ...string) (*proxy, error) {
	var lc net.ListenConfig
	l, err := lc.Listen(context.Background(), "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	n := &proxy{listener: l, targets: targets}
	n.wg.Go(n.accept)
	return n, nil
}

func (px *proxy) url() string { return "https://" + px.listener.Addr().String() }

func (px *proxy) accept() {
	for {
		near, err := px.listener.Accept()
		if err != nil {
			return
		}
		far, err := px.dialNext()
		if err != nil {
			_ = near.Close()
			continue
		}
		l := &proxyConn{ends: [2]*net.TCPConn{near.(*net.TCPConn), far.(*net.TCPConn)}, bytesLeft: [2]int{-1, -1}} //nolint:forcetypeassert // both are TCP connections
		px.mu.Lock()
		px.conns = append(px.conns, l)
		px.mu.Unlock()
		var both sync.WaitGroup
		both.Go(func() { l.forward(0) })
		both.Go(func() { l.forward(1) })
		px.wg.Go(func() {
			both.Wait()
			px.mu.Lock()
			px.conns = slices.DeleteFunc(px.conns, func(o *proxyConn) bool { return o == l })
			px.mu.Unlock()
		})
	}
}

// dialNext connects to the next server that is reachable.
func (px *proxy) dialNext() (c net.Conn, err error) {
	d := net.Dialer{Timeout: time.Second}
	for range px.targets {
		px.nextTarget = (px.nextTarget + 1) % len(px.targets)
		if c, err = d.DialContext(context.Background(), "tcp", px.targets[px.nextTarget]); err == nil {
			return c, nil
		}
	}
	return nil, err
}

// forward copies data from one end to the other.
func (pc *proxyConn) forward(sourceEnd int) {
	buffer := make([]byte, 16<<10)
	for {
		n, err := pc.ends[sourceEnd].Read(buffer)
		pc.mu.Lock()
		cut := pc.bytesLeft[sourceEnd] >= 0 && n >= pc.bytesLeft[sourceEnd]
		if cut {
			n = pc.bytesLeft[sourceEnd]
		} else if pc.bytesLeft[sourceEnd] > 0 {
			pc.bytesLeft[sourceEnd] -= n
		}
		pc.mu.Unlock()
		if n > 0 {
			if _, err := pc.ends[1-sourceEnd].Write(buffer[:n]); err != nil {
				break
			}
		}
		if cut {
			pc.reset()
			return
		}
		if err == io.EOF { //nolint:errorlint // never wrapped
			_ = pc.ends[1-sourceEnd].CloseWrite()
			return
		}
		if err != nil {
			break
		}
	}
	pc.reset()
}

// reset closes both ends with a TCP reset.
func (pc *proxyConn) reset() {
	for _, c := range pc.ends {
		_ = c.SetLinger(0)
		_ = c.Close()
	}
}

// scheduleResets picks each connection with the given probability, schedules its reset after a random number of bytes,
// and returns how many it picked.
func (px *proxy) scheduleResets(random *rand.Rand, probability float64) (count int) {
	px.mu.Lock()
	defer px.mu.Unlock()
	for _, l := range px.conns {
		if random.Float64() < probability {
			l.mu.Lock()
			l.bytesLeft[random.IntN(2)] = random.IntN(600)
			l.mu.Unlock()
			count++
		}
	}
	return count
}

func (px *proxy) close() {
	_ = px.listener.Close()
	px.mu.Lock()
	for _, l := range px.conns {
		l.reset()
	}
	px.mu.Unlock()
	px.wg.Wait()
}
