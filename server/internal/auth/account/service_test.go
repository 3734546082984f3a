package account_test

import (
	"context"
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// fastParams makes a hash in a millisecond.
var fastParams = account.HashParams{Memory: 64, Passes: 1, Threads: 1}

const (
	goodPIN    = "493817"
	wrongPIN   = "493818"
	clientAddr = "192.168.1.20:50001"
)

var tablet = protocol.Device{ID: "tablet-0123456789abcdef", Name: "Máy tính bảng"}

// fixture is a Service with a fake clock.
type fixture struct {
	*account.Service
	t     *testing.T
	store account.Store

	mu    sync.Mutex
	now   time.Time
	ended []string
}

func newFixture(t *testing.T, people ...roster.PersonID) *fixture {
	t.Helper()
	return newFixtureWithStore(t, account.NewMemoryStore(), fastParams, people...)
}

func newFixtureWithStore(t *testing.T, store account.Store, params account.HashParams, people ...roster.PersonID) *fixture {
	t.Helper()
	b := &fixture{t: t, store: store, now: time.Date(2026, 9, 14, 8, 0, 0, 123_456_789, time.UTC)}
	var err error
	b.Service, err = account.New(account.Config{Store: store, Now: b.time, Params: params})
	if err != nil {
		t.Fatal(err)
	}
	b.OnRevoked(func(id string) {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.ended = append(b.ended, id)
	})
	for _, p := range people {
		if err := b.SetSecret(t.Context(), p, goodPIN); err != nil {
			t.Fatalf("SetSecret: %v", err)
		}
	}
	return b
}

func (b *fixture) time() time.Time {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.now
}

func (b *fixture) advanceClock(d time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.now = b.now.Add(d)
}

// takeRevoked returns the session IDs reported to OnRevoked since the last call.
func (b *fixture) takeRevoked() []string {
	b.mu.Lock()
	defer b.mu.Unlock()
	out := b.ended
	b.ended = nil
	return out
}

func (b *fixture) signIn(person roster.PersonID) (string, account.Session) {
	b.t.Helper()
	token, s, err := b.SignIn(b.t.Context(), person, goodPIN, tablet, clientAddr)
	if err != nil {
		b.t.Fatalf("SignIn: %v", err)
	}
	return token, s
}

// guess tries a wrong PIN and returns how long to wait, or 0.
func (b *fixture) guess(person roster.PersonID, device protocol.Device, from string) time.Duration {
	b.t.Helper()
	_, _, err := b.SignIn(b.t.Context(), person, wrongPIN, device, from)
	var slow *account.RateLimitError
	switch {
	case errors.As(err, &slow):
		if slow.RetryAfter <= 0 || slow.RetryAfter > time.Minute {
			b.t.Fatalf("RetryAfter is %v", slow.RetryAfter)
		}
		return slow.RetryAfter
	case !errors.Is(err, account.ErrInvalidCredentials):
		b.t.Fatalf("SignIn with a wrong PIN: %v", err)
	}
	return 0
}

func (b *fixture) wantSignedIn(token string, want account.Session) {
	b.t.Helper()
	for range 2 { // from the store, and from memory
		if got, err := b.Authenticate(b.t.Context(), token); err != nil || got != want {
			b.t.Errorf("Check: %v, %v, want %v", got, err, want)
		}
	}
}

func (b *fixture) wantSignedOut(token string) {
	b.t.Helper()
	if s, err := b.Authenticate(b.t.Context(), token); !errors.Is(err, account.ErrNoSession) {
		b.t.Errorf("Check: %v, %v, want ErrNoSession", s, err)
	}
}

func TestSignIn(t *testing.T) {
	b := newFixture(t, "p1")
	token, s := b.signIn("p1")
	if !regexp.MustCompile(`^[A-Za-z0-9_-]{43}$`).MatchString(token) {
		t.Errorf("token %q", token)
	}
	if s.Person != "p1" || s.Device != tablet || s.ID == "" || strings.Contains(token, s.ID) {
		t.Errorf("session %+v", s)
	}
	if s.Expires.Sub(s.Started) != account.OwnDeviceTTL || s.Started != b.time().Truncate(time.Millisecond) {
		t.Errorf("from %s to %s", s.Started, s.Expires)
	}
	b.wantSignedIn(token, s)
	other, s2 := b.signIn("p1")
	if other == token || s2.ID == s.ID {
		t.Error("two sessions are one")
	}
	for _, none := range []string{"", "x", token[1:], token + "A", strings.Repeat("A", 43), strings.Repeat("x", 1<<20)} {
		b.wantSignedOut(none)
	}
}

func TestSessionsSurviveRestart(t *testing.T) {
	b := newFixture(t, "p1")
	token, s := b.signIn("p1")
	newFixtureWithStore(t, b.store, fastParams).wantSignedIn(token, s)
}

func TestSessionsExpire(t *testing.T) {
	for _, shared := range []bool{false, true} {
		b := newFixture(t, "p1")
		ttl := map[bool]time.Duration{false: account.OwnDeviceTTL, true: account.SharedDeviceTTL}[shared]
		device := tablet
		device.Shared = shared
		token, s, err := b.SignIn(t.Context(), "p1", goodPIN, device, clientAddr)
		if err != nil || s.Expires.Sub(s.Started) != ttl {
			t.Fatalf("shared %v: %v, %v", shared, s, err)
		}
		b.advanceClock(ttl - time.Millisecond)
		b.wantSignedIn(token, s)
		b.advanceClock(time.Millisecond)
		b.wantSignedOut(token)
		b.wantSignedOut(token)
	}
}

func TestSignOut(t *testing.T) {
	b := newFixture(t, "p1")
	token, s := b.signIn("p1")
	other, s2 := b.signIn("p1")
	b.wantSignedIn(token, s)
	if err := b.SignOut(t.Context(), token); err != nil {
		t.Fatal(err)
	}
	b.wantSignedOut(token)
	b.wantSignedIn(other, s2)
	if got := b.takeRevoked(); !slices.Equal(got, []string{s.ID}) {
		t.Errorf("told of %v", got)
	}
	if err := b.SignOut(t.Context(), token); !errors.Is(err, account.ErrNoSession) {
		t.Errorf("again: %v", err)
	}
}

// wantWipe checks the wipe order that a token receives.
func (b *fixture) wantWipe(token, want string) {
	b.t.Helper()
	_, err := b.Authenticate(b.t.Context(), token)
	var ended *account.SessionRevokedError
	if !errors.Is(err, account.ErrNoSession) || errors.As(err, &ended) != (want != "") || ended != nil && ended.Session.Wipe != want {
		b.t.Errorf("the device is told %v, want to wipe %q", err, want)
	}
}

func TestLostDevice(t *testing.T) {
	b := newFixture(t, "p1", "p2")
	t1, s1 := b.signIn("p1")
	t2, s2 := b.signIn("p1")
	t3, s3 := b.signIn("p2")
	b.wantSignedIn(t1, s1)
	if _, err := b.RevokeAndWipe(t.Context(), "p2", s1.ID); !errors.Is(err, account.ErrNoSession) {
		t.Errorf("a device of somebody else: %v", err)
	}
	for _, before := range []string{"", protocol.WipeAll} {
		if was, err := b.RevokeAndWipe(t.Context(), "p1", s1.ID); err != nil || was.Wipe != before {
			t.Errorf("%+v, %v; want what it was, %q", was, err, before)
		}
		b.wantWipe(t1, protocol.WipeAll)
	}
	b.wantSignedIn(t2, s2)
	b.wantSignedIn(t3, s3)
	if got := b.takeRevoked(); !slices.Equal(got, []string{s1.ID, s1.ID}) {
		t.Errorf("told of %v", got)
	}
	if all, err := b.Sessions(t.Context(), "p1"); err != nil || len(all) != 2 || all[0] != s2 || all[1].Wipe != protocol.WipeAll {
		t.Errorf("%+v, %v", all, err)
	}

	// A new PIN makes the other devices drop their cached data; the lost device stays marked as lost.
	if err := b.SetSecret(t.Context(), "p1", "904417"); err != nil {
		t.Fatal(err)
	}
	b.wantWipe(t1, protocol.WipeAll)
	b.wantWipe(t2, protocol.WipeSynced)
	if was, err := b.RevokeAndWipe(t.Context(), "p1", s2.ID); err != nil || was.Wipe != protocol.WipeSynced {
		t.Errorf("signed out by the PIN, then lost: %+v, %v", was, err)
	}
	b.wantWipe(t2, protocol.WipeAll)
	if err := b.SignOut(t.Context(), t2); err != nil { // it has wiped
		t.Error(err)
	}
	b.wantWipe(t2, "")
}

func TestSessionLimit(t *testing.T) {
	b := newFixture(t, "p1", "p2")
	other, s2 := b.signIn("p2")
	first, s := b.signIn("p1")
	var last string
	for range account.MaxSessions {
		b.advanceClock(time.Second)
		last, _ = b.signIn("p1")
	}
	b.wantSignedOut(first)
	b.wantSignedIn(other, s2)
	if _, err := b.Authenticate(t.Context(), last); err != nil {
		t.Error(err)
	}
	if got := b.takeRevoked(); !slices.Equal(got, []string{s.ID}) {
		t.Errorf("told of %v, want %v", got, s.ID)
	}
}

func TestSetSecretEndsSessions(t *testing.T) {
	b := newFixture(t, "p1")
	token, s := b.signIn("p1")
	if err := b.SetSecret(t.Context(), "p1", goodPIN); err != nil {
		t.Fatal(err)
	}
	b.wantSignedIn(token, s) // a repeat changes nothing
	if err := b.SetSecret(t.Context(), "p1", "860214"); err != nil {
		t.Fatal(err)
	}
	b.wantSignedOut(token)
	if got := b.takeRevoked(); !slices.Equal(got, []string{s.ID}) {
		t.Errorf("told of %v", got)
	}
	if b.guess("p1", tablet, clientAddr) != 0 {
		t.Error("slowed down after one wrong PIN")
	}
	if _, _, err := b.SignIn(t.Context(), "p1", goodPIN, tablet, clientAddr); !errors.Is(err, account.ErrInvalidCredentials) {
		t.Errorf("the old PIN: %v", err)
	}
	if _, _, err := b.SignIn(t.Context(), "p1", "860214", tablet, clientAddr); err != nil {
		t.Errorf("the new PIN: %v", err)
	}
}

func TestRemoveSecret(t *testing.T) {
	b := newFixture(t, "p1")
	token, s := b.signIn("p1")
	for range 2 {
		if err := b.RemoveSecret(t.Context(), "p1"); err != nil {
			t.Fatal(err)
		}
	}
	b.wantSignedOut(token)
	if got := b.takeRevoked(); !slices.Equal(got, []string{s.ID}) {
		t.Errorf("told of %v", got)
	}
	if _, _, err := b.SignIn(t.Context(), "p1", goodPIN, tablet, clientAddr); !errors.Is(err, account.ErrInvalidCredentials) {
		t.Errorf("without a secret: %v", err)
	}
}

func TestChangeSecret(t *testing.T) {
	b := newFixture(t, "p1")
	t1, s1 := b.signIn("p1")
	t2, s2 := b.signIn("p1")
	if err := b.ChangeSecret(t.Context(), "p1", wrongPIN, "860214", t2); !errors.Is(err, account.ErrInvalidCredentials) {
		t.Errorf("from a wrong PIN: %v", err)
	}
	var weak *account.WeakSecretError
	if err := b.ChangeSecret(t.Context(), "p1", goodPIN, "111111", t2); !errors.As(err, &weak) {
		t.Errorf("to a weak PIN: %v", err)
	}
	b.wantSignedIn(t1, s1)
	if err := b.ChangeSecret(t.Context(), "p1", goodPIN, "860214", t2); err != nil {
		t.Fatal(err)
	}
	b.wantSignedOut(t1)
	b.wantSignedIn(t2, s2)
	if _, _, err := b.SignIn(t.Context(), "p1", "860214", tablet, clientAddr); err != nil {
		t.Errorf("the new PIN: %v", err)
	}
	if err := b.ChangeSecret(t.Context(), "nobody", goodPIN, "860214", ""); !errors.Is(err, account.ErrInvalidCredentials) {
		t.Errorf("of nobody: %v", err)
	}
	for range 5 {
		_ = b.ChangeSecret(t.Context(), "p1", wrongPIN, "970325", t2)
	}
	var slow *account.RateLimitError
	if err := b.ChangeSecret(t.Context(), "p1", "860214", "970325", t2); !errors.As(err, &slow) {
		t.Errorf("after wrong ones: %v, want a SlowDownError", err)
	}
}

func TestPasswordsAreComparedComposed(t *testing.T) {
	b := newFixture(t)
	const composed, decomposed = "phi\u1ebfu g\u1eedi", "phie\u0302\u0301u gu\u031b\u0309i"
	if err := b.SetSecret(t.Context(), "p1", decomposed); err != nil {
		t.Fatal(err)
	}
	for _, pin := range []string{composed, decomposed} {
		if _, _, err := b.SignIn(t.Context(), "p1", pin, tablet, clientAddr); err != nil {
			t.Errorf("%+q: %v", pin, err)
		}
	}
}

func TestDevicesAndPeopleAreBounded(t *testing.T) {
	b := newFixture(t, "p1")
	for _, d := range []protocol.Device{
		{}, {ID: "a b"}, {ID: strings.Repeat("a", 65)}, {ID: "a", Name: strings.Repeat("ế", 81)}, {ID: "a", Name: "\xff"},
	} {
		if _, _, err := b.SignIn(t.Context(), "p1", goodPIN, d, clientAddr); !errors.Is(err, account.ErrInvalidDevice) {
			t.Errorf("%+.50v: %v, want ErrDevice", d, err)
		}
	}
	token, s, err := b.SignIn(t.Context(), "p1", goodPIN, protocol.Device{ID: strings.Repeat("a", 64), Name: " e\u0302\u0301\u202e \n" + strings.Repeat("ế", 78)}, clientAddr)
	if err != nil || s.Device.Name != "ế "+strings.Repeat("ế", 78) {
		t.Errorf("%+v, %v", s, err)
	}
	b.wantSignedIn(token, s)
	for _, p := range []roster.PersonID{"", "a b", roster.PersonID(strings.Repeat("a", 1<<20))} {
		if err := b.SetSecret(t.Context(), p, goodPIN); !errors.Is(err, account.ErrInvalidPersonID) {
			t.Errorf("SetSecret: %v, want ErrPerson", err)
		}
		if _, _, err := b.SignIn(t.Context(), p, goodPIN, tablet, clientAddr); !errors.Is(err, account.ErrInvalidCredentials) {
			t.Errorf("SignIn: %v, want ErrWrong", err)
		}
	}
	for _, pin := range []string{"", "\xff", strings.Repeat("1", 1<<20)} {
		if _, _, err := b.SignIn(t.Context(), "p1", pin, protocol.Device{ID: "other"}, clientAddr); !errors.Is(err, account.ErrInvalidCredentials) {
			t.Errorf("SignIn with %.10q: %v", pin, err)
		}
	}
}

func TestParamsCanBeRaised(t *testing.T) {
	b := newFixture(t, "p1")
	old, err := b.store.Secret(t.Context(), "p1")
	if err != nil || !strings.HasPrefix(old, "$argon2id$v=19$m=64,t=1,p=1$") {
		t.Fatalf("%q, %v", old, err)
	}
	token, s := b.signIn("p1")
	raised := newFixtureWithStore(t, b.store, account.HashParams{Memory: 128, Passes: 2, Threads: 1})
	raised.guess("p1", tablet, clientAddr)
	if kept, _ := b.store.Secret(t.Context(), "p1"); kept != old {
		t.Error("a wrong PIN was hashed")
	}
	raised.signIn("p1")
	now, err := b.store.Secret(t.Context(), "p1")
	if err != nil || !strings.HasPrefix(now, "$argon2id$v=19$m=128,t=2,p=1$") {
		t.Errorf("%q, %v", now, err)
	}
	raised.wantSignedIn(token, s)
	raised.signIn("p1")
	if again, _ := b.store.Secret(t.Context(), "p1"); again != now {
		t.Error("hashed again for nothing")
	}
}

func TestParamsOutOfBounds(t *testing.T) {
	for _, p := range []account.HashParams{{Memory: 1 << 30}, {Passes: 1000}, {Threads: 200}, {Memory: 4, Threads: 1}} {
		if _, err := account.New(account.Config{Store: account.NewMemoryStore(), Params: p}); err == nil {
			t.Errorf("%+v was accepted", p)
		}
	}
	if _, err := account.New(account.Config{Store: account.NewMemoryStore(), Rand: io.LimitReader(strings.NewReader("x"), 1)}); err == nil {
		t.Error("started without randomness")
	}
}

func TestDamagedSecret(t *testing.T) {
	b := newFixture(t)
	for _, s := range []string{"", "$", "$argon2id$v=19$m=4294967295,t=1,p=1$AAAAAAAAAAAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAA"} {
		if _, err := b.store.SetSecret(t.Context(), "p1", s); err != nil {
			t.Fatal(err)
		}
		for range 20 { // these are not guesses
			if _, _, err := b.SignIn(t.Context(), "p1", goodPIN, tablet, clientAddr); err == nil || errors.Is(err, account.ErrInvalidCredentials) || errors.As(err, new(*account.RateLimitError)) {
				t.Fatalf("%q: %v", s, err)
			}
		}
		if err := b.SetSecret(t.Context(), "p1", goodPIN); err != nil {
			t.Errorf("SetSecret over a damaged one: %v", err)
		}
		b.signIn("p1")
	}
}

// failingStore is a store that returns errDisk for session operations.
type failingStore struct{ account.Store }

var errDisk = errors.New("the disk is gone")

func (failingStore) AddSession(context.Context, account.Record, string, int) ([]account.Record, error) {
	return nil, errDisk
}

func (failingStore) Session(context.Context, account.Hash) (account.Record, error) {
	return account.Record{}, errDisk
}

func (failingStore) EndSession(context.Context, account.Hash) (account.Record, error) {
	return account.Record{}, errDisk
}

func TestStoreThatFails(t *testing.T) {
	b := newFixture(t, "p1")
	token, s := b.signIn("p1")
	b.wantSignedIn(token, s)
	bad := newFixtureWithStore(t, failingStore{b.store}, fastParams)
	for range 20 {
		if _, _, err := bad.SignIn(t.Context(), "p1", goodPIN, tablet, clientAddr); !errors.Is(err, errDisk) {
			t.Fatalf("SignIn: %v", err)
		}
	}
	if _, err := bad.Authenticate(t.Context(), token); !errors.Is(err, errDisk) {
		t.Errorf("Check: %v", err)
	}
	if err := bad.SignOut(t.Context(), token); !errors.Is(err, errDisk) {
		t.Errorf("SignOut: %v", err)
	}
	if len(bad.takeRevoked()) > 0 {
		t.Error("told of a session that is still there")
	}
}

// noLookupStore fails every session lookup.
type noLookupStore struct{ account.Store }

func (noLookupStore) Session(context.Context, account.Hash) (account.Record, error) {
	return account.Record{}, errors.New("the store was asked")
}

func TestNewSessionIsCached(t *testing.T) {
	b := newFixtureWithStore(t, noLookupStore{account.NewMemoryStore()}, fastParams, "an")
	token, _ := b.signIn("an")
	if _, err := b.Authenticate(t.Context(), token); err != nil {
		t.Error(err)
	}
}
