package httpx

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"net/http"
	"strings"
	"sync"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/roomclock"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// This file is the server's side of the idle lock (SPEC [G35]). Each session has a deadline. Opening an HTML page postpones
// it. An app postpones it explicitly, because it also sends requests without any input.

// PageDevicePrefix starts the device ID of a session that was started on an HTML page.
const PageDevicePrefix = "page-"

func isPageSession(s account.Session) bool { return strings.HasPrefix(s.Device.ID, PageDevicePrefix) }

// ErrSessionLocked refuses the session of an idle app.
var ErrSessionLocked = NewError(http.StatusLocked, protocol.CodeSessionLocked, "")

// A deadline is stored when it has moved this far. In a sitting, all devices postpone theirs all the time.
const (
	idleSaveInterval        = 30 * time.Second
	idleSaveIntervalSitting = 3 * time.Minute
)

// idleLock is a session's lock.
type idleLock struct {
	deadline time.Time // in the room's steady time, so that setting the clock does not move it; zero once it was found locked
	// stored is the deadline that was last read or saved, by account.Service.Now. It is read again only if another room has
	// changed it.
	stored    time.Time
	keyDigest string
	usedAt    time.Time
}

// idleLocks caches the locks of the sessions that were used in the last day.
type idleLocks struct {
	mu          sync.Mutex
	bySessionID map[string]idleLock
}

func (l *idleLocks) get(sessionID string) idleLock {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.bySessionID[sessionID]
}

// update changes a lock atomically, and returns the result.
func (l *idleLocks) update(sessionID string, now time.Time, change func(*idleLock)) idleLock {
	l.mu.Lock()
	defer l.mu.Unlock()

	lock, ok := l.bySessionID[sessionID]
	if l.bySessionID == nil {
		l.bySessionID = map[string]idleLock{}
	} else if !ok {
		maps.DeleteFunc(l.bySessionID, func(_ string, other idleLock) bool { return now.Sub(other.usedAt) > 24*time.Hour })
	}

	change(&lock)
	lock.usedAt = now
	l.bySessionID[sessionID] = lock
	return lock
}

func (l *idleLock) extendTo(deadline time.Time) {
	if deadline.After(l.deadline) {
		l.deadline = deadline
	}
}

// idleLimits returns how long a session stays unlocked after a sign-in or a page, and the most that an app may ask for.
// Both are 0 if the session never locks.
func (a *Authenticator) idleLimits(c Caller) (usual, longest time.Duration) {
	switch policy := a.Registry.Roster().StatePointer().Profile.Policy(); {
	case c.Person.Kind == roster.KindProjector:
		return 0, 0
	case c.Person.Admin:
		return policy.ShortIdleLock, policy.ShortIdleLock
	case isPageSession(c.Session):
		return policy.IdleLock, policy.IdleLock
	default: // the app may be on a tablet
		return policy.ShortIdleLock, policy.IdleLock
	}
}

// CheckIdleLock returns ErrSessionLocked if the caller's deadline has passed, or a 401 error if the session was started on
// a page. A sitting stops the time, but does not lift a lock from before it.
func (a *Authenticator) CheckIdleLock(ctx context.Context, c Caller) error {
	usual, longest := a.idleLimits(c)
	if usual == 0 {
		return nil
	}

	clock := a.Registry.Clock()
	cached := a.idleLocks.get(c.Session.ID)
	steady := clock.Steady()
	now := a.Accounts.Now()

	if cached.deadline.After(steady) {
		return nil
	}

	countedUntil := steady
	if start, ok := a.Registry.Catalog().SittingStart(c.ID()); ok {
		countedUntil = steady.Add(min(start.Sub(clock.Now()), 0))
	}
	if cached.deadline.After(countedUntil) {
		return nil
	}

	stored, err := a.Accounts.IdleLock(ctx, c.Session) // from before a restart, or from another room
	if err != nil {
		return err
	}

	lock := a.idleLocks.update(c.Session.ID, steady, func(l *idleLock) {
		if at := cmp.Or(stored.Deadline, c.Session.StartedAt.Add(usual)); !at.Equal(l.stored) {
			l.stored = at
			l.keyDigest = cmp.Or(stored.KeyDigest, l.keyDigest)
			if at.Sub(now) <= longest+roomclock.Tolerance { // else the clock was set back
				l.extendTo(steady.Add(at.Sub(now)))
			}
		}
		if !l.deadline.After(countedUntil) {
			l.deadline = time.Time{} // also if the person is added to a running sitting later
		}
	})

	switch {
	case !lock.deadline.IsZero():
		return nil
	case isPageSession(c.Session):
		return errSignInRequired
	}

	return ErrSessionLocked
}

// PostponeIdleLock moves the caller's deadline as an app asks. A locked session needs the key that the app sent before.
func (a *Authenticator) PostponeIdleLock(ctx context.Context, c Caller, request protocol.IdleLockRequest) error {
	if request.Seconds < 1 || len(request.Key) > protocol.MaxPINBytes {
		return NewBadRequestError("body")
	}

	digest := account.DeviceKeyDigest(request.Key)
	err := a.CheckIdleLock(ctx, c)

	hasKey := digest != "" && digest == a.idleLocks.get(c.Session.ID).keyDigest
	if err != nil && (!errors.Is(err, ErrSessionLocked) || !hasKey) {
		return err
	}

	_, longest := a.idleLimits(c)
	a.extendIdleLock(ctx, c, time.Duration(min(request.Seconds, int(longest.Seconds())))*time.Second, digest)
	return nil
}

// LiftIdleLock postpones the caller's deadline, whether or not it has passed. The caller has just entered the PIN.
func (a *Authenticator) LiftIdleLock(ctx context.Context, c Caller) {
	usual, _ := a.idleLimits(c)
	a.extendIdleLock(ctx, c, usual, "")
}

// extendIdleLock keeps a session unlocked for at least d. An empty keyDigest keeps the key.
func (a *Authenticator) extendIdleLock(ctx context.Context, c Caller, d time.Duration, keyDigest string) {
	if d == 0 {
		return
	}

	clock := a.Registry.Clock()
	interval := idleSaveInterval
	mustSave := false

	if a.Registry.Catalog().IsInSitting(c.ID()) {
		interval = idleSaveIntervalSitting
	}

	steady := clock.Steady()
	now := a.Accounts.Now()
	lock := a.idleLocks.update(c.Session.ID, steady, func(l *idleLock) {
		l.extendTo(steady.Add(d))
		at := now.Add(l.deadline.Sub(steady))
		mustSave = (keyDigest != "" && keyDigest != l.keyDigest) || at.Sub(l.stored).Abs() >= interval
		if mustSave {
			l.stored = at
			l.keyDigest = cmp.Or(keyDigest, l.keyDigest)
		}
	})

	if !mustSave {
		return
	}

	// A failure is only logged, so that people can read on while the disk is full.
	if err := a.Accounts.SaveIdleLock(context.WithoutCancel(ctx), c.Session, lock.stored, lock.keyDigest); err != nil {
		a.Log.Warn("cannot save the deadline of an idle lock", "err", err)
	}
}

// Reauthenticate is like Authenticate, for a long request that has already begun. It finds a revoked session, but lets the
// request finish if the app has locked meanwhile.
func (a *Authenticator) Reauthenticate(r *http.Request) (Caller, error) {
	caller, err := a.Authenticate(r)
	if errors.Is(err, ErrSessionLocked) {
		err = nil
	}
	return caller, err
}

// AuthenticatePage is like Authenticate, but a locked session must sign in again. isInput is false for a page that reloads
// itself.
func (a *Authenticator) AuthenticatePage(r *http.Request, isInput bool) (Caller, error) {
	caller, err := a.Authenticate(r)
	if errors.Is(err, ErrSessionLocked) {
		return Caller{}, errSignInRequired
	}
	if err != nil {
		return caller, err
	}

	usual, _ := a.idleLimits(caller)
	if usual > 0 && (isInput || a.Registry.Catalog().IsInSitting(caller.ID())) {
		a.extendIdleLock(r.Context(), caller, usual, "")
	}

	return caller, nil
}

// PageIdleLimit returns the time without input after which the pages ask the caller to sign in again, or 0 if they do not.
func (a *Authenticator) PageIdleLimit(c Caller) time.Duration {
	if usual, _ := a.idleLimits(c); usual > 0 && !a.Registry.Catalog().IsInSitting(c.ID()) {
		return usual
	}
	return 0
}
