package servertest

import (
	"context"
	"net"
	"net/netip"
	"sync"
	"syscall"
)

// Network is a LAN in memory with one server. Unlike loopback, it works in a synctest bubble. The zero value is ready to use.
// It is safe for concurrent use.
type Network struct {
	mu       sync.Mutex
	listener *memoryListener // nil while no server runs
	isDown   bool
	resumed  chan struct{} // nil unless the network is stalled
	lastPort uint16
}

// Addresses on a Network.
var (
	serverAddress = netip.MustParseAddrPort("192.168.1.10:8443")
	deviceAddress = netip.MustParseAddr("192.168.1.50")
)

// Dial connects to the server, or fails as TCP does if nothing listens at address.
func (n *Network) Dial(ctx context.Context, _, address string) (net.Conn, error) {
	n.mu.Lock()
	listener := n.listener
	isReachable := listener != nil && !n.isDown && address == serverAddress.String()
	n.lastPort++
	local := netip.AddrPortFrom(deviceAddress, n.lastPort)
	n.mu.Unlock()

	refused := &net.OpError{Op: "dial", Net: "tcp", Err: syscall.ECONNREFUSED}
	if !isReachable {
		return nil, refused
	}

	// A net.Pipe has no buffer, so two sides that write at once would block each other.
	device, fromDevice := net.Pipe()
	server, fromServer := net.Pipe()
	go n.forward(fromDevice, fromServer)
	go n.forward(fromServer, fromDevice)

	select {
	case listener.accepted <- memoryConn{server, serverAddress, local}:
		return memoryConn{device, local, serverAddress}, nil
	case <-listener.closed:
	case <-ctx.Done():
	}

	_ = device.Close()
	_ = server.Close()
	return nil, refused
}

// forward copies until from is closed, and then closes to.
func (n *Network) forward(from, to net.Conn) {
	const maxChunks = 512
	chunks := make(chan []byte, maxChunks)
	go func() {
		defer close(chunks)

		buffer := make([]byte, 16<<10)
		for {
			size, err := from.Read(buffer)
			if err != nil {
				return
			}
			chunks <- append([]byte(nil), buffer[:size]...)
		}
	}()

	for chunk := range chunks {
		n.mu.Lock()
		resumed := n.resumed
		n.mu.Unlock()
		if resumed != nil {
			<-resumed
		}

		_, _ = to.Write(chunk) // a closed connection loses what was on its way
	}

	_ = to.Close()
}

// SetDown makes new connections fail, or work again. See also Room.DropConnections.
func (n *Network) SetDown(isDown bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.isDown = isDown
}

// SetStalled stops the delivery of all data without closing a connection, or resumes it.
func (n *Network) SetStalled(isStalled bool) {
	n.mu.Lock()
	defer n.mu.Unlock()

	switch {
	case isStalled && n.resumed == nil:
		n.resumed = make(chan struct{})
	case !isStalled && n.resumed != nil:
		close(n.resumed)
		n.resumed = nil
	}
}

func (n *Network) listen() net.Listener {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.listener = &memoryListener{accepted: make(chan net.Conn), closed: make(chan struct{})}
	return n.listener
}

type memoryListener struct {
	accepted  chan net.Conn
	closed    chan struct{}
	closeOnce sync.Once
}

func (l *memoryListener) Accept() (net.Conn, error) {
	select {
	case c := <-l.accepted:
		return c, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l *memoryListener) Close() error {
	l.closeOnce.Do(func() { close(l.closed) })
	return nil
}

func (l *memoryListener) Addr() net.Addr { return net.TCPAddrFromAddrPort(serverAddress) }

type memoryConn struct {
	net.Conn
	local, remote netip.AddrPort
}

func (c memoryConn) LocalAddr() net.Addr { return net.TCPAddrFromAddrPort(c.local) }

func (c memoryConn) RemoteAddr() net.Addr { return net.TCPAddrFromAddrPort(c.remote) }
