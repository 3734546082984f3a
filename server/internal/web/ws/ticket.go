package ws

import (
	"crypto/rand"
	"sync"
	"time"

	"phonghop/server/internal/web/httpx"
	"phonghop/shared/protocol"
)

const ticketTTL = 30 * time.Second

// ticketStore issues tickets that authenticate WebSocket requests from browsers. Browsers cannot set headers on these
// requests, so they put the ticket in the URL. URLs can appear in logs, so each ticket works only once and expires
// quickly.
type ticketStore struct {
	now         func() time.Time
	mu          sync.Mutex
	ticketsByID map[string]socketTicket
	idsByPerson map[string][]string // oldest first; may include redeemed tickets
}

type socketTicket struct {
	sessionToken string
	expiresAt    time.Time
}

func newTicketStore(now func() time.Time) *ticketStore {
	return &ticketStore{now: now, ticketsByID: map[string]socketTicket{}, idsByPerson: map[string][]string{}}
}

// issue creates a ticket for a person's session token. Beyond maxSocketsPerPerson, it replaces that person's oldest.
func (s *ticketStore) issue(person, token string) (id string) {
	s.mu.Lock()
	defer s.mu.Unlock()

	now := s.now()
	ids := s.idsByPerson[person]
	for len(ids) >= maxSocketsPerPerson || (len(ids) > 0 && now.After(s.ticketsByID[ids[0]].expiresAt)) {
		delete(s.ticketsByID, ids[0])
		ids = ids[1:]
	}

	id = rand.Text()
	s.ticketsByID[id] = socketTicket{token, now.Add(ticketTTL)}
	s.idsByPerson[person] = append(ids, id)
	return id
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
	return protocol.SocketTicket{Ticket: h.tickets.issue(r.Caller.ID(), r.Caller.Token)}, nil
}
