package engine

import (
	"maps"
	"slices"
	"sync"
	"time"

	"phonghop/shared/domain/meeting"
)

// loadingTimeout is how long a browser counts as loading after its last request. It sends one every few seconds.
const loadingTimeout = 10 * time.Second

// loadingBrowsers holds when each person's browser last showed an HTML page while it was downloading the client.
type loadingBrowsers struct {
	mu       sync.Mutex
	lastSeen map[meeting.PersonID]time.Time
}

// RecordLoading records that a person's browser is still downloading the client. This is presence, and is not stored.
func (reg *Registry) RecordLoading(person meeting.PersonID) {
	l := &reg.loading
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.lastSeen == nil {
		l.lastSeen = map[meeting.PersonID]time.Time{}
	}
	l.lastSeen[person] = reg.Now()
}

// loadingParticipants returns the participants of a meeting whose browser is loading, and who are not among connected.
func (reg *Registry) loadingParticipants(s meeting.State, connected map[meeting.PersonID]bool) (out []meeting.PersonID) {
	l := &reg.loading
	now := reg.Now()
	l.mu.Lock()
	defer l.mu.Unlock()

	maps.DeleteFunc(l.lastSeen, func(_ meeting.PersonID, at time.Time) bool { return now.Sub(at).Abs() > loadingTimeout })
	for _, who := range slices.Sorted(maps.Keys(l.lastSeen)) {
		if _, takesPart := s.People[who]; takesPart && !connected[who] {
			out = append(out, who)
		}
	}

	return out
}
