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
	listener net.Listener
	targets  []string // the servers' addresses
	next     int      // round-robin index into targets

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

func newProxy(to ...string) (*proxy, error) {
	var lc net.ListenConfig
	l, err := lc.Listen(context.Background(), "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	n := &proxy{listener: l, targets: to}
	n.wg.Go(n.accept)
	return n, nil
}

func (n *proxy) url() string { return "https://" + n.listener.Addr().String() }

func (n *proxy) accept() {
	for {
		near, err := n.listener.Accept()
		if err != nil {
			return
		}
		far, err := n.dialNext()
		if err != nil {
			_ = near.Close()
			continue
		}
		l := &proxyConn{ends: [2]*net.TCPConn{near.(*net.TCPConn), far.(*net.TCPConn)}, bytesLeft: [2]int{-1, -1}} //nolint:forcetypeassert // both are TCP connections
		n.mu.Lock()
		n.conns = append(n.conns, l)
		n.mu.Unlock()
		var both sync.WaitGroup
		both.Go(func() { l.forward(0) })
		both.Go(func() { l.forward(1) })
		n.wg.Go(func() {
			both.Wait()
			n.mu.Lock()
			n.conns = slices.DeleteFunc(n.conns, func(o *proxyConn) bool { return o == l })
			n.mu.Unlock()
		})
	}
}

// dialNext connects to the next server that is reachable.
func (n *proxy) dialNext() (c net.Conn, err error) {
	d := net.Dialer{Timeout: time.Second}
	for range n.targets {
		n.next = (n.next + 1) % len(n.targets)
		if c, err = d.DialContext(context.Background(), "tcp", n.targets[n.next]); err == nil {
			return c, nil
		}
	}
	return nil, err
}

// forward copies data from one end to the other.
func (l *proxyConn) forward(from int) {
	buffer := make([]byte, 16<<10)
	for {
		n, err := l.ends[from].Read(buffer)
		l.mu.Lock()
		cut := l.bytesLeft[from] >= 0 && n >= l.bytesLeft[from]
		if cut {
			n = l.bytesLeft[from]
		} else if l.bytesLeft[from] > 0 {
			l.bytesLeft[from] -= n
		}
		l.mu.Unlock()
		if n > 0 {
			if _, err := l.ends[1-from].Write(buffer[:n]); err != nil {
				break
			}
		}
		if cut {
			l.reset()
			return
		}
		if err == io.EOF { //nolint:errorlint // never wrapped
			_ = l.ends[1-from].CloseWrite()
			return
		}
		if err != nil {
			break
		}
	}
	l.reset()
}

// reset closes both ends with a TCP reset.
func (l *proxyConn) reset() {
	for _, c := range l.ends {
		_ = c.SetLinger(0)
		_ = c.Close()
	}
}

// scheduleResets picks each connection with probability share, schedules its reset after a random number of bytes, and
// returns how many it picked.
func (n *proxy) scheduleResets(random *rand.Rand, share float64) (cut int) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, l := range n.conns {
		if random.Float64() < share {
			l.mu.Lock()
			l.bytesLeft[random.IntN(2)] = random.IntN(600)
			l.mu.Unlock()
			cut++
		}
	}
	return cut
}

func (n *proxy) close() {
	_ = n.listener.Close()
	n.mu.Lock()
	for _, l := range n.conns {
		l.reset()
	}
	n.mu.Unlock()
	n.wg.Wait()
}
