package sqlite

import (
	"errors"
	"fmt"

	"modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/blob"
)

// Errors that Open wraps.
var (
	// ErrLocked means that another server uses the data directory.
	ErrLocked = errors.New("the data folder is in use")
	// ErrForeignDatabase means that the file is not a phonghop database.
	ErrForeignDatabase = errors.New("not a phonghop database")
	// ErrPreReleaseFormat means that a build before version 0.1.0 wrote the data folder.
	ErrPreReleaseFormat = errors.New("this data folder was written by a pre-release build and cannot be read by this version: " +
		"move it away and start with an empty folder")
	// ErrNewerSchema means that a newer version of the program wrote the database.
	ErrNewerSchema = errors.New("the database was written by a newer version of the program: install that version")
	// ErrDamaged means that the database fails SQLite's integrity check.
	ErrDamaged = errors.New("the database is damaged: restore a backup")
)

// resultCode returns SQLite's extended result code of an error, or 0.
func resultCode(err error) int {
	var e *sqlite.Error
	if errors.As(err, &e) {
		return e.Code()
	}
	return 0
}

// wrapDiskFull wraps a failed disk write in engine.ErrStorageFull. SQLite reports SQLITE_FULL only for ENOSPC; an
// exceeded quota, a file size limit or a broken disk is a generic write error. All are handled alike, and in all cases
// nothing was saved.
func wrapDiskFull(err error) error {
	if err == nil || errors.Is(err, engine.ErrStorageFull) {
		return err
	}
	if isWriteFailure(resultCode(err)) || blob.IsDiskFull(err) {
		return fmt.Errorf("%w: %w", engine.ErrStorageFull, err)
	}
	return err
}

func isWriteFailure(code int) bool {
	switch code {
	case sqlite3.SQLITE_FULL, sqlite3.SQLITE_IOERR_WRITE, sqlite3.SQLITE_IOERR_FSYNC,
		sqlite3.SQLITE_IOERR_DIR_FSYNC, sqlite3.SQLITE_IOERR_TRUNCATE,
		sqlite3.SQLITE_IOERR_SHMOPEN, sqlite3.SQLITE_IOERR_SHMSIZE, sqlite3.SQLITE_IOERR_SHMMAP:
		return true
	}
	return false
}

// isSyncFailure reports whether a commit was written to the WAL but could not be synced to disk. Only in this case can
// the WAL contain the complete transaction. After any other error, the WAL lacks the final commit frame and SQLite
// ignores the transaction.
func isSyncFailure(code int) bool {
	return code == sqlite3.SQLITE_IOERR_FSYNC || code == sqlite3.SQLITE_IOERR_DIR_FSYNC
}

// isDuplicateKey reports whether err is a unique or primary key violation.
func isDuplicateKey(err error) bool {
	switch resultCode(err) {
	case sqlite3.SQLITE_CONSTRAINT_UNIQUE, sqlite3.SQLITE_CONSTRAINT_PRIMARYKEY:
		return true
	}
	return false
}
