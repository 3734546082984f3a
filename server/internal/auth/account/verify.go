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

// undoFailedGuessTimeout is the timeout of the store write that follows a correct PIN. Every attempt is first stored as
// a failure, and this write removes that failure. The write continues even if the request was cancelled.
const undoFailedGuessTimeout = 10 * time.Second

// verifyPIN checks a PIN, subject to all rate limits, and returns the stored hash. The errors are
// ErrInvalidCredentials and *RateLimitError.
//
// The attempt is stored as a failure before the PIN is compared, so concurrent requests and crashes give no extra
// guesses. If the PIN is right, one write undoes that failure and applies onSuccess to the account's state.
func (s *Service) verifyPIN(
	ctx context.Context,
	attempt signInAttempt,
	pin string,
	onSuccess func(*accountSignInState),
) (storedHash string, err error) {
	var c tokensUsedByGuess
	err = s.updateState(ctx, attempt.person, func(st *accountSignInState) (err error) {
		if c, err = st.countFailedGuess(attempt.device, s.now()); err != nil {
			return err
		}
		return s.signInRateLimiter.checkRateLimits(attempt, c.limitKind, s.now())
	})
	if errors.Is(err, ErrNoPINOrPassword) {
		err = s.signInRateLimiter.countGuessAtUnknownAccount(attempt, s.now())
	}

	if err != nil {
		if c.raisesAlert { // alerts are in memory, and the attack may have begun before a restart
			s.alerts.raiseAlert(attempt.person, s.now())
		}
		return "", err
	}

	storedHash, err = s.comparePIN(ctx, attempt, c.limitKind, pin)
	if errors.Is(err, ErrInvalidCredentials) {
		s.alerts.recordFailure(attempt.person, c.raisesAlert, s.now())
		return "", err
	}

	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), undoFailedGuessTimeout)
	defer cancel()

	refundErr := s.updateState(ctx, attempt.person, func(st *accountSignInState) error {
		st.undoFailedGuess(attempt.device, c)
		if err == nil {
			onSuccess(st)
		}
		return nil
	})
	if err != nil {
		return storedHash, err
	}
	if errors.Is(refundErr, ErrNoPINOrPassword) {
		return "", ErrInvalidCredentials // removed meanwhile
	}

	return storedHash, refundErr
}

// comparePIN hashes the PIN and returns the stored hash if it matches. It counts the attempt against the device and
// address limits only after a hashing slot is free. Otherwise many users who wait to sign in from one address would
// use up that address's limit.
func (s *Service) comparePIN(ctx context.Context, attempt signInAttempt, budget guessLimitKind, pin string) (string, error) {
	if attempt.external {
		return s.verifyExternally(ctx, attempt, budget, pin)
	}
	if err := s.hasher.acquireSlot(ctx); err != nil {
		return "", err
	}
	defer s.hasher.releaseSlot()

	stored, want, err := s.loadSecret(ctx, attempt.person)
	if err != nil {
		return "", err
	}
	if err := s.signInRateLimiter.countFailedGuess(attempt, budget, s.now()); err != nil {
		return "", err
	}

	// If the person has no secret, the PIN is compared with a dummy hash. That comparison never matches, but takes as
	// long as a real comparison.
	if secret, ok := normaliseSecret(pin); !ok || !want.matches(secret) || stored == "" {
		return "", ErrInvalidCredentials
	}

	s.signInRateLimiter.undoFailedGuess(attempt, budget)
	return stored, nil
}

// roomFailureRateForAlert is the rate of failed sign-ins, across all accounts, above which an alert is raised.
var roomFailureRateForAlert = tokenBucketRate{100, time.Minute}

// guessingAlertDuration is how long an alert about PIN guessing stays active after it was last raised. It is also the
// minimum time between two notifications about the same alert.
const guessingAlertDuration = time.Hour

// guessingAlerts tracks the accounts whose PINs are being guessed. The empty person ID means an attack on many
// accounts.
type guessingAlerts struct {
	mu            sync.Mutex
	failureBucket tokenBucket
	alertByPerson map[roster.PersonID]guessingAlertTimes
	notify        func(roster.PersonID)
}

type guessingAlertTimes struct{ lastRaisedAt, notifiedAt time.Time }

// recordFailure counts a wrong PIN. targeted is true if the account has had too many failures.
func (a *guessingAlerts) recordFailure(person roster.PersonID, targeted bool, now time.Time) {
	a.mu.Lock()
	manyAccounts := !a.failureBucket.takeToken(roomFailureRateForAlert, now)
	a.mu.Unlock()

	if targeted {
		a.raiseAlert(person, now)
	}
	if manyAccounts {
		a.raiseAlert("", now)
	}
}

func (a *guessingAlerts) raiseAlert(person roster.PersonID, now time.Time) {
	a.mu.Lock()
	entry := a.alertByPerson[person]
	notify := a.notify
	due := now.Sub(entry.notifiedAt).Abs() >= guessingAlertDuration
	entry.lastRaisedAt = now

	if due {
		entry.notifiedAt = now
	}

	a.alertByPerson[person] = entry
	a.mu.Unlock()
	if due && notify != nil {
		notify(person)
	}
}

// OnPINGuessing sets the function that is called when PINs are being guessed, at most once an hour per person. The
// person is "" for guesses at many accounts. f runs in the goroutine of the failed attempt.
func (s *Service) OnPINGuessing(f func(roster.PersonID)) {
	s.alerts.mu.Lock()
	defer s.alerts.mu.Unlock()
	s.alerts.notify = f
}

// AccountsUnderAttack returns the sorted person IDs reported to OnPINGuessing in the last hour.
func (s *Service) AccountsUnderAttack() []roster.PersonID {
	now := s.now()
	s.alerts.mu.Lock()
	defer s.alerts.mu.Unlock()
	maps.DeleteFunc(s.alerts.alertByPerson, func(_ roster.PersonID, a guessingAlertTimes) bool {
		return now.Sub(a.lastRaisedAt).Abs() >= guessingAlertDuration
	})
	return slices.Sorted(maps.Keys(s.alerts.alertByPerson))
}
