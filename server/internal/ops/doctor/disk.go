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
func checkDiskSpace(free, total uint64, known, hasReserve bool) Finding {
	const id = "disk"
	switch {
	case !known:
		return unknownFinding(id, "unknown")
	case !hasReserve:
		return failedFinding(id, "full", byteSize(free))
	case free < min(lowSpaceBytes, total/10):
		return warningFinding(id, "low", byteSize(free))
	}

	return okFinding(id, "roomy", byteSize(free))
}

// lowSpaceBytes is roughly the space for a few meetings with their documents and backups.
const lowSpaceBytes = 4 << 30

func checkDiskSpaceOf(folder string) Finding {
	free, total, known := blob.DiskSpace(folder)
	return checkDiskSpace(free, total, known, blob.HasFreeSpace(folder))
}

// Settings of the write latency check. Every action in a meeting waits for a disk sync.
const (
	slowWriteThreshold      = 100 * time.Millisecond
	writeLatencySampleCount = 3
)

// checkWriteLatency evaluates the result of measureWriteLatency. inServer is true if the measurement ran inside the
// server process, which must have write access.
func checkWriteLatency(latency time.Duration, err error, inServer bool) Finding {
	const id = "writing"
	switch {
	case errors.Is(err, fs.ErrNotExist) && !inServer:
		return unknownFinding(id, "missing")
	case errors.Is(err, fs.ErrPermission) && !inServer:
		return unknownFinding(id, "denied")
	case blob.IsDiskFull(err):
		return failedFinding(id, "full")
	case err != nil:
		return failedFinding(id, "fails", err)
	case latency > slowWriteThreshold:
		return warningFinding(id, "slow", latency.Milliseconds())
	}

	return okFinding(id, "fast", max(1, latency.Milliseconds()))
}

// measureWriteLatency returns the median time of a small synced write to a temporary file in folder.
func measureWriteLatency(folder string) (latency time.Duration, err error) {
	f, err := os.CreateTemp(folder, ".phonghop-doctor-")
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, f.Close(), os.Remove(f.Name())) }()

	samples := make([]time.Duration, 0, writeLatencySampleCount)
	for range writeLatencySampleCount {
		began := time.Now()
		if _, err := f.WriteAt(make([]byte, 4<<10), 0); err != nil {
			return 0, err
		}
		if err := f.Sync(); err != nil {
			return 0, err
		}
		samples = append(samples, time.Since(began))
	}

	slices.Sort(samples)
	return samples[writeLatencySampleCount/2], nil
}

// checkDatabase evaluates the state of the room's database. damaged is the number of corrupt documents, which only the
// running server knows.
func checkDatabase(state dbState, damaged int) Finding {
	const id = "database"
	switch {
	case state.usesPostgres && !state.wasPinged:
		return unknownFinding(id, "apart")
	case state.usesPostgres && state.err != nil:
		return failedFinding(id, "away")
	case errors.Is(state.err, fs.ErrPermission):
		return unknownFinding(id, "denied")
	case state.err != nil:
		return failedFinding(id, "fails", state.err)
	case state.corrupt:
		return failedFinding(id, "damaged")
	case state.missing:
		return failedFinding(id, "lost")
	case state.sizeBytes == 0 && !state.usesPostgres:
		return unknownFinding(id, "none")
	case damaged > 0:
		return failedFinding(id, "documents", damaged)
	case state.usesPostgres:
		return okFinding(id, "served")
	}

	return okFinding(id, "sound")
}

// dbState is what can be found out about the database without opening it.
type dbState struct {
	sizeBytes uint64
	missing   bool // documents exist, but the database file does not
	corrupt   bool
	err       error

	usesPostgres bool
	wasPinged    bool // PostgreSQL was queried; err holds the result
}

// readDBState inspects the SQLite file, or has the running server ping PostgreSQL.
func (c Config) readDBState(ctx context.Context) (state dbState) {
	if !c.usesPostgres() {
		return inspectSQLite(c.DataDir)
	}

	state.usesPostgres = true
	if c.Live != nil {
		ctx, cancel := context.WithTimeout(ctx, probeTimeout)
		defer cancel()
		state.wasPinged = true
		state.err = c.Live.PingDB(ctx)
	}

	return state
}

// usesPostgres reports whether the room's database is in PostgreSQL.
func (c Config) usesPostgres() bool {
	id, err := postgres.ReadRoomMarkerFile(c.DataDir)
	return err == nil && id != ""
}

func inspectSQLite(folder string) (state dbState) {
	info, err := os.Stat(filepath.Join(folder, sqlite.FileName))
	switch {
	case errors.Is(err, fs.ErrNotExist):
		documents, err := os.ReadDir(filepath.Join(folder, "documents"))
		state.missing = err == nil && len(documents) > 0
		return state
	case err != nil:
		state.err = err
		return state
	}

	state.sizeBytes = uint64(info.Size())
	state.corrupt, state.err = sqlite.NeedsFullCheck(folder)
	return state
}
