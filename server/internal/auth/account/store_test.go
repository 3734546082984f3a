package account_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/store/sqlite/sqlitetest"
)

// failingStore is a store that returns errDisk for session operations.
type failingStore struct{ account.Store }

var errDisk = errors.New("disk failure")

func (failingStore) AddSession(context.Context, account.StoredSession, string, int, time.Time) ([]account.StoredSession, error) {
	return nil, errDisk
}

func (failingStore) Session(context.Context, account.TokenHash) (account.StoredSession, error) {
	return account.StoredSession{}, errDisk
}

func (failingStore) EndSession(context.Context, account.TokenHash) (account.StoredSession, error) {
	return account.StoredSession{}, errDisk
}

func TestStoreErrors(t *testing.T) {
	fx := newFixture(t, "p1")
	token, s := fx.signIn("p1")
	fx.wantSignedIn(token, s)

	bad := newFixtureWithStore(t, failingStore{fx.store}, fastHashParams)
	for range 20 {
		if _, _, err := bad.SignIn(t.Context(), "p1", goodPIN, tablet, clientAddr); !errors.Is(err, errDisk) {
			t.Fatalf("SignIn: %v", err)
		}
	}

	if _, err := bad.Authenticate(t.Context(), token); !errors.Is(err, errDisk) {
		t.Errorf("Authenticate() error = %v, want errDisk", err)
	}
	if err := bad.SignOut(t.Context(), token); !errors.Is(err, errDisk) {
		t.Errorf("SignOut: %v", err)
	}
	if len(bad.takeRevokedSessionIDs()) > 0 {
		t.Error("OnRevoked was called for a session that did not end")
	}
}

// storeWithFailingSessionLookup fails every session lookup.
type storeWithFailingSessionLookup struct{ account.Store }

func (storeWithFailingSessionLookup) Session(context.Context, account.TokenHash) (account.StoredSession, error) {
	return account.StoredSession{}, errors.New("the store was asked")
}

func TestNewSessionIsCached(t *testing.T) {
	fx := newFixtureWithStore(t, storeWithFailingSessionLookup{sqlitetest.New(t).Accounts()}, fastHashParams, "an")
	token, _ := fx.signIn("an")
	if _, err := fx.Authenticate(t.Context(), token); err != nil {
		t.Error(err)
	}
}
