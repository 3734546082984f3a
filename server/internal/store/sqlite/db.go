// Package sqlite stores the durable state of one room in a SQLite database: the event log, accounts, document metadata
// and text, and settings.
//
// It uses one write connection and a pool of read connections; readers never wait for the writer. A write is durable
// when it returns, because the write-ahead log (WAL) is synced on every commit. If the disk is full, a write returns
// engine.ErrStorageFull and changes nothing.
package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"

	"modernc.org/sqlite"

	"phonghop/server/internal/ops/fileowner"
	"phonghop/server/internal/store/sqlcommon"
	"phonghop/shared/atomicfile"
)

// FileName is the name of the database file in the data directory. While it is open, the -wal and -shm files next to
// it are part of the database.
const FileName = "phonghop.db"

const (
	// applicationID identifies the file format ("PhgR") for this program and for file(1).
	applicationID = 0x50686752
	// preReleaseApplicationID ("PhgH") marks the files of builds before 0.1.0. Their schema versions mean other schemas.
	preReleaseApplicationID = 0x50686748

	maxReaders        = 4
	busyTimeoutMillis = 5_000
	walLimitBytes     = 64 << 20 // size the WAL is truncated to after a burst of writes
)

// ErrClosed is returned by the methods of a closed DB.
var ErrClosed = errors.New("the database is closed")

// DB is an open database. It is safe for concurrent use.
type DB struct {
	sqlcommon.Stores

	path    string
	durable bool // commits are synced
	lock    *dirLock
	readDB  *sql.DB
	writeDB *sql.DB
	writer  chan *writer // holds the writer while it is idle; closed by Close

	cancelLongRead atomic.Pointer[context.CancelFunc] // see BeginLongRead
	commitCount    atomic.Uint64
	integrityCheck deferredIntegrityCheck
	checkpointer   checkpointer
	closeOnce      sync.Once
	closeErr       error
}

// Open opens the database in a data directory, creating both if needed, then checks and migrates it. If the file is
// not the one last used here (a copy, or a restored backup), a new epoch starts. A copy of a whole data directory also counts
// as a restore (SPEC [E17]).
//
// The error wraps ErrLocked if another server uses the directory, ErrForeignDatabase if the file is not a phonghop
// database, ErrPreReleaseFormat or ErrNewerSchema if another version wrote it, ErrDamaged if it fails SQLite's
// integrity check, and engine.ErrStorageFull if the disk is full.
//
// The file last used here gets only a quick check of the tables needed at startup; Monitor checks the rest.
func Open(ctx context.Context, dir string) (*DB, error) { return lockAndOpen(ctx, dir, true) }

// OpenWithoutSync is like Open, but does not wait for the disk. Writes survive the end of the process, but a power cut
// may lose them or corrupt the database. It is for temporary data.
func OpenWithoutSync(ctx context.Context, dir string) (*DB, error) {
	return lockAndOpen(ctx, dir, false)
}

func lockAndOpen(ctx context.Context, dir string, durable bool) (*DB, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, fmt.Errorf("open the database: %w", err)
	}
	if err := createDir(dir); err != nil {
		return nil, fmt.Errorf("create data directory: %w", wrapDiskFull(err))
	}

	lock, err := lockDir(dir)
	if err != nil {
		return nil, err
	}

	path := filepath.Join(dir, FileName)
	sameFile := matchesFingerprint(lock.prevFingerprint, path)

	db, err := open(ctx, dir, !sameFile || lock.needsFullCheck, durable)
	if err != nil {
		return nil, errors.Join(err, lock.release())
	}

	db.lock = lock
	if !sameFile {
		_, err := db.Log().RenewEpoch(ctx)
		if err == nil && lock.prevFingerprint != "" { // a new folder has no lock file, and the restore command records its restore
			err = db.RecordRestore(ctx)
		}
		if err != nil {
			return nil, errors.Join(err, db.Close())
		}
	}

	lock.needsFullCheck = false
	lock.write(fileFingerprint(db.path, false))
	return db, nil
}

// open opens the database in a data directory that the caller has locked. It runs the full integrity check if fullCheck
// is true, and the quick check otherwise.
func open(ctx context.Context, dir string, fullCheck, durable bool) (*DB, error) {
	path := filepath.Join(dir, FileName)
	if err := createFile(path); err != nil {
		return nil, fmt.Errorf("create database: %w", wrapDiskFull(err))
	}

	enableFdatasync()
	registerSearchFuncs()

	name := dsn(path, true)
	if !durable {
		name = strings.Replace(name, "_synchronous=FULL", "_synchronous=OFF", 1)
	}

	write, err := sql.Open("sqlite", name)
	if err != nil {
		return nil, fmt.Errorf("open %s: %w", path, err)
	}

	write.SetMaxOpenConns(1)
	db := &DB{path: path, durable: durable, writeDB: write, writer: make(chan *writer, 1)}
	db.Stores = sqlcommon.NewStores(backend{db})
	db.integrityCheck.pending = !fullCheck

	if err := db.migrateAndSetUpConnections(ctx, path); err != nil {
		if db.readDB != nil {
			err = errors.Join(err, db.readDB.Close())
		}
		return nil, errors.Join(wrapCorruptionError(err), write.Close())
	}

	return db, nil
}

// migrateAndSetUpConnections checks and migrates the database, and sets up the read pool and the writer.
func (db *DB) migrateAndSetUpConnections(ctx context.Context, path string) error {
	if err := checkCompatible(ctx, db.writeDB); err != nil {
		return fmt.Errorf("open %s: %w", path, err)
	}

	var err error
	if db.integrityCheck.pending {
		err = quickCheck(ctx, db.writeDB, path)
	} else {
		err = checkIntegrity(ctx, db.writeDB)
	}

	if errors.Is(err, errSearchIndexDamaged) {
		slog.Warn("search index is corrupt; rebuilding it", "err", err)
		err = wrapDiskFull(dropSearchIndex(ctx, db.writeDB))
	}

	if err != nil {
		return fmt.Errorf("check %s: %w", path, err)
	}
	if err := migrate(ctx, db.writeDB, migrations); err != nil {
		return fmt.Errorf("migrate %s: %w", path, wrapDiskFull(err))
	}
	if err := ensureSearchIndex(ctx, db.writeDB); err != nil {
		return fmt.Errorf("create search index in %s: %w", path, wrapDiskFull(err))
	}

	db.readDB, err = sql.Open("sqlite", dsn(path, false))
	if err != nil {
		return fmt.Errorf("open %s: %w", path, err)
	}

	db.readDB.SetMaxOpenConns(maxReaders)
	db.readDB.SetMaxIdleConns(maxReaders)

	conn, err := db.writeDB.Conn(ctx)
	if err != nil {
		return fmt.Errorf("open %s: %w", path, err)
	}

	w, err := newWriter(ctx, conn, db.interruptLongReads)
	if err != nil {
		return fmt.Errorf("open %s: %w", path, wrapDiskFull(err))
	}
	if err := w.update(ctx, func(c *txn) error { return sqlcommon.InitSettings(c) }); err != nil {
		return fmt.Errorf("initialize room ID in %s: %w", path, errors.Join(wrapDiskFull(err), w.close()))
	}

	db.writer <- w
	db.startCheckpointer()
	return nil
}

// Close waits for a write in progress, checkpoints the WAL and unlocks the data directory. Later calls of other
// methods return ErrClosed. It is idempotent.
func (db *DB) Close() error {
	db.closeOnce.Do(func() {
		db.integrityCheck.close()
		db.checkpointer.stop()
		w := <-db.writer
		close(db.writer)
		errs := []error{db.readDB.Close()}

		// All read connections are closed, so this checkpoint can move the whole WAL into the database file. If the
		// disk is full, the WAL file remains and no data is lost.
		_, err := w.conn.ExecContext(context.Background(), "PRAGMA wal_checkpoint(TRUNCATE)")
		if isWriteFailure(resultCode(err)) {
			err = nil
		}

		errs = append(errs, err, w.close(), db.writeDB.Close(), db.integrityCheck.closeFile())
		db.lock.write(fileFingerprint(db.path, true))

		errs = append(errs, db.lock.release())
		if err := errors.Join(errs...); err != nil {
			db.closeErr = fmt.Errorf("close the database: %w", err)
		}
	})

	return db.closeErr
}

// dsn returns the data source name. The name includes the SQLite settings, so that they apply to every connection in
// the pool.
func dsn(path string, writable bool) string {
	slashed := filepath.ToSlash(path)
	if !strings.HasPrefix(slashed, "/") { // C:/…
		slashed = "/" + slashed
	}

	q := url.Values{}
	q.Set("_busy_timeout", fmt.Sprint(busyTimeoutMillis))
	q.Set("_foreign_keys", "1")
	q.Set("_dqs", "0")
	q.Set("_error_rc", "1")
	q.Add("_pragma", "temp_store(MEMORY)")

	if writable {
		q.Set("_txlock", "immediate")
		q.Set("_journal_mode", "WAL")
		q.Set("_synchronous", "FULL")
		q.Add("_pragma", fmt.Sprintf("journal_size_limit(%d)", walLimitBytes))
		q.Add("_pragma", "wal_autocheckpoint(0)") // see checkpointer
	} else {
		q.Set("_query_only", "1")
	}

	if runtime.GOOS == "darwin" {
		// On macOS, fsync leaves the data in the drive's cache. The fullfsync setting also flushes that cache.
		q.Add("_pragma", "fullfsync(1)")
		q.Add("_pragma", "checkpoint_fullfsync(1)")
	}

	u := url.URL{Scheme: "file", Path: slashed, RawQuery: q.Encode()}
	return u.String()
}

// enableFdatasync makes SQLite use fdatasync where available. It is as durable as fsync but skips the file's
// timestamps.
var enableFdatasync = sync.OnceFunc(func() {
	// An error means that this OS has no fdatasync.
	_, _ = sqlite.Fdatasync(true)
})

// createDir durably creates the data directory with owner-only permissions.
func createDir(dir string) error {
	if _, err := os.Stat(dir); err == nil {
		return nil
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	return atomicfile.SyncDir(filepath.Dir(dir))
}

// createFile creates the database file with owner-only permissions. SQLite copies them to the -wal and -shm files.
func createFile(path string) error {
	f, err := fileowner.OpenFile(path, os.O_RDWR|os.O_CREATE)
	if err != nil {
		return err
	}
	return f.Close()
}
