package ws

import (
	"context"
	"sync"
	"sync/atomic"

	"phonghop/shared/protocol"
)

// Limits per person across all their connections. They are far above normal use, and keep one account from exhausting
// connections or memory.
const (
	maxSocketsPerPerson = 50
	maxQueuedBytes      = 8 * protocol.MaxServerMessage // of unshared messages waiting to be sent
)

// personQuota tracks one person's resource use.
type personQuota struct {
	socketCount int // guarded by the hub
	queuedBytes atomic.Int64
}

// Hub tracks the open WebSocket connections. It is safe for concurrent use.
type Hub struct {
	maxConns int
	wg       sync.WaitGroup
	senders  senderPool

	mu            sync.Mutex
	closed        bool
	conns         map[*conn]struct{}
	quotaByPerson map[string]*personQuota
	connByClient  map[personAndClientID]*conn
}

// personAndClientID identifies one client program of a person.
type personAndClientID struct{ person, client string }

// NewHub creates a Hub that accepts at most maxConns connections.
func NewHub(maxConns int) *Hub {
	return &Hub{
		maxConns:      maxConns,
		conns:         map[*conn]struct{}{},
		quotaByPerson: map[string]*personQuota{},
		connByClient:  map[personAndClientID]*conn{},
	}
}

// addConn registers a connection and returns 0. If the connection must be rejected, addConn returns the WebSocket close
// code to send.
func (h *Hub) addConn(c *conn) (code int) {
	h.mu.Lock()
	defer h.mu.Unlock()

	quota := h.quotaByPerson[c.personID]
	switch {
	case h.closed:
		return protocol.CloseServerRestart
	case len(h.conns) >= h.maxConns || (quota != nil && quota.socketCount >= maxSocketsPerPerson):
		return protocol.CloseServerBusy
	case quota == nil:
		quota = &personQuota{}
		h.quotaByPerson[c.personID] = quota
	}

	h.conns[c] = struct{}{}
	quota.socketCount++
	c.personQuota = quota
	c.senderPool = &h.senders
	h.wg.Add(1)

	return 0
}

// removeConn removes a connection. Nothing may be delivered to it afterwards.
func (h *Hub) removeConn(c *conn) {
	h.mu.Lock()
	delete(h.conns, c)
	c.personQuota.queuedBytes.Add(-c.queuedBytes.Swap(0))
	c.personQuota.socketCount--

	if c.personQuota.socketCount == 0 {
		delete(h.quotaByPerson, c.personID)
	}
	if k := (personAndClientID{c.personID, c.clientID}); h.connByClient[k] == c {
		delete(h.connByClient, k)
	}
	h.mu.Unlock()
	close(c.removedFromHub)
	h.wg.Done()
}

// registerClient associates a connection with its client ID. If the client has an older connection, registerClient
// closes it and waits for it to end. This ensures that commands from the old connection run before commands from the
// new one.
func (h *Hub) registerClient(ctx context.Context, c *conn, client string) error {
	h.mu.Lock()
	k := personAndClientID{c.personID, client}
	older := h.connByClient[k]
	c.clientID = client
	h.connByClient[k] = c
	h.mu.Unlock()

	if older == nil {
		return nil
	}

	older.closeWith(protocol.CloseReplacedByNewConnection)
	select {
	case <-older.removedFromHub:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// ConnectedSessionIDs returns the IDs of the sessions with an open connection.
func (h *Hub) ConnectedSessionIDs() map[string]bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	out := make(map[string]bool, len(h.conns))
	for c := range h.conns {
		out[c.sessionID] = true
	}
	return out
}

// ConnCount returns the number of open connections.
func (h *Hub) ConnCount() int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return len(h.conns)
}

// DisconnectSession closes the connections of an ended session.
func (h *Hub) DisconnectSession(session string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for c := range h.conns {
		if c.sessionID == session {
			c.closeWith(protocol.CloseSignInRequired)
		}
	}
}

// DisconnectPerson closes the connections of a person removed from the roster.
func (h *Hub) DisconnectPerson(person string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for c := range h.conns {
		if c.personID == person {
			c.closeWith(protocol.CloseSignInRequired)
		}
	}
}

// DisconnectAll makes all clients reconnect, as after a server restart.
func (h *Hub) DisconnectAll() {
	h.mu.Lock()
	defer h.mu.Unlock()
	for c := range h.conns {
		c.closeWith(protocol.CloseServerRestart)
	}
}

func (h *Hub) close(ctx context.Context) error {
	h.mu.Lock()
	h.closed = true
	for c := range h.conns {
		c.closeWith(protocol.CloseServerRestart)
	}
	h.mu.Unlock()
	done := make(chan struct{})
	go func() {
		h.wg.Wait()
		close(done)
	}()

	select {
	case <-done:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
