package postgres_test

import (
	"os"
	"testing"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/postgres/pgtest"
	"phonghop/server/internal/store/storetest"
)

func TestMain(m *testing.M) { os.Exit(pgtest.Main(m)) }

func openAt(t testing.TB, url string) *postgres.DB {
	t.Helper()
	db, err := postgres.Open(t.Context(), url)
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
func newDatabaseReopenFunc(t *testing.T) func() *postgres.DB {
	url := pgtest.Database(t)
	var db *postgres.DB
	return func() *postgres.DB {
		if db != nil {
			if err := db.Close(); err != nil {
				t.Fatalf("Close: %v", err)
			}
		}
		db = openAt(t, url)
		return db
	}
}

func TestLog(t *testing.T) {
	storetest.RunEventLogTests(t, func(t *testing.T) func() engine.Log {
		open := newDatabaseReopenFunc(t)
		return func() engine.Log { return open().Log() }
	})
}
