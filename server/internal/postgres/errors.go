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

	"phonghop/server/internal/room"
)

var (
	// ErrClosed is returned by a DB that was closed.
	ErrClosed = errors.New("the database is closed")
	// ErrLocked says that another server uses the database.
	ErrLocked = errors.New("another server uses this database")
	// ErrForeign says that the database belongs to another program.
	ErrForeign = errors.New("the database has tables of another program")
	// ErrNewer says that a newer version of the program wrote the database.
	ErrNewer = errors.New("the database was written by a newer version of the program: install that version")
	// ErrAway means that the database or its synchronous standby is unreachable. A write
	// of a DB was not applied. One of a Register or Common may have been: repeat it.
	ErrAway = errors.New("the database does not answer")
	// ErrLost says that the database went on without this server, or went back
	// behind what this server was told is kept. Only a new start helps.
	ErrLost = errors.New("the room's database is not as this server left it")
	// ErrUndecided says that the server ended while the database was away, and that
	// nobody knows yet whether the last write was kept. Who asked for it asks again.
	ErrUndecided = errors.New("the database went away during a write, and did not come back before the end")
)

var errTaken = fmt.Errorf("%w: another server has taken the room", ErrLost)

// Conditions as PostgreSQL names them.
const (
	uniqueViolation  = "23505"
	diskFull         = "53100"
	lockNotAvailable = "55P03"
	readOnly         = "25006" // the host has become a standby
	undefinedTable   = "42P01"
	undefinedSchema  = "3F000"
	stoodStill       = "25P03" // in the middle of a transaction, see oneOfMany
	connectionClass  = "08"
	shutdownClass    = "57P" // the server goes down, crashed, or is not up yet
)

// code returns PostgreSQL's name for an error, or "".
func code(err error) string {
	var e *pgconn.PgError
	if errors.As(err, &e) {
		return e.Code
	}
	return ""
}

// taken says whether an error means that a key is there already.
func taken(err error) bool { return code(err) == uniqueViolation }

// explain gives an error of the database our name for it. What is none of the
// database's stays as it is.
func (db *DB) explain(err error) error {
	if !settled(err) && db.isClosed() && (cut(err) || strings.HasSuffix(err.Error(), "closed pool")) { // it has no name
		return ErrClosed
	}
	return explained(err)
}

// settled says whether an error needs no other name.
func settled(err error) bool {
	return err == nil || errors.Is(err, pgx.ErrNoRows) || errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded)
}

// explained is explain for a database that is open.
func explained(err error) error {
	c := code(err)
	switch {
	case settled(err), errors.Is(err, ErrAway):
		return err
	case c == diskFull:
		return fmt.Errorf("%w: %w", room.ErrFull, err)
	case c == stoodStill, c == readOnly, strings.HasPrefix(c, connectionClass), strings.HasPrefix(c, shutdownClass), c == "" && cut(err):
		return fmt.Errorf("%w: %w", ErrAway, err)
	}
	return err
}

// cut says whether an error that is none of PostgreSQL's own means that the
// connection was lost, or never came about.
func cut(err error) bool {
	var refused *pgconn.ConnectError
	var network net.Error
	return errors.As(err, &refused) || errors.As(err, &network) || errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) ||
		errors.Is(err, net.ErrClosed) || errors.Is(err, pgconn.ErrConnClosed) || pgconn.SafeToRetry(err)
}
