package web

import (
	"crypto/rand"
	"net/http"
	"sync"
	"time"
)

const (
	ticketTTL  = 30 * time.Second
	maxTickets = 10_000
)

// ticketStore issues tickets with which browsers, which cannot set headers, open a WebSocket. Tickets are single-use
// and short-lived, because URLs end up in logs.
type ticketStore struct {
	now func() time.Time
	mu  sync.Mutex
	all map[string]ticket
}

type ticket struct {
	token   string
	expires time.Time
}

func newTicketStore(now func() time.Time) *ticketStore {
	return &ticketStore{now: now, all: map[string]ticket{}}
}

// issue creates a ticket. ok is false if too many are outstanding.
func (t *ticketStore) issue(token string) (name string, ok bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	now := t.now()
	if len(t.all) >= maxTickets {
		for name, k := range t.all {
			if now.After(k.expires) {
				delete(t.all, name)
			}
		}
		if len(t.all) >= maxTickets {
			return "", false
		}
	}
	name = rand.Text()
	t.all[name] = ticket{token, now.Add(ticketTTL)}
	return name, true
}

// redeem consumes a ticket and returns its session token.
func (t *ticketStore) redeem(name string) (token string, ok bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	k, ok := t.all[name]
	delete(t.all, name)
	if !ok || t.now().After(k.expires) {
		return "", false
	}
	return k.token, true
}

func (s *Server) socketTicket(_ http.ResponseWriter, _ *http.Request, who caller) (int, any, error) {
	name, ok := s.tickets.issue(who.token)
	if !ok {
		p := *errInternal
		p.RetryAfter = wholeSeconds(ticketTTL)
		return 0, nil, &p
	}
	return http.StatusCreated, map[string]string{"ticket": name}, nil
}
