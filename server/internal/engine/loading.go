package engine

import (
	"maps"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/roomclock"
	"phonghop/shared/domain/meeting"
)

// loadingTimeout is how long a browser counts as loading after its last request. It sends one every few seconds.
const loadingTimeout = 10 * time.Second

// LoadingBrowsers knows whose browser is still downloading the client. It is safe for concurrent use.
type LoadingBrowsers struct {
	clock *roomclock.Clock

	mu       sync.Mutex
	lastSeen map[meeting.PersonID]time.Time // when the browser last showed an HTML page
}

// RecordLoading records that a person's browser is still downloading the client. This is presence, and is not stored.
func (l *LoadingBrowsers) RecordLoading(person meeting.PersonID) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.lastSeen == nil {
		l.lastSeen = map[meeting.PersonID]time.Time{}
	}
	l.lastSeen[person] = l.clock.Now()
}

// loadingParticipants returns the participants of a meeting whose browser is loading, and who are not among connected.
func (l *LoadingBrowsers) loadingParticipants(s meeting.State, connected map[meeting.PersonID]bool) (out []meeting.PersonID) {
	now := l.clock.Now()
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
