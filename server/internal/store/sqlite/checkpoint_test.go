package sqlite

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"phonghop/server/internal/store/blob"
)

// The WAL is checkpointed without blocking commits, and its size stays bounded.
func TestBackgroundCheckpoint(t *testing.T) {
	db, err := Open(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()

	db.checkpointer.stop() // the test checkpoints manually
	write := func(size int) {
		t.Helper()
		err := db.update(t.Context(), func(c *txn) error {
			_, err := c.Exec(`INSERT OR REPLACE INTO setting (name, value) VALUES ('x', hex(zeroblob(?)))`, size/2)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}

	state := func() (frames, checkpointed int) {
		t.Helper()
		frames, checkpointed, err := checkpoint(context.Background(), db.readDB, "NOOP")
		if err != nil {
			t.Fatal(err)
		}
		return frames, checkpointed
	}

	write((minWALPagesForCheckpoint + 100) * 4096)
	if frames, checkpointed := state(); frames < minWALPagesForCheckpoint || checkpointed > 0 {
		t.Fatalf("WAL has %d frames, %d checkpointed; a commit must not checkpoint", frames, checkpointed)
	}

	pauses := 0
	db.checkpointer.waitForMoreCommits = func(context.Context) {
		if _, checkpointed := state(); checkpointed > 0 {
			t.Errorf("%d frames were checkpointed during writes, want 0", checkpointed)
		}
		pauses++
		if pauses < 3 {
			write(1)
		}
	}

	if err := db.checkpointIfNeeded(t.Context()); err != nil {
		t.Fatal(err)
	}
	if pauses != 3 {
		t.Errorf("checkpointer paused %d times, want 3", pauses)
	}
	if frames, checkpointed := state(); checkpointed != frames {
		t.Fatalf("checkpointed %d frames, want %d", checkpointed, frames)
	}

	write(1)
	if frames, _ := state(); frames > 100 {
		t.Fatalf("WAL has %d frames after a checkpoint, want it restarted", frames)
	}

	db.checkpointer.waitForMoreCommits = func(context.Context) { t.Error("an urgent checkpoint waited for a pause") }
	write((walPagesForUrgentCheckpoint + 100) * 4096)
	if err := db.checkpointIfNeeded(t.Context()); err != nil {
		t.Fatal(err)
	}
	if frames, checkpointed := state(); checkpointed != frames {
		t.Fatalf("checkpointed %d frames, want %d", checkpointed, frames)
	}
	if info, err := os.Stat(db.path + "-wal"); err != nil || info.Size() > walLimitBytes {
		t.Fatalf("Stat() = %v, %v", info, err)
	}
}

func TestWALIsPreallocated(t *testing.T) {
	db, err := Open(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()

	if free, _, ok := blob.DiskSpace(filepath.Dir(db.path)); !ok || free < preallocMinFreeBytes {
		t.Skip("not enough free disk space")
	}

	db.checkpointer.stop() // the test checkpoints manually
	size := func() int64 {
		t.Helper()
		info, err := os.Stat(db.path + "-wal")
		if err != nil {
			t.Fatal(err)
		}
		return info.Size()
	}

	seq := uint64(0)
	for range 3 {
		if err := db.checkpointIfNeeded(t.Context()); err != nil {
			t.Fatal(err)
		}

		before := size()
		for range 2 * commitsBetweenWALSizeChecks {
			seq++
			appendRoomEntry(t, db, seq)
		}

		if after := size(); after != before {
			t.Fatalf("commits grew the WAL from %d to %d bytes", before, after)
		}
	}

	if frames, _, err := checkpoint(t.Context(), db.readDB, "NOOP"); err != nil || frames < 6*commitsBetweenWALSizeChecks {
		t.Errorf("WAL has only %d frames (error %v)", frames, err)
	}
}
