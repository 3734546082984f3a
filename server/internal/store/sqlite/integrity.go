package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"sync"
)

// Open checks the database in two steps if the server used this very file in its last run, even after a power cut. The
// tables needed at startup are checked first, and the remaining tables in the background. A replaced file, or a file in
// which corruption was found, is checked fully before use.

// largeTableNamesSQL lists the tables that grow with every meeting. Only a small part of them is read when a meeting
// starts.
const largeTableNamesSQL = `'entry', 'receipt', 'snapshot', 'snapshot_chunk', 'page', 'note_entry', 'note_snapshot', 'audit_log', 'email', 'kv_file', 'task', 'task_person'`

// quickCheck checks the file size and the small tables that are needed at startup.
func quickCheck(ctx context.Context, db *sql.DB, path string) error {
	var pages, size int64
	err := db.QueryRowContext(ctx, `SELECT (SELECT page_count FROM pragma_page_count), (SELECT page_size FROM pragma_page_size)`).
		Scan(&pages, &size)
	if err != nil {
		return wrapCorruptionError(err)
	}

	file, err := os.Stat(path)
	if err != nil {
		return err
	}

	// A short database file is not necessarily corrupt, because its last pages may exist only in the write-ahead log
	// (WAL).
	if frames, _, err := checkpoint(ctx, db, "NOOP"); err != nil {
		return wrapCorruptionError(err)
	} else if frames == 0 && file.Size() < pages*size {
		return fmt.Errorf("%w: the file has %d bytes of %d", ErrDamaged, file.Size(), pages*size)
	}

	tables, err := collectStrings(queryRows(
		ctx,
		db,
		`SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'search_index%' AND name NOT IN (`+largeTableNamesSQL+`)`,
	))
	if err != nil {
		return wrapCorruptionError(err)
	}

	for _, name := range tables {
		if err := runIntegrityCheck(ctx, db, name); err != nil {
			return err
		}
	}

	return nil
}

// deferredIntegrityCheck is the state of the full integrity check that Open postponed. Only one runs at a time.
type deferredIntegrityCheck struct {
	mu      sync.Mutex
	pending bool
	closed  bool
	cancel  context.CancelFunc // cancels the running check
	wg      sync.WaitGroup

	// file is the database file. It must stay open until all connections are closed: closing it releases all of this
	// process's locks on the file, including SQLite's, and another program could then delete the WAL.
	file *os.File
}

// begin starts an attempt of the integrity check and returns its context. It returns false if no check is needed.
func (check *deferredIntegrityCheck) begin(ctx context.Context) (context.Context, bool) {
	check.mu.Lock()
	defer check.mu.Unlock()
	if !check.pending || check.closed || check.cancel != nil {
		return nil, false
	}
	ctx, check.cancel = context.WithCancel(ctx)
	check.wg.Add(1)
	return ctx, true
}

func (check *deferredIntegrityCheck) end(done bool) {
	check.mu.Lock()
	defer check.mu.Unlock()
	check.cancel()
	check.cancel = nil
	check.pending = !done
	check.wg.Done()
}

// interrupt cancels the running integrity check. The check has an open read transaction, which would prevent SQLite
// from truncating the WAL.
func (check *deferredIntegrityCheck) interrupt() {
	check.mu.Lock()
	defer check.mu.Unlock()
	if check.cancel != nil {
		check.cancel()
	}
}

// close stops the check permanently.
func (check *deferredIntegrityCheck) close() {
	check.mu.Lock()
	check.closed = true
	check.mu.Unlock()
	check.interrupt()
	check.wg.Wait()
}

// closeFile closes the file handle that the integrity check uses. Call it only after all database connections are
// closed.
func (check *deferredIntegrityCheck) closeFile() error {
	if check.file == nil {
		return nil
	}
	return check.file.Close()
}

// Monitor runs the full integrity check that Open postponed, while the database is in use. It returns when the check
// ends, ctx is done or the database is closed.
//
// If the error wraps ErrDamaged, writes are disabled and the next Open fails. A corrupt search index is not an error:
// the next Open rebuilds it.
func (db *DB) Monitor(ctx context.Context) error {
	for {
		attemptCtx, ok := db.integrityCheck.begin(ctx)
		if !ok {
			return ctx.Err()
		}

		err := db.runFullIntegrityCheck(attemptCtx)
		stopped := err != nil && attemptCtx.Err() != nil
		if errors.Is(err, ErrDamaged) { // includes the search index
			stopped = false
			db.lock.requireFullCheck(fileFingerprint(db.path, false))
			if !errors.Is(err, errSearchIndexDamaged) {
				db.disableWrites(err)
			}
		}

		db.integrityCheck.end(!stopped)
		switch {
		case stopped && ctx.Err() == nil:
			continue // interrupted by the writer; retry
		case errors.Is(err, errSearchIndexDamaged):
			slog.Warn("search index is corrupt; it will be rebuilt at the next start", "err", err)
			return nil
		case err != nil:
			return fmt.Errorf("check %s: %w", db.path, err)
		}

		return nil
	}
}

func (db *DB) runFullIntegrityCheck(ctx context.Context) (err error) {
	if db.integrityCheck.file == nil {
		if db.integrityCheck.file, err = os.Open(db.path); err != nil { //nolint:gosec // the database
			return err
		}
	}

	if err := warmPageCache(ctx, db.integrityCheck.file); err != nil {
		return err
	}

	checkDB, err := sql.Open("sqlite", dsn(db.path, false))
	if err != nil {
		return err
	}

	checkDB.SetMaxOpenConns(1)
	return errors.Join(checkIntegrity(ctx, checkDB), checkDB.Close())
}

// warmPageCache reads the file sequentially, so that the random reads of the integrity check hit the OS page cache.
func warmPageCache(ctx context.Context, f *os.File) error {
	buf := make([]byte, 1<<20)
	for offset := int64(0); ctx.Err() == nil; {
		n, err := f.ReadAt(buf, offset)
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return fmt.Errorf("%w: %w", ErrDamaged, err) // disk read error
		}
		offset += int64(n)
	}

	return ctx.Err()
}
