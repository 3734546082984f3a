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
	pinResetNoticeTTL            = 90 * 24 * time.Hour
	periodInWhichPINResetIsRetry = time.Minute // a reset by the same person within it is a retry
	pinResetTimeout              = time.Minute
	maxPINResetNotices           = 10
)

type pinResetNotice struct {
	protocol.PINReset
	FinalNoticeShown bool `json:"final_notice_shown,omitempty"` // reported to a sign-in after pinResetNoticeTTL
}

// addPINResetNotice records that the PIN was reset. When the list of notices is full, the oldest notices are kept, so
// that further resets cannot hide the first reset.
func (st *accountSignInState) addPINResetNotice(r protocol.PINReset) {
	n := len(st.Resets)
	if n > 0 && st.Resets[n-1].SecretaryID == r.SecretaryID && r.At.Sub(st.Resets[n-1].At).Abs() < periodInWhichPINResetIsRetry {
		return
	}
	st.Resets = append(st.Resets[:min(len(st.Resets), maxPINResetNotices-1)], pinResetNotice{PINReset: r})
}

// expirePINResetNotices expires old PIN reset notices. It runs at each sign-in.
func (st *accountSignInState) expirePINResetNotices(now time.Time) {
	st.Resets = slices.DeleteFunc(st.Resets, func(r pinResetNotice) bool { return r.FinalNoticeShown })
	for i, r := range st.Resets {
		st.Resets[i].FinalNoticeShown = now.Sub(r.At) >= pinResetNoticeTTL
	}
}

// ResetSecret sets a person's secret on behalf of a secretary, and records a notice for the person; see PINResets.
func (s *Service) ResetSecret(ctx context.Context, person roster.PersonID, pin string, by roster.Person) error {
	if err := s.RequireHomeRoom(ctx, person); err != nil {
		return err
	}

	if err := ValidateSecret(pin); err != nil {
		return err
	}

	// Ignore cancellation of the request. A reset needs several writes and must not stop halfway.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), pinResetTimeout)
	defer cancel()

	notice := protocol.PINReset{At: s.now().UTC().Truncate(time.Millisecond), SecretaryID: string(by.ID), Name: by.Name}
	record := func(st *accountSignInState) error {
		st.addPINResetNotice(notice)
		return nil
	}

	// Write the notice first, so that a crash cannot leave a PIN reset without a notice.
	err := s.updateState(ctx, person, record)
	hadNone := errors.Is(err, ErrNoPINOrPassword)
	if err != nil && !hadNone {
		return err
	}
	if err := s.SetSecret(ctx, person, pin); err != nil || !hadNone {
		return err
	}

	return s.updateState(ctx, person, record)
}

// PINResets returns the PIN resets to report to a person who has just signed in. It returns at most 10, oldest first.
// It returns ErrNoPINOrPassword if the person has no PIN or password.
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

// SecretGeneration returns a number that changes whenever the person gets a new PIN. Credentials other than sessions
// store this number when they are issued, and become invalid when it changes. The method returns ErrNoPINOrPassword if
// the person has no PIN or password.
func (s *Service) SecretGeneration(ctx context.Context, person roster.PersonID) (int64, error) {
	account, err := s.store.Account(ctx, person)
	if err != nil {
		return 0, fmt.Errorf("read the account: %w", err)
	}
	return account.SecretGeneration, nil
}

// SecretGenerationForSession is like SecretGeneration, but also checks that the token's session still exists in the
// store, bypassing the cache. If a PIN change has just ended the session, it returns ErrNoSession. Use this method when
// issuing a credential, so that an ended session cannot obtain a credential for the new PIN.
func (s *Service) SecretGenerationForSession(ctx context.Context, person roster.PersonID, token string) (int64, error) {
	generation, err := s.SecretGeneration(ctx, person)
	if err != nil {
		return 0, err
	}
	s.cache.evict(sha256.Sum256([]byte(token)))
	_, err = s.Authenticate(ctx, token)
	return generation, err
}
