package sqlite_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/store/sqlite"
)

// simulatePowerCut removes the database's change time from the fingerprint that is stored in the lock file. The lock
// file then looks as it does after an unclean shutdown.
func simulatePowerCut(t *testing.T, dir string) {
	t.Helper()
	name := filepath.Join(dir, "phonghop.lock")

	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}

	fields := strings.Fields(string(text))
	if len(fields) < 3 {
		t.Fatalf("lock file = %q, want at least 3 fields", text)
	}

	fingerprint := fmt.Sprintf("%s\n%s 0 %s", fields[0], fields[1], strings.Join(fields[3:], " "))
	if err := os.WriteFile(name, fmt.Appendf(nil, "%-79s\n", fingerprint), 0o600); err != nil {
		t.Fatal(err)
	}
}

func mustClose(t *testing.T, db *sqlite.DB) {
	t.Helper()
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
}

// Corruption found after startup disables writes, and the next Open fails.
func TestDeferredCheckFindsCorruption(t *testing.T) {
	dir := newDataDirWithEntries(t)
	simulatePowerCut(t, dir)
	db := openAt(t, dir)

	epoch, err := db.Log().Epoch(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	for range 2 {
		if err := db.Monitor(t.Context()); err != nil {
			t.Fatalf("Monitor of an intact database: %v", err)
		}
	}

	mustClose(t, db)
	simulatePowerCut(t, dir)
	if n := corruptPages(t, dir, `name = 'entry' AND pagetype = 'leaf' AND path < '/010/'`, 3); n < 5 {
		t.Fatalf("only %d pages are damaged", n)
	}

	db = openAt(t, dir)
	if again, err := db.Log().Epoch(t.Context()); again != epoch || err != nil {
		t.Errorf("epoch changed from %s to %s (error %v)", epoch, again, err)
	}

	late := engine.LogWriteBatch{Owner: "meeting/late", Entries: []engine.LogEntry{{Stream: "meeting/late", Seq: 1, Body: []byte("{}")}}}
	if err := db.Log().Append(t.Context(), late); err != nil {
		t.Errorf("Append before the corruption was found: %v", err)
	}

	late.Entries[0].Seq = 2
	if err := db.Monitor(t.Context()); !errors.Is(err, sqlite.ErrDamaged) {
		t.Fatalf("Monitor: %v, want ErrDamaged", err)
	}
	if err := db.Log().Append(t.Context(), late); !errors.Is(err, sqlite.ErrDamaged) {
		t.Errorf("Append after the corruption was found: %v, want ErrDamaged", err)
	}

	mustClose(t, db)
	for range 2 {
		if other, err := sqlite.Open(t.Context(), dir); !errors.Is(err, sqlite.ErrDamaged) {
			t.Fatalf("Open after that: %v, %v, want ErrDamaged", other, err)
		}
	}
}

// A corrupt search index is not fatal; the next start rebuilds it.
func TestDeferredCheckFindsCorruptIndex(t *testing.T) {
	dir := t.TempDir()
	db := openAt(t, dir)
	hash := strings.Repeat("a", 64)
	const pages = 30

	err := db.Documents().PutDocument(t.Context(), document.Record{
		Hash: hash,
		Info: document.Info{PageSizes: make([]document.Size, pages)},
	})
	if err != nil {
		t.Fatal(err)
	}

	for page := range pages {
		if err := db.Documents().PutText(t.Context(), hash, page+1, benchPage(page)); err != nil {
			t.Fatal(err)
		}
	}

	epoch, err := db.Log().Epoch(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	mustClose(t, db)
	simulatePowerCut(t, dir)
	if n := corruptPages(t, dir, `name LIKE 'search_index%'`, 3); n < 5 {
		t.Fatalf("only %d pages are damaged", n)
	}

	db = openAt(t, dir)
	if err := db.Monitor(t.Context()); err != nil {
		t.Errorf("Monitor: %v", err)
	}

	meanwhile := engine.LogWriteBatch{Owner: "meeting/m", Entries: []engine.LogEntry{{Stream: "meeting/m", Seq: 1, Body: []byte("{}")}}}
	if err := db.Log().Append(t.Context(), meanwhile); err != nil {
		t.Errorf("Append with a corrupt search index: %v", err)
	}

	mustClose(t, db)
	db = openAt(t, dir)
	if again, err := db.Log().Epoch(t.Context()); again != epoch || err != nil {
		t.Errorf("epoch changed from %s to %s (error %v)", epoch, again, err)
	}

	mustClose(t, db)
	if err := sqlite.CheckFileIntegrity(t.Context(), filepath.Join(dir, sqlite.FileName)); err != nil {
		t.Error(err)
	}

	found := 0
	db = openAt(t, dir)

	err = db.Documents().Search(t.Context(), []string{hash}, parseQuery(t, "từ1"), 0, func(string, int, document.Text) bool {
		found++
		return true
	})
	if err != nil || found == 0 {
		t.Errorf("found on %d pages, %v", found, err)
	}
}

// bytesReadByProcess is how many bytes this process has read from files.
func bytesReadByProcess(t *testing.T) (n int64) {
	t.Helper()
	text, err := os.ReadFile("/proc/self/io")
	if err != nil {
		t.Skip("cannot read I/O statistics: ", err)
	}
	if _, err := fmt.Sscanf(string(text), "rchar: %d", &n); err != nil {
		t.Fatal(err)
	}

	return n
}

// The amount read at startup does not grow with the database.
func TestOpenDoesNotReadWholeDatabase(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("I/O statistics are available only on Linux")
	}

	dir := t.TempDir()
	db := openAt(t, dir)
	const size, batches = 200_000, 100
	for seq := range uint64(batches) {
		e := engine.LogEntry{Stream: "meeting/m", Seq: seq + 1, Body: bytes.Repeat([]byte("x"), size)}
		err := db.Log().Append(context.Background(), engine.LogWriteBatch{Owner: "meeting/m", Entries: []engine.LogEntry{e}})
		if err != nil {
			t.Fatal(err)
		}
	}

	mustClose(t, db)
	for _, shutdown := range []string{"closed", "power cut"} {
		if shutdown == "power cut" {
			simulatePowerCut(t, dir)
		}

		before := bytesReadByProcess(t)
		db = openAt(t, dir)
		n := bytesReadByProcess(t) - before
		t.Logf("%s: %d bytes of %d", shutdown, n, size*batches)
		if n > size*batches/10 {
			t.Errorf("%s: %d bytes were read of %d", shutdown, n, size*batches)
		}

		mustClose(t, db)
	}
}

func TestOpenDetectsCorruptionInTablesNeededAtStartup(t *testing.T) {
	for name, where := range map[string]string{"the streams": `name = 'stream'`, "the newest entries": `name = 'entry'`} {
		t.Run(name, func(t *testing.T) {
			dir := newDataDirWithEntries(t)
			simulatePowerCut(t, dir)
			corruptPages(t, dir, where, 1)
			for range 2 {
				if db, err := sqlite.Open(t.Context(), dir); !errors.Is(err, sqlite.ErrDamaged) {
					t.Fatalf("Open: %v, %v, want ErrDamaged", db, err)
				}
			}
		})
	}
}
