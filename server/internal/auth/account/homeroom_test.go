package account_test

import (
	"context"
	"errors"
	"reflect"
	"slices"
	"testing"

	"phonghop/server/internal/auth/account"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// guestOnlyStore reports that everybody belongs to another room. Its Store is nil, so any other use of it panics.
type guestOnlyStore struct{ fakeSharedStore }

func (*guestOnlyStore) HomeRoom(context.Context, roster.PersonID) (string, bool, error) {
	return "Phòng A", true, nil
}

func TestEveryAccountMethodIsClassified(t *testing.T) { // [H40b]
	s := newFixtureWithStore(t, &guestOnlyStore{}, fastHashParams).Service
	ctx := t.Context()
	errorOf := func(_ any, err error) error { return err }

	homeRoomOnly := map[string]error{
		"RequireHomeRoom":                s.RequireHomeRoom(ctx, "p1"),
		"SetSecret":                      s.SetSecret(ctx, "p1", "730591"),
		"ResetSecret":                    s.ResetSecret(ctx, "p1", "730591", roster.Person{ID: "admin"}),
		"ResetFromConsole":               s.ResetFromConsole(ctx, "p1", "730591"),
		"RemoveSecret":                   s.RemoveSecret(ctx, "p1"),
		"EnsureAccount":                  s.EnsureAccount(ctx, "p1"),
		"IssueAdmissionCode":             errorOf(s.IssueAdmissionCode(ctx, "p1")),
		"EndSession":                     errorOf(s.EndSession(ctx, "p1", "id")),
		"EndSessionAndRequestDeviceWipe": errorOf(s.EndSessionAndRequestDeviceWipe(ctx, "p1", "id")),
	}

	byThePerson := []string{ // they need the person's secret or session
		"SignIn", "SignInWithKey", "SignInWithRules", "SignOut", "Authenticate", "CheckSecret", "ChangeSecret", "ReplaceRecoveryCodes",
		"CacheKey", "SaveIdleLock", "RecordUse", "SecretGenerationForSession",
	}
	readOnly := []string{"Details", "Sessions", "PINResets", "SecretGeneration", "IdleLock", "IsExpired", "AccountsUnderAttack", "Now"}
	ofTheRoom := []string{ // they concern the room's own clock, key, cache or wiring
		"ShiftSessions", "ReencryptTOTP", "RevokeSessionsEndedElsewhere", "SetIdentityProvider", "OnRevoked", "OnPINGuessing",
	}

	for name, err := range homeRoomOnly {
		if !account.IsOtherRoom(err) {
			t.Errorf("%s for a guest: %v", name, err)
		}
	}

	others := slices.Concat(byThePerson, readOnly, ofTheRoom)
	service := reflect.TypeOf(s)
	for n := range service.NumMethod() {
		name := service.Method(n).Name
		_, isGuarded := homeRoomOnly[name]
		if !isGuarded && !slices.Contains(others, name) {
			t.Errorf("%s is not classified; if it changes an account for somebody else, it must call RequireHomeRoom", name)
		}
	}
}

type trustingProvider struct{}

func (trustingProvider) Verify(context.Context, roster.PersonID, string) error { return nil }

// A link may be older than the person's move to another home room.
func TestIdentityProviderCannotSignInAGuest(t *testing.T) { // [H40b]
	home := newFixture(t, "p1")
	room := newFixtureWithStore(t, &guestOnlyStore{fakeSharedStore{Store: home.store}}, fastHashParams)
	room.SetIdentityProvider(trustingProvider{})
	request := protocol.SignInRequest{Person: "p1", PIN: "any password", External: true, Device: protocol.Device{ID: "tablet"}}

	_, _, err := room.SignInWithKey(t.Context(), request, "10.0.0.1")

	if !errors.Is(err, account.ErrInvalidCredentials) {
		t.Errorf("error = %v", err)
	}
}
