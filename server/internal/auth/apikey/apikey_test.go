package apikey_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"phonghop/server/internal/auth/apikey"
	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

type fixture struct {
	kvstore.Store
	keys     *apikey.Service
	now      time.Time
	writeErr error
	key      string
	keyID    string
}

func (f *fixture) Put(ctx context.Context, file kvstore.File) error {
	if f.writeErr != nil {
		return f.writeErr
	}
	return f.Store.Put(ctx, file)
}

var settings = protocol.ServiceAccountSettings{Name: "Lịch", Scopes: protocol.Scopes()}

// newFixture returns a service with the account "a", which has one key.
func newFixture(t *testing.T) *fixture {
	f := &fixture{Store: sqlitetest.New(t).KVStore(), now: time.Date(2026, 11, 23, 1, 0, 0, 0, time.UTC)}
	var err error
	if f.keys, err = apikey.Open(t.Context(), f, func() time.Time { return f.now }); err == nil {
		err = f.keys.Save(t.Context(), "a", settings, "owner")
	}
	if err == nil {
		f.keyID, f.key, err = f.keys.IssueKey(t.Context(), "a")
	}
	if err != nil {
		t.Fatal(err)
	}

	return f
}

func wantRefusal(t *testing.T, err error, code, what string) {
	t.Helper()
	if got, ok := errors.AsType[*roster.Refusal](err); !ok || got.Code != code || got.What != what {
		t.Errorf("got %v, want %s (%s)", err, code, what)
	}
}

func TestSaveChecksSettingsAndLimit(t *testing.T) {
	s := newFixture(t).keys
	ctx := t.Context()
	wantRefusal(t, s.Save(ctx, "a/b", settings, "owner"), protocol.CodeInvalid, "account")
	wantRefusal(t, s.Save(ctx, "b", protocol.ServiceAccountSettings{Scopes: settings.Scopes}, "owner"), protocol.CodeInvalid, "name")

	for _, scopes := range [][]protocol.Scope{nil, {"admin"}, {protocol.ScopeTasksRead, "admin"}} {
		wantRefusal(
			t,
			s.Save(ctx, "b", protocol.ServiceAccountSettings{Name: "b", Scopes: scopes}, "owner"),
			protocol.CodeInvalid,
			"scopes",
		)
	}

	var err error
	for i := range protocol.MaxServiceAccounts {
		err = s.Save(ctx, fmt.Sprint(i), settings, "owner")
	}

	wantRefusal(t, err, protocol.CodeTooMany, "accounts")
	if s.Save(ctx, "a", settings, "other") != nil {
		t.Error("an account cannot be changed at the limit")
	}
}

func TestNewKeyDisplacesOnlyARevokedOne(t *testing.T) {
	f := newFixture(t)
	ctx := t.Context()
	var err error
	for range protocol.MaxAPIKeys {
		_, _, err = f.keys.IssueKey(ctx, "a")
	}

	wantRefusal(t, err, protocol.CodeTooMany, "keys")
	if err := f.keys.RevokeKey(ctx, "a", f.keyID); err != nil {
		t.Fatal(err)
	}
	if _, _, err := f.keys.IssueKey(ctx, "a"); err != nil || len(f.keys.Accounts()[0].Keys) != protocol.MaxAPIKeys {
		t.Errorf("after a revocation: %v", err)
	}
	if _, err := f.keys.Authenticate(ctx, f.key); !errors.Is(err, apikey.ErrUnknownKey) {
		t.Errorf("the displaced key: %v", err)
	}
}

// A revocation that was not stored must not look successful until the next restart.
func TestFailedWriteChangesNothing(t *testing.T) {
	f := newFixture(t)
	f.writeErr = errors.New("disk full")
	if err := f.keys.RevokeKey(t.Context(), "a", f.keyID); !errors.Is(err, f.writeErr) || !f.keys.Accounts()[0].Keys[0].Revoked.IsZero() {
		t.Errorf("got %v, %+v", err, f.keys.Accounts())
	}
}

func TestRateLimit(t *testing.T) { // [I3]
	f := newFixture(t)
	for _, want := range []int{200, 20} {
		allowed := 0
		for range 300 {
			if _, err := f.keys.Authenticate(t.Context(), f.key); err == nil {
				allowed++
			} else if !errors.Is(err, apikey.ErrRateLimited) {
				t.Fatal(err)
			}
		}

		if allowed != want {
			t.Errorf("%d requests were allowed, want %d", allowed, want)
		}

		f.now = f.now.Add(time.Second)
	}
}
