package ws

import (
	"crypto/rand"
	"sync"
	"time"

	"phonghop/server/internal/web/httpx"
	"phonghop/shared/protocol"
)

const (
	ticketTTL  = 30 * time.Second
	maxTickets = 10_000
)

// ticketStore issues tickets that authenticate WebSocket requests from browsers. Browsers cannot set headers on these
// requests, so they put the ticket in the URL. URLs can appear in logs, so each ticket works only once and expires
// quickly.
type ticketStore struct {
	now         func() time.Time
	mu          sync.Mutex
	ticketsByID map[string]socketTicket
}

type socketTicket struct {
	sessionToken string
	expiresAt    time.Time
}

func newTicketStore(now func() time.Time) *ticketStore {
	return &ticketStore{now: now, ticketsByID: map[string]socketTicket{}}
}

// issue creates a ticket for a session token. ok is false if too many unused tickets already exist.
func (s *ticketStore) issue(token string) (id string, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := s.now()
	if len(s.ticketsByID) >= maxTickets {
		for id, t := range s.ticketsByID {
			if now.After(t.expiresAt) {
				delete(s.ticketsByID, id)
			}
		}
		if len(s.ticketsByID) >= maxTickets {
			return "", false
		}
	}
	id = rand.Text()
	s.ticketsByID[id] = socketTicket{token, now.Add(ticketTTL)}
	return id, true
}

// redeem consumes a ticket and returns its session token.
func (s *ticketStore) redeem(id string) (token string, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	t, ok := s.ticketsByID[id]
	delete(s.ticketsByID, id)
	if !ok || s.now().After(t.expiresAt) {
		return "", false
	}
	return t.sessionToken, true
}

// IssueTicket responds with a single-use ticket. The caller uses the ticket to authenticate a WebSocket connection.
func (h *Handler) IssueTicket(r httpx.Request) (protocol.SocketTicket, error) {
	id, ok := h.tickets.issue(r.Caller.Token)
	if !ok {
		p := *httpx.ErrInternal
		p.RetryAfter = httpx.RoundUpToSeconds(ticketTTL)
		return protocol.SocketTicket{}, &p
	}
	return protocol.SocketTicket{Ticket: id}, nil
}
