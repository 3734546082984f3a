//go:build unix

package postgres_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/postgres/pgtest"
	"phonghop/server/internal/store/storetest"
)

func remoteBlobs(t *testing.T, db *postgres.DB) *postgres.Blobs {
	t.Helper()
	remote, err := db.Blobs(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return remote
}

func cachedBlobs(t *testing.T, db *postgres.DB, dir string) *blob.Cache {
	t.Helper()
	cache, err := blob.OpenCache(dir, remoteBlobs(t, db))
	if err != nil {
		t.Fatal(err)
	}
	return cache
}

// Each reopening empties the cache, so the contents come from the database.
func TestBlobs(t *testing.T) {
	storetest.RunBlobStoreTests(t, func(t *testing.T) func() document.BlobStore {
		open := newDatabaseReopenFunc(t)
		dir := t.TempDir()
		return func() document.BlobStore {
			cached, err := filepath.Glob(filepath.Join(dir, "??"))
			for _, path := range cached {
				err = errors.Join(err, os.RemoveAll(path))
			}
			if err != nil {
				t.Fatal(err)
			}
			return cachedBlobs(t, open(), dir)
		}
	})
}

func randomBytes(n int) []byte {
	data := make([]byte, n)
	_, _ = rand.Read(data) // never fails
	return data
}

func upload(t *testing.T, c *blob.Cache, data []byte) string {
	t.Helper()
	info, err := c.Put(t.Context(), bytes.NewReader(data), int64(len(data)))
	if err != nil {
		t.Fatal(err)
	}
	return info.Hash
}

func wantContent(t *testing.T, c *blob.Cache, hash string, want []byte) {
	t.Helper()
	path, err := c.Path(hash)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := os.ReadFile(path); err != nil || !bytes.Equal(got, want) {
		t.Errorf("read %d bytes, %v, want the %d uploaded", len(got), err, len(want))
	}
}

// An acknowledged upload survives the loss of the primary database and of the node's cache. While the standby is
// unreachable, no upload is acknowledged, even if the file is already cached.
func TestUploadSurvivesFailover(t *testing.T) {
	p := startPrimaryAndStandby(t)
	db := openAt(t, p.multiHostURL)
	data := randomBytes(3<<20 + 1)
	cache := cachedBlobs(t, db, t.TempDir())
	hash := upload(t, cache, data)
	p.standby.StopReplication(t)
	done := runAsync(func() error {
		_, err := cache.Put(t.Context(), bytes.NewReader(data), 4<<20)
		return err
	})
	p.interruptWaitingCommit(t, "pg_cancel_backend")
	p.primary.Kill()
	wantContent(t, cache, hash, data) // from the cache, while there is no primary
	p.standby.Promote(t)
	if err := awaitResult(t, done); !errors.Is(err, postgres.ErrUnavailable) {
		t.Errorf("an upload without the standby: %v, want ErrUnavailable", err)
	}

	wantContent(t, cachedBlobs(t, db, t.TempDir()), hash, data)
}

// An unreachable database is not reported as a missing or damaged document.
func TestBlobsDuringDatabaseOutage(t *testing.T) {
	server := pgtest.Start(t)
	db := openAt(t, server.Database(t))
	data := randomBytes(1000)
	db.SetOutageTimeout(0)
	cache := cachedBlobs(t, db, t.TempDir())
	hash := upload(t, cache, data)
	cold := cachedBlobs(t, db, t.TempDir())
	server.Kill()
	wantContent(t, cache, hash, data)
	if _, err := cold.Path(hash); !errors.Is(err, postgres.ErrUnavailable) || errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a document that is not cached: %v, want ErrUnavailable", err)
	}
}

func TestDumpContainsDocuments(t *testing.T) {
	server := pgtest.Start(t)
	address := server.Database(t)
	data := randomBytes(600 << 10)
	hash := upload(t, cachedBlobs(t, openAt(t, address), t.TempDir()), data)
	wantContent(t, cachedBlobs(t, openAt(t, server.DumpAndRestore(t, address)), t.TempDir()), hash, data)
}

func TestDamagedChunksAreDetectedAndRepaired(t *testing.T) {
	server := pgtest.Start(t)
	address := server.Database(t)

	db := openAt(t, address)
	data := randomBytes(600 << 10)
	hash := upload(t, cachedBlobs(t, db, t.TempDir()), data)
	for _, damage := range []string{
		`UPDATE blob_chunk SET data = set_byte(data, 0, get_byte(data, 0) # 1) WHERE start > 0`,
		`UPDATE blob_chunk SET data = '' WHERE start = 0`,
		`DELETE FROM blob_chunk WHERE start > 0`,
	} {
		server.ExecInDatabaseAtURL(t, address, damage)
		cache := cachedBlobs(t, db, t.TempDir())
		if _, err := cache.Path(hash); !errors.Is(err, blob.ErrDamaged) {
			t.Errorf("%s: %v, want ErrDamaged", damage, err)
		}
		upload(t, cache, data)
		wantContent(t, cachedBlobs(t, db, t.TempDir()), hash, data)
	}
}

func countChunks(t *testing.T, url string) (n int) {
	t.Helper()
	conn, err := pgx.Connect(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = conn.Close(context.Background()) }()

	if err := conn.QueryRow(t.Context(), `SELECT count(*) FROM blob_chunk`).Scan(&n); err != nil {
		t.Fatal(err)
	}

	return n
}

// startStalledUpload starts a Put that has stored its first chunk and waits for more input. abort makes it fail.
func startStalledUpload(t *testing.T, url string, remote *postgres.Blobs) (hash string, abort func()) {
	t.Helper()
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}

	hash = strings.Repeat("a", 64)
	before := countChunks(t, url)
	done := runAsync(func() error { return remote.Put(t.Context(), r, blob.HashAndSize{Hash: hash, SizeBytes: 1 << 20}) })
	if _, err := w.Write(make([]byte, 300<<10)); err != nil {
		t.Fatal(err)
	}

	for countChunks(t, url) == before && len(done) == 0 {
		time.Sleep(10 * time.Millisecond)
	}

	return hash, func() {
		_ = w.Close()
		if awaitResult(t, done) == nil {
			t.Error("an incomplete upload succeeded")
		}
		_ = r.Close()
	}
}

func TestInterruptedUploadLeavesNoChunks(t *testing.T) {
	url := pgtest.Database(t)
	db := openAt(t, url)
	remote := remoteBlobs(t, db)

	cache, err := blob.OpenCache(t.TempDir(), remote)
	if err != nil {
		t.Fatal(err)
	}

	hash, abort := startStalledUpload(t, url, remote)
	if _, err := remote.Get(t.Context(), hash); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("an incomplete upload is readable: %v", err)
	}

	upload(t, cache, []byte("other"))
	if n := countChunks(t, url); n != 2 {
		t.Errorf("%d chunks during two uploads, want 2", n)
	}

	abort()
	if n := countChunks(t, url); n != 1 {
		t.Errorf("%d chunks after a failed upload, want 1", n)
	}

	_, abort = startStalledUpload(t, url, remote)
	if err := db.Close(); err != nil { // as after a crash, it cannot clean up
		t.Fatal(err)
	}

	abort()
	remoteBlobs(t, openAt(t, url))
	if n := countChunks(t, url); n != 1 {
		t.Errorf("%d chunks after a restart, want 1", n)
	}
}
