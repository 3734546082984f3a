package account_test

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

var unknownDevice = protocol.Device{ID: "stranger-0123456789"}

func TestWrongPINsAreSlowedDown(t *testing.T) {
	for _, person := range []roster.PersonID{"p1", "nobody"} { // known and unknown accounts behave the same
		fx := newFixture(t, "p1")
		for i := range 5 {
			if w := fx.guessWrongPIN(person, unknownDevice, clientAddr); w != 0 {
				t.Fatalf("%s: wait %v before guess %d", person, w, i+1)
			}
		}

		for _, want := range []time.Duration{1, 2, 4, 8, 16, 32, 60, 60, 60} {
			want *= time.Second
			if w := fx.guessWrongPIN(person, unknownDevice, clientAddr); w != want {
				t.Fatalf("%s: wait %v, want %v", person, w, want)
			}

			fx.advanceClock(want - time.Millisecond)
			if w := fx.guessWrongPIN(person, unknownDevice, clientAddr); w != time.Millisecond {
				t.Fatalf("%s: wait another %v", person, w)
			}

			fx.advanceClock(time.Millisecond)
			if w := fx.guessWrongPIN(person, unknownDevice, clientAddr); w != 0 {
				t.Fatalf("%s: wait %v after the wait", person, w)
			}
		}
	}
}

func TestCorrectPINResetsBackoff(t *testing.T) {
	fx := newFixture(t, "p1")
	for range 3 {
		for range 4 {
			if w := fx.guessWrongPIN("p1", tablet, clientAddr); w != 0 {
				t.Fatalf("wait %v", w)
			}
		}
		fx.signIn("p1")
	}

	for range 8 {
		fx.guessWrongPIN("p1", tablet, clientAddr)
	}

	var rateLimited *account.RateLimitError
	if _, _, err := fx.SignIn(t.Context(), "p1", goodPIN, tablet, clientAddr); !errors.As(err, &rateLimited) {
		t.Fatalf("the right PIN within the wait: %v", err)
	}

	fx.advanceClock(rateLimited.RetryAfter)
	fx.signIn("p1")
	if w := fx.guessWrongPIN("p1", tablet, clientAddr); w != 0 {
		t.Errorf("wait %v after the right PIN", w)
	}
}

// While one device guesses everyone's PINs as fast as allowed, new tablets behind the same access point can sign in
// without delay.
func TestGuessingDeviceDoesNotBlockOthers(t *testing.T) {
	people := []roster.PersonID{"p1", "p2", "p3", "p4", "p5"}
	fx := newFixture(t, people...)
	for minute := range 30 {
		for second := range 60 {
			for range 20 {
				fx.guessWrongPIN(people[second%len(people)], unknownDevice, clientAddr)
			}
			fx.advanceClock(time.Second)
		}
		fresh := protocol.Device{ID: fmt.Sprintf("fresh-tablet-%08d", minute)}
		if _, _, err := fx.SignIn(t.Context(), people[minute%len(people)], goodPIN, fresh, clientAddr); err != nil {
			t.Fatalf("after %d minutes: %v", minute+1, err)
		}
	}
}

func TestKnownDeviceIsNotBlockedByOthers(t *testing.T) {
	fx := newFixture(t, "p1")
	fx.signIn("p1")
	for range 50 {
		fx.guessWrongPIN("p1", unknownDevice, clientAddr)
		fx.advanceClock(time.Minute)
	}

	for fx.guessWrongPIN("p1", unknownDevice, clientAddr) == 0 {
	}

	if fx.guessWrongPIN("p1", tablet, clientAddr) != 0 {
		t.Error("known device is blocked by a stranger's guesses")
	}

	for range 4 {
		fx.guessWrongPIN("p1", tablet, clientAddr)
	}

	if fx.guessWrongPIN("p1", tablet, clientAddr) == 0 {
		t.Error("known device is never rate limited")
	}
}

func TestNewPINClearsBackoff(t *testing.T) {
	fx := newFixture(t, "p1")
	for range 9 {
		fx.guessWrongPIN("p1", unknownDevice, clientAddr)
	}

	if err := fx.SetSecret(t.Context(), "p1", "865214"); err != nil {
		t.Fatal(err)
	}
	if _, _, err := fx.SignIn(t.Context(), "p1", "865214", unknownDevice, clientAddr); err != nil {
		t.Errorf("with the new PIN: %v", err)
	}
}

func TestConcurrentGuessesGetNoExtraAttempts(t *testing.T) {
	fx := newFixture(t, "p1")
	var tried atomic.Int32
	var wg sync.WaitGroup
	for i := range 100 {
		wg.Go(func() {
			from := fmt.Sprintf("10.0.0.%d", i)
			_, _, err := fx.SignIn(t.Context(), "p1", fmt.Sprintf("7%05d", i*317), unknownDevice, from)
			var rateLimited *account.RateLimitError
			switch {
			case errors.Is(err, account.ErrInvalidCredentials):
				tried.Add(1)
			case !errors.As(err, &rateLimited):
				t.Errorf("SignIn: %v", err)
			}
		})
	}

	wg.Wait()
	if n := tried.Load(); n != 5 {
		t.Errorf("%d of 100 concurrent guesses were checked, want 5", n)
	}
}

func numberedDevice(i int) protocol.Device {
	return protocol.Device{ID: fmt.Sprintf("numbered-%08d", i)}
}

func TestClockSetBackLocksNobodyOut(t *testing.T) {
	fx := newFixture(t, "p1")
	for range 40 {
		fx.guessWrongPIN("p1", unknownDevice, clientAddr)
		fx.advanceClock(time.Minute)
	}

	fx.guessWrongPIN("p1", unknownDevice, clientAddr)
	fx.advanceClock(-24 * 365 * time.Hour)
	if w := fx.guessWrongPIN("p1", unknownDevice, clientAddr); w > time.Minute {
		t.Errorf("wait %v", w)
	}

	fx.advanceClock(time.Minute)
	fx.signIn("p1")
}

func TestCancelledAttemptsAreNotCountedAsFailures(t *testing.T) {
	fx := newFixture(t, "p1")
	ctx, cancel := context.WithCancelCause(t.Context())
	gone := errors.New("the device has gone")
	cancel(gone)

	for range 50 {
		if _, _, err := fx.SignIn(ctx, "p1", wrongPIN, unknownDevice, clientAddr); !errors.Is(err, gone) {
			t.Fatalf("SignIn: %v", err)
		}
	}

	for range 4 {
		if w := fx.guessWrongPIN("p1", unknownDevice, clientAddr); w != 0 {
			t.Fatalf("wait %v", w)
		}
	}

	fx.signIn("p1")
}

// blockingStore is a store whose Secret method blocks until the test lets it continue.
type blockingStore struct {
	account.Store
	entered, proceed chan struct{}
}

func (s *blockingStore) Secret(ctx context.Context, p roster.PersonID) (string, error) {
	s.entered <- struct{}{}
	<-s.proceed
	return s.Store.Secret(ctx, p)
}

func TestConcurrentHashesAreBounded(t *testing.T) {
	fx := newFixture(t, "p1", "p2", "p3")
	held := &blockingStore{fx.store, make(chan struct{}, 8), make(chan struct{})}

	two := newFixtureWithStore(t, held, account.HashParams{MemoryKiB: 64, Iterations: 1, Threads: 1, MaxConcurrent: 2})
	var wg sync.WaitGroup
	for _, p := range []roster.PersonID{"p1", "p2"} {
		wg.Go(func() {
			if _, _, err := two.SignIn(t.Context(), p, goodPIN, tablet, clientAddr); err != nil {
				t.Errorf("SignIn: %v", err)
			}
		})
	}

	<-held.entered
	<-held.entered
	ctx, cancel := context.WithCancel(t.Context())
	third := make(chan error, 1)
	go func() {
		_, _, err := two.SignIn(ctx, "p3", goodPIN, tablet, clientAddr)
		third <- err
	}()
	cancel()
	if err := <-third; !errors.Is(err, context.Canceled) {
		t.Errorf("third concurrent SignIn error = %v, want context.Canceled", err)
	}

	close(held.proceed)
	wg.Wait()
}

// All rooms of a server share one limit on concurrent hash computations.
func TestHashesOfAllRoomsAreBounded(t *testing.T) {
	_, limit := account.HashSlotsInUse()
	entered := make(chan struct{}, limit)
	proceed := make(chan struct{})
	var wg sync.WaitGroup
	for range limit {
		fx := newFixture(t, "p1")
		room := newFixtureWithStore(t, &blockingStore{fx.store, entered, proceed}, account.HashParams{
			MemoryKiB:  64,
			Iterations: 1,
			Threads:    1,
		})

		wg.Go(func() {
			if _, _, err := room.SignIn(t.Context(), "p1", goodPIN, tablet, clientAddr); err != nil {
				t.Errorf("SignIn: %v", err)
			}
		})
	}

	for range limit {
		<-entered
	}

	if now, _ := account.HashSlotsInUse(); now != limit {
		t.Errorf("%d rooms are hashing, but %d slots are in use", limit, now)
	}

	close(proceed)
	wg.Wait()
}

// secretChangingStore simulates a concurrent PIN change. It replaces the secret after the service has compared the PIN
// and before AddSession runs.
type secretChangingStore struct {
	account.Store
	secrets []string
}

func (s *secretChangingStore) AddSession(
	ctx context.Context,
	r account.StoredSession,
	secret string,
	limit int,
	now time.Time,
) ([]account.StoredSession, error) {
	if len(s.secrets) > 0 {
		if _, err := s.SetSecret(ctx, r.Person, s.secrets[0]); err != nil {
			return nil, err
		}
		s.secrets = s.secrets[1:]
	}
	return s.Store.AddSession(ctx, r, secret, limit, now)
}

func TestSecretThatChangesDuringSignIn(t *testing.T) {
	fx := newFixture(t, "p1", "p2", "p3")
	same, err := fx.store.Secret(t.Context(), "p2") // the same PIN with another salt
	if err != nil {
		t.Fatal(err)
	}
	if err := fx.SetSecret(t.Context(), "p3", "865214"); err != nil {
		t.Fatal(err)
	}

	other, err := fx.store.Secret(t.Context(), "p3")
	if err != nil {
		t.Fatal(err)
	}

	store := &secretChangingStore{fx.store, []string{same}}
	c := newFixtureWithStore(t, store, fastHashParams)
	token, s := c.signIn("p1")
	c.wantSignedIn(token, s)
	store.secrets = []string{other}
	if _, _, err := c.SignIn(t.Context(), "p1", goodPIN, tablet, clientAddr); !errors.Is(err, account.ErrInvalidCredentials) {
		t.Errorf("with the PIN that was replaced: %v", err)
	}
}

func TestConcurrentSignIns(t *testing.T) {
	fx := newFixture(t, "p1", "p2", "p3", "p4")
	var wg sync.WaitGroup
	for i := range 8 {
		wg.Go(func() {
			person := roster.PersonID(fmt.Sprintf("p%d", i%4+1))
			for range 10 {
				token, s, err := fx.SignIn(t.Context(), person, goodPIN, tablet, clientAddr)
				if rateLimited := (*account.RateLimitError)(nil); errors.As(err, &rateLimited) {
					fx.advanceClock(rateLimited.RetryAfter)
					continue
				}

				if err != nil {
					t.Errorf("SignIn: %v", err)
					return
				}

				if got, err := fx.Authenticate(t.Context(), token); err != nil || got != s {
					t.Errorf("Authenticate() = %v, %v, want the new session", got, err)
				}
				if err := fx.SignOut(t.Context(), token); err != nil {
					t.Errorf("SignOut: %v", err)
				}

				fx.wantSignedOut(token)
			}
		})
	}

	wg.Wait()
}
