package account_test

import (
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

const tabletDeviceKey = "key-of-the-tablet"

func (fx *fixture) trySignIn(person roster.PersonID, pin string, device protocol.Device, key string) error {
	_, _, err := fx.SignInWithKey(
		fx.t.Context(),
		protocol.SignInRequest{Person: string(person), PIN: pin, Device: device, DeviceKey: key},
		clientAddr,
	)
	return err
}

func (fx *fixture) wantSignInResult(person roster.PersonID, pin string, device protocol.Device, key string, want error) {
	fx.t.Helper()
	if err := fx.trySignIn(person, pin, device, key); !errors.Is(err, want) {
		fx.t.Fatalf("%s on %s: %v, want %v", person, device.ID, err, want)
	}
}

// exhaustGuessLimits makes wrong guesses until the rate limits of both the account and the client address are reached.
func (fx *fixture) exhaustGuessLimits(person roster.PersonID) {
	for i := range 300 {
		fx.guessWrongPIN(person, numberedDevice(i), clientAddr)
		fx.guessWrongPIN(roster.PersonID(fmt.Sprint("q", i)), numberedDevice(i), clientAddr)
	}
}

func isBlockedError(err error) bool {
	var rateLimited *account.RateLimitError
	return errors.As(err, &rateLimited) && rateLimited.SharedLimitReached
}

// An attacker cannot exceed an account's limit on PIN guesses. The attacker in this test has a valid account, changes
// devices, addresses and rooms, and guesses in parallel. Server restarts and the victim's sign-ins do not reset the
// limit.
func TestAccountGuessLimitCannotBeBypassed(t *testing.T) {
	first := newFixture(t, "victim", "attacker")
	first.signIn("victim")

	var checked, n atomic.Int32
	for minute := range 60 {
		var wg sync.WaitGroup
		for range 3 {
			room := newFixtureWithStore(t, first.store, fastHashParams)
			room.advanceClock(time.Duration(minute) * time.Minute)
			room.signIn("victim")

			for range 8 {
				i := int(n.Add(1))
				room.wantSignInResult("attacker", goodPIN, numberedDevice(i), "", nil)
				wg.Go(func() {
					_, _, err := room.SignIn(t.Context(), "victim", wrongPIN, numberedDevice(i), fmt.Sprintf("10.0.%d.%d", i/200, i%200))
					if errors.Is(err, account.ErrInvalidCredentials) {
						checked.Add(1)
					}
				})
			}
		}

		wg.Wait()
	}

	if got := checked.Load(); got != 15+59 {
		t.Errorf("%d guesses were checked in an hour, want 15 and one a minute", got)
	}
}

func TestAddressGuessLimitAppliesAcrossAccounts(t *testing.T) {
	for format, want := range map[string]int{
		"10.0.0.1:%d":          200,
		"[::ffff:10.0.0.1]:%d": 200,
		"2001:db8:1:2::%x":     200,
		"2001:db8:1:%x::1":     400,
		"pipe%d":               200,
	} {
		fx := newFixture(t, "attacker")
		checked := 0
		for i := range 500 {
			from := fmt.Sprintf(format, i+1)
			_, _, _ = fx.SignIn(t.Context(), "attacker", goodPIN, tablet, from) // refills nothing
			if fx.guessWrongPIN(roster.PersonID(fmt.Sprint("p", i)), numberedDevice(i), from) == 0 {
				checked++
			}
		}

		if checked != want {
			t.Errorf("%s: %d guesses were checked, want %d", format, checked, want)
		}
		if got := fx.AccountsUnderAttack(); len(got) != 1 || got[0] != "" {
			t.Errorf("%s: alerts %q", format, got)
		}
	}
}

func TestManyUsersBehindOneAddress(t *testing.T) {
	fx := newFixture(t)
	var wg sync.WaitGroup
	for i := range 400 { // forty of them mistype twice
		person := roster.PersonID(fmt.Sprint("p", i))
		if err := fx.SetSecret(t.Context(), person, goodPIN); err != nil {
			t.Fatal(err)
		}

		wg.Go(func() {
			if i < 40 {
				_ = fx.trySignIn(person, wrongPIN, numberedDevice(i), "")
				_ = fx.trySignIn(person, wrongPIN, numberedDevice(i), "")
			}
			if err := fx.trySignIn(person, goodPIN, numberedDevice(i), ""); err != nil {
				t.Errorf("%s: %v", person, err)
			}
		})
	}

	wg.Wait()
	if got := fx.AccountsUnderAttack(); len(got) > 0 {
		t.Errorf("false alerts: %q", got)
	}
}

func TestKnownDeviceCanSignInDuringAttack(t *testing.T) {
	fx := newFixture(t, "p1")
	fx.wantSignInResult("p1", goodPIN, tablet, tabletDeviceKey, nil)
	for i := range 9 { // shared devices do not evict it
		fx.wantSignInResult("p1", goodPIN, protocol.Device{ID: fmt.Sprint("shared-", i), Shared: true}, "key", nil)
	}

	fx = newFixtureWithStore(t, fx.store, fastHashParams) // a restart
	fx.exhaustGuessLimits("p1")
	for i := range 50 { // the attacker has seen the tablet's id
		for _, key := range []string{"", fmt.Sprint(i)} {
			if err := fx.trySignIn("p1", goodPIN, tablet, key); !isBlockedError(err) {
				t.Fatalf("with a forged id: %v", err)
			}
		}
	}

	fx.wantSignInResult("p1", wrongPIN, tablet, tabletDeviceKey, account.ErrInvalidCredentials)
	fx.wantSignInResult("p1", goodPIN, tablet, tabletDeviceKey, nil)

	checked := 0
	for range 60 { // whoever holds the tablet has a bounded budget too
		fx.exhaustGuessLimits("p1")
		if errors.Is(fx.trySignIn("p1", wrongPIN, tablet, tabletDeviceKey), account.ErrInvalidCredentials) {
			checked++
		}
		fx.advanceClock(time.Minute)
	}

	if checked > 10+4 {
		t.Errorf("%d guesses in an hour on the known device", checked)
	}
}

func TestLostDeviceIsNoLongerKnown(t *testing.T) {
	fx := newFixture(t, "p1")
	_, session := fx.signIn("p1")
	if _, err := fx.EndSessionAndRequestDeviceWipe(t.Context(), "p1", session.ID); err != nil {
		t.Fatal(err)
	}

	fx.exhaustGuessLimits("p1")
	if err := fx.trySignIn("p1", goodPIN, tablet, ""); !isBlockedError(err) {
		t.Errorf("the lost device: %v", err)
	}
}

func TestPINChangeCountsTowardsGuessLimit(t *testing.T) {
	fx := newFixture(t, "p1")
	token, _ := fx.signIn("p1")
	fx.exhaustGuessLimits("p1")
	if err := fx.ChangeSecret(t.Context(), "p1", goodPIN, "865214", ""); !isBlockedError(err) {
		t.Errorf("from an unknown device: %v", err)
	}
	if err := fx.ChangeSecret(t.Context(), "p1", goodPIN, "865214", token); err != nil {
		t.Errorf("from the own device: %v", err)
	}
}

func TestAdmissionLetsOneDeviceTryThePIN(t *testing.T) {
	fx := newFixture(t, "p1", "p2")
	borrowed := protocol.Device{ID: "borrowed"}
	admit := func() string {
		t.Helper()
		a, err := fx.IssueAdmissionCode(t.Context(), "p1")
		if err != nil {
			t.Fatal(err)
		}
		return a.Code
	}

	wantBlocked := func(what string, person roster.PersonID, pin, key string) {
		t.Helper()
		var rateLimited *account.RateLimitError
		if err := fx.trySignIn(person, pin, borrowed, key); !errors.As(err, &rateLimited) {
			t.Fatalf("%s: %v", what, err)
		}
	}

	fx.exhaustGuessLimits("p1")
	code := admit()
	wantBlocked("before the code", "p1", goodPIN, "k")
	wantBlocked("another person", "p2", code, "k")

	for range 2 { // the first answer may be lost
		fx.wantSignInResult("p1", code, borrowed, "k", account.ErrAdmissionCodeAccepted)
	}

	wantBlocked("the code on a second device", "p1", code, "other")
	wantBlocked("the PIN on a second device", "p1", goodPIN, "other")
	for range 5 {
		fx.wantSignInResult("p1", wrongPIN, borrowed, "k", account.ErrInvalidCredentials)
	}

	fx.wantSignInResult("p1", code, borrowed, "k", account.ErrAdmissionCodeAccepted)
	wantBlocked("a sixth attempt", "p1", goodPIN, "k")

	code = admit()
	fx.advanceClock(10 * time.Minute)
	fx.exhaustGuessLimits("p1")
	wantBlocked("an expired code", "p1", code, "k")

	fx.wantSignInResult("p1", admit(), borrowed, "k", account.ErrAdmissionCodeAccepted)
	fx.wantSignInResult("p1", goodPIN, borrowed, "k", nil)
	if _, err := fx.IssueAdmissionCode(t.Context(), "p1"); err == nil {
		t.Error("a secretary can issue codes without limit")
	}
}

func TestSlowGuessingRaisesAnAlert(t *testing.T) {
	fx := newFixture(t, "p1")
	calls := 0
	fx.OnPINGuessing(func(roster.PersonID) { calls++ })

	for i := range 24 { // always within the budget
		if fx.guessWrongPIN("p1", numberedDevice(i), clientAddr) != 0 {
			t.Fatal("blocked")
		}
		fx.advanceClock(2 * time.Minute)
	}

	if got := fx.AccountsUnderAttack(); len(got) != 1 || got[0] != "p1" || calls != 1 {
		t.Errorf("alerts %q, reported %d times", got, calls)
	}

	fx.advanceClock(time.Hour)
	if len(fx.AccountsUnderAttack()) > 0 {
		t.Error("the alert never ends")
	}
}

func TestPINResetNoticeSurvivesSignInsAndMoreResets(t *testing.T) {
	fx := newFixture(t, "p1")
	for i := range 30 {
		if err := fx.ResetSecret(t.Context(), "p1", goodPIN, roster.Person{ID: roster.PersonID(fmt.Sprint("admin", i))}); err != nil {
			t.Fatal(err)
		}
		fx.signIn("p1")
	}

	for _, step := range []struct {
		days, want int
	}{{0, 10}, {89, 10}, {300, 10}, {0, 0}} {
		fx.advanceClock(time.Duration(step.days) * 24 * time.Hour)
		fx.signIn("p1")
		got, err := fx.PINResets(t.Context(), "p1")
		if err != nil || len(got) != step.want || (step.want > 0 && (got[0].SecretaryID != "admin0" || got[9].SecretaryID != "admin29")) {
			t.Fatalf("%d days later: %+v, %v", step.days, got, err)
		}
	}
}
