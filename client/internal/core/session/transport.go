package session

import (
	"context"
	"fmt"
)

// Socket is one connection to a room's server. One goroutine may call Read and one may call Write. Probe and Close are
// safe from any goroutine.
type Socket interface {
	// Read waits for the next message. It returns a *CloseError if the peer closed the connection, and also fails if
	// the peer is silent for too long.
	Read() ([]byte, error)
	// Write sends a message and fails on timeout.
	Write(data []byte) error
	// Probe checks that the peer is alive. If the peer does not respond, Read fails soon afterwards.
	Probe()
	// Close closes the connection and unblocks Read and Write.
	Close()
}

// Dialer opens a connection. It returns errors like those of wrapTransportError.
type Dialer func(ctx context.Context) (Socket, error)

// CloseError holds the WebSocket close code sent by the peer.
type CloseError struct{ Code int }

func (e *CloseError) Error() string { return fmt.Sprintf("the server closed with code %d", e.Code) }
