// Package apikey manages service accounts and their API keys, with which other systems call the server. Service is the
// main type.
//
// Only the SHA-256 of a key is stored. A key has 130 random bits, so it needs neither a slow hash nor a limit on
// guesses. The accounts are in the key-value store, and so in every backup.
package apikey

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

const storagePrefix kvstore.Prefix[storedAccount] = "api/account/"

const (
	keyIDLength = 8

	lastUsedSaveInterval = time.Hour

	// The rate limit of one account keeps a faulty program from slowing down a meeting.
	requestsPerSecond = 20
	requestBurst      = 200
)

// Errors of Service.Authenticate.
var (
	ErrUnknownKey  = errors.New("unknown API key")
	ErrRevokedKey  = errors.New("revoked API key")
	ErrRateLimited = errors.New("too many API requests")
)

// Caller is the service account that a key belongs to.
type Caller struct {
	AccountID, Name, KeyID string
	Owner                  roster.PersonID
	Scopes                 []protocol.Scope
}

// storedAccount is an account's entry in the key-value store. Its slices and maps are replaced, never modified.
type storedAccount struct {
	protocol.ServiceAccount
	HashByKeyID map[string][]byte `json:"hash_by_key_id,omitempty"`
}

// Service holds a room's service accounts. Changes are durable when a method returns. Invalid changes fail with a
// *roster.Refusal. It is safe for concurrent use.
type Service struct {
	kv  kvstore.Store
	now func() time.Time

	mu               sync.Mutex
	accountByID      map[string]storedAccount
	limiterByAccount map[string]*rate.Limiter
}

// Open loads the service accounts.
func Open(ctx context.Context, kv kvstore.Store, now func() time.Time) (*Service, error) {
	accounts, err := storagePrefix.All(ctx, kv)
	if err != nil {
		return nil, fmt.Errorf("load service accounts: %w", err)
	}
	return &Service{kv: kv, now: now, accountByID: accounts, limiterByAccount: map[string]*rate.Limiter{}}, nil
}

// Accounts returns all accounts, sorted by name. The caller must not modify them.
func (s *Service) Accounts() []protocol.ServiceAccount {
	s.mu.Lock()
	defer s.mu.Unlock()

	out := []protocol.ServiceAccount{}
	for _, a := range s.accountByID {
		out = append(out, a.ServiceAccount)
	}

	slices.SortFunc(out, func(a, b protocol.ServiceAccount) int {
		return cmp.Or(cmp.Compare(text.FoldedForm(a.Name), text.FoldedForm(b.Name)), cmp.Compare(a.ID, b.ID))
	})
	return out
}

// Save creates an account without keys, or changes the settings and the owner of an existing one.
func (s *Service) Save(ctx context.Context, id string, settings protocol.ServiceAccountSettings, owner roster.PersonID) error {
	name, nameOK := text.CleanLine(settings.Name, 1, roster.MaxName)
	scopes := slices.DeleteFunc(protocol.Scopes(), func(scope protocol.Scope) bool { return !slices.Contains(settings.Scopes, scope) })
	s.mu.Lock()
	defer s.mu.Unlock()

	a, exists := s.accountByID[id]
	switch {
	case !text.ValidID(id):
		return &roster.Refusal{Code: protocol.CodeInvalid, What: "account"}
	case !nameOK:
		return &roster.Refusal{Code: protocol.CodeInvalid, What: "name"}
	case len(scopes) == 0 || len(scopes) != len(settings.Scopes):
		return &roster.Refusal{Code: protocol.CodeInvalid, What: "scopes"}
	case !exists && len(s.accountByID) >= protocol.MaxServiceAccounts:
		return &roster.Refusal{Code: protocol.CodeTooMany, What: "accounts"}
	}

	a.ID = id
	a.Name = name
	a.Scopes = scopes
	a.Owner = string(owner)

	return s.store(ctx, a)
}

// Delete removes an account and its keys. A missing account is not an error.
func (s *Service) Delete(ctx context.Context, id string) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	if _, exists := s.accountByID[id]; !exists {
		return nil
	}
	if err := storagePrefix.Key(id).Delete(context.WithoutCancel(ctx), s.kv); err != nil {
		return err
	}

	delete(s.accountByID, id)
	delete(s.limiterByAccount, id)
	return nil
}

// IssueKey adds a key to an account. It returns the key's ID and its text, which cannot be retrieved later.
func (s *Service) IssueKey(ctx context.Context, accountID string) (keyID, key string, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()

	a, exists := s.accountByID[accountID]
	if !exists {
		return "", "", &roster.Refusal{Code: protocol.CodeNotFound, What: "account"}
	}

	keyID = strings.ToLower(rand.Text()[:keyIDLength])
	key = protocol.APIKeyPrefix + keyID + "_" + rand.Text()
	hash := sha256.Sum256([]byte(key))
	hashes := map[string][]byte{keyID: hash[:]}
	maps.Copy(hashes, a.HashByKeyID)
	a.HashByKeyID = hashes

	a.Keys = append(slices.Clone(a.Keys), protocol.APIKey{ID: keyID, Created: s.timestamp()})
	if len(a.Keys) > protocol.MaxAPIKeys {
		i := slices.IndexFunc(a.Keys, func(k protocol.APIKey) bool { return !k.Revoked.IsZero() })
		if i < 0 {
			return "", "", &roster.Refusal{Code: protocol.CodeTooMany, What: "keys"}
		}
		delete(hashes, a.Keys[i].ID)
		a.Keys = slices.Delete(a.Keys, i, i+1)
	}

	return keyID, key, s.store(ctx, a)
}

// RevokeKey makes a key invalid for all later requests. It is idempotent.
func (s *Service) RevokeKey(ctx context.Context, accountID, keyID string) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	a, key := s.accountByID[accountID].withEditableKey(keyID)
	if key == nil {
		return &roster.Refusal{Code: protocol.CodeNotFound, What: "key"}
	}
	if key.Revoked.IsZero() {
		key.Revoked = s.timestamp()
	}

	return s.store(ctx, a)
}

// RevokeAll revokes every key in a store that no Service is using. The accounts and their scopes stay.
func RevokeAll(ctx context.Context, kv kvstore.Store, now func() time.Time) error {
	s, err := Open(ctx, kv, now)
	if err != nil {
		return err
	}

	for _, a := range s.Accounts() {
		for _, key := range a.Keys {
			if err := s.RevokeKey(ctx, a.ID, key.ID); err != nil {
				return fmt.Errorf("revoke API keys: %w", err)
			}
		}
	}

	return nil
}

// Authenticate returns the account of a key, and records that the key was used. With ErrRevokedKey and ErrRateLimited
// it also returns the account, so that the refusal can be logged.
func (s *Service) Authenticate(ctx context.Context, keyText string) (Caller, error) {
	keyID, _, _ := strings.Cut(strings.TrimPrefix(keyText, protocol.APIKeyPrefix), "_")
	hash := sha256.Sum256([]byte(keyText))
	s.mu.Lock()
	defer s.mu.Unlock()

	for _, a := range s.accountByID {
		if subtle.ConstantTimeCompare(a.HashByKeyID[keyID], hash[:]) == 1 {
			return Caller{
				AccountID: a.ID,
				Name:      a.Name,
				KeyID:     keyID,
				Owner:     roster.PersonID(a.Owner),
				Scopes:    a.Scopes,
			}, s.useKey(ctx, a, keyID)
		}
	}

	return Caller{}, ErrUnknownKey
}

// useKey checks that a key may be used now, and updates the time of its last use. The caller must hold s.mu.
func (s *Service) useKey(ctx context.Context, a storedAccount, keyID string) error {
	a, key := a.withEditableKey(keyID)
	if key == nil || !key.Revoked.IsZero() {
		return ErrRevokedKey
	}
	if s.limiterByAccount[a.ID] == nil {
		s.limiterByAccount[a.ID] = rate.NewLimiter(requestsPerSecond, requestBurst)
	}
	if !s.limiterByAccount[a.ID].AllowN(s.now(), 1) {
		return ErrRateLimited
	}

	previous := key.LastUsed
	key.LastUsed = s.timestamp()
	s.accountByID[a.ID] = a

	if !previous.Truncate(lastUsedSaveInterval).Equal(key.LastUsed.Truncate(lastUsedSaveInterval)) {
		if err := s.store(ctx, a); err != nil {
			slog.Warn("cannot save when an API key was last used", "err", err)
		}
	}

	return nil
}

// withEditableKey returns a copy of the account and a pointer to one of the copy's keys, or nil if there is no such key.
func (a storedAccount) withEditableKey(id string) (storedAccount, *protocol.APIKey) {
	i := slices.IndexFunc(a.Keys, func(k protocol.APIKey) bool { return k.ID == id })
	if i < 0 {
		return a, nil
	}
	a.Keys = slices.Clone(a.Keys)
	return a, &a.Keys[i]
}

// store saves an account. It ignores cancellation, so that the store and the memory cannot differ because a client
// disconnected. The caller must hold s.mu.
func (s *Service) store(ctx context.Context, a storedAccount) error {
	err := storagePrefix.Key(a.ID).Put(context.WithoutCancel(ctx), s.kv, a, kvstore.Metadata{By: a.Owner, At: s.now()})
	if err != nil {
		return err
	}

	s.accountByID[a.ID] = a
	return nil
}

func (s *Service) timestamp() time.Time { return s.now().UTC().Truncate(time.Second) }
