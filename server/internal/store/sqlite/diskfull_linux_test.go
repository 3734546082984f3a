package sqlite_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/store/sqlite"
	"phonghop/test/prereq"
)

// mountSmallDisk mounts a tmpfs of the given size.
func mountSmallDisk(t *testing.T, bytes int) string {
	t.Helper()
	prereq.SkipInQuickTier(t, "root")
	dir := t.TempDir()
	prereq.SkipOrFailIfMissing(t, syscall.Mount("phonghop-test", dir, "tmpfs", 0, fmt.Sprintf("size=%d", bytes)))
	t.Cleanup(func() {
		if err := syscall.Unmount(dir, syscall.MNT_DETACH); err != nil {
			t.Errorf("unmount: %v", err)
		}
	})

	return dir
}

// TestDiskFull checks that a write to a full disk fails cleanly, earlier data stays readable, and writing resumes when
// space is freed.
func TestDiskFull(t *testing.T) {
	dir := mountSmallDisk(t, 1<<20)
	ballast := filepath.Join(dir, "ballast")
	if err := os.WriteFile(ballast, make([]byte, 200<<10), 0o600); err != nil {
		t.Fatal(err)
	}

	db, err := sqlite.Open(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }() // closed below; here only when the test fails

	l := db.Log()
	stored := fillLog(t, l)
	check := func(l engine.Log) {
		t.Helper()
		saved, err := l.Load(t.Context(), "room", 1)
		if err != nil || len(saved.Entries) != int(stored) {
			t.Fatalf("Load = %d entries, %v; want %d", len(saved.Entries), err, stored)
		}
	}

	check(l)
	record := document.Record{Hash: "a", Info: document.Info{PageSizes: make([]document.Size, 5_000)}}
	if err := db.Documents().PutDocument(t.Context(), record); !errors.Is(err, engine.ErrStorageFull) {
		t.Fatalf("PutDocument: %v, want ErrStorageFull", err)
	}
	if _, err := db.Documents().Document(t.Context(), "a"); !errors.Is(err, document.ErrNotFound) {
		t.Fatalf("Document: %v, want ErrNotFound", err)
	}
	if err := os.Remove(ballast); err != nil {
		t.Fatal(err)
	}

	for range 3 {
		if err := l.Append(t.Context(), largeEntryBatch(stored+1)); err != nil {
			t.Fatalf("Append after space was freed: %v", err)
		}
		stored++
	}

	check(l)
	if err := db.Close(); err != nil {
		t.Fatalf("Close: %v", err)
	}

	check(openAt(t, dir).Log())
}

// fillLog appends until the disk is full and returns the number of saved batches.
func fillLog(t *testing.T, l engine.Log) uint64 {
	t.Helper()
	for seq := uint64(1); seq < 1_000; seq++ {
		err := l.Append(t.Context(), largeEntryBatch(seq))
		if err == nil {
			continue
		}
		if !errors.Is(err, engine.ErrStorageFull) {
			t.Fatalf("Append: %v, want ErrStorageFull", err)
		}
		if err := l.Append(t.Context(), largeEntryBatch(seq)); !errors.Is(err, engine.ErrStorageFull) {
			t.Fatalf("Append again: %v, want ErrStorageFull", err)
		}

		return seq - 1
	}

	t.Fatal("the disk did not fill up")
	return 0
}

func largeEntryBatch(seq uint64) engine.LogWriteBatch {
	return engine.LogWriteBatch{
		Owner:    "room",
		Entries:  []engine.LogEntry{{Stream: "room", Seq: seq, Body: make([]byte, 9_000)}},
		Receipts: []engine.Receipt{{CommandKey: engine.CommandKey{CommandID: fmt.Sprint(seq)}}},
	}
}

func TestOpenOnFullDisk(t *testing.T) {
	dir := mountSmallDisk(t, 64<<10)
	for i := 0; ; i++ {
		if err := os.WriteFile(filepath.Join(dir, fmt.Sprint(i)), make([]byte, 4096), 0o600); err != nil {
			break
		}
	}

	db, err := sqlite.Open(t.Context(), dir)
	if err == nil {
		_ = db.Close()
	}
	if !errors.Is(err, engine.ErrStorageFull) {
		t.Fatalf("Open: %v, want ErrStorageFull", err)
	}
}
