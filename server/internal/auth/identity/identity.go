// Package identity connects a room to the office's identity provider: an LDAP or Active Directory server, an OpenID
// provider, or both. Service implements account.IdentityProvider. It also imports people and units from the directory,
// and locks the people who are disabled there.
//
// The provider is contacted only to sign in and by a background check, so an outage affects no existing session. The
// settings, the refresh tokens and the links between people and accounts are in the key-value store.
package identity

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Names in the key-value store. A person's ID follows each prefix.
const (
	settingsKey kvstore.Key[protocol.IdentitySettings] = kvstore.SecretKeyPrefix + "identity"
	linkPrefix  kvstore.Prefix[link]                   = "identity/link/"
	grantPrefix kvstore.Prefix[grant]                  = GrantKeyPrefix
)

// GrantKeyPrefix starts the names of the people's refresh tokens in the key-value store. They change every few minutes.
const GrantKeyPrefix = kvstore.SecretKeyPrefix + "grant/"

// Roster is the room's roster. engine.RosterActor implements it.
type Roster interface {
	State() roster.State
	Do(ctx context.Context, by roster.Actor, c roster.Command) error
}

// ContactStore holds people's contact details. sendqueue.Store implements it.
type ContactStore interface {
	Contacts(ctx context.Context) (map[roster.PersonID]roster.Contact, error)
	SetContact(ctx context.Context, person roster.PersonID, c roster.Contact) error
}

// Cluster is the part of api.Directory that this package uses.
type Cluster interface {
	Claim(ctx context.Context, person roster.PersonID) (bool, error)
}

// Config holds a Service's dependencies.
type Config struct {
	Roster   Roster
	Accounts *account.Service
	Contacts ContactStore
	KV       kvstore.Store
	Cluster  Cluster // nil on a single server
	AuditLog *audit.Log
	Now      func() time.Time
	// EarliestFor is roomclock.Clock.EarliestFor, and IsInSitting engine.Catalog.IsInSitting.
	EarliestFor func(recorded time.Time) time.Time
	IsInSitting func(person string) bool
	Log         *slog.Logger
}

// link connects a person to their accounts at the provider.
type link struct {
	Account string `json:"account,omitempty"` // ID in the directory
	Login   string `json:"login,omitempty"`   // for display
	Subject string `json:"subject,omitempty"` // issuer and subject at the OpenID provider
	// Locked is true if the person was locked because the account is disabled. Only such a lock is lifted automatically.
	Locked bool `json:"locked,omitempty"`
}

// Service signs people in through the identity provider, and keeps the roster in line with the directory. It is safe
// for concurrent use.
type Service struct {
	config        Config
	openDirectory func(protocol.LDAPSettings) directory // replaced in tests

	changeMu     sync.Mutex // serializes changes of the settings, the links and the roster; never held during network I/O
	grantCheckMu sync.Mutex // held by checkGrants

	mu        sync.Mutex
	settings  protocol.IdentitySettings
	links     map[roster.PersonID]link
	grants    map[roster.PersonID]grant
	directory directory   // nil without LDAP
	oidc      *oidcClient // nil without OpenID Connect
	entries   []entry     // from the last successful search
	codes     map[roster.PersonID]signInCode
	ldapCheck protocol.IdentityCheck
	oidcCheck protocol.IdentityCheck
	onLocked  func(roster.PersonID)

	checksStarted, lastCheckApplied int // so that a slow check cannot undo a later one
}

// Open loads the settings and the links, and registers the Service with c.Accounts. It contacts no provider.
func Open(ctx context.Context, c Config) (*Service, error) {
	s := &Service{
		config:        c,
		openDirectory: newLDAPDirectory,
		links:         map[roster.PersonID]link{},
		grants:        map[roster.PersonID]grant{},
		onLocked:      func(roster.PersonID) {},
	}

	links, err := linkPrefix.All(ctx, c.KV)
	if err != nil {
		return nil, fmt.Errorf("load the links to the identity provider: %w", err)
	}

	for person, l := range links {
		s.links[roster.PersonID(person)] = l
	}

	grants, err := grantPrefix.All(ctx, c.KV)
	if err != nil {
		return nil, fmt.Errorf("load the OpenID provider's tokens: %w", err)
	}

	for person, g := range grants {
		s.grants[roster.PersonID(person)] = g
	}

	settings, _, err := settingsKey.Get(ctx, c.KV)
	if err != nil {
		return nil, fmt.Errorf("load the identity provider's settings: %w", err)
	}

	s.useSettings(settings)
	c.Accounts.SetIdentityProvider(s)
	return s, nil
}

// OnLocked sets the function that is called after the Service has locked a person.
func (s *Service) OnLocked(f func(roster.PersonID)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.onLocked = f
}

func (s *Service) useSettings(settings protocol.IdentitySettings) {
	s.mu.Lock()
	defer s.mu.Unlock()

	s.settings = settings
	s.directory = nil
	s.oidc = nil
	s.entries = nil
	s.codes = map[roster.PersonID]signInCode{}
	s.ldapCheck = protocol.IdentityCheck{}
	s.oidcCheck = protocol.IdentityCheck{}
	s.lastCheckApplied = s.checksStarted

	if settings.LDAP.URL != "" {
		s.directory = s.openDirectory(settings.LDAP)
	}
	if settings.OIDC.Issuer != "" {
		s.oidc = newOIDCClient(settings.OIDC)
	}
}

// SaveSettings stores and applies new settings. Links and locks are kept. An invalid setting gives a *roster.Refusal
// that names it.
func (s *Service) SaveSettings(ctx context.Context, in protocol.IdentitySettings, by roster.PersonID) error {
	s.changeMu.Lock()
	defer s.changeMu.Unlock()

	in, err := normalizeSettings(in, s.currentSettings())
	if err != nil {
		return err
	}

	detail := fmt.Sprintf("ldap=%s base=%s group=%s oidc=%s", in.LDAP.URL, in.LDAP.BaseDN, in.LDAP.Group, in.OIDC.Issuer)
	err = s.config.AuditLog.Record(ctx, audit.Entry{
		Action:  protocol.AuditSettingChanged,
		Account: string(by),
		Object:  "/v1/identity-provider",
		Detail:  detail,
	})
	if err != nil {
		return err
	}
	if err := settingsKey.Put(ctx, s.config.KV, in, kvstore.Metadata{At: s.config.Now()}); err != nil {
		return err
	}

	s.useSettings(in)
	return nil
}

func (s *Service) currentSettings() protocol.IdentitySettings {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.settings
}

func (s *Service) linkOf(person roster.PersonID) link {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.links[person]
}

// saveLink stores a person's link, or deletes it if it is zero. The caller holds changeMu.
func (s *Service) saveLink(ctx context.Context, person roster.PersonID, l link) (err error) {
	key := linkPrefix.Key(string(person))
	if l == (link{}) {
		err = key.Delete(ctx, s.config.KV)
	} else {
		err = key.Put(ctx, s.config.KV, l, kvstore.Metadata{At: s.config.Now()})
	}

	if err != nil {
		return err
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	s.links[person] = l
	if l == (link{}) {
		delete(s.links, person)
	}

	return nil
}

// Method returns how people sign in through the provider. It is zero if there is none.
func (s *Service) Method() protocol.IdentityMethod {
	switch settings := s.currentSettings(); {
	case settings.OIDC.Issuer != "":
		return protocol.IdentityMethod{Kind: protocol.IdentityOIDC, URL: settings.OIDC.RoomURL + protocol.OIDCStartPath}
	case settings.LDAP.URL != "":
		return protocol.IdentityMethod{Kind: protocol.IdentityLDAP}
	}
	return protocol.IdentityMethod{}
}

// CanVerify reports whether a person is linked to the provider, and the last check found the provider working.
func (s *Service) CanVerify(person roster.PersonID) bool {
	s.mu.Lock()
	defer s.mu.Unlock()

	l := s.links[person]
	if s.oidc == nil {
		isDirectoryUsable := s.ldapCheck.Problem == "" || s.ldapCheck.Problem == protocol.IdentityNotLocked
		return s.directory != nil && l.Account != "" && isDirectoryUsable
	}

	// A person from the directory gets a subject at the first sign-in. The subject of a former issuer is useless.
	isLinked := strings.HasPrefix(l.Subject, s.settings.OIDC.Issuer+" ") || (l.Subject == "" && l.Account != "")
	return isLinked && s.oidcCheck.Problem == ""
}

// Verify implements account.IdentityProvider. With OpenID Connect it accepts only the code from FinishOIDC, because a
// directory password would bypass the provider's second factor.
func (s *Service) Verify(ctx context.Context, person roster.PersonID, secret string) error {
	s.mu.Lock()
	dir := s.directory
	id := s.links[person].Account
	usesOIDC := s.oidc != nil
	code := s.codes[person]
	s.mu.Unlock()

	switch {
	case usesOIDC && code.matches(secret, s.config.Now()):
		return nil
	// An LDAP server treats an empty password as an anonymous bind, which succeeds (RFC 4513, 5.1.2).
	case usesOIDC, dir == nil, id == "", secret == "", len(secret) > protocol.MaxPINBytes:
		return account.ErrInvalidCredentials
	}

	err := dir.checkPassword(ctx, id, secret, s.config.Now())
	if err == nil || errors.Is(err, account.ErrInvalidCredentials) || errors.Is(err, account.ErrExternalPasswordExpired) {
		return err
	}

	return fmt.Errorf("%w: %w", account.ErrProviderUnavailable, err) // the next check reports the cause
}
