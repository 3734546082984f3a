//go:build unix

package postgres_test

import (
	"errors"
	"testing"
	"time"

	"phonghop/server/internal/account"
	"phonghop/server/internal/document"
	"phonghop/server/internal/drawer"
	"phonghop/server/internal/notebook"
	"phonghop/server/internal/outbox"
	"phonghop/server/internal/postgres"
	"phonghop/server/internal/postgres/pgtest"
	"phonghop/server/internal/signin"
	"phonghop/server/internal/storetest"
	"phonghop/shared/protocol"
)

func TestAccounts(t *testing.T) {
	storetest.Accounts(t, func(t *testing.T) func() account.Store {
		open := reopening(t)
		return func() account.Store { return open().Accounts() }
	})
}

func TestSignIns(t *testing.T) {
	storetest.SignIns(t, func(t *testing.T) func() signin.Store {
		open := reopening(t)
		return func() signin.Store { return open().SignIns() }
	})
}

func TestNotes(t *testing.T) {
	storetest.Notes(t, func(t *testing.T) func() notebook.Store {
		open := reopening(t)
		return func() notebook.Store { return open().Notes() }
	})
}

func TestOutbox(t *testing.T) {
	storetest.Outbox(t, func(t *testing.T) func() outbox.Store {
		open := reopening(t)
		return func() outbox.Store { return open().Outbox() }
	})
}

func TestDrawer(t *testing.T) {
	storetest.Drawer(t, func(t *testing.T) func() drawer.Store {
		open := reopening(t)
		return func() drawer.Store { return open().Drawer() }
	})
}

func TestDocuments(t *testing.T) {
	storetest.Documents(t, func(t *testing.T) func() document.Store {
		open := reopening(t)
		return func() document.Store { return open().Documents() }
	})
}

// Lines that left by their age do not break the chain of sign-ins; a change does.
func TestChainOfSignIns(t *testing.T) {
	server := pgtest.Start(t)
	address := server.Database(t)
	db := openAt(t, address)
	noon := time.Date(2026, 3, 5, 12, 0, 0, 0, time.UTC)
	for i := range 6 {
		line := protocol.SignInRecord{At: noon.Add(signin.KeptFor / 4 * time.Duration(i)), What: protocol.SignedIn, Person: "p1"}
		if err := db.SignIns().Add(t.Context(), line); err != nil {
			t.Fatal(err)
		}
	}
	head, err := db.SignIns().Head(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	found, err := postgres.VerifyChains(t.Context(), address, "", []string{head})
	if got := found.SignIns; err != nil || got.Broken != nil || got.Lines != 5 || got.Head != head || got.Seen[head] != 5 {
		t.Errorf("%+v, %v", got, err)
	}
	server.Alter(t, address, `UPDATE sign_in SET person = 'p2' WHERE id = 4`)
	found, err = postgres.VerifyChains(t.Context(), address, "", nil)
	if got := found.SignIns.Broken; err != nil || got == nil || got.Line != 3 {
		t.Errorf("%+v, %v", got, err)
	}
}

// What comes from outside and is looked for may be no text that PostgreSQL takes:
// it is not there, and no fault.
func TestLookedForInVain(t *testing.T) {
	db := openAt(t, pgtest.Database(t))
	for _, odd := range []string{"a\x00b", "\xff"} {
		if _, err := db.Accounts().LoseSession(t.Context(), "p1", odd); !errors.Is(err, account.ErrNoSession) {
			t.Errorf("a session %q: %v", odd, err)
		}
		if found, err := db.SignIns().Find(t.Context(), signin.Query{Person: odd, Most: 9}); len(found) > 0 || err != nil {
			t.Errorf("sign-ins of %q: %v, %v", odd, found, err)
		}
	}
}
