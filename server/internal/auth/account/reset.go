package account

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

const (
	// resetNoticeTTL is how long a PIN reset is reported at each sign-in; it is reported once more after that. A
	// sign-in does not clear the notice, because the secretary who reset the PIN can sign in too.
	resetNoticeTTL = 90 * 24 * time.Hour
	resetRetryTime = time.Minute // a reset by the same person within it is a retry
	resetTimeout   = time.Minute
	maxResets      = 10
)

type pinResetNotice struct {
	protocol.PINReset
	FinalNoticeShown bool `json:"final,omitempty"` // reported to a sign-in after resetNoticeTTL
}

// addReset records a reset. A full list keeps its oldest entries, so that more
// resets cannot hide the first one.
func (st *accountState) addReset(r protocol.PINReset) {
	if n := len(st.Resets); n > 0 && st.Resets[n-1].By == r.By && r.At.Sub(st.Resets[n-1].At).Abs() < resetRetryTime {
		return
	}
	st.Resets = append(st.Resets[:min(len(st.Resets), maxResets-1)], pinResetNotice{PINReset: r})
}

// ageResets expires old PIN reset notices. It runs at each sign-in.
func (st *accountState) ageResets(now time.Time) {
	st.Resets = slices.DeleteFunc(st.Resets, func(r pinResetNotice) bool { return r.FinalNoticeShown })
	for i, r := range st.Resets {
		st.Resets[i].FinalNoticeShown = now.Sub(r.At) >= resetNoticeTTL
	}
}

// ResetSecret sets a person's secret on behalf of a secretary, and records a notice for the person; see PINResets.
func (s *Service) ResetSecret(ctx context.Context, person roster.PersonID, pin string, by roster.Person) error {
	if err := ValidateSecret(pin); err != nil {
		return err
	}
	// Ignore cancellation, so that a reset does not stop between its writes.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), resetTimeout)
	defer cancel()
	notice := protocol.PINReset{At: s.now().UTC().Truncate(time.Millisecond), By: string(by.ID), Name: by.Name}
	record := func(st *accountState) error { st.addReset(notice); return nil }
	// Write the notice first, so that a crash cannot leave a PIN reset without a notice.
	err := s.updateState(ctx, person, record)
	hadNone := errors.Is(err, ErrNoSecret)
	if err != nil && !hadNone {
		return err
	}
	if err := s.SetSecret(ctx, person, pin); err != nil || !hadNone {
		return err
	}
	return s.updateState(ctx, person, record)
}

// PINResets returns the PIN resets to report to a person who has just signed in, the oldest first, at most 10. The
// error is ErrNoSecret.
func (s *Service) PINResets(ctx context.Context, person roster.PersonID) (out []protocol.PINReset, err error) {
	st, _, err := s.loadState(ctx, person)
	if err != nil {
		return nil, fmt.Errorf("read the PIN resets: %w", err)
	}
	for _, r := range st.Resets {
		out = append(out, r.PINReset)
	}
	return out, nil
}

// Generation returns a number that changes with each new PIN of a person.
// Credentials other than sessions store it, and are valid while it is the same.
// The error is ErrNoSecret.
func (s *Service) Generation(ctx context.Context, person roster.PersonID) (int64, error) {
	account, err := s.store.Account(ctx, person)
	if err != nil {
		return 0, fmt.Errorf("read the account: %w", err)
	}
	return account.SecretGeneration, nil
}

// SessionGeneration is like Generation, but also checks the token's session in the store, bypassing the cache. A
// session that a new PIN has just ended gets ErrNoSession, never the new generation. Use it to issue a credential.
func (s *Service) SessionGeneration(ctx context.Context, person roster.PersonID, token string) (int64, error) {
	generation, err := s.Generation(ctx, person)
	if err != nil {
		return 0, err
	}
	s.cache.evict(sha256.Sum256([]byte(token)))
	_, err = s.Authenticate(ctx, token)
	return generation, err
}
