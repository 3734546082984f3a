package cluster

import (
	"bufio"
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/http"
	"strings"
	"time"
)

// endpoint is a port and a host name that lead to a room. An empty host matches any name.
type endpoint struct {
	port int
	host string
}

// updateRoutes opens and closes client ports as the rooms require. It also updates each room's route, so that
// connections go to the node that now serves the room.
func (n *Node) updateRoutes(ctx context.Context, detector *failureDetector, rooms []Room) {
	n.mu.Lock()
	defer n.mu.Unlock()

	routes := map[string]*route{}
	endpoints := map[endpoint]*route{}
	ports := map[int]bool{}
	for _, room := range rooms {
		r := n.routeByRoom[room.Name]
		if r == nil {
			r = &route{
				room:          room.Name,
				dial:          n.dialPeer,
				target:        routeTarget{relayAddr: n.relayAddr},
				targetChanged: make(chan struct{}),
			}
		}

		routes[room.Name] = r
		if room.Port != 0 {
			endpoints[endpoint{port: room.Port}] = r
			ports[room.Port] = true
		}

		if room.Host != "" {
			endpoints[endpoint{n.SharedPort, room.Host}] = r
			ports[n.SharedPort] = true
		}

		if room.OwnerID == n.self.ID() || !detector.isAlive(room.OwnerID) {
			room.OwnerID = ""
		}

		r.update(func(t *routeTarget) { t.ownerID = room.OwnerID })
	}

	n.routeByRoom = routes
	n.routeByEndpoint = endpoints
	for port := range ports {
		n.openPort(ctx, port)
	}

	for port, l := range n.listenerByPort {
		if !ports[port] {
			_ = l.Close()
			delete(n.listenerByPort, port)
		}
	}
}

var errNoSharedPort = errors.New("a room has a host name, but --listen has no port; set for example --listen :8443")

// openPort starts listening for clients on port, unless it already does or failed recently. The caller must hold n.mu.
func (n *Node) openPort(ctx context.Context, port int) {
	if n.listenerByPort[port] != nil || time.Now().Before(n.listenRetryTimeByPort[port]) {
		return
	}

	l := net.Listener(nil)
	err := errNoSharedPort
	if port != 0 {
		l, err = n.Listen(ctx, port)
	}

	if err != nil {
		n.Log.Error("cannot listen for clients", "port", port, "err", err)
		n.listenRetryTimeByPort[port] = time.Now().Add(retryDelayAfterFailure)
		return
	}

	n.listenerByPort[port] = l
	serveClient := func(c net.Conn) { n.serveClient(ctx, c, port) }
	n.backgroundWaitGroup.Go(func() { acceptLoop(ctx, l, serveClient) })
}

func (n *Node) closeListeners() {
	_ = n.PeerListener.Close()
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, l := range n.listenerByPort {
		_ = l.Close()
	}
}

// acceptLoop runs serve in a new goroutine for each connection until l is closed.
func acceptLoop(ctx context.Context, l net.Listener, serve func(net.Conn)) {
	for {
		c, err := l.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		}

		if err == nil {
			go serve(c)
			continue
		}

		select { // for example too many open files; net/http retries too
		case <-ctx.Done():
			return
		case <-time.After(retryDelay):
		}
	}
}

func (n *Node) serveClient(ctx context.Context, c net.Conn, port int) {
	var host string
	if port == n.SharedPort {
		var ok bool
		if c, host, ok = peekHostName(c); !ok {
			_ = c.Close()
			return
		}
	}

	if r := n.findRoute(port, host); r != nil {
		r.deliverConn(ctx, c, fromClient)
	} else {
		n.ServeUnknownHost(c, host)
	}
}

func (n *Node) findRoute(port int, host string) *route {
	host = strings.ToLower(strings.TrimSuffix(host, "."))
	n.mu.Lock()
	defer n.mu.Unlock()
	if r := n.routeByEndpoint[endpoint{port, host}]; r != nil {
		return r
	}
	return n.routeByEndpoint[endpoint{port: port}]
}

// IsMisdirected reports whether a request that arrived at the given room is addressed to a different room. That happens
// when a client or a proxy reuses a connection to the shared port for a different host name (RFC 9110, 7.4).
func (n *Node) IsMisdirected(room string, r *http.Request) bool {
	local, ok := r.Context().Value(http.LocalAddrContextKey).(*net.TCPAddr)
	if !ok || local.Port != n.SharedPort {
		return false
	}
	addressed := n.findRoute(local.Port, withoutPort(r.Host))
	return addressed != nil && addressed.room != room
}

func withoutPort(host string) string {
	if name, _, err := net.SplitHostPort(host); err == nil {
		return name
	}
	return host
}

const (
	maxPeekBytes       = 64 << 10 // bytes
	tlsHandshakeRecord = 22       // RFC 8446, 5.1
)

// peekHostName reads the server name of a TLS ClientHello, or the Host of a plain HTTP request. The returned
// connection replays what was read. host is "" if the client sent no name; ok is false if it speaks neither protocol.
func peekHostName(c net.Conn) (replay net.Conn, host string, ok bool) {
	var consumed bytes.Buffer
	_ = c.SetReadDeadline(time.Now().Add(proxyHeaderTimeout)) // if this fails, so does the read

	reader := bufio.NewReader(io.TeeReader(io.LimitReader(c, maxPeekBytes), &consumed))
	if first, err := reader.Peek(1); err == nil && first[0] == tlsHandshakeRecord {
		config := &tls.Config{MinVersion: tls.VersionTLS12, GetConfigForClient: func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
			host = hello.ServerName
			ok = true
			return nil, io.EOF // the room's owner does the handshake
		}}
		_ = tls.Server(readOnlyConn{replayConn{c, reader}}, config).HandshakeContext(context.Background())
	} else if r, err := http.ReadRequest(reader); err == nil {
		host = withoutPort(r.Host)
		ok = true
	}

	_ = c.SetReadDeadline(time.Time{})
	return replayConn{c, io.MultiReader(&consumed, c)}, host, ok
}

// replayConn reads from reader instead of the connection.
type replayConn struct {
	net.Conn
	reader io.Reader
}

// Read implements net.Conn.
func (c replayConn) Read(p []byte) (int, error) { return c.reader.Read(p) }

// CloseWrite closes the writing side of the wrapped connection. copyBothWays needs this method to half-close a
// forwarded connection.
func (c replayConn) CloseWrite() error { return closeWrite(c.Conn) }

// readOnlyConn is a connection that sends nothing. peekHostName starts a TLS handshake only to read the host name and
// then aborts it. This type keeps the resulting TLS alert from reaching the client.
type readOnlyConn struct{ net.Conn }

// Write implements net.Conn.
func (readOnlyConn) Write([]byte) (int, error) { return 0, io.ErrClosedPipe }
