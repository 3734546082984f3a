package account

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"phonghop/shared/domain/roster"
)

// refundTimeout bounds a refund, which is written even if the caller has gone.
const refundTimeout = 10 * time.Second

// verify checks a PIN within all limits and returns the stored hash. If the PIN is right, onSuccess changes the
// account's state in the same write as the refund. The errors are ErrInvalidCredentials and *RateLimitError.
//
// The attempt is stored as a failure before the PIN is compared, so concurrent requests and crashes give no extra
// guesses.
func (s *Service) verify(ctx context.Context, attempt signInAttempt, pin string, onSuccess func(*accountState)) (storedHash string, err error) {
	var c guessCharge
	err = s.updateState(ctx, attempt.person, func(st *accountState) (err error) {
		if c, err = st.charge(attempt.device, s.now()); err != nil {
			return err
		}
		return s.throttle.check(attempt, c.budget, s.now())
	})
	if errors.Is(err, ErrNoSecret) {
		err = s.throttle.check(attempt, c.budget, s.now())
	}
	if err != nil {
		if c.raisesAlert { // alerts are in memory, and the attack may have begun before a restart
			s.alerts.raise(attempt.person, s.now())
		}
		return "", err
	}
	storedHash, err = s.compare(ctx, attempt, c.budget, pin)
	if errors.Is(err, ErrInvalidCredentials) {
		s.alerts.recordFailure(attempt.person, c.raisesAlert, s.now())
		return "", err
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), refundTimeout)
	defer cancel()
	refundErr := s.updateState(ctx, attempt.person, func(st *accountState) error {
		if st.refund(attempt.device, c); err == nil {
			onSuccess(st)
		}
		return nil
	})
	if err == nil && errors.Is(refundErr, ErrNoSecret) {
		return "", ErrInvalidCredentials // removed meanwhile
	}
	if err == nil {
		err = refundErr
	}
	return storedHash, err
}

// compare hashes the PIN and returns the stored hash if it matches. The source
// is charged only once a hashing slot is free: many users who sign in at
// the same moment from one address then hold only a few tokens at a time.
func (s *Service) compare(ctx context.Context, attempt signInAttempt, budget budgetKind, pin string) (string, error) {
	if err := s.hasher.acquire(ctx); err != nil {
		return "", err
	}
	defer s.hasher.release()
	stored, want, err := s.loadSecret(ctx, attempt.person)
	if err != nil {
		return "", err
	}
	if err := s.throttle.charge(attempt, budget, s.now()); err != nil {
		return "", err
	}
	// A person without a secret is compared with a dummy hash, which takes as long and never matches.
	if secret, ok := normalise(pin); !ok || !want.matches(secret) || stored == "" {
		return "", ErrInvalidCredentials
	}
	s.throttle.refund(attempt, budget)
	return stored, nil
}

// roomAlertRate is the rate of failed sign-ins, across all accounts, above which an alert is raised.
var roomAlertRate = rate{100, time.Minute}

// alertDuration is how long an alert lasts, and how often it is repeated.
const alertDuration = time.Hour

// guessingAlerts tracks the accounts whose PINs are being guessed. The key "" stands for many accounts.
type guessingAlerts struct {
	mu            sync.Mutex
	failureBucket tokenBucket
	active        map[roster.PersonID]alert
	notify        func(roster.PersonID)
}

type alert struct{ lastRaisedAt, notifiedAt time.Time }

// recordFailure counts a wrong PIN. targeted is true if the account has had too many failures.
func (a *guessingAlerts) recordFailure(person roster.PersonID, targeted bool, now time.Time) {
	a.mu.Lock()
	manyAccounts := !a.failureBucket.takeToken(roomAlertRate, now)
	a.mu.Unlock()
	if targeted {
		a.raise(person, now)
	}
	if manyAccounts {
		a.raise("", now)
	}
}

func (a *guessingAlerts) raise(person roster.PersonID, now time.Time) {
	a.mu.Lock()
	entry, notify := a.active[person], a.notify
	due := now.Sub(entry.notifiedAt).Abs() >= alertDuration
	if entry.lastRaisedAt = now; due {
		entry.notifiedAt = now
	}
	a.active[person] = entry
	a.mu.Unlock()
	if due && notify != nil {
		notify(person)
	}
}

// OnGuessing sets the function that is called when PINs are being guessed, at
// most once an hour per person. The person is "" for guesses at many accounts.
// f runs in the goroutine of the failed attempt.
func (s *Service) OnGuessing(f func(roster.PersonID)) {
	s.alerts.mu.Lock()
	defer s.alerts.mu.Unlock()
	s.alerts.notify = f
}

// AccountsUnderAttack returns the sorted person IDs reported to OnGuessing in the last hour.
func (s *Service) AccountsUnderAttack() []roster.PersonID {
	now := s.now()
	s.alerts.mu.Lock()
	defer s.alerts.mu.Unlock()
	maps.DeleteFunc(s.alerts.active, func(_ roster.PersonID, a alert) bool { return now.Sub(a.lastRaisedAt).Abs() >= alertDuration })
	return slices.Sorted(maps.Keys(s.alerts.active))
}
