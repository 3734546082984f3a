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
	state := func() (frames, moved int) {
		t.Helper()
		frames, moved, err := checkpoint(context.Background(), db.read, "NOOP")
		if err != nil {
			t.Fatal(err)
		}
		return frames, moved
	}
	write((checkpointMinPages + 100) * 4096)
	if frames, moved := state(); frames < checkpointMinPages || moved > 0 {
		t.Fatalf("%d pages in the journal, %d moved: a commit did it", frames, moved)
	}
	pauses := 0
	db.checkpointer.pause = func(context.Context) {
		if _, moved := state(); moved > 0 {
			t.Errorf("%d pages were moved while somebody wrote", moved)
		}
		if pauses++; pauses < 3 {
			write(1)
		}
	}
	if err := db.checkpointIfNeeded(t.Context()); err != nil {
		t.Fatal(err)
	}
	if pauses != 3 {
		t.Errorf("it took %d moments, the third of them without a commit", pauses)
	}
	if frames, moved := state(); moved != frames {
		t.Fatalf("%d of %d pages are moved", moved, frames)
	}
	write(1)
	if frames, _ := state(); frames > 100 {
		t.Fatalf("the journal goes on with %d pages", frames)
	}
	db.checkpointer.pause = func(context.Context) { t.Error("a long journal waits") }
	write((checkpointUrgentPages + 100) * 4096)
	if err := db.checkpointIfNeeded(t.Context()); err != nil {
		t.Fatal(err)
	}
	if frames, moved := state(); moved != frames {
		t.Fatalf("%d of %d pages are moved", moved, frames)
	}
	if info, err := os.Stat(db.path + "-wal"); err != nil || info.Size() > walLimitBytes {
		t.Fatalf("%v, %v", info, err)
	}
}

func TestWALIsPreallocated(t *testing.T) {
	db, err := Open(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	if free, _, ok := blob.DiskSpace(filepath.Dir(db.path)); !ok || free < preallocMinFree {
		t.Skip("the disk has too little room")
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
		for range 2 * checkpointPollCommits {
			seq++
			appendRoom(t, db, seq)
		}
		if after := size(); after != before {
			t.Fatalf("commits made the journal longer: from %d to %d bytes", before, after)
		}
	}
	if frames, _, err := checkpoint(t.Context(), db.read, "NOOP"); err != nil || frames < 6*checkpointPollCommits {
		t.Errorf("%d pages are in the journal: %v", frames, err)
	}
}
