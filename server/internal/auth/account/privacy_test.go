package account_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// brokenStore is a store whose methods fail.
type brokenStore struct{ account.Store }

func (brokenStore) Secret(_ context.Context, _ roster.PersonID) (string, error) {
	return "", errors.New("torn")
}

func (brokenStore) RemoveSecret(context.Context, roster.PersonID) ([]account.StoredSession, error) {
	return nil, errors.New("torn")
}

func (brokenStore) WipeSession(context.Context, roster.PersonID, string) (account.StoredSession, error) {
	return account.StoredSession{}, errors.New("torn")
}

func (brokenStore) Sessions(context.Context, roster.PersonID) ([]account.StoredSession, error) {
	return nil, errors.New("torn")
}

// Errors must not contain person IDs. Errors are written to the log, and a person ID can reveal the person's name.
func TestErrorsContainNoPersonID(t *testing.T) {
	s, err := account.New(account.Config{
		Store:  brokenStore{sqlitetest.New(t).Accounts()},
		Params: account.HashParams{MemoryKiB: 64, Iterations: 1},
	})
	if err != nil {
		t.Fatal(err)
	}

	ctx := context.Background()
	who := roster.PersonID("nguyen-thi-van")
	pin := "402917"

	_, _, signIn := s.SignIn(ctx, who, pin, protocol.Device{ID: "tablet-of-the-room"}, "10.0.0.1")
	_, lost := s.EndSessionAndRequestDeviceWipe(ctx, who, "s1")
	_, list := s.Sessions(ctx, who)
	for what, err := range map[string]error{
		"sign in": signIn, "set": s.SetSecret(ctx, who, pin), "change": s.ChangeSecret(ctx, who, pin, "583026", ""),
		"remove": s.RemoveSecret(ctx, who), "lose": lost, "list": list,
	} {
		if err == nil || strings.Contains(err.Error(), string(who)) || strings.Contains(err.Error(), pin) {
			t.Errorf("%s: %v", what, err)
		}
	}
}
