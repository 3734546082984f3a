package servertest

import (
	"context"
	"net"
	"sync"
	"time"
)

// trackingListener is a listener that can drop the connections it has accepted.
type trackingListener struct {
	net.Listener
	mu    sync.Mutex
	conns map[net.Conn]struct{}
}

// listen listens on address, retrying while a stopped server still holds the port. network is nil for loopback.
func listen(network *Network, address string) (*trackingListener, error) {
	if network != nil {
		return &trackingListener{Listener: network.listen(), conns: map[net.Conn]struct{}{}}, nil
	}

	var err error
	for range 100 {
		var l net.Listener
		var lc net.ListenConfig
		if l, err = lc.Listen(context.Background(), "tcp", address); err == nil {
			return &trackingListener{Listener: l, conns: map[net.Conn]struct{}{}}, nil
		}
		time.Sleep(20 * time.Millisecond)
	}

	return nil, err
}

// Accept implements net.Listener.
func (l *trackingListener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.conns[c] = struct{}{}
	return &trackedConn{c, l}, nil
}

// resetAllConns resets every connection, as a network failure would.
func (l *trackingListener) resetAllConns() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for c := range l.conns {
		if tcp, ok := c.(*net.TCPConn); ok {
			_ = tcp.SetLinger(0) // send RST instead of FIN
		}
		_ = c.Close()
	}
}

type trackedConn struct {
	net.Conn
	listener *trackingListener
}

// Close implements net.Conn.
func (c *trackedConn) Close() error {
	c.listener.mu.Lock()
	delete(c.listener.conns, c.Conn)
	c.listener.mu.Unlock()
	return c.Conn.Close()
}
