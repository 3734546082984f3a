//go:build !js

package signservice

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"time"

	"github.com/gorilla/websocket"
)

type certPool = x509.CertPool

const handshakeTimeout = 10 * time.Second

// exchange sends one message and returns the reply.
func (c Client) exchange(ctx context.Context, url string, request []byte) ([]byte, error) {
	dialer := websocket.Dialer{
		HandshakeTimeout: handshakeTimeout,
		TLSClientConfig:  &tls.Config{RootCAs: c.RootCAs, MinVersion: tls.VersionTLS12},
	}

	conn, response, err := dialer.DialContext(ctx, url, nil)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrNotRunning, err)
	}

	_ = response.Body.Close() // the handshake response has no body
	defer func() { _ = conn.Close() }()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()

	conn.SetReadLimit(maxReplyBytes)
	if err := conn.WriteMessage(websocket.TextMessage, request); err != nil {
		return nil, &Error{}
	}

	_, reply, err := conn.ReadMessage()
	if err != nil {
		return nil, &Error{}
	}

	return reply, nil
}
