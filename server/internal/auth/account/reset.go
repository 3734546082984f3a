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
	// pinResetNoticeTTL is the period in which every sign-in tells the user about a PIN reset. After this period the
	// user is told one last time. A sign-in does not clear the notice, because the secretary who reset the PIN could
	// sign in to hide it.
	pinResetNoticeTTL   = 90 * 24 * time.Hour
	pinResetRetryWindow = time.Minute // a reset by the same person within it is a retry
	pinResetTimeout     = time.Minute
	maxPINResetNotices  = 10
)

type pinResetNotice struct {
	protocol.PINReset
	FinalNoticeShown bool `json:"final,omitempty"` // reported to a sign-in after pinResetNoticeTTL
}

// addPINResetNotice records a reset. A full list keeps its oldest entries, so that more resets cannot hide the first
// one.
func (st *accountState) addPINResetNotice(r protocol.PINReset) {
	if n := len(st.Resets); n > 0 && st.Resets[n-1].By == r.By && r.At.Sub(st.Resets[n-1].At).Abs() < pinResetRetryWindow {
		return
	}
	st.Resets = append(st.Resets[:min(len(st.Resets), maxPINResetNotices-1)], pinResetNotice{PINReset: r})
}

// expirePINResetNotices expires old PIN reset notices. It runs at each sign-in.
func (st *accountState) expirePINResetNotices(now time.Time) {
	st.Resets = slices.DeleteFunc(st.Resets, func(r pinResetNotice) bool { return r.FinalNoticeShown })
	for i, r := range st.Resets {
		st.Resets[i].FinalNoticeShown = now.Sub(r.At) >= pinResetNoticeTTL
	}
}

// ResetSecret sets a person's secret on behalf of a secretary, and records a notice for the person; see PINResets.
func (s *Service) ResetSecret(ctx context.Context, person roster.PersonID, pin string, by roster.Person) error {
	if err := ValidateSecret(pin); err != nil {
		return err
	}
	// Ignore cancellation, so that a reset does not stop between its writes.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), pinResetTimeout)
	defer cancel()
	notice := protocol.PINReset{At: s.now().UTC().Truncate(time.Millisecond), By: string(by.ID), Name: by.Name}
	record := func(st *accountState) error { st.addPINResetNotice(notice); return nil }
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

// SecretGeneration returns a number that changes whenever the person gets a new PIN. A credential other than a session
// stores this number, and is valid until the number changes. The error is ErrNoSecret.
func (s *Service) SecretGeneration(ctx context.Context, person roster.PersonID) (int64, error) {
	account, err := s.store.Account(ctx, person)
	if err != nil {
		return 0, fmt.Errorf("read the account: %w", err)
	}
	return account.SecretGeneration, nil
}

// SecretGenerationForSession is like SecretGeneration, but also checks the token's session in the store, bypassing the
// cache. If a PIN change has just ended the session, it returns ErrNoSession and not the new number. Use it to issue a
// credential.
func (s *Service) SecretGenerationForSession(ctx context.Context, person roster.PersonID, token string) (int64, error) {
	generation, err := s.SecretGeneration(ctx, person)
	if err != nil {
		return 0, err
	}
	s.cache.evict(sha256.Sum256([]byte(token)))
	_, err = s.Authenticate(ctx, token)
	return generation, err
}
