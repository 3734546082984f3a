package sqlite_test

import (
	"os"
	"testing"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/store/sqlite"
	"phonghop/server/internal/store/storetest"
)

func openAt(t testing.TB, dir string) *sqlite.DB {
	t.Helper()
	db, err := sqlite.Open(t.Context(), dir)
	if err != nil {
		t.Fatalf("Open: %v", err)
	}

	t.Cleanup(func() {
		if err := db.Close(); err != nil {
			t.Errorf("Close: %v", err)
		}
	})

	return db
}

// newDatabaseReopenFunc returns a function that opens a test database. The first call opens a new database. Each later
// call closes that database and opens it again.
func newDatabaseReopenFunc(t *testing.T) func() *sqlite.DB {
	dir := t.TempDir()
	var db *sqlite.DB
	return func() *sqlite.DB {
		if db != nil {
			if err := db.Close(); err != nil {
				t.Fatalf("Close: %v", err)
			}
		}
		db = openAt(t, dir)
		return db
	}
}

func TestLog(t *testing.T) {
	storetest.RunEventLogTests(t, func(t *testing.T) func() engine.Log {
		open := newDatabaseReopenFunc(t)
		return func() engine.Log { return open().Log() }
	})
}

func TestDocuments(t *testing.T) {
	storetest.RunDocumentStoreTests(t, func(t *testing.T) func() document.Store {
		open := newDatabaseReopenFunc(t)
		return func() document.Store { return open().Documents() }
	})
}

func fileSize(t testing.TB, path string) int64 {
	t.Helper()
	info, err := os.Stat(path)
	if err != nil {
		t.Fatal(err)
	}
	return info.Size()
}

func TestDeliveries(t *testing.T) {
	storetest.RunDeliveryStoreTests(t, func(t *testing.T) func() gate.DeliveryStore {
		open := newDatabaseReopenFunc(t)
		return func() gate.DeliveryStore { return open().Deliveries() }
	})
}
