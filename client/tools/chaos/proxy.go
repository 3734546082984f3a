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
	listener        net.Listener
	serverAddresses []string // the servers' addresses
	nextServerIndex int      // round-robin index into serverAddresses

	mu    sync.Mutex
	conns []*proxyConn // in order of arrival
	wg    sync.WaitGroup
}

// proxyConn is one proxied connection.
type proxyConn struct {
	tcpConns        [2]*net.TCPConn // device side, server side
	mu              sync.Mutex
	bytesUntilReset [2]int // by end: bytes to forward before the reset; -1 means no limit
}

func newProxy(targets ...string) (*proxy, error) {
	var lc net.ListenConfig
	l, err := lc.Listen(context.Background(), "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	n := &proxy{listener: l, serverAddresses: targets}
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

		far, err := px.dialNextServer()
		if err != nil {
			_ = near.Close()
			continue
		}

		l := &proxyConn{
			tcpConns:        [2]*net.TCPConn{near.(*net.TCPConn), far.(*net.TCPConn)},
			bytesUntilReset: [2]int{-1, -1},
		} //nolint:forcetypeassert // both are TCP connections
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

// dialNextServer connects to the next server that is reachable.
func (px *proxy) dialNextServer() (c net.Conn, err error) {
	d := net.Dialer{Timeout: time.Second}
	for range px.serverAddresses {
		px.nextServerIndex = (px.nextServerIndex + 1) % len(px.serverAddresses)
		if c, err = d.DialContext(context.Background(), "tcp", px.serverAddresses[px.nextServerIndex]); err == nil {
			return c, nil
		}
	}
	return nil, err
}

// forward copies data from one end to the other.
func (pc *proxyConn) forward(sourceEnd int) {
	buffer := make([]byte, 16<<10)
	for {
		n, err := pc.tcpConns[sourceEnd].Read(buffer)
		pc.mu.Lock()

		cut := pc.bytesUntilReset[sourceEnd] >= 0 && n >= pc.bytesUntilReset[sourceEnd]
		if cut {
			n = pc.bytesUntilReset[sourceEnd]
		} else if pc.bytesUntilReset[sourceEnd] > 0 {
			pc.bytesUntilReset[sourceEnd] -= n
		}
		pc.mu.Unlock()

		if n > 0 {
			if _, err := pc.tcpConns[1-sourceEnd].Write(buffer[:n]); err != nil {
				break
			}
		}

		if cut {
			pc.reset()
			return
		}

		if err == io.EOF { //nolint:errorlint // never wrapped
			_ = pc.tcpConns[1-sourceEnd].CloseWrite()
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
	for _, c := range pc.tcpConns {
		_ = c.SetLinger(0)
		_ = c.Close()
	}
}

// scheduleConnectionResets selects each open connection with the given probability. Each selected connection is reset
// after a random number of further bytes. scheduleConnectionResets returns the number of selected connections.
func (px *proxy) scheduleConnectionResets(random *rand.Rand, probability float64) (count int) {
	px.mu.Lock()
	defer px.mu.Unlock()

	for _, l := range px.conns {
		if random.Float64() < probability {
			l.mu.Lock()
			l.bytesUntilReset[random.IntN(2)] = random.IntN(600)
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
