//go:build !js

package session

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	"github.com/gorilla/websocket"

	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// Connection timing. The dial timeout is short. Otherwise, when the network comes back, the device would still be
// waiting for a connection attempt that began during the outage.
const (
	dialTimeout      = 2500 * time.Millisecond // allows for two lost TCP packets
	handshakeTimeout = 15 * time.Second
	writeTimeout     = 10 * time.Second
	pingInterval     = 5 * time.Second
	readIdleTimeout  = 2*pingInterval + 2*time.Second // the server is then considered unreachable
	probeTimeout     = 3 * time.Second
)

// DialFunc opens a TCP connection, as net.Dialer.DialContext does.
type DialFunc func(ctx context.Context, network, address string) (net.Conn, error)

var replacedDialer atomic.Pointer[DialFunc]

// ReplaceDialer makes all sessions connect with dial, until restore is called. It is for tests.
func ReplaceDialer(dial DialFunc) (restore func()) {
	previous := replacedDialer.Swap(&dial)
	return func() { replacedDialer.Store(previous) }
}

func dialTCP(ctx context.Context, network, address string) (net.Conn, error) {
	if dial := replacedDialer.Load(); dial != nil {
		return (*dial)(ctx, network, address)
	}

	d := net.Dialer{Timeout: dialTimeout, KeepAlive: 15 * time.Second}
	return d.DialContext(ctx, network, address)
}

// newHTTPClient creates a client that accepts only the server with the pinned key and does not follow redirects.
// headerTimeout limits the wait for response headers. The client uses HTTP/1.1, where parallel requests have separate
// connections. A lost packet of a background download then cannot delay the page that the user is waiting for.
func newHTTPClient(p *keypin.Pin, headerTimeout time.Duration) httpDoer {
	return &http.Client{
		Transport: &http.Transport{
			DialContext:           dialTCP,
			TLSClientConfig:       keypin.ClientConfig(p),
			TLSHandshakeTimeout:   handshakeTimeout,
			TLSNextProto:          map[string]func(string, *tls.Conn) http.RoundTripper{},
			MaxIdleConnsPerHost:   4,
			IdleConnTimeout:       time.Minute,
			ResponseHeaderTimeout: headerTimeout,
		},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// Dial opens the WebSocket to the server.
func (s *Server) Dial(ctx context.Context) (Socket, error) {
	d := websocket.Dialer{
		NetDialContext:    dialTCP,
		TLSClientConfig:   keypin.ClientConfig(s.keyPin),
		HandshakeTimeout:  handshakeTimeout,
		EnableCompression: true, // for long messages from the server
	}

	header := http.Header{}
	if token := s.Token(); token != "" {
		header.Set("Authorization", "Bearer "+token)
	}

	url := "wss" + strings.TrimPrefix(s.BaseURL(), "https") + protocol.OpenSocket.At().Path
	conn, resp, err := d.DialContext(ctx, url, header)
	if err != nil {
		if resp != nil && errors.Is(err, websocket.ErrBadHandshake) {
			return nil, errorFromResponse(resp)
		}
		return nil, wrapTransportError(ctx, err)
	}

	_ = resp.Body.Close() // the handshake response has no body
	return newWebSocket(conn), nil
}

// webSocket implements Socket with gorilla/websocket.
type webSocket struct {
	conn            *websocket.Conn
	done            chan struct{}
	closed          atomic.Bool
	probeInProgress atomic.Bool
}

func newWebSocket(conn *websocket.Conn) *webSocket {
	w := &webSocket{conn: conn, done: make(chan struct{})}
	conn.SetReadLimit(protocol.MaxServerMessage)
	conn.EnableWriteCompression(false)
	w.extendReadDeadline()
	conn.SetPongHandler(func(string) error {
		w.extendReadDeadline()
		return nil
	})
	conn.SetPingHandler(func(data string) error {
		w.extendReadDeadline()
		_ = conn.WriteControl(websocket.PongMessage, []byte(data), time.Now().Add(writeTimeout))
		return nil // a broken connection is caught by the read deadline
	})

	go w.pingLoop()
	return w
}

// extendReadDeadline is called whenever the server shows that it is alive.
func (w *webSocket) extendReadDeadline() {
	w.probeInProgress.Store(false)
	_ = w.conn.SetReadDeadline(time.Now().Add(readIdleTimeout))
}

func (w *webSocket) pingLoop() {
	t := time.NewTicker(pingInterval)
	defer t.Stop()

	for {
		select {
		case <-w.done:
			return
		case <-t.C:
			_ = w.conn.WriteControl(websocket.PingMessage, nil, time.Now().Add(writeTimeout))
		}
	}
}

// Read implements Socket.
func (w *webSocket) Read() ([]byte, error) {
	kind, data, err := w.conn.ReadMessage()
	var closed *websocket.CloseError
	switch {
	case errors.As(err, &closed):
		return nil, &CloseError{closed.Code}
	case err != nil:
		return nil, err
	case kind != websocket.TextMessage:
		return nil, errors.New("unexpected binary message")
	}

	w.extendReadDeadline()
	return data, nil
}

// Write implements Socket.
func (w *webSocket) Write(data []byte) error {
	_ = w.conn.SetWriteDeadline(time.Now().Add(writeTimeout))
	return w.conn.WriteMessage(websocket.TextMessage, data)
}

// Probe implements Socket.
func (w *webSocket) Probe() {
	if w.probeInProgress.Swap(true) {
		return
	}
	_ = w.conn.SetReadDeadline(time.Now().Add(probeTimeout))
	_ = w.conn.WriteControl(websocket.PingMessage, nil, time.Now().Add(probeTimeout))
}

// Close implements Socket.
func (w *webSocket) Close() {
	if w.closed.Swap(true) {
		return
	}
	close(w.done)
	bye := websocket.FormatCloseMessage(websocket.CloseNormalClosure, "")
	_ = w.conn.WriteControl(websocket.CloseMessage, bye, time.Now().Add(time.Second))
	_ = w.conn.Close()
}
