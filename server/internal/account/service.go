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

	"phonghop/shared/protocol"
	"phonghop/shared/roster"
	"phonghop/shared/text"
)

// How long a session lasts, and how many a person may have.
const (
	OwnDeviceLife    = 30 * 24 * time.Hour
	SharedDeviceLife = 12 * time.Hour
	MaxSessions      = 20 // of one person; the oldest ends
	MaxDeviceName    = 80 // runes
)

const (
	tokenBytes     = 32
	sessionIDBytes = 16
	// signInTries bounds how often a sign-in starts again because the secret
	// changed while it was compared.
	signInTries = 3
)

// Config is what a Service works with.
type Config struct {
	Store  Store
	Now    func() time.Time // time.Now where nil
	Rand   io.Reader        // of secrets; the system's where nil
	Params Params           // the defaults where zero
}

// Service signs people in. Its methods may be called from any goroutine.
// Errors of the store come through wrapped, the context's as they are.
type Service struct {
	store    Store
	now      func() time.Time
	rand     io.Reader
	hasher   *hasher
	throttle *throttle
	alerts   alerts
	cache    *cache

	mu      sync.RWMutex
	revoked []func(sessionID string)
}

// New returns a Service. The error says that the params cannot be used, or
// that there is no randomness.
func New(c Config) (*Service, error) {
	s := &Service{store: c.Store, now: c.Now, rand: c.Rand, throttle: newThrottle(), cache: newCache()}
	s.alerts.active = map[roster.PersonID]alert{}
	if s.now == nil {
		s.now = time.Now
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

// OnRevoked has f called with the id of each session that is ended before its
// time: signed out, revoked, pushed out by newer ones, or because the secret
// has changed. The session is refused already when f is called. f must not
// block. A session that merely expires is not reported: see Session.Expires.
//
// Whoever keeps connections checks the token once more after putting the
// connection where f finds it; otherwise one that ends in between stays.
func (s *Service) OnRevoked(f func(sessionID string)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.revoked = append(s.revoked, f)
}

// SetSecret sets a person's PIN (6 to 12 digits) or password (at least 8
// characters, at most 128 bytes), whatever it was. It refills the account's guess
// budgets. It ends the person's sessions unless the secret is unchanged, so a
// retry does no harm.
// The errors are ErrPerson and *WeakError.
func (s *Service) SetSecret(ctx context.Context, person roster.PersonID, pin string) error {
	if !text.ValidID(string(person)) {
		return ErrPerson
	}
	secret, err := accept(pin)
	if err != nil {
		return err
	}
	same, err := s.holds(ctx, person, secret)
	if err != nil {
		return err
	}
	if same {
		return s.refill(ctx, person)
	}
	hashed, err := s.hasher.make(ctx, secret)
	if err != nil {
		return err
	}
	ended, err := s.store.SetSecret(ctx, person, hashed)
	if err != nil {
		return fmt.Errorf("set a PIN: %w", err)
	}
	s.end(ended...)
	return s.refill(ctx, person)
}

// refill lifts the limits that earlier failures have put on an account.
func (s *Service) refill(ctx context.Context, person roster.PersonID) error {
	s.throttle.clearBackoffs(person)
	return s.update(ctx, person, func(st *state) error { st.refill(); return nil })
}

// holds says whether a person's secret is the given one. Without a secret, or
// with a damaged one, it is not.
func (s *Service) holds(ctx context.Context, person roster.PersonID, secret string) (bool, error) {
	stored, err := s.store.Secret(ctx, person)
	if errors.Is(err, ErrNoSecret) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("read a PIN: %w", err)
	}
	want, err := parseHash(stored)
	if err != nil {
		return false, nil // to be replaced
	}
	if err := s.hasher.turn(ctx); err != nil {
		return false, err
	}
	defer s.hasher.done()
	return want.matches(secret), nil
}

// RemoveSecret takes a person's secret away, so that the person cannot sign
// in, and ends the person's sessions. Removing none is no error.
func (s *Service) RemoveSecret(ctx context.Context, person roster.PersonID) error {
	ended, err := s.store.RemoveSecret(ctx, person)
	if err != nil {
		return fmt.Errorf("remove a PIN: %w", err)
	}
	s.end(ended...)
	return nil
}

// ChangeSecret sets a person's secret if old is the present one, and ends the
// person's sessions but for the one of keepToken, which may be "". Wrong
// guesses count as those of SignIn. The errors are ErrWrong, *SlowDownError
// and *WeakError.
func (s *Service) ChangeSecret(ctx context.Context, person roster.PersonID, old, pin, keepToken string) error {
	secret, err := accept(pin)
	if err != nil {
		return err
	}
	stored, err := s.verify(ctx, attempt{person: validPerson(person), device: s.deviceOf(ctx, person, keepToken)}, old, func(*state) {})
	if err != nil {
		return err
	}
	hashed, err := s.hasher.make(ctx, secret)
	if err != nil {
		return err
	}
	var keep Hash
	if keepToken != "" {
		keep = sha256.Sum256([]byte(keepToken))
	}
	ended, err := s.store.ChangeSecret(ctx, person, stored, hashed, keep)
	if errors.Is(err, ErrChanged) {
		return ErrWrong // old is not the present one any more
	}
	if err != nil {
		return fmt.Errorf("change a PIN: %w", err)
	}
	s.end(ended...)
	return nil
}

// deviceOf returns the device of a session. The token proves the device, so the
// stored key is filled in. After any error the caller counts as an unknown device.
func (s *Service) deviceOf(ctx context.Context, person roster.PersonID, token string) deviceRef {
	session, err := s.Check(ctx, token)
	if err != nil || session.Person != person {
		return deviceRef{}
	}
	if st, _, err := s.load(ctx, person); err == nil {
		for _, k := range st.Devices {
			if k.ID == session.Device.ID {
				return k.deviceRef
			}
		}
	}
	return deviceRef{ID: session.Device.ID}
}

// SignIn is SignInWithKey for a device without a key.
func (s *Service) SignIn(ctx context.Context, person roster.PersonID, pin string, device protocol.Device, from string) (token string, _ Session, err error) {
	return s.SignInWithKey(ctx, protocol.SignInRequest{Person: string(person), PIN: pin, Device: device}, from)
}

// SignInWithKey starts a session. from is the client's address, with or without
// a port. The errors are ErrWrong, *SlowDownError, ErrAdmitted and ErrDevice.
// The token is 43 characters of base64url and is not stored.
func (s *Service) SignInWithKey(ctx context.Context, in protocol.SignInRequest, from string) (token string, _ Session, err error) {
	device, err := checkDevice(in.Device)
	if err != nil || len(in.DeviceKey) > protocol.MaxPIN {
		return "", Session{}, ErrDevice
	}
	a := attempt{validPerson(roster.PersonID(in.Person)), deviceRef{device.ID, digest(in.DeviceKey)}, cmp.Or(from, "unknown")}
	if err := s.redeem(ctx, a, in.PIN); err != nil {
		return "", Session{}, err
	}
	for range signInTries {
		stored, err := s.verify(ctx, a, in.PIN, func(st *state) {
			st.remember(a.device, device.Shared)
			st.ageResets(s.now())
		})
		if err != nil {
			return "", Session{}, err
		}
		token, session, err := s.start(ctx, a.person, device, s.renew(ctx, a.person, in.PIN, stored))
		if !errors.Is(err, ErrChanged) {
			return token, session, err
		}
	}
	return "", Session{}, fmt.Errorf("sign in: %w", ErrChanged)
}

// validPerson returns "" for an id that nobody can have.
func validPerson(person roster.PersonID) roster.PersonID {
	if !text.ValidID(string(person)) {
		return ""
	}
	return person
}

func checkDevice(d protocol.Device) (protocol.Device, error) {
	name, ok := text.CleanLine(d.Name, 0, MaxDeviceName)
	if !ok || !text.ValidID(d.ID) {
		return protocol.Device{}, ErrDevice
	}
	d.Name = name
	return d, nil
}

// secretOf returns a person's secret as stored, and read. Somebody without one
// gets "" and a hash to compare with.
func (s *Service) secretOf(ctx context.Context, person roster.PersonID) (string, hash, error) {
	if person == "" {
		return "", s.hasher.nobody, nil
	}
	stored, err := s.store.Secret(ctx, person)
	if errors.Is(err, ErrNoSecret) {
		return "", s.hasher.nobody, nil
	}
	var want hash
	if err == nil {
		want, err = parseHash(stored)
	}
	if err != nil {
		return "", hash{}, fmt.Errorf("read a PIN: %w", err)
	}
	return stored, want, nil
}

// renew hashes a right secret anew where the params have changed, and returns
// the hash that is stored now. It is no matter if that fails: the next sign-in
// tries again.
func (s *Service) renew(ctx context.Context, person roster.PersonID, pin, stored string) string {
	have, err := parseHash(stored)
	if err != nil || !s.hasher.outdated(have) {
		return stored
	}
	secret, _ := normalise(pin)
	hashed, err := s.hasher.make(ctx, secret)
	if err != nil || s.store.RenewSecret(ctx, person, stored, hashed) != nil {
		return stored
	}
	return hashed
}

// start makes a session for a person whose secret is still the one stored.
func (s *Service) start(ctx context.Context, person roster.PersonID, device protocol.Device, stored string) (string, Session, error) {
	var random [tokenBytes + sessionIDBytes]byte
	if _, err := io.ReadFull(s.rand, random[:]); err != nil {
		return "", Session{}, fmt.Errorf("get random bytes: %w", err)
	}
	token := base64.RawURLEncoding.EncodeToString(random[:tokenBytes])
	now := s.now().UTC().Truncate(time.Millisecond)
	life := OwnDeviceLife
	if device.Shared {
		life = SharedDeviceLife
	}
	r := Record{Hash: sha256.Sum256([]byte(token)), Session: Session{
		ID:     base64.RawURLEncoding.EncodeToString(random[tokenBytes:]),
		Person: person, Device: device, Started: now, Expires: now.Add(life),
	}}
	_, _, asOf := s.cache.get(r.Hash)
	ended, err := s.store.AddSession(ctx, r, stored, MaxSessions)
	if err != nil {
		return "", Session{}, fmt.Errorf("start a session: %w", err)
	}
	s.cache.put(r, asOf) // the device's next request has it
	s.end(ended...)
	return token, r.Session, nil
}
