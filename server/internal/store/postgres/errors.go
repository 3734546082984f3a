package postgres

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"phonghop/server/internal/engine"
)

var (
	// ErrClosed is returned by the methods of a closed DB.
	ErrClosed = errors.New("the database is closed")
	// ErrLocked means that another server uses the database.
	ErrLocked = errors.New("another server uses this database")
	// ErrForeignDatabase means that the database belongs to another program.
	ErrForeignDatabase = errors.New("the database has tables of another program")
	// ErrPreReleaseFormat means that a build before version 0.1.0 wrote the database.
	ErrPreReleaseFormat = errors.New("this database was written by a pre-release build and cannot be read by this version: " +
		"create an empty database, and give it with --database")
	// ErrNewerSchema means that a newer version of the program wrote the database.
	ErrNewerSchema = errors.New("the database was written by a newer version of the program: install that version")
	// ErrUnavailable means that the database or its synchronous standby is unreachable. A write through a DB was not
	// applied. A write through a Registry or SharedDirectory may have been applied: repeat it.
	ErrUnavailable = errors.New("the database is unreachable")
	// ErrOwnershipLost means that another server has taken the room, or that the database has lost acknowledged
	// writes. The room must be reopened.
	ErrOwnershipLost = errors.New("lost ownership of the room's database")
	// ErrOutcomeUnknown means that the server shut down during a database outage, so the last write may or may not
	// have been saved. The caller should retry.
	ErrOutcomeUnknown = errors.New("the database became unreachable during a write and did not return before shutdown")
)

var errRoomTaken = fmt.Errorf("%w: another server has taken the room", ErrOwnershipLost)

// PostgreSQL SQLSTATE codes and classes.
const (
	sqlStateUniqueViolation     = "23505"
	sqlStateDiskFull            = "53100"
	sqlStateLockNotAvailable    = "55P03"
	sqlStateReadOnlyTransaction = "25006" // the host has become a standby
	sqlStateUndefinedTable      = "42P01"
	sqlStateUndefinedSchema     = "3F000"
	sqlStateIdleInTransaction   = "25P03" // see configureClusterNode
	sqlStateClassConnection     = "08"
	sqlStateClassShutdown       = "57P" // the server is shutting down, has crashed or is starting
)

// sqlState returns the SQLSTATE of err, or "".
func sqlState(err error) string {
	var e *pgconn.PgError
	if errors.As(err, &e) {
		return e.Code
	}
	return ""
}

// isDuplicateKey reports whether err is a unique or primary key violation.
func isDuplicateKey(err error) bool { return sqlState(err) == sqlStateUniqueViolation }

// mapError converts a database error to one of this package's errors. Other errors are returned unchanged.
func (db *DB) mapError(err error) error {
	if !needsNoMapping(err) && db.isClosed() {
		isPoolClosed := strings.HasSuffix(err.Error(), "closed pool") // pgx exports no sentinel for it
		if isConnectionError(err) || isPoolClosed {
			return ErrClosed
		}
	}
	return mapPgError(err)
}

// needsNoMapping reports whether err is passed to the caller unchanged.
func needsNoMapping(err error) bool {
	return err == nil || errors.Is(err, pgx.ErrNoRows) || errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded)
}

// mapPgError is DB.mapError without the check for a closed DB.
func mapPgError(err error) error {
	c := sqlState(err)
	switch {
	case needsNoMapping(err), errors.Is(err, ErrUnavailable):
		return err
	case c == sqlStateDiskFull:
		return fmt.Errorf("%w: %w", engine.ErrStorageFull, err)
	case c == sqlStateIdleInTransaction, c == sqlStateReadOnlyTransaction, strings.HasPrefix(c, sqlStateClassConnection),
		strings.HasPrefix(c, sqlStateClassShutdown), c == "" && isConnectionError(err):
		return fmt.Errorf("%w: %w", ErrUnavailable, err)
	}

	return err
}

// isConnectionError reports whether a client-side error means that the connection was lost or could not be
// established.
func isConnectionError(err error) bool {
	var connectErr *pgconn.ConnectError
	var netErr net.Error
	return errors.As(err, &connectErr) ||
		errors.As(err, &netErr) ||
		errors.Is(err, io.EOF) ||
		errors.Is(err, io.ErrUnexpectedEOF) ||
		errors.Is(err, net.ErrClosed) ||
		errors.Is(err, pgconn.ErrConnClosed) ||
		pgconn.SafeToRetry(err)
}
