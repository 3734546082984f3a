package cluster

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"sync"
	"time"

	"github.com/pires/go-proxyproto"
)

// A client's connection is forwarded unchanged, so TLS is decrypted only by the node that serves the room. The
// forwarded connection starts with a PROXY protocol v2 header. The header has the client's address and one custom
// field, which contains an HMAC followed by the request to the receiving node.

// A request to another node is one of: a room name, relayPrefix followed by a room name, or probeRequest.
const (
	relayPrefix  = ">" // the receiver may forward the connection once more
	probeRequest = "?"
)

const (
	requestTLVType     = proxyproto.PP2_TYPE_MIN_CUSTOM
	proxyHeaderTimeout = 10 * time.Second // for a PROXY header, a ClientHello or an HTTP header
)

var errNotPeer = errors.New("the connection is not from a node of this cluster")

func signPeerRequest(secret, request string, client net.Addr) []byte {
	mac := hmac.New(sha256.New, []byte(secret))
	_, _ = fmt.Fprintf(mac, "%s %s", client, request) // writing to a hash cannot fail
	return append(mac.Sum(nil), request...)
}

func dialTCP(ctx context.Context, address string) (net.Conn, error) {
	var d net.Dialer
	return d.DialContext(ctx, "tcp", address)
}

// dialPeer connects to another node in order to forward the client connection. For a health probe, client is nil.
// dialPeer reads nothing from the client connection, so the caller may try again after a failure.
func (n *Node) dialPeer(ctx context.Context, address string, client net.Conn, request string) (net.Conn, error) {
	n.mu.Lock()
	secret := n.peerSecret
	n.mu.Unlock()
	ctx, cancel := context.WithTimeout(ctx, n.Timeouts.Request)
	defer cancel()

	peer, err := n.dial(ctx, address)
	if err != nil {
		return nil, err
	}
	if client == nil {
		client = peer
	}
	if err := writeProxyHeader(secret, client, peer, request); err != nil {
		return nil, errors.Join(err, peer.Close())
	}

	return peer, nil
}

func writeProxyHeader(secret string, client, peer net.Conn, request string) error {
	h := proxyproto.HeaderProxyFromAddrs(2, client.RemoteAddr(), client.LocalAddr())
	if err := h.SetTLVs([]proxyproto.TLV{
		{Type: requestTLVType, Value: signPeerRequest(secret, request, client.RemoteAddr())},
	}); err != nil {
		return err
	}
	_, err := h.WriteTo(peer)
	return err
}

// readProxyHeader authenticates a connection from another node. The returned connection reports the addresses of the
// client's original connection.
func readProxyHeader(secret string, raw net.Conn) (c net.Conn, request string, err error) {
	if secret == "" { // no heartbeat has succeeded yet
		return nil, "", errNotPeer
	}

	p := proxyproto.NewConn(raw, proxyproto.WithPolicy(proxyproto.REQUIRE), proxyproto.SetReadHeaderTimeout(proxyHeaderTimeout))
	h := p.ProxyHeader()
	if h == nil {
		return nil, "", errNotPeer
	}

	fields, err := h.TLVs()
	if err != nil {
		return nil, "", err
	}

	for _, f := range fields {
		if f.Type != requestTLVType || len(f.Value) <= sha256.Size {
			continue
		}
		request = string(f.Value[sha256.Size:])
		if hmac.Equal(f.Value, signPeerRequest(secret, request, h.SourceAddr)) {
			return p, request, nil
		}
	}

	return nil, "", errNotPeer
}

// servePeer handles one connection from another node.
func (n *Node) servePeer(ctx context.Context, raw net.Conn) {
	n.mu.Lock()
	secret := n.peerSecret
	n.mu.Unlock()

	c, request, err := readProxyHeader(secret, raw)
	if err == nil && request == probeRequest {
		n.answerProbe(ctx, c)
	}

	room, relayed := strings.CutPrefix(request, relayPrefix)
	n.mu.Lock()
	r := n.routeByRoom[room]
	n.mu.Unlock()

	switch {
	case err != nil || r == nil:
		_ = raw.Close()
	case relayed:
		r.deliverConn(ctx, c, fromRelay)
	default:
		r.deliverConn(ctx, c, fromPeer)
	}
}

// copyBothWays copies in both directions until both have ended, and closes a and b.
func copyBothWays(a, b net.Conn) {
	var wg sync.WaitGroup
	copyTo := func(to, from net.Conn) {
		if _, err := io.Copy(to, from); err != nil {
			_ = a.Close()
			_ = b.Close()
			return
		}
		_ = closeWrite(to) // it may be closed already
	}

	wg.Go(func() { copyTo(a, b) })
	wg.Go(func() { copyTo(b, a) })
	wg.Wait()
	_ = a.Close()
	_ = b.Close()
}

// closeWrite half-closes c if it supports that, and closes it otherwise.
func closeWrite(c net.Conn) error {
	if half, ok := c.(interface{ CloseWrite() error }); ok {
		return half.CloseWrite()
	}
	return c.Close()
}
