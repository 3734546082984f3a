package web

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
	sockets     int // guarded by the hub
	queuedBytes atomic.Int64
}

// hub tracks the open WebSocket connections.
type hub struct {
	maxConns int
	wg       sync.WaitGroup
	senders  senderPool

	mu       sync.Mutex
	closed   bool
	conns    map[*conn]struct{}
	byPerson map[string]*personQuota
	byClient map[clientKey]*conn
}

// clientKey identifies one client program of a person.
type clientKey struct{ person, client string }

func newHub(most int) *hub {
	return &hub{maxConns: most, conns: map[*conn]struct{}{}, byPerson: map[string]*personQuota{}, byClient: map[clientKey]*conn{}}
}

// join adds a connection. It returns 0, or the close code to reject it with.
func (h *hub) join(c *conn) (code int) {
	h.mu.Lock()
	defer h.mu.Unlock()
	mine := h.byPerson[c.person]
	switch {
	case h.closed:
		return protocol.CloseRestart
	case len(h.conns) >= h.maxConns || mine != nil && mine.sockets >= maxSocketsPerPerson:
		return protocol.CloseBusy
	case mine == nil:
		mine = &personQuota{}
		h.byPerson[c.person] = mine
	}
	h.conns[c] = struct{}{}
	mine.sockets++
	c.quota, c.senders = mine, &h.senders
	h.wg.Add(1)
	return 0
}

// leave removes a connection. Nothing may be delivered to it afterwards.
func (h *hub) leave(c *conn) {
	h.mu.Lock()
	delete(h.conns, c)
	c.quota.queuedBytes.Add(-c.queuedBytes.Swap(0))
	if c.quota.sockets--; c.quota.sockets == 0 {
		delete(h.byPerson, c.person)
	}
	if k := (clientKey{c.person, c.client}); h.byClient[k] == c {
		delete(h.byClient, k)
	}
	h.mu.Unlock()
	close(c.released)
	h.wg.Done()
}

// registerClient associates a connection with its client ID. It closes any older connection of that client and waits
// for it to end, which keeps the client's commands in order.
func (h *hub) registerClient(ctx context.Context, c *conn, client string) error {
	h.mu.Lock()
	k := clientKey{c.person, client}
	older := h.byClient[k]
	c.client, h.byClient[k] = client, c
	h.mu.Unlock()
	if older == nil {
		return nil
	}
	older.closeWith(protocol.CloseReplaced)
	select {
	case <-older.released:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// sessions returns the IDs of the sessions with an open connection.
func (h *hub) sessions() map[string]bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	out := make(map[string]bool, len(h.conns))
	for c := range h.conns {
		out[c.session] = true
	}
	return out
}

func (h *hub) count() int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return len(h.conns)
}

// revoke closes the connections of an ended session.
func (h *hub) revoke(session string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for c := range h.conns {
		if c.session == session {
			c.closeWith(protocol.CloseSignIn)
		}
	}
}

// disconnectPerson closes the connections of a person removed from the roster.
func (h *hub) disconnectPerson(person string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for c := range h.conns {
		if c.person == person {
			c.closeWith(protocol.CloseSignIn)
		}
	}
}

// disconnectAll makes all clients reconnect, as after a server restart.
func (h *hub) disconnectAll() {
	h.mu.Lock()
	defer h.mu.Unlock()
	for c := range h.conns {
		c.closeWith(protocol.CloseRestart)
	}
}

func (h *hub) close(ctx context.Context) error {
	h.mu.Lock()
	h.closed = true
	for c := range h.conns {
		c.closeWith(protocol.CloseRestart)
	}
	h.mu.Unlock()
	done := make(chan struct{})
	go func() { h.wg.Wait(); close(done) }()
	select {
	case <-done:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// OpenSockets returns the number of open WebSocket connections.
func (s *Server) OpenSockets() int { return s.hub.count() }
