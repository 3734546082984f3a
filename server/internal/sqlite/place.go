package sqlite

import (
	"context"
	"os"
	"path/filepath"

	"phonghop/server/internal/blob"
)

// The journal's file is made longer before that is needed: a commit that writes over zeros
// is flushed in a fraction of the time that the disk takes to note a longer file, too.

const (
	pageSize   = 4096      // SQLite's, unless it is told another one
	placeAhead = 2 << 20   // bytes that the file has for what comes next
	placePart  = 256 << 10 // written at once: a commit waits for one such write at most
	placeSpare = 256 << 20 // with less on the disk, nothing is taken before it is needed
)

// Header sizes of SQLite's write-ahead log (https://sqlite.org/fileformat2.html#walformat).
const (
	journalHead = 32
	frameHead   = 24
)

var zeros [placePart]byte

// place lets the journal have room behind the frames that are in use, as long as it is not
// larger than a burst leaves it. Where that fails, commits make the file longer, as they need it.
func (db *DB) place(ctx context.Context, frames int) {
	name := db.path + "-wal"
	want := min(journalHead+int64(frames)*(frameHead+pageSize)+placeAhead, walLimitBytes)
	if info, err := os.Stat(name); err != nil || info.Size() >= want {
		return
	}
	if free, _, ok := blob.Space(filepath.Dir(name)); !ok || free < placeSpare {
		return
	}
	f, err := os.OpenFile(name, os.O_WRONLY, 0) //nolint:gosec // the database's journal
	if err != nil {
		return
	}
	defer func() { _ = f.Close() }()
	for longer := true; longer && err == nil; {
		// Whoever commits could make it longer at the same moment.
		err = db.hold(ctx, func(*writer) error {
			info, err := f.Stat()
			if longer = err == nil && info.Size() < want; longer {
				_, err = f.WriteAt(zeros[:], info.Size())
			}
			return err
		})
		if longer && err == nil {
			err = f.Sync()
		}
	}
}
