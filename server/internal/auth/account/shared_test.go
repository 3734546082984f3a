package account_test

import (
	"context"
	"crypto/sha256"
	"errors"
	"slices"
	"testing"

	"phonghop/server/internal/auth/account"
	"phonghop/shared/domain/roster"
)

// fakeSharedStore is a SharedStore that pretends that another room or node has ended some sessions.
type fakeSharedStore struct {
	account.Store
	endedIDs []string
}

func (s *fakeSharedStore) EndedSessions(context.Context, []string) ([]string, error) {
	return s.endedIDs, nil
}

func (*fakeSharedStore) HomeRoom(context.Context, roster.PersonID) (string, bool, error) {
	return "", false, nil
}

func TestRevokeSessionsEndedElsewhere(t *testing.T) {
	fx := newFixture(t, "p1", "p2")
	store := &fakeSharedStore{Store: fx.store}

	room := newFixtureWithStore(t, store, fastHashParams)
	token, gone := room.signIn("p1")
	other, _ := room.signIn("p2")
	for _, one := range []string{token, other} {
		if _, err := room.Authenticate(t.Context(), one); err != nil {
			t.Fatal(err)
		}
	}

	if _, err := fx.store.EndSession(t.Context(), sha256.Sum256([]byte(token))); err != nil {
		t.Fatal(err)
	}

	var callbacks []string
	room.OnRevoked(func(id string) { callbacks = append(callbacks, id) })

	store.endedIDs = []string{gone.ID}
	if err := room.RevokeSessionsEndedElsewhere(t.Context(), []string{"open"}); err != nil || !slices.Equal(callbacks, store.endedIDs) {
		t.Errorf("OnRevoked got %v (error %v), want the ended session", callbacks, err)
	}
	if _, err := room.Authenticate(t.Context(), token); !errors.Is(err, account.ErrNoSession) {
		t.Errorf("Authenticate() error = %v, want ErrNoSession", err)
	}
	if _, err := room.Authenticate(t.Context(), other); err != nil {
		t.Errorf("Authenticate() of an active session: %v", err)
	}
}
