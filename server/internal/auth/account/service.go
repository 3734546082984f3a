package account

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"phonghop/server/internal/auth/secretkey"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Session lifetimes and limits.
const (
	OwnDeviceSessionTTL    = 30 * 24 * time.Hour
	SharedDeviceSessionTTL = 12 * time.Hour
	MaxSessionsPerPerson   = 20 // per person; beyond this the oldest is ended
	MaxDeviceNameRunes     = 80 // runes
)

const (
	tokenBytes     = 32
	sessionIDBytes = 16
	// maxSignInTries limits how often one sign-in is tried. A sign-in starts again if the person's secret was changed
	// while the entered PIN was being checked.
	maxSignInTries = 3
)

// Config configures a Service.
type Config struct {
	Store Store
	Now   func() time.Time // defaults to time.Now
	// EarliestFor returns the time against which the age of something is measured, so that nothing expires by a wrong
	// clock; see roomclock.Clock.EarliestFor. It defaults to Now.
	EarliestFor func(recorded time.Time) time.Time
	Rand        io.Reader     // defaults to crypto/rand.Reader
	Params      HashParams    // zero means the defaults
	SecretKey   secretkey.Key // encrypts TOTP secrets
}

// Service signs people in and manages their sessions. It is safe for concurrent use. It wraps store errors and returns
// context errors unchanged. In a cluster, the methods that change an account for somebody else return an
// *OtherRoomError outside the person's home room.
type Service struct {
	store             Store
	now               func() time.Time
	earliestFor       func(recorded time.Time) time.Time
	rand              io.Reader
	secretKey         secretkey.Key
	hasher            *hasher
	signInRateLimiter *signInRateLimiter
	alerts            guessingAlerts
	cache             *sessionCache
	provider          IdentityProvider // may be nil

	useRecordedAt sync.Map // from roster.PersonID to time.Time; see RecordUse

	mu        sync.RWMutex
	onRevoked []func(sessionID string)
}

// New returns a Service. It fails if the hash parameters are invalid or random bytes cannot be read.
func New(c Config) (*Service, error) {
	s := &Service{
		store:             c.Store,
		now:               c.Now,
		earliestFor:       c.EarliestFor,
		rand:              c.Rand,
		secretKey:         c.SecretKey,
		signInRateLimiter: newSignInRateLimiter(),
		cache:             newSessionCache(),
	}

	s.alerts.alertByPerson = map[roster.PersonID]guessingAlertTimes{}
	if s.now == nil {
		s.now = time.Now
	}
	if s.earliestFor == nil {
		s.earliestFor = func(time.Time) time.Time { return s.now() }
	}
	if s.rand == nil {
		s.rand = rand.Reader
	}

	var err error
	if s.hasher, err = newHasher(c.Params, s.rand); err != nil {
		return nil, fmt.Errorf("set up sign-in: %w", err)
	}

	return s, nil
}

// Now returns the time by which sessions, rate limits and all other state of accounts are measured. In a cluster it is
// not the room's time. Use it for every time that is stored with an account, or compared with such a time.
func (s *Service) Now() time.Time { return s.now() }

// OnRevoked registers f to be called with the ID of each session that ends early: by sign-out, revocation, the session
// limit or a change of the secret. The session is already invalid when f is called. f must not block. Normal expiry is
// not reported; see Session.ExpiresAt.
//
// A caller that tracks connections must check the token again after registering a connection, or it can miss a
// revocation in between.
func (s *Service) OnRevoked(f func(sessionID string)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.onRevoked = append(s.onRevoked, f)
}

// SetSecret sets a person's PIN (6 to 12 digits) or password (at least 8 characters, at most 128 bytes), without asking
// for the old one. It resets the account's limits on wrong guesses. It also ends the person's sessions, unless the new
// secret equals the old secret; repeating a call is therefore harmless. The errors are ErrInvalidPersonID and
// *WeakSecretError.
func (s *Service) SetSecret(ctx context.Context, person roster.PersonID, pin string) error {
	if !text.ValidID(string(person)) {
		return ErrInvalidPersonID
	}
	if err := s.RequireHomeRoom(ctx, person); err != nil {
		return err
	}

	secret, err := normaliseAndValidate(pin)
	if err != nil {
		return err
	}

	_, err = s.store.Account(ctx, person)
	isNew := errors.Is(err, ErrNoPINOrPassword)

	same, err := s.isCurrentSecret(ctx, person, secret)
	if err != nil {
		return err
	}
	if same {
		return s.resetState(ctx, person, isNew)
	}

	hashed, err := s.hasher.hashSecret(ctx, secret)
	if err != nil {
		return err
	}

	ended, err := s.store.SetSecret(ctx, person, hashed)
	if err != nil {
		return fmt.Errorf("set a PIN: %w", err)
	}

	s.evictSessionsAndNotifyRevoked(ended...)
	return s.resetState(ctx, person, isNew)
}

// resetState lifts the limits that earlier failures have put on an account, after its PIN was set. It also deletes
// the second factor, and the cache keys, so that what shared devices have kept becomes unreadable.
func (s *Service) resetState(ctx context.Context, person roster.PersonID, isNew bool) error {
	s.signInRateLimiter.clearBackoffs(person)
	return s.updateState(ctx, person, func(st *accountSignInState) error {
		st.refillBuckets()
		st.CacheKeys = nil
		st.TOTP = totpState{}
		st.ConsoleResetAt = time.Time{}
		st.SecretSetAt = s.timestamp()
		st.OwnSecret = false
		if isNew {
			st.CreatedAt = st.SecretSetAt
		}
		return nil
	})
}

// isCurrentSecret reports whether secret is the person's current PIN or password. It returns false if the stored hash
// is missing or corrupt.
func (s *Service) isCurrentSecret(ctx context.Context, person roster.PersonID, secret string) (bool, error) {
	stored, err := s.store.Secret(ctx, person)
	if errors.Is(err, ErrNoPINOrPassword) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("read a PIN: %w", err)
	}

	want, err := parseHash(stored)
	if err != nil {
		return false, nil // a corrupt hash is simply replaced
	}
	if err := s.hasher.acquireSlot(ctx); err != nil {
		return false, err
	}
	defer s.hasher.releaseSlot()

	return want.matches(secret), nil
}

// RemoveSecret deletes a person's secret, so that they cannot sign in, and ends their sessions. A missing secret is
// not an error.
func (s *Service) RemoveSecret(ctx context.Context, person roster.PersonID) error {
	if err := s.RequireHomeRoom(ctx, person); err != nil {
		return err
	}

	ended, err := s.store.RemoveSecret(ctx, person)
	if err != nil {
		return fmt.Errorf("remove a PIN: %w", err)
	}

	s.evictSessionsAndNotifyRevoked(ended...)
	return nil
}

// ChangeSecret replaces a person's secret if oldSecret is correct. It ends all of the person's sessions except the
// session identified by keepToken, which may be "". A wrong oldSecret counts towards the same rate limits as a wrong
// PIN in SignIn. The errors are ErrInvalidCredentials, *RateLimitError and *WeakSecretError.
func (s *Service) ChangeSecret(ctx context.Context, person roster.PersonID, oldSecret, pin, keepToken string) error {
	secret, err := normaliseAndValidate(pin)
	if err != nil {
		return err
	}

	stored, err := s.verifyPIN(
		ctx,
		signInAttempt{person: personIDOrEmptyIfInvalid(person), device: s.deviceOfSession(ctx, person, keepToken)},
		oldSecret,
		func(*accountSignInState) {},
	)
	if err != nil {
		return err
	}

	var keep TokenHash
	if keepToken != "" {
		keep = sha256.Sum256([]byte(keepToken))
	}

	_, err = s.replaceSecret(ctx, person, stored, secret, keep)
	if err != nil || isSameSecret(oldSecret, secret) {
		return err
	}

	return s.markOwnSecret(ctx, person)
}

// replaceSecret replaces the hash stored by that of a normalised secret, and returns the new hash. It ends all of the
// person's sessions except keep.
func (s *Service) replaceSecret(ctx context.Context, person roster.PersonID, stored, secret string, keep TokenHash) (string, error) {
	hashed, err := s.hasher.hashSecret(ctx, secret)
	if err != nil {
		return "", err
	}

	ended, err := s.store.ChangeSecret(ctx, person, stored, hashed, keep)
	if errors.Is(err, ErrConcurrentChange) {
		return "", ErrInvalidCredentials // the old secret is no longer the current one
	}
	if err != nil {
		return "", fmt.Errorf("change a PIN: %w", err)
	}

	s.evictSessionsAndNotifyRevoked(ended...)
	return hashed, nil
}

// deviceOfSession returns the device that a session belongs to. The result includes the device's stored key: the caller
// need not present that key, because the session token already authenticates the device. After any error,
// deviceOfSession returns an unknown device.
func (s *Service) deviceOfSession(ctx context.Context, person roster.PersonID, token string) deviceIdentity {
	session, err := s.Authenticate(ctx, token)
	if err != nil || session.Person != person {
		return deviceIdentity{}
	}

	if st, _, err := s.loadState(ctx, person); err == nil {
		for _, k := range st.Devices {
			if k.ID == session.Device.ID {
				return k.deviceIdentity
			}
		}
	}

	return deviceIdentity{ID: session.Device.ID}
}

// SignIn is like SignInWithKey, for a device that has no device key.
func (s *Service) SignIn(
	ctx context.Context,
	person roster.PersonID,
	pin string,
	device protocol.Device,
	address string,
) (token string, _ Session, err error) {
	return s.SignInWithKey(ctx, protocol.SignInRequest{Person: string(person), PIN: pin, Device: device}, address)
}

// SignInWithKey is like SignInWithRules, for the standard security profile.
func (s *Service) SignInWithKey(ctx context.Context, req protocol.SignInRequest, address string) (token string, _ Session, err error) {
	result, err := s.SignInWithRules(ctx, req, address, SignInRules{})
	return result.Token, result.Session, err
}

// SignInWithRules starts a session. address is the client's address, with or without a port. The errors are
// ErrInvalidCredentials, *RateLimitError, ErrAdmissionCodeAccepted and ErrInvalidDevice. After a correct PIN, they are
// also *StepError, *WeakSecretError and the error of rules.Admit.
func (s *Service) SignInWithRules(
	ctx context.Context,
	req protocol.SignInRequest,
	address string,
	rules SignInRules,
) (SignInResult, error) {
	device, err := checkDevice(req.Device)
	if err != nil || len(req.DeviceKey) > protocol.MaxPINBytes {
		return SignInResult{}, ErrInvalidDevice
	}

	req.Device = device
	a := signInAttempt{
		person:   personIDOrEmptyIfInvalid(roster.PersonID(req.Person)),
		device:   deviceIdentity{device.ID, DeviceKeyDigest(req.DeviceKey)},
		address:  cmp.Or(address, "unknown"),
		external: req.External,
	}
	if err := s.redeemAdmissionCode(ctx, a, req.PIN); err != nil {
		return SignInResult{}, err
	}

	for range maxSignInTries {
		var state accountSignInState
		stored, err := s.verifyPIN(ctx, a, req.PIN, func(st *accountSignInState) {
			st.rememberDevice(a.device, device.Shared)
			st.expirePINResetNotices(s.now())
			st.LastUsedAt = s.timestamp()
			state = *st
		})
		if err != nil {
			return SignInResult{}, err
		}
		if !a.external { // an external secret must never become the PIN
			stored = s.rehashIfNeeded(ctx, a.person, req.PIN, stored)
		}

		result, err := s.completeSignIn(ctx, req, rules, state, stored)
		if !errors.Is(err, ErrConcurrentChange) {
			return result, err
		}
	}

	return SignInResult{}, fmt.Errorf("sign in: %w", ErrConcurrentChange)
}

// personIDOrEmptyIfInvalid returns person, or "" if it is not a valid person ID.
func personIDOrEmptyIfInvalid(person roster.PersonID) roster.PersonID {
	if !text.ValidID(string(person)) {
		return ""
	}
	return person
}

func checkDevice(d protocol.Device) (protocol.Device, error) {
	name, ok := text.CleanLine(d.Name, 0, MaxDeviceNameRunes)
	if !ok || !text.ValidID(d.ID) {
		return protocol.Device{}, ErrInvalidDevice
	}
	d.Name = name
	return d, nil
}

// loadSecret returns a person's stored hash in both encoded and parsed form. If the person has no secret, it returns ""
// and a dummy hash.
func (s *Service) loadSecret(ctx context.Context, person roster.PersonID) (string, argon2Hash, error) {
	if person == "" {
		return "", s.hasher.dummyHash, nil
	}

	stored, err := s.store.Secret(ctx, person)
	if errors.Is(err, ErrNoPINOrPassword) {
		return "", s.hasher.dummyHash, nil
	}

	if err != nil {
		return "", argon2Hash{}, fmt.Errorf("read a PIN: %w", err)
	}

	want, err := parseHash(stored)
	if err != nil {
		return "", argon2Hash{}, fmt.Errorf("read a PIN: %w", err)
	}

	return stored, want, nil
}

// rehashIfNeeded hashes a verified secret again if its stored hash uses outdated parameters. It returns the hash that
// is stored afterwards. It ignores errors, because the next sign-in tries again.
func (s *Service) rehashIfNeeded(ctx context.Context, person roster.PersonID, pin, storedHash string) string {
	current, err := parseHash(storedHash)
	if err != nil || !s.hasher.needsRehash(current) {
		return storedHash
	}

	secret, _ := normaliseSecret(pin)
	hashed, err := s.hasher.hashSecret(ctx, secret)
	if err != nil || s.store.RehashSecret(ctx, person, storedHash, hashed) != nil {
		return storedHash
	}

	return hashed
}

// startSession creates a session if the person's secret still equals storedHash. Its ID starts with idPrefix, and it
// lasts at most ttl.
func (s *Service) startSession(
	ctx context.Context,
	person roster.PersonID,
	device protocol.Device,
	storedHash, idPrefix string,
	ttl time.Duration,
) (string, Session, error) {
	var random [tokenBytes + sessionIDBytes]byte
	if _, err := io.ReadFull(s.rand, random[:]); err != nil {
		return "", Session{}, fmt.Errorf("get random bytes: %w", err)
	}

	token := base64.RawURLEncoding.EncodeToString(random[:tokenBytes])
	now := s.now().UTC().Truncate(time.Millisecond)
	if device.Shared {
		ttl = SharedDeviceSessionTTL
	}

	r := StoredSession{TokenHash: sha256.Sum256([]byte(token)), Session: Session{
		ID:        idPrefix + base64.RawURLEncoding.EncodeToString(random[tokenBytes:]),
		Person:    person,
		Device:    device,
		StartedAt: now,
		ExpiresAt: now.Add(ttl),
	}}

	_, _, evictions := s.cache.get(r.TokenHash)
	ended, err := s.store.AddSession(ctx, r, storedHash, MaxSessionsPerPerson, s.earliestFor(time.Time{}))
	if err != nil {
		return "", Session{}, fmt.Errorf("start a session: %w", err)
	}

	s.cache.put(r, evictions) // saves a lookup on the device's next request
	s.evictSessionsAndNotifyRevoked(ended...)
	return token, r.Session, nil
}
