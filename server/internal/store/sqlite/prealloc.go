package sqlite

import (
	"context"
	"os"
	"path/filepath"

	"phonghop/server/internal/ops/fileowner"
	"phonghop/server/internal/store/blob"
)

// The WAL file is preallocated: syncing a commit that overwrites zeros is much faster than syncing one that also
// extends the file.

const (
	pageSize             = 4096      // SQLite's default
	preallocBytes        = 2 << 20   // bytes to allocate beyond the frames in use
	preallocChunkBytes   = 256 << 10 // bytes per write; a commit waits for at most one such write
	preallocMinFreeBytes = 256 << 20 // do not preallocate with less free disk space
)

// Header sizes of SQLite's write-ahead log (https://sqlite.org/fileformat2.html#walformat).
const (
	walHeaderSize   = 32
	frameHeaderSize = 24
)

var zeros [preallocChunkBytes]byte

// preallocateWAL extends the WAL file beyond the frames in use, up to walLimitBytes. If that fails, commits extend the
// file as needed.
func (db *DB) preallocateWAL(ctx context.Context, frames int) {
	if !db.durable {
		return
	}

	name := db.path + "-wal"
	want := min(walHeaderSize+int64(frames)*(frameHeaderSize+pageSize)+preallocBytes, walLimitBytes)
	if info, err := os.Stat(name); err != nil || info.Size() >= want {
		return
	}
	if free, _, ok := blob.DiskSpace(filepath.Dir(name)); !ok || free < preallocMinFreeBytes {
		return
	}

	f, err := fileowner.OpenFile(name, os.O_WRONLY)
	if err != nil {
		return
	}
	defer func() { _ = f.Close() }()

	for growing := true; growing && err == nil; {
		// Take exclusive use of the writer, because a commit could extend the file at the same time.
		err = db.withWriter(ctx, func(*writer) error {
			info, err := f.Stat()
			growing = err == nil && info.Size() < want
			if growing {
				_, err = f.WriteAt(zeros[:], info.Size())
			}
			return err
		})
		if growing && err == nil {
			err = f.Sync()
		}
	}
}
