package identity

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"crypto/tls"
	"encoding/base64"
	"errors"
	"fmt"
	"math"
	"math/big"
	"net"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"
	"golang.org/x/time/rate"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/neterror"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Errors of an OpenID Connect sign-in, besides account.ErrProviderUnavailable.
var (
	// ErrNoOIDC means that no OpenID provider is configured.
	ErrNoOIDC = errors.New("no OpenID provider is configured")
	// ErrOIDCRefused means that the provider refused, or that its response is invalid or belongs to another browser.
	ErrOIDCRefused = errors.New("the OpenID Connect sign-in failed")
	// ErrUnknownAccount means that the user has signed in at the provider, but is not a person of this room.
	ErrUnknownAccount = errors.New("the account is not linked to a person in this room")
)

var errPlainHTTP = fmt.Errorf("%w: the provider's endpoints must use HTTPS", errBadResponse)

const (
	codeTTL            = 3 * time.Minute
	oidcRequestTimeout = 8 * time.Second
	maxSubjectBytes    = 255 // OpenID Connect Core 1.0, section 2
)

// signInCode is the code that carries a sign-in from the browser to the client. The user types it, rather than the
// client polling for the result, so that an attacker cannot obtain a session by sending the user a sign-in link.
type signInCode struct {
	digits  string
	expires time.Time
}

func (c signInCode) matches(typed string, now time.Time) bool {
	return now.Before(c.expires) && subtle.ConstantTimeCompare([]byte(c.digits), []byte(strings.ReplaceAll(typed, " ", ""))) == 1
}

// oidcClient runs the authorization code flow with PKCE against one provider.
type oidcClient struct {
	settings protocol.OIDCSettings
	http     *http.Client
	provider atomic.Pointer[oidc.Provider] // from the last successful discovery
	// failureLog limits the warnings, because an anonymous visitor can cause them.
	failureLog rate.Sometimes
}

func newOIDCClient(settings protocol.OIDCSettings) *oidcClient {
	dial := func(ctx context.Context, network, address string) (net.Conn, error) {
		host, _, _ := net.SplitHostPort(address)
		return (&tls.Dialer{Config: newTLSConfig(host, settings.Certificate)}).DialContext(ctx, network, address)
	}
	refusePlainHTTP := func(context.Context, string, string) (net.Conn, error) {
		return nil, errPlainHTTP
	}
	transport := &http.Transport{DialTLSContext: dial, DialContext: refusePlainHTTP, DisableKeepAlives: true}

	return &oidcClient{
		settings:   settings,
		http:       &http.Client{Transport: transport, Timeout: oidcRequestTimeout},
		failureLog: rate.Sometimes{Interval: time.Minute},
	}
}

// discover fetches the provider's metadata.
func (c *oidcClient) discover(ctx context.Context) (*oidc.Provider, error) {
	provider, err := oidc.NewProvider(oidc.ClientContext(ctx, c.http), c.settings.Issuer)
	if err != nil && !isNetworkError(err) {
		return nil, fmt.Errorf("%w: %w", errBadResponse, redactOIDCError(err))
	} else if err != nil {
		return nil, redactOIDCError(err)
	}
	c.provider.Store(provider)
	return provider, nil
}

// leadingHTTPStatus matches the start of go-oidc's error for a refused request. The body follows it.
var leadingHTTPStatus = regexp.MustCompile(`^[1-5]\d\d `)

// tokenErrorCodes are the errors of a token endpoint (RFC 6749, 5.2).
var tokenErrorCodes = []string{
	"invalid_request",
	"invalid_client",
	"invalid_grant",
	"unauthorized_client",
	"unsupported_grant_type",
	"invalid_scope",
}

// redactOIDCError removes the response from the error of a request. The libraries quote whole bodies, and both the issuer
// and the endpoints in its metadata can be the address of any service.
func redactOIDCError(err error) error {
	if mismatch, ok := errors.AsType[*oidc.IssuerMismatchError](err); ok && parseURL(mismatch.Discovered, "https", "http") != nil {
		return err // from a real provider, and the administrator must enter that issuer
	}

	if refusal, ok := errors.AsType[*oauth2.RetrieveError](err); ok {
		text := fmt.Sprintf("HTTP %d from the token endpoint", refusal.Response.StatusCode)
		if slices.Contains(tokenErrorCodes, refusal.ErrorCode) {
			text += ": " + refusal.ErrorCode
		}
		return neterror.WithText(err, text)
	}

	if status := leadingHTTPStatus.FindString(err.Error()); status != "" {
		return neterror.WithText(err, "HTTP "+strings.TrimSpace(status))
	}
	if errors.Is(err, errPlainHTTP) {
		return neterror.WithText(err, errPlainHTTP.Error())
	}

	return neterror.Redact(err)
}

func isNetworkError(err error) bool {
	_, is := errors.AsType[*url.Error](err)
	return is
}

// oidcFlow is the configuration of one request of a sign-in.
type oidcFlow struct {
	*oidcClient
	provider *oidc.Provider
	oauth    oauth2.Config
}

func (s *Service) newOIDCFlow(ctx context.Context) (f oidcFlow, err error) {
	s.mu.Lock()
	f.oidcClient = s.oidc
	s.mu.Unlock()

	if f.oidcClient == nil {
		return f, ErrNoOIDC
	}

	f.provider = f.oidcClient.provider.Load()
	if f.provider == nil {
		if f.provider, err = f.discover(ctx); err != nil {
			return f, fmt.Errorf("%w: %w", account.ErrProviderUnavailable, err)
		}
	}

	f.oauth = oauth2.Config{
		ClientID:     f.settings.ClientID,
		ClientSecret: f.settings.ClientSecret,
		Endpoint:     f.provider.Endpoint(),
		RedirectURL:  f.settings.RoomURL + protocol.OIDCCallbackPath,
		Scopes:       []string{oidc.ScopeOpenID, "email"},
	}
	if f.settings.OfflineAccess {
		f.oauth.Scopes = append(f.oauth.Scopes, oidc.ScopeOfflineAccess)
	}

	return f, nil
}

// derive returns the state, the nonce or the PKCE verifier of a sign-in. They all follow from one secret in a cookie, so
// the server stores nothing for an anonymous visitor.
func derive(browserSecret, purpose string) string {
	sum := sha256.Sum256([]byte(purpose + " " + browserSecret))
	return base64.RawURLEncoding.EncodeToString(sum[:])
}

// BeginOIDC returns the provider's sign-in page, and a secret that the browser must keep for FinishOIDC. The provider is
// asked to authenticate the user again, because the browser may be on a shared device. The errors are ErrNoOIDC and
// account.ErrProviderUnavailable.
func (s *Service) BeginOIDC(ctx context.Context) (page, browserSecret string, err error) {
	f, err := s.newOIDCFlow(ctx)
	if err != nil {
		return "", "", err
	}

	secret := rand.Text()
	prompt := "login"
	if f.settings.OfflineAccess {
		prompt += " consent" // OpenID Connect Core 1.0, section 11
	}

	return f.oauth.AuthCodeURL(
		derive(secret, "state"),
		oidc.Nonce(derive(secret, "nonce")),
		oauth2.S256ChallengeOption(derive(secret, "pkce")),
		oauth2.SetAuthURLParam("prompt", prompt),
	), secret, nil
}

// FinishOIDC verifies the provider's response, which is the query of the callback. It returns the person and a code
// that Verify accepts for three minutes, until ForgetCode. The errors are ErrNoOIDC, ErrOIDCRefused, ErrUnknownAccount
// and account.ErrProviderUnavailable.
func (s *Service) FinishOIDC(ctx context.Context, browserSecret string, response url.Values) (_ roster.Person, code string, err error) {
	f, err := s.newOIDCFlow(ctx)
	if err != nil {
		return roster.Person{}, "", err
	}
	if browserSecret == "" || response.Get("state") != derive(browserSecret, "state") || response.Get("code") == "" {
		return roster.Person{}, "", ErrOIDCRefused
	}

	var subject, mail string
	token, err := f.oauth.Exchange(
		oidc.ClientContext(ctx, f.http),
		response.Get("code"),
		oauth2.VerifierOption(derive(browserSecret, "pkce")),
	)
	if err != nil {
		err = redactOIDCError(err)
	} else {
		subject, mail, err = f.identify(oidc.ClientContext(ctx, f.http), token, browserSecret)
	}

	if isNetworkError(err) {
		return roster.Person{}, "", fmt.Errorf("%w: %w", account.ErrProviderUnavailable, err)
	} else if err != nil {
		f.failureLog.Do(func() {
			s.config.Log.Warn("an OpenID Connect sign-in failed; if all do, check the client secret and the clock",
				"err", fmt.Sprintf("%.*s", maxDetailRunes, err),
			)
		})
		return roster.Person{}, "", fmt.Errorf("%w: %w", ErrOIDCRefused, err)
	}

	n, err := rand.Int(rand.Reader, big.NewInt(int64(math.Pow10(protocol.IdentityCodeDigits))))
	if err != nil {
		return roster.Person{}, "", err
	}

	s.changeMu.Lock()
	defer s.changeMu.Unlock()

	if s.currentSettings().OIDC != f.settings {
		return roster.Person{}, "", ErrOIDCRefused
	}

	person, err := s.personOfSubject(ctx, subject, mail)
	if err != nil {
		return roster.Person{}, "", err
	}

	now := s.config.Now()
	err = s.saveGrant(ctx, person, grant{
		Client:       f.name(),
		RefreshToken: token.RefreshToken,
		ConfirmedAt:  now,
		triedAt:      now,
	})
	if err != nil {
		return roster.Person{}, "", err
	}

	code = fmt.Sprintf("%0*d", protocol.IdentityCodeDigits, n)
	s.mu.Lock()
	defer s.mu.Unlock()

	s.codes[person] = signInCode{code, s.config.Now().Add(codeTTL)}
	return s.config.Roster.State().People[person], code, nil
}

// ForgetCode invalidates a person's code. Call it once the code has started a session.
func (s *Service) ForgetCode(person roster.PersonID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.codes, person)
}

// identify verifies the ID token. It returns the issuer and subject, and the e-mail address if it can be trusted.
func (f oidcFlow) identify(ctx context.Context, token *oauth2.Token, browserSecret string) (subject, mail string, err error) {
	raw, _ := token.Extra("id_token").(string)
	id, err := f.provider.Verifier(&oidc.Config{ClientID: f.settings.ClientID}).Verify(ctx, raw)
	if err != nil && strings.HasPrefix(err.Error(), "failed to verify signature") { // it may quote the response for the keys
		return "", "", neterror.WithText(err, "the ID token's signature is wrong, or the provider's keys cannot be read")
	} else if err != nil {
		return "", "", err
	}

	if id.Nonce != derive(browserSecret, "nonce") || id.Subject == "" || len(id.Subject) > maxSubjectBytes {
		return "", "", errors.New("the ID token has a wrong nonce or subject")
	}

	var claims struct {
		Email         string `json:"email"`
		EmailVerified any    `json:"email_verified"` // some providers send a string
	}
	if err := id.Claims(&claims); err != nil {
		return "", "", err
	}

	if claims.Email == "" && f.provider.UserInfoEndpoint() != "" { // an ID token may hold only the subject
		info, err := f.provider.UserInfo(ctx, oauth2.StaticTokenSource(token))
		if err != nil {
			return "", "", fmt.Errorf("user info: %w", redactOIDCError(err))
		}
		if info.Subject == id.Subject {
			claims.Email = info.Email
			claims.EmailVerified = info.EmailVerified
		}
	}

	if f.settings.TrustEmail || fmt.Sprint(claims.EmailVerified) == "true" {
		mail = claims.Email
	}

	return id.Issuer + " " + id.Subject, mail, nil
}

// personOfSubject returns the person who is linked to a subject. At the first sign-in, it links the only person with the
// e-mail address. Later sign-ins use only the subject, so a reassigned address gives no access to the account.
func (s *Service) personOfSubject(ctx context.Context, subject, mail string) (roster.PersonID, error) {
	people := s.config.Roster.State().People
	links := s.copyLinks()
	for person, l := range links {
		if l.Subject == subject && people[person].ID != "" {
			return person, nil
		}
	}

	contacts, err := s.config.Contacts.Contacts(ctx)
	if err != nil {
		return "", err
	}

	var matches []roster.PersonID
	for person, c := range contacts {
		// Equal lengths keep out the Unicode letters that fold to ASCII ones, such as the Kelvin sign.
		if mail != "" && len(c.Mail) == len(mail) && strings.EqualFold(c.Mail, mail) && people[person].ID != "" {
			matches = append(matches, person)
		}
	}

	if len(matches) != 1 || links[matches[0]].Subject != "" {
		return "", ErrUnknownAccount
	}

	person := matches[0]
	l := links[matches[0]]
	if err := s.checkLinkable(ctx, person); err != nil {
		return "", fmt.Errorf("%w: %w", ErrUnknownAccount, err)
	}

	l.Subject = subject
	if l.Login == "" {
		l.Login = mail
	}

	return person, s.storeNewLink(ctx, person, l, "")
}
