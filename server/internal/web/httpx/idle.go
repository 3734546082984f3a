package httpx

import (
	"maps"
	"net/http"
	"strings"
	"sync"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/roomclock"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
)

// This file is the idle lock of the HTML pages. An app locks itself, because only the app sees the user's input and
// because it must also unlock without a network.

// PageDevicePrefix starts the device ID of a session that was started on an HTML page.
const PageDevicePrefix = "page-"

func isPageSession(s account.Session) bool { return strings.HasPrefix(s.Device.ID, PageDevicePrefix) }

// pageUseTimes holds when each session last opened a page, by the room's steady time.
type pageUseTimes struct {
	mu          sync.Mutex
	bySessionID map[string]time.Time
}

// idleTime returns the time since the session last opened a page. After a restart, the start of the session counts.
func (t *pageUseTimes) idleTime(s account.Session, clock *roomclock.Clock) time.Duration {
	t.mu.Lock()
	defer t.mu.Unlock()
	if at, ok := t.bySessionID[s.ID]; ok {
		return clock.Steady().Sub(at)
	}
	return clock.Now().Sub(s.StartedAt).Abs()
}

// record notes a use, and deletes the times that are older than maxAge.
func (t *pageUseTimes) record(s account.Session, now time.Time, maxAge time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.bySessionID == nil {
		t.bySessionID = map[string]time.Time{}
	}
	maps.DeleteFunc(t.bySessionID, func(_ string, at time.Time) bool { return now.Sub(at) > maxAge })
	t.bySessionID[s.ID] = now
}

// AuthenticatePage is like Authenticate, and also refuses a session that has opened no page for the profile's idle
// time. This includes the session of an app, whose cookie would otherwise open the pages while the app is locked.
// isInput is false for a page that reloads itself.
func (a *Authenticator) AuthenticatePage(r *http.Request, isInput bool) (Caller, error) {
	caller, err := a.Authenticate(r)
	policy := a.Registry.Roster().State().Profile.Policy()
	switch {
	case err != nil || policy.IdleLock == 0:
		return caller, err
	case a.isIdleOnPages(policy, caller.Person, caller.Session):
		return Caller{}, errSignInRequired
	case isInput || a.Registry.IsInSitting(caller.ID()):
		a.pageUse.record(caller.Session, a.Registry.Clock().Steady(), policy.IdleLock)
	}
	return caller, nil
}

// PageIdleLimit returns the time without input after which the pages ask the caller to sign in again, or 0 if they do not.
func (a *Authenticator) PageIdleLimit(c Caller) time.Duration {
	return a.idleLimit(a.Registry.Roster().State().Profile.Policy(), c.Person, c.Session)
}

func (a *Authenticator) idleLimit(policy security.Policy, p roster.Person, s account.Session) time.Duration {
	switch {
	case policy.IdleLock == 0 || p.Kind == roster.KindProjector || a.Registry.IsInSitting(string(p.ID)):
		return 0
	case p.Admin || !isPageSession(s): // the app may be on a tablet
		return policy.ShortIdleLock
	}
	return policy.IdleLock
}

func (a *Authenticator) isIdleOnPages(policy security.Policy, p roster.Person, s account.Session) bool {
	limit := a.idleLimit(policy, p, s)
	return limit > 0 && a.pageUse.idleTime(s, a.Registry.Clock()) >= limit
}
