package mailqueue

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"phonghop/shared/domain/roster"
)

// MemoryStore is an in-memory Store for tests.
type MemoryStore struct {
	mu       sync.Mutex
	mailings []Mailing // with only their pending e-mails
	records  map[string][]Delivery
	contacts map[roster.PersonID]roster.Contact
}

// NewMemoryStore returns an empty store.
func NewMemoryStore() *MemoryStore {
	return &MemoryStore{records: map[string][]Delivery{}, contacts: map[roster.PersonID]roster.Contact{}}
}

// Add implements Store.
func (s *MemoryStore) Add(_ context.Context, m Mailing) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if slices.ContainsFunc(s.mailings, func(old Mailing) bool { return old.ID == m.ID }) {
		return nil
	}
	for _, l := range m.Emails {
		for i := range s.mailings {
			if old := s.mailings[i]; old.Meeting == m.Meeting {
				s.saveOutcome(Delivery{Mailing: old.ID, Person: l.Person, State: Replaced, At: m.At})
			}
		}
		s.records[m.Meeting] = append(s.records[m.Meeting], Delivery{Mailing: m.ID, Person: l.Person, Address: l.To.Address, State: Pending, At: m.At, Metadata: l.Metadata})
	}
	m.Emails = slices.Clone(m.Emails)
	s.mailings = append(s.mailings, m)
	return nil
}

// ListPending implements Store.
func (s *MemoryStore) ListPending(context.Context) (out []Mailing, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, m := range s.mailings {
		if len(m.Emails) > 0 {
			m.Emails = slices.SortedFunc(slices.Values(m.Emails), func(a, b Email) int { return strings.Compare(string(a.Person), string(b.Person)) })
			out = append(out, m)
		}
	}
	return out, nil
}

// IsPending implements Store.
func (s *MemoryStore) IsPending(_ context.Context, mailing string, person roster.PersonID) (bool, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.ContainsFunc(s.mailings, func(m Mailing) bool {
		return m.ID == mailing && slices.ContainsFunc(m.Emails, func(l Email) bool { return l.Person == person })
	}), nil
}

// SaveOutcome implements Store.
func (s *MemoryStore) SaveOutcome(_ context.Context, r Delivery) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.saveOutcome(r)
	return nil
}

func (s *MemoryStore) saveOutcome(r Delivery) {
	for i := range s.mailings {
		m := &s.mailings[i]
		if m.ID != r.Mailing {
			continue
		}
		m.Emails = slices.DeleteFunc(slices.Clone(m.Emails), func(l Email) bool { return l.Person == r.Person })
		for j, old := range s.records[m.Meeting] {
			open := old.State == Pending || old.State == Replaced && r.State == Sent
			if open && old.Mailing == r.Mailing && old.Person == r.Person {
				r.Address, r.Metadata = old.Address, old.Metadata
				s.records[m.Meeting][j] = r
			}
		}
	}
}

// Deliveries implements Store.
func (s *MemoryStore) Deliveries(_ context.Context, meeting string) ([]Delivery, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := slices.Clone(s.records[meeting])
	first := map[string]int{}
	for i, r := range out {
		if _, seen := first[r.Mailing]; !seen {
			first[r.Mailing] = i
		}
	}
	slices.SortStableFunc(out, func(a, b Delivery) int {
		if a.Mailing != b.Mailing {
			return first[a.Mailing] - first[b.Mailing]
		}
		return strings.Compare(string(a.Person), string(b.Person))
	})
	return out, nil
}

// SetContact implements Store.
func (s *MemoryStore) SetContact(_ context.Context, person roster.PersonID, c roster.Contact) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.contacts[person] = c
	if c == (roster.Contact{}) {
		delete(s.contacts, person)
	}
	return nil
}

// Contacts implements Store.
func (s *MemoryStore) Contacts(context.Context) (map[roster.PersonID]roster.Contact, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.contacts), nil
}
