package doctor

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/sqlite"
)

// checkDiskSpace checks the free space on the data disk. Uploads are refused before it is full (see
// blob.HasFreeSpace).
func checkDiskSpace(free, total uint64, known, spare bool) Finding {
	const id = "disk"
	switch {
	case !known:
		return unknown(id, "unknown")
	case !spare:
		return bad(id, "full", byteSize(free))
	case free < min(lowSpaceBytes, total/10):
		return warning(id, "low", byteSize(free))
	}
	return good(id, "roomy", byteSize(free))
}

// lowSpaceBytes is roughly the space for a few meetings with their documents and backups.
const lowSpaceBytes = 4 << 30

func checkDiskSpaceOf(folder string) Finding {
	free, total, known := blob.DiskSpace(folder)
	return checkDiskSpace(free, total, known, blob.HasFreeSpace(folder))
}

// Settings of the write latency check. Every action in a meeting waits for a disk sync.
const (
	slowWrite    = 100 * time.Millisecond
	writeSamples = 3
)

// checkWriteLatency evaluates the result of measureWrite. inside means that it ran in the server, which must have
// write access.
func checkWriteLatency(took time.Duration, err error, inside bool) Finding {
	const id = "writing"
	switch {
	case errors.Is(err, fs.ErrNotExist) && !inside:
		return unknown(id, "missing")
	case errors.Is(err, fs.ErrPermission) && !inside:
		return unknown(id, "denied")
	case blob.IsDiskFull(err):
		return bad(id, "full")
	case err != nil:
		return bad(id, "fails", err)
	case took > slowWrite:
		return warning(id, "slow", took.Milliseconds())
	}
	return good(id, "fast", max(1, took.Milliseconds()))
}

// measureWrite returns the median time of a small synced write to a temporary file in folder.
func measureWrite(folder string) (took time.Duration, err error) {
	f, err := os.CreateTemp(folder, ".phonghop-doctor-")
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, f.Close(), os.Remove(f.Name())) }()
	all := make([]time.Duration, 0, writeSamples)
	for range writeSamples {
		began := time.Now()
		if _, err := f.WriteAt(make([]byte, 4<<10), 0); err != nil {
			return 0, err
		}
		if err := f.Sync(); err != nil {
			return 0, err
		}
		all = append(all, time.Since(began))
	}
	slices.Sort(all)
	return all[writeSamples/2], nil
}

// checkDatabase evaluates the state of the room's database. damaged is the number of corrupt documents, which only the
// running server knows.
func checkDatabase(found dbState, damaged int) Finding {
	const id = "database"
	switch {
	case found.postgres && !found.pinged:
		return unknown(id, "apart")
	case found.postgres && found.err != nil:
		return bad(id, "away")
	case errors.Is(found.err, fs.ErrPermission):
		return unknown(id, "denied")
	case found.err != nil:
		return bad(id, "fails", found.err)
	case found.corrupt:
		return bad(id, "damaged")
	case found.missing:
		return bad(id, "lost")
	case found.size == 0 && !found.postgres:
		return unknown(id, "none")
	case damaged > 0:
		return bad(id, "documents", damaged)
	case found.postgres:
		return good(id, "served")
	}
	return good(id, "sound")
}

// dbState is what can be found out about the database without opening it.
type dbState struct {
	size    uint64
	missing bool // documents exist, but the database file does not
	corrupt bool
	err     error

	postgres bool
	pinged   bool // PostgreSQL was queried; err holds the result
}

// readDBState inspects the SQLite file, or has the running server ping PostgreSQL.
func (c Config) readDBState(ctx context.Context) (f dbState) {
	if !c.usesPostgres() {
		return inspectSQLite(c.Data)
	}
	f.postgres = true
	if c.Live != nil {
		ctx, cancel := context.WithTimeout(ctx, probeTimeout)
		defer cancel()
		f.pinged, f.err = true, c.Live.PingDB(ctx)
	}
	return f
}

// usesPostgres reports whether the room's database is in PostgreSQL.
func (c Config) usesPostgres() bool {
	id, err := postgres.ReadMarker(c.Data)
	return err == nil && id != ""
}

func inspectSQLite(folder string) (f dbState) {
	info, err := os.Stat(filepath.Join(folder, sqlite.FileName))
	switch {
	case errors.Is(err, fs.ErrNotExist):
		left, err := os.ReadDir(filepath.Join(folder, "documents"))
		f.missing = err == nil && len(left) > 0
		return f
	case err != nil:
		f.err = err
		return f
	}
	f.size = uint64(info.Size())
	f.corrupt, f.err = sqlite.NeedsFullCheck(folder)
	return f
}
