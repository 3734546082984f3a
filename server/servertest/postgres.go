package servertest

import (
	"context"
	"path/filepath"
	"testing"
	"time"

	"phonghop/server/internal/app"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/store/postgres"
)

// NewWithPostgreSQL is like New, but uses the empty database at url. The documents are in the database too, as in a
// cluster, and the directory DocumentCacheDir below Dir has their local copies.
func NewWithPostgreSQL(t testing.TB, url string) *Room {
	t.Helper()
	ctx := context.Background()

	db, err := postgres.Open(ctx, url)
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	})

	r := newRoom(t, t.TempDir(), time.Time{}, app.Dependencies{
		EventLog:   db.Log(),
		Accounts:   db.Accounts(),
		AuditStore: db.AuditLog(),
		KV:         db.KVStore(),
		Documents:  db.Documents(),
		Deliveries: db.Deliveries(),
		Notes:      db.Notes(),
		Mail:       db.MailQueue(),
	})

	r.Stop()
	remote, err := db.Blobs(ctx)
	if err != nil {
		t.Fatal(err)
	}

	r.deps.Blobs, err = blob.OpenCache(filepath.Join(r.dir, DocumentCacheDir), remote)
	if err != nil {
		t.Fatal(err)
	}

	r.Start()
	return r
}

// StoreDocumentsIn restarts the server with another store for files. Call it before the first upload.
func (r *Room) StoreDocumentsIn(store *blob.Cache) {
	r.t.Helper()
	r.Stop()
	r.deps.Blobs = store
	r.Start()
}

// DocumentCacheDir is the name of the directory with the local copies of documents that are stored in PostgreSQL.
const DocumentCacheDir = "document-cache"
