package memstore

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"phonghop/server/internal/notify/mailqueue"
	"phonghop/shared/domain/roster"
)

// MailQueue is an in-memory mailqueue.Store.
type MailQueue struct {
	mu         sync.Mutex
	mailings   []mailqueue.Mailing // with only their pending e-mails
	deliveries map[string][]mailqueue.Delivery
	contacts   map[roster.PersonID]roster.Contact
}

// NewMailQueue returns an empty store.
func NewMailQueue() *MailQueue {
	return &MailQueue{deliveries: map[string][]mailqueue.Delivery{}, contacts: map[roster.PersonID]roster.Contact{}}
}

// Add implements mailqueue.Store.
func (s *MailQueue) Add(_ context.Context, m mailqueue.Mailing) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if slices.ContainsFunc(s.mailings, func(old mailqueue.Mailing) bool { return old.ID == m.ID }) {
		return nil
	}
	for _, email := range m.Emails {
		for i := range s.mailings {
			if old := s.mailings[i]; old.MeetingID == m.MeetingID {
				s.saveOutcome(mailqueue.Delivery{MailingID: old.ID, Person: email.Person, State: mailqueue.Replaced, At: m.QueuedAt})
			}
		}
		s.deliveries[m.MeetingID] = append(s.deliveries[m.MeetingID], mailqueue.Delivery{MailingID: m.ID, Person: email.Person, Address: email.To.Address, State: mailqueue.Pending, At: m.QueuedAt, Metadata: email.Metadata})
	}
	m.Emails = slices.Clone(m.Emails)
	s.mailings = append(s.mailings, m)
	return nil
}

// ListPending implements mailqueue.Store.
func (s *MailQueue) ListPending(context.Context) (out []mailqueue.Mailing, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, m := range s.mailings {
		if len(m.Emails) > 0 {
			m.Emails = slices.SortedFunc(slices.Values(m.Emails), func(a, b mailqueue.Email) int { return strings.Compare(string(a.Person), string(b.Person)) })
			out = append(out, m)
		}
	}
	return out, nil
}

// IsPending implements mailqueue.Store.
func (s *MailQueue) IsPending(_ context.Context, mailing string, person roster.PersonID) (bool, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.ContainsFunc(s.mailings, func(m mailqueue.Mailing) bool {
		return m.ID == mailing && slices.ContainsFunc(m.Emails, func(email mailqueue.Email) bool { return email.Person == person })
	}), nil
}

// SaveOutcome implements mailqueue.Store.
func (s *MailQueue) SaveOutcome(_ context.Context, r mailqueue.Delivery) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.saveOutcome(r)
	return nil
}

func (s *MailQueue) saveOutcome(r mailqueue.Delivery) {
	for i := range s.mailings {
		m := &s.mailings[i]
		if m.ID != r.MailingID {
			continue
		}
		m.Emails = slices.DeleteFunc(slices.Clone(m.Emails), func(email mailqueue.Email) bool { return email.Person == r.Person })
		for j, old := range s.deliveries[m.MeetingID] {
			updatable := old.State == mailqueue.Pending || old.State == mailqueue.Replaced && r.State == mailqueue.Sent
			if updatable && old.MailingID == r.MailingID && old.Person == r.Person {
				r.Address, r.Metadata = old.Address, old.Metadata
				s.deliveries[m.MeetingID][j] = r
			}
		}
	}
}

// Deliveries implements mailqueue.Store.
func (s *MailQueue) Deliveries(_ context.Context, meeting string) ([]mailqueue.Delivery, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := slices.Clone(s.deliveries[meeting])
	first := map[string]int{}
	for i, r := range out {
		if _, seen := first[r.MailingID]; !seen {
			first[r.MailingID] = i
		}
	}
	slices.SortStableFunc(out, func(a, b mailqueue.Delivery) int {
		if a.MailingID != b.MailingID {
			return first[a.MailingID] - first[b.MailingID]
		}
		return strings.Compare(string(a.Person), string(b.Person))
	})
	return out, nil
}

// SetContact implements mailqueue.Store.
func (s *MailQueue) SetContact(_ context.Context, person roster.PersonID, c roster.Contact) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.contacts[person] = c
	if c == (roster.Contact{}) {
		delete(s.contacts, person)
	}
	return nil
}

// Contacts implements mailqueue.Store.
func (s *MailQueue) Contacts(context.Context) (map[roster.PersonID]roster.Contact, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.contacts), nil
}

// ForgetAddresses implements mailqueue.Store.
func (s *MailQueue) ForgetAddresses(_ context.Context, person roster.PersonID) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, deliveries := range s.deliveries {
		for i, d := range deliveries {
			if d.Person == person && d.State != mailqueue.Pending {
				deliveries[i].Address, deliveries[i].ServerReply = "", ""
			}
		}
	}
	return nil
}
