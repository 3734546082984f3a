package identity

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"slices"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// OpenID Connect does not tell a client that an account was disabled. The room finds out by using the refresh token of the
// person's last sign-in (SPEC [G26]). A refusal can also mean that the token has expired, so it ends sessions but locks nobody.

const grantRefreshInterval = 5 * time.Minute

// These limit how long sessions last after the provider last confirmed the account.
const (
	lifetimeWithoutToken = 12 * time.Hour
	lifetimeInSitting    = 24 * time.Hour     // at least, so that an expired token interrupts no meeting
	lifetimeWithToken    = 7 * 24 * time.Hour // some providers answer a refused refresh with a server error
)

// grant is a person's last sign-in at the OpenID provider.
type grant struct {
	Client       string    `json:"client"` // the issuer and client ID to which RefreshToken may be sent
	RefreshToken string    `json:"refresh_token,omitempty"`
	ConfirmedAt  time.Time `json:"confirmed_at"`
	Refused      bool      `json:"refused,omitempty"`

	triedAt time.Time
}

func (c *oidcClient) name() string { return c.settings.Issuer + " " + c.settings.ClientID }

// checkGrants refreshes the grants that are due until ctx ends, and ends the sessions that the provider no longer confirms.
// Call it only while the provider is reachable, so that those people can sign in again.
func (s *Service) checkGrants(ctx context.Context) {
	if !s.grantCheckMu.TryLock() { // a provider may revoke a token that is used twice
		return
	}
	defer s.grantCheckMu.Unlock()

	f, err := s.newOIDCFlow(ctx)
	s.mu.Lock()
	grants := maps.Clone(s.grants)
	s.mu.Unlock()

	for person, g := range grants {
		if err == nil && ctx.Err() == nil {
			err = s.checkGrant(context.WithoutCancel(ctx), f, person, g) // cancelling could lose a new token
		}
	}

	if err != nil && !isNetworkError(err) && !errors.Is(err, ErrNoOIDC) {
		s.config.Log.Error("cannot check the sessions of OpenID accounts", "err", err)
	}
}

func (s *Service) checkGrant(ctx context.Context, f oidcFlow, person roster.PersonID, old grant) error {
	now := s.config.Now()
	g := old
	if now.Sub(g.triedAt).Abs() < grantRefreshInterval && !g.Refused {
		return nil
	}

	sessions, err := s.config.Accounts.Sessions(ctx, person)
	if err != nil {
		return err
	}

	sessions = slices.DeleteFunc(sessions, func(o account.Session) bool {
		return !o.IsExternal() || o.PendingWipe != "" || s.config.Accounts.IsExpired(o)
	})
	g.triedAt = now

	if g.Client != f.name() {
		g.RefreshToken = ""
	}

	if len(sessions) > 0 && g.RefreshToken != "" {
		switch token, err := f.refresh(ctx, g.RefreshToken); {
		case err == nil:
			g.RefreshToken = token
			g.ConfirmedAt = now
		case isNetworkError(err):
			return err
		case isGrantRefused(err):
			g.RefreshToken = ""
			g.Refused = true
		}
	}

	s.changeMu.Lock()
	defer s.changeMu.Unlock()

	if s.grantOf(person) != old { // the person has signed in again
		return nil
	}
	if len(sessions) > 0 && !s.hasLapsed(person, g) {
		return s.saveGrant(ctx, person, g)
	}

	for _, session := range sessions {
		if err := s.endSession(ctx, session); err != nil {
			return err
		}
	}

	return s.saveGrant(ctx, person, grant{})
}

func (s *Service) hasLapsed(person roster.PersonID, g grant) bool {
	var lifetime time.Duration
	switch {
	case g.RefreshToken != "":
		lifetime = lifetimeWithToken
	case s.config.IsInSitting(string(person)):
		lifetime = lifetimeInSitting
	case g.Refused:
		return true
	default:
		lifetime = lifetimeWithoutToken
	}

	return s.config.EarliestFor(g.ConfirmedAt).Sub(g.ConfirmedAt) >= lifetime
}

func (s *Service) endSession(ctx context.Context, session account.Session) error {
	if _, err := s.config.Accounts.EndSession(ctx, session.Person, session.ID); errors.Is(err, account.ErrNoSession) {
		return nil
	} else if err != nil {
		return unlessGuest(err)
	}

	return s.config.AuditLog.RecordSignIn(ctx, protocol.SignInRecord{
		What:   protocol.SignedOut,
		Person: string(session.Person),
		Name:   s.config.Roster.State().People[session.Person].Name,
		Device: session.Device,
		By:     "OpenID Connect",
	}, "")
}

// refresh returns the refresh token to use next time. It tries both ways to send the client's secret itself, because
// package oauth2 would return only the error of the second, which hides a refusal.
func (f oidcFlow) refresh(ctx context.Context, refreshToken string) (next string, err error) {
	for _, style := range []oauth2.AuthStyle{oauth2.AuthStyleInHeader, oauth2.AuthStyleInParams} {
		f.oauth.Endpoint.AuthStyle = style
		token, failure := f.oauth.TokenSource(oidc.ClientContext(ctx, f.http), &oauth2.Token{RefreshToken: refreshToken}).Token()
		switch {
		case failure == nil:
			return token.RefreshToken, nil
		case isNetworkError(failure) || isServerError(failure): // the other way may get a refusal that means nothing
			return "", failure
		case !isGrantRefused(err):
			err = failure
		}
	}

	return "", err
}

func isServerError(err error) bool {
	refusal, ok := errors.AsType[*oauth2.RetrieveError](err)
	return ok && refusal.Response.StatusCode >= http.StatusTooManyRequests
}

// isGrantRefused reports whether the provider refused the token, and not the client. RFC 6749, 5.2 calls that
// invalid_grant, but providers also send invalid_request or no code.
func isGrantRefused(err error) bool {
	refusal, ok := errors.AsType[*oauth2.RetrieveError](err)
	if !ok {
		return false
	}
	if refusal.ErrorCode == "invalid_grant" {
		return true
	}

	return refusal.Response.StatusCode == http.StatusBadRequest && (refusal.ErrorCode == "" || refusal.ErrorCode == "invalid_request")
}

func (s *Service) grantOf(person roster.PersonID) grant {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.grants[person]
}

// saveGrant stores a person's grant, or deletes it if it is zero. The caller holds changeMu.
func (s *Service) saveGrant(ctx context.Context, person roster.PersonID, g grant) error {
	old := s.grantOf(person)
	s.mu.Lock()
	s.grants[person] = g

	if g == (grant{}) { // also if the disk is full: the old token may be used up
		delete(s.grants, person)
	}
	s.mu.Unlock()
	old.triedAt = g.triedAt

	key := grantPrefix.Key(string(person))
	switch g {
	case grant{}:
		return key.Delete(ctx, s.config.KV)
	case old:
		return nil
	}

	return key.Put(ctx, s.config.KV, g, kvstore.Metadata{At: s.config.Now()})
}
