package account

import (
	"context"
	"errors"
	"fmt"

	"phonghop/shared/domain/roster"
)

// Errors returned by an IdentityProvider. An attempt that fails with one of them does not count as a wrong guess.
var (
	// ErrProviderUnavailable means that the provider gave no verdict (protocol.CodeProviderUnavailable).
	ErrProviderUnavailable = errors.New("the identity provider is unavailable")
	// ErrExternalPasswordExpired means that the password is correct but must be changed at the provider first
	// (protocol.CodePasswordExpired).
	ErrExternalPasswordExpired = errors.New("the directory password has expired")
)

// IdentityProvider checks credentials that are managed outside this server, for example in Active Directory. The
// Service consults it only for a sign-in with protocol.SignInRequest.External, and applies the same rate limits as to
// a PIN. Existing sessions never depend on it.
type IdentityProvider interface {
	// Verify returns nil if secret, exactly as typed, proves that the user is person. Otherwise the error wraps
	// ErrInvalidCredentials, ErrProviderUnavailable or ErrExternalPasswordExpired. It must be safe for concurrent use.
	Verify(ctx context.Context, person roster.PersonID, secret string) error
}

// SetIdentityProvider enables external sign-ins. It must be called before the first sign-in.
func (s *Service) SetIdentityProvider(p IdentityProvider) { s.provider = p }

// EnsureAccount gives a person without a secret one that matches no PIN. The person can then have sessions and rate
// limits, but can sign in only through the IdentityProvider until a PIN is set.
func (s *Service) EnsureAccount(ctx context.Context, person roster.PersonID) error {
	if err := s.RequireHomeRoom(ctx, person); err != nil {
		return err
	}

	_, err := s.store.Secret(ctx, person)
	if errors.Is(err, ErrNoPINOrPassword) {
		_, err = s.store.SetSecret(ctx, person, s.hasher.dummyHash.String())
	}
	if err != nil {
		return fmt.Errorf("create an account: %w", err)
	}

	return nil
}

// verifyExternally is comparePIN for an external sign-in. It takes no hashing slot, so a provider that does not answer
// cannot delay sign-ins with a PIN.
func (s *Service) verifyExternally(ctx context.Context, attempt signInAttempt, budget guessLimitKind, secret string) (string, error) {
	stored, _, err := s.loadSecret(ctx, attempt.person)
	if err != nil {
		return "", err
	}
	if err := s.signInRateLimiter.countFailedGuess(attempt, budget, s.now()); err != nil {
		return "", err
	}
	if stored == "" || s.provider == nil {
		return "", ErrInvalidCredentials
	}

	err = s.askProvider(ctx, attempt.person, secret)
	if !errors.Is(err, ErrInvalidCredentials) {
		s.signInRateLimiter.undoFailedGuess(attempt, budget)
	}

	return stored, err
}

// askProvider lets only the home room's provider vouch for a person, because the session will be valid in all rooms.
func (s *Service) askProvider(ctx context.Context, person roster.PersonID, secret string) error {
	err := s.RequireHomeRoom(ctx, person)
	if IsOtherRoom(err) {
		return ErrInvalidCredentials
	}
	if err != nil {
		return err
	}
	return s.provider.Verify(ctx, person, secret)
}
