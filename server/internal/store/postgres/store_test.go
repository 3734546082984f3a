//go:build unix

package postgres_test

import (
	"errors"
	"testing"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/engine/privatenotes"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/postgres/pgtest"
	"phonghop/server/internal/store/storetest"
	"phonghop/shared/protocol"
)

func TestAccounts(t *testing.T) {
	storetest.RunAccountStoreTests(t, func(t *testing.T) func() account.Store {
		open := newDatabaseReopenFunc(t)
		return func() account.Store { return open().Accounts() }
	})
}

func TestAuditLog(t *testing.T) {
	storetest.RunAuditStoreTests(t, func(t *testing.T) func() audit.Store {
		open := newDatabaseReopenFunc(t)
		return func() audit.Store { return open().AuditLog() }
	})
}

func TestNotes(t *testing.T) {
	storetest.RunNotesStoreTests(t, func(t *testing.T) func() privatenotes.Store {
		open := newDatabaseReopenFunc(t)
		return func() privatenotes.Store { return open().Notes() }
	})
}

func TestMailQueue(t *testing.T) {
	storetest.RunMailQueueStoreTests(t, func(t *testing.T) func() sendqueue.Store {
		open := newDatabaseReopenFunc(t)
		return func() sendqueue.Store { return open().MailQueue() }
	})
}

func TestKVStore(t *testing.T) {
	storetest.RunKVStoreTests(t, func(t *testing.T) func() kvstore.Store {
		open := newDatabaseReopenFunc(t)
		return func() kvstore.Store { return open().KVStore() }
	})
}

func TestDocuments(t *testing.T) {
	storetest.RunDocumentStoreTests(t, func(t *testing.T) func() document.Store {
		open := newDatabaseReopenFunc(t)
		return func() document.Store { return open().Documents() }
	})
}

// Deleting expired rows does not break the audit log's hash chain. Modifying a row breaks the chain.
func TestAuditLogChain(t *testing.T) {
	server := pgtest.Start(t)
	address := server.Database(t)

	db := openAt(t, address)
	noon := time.Date(2026, 3, 5, 12, 0, 0, 0, time.UTC)
	for i := range 6 {
		record := protocol.SignInRecord{At: noon.AddDate(0, 3*i, 0), What: protocol.SignedIn, Person: "p1"}
		if err := db.AuditLog().Add(t.Context(), record); err != nil {
			t.Fatal(err)
		}
	}

	if n, err := db.AuditLog().Prune(t.Context(), noon.AddDate(0, 1, 0)); n != 1 || err != nil {
		t.Fatal(n, err)
	}

	head, err := db.AuditLog().Head(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	found, err := postgres.VerifyChains(t.Context(), address, "", []string{head})
	got := found.AuditLog
	if err != nil || got.FirstBreak != nil || got.EntryCount != 5 || got.HeadHash != head || got.EntryCountByFoundHead[head] != 5 {
		t.Errorf("%+v, %v", got, err)
	}

	server.ExecInDatabaseAtURL(t, address, `UPDATE audit_log SET person = 'p2' WHERE id = 4`)
	found, err = postgres.VerifyChains(t.Context(), address, "", nil)
	if got := found.AuditLog.FirstBreak; err != nil || got == nil || got.Index != 3 {
		t.Errorf("%+v, %v", got, err)
	}
}

// Looking up text that PostgreSQL cannot store returns "not found", not an error.
func TestLookupOfInvalidTextFindsNothing(t *testing.T) {
	db := openAt(t, pgtest.Database(t))
	for _, invalid := range []string{"a\x00b", "\xff"} {
		if _, err := db.Accounts().WipeSession(t.Context(), "p1", invalid); !errors.Is(err, account.ErrNoSession) {
			t.Errorf("a session %q: %v", invalid, err)
		}
		if found, err := db.AuditLog().Find(t.Context(), audit.Query{PersonID: invalid, Limit: 9}); len(found) > 0 || err != nil {
			t.Errorf("sign-ins of %q: %v, %v", invalid, found, err)
		}
	}
}

func TestSearchIndexOfAnotherVersionIsRebuilt(t *testing.T) {
	server := pgtest.Start(t, "fsync=off")
	url := server.Database(t)
	db := openAt(t, url)
	storetest.PutNearMissSample(t, db.Documents())
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}

	server.ExecInDatabaseAtURL(t, url, `DELETE FROM search_index; INSERT INTO setting VALUES ('search_index_version', '0')`)
	storetest.CheckNearMissSample(t, openAt(t, url).Documents())
}

func TestDeliveries(t *testing.T) {
	storetest.RunDeliveryStoreTests(t, func(t *testing.T) func() gate.DeliveryStore {
		open := newDatabaseReopenFunc(t)
		return func() gate.DeliveryStore { return open().Deliveries() }
	})
}
