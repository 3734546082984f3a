package browser

import (
	"context"
	"io"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// tcpProxy sits between the browsers and the server. It can cut, throttle and delay connections.
type tcpProxy struct {
	net.Listener
	wg             sync.WaitGroup
	bytesToClients atomic.Int64

	mu             sync.Mutex
	target         string
	isDisconnected bool
	bytesPerSecond int           // 0 means unlimited
	latency        time.Duration // one-way
	conns          map[net.Conn]bool

	sharedBytesPerSecond int       // for all connections and both directions together; 0 means unlimited
	sharedLinkFreeAt     time.Time // when the shared link has sent all data queued so far
}

// startProxy starts a proxy to an address.
func startProxy(t testing.TB, targetAddr string) *tcpProxy {
	t.Helper()
	var lc net.ListenConfig

	l, err := lc.Listen(context.Background(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	w := &tcpProxy{Listener: l, target: targetAddr, conns: map[net.Conn]bool{}}
	w.wg.Go(w.serve)
	t.Cleanup(func() {
		_ = l.Close()
		w.setDisconnected(true)
		w.wg.Wait()
	})

	return w
}

func (w *tcpProxy) serve() {
	for {
		c, err := w.Accept()
		if err != nil {
			return
		}
		w.wg.Go(func() { w.forward(c) })
	}
}

func (w *tcpProxy) forward(c net.Conn) {
	defer func() { _ = c.Close() }()

	var d net.Dialer
	w.mu.Lock()
	to := w.target
	w.mu.Unlock()

	s, err := d.DialContext(context.Background(), "tcp", to)
	if err != nil {
		return
	}
	defer func() { _ = s.Close() }()

	w.mu.Lock()
	if w.isDisconnected {
		w.mu.Unlock()
		return
	}

	w.conns[c], w.conns[s] = true, true
	w.mu.Unlock()

	var both sync.WaitGroup
	for _, pair := range [][2]net.Conn{{s, c}, {c, s}} {
		both.Go(func() {
			w.relay(pair[0], &throttledReader{w, pair[1], pair[1] == s})
			_ = pair[0].Close()
			_ = pair[1].Close()
		})
	}

	both.Wait()
	w.mu.Lock()
	delete(w.conns, c)
	delete(w.conns, s)
	w.mu.Unlock()
}

// setDisconnected simulates a network outage if cut is true, and ends the outage if cut is false. Starting an outage
// resets all open connections.
func (w *tcpProxy) setDisconnected(cut bool) {
	w.mu.Lock()
	defer w.mu.Unlock()

	w.isDisconnected = cut
	if !cut {
		return
	}

	for c := range w.conns {
		if tcp, ok := c.(*net.TCPConn); ok {
			_ = tcp.SetLinger(0) // close with a TCP reset
		}
		_ = c.Close()
	}
}

// setTarget sends new connections to another address.
func (w *tcpProxy) setTarget(targetAddr string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.target = targetAddr
}

// pointProxyAt points the browsers' proxy to the server at url.
func (srv *testServer) pointProxyAt(url string) {
	srv.proxy.setTarget(strings.TrimPrefix(url, "https://"))
}

// setBandwidth limits each connection, in bytes per second.
func (w *tcpProxy) setBandwidth(bytesPerSecond int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.bytesPerSecond = bytesPerSecond
}

// setSharedBandwidth limits all connections together, in bytes per second, as one Wi-Fi channel does.
func (w *tcpProxy) setSharedBandwidth(bytesPerSecond int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.sharedBytesPerSecond = bytesPerSecond
}

// waitForSharedLink queues data on the shared link and waits until it has been sent.
func (w *tcpProxy) waitForSharedLink(bytes int) {
	var wait time.Duration
	w.mu.Lock()
	if w.sharedBytesPerSecond > 0 {
		wait = max(time.Until(w.sharedLinkFreeAt), 0) + time.Duration(bytes)*time.Second/time.Duration(w.sharedBytesPerSecond)
		w.sharedLinkFreeAt = time.Now().Add(wait)
	}
	w.mu.Unlock()
	time.Sleep(wait)
}

// setLatency sets the delay that the proxy adds to all data.
func (w *tcpProxy) setLatency(latency time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.latency = latency
}

// relay copies data with the configured latency until one side closes.
func (w *tcpProxy) relay(to io.Writer, from io.Reader) {
	type chunk struct {
		data []byte
		due  time.Time
	}
	inFlight := make(chan chunk, 64) // when it is full, reading pauses
	var writer sync.WaitGroup

	writer.Go(func() {
		for p := range inFlight {
			time.Sleep(time.Until(p.due))
			if _, err := to.Write(p.data); err != nil {
				for range inFlight { // the receiver has closed
				}
			}
		}
	})

	for {
		data := make([]byte, 16<<10)
		n, err := from.Read(data)
		w.mu.Lock()
		due := time.Now().Add(w.latency)
		w.mu.Unlock()
		if n > 0 {
			inFlight <- chunk{data[:n], due}
		}
		if err != nil {
			break
		}
	}

	close(inFlight)
	writer.Wait()
}

// throttledReader reads no faster than the proxy's bandwidth.
type throttledReader struct {
	proxy        *tcpProxy
	source       io.Reader
	isFromServer bool
}

func (p *throttledReader) Read(b []byte) (int, error) {
	p.proxy.mu.Lock()
	slow := p.proxy.bytesPerSecond
	p.proxy.mu.Unlock()

	n, err := p.source.Read(b[:min(len(b), 16<<10)])
	if slow > 0 {
		time.Sleep(time.Duration(n) * time.Second / time.Duration(slow))
	}

	p.proxy.waitForSharedLink(n)
	if p.isFromServer {
		p.proxy.bytesToClients.Add(int64(n))
	}

	return n, err
}
