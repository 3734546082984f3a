package sqlite_test

import (
	"testing"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/store/sqlite"
	"phonghop/server/internal/store/storetest"
	"phonghop/shared/protocol"
)

func TestAuditLog(t *testing.T) {
	storetest.RunAuditStoreTests(t, func(t *testing.T) func() audit.Store {
		open := newDatabaseReopenFunc(t)
		return func() audit.Store { return open().AuditLog() }
	})
}

// Deleting expired rows does not break the audit log's hash chain. Modifying a row breaks the chain.
func TestAuditLogChain(t *testing.T) {
	dir := t.TempDir()
	db, err := sqlite.Open(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}

	noon := time.Date(2026, 3, 5, 12, 0, 0, 0, time.UTC)
	record := protocol.SignInRecord{What: protocol.SignedIn, Person: "p1"}
	for i := range 6 {
		record.At = noon.AddDate(0, 3*i, 0)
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
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}

	got := verifyChains(t, dir, head).AuditLog
	if got.FirstBreak != nil || got.EntryCount != 5 || got.HeadHash != head || got.EntryCountByFoundHead[head] != 5 {
		t.Errorf("%+v", got)
	}

	tamperWithDatabase(t, dir, `UPDATE audit_log SET person = 'p2' WHERE id = 4`)
	if got := verifyChains(t, dir).AuditLog; got.FirstBreak == nil || got.FirstBreak.Index != 3 {
		t.Errorf("got.Broken = %+v", got.FirstBreak)
	}

	// A changed filter column would hide the row from the auditor's search.
	tamperWithDatabase(t, dir, `UPDATE audit_log SET category = 'delivery' WHERE id = 3`)
	if got := verifyChains(t, dir).AuditLog; got.FirstBreak == nil || got.FirstBreak.Index != 2 {
		t.Errorf("after changing a category, FirstBreak = %+v", got.FirstBreak)
	}
}
