package account_test

import (
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// fastHashParams are cheap hash parameters for tests: one hash takes about a millisecond.
var fastHashParams = account.HashParams{MemoryKiB: 64, Iterations: 1, Threads: 1}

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

	mu                sync.Mutex
	now               time.Time
	revokedSessionIDs []string
}

func newFixture(t *testing.T, people ...roster.PersonID) *fixture {
	t.Helper()
	return newFixtureWithStore(t, sqlitetest.New(t).Accounts(), fastHashParams, people...)
}

func newFixtureWithStore(t *testing.T, store account.Store, params account.HashParams, people ...roster.PersonID) *fixture {
	t.Helper()
	fx := &fixture{t: t, store: store, now: time.Date(2026, 9, 14, 8, 0, 0, 123_456_789, time.UTC)}
	var err error

	fx.Service, err = account.New(account.Config{Store: store, Now: fx.currentTime, Params: params})
	if err != nil {
		t.Fatal(err)
	}

	fx.OnRevoked(func(id string) {
		fx.mu.Lock()
		defer fx.mu.Unlock()
		fx.revokedSessionIDs = append(fx.revokedSessionIDs, id)
	})

	for _, p := range people {
		if err := fx.SetSecret(t.Context(), p, goodPIN); err != nil {
			t.Fatalf("SetSecret: %v", err)
		}
	}

	return fx
}

func (fx *fixture) currentTime() time.Time {
	fx.mu.Lock()
	defer fx.mu.Unlock()
	return fx.now
}

func (fx *fixture) advanceClock(d time.Duration) {
	fx.mu.Lock()
	defer fx.mu.Unlock()
	fx.now = fx.now.Add(d)
}

// takeRevokedSessionIDs returns the session IDs reported to OnRevoked since the last call.
func (fx *fixture) takeRevokedSessionIDs() []string {
	fx.mu.Lock()
	defer fx.mu.Unlock()
	out := fx.revokedSessionIDs
	fx.revokedSessionIDs = nil
	return out
}

func (fx *fixture) signIn(person roster.PersonID) (string, account.Session) {
	fx.t.Helper()
	token, s, err := fx.SignIn(fx.t.Context(), person, goodPIN, tablet, clientAddr)
	if err != nil {
		fx.t.Fatalf("SignIn: %v", err)
	}
	return token, s
}

// guessWrongPIN signs in with a wrong PIN. It returns how long a rate limit makes the device wait, or 0 if no limit
// applies.
func (fx *fixture) guessWrongPIN(person roster.PersonID, device protocol.Device, from string) time.Duration {
	fx.t.Helper()
	_, _, err := fx.SignIn(fx.t.Context(), person, wrongPIN, device, from)
	var rateLimited *account.RateLimitError
	switch {
	case errors.As(err, &rateLimited):
		if rateLimited.RetryAfter <= 0 || rateLimited.RetryAfter > time.Minute {
			fx.t.Fatalf("RetryAfter is %v", rateLimited.RetryAfter)
		}
		return rateLimited.RetryAfter
	case !errors.Is(err, account.ErrInvalidCredentials):
		fx.t.Fatalf("SignIn with a wrong PIN: %v", err)
	}

	return 0
}

func (fx *fixture) wantSignedIn(token string, want account.Session) {
	fx.t.Helper()
	for range 2 { // from the store, and from memory
		if got, err := fx.Authenticate(fx.t.Context(), token); err != nil || got != want {
			fx.t.Errorf("Authenticate() = %v, %v, want %v", got, err, want)
		}
	}
}

func (fx *fixture) wantSignedOut(token string) {
	fx.t.Helper()
	if s, err := fx.Authenticate(fx.t.Context(), token); !errors.Is(err, account.ErrNoSession) {
		fx.t.Errorf("Authenticate() = %v, %v, want ErrNoSession", s, err)
	}
}

func TestSignIn(t *testing.T) {
	fx := newFixture(t, "p1")
	token, s := fx.signIn("p1")
	if !regexp.MustCompile(`^[A-Za-z0-9_-]{43}$`).MatchString(token) {
		t.Errorf("token %q", token)
	}
	if s.Person != "p1" || s.Device != tablet || s.ID == "" || strings.Contains(token, s.ID) {
		t.Errorf("session %+v", s)
	}
	if s.ExpiresAt.Sub(s.StartedAt) != account.OwnDeviceSessionTTL || s.StartedAt != fx.currentTime().Truncate(time.Millisecond) {
		t.Errorf("from %s to %s", s.StartedAt, s.ExpiresAt)
	}

	fx.wantSignedIn(token, s)
	other, s2 := fx.signIn("p1")
	if other == token || s2.ID == s.ID {
		t.Error("two sessions have the same token or ID")
	}

	for _, none := range []string{"", "x", token[1:], token + "A", strings.Repeat("A", 43), strings.Repeat("x", 1<<20)} {
		fx.wantSignedOut(none)
	}
}

func TestSessionsSurviveRestart(t *testing.T) {
	fx := newFixture(t, "p1")
	token, s := fx.signIn("p1")
	newFixtureWithStore(t, fx.store, fastHashParams).wantSignedIn(token, s)
}

func TestSessionsExpire(t *testing.T) {
	for _, shared := range []bool{false, true} {
		fx := newFixture(t, "p1")
		ttl := map[bool]time.Duration{false: account.OwnDeviceSessionTTL, true: account.SharedDeviceSessionTTL}[shared]
		device := tablet
		device.Shared = shared

		token, s, err := fx.SignIn(t.Context(), "p1", goodPIN, device, clientAddr)
		if err != nil || s.ExpiresAt.Sub(s.StartedAt) != ttl {
			t.Fatalf("shared %v: %v, %v", shared, s, err)
		}

		fx.advanceClock(ttl - time.Millisecond)
		fx.wantSignedIn(token, s)
		fx.advanceClock(time.Millisecond)
		fx.wantSignedOut(token)
		fx.wantSignedOut(token)
	}
}

func TestSignOut(t *testing.T) {
	fx := newFixture(t, "p1")
	token, s := fx.signIn("p1")
	other, s2 := fx.signIn("p1")
	fx.wantSignedIn(token, s)
	if err := fx.SignOut(t.Context(), token); err != nil {
		t.Fatal(err)
	}

	fx.wantSignedOut(token)
	fx.wantSignedIn(other, s2)
	if got := fx.takeRevokedSessionIDs(); !slices.Equal(got, []string{s.ID}) {
		t.Errorf("OnRevoked got %v, want the ended sessions", got)
	}
	if err := fx.SignOut(t.Context(), token); !errors.Is(err, account.ErrNoSession) {
		t.Errorf("again: %v", err)
	}
}

// checkPendingWipe checks which data the server tells the token's device to erase.
func (fx *fixture) checkPendingWipe(token, want string) {
	fx.t.Helper()
	_, err := fx.Authenticate(fx.t.Context(), token)
	var ended *account.SessionRevokedError
	if !errors.Is(err, account.ErrNoSession) ||
		errors.As(err, &ended) != (want != "") ||
		(ended != nil && ended.Session.PendingWipe != want) {
		fx.t.Errorf("Authenticate() error = %v, want wipe order %q", err, want)
	}
}

func TestLostDevice(t *testing.T) {
	fx := newFixture(t, "p1", "p2")
	t1, s1 := fx.signIn("p1")
	t2, s2 := fx.signIn("p1")
	t3, s3 := fx.signIn("p2")
	fx.wantSignedIn(t1, s1)
	if _, err := fx.EndSessionAndRequestDeviceWipe(t.Context(), "p2", s1.ID); !errors.Is(err, account.ErrNoSession) {
		t.Errorf("a device of somebody else: %v", err)
	}

	for _, before := range []string{"", protocol.WipeModeAll} {
		if previous, err := fx.EndSessionAndRequestDeviceWipe(t.Context(), "p1", s1.ID); err != nil || previous.PendingWipe != before {
			t.Errorf("EndSessionAndRequestDeviceWipe() = %+v, %v, want previous Wipe %q", previous, err, before)
		}
		fx.checkPendingWipe(t1, protocol.WipeModeAll)
	}

	fx.wantSignedIn(t2, s2)
	fx.wantSignedIn(t3, s3)
	if got := fx.takeRevokedSessionIDs(); !slices.Equal(got, []string{s1.ID, s1.ID}) {
		t.Errorf("OnRevoked got %v, want the ended sessions", got)
	}

	records, err := fx.Sessions(t.Context(), "p1")
	if err != nil || len(records) != 2 || records[0] != s2 || records[1].PendingWipe != protocol.WipeModeAll {
		t.Errorf("%+v, %v", records, err)
	}

	// After a PIN change, the person's other devices must erase their cached data. The device that was reported as lost
	// must still erase all its data.
	if err := fx.SetSecret(t.Context(), "p1", "904417"); err != nil {
		t.Fatal(err)
	}

	fx.checkPendingWipe(t1, protocol.WipeModeAll)
	fx.checkPendingWipe(t2, protocol.WipeModeKeepUnsentCommands)

	previous, err := fx.EndSessionAndRequestDeviceWipe(t.Context(), "p1", s2.ID)
	if err != nil || previous.PendingWipe != protocol.WipeModeKeepUnsentCommands {
		t.Errorf("signed out by the PIN, then lost: %+v, %v", previous, err)
	}

	fx.checkPendingWipe(t2, protocol.WipeModeAll)
	if err := fx.SignOut(t.Context(), t2); err != nil { // confirms the wipe
		t.Error(err)
	}

	fx.checkPendingWipe(t2, "")
}

func TestSessionLimit(t *testing.T) {
	fx := newFixture(t, "p1", "p2")
	other, s2 := fx.signIn("p2")
	first, s := fx.signIn("p1")

	var last string
	for range account.MaxSessionsPerPerson {
		fx.advanceClock(time.Second)
		last, _ = fx.signIn("p1")
	}

	fx.wantSignedOut(first)
	fx.wantSignedIn(other, s2)
	if _, err := fx.Authenticate(t.Context(), last); err != nil {
		t.Error(err)
	}
	if got := fx.takeRevokedSessionIDs(); !slices.Equal(got, []string{s.ID}) {
		t.Errorf("OnRevoked got %v, want %v", got, s.ID)
	}
}

func TestSetSecretEndsSessions(t *testing.T) {
	fx := newFixture(t, "p1")
	token, s := fx.signIn("p1")
	if err := fx.SetSecret(t.Context(), "p1", goodPIN); err != nil {
		t.Fatal(err)
	}

	fx.wantSignedIn(token, s) // a repeat changes nothing
	if err := fx.SetSecret(t.Context(), "p1", "865214"); err != nil {
		t.Fatal(err)
	}

	fx.wantSignedOut(token)
	if got := fx.takeRevokedSessionIDs(); !slices.Equal(got, []string{s.ID}) {
		t.Errorf("OnRevoked got %v, want the ended sessions", got)
	}
	if fx.guessWrongPIN("p1", tablet, clientAddr) != 0 {
		t.Error("slowed down after one wrong PIN")
	}
	if _, _, err := fx.SignIn(t.Context(), "p1", goodPIN, tablet, clientAddr); !errors.Is(err, account.ErrInvalidCredentials) {
		t.Errorf("the old PIN: %v", err)
	}
	if _, _, err := fx.SignIn(t.Context(), "p1", "865214", tablet, clientAddr); err != nil {
		t.Errorf("the new PIN: %v", err)
	}
}

func TestRemoveSecret(t *testing.T) {
	fx := newFixture(t, "p1")
	token, s := fx.signIn("p1")
	for range 2 {
		if err := fx.RemoveSecret(t.Context(), "p1"); err != nil {
			t.Fatal(err)
		}
	}

	fx.wantSignedOut(token)
	if got := fx.takeRevokedSessionIDs(); !slices.Equal(got, []string{s.ID}) {
		t.Errorf("OnRevoked got %v, want the ended sessions", got)
	}
	if _, _, err := fx.SignIn(t.Context(), "p1", goodPIN, tablet, clientAddr); !errors.Is(err, account.ErrInvalidCredentials) {
		t.Errorf("without a secret: %v", err)
	}
}

func TestChangeSecret(t *testing.T) {
	fx := newFixture(t, "p1")
	t1, s1 := fx.signIn("p1")

	t2, s2 := fx.signIn("p1")
	if err := fx.ChangeSecret(t.Context(), "p1", wrongPIN, "865214", t2); !errors.Is(err, account.ErrInvalidCredentials) {
		t.Errorf("from a wrong PIN: %v", err)
	}

	var weak *account.WeakSecretError
	if err := fx.ChangeSecret(t.Context(), "p1", goodPIN, "111111", t2); !errors.As(err, &weak) {
		t.Errorf("to a weak PIN: %v", err)
	}

	fx.wantSignedIn(t1, s1)
	if err := fx.ChangeSecret(t.Context(), "p1", goodPIN, "865214", t2); err != nil {
		t.Fatal(err)
	}

	fx.wantSignedOut(t1)
	fx.wantSignedIn(t2, s2)
	if _, _, err := fx.SignIn(t.Context(), "p1", "865214", tablet, clientAddr); err != nil {
		t.Errorf("the new PIN: %v", err)
	}
	if err := fx.ChangeSecret(t.Context(), "nobody", goodPIN, "865214", ""); !errors.Is(err, account.ErrInvalidCredentials) {
		t.Errorf("of nobody: %v", err)
	}

	for range 5 {
		_ = fx.ChangeSecret(t.Context(), "p1", wrongPIN, "975325", t2)
	}

	var rateLimited *account.RateLimitError
	if err := fx.ChangeSecret(t.Context(), "p1", "865214", "975325", t2); !errors.As(err, &rateLimited) {
		t.Errorf("error after wrong PINs = %v, want a RateLimitError", err)
	}
}

func TestPasswordsAreComparedInNFC(t *testing.T) {
	fx := newFixture(t)
	const composed, decomposed = "phi\u1ebfu g\u1eedi", "phie\u0302\u0301u gu\u031b\u0309i"
	if err := fx.SetSecret(t.Context(), "p1", decomposed); err != nil {
		t.Fatal(err)
	}

	for _, pin := range []string{composed, decomposed} {
		if _, _, err := fx.SignIn(t.Context(), "p1", pin, tablet, clientAddr); err != nil {
			t.Errorf("%+q: %v", pin, err)
		}
	}
}

func TestDeviceAndPersonIDsAreValidated(t *testing.T) {
	fx := newFixture(t, "p1")
	for _, d := range []protocol.Device{
		{}, {ID: "a b"}, {ID: strings.Repeat("a", 65)}, {ID: "a", Name: strings.Repeat("ế", 81)}, {ID: "a", Name: "\xff"},
	} {
		if _, _, err := fx.SignIn(t.Context(), "p1", goodPIN, d, clientAddr); !errors.Is(err, account.ErrInvalidDevice) {
			t.Errorf("%+.50v: %v, want ErrInvalidDevice", d, err)
		}
	}

	token, s, err := fx.SignIn(
		t.Context(),
		"p1",
		goodPIN,
		protocol.Device{ID: strings.Repeat("a", 64), Name: " e\u0302\u0301\u202e \n" + strings.Repeat("ế", 78)},
		clientAddr,
	)
	if err != nil || s.Device.Name != "ế "+strings.Repeat("ế", 78) {
		t.Errorf("%+v, %v", s, err)
	}

	fx.wantSignedIn(token, s)
	for _, p := range []roster.PersonID{"", "a b", roster.PersonID(strings.Repeat("a", 1<<20))} {
		if err := fx.SetSecret(t.Context(), p, goodPIN); !errors.Is(err, account.ErrInvalidPersonID) {
			t.Errorf("SetSecret: %v, want ErrInvalidPersonID", err)
		}
		if _, _, err := fx.SignIn(t.Context(), p, goodPIN, tablet, clientAddr); !errors.Is(err, account.ErrInvalidCredentials) {
			t.Errorf("SignIn: %v, want ErrInvalidCredentials", err)
		}
	}

	for _, pin := range []string{"", "\xff", strings.Repeat("1", 1<<20)} {
		_, _, err := fx.SignIn(t.Context(), "p1", pin, protocol.Device{ID: "other"}, clientAddr)
		if !errors.Is(err, account.ErrInvalidCredentials) {
			t.Errorf("SignIn with %.10q: %v", pin, err)
		}
	}
}

func TestHashCostCanBeRaised(t *testing.T) {
	fx := newFixture(t, "p1")
	old, err := fx.store.Secret(t.Context(), "p1")
	if err != nil || !strings.HasPrefix(old, "$argon2id$v=19$m=64,t=1,p=1$") {
		t.Fatalf("%q, %v", old, err)
	}

	token, s := fx.signIn("p1")
	raised := newFixtureWithStore(t, fx.store, account.HashParams{MemoryKiB: 128, Iterations: 2, Threads: 1})
	raised.guessWrongPIN("p1", tablet, clientAddr)
	if stored, _ := fx.store.Secret(t.Context(), "p1"); stored != old {
		t.Error("secret was rehashed after a wrong PIN")
	}

	raised.signIn("p1")
	now, err := fx.store.Secret(t.Context(), "p1")
	if err != nil || !strings.HasPrefix(now, "$argon2id$v=19$m=128,t=2,p=1$") {
		t.Errorf("%q, %v", now, err)
	}

	raised.wantSignedIn(token, s)
	raised.signIn("p1")
	if again, _ := fx.store.Secret(t.Context(), "p1"); again != now {
		t.Error("secret was rehashed although the parameters are unchanged")
	}
}

func TestOutOfRangeHashParamsAreRejected(t *testing.T) {
	for _, p := range []account.HashParams{{MemoryKiB: 1 << 30}, {Iterations: 1000}, {Threads: 200}, {MemoryKiB: 4, Threads: 1}} {
		if _, err := account.New(account.Config{Store: sqlitetest.New(t).Accounts(), Params: p}); err == nil {
			t.Errorf("%+v was accepted", p)
		}
	}

	_, err := account.New(account.Config{Store: sqlitetest.New(t).Accounts(), Rand: io.LimitReader(strings.NewReader("x"), 1)})
	if err == nil {
		t.Error("started without randomness")
	}
}

func TestDamagedSecret(t *testing.T) {
	fx := newFixture(t)
	for _, s := range []string{"", "$", "$argon2id$v=19$m=4294967295,t=1,p=1$AAAAAAAAAAAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAA"} {
		if _, err := fx.store.SetSecret(t.Context(), "p1", s); err != nil {
			t.Fatal(err)
		}

		for range 20 { // these are not guesses
			_, _, err := fx.SignIn(t.Context(), "p1", goodPIN, tablet, clientAddr)
			if err == nil || errors.Is(err, account.ErrInvalidCredentials) || errors.As(err, new(*account.RateLimitError)) {
				t.Fatalf("%q: %v", s, err)
			}
		}

		if err := fx.SetSecret(t.Context(), "p1", goodPIN); err != nil {
			t.Errorf("SetSecret over a damaged one: %v", err)
		}

		fx.signIn("p1")
	}
}

func BenchmarkAuthenticate(b *testing.B) {
	s, err := account.New(account.Config{Store: sqlitetest.New(b).Accounts(), Params: account.HashParams{MemoryKiB: 64, Iterations: 1}})
	if err != nil {
		b.Fatal(err)
	}
	if err := s.SetSecret(b.Context(), "p1", "493817"); err != nil {
		b.Fatal(err)
	}

	token, _, err := s.SignIn(b.Context(), "p1", "493817", protocol.Device{ID: "d1"}, "10.0.0.1")
	if err != nil {
		b.Fatal(err)
	}

	for b.Loop() {
		if _, err := s.Authenticate(b.Context(), token); err != nil {
			b.Fatal(err)
		}
	}
}
