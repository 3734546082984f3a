// Package sqlcommon implements the stores whose SQL is the same in SQLite and PostgreSQL: Accounts, AuditLog, Notes,
// MailQueue, KVStore, the settings, and parts of the event log and the document store.
//
// Packages sqlite and postgres each provide a Backend and embed Stores. Appending to the event log, full-text search
// and committing differ between the databases and stay in those packages.
//
// Every statement here must be valid in both databases. Parameters are written $1, $2 and so on.
package sqlcommon

import (
	"context"
	"fmt"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/codec"
)

// Backend is the database of one room. Its methods are safe for concurrent use and return the errors that its package
// documents.
type Backend interface {
	// Query reads committed data. The caller must read all rows and then check Err. The values read may be used only if
	// Err returns nil.
	Query(ctx context.Context, query string, args ...any) Rows
	// View runs f in a read-only transaction, on a consistent snapshot.
	View(ctx context.Context, f func(Querier) error) error
	// Update runs f atomically on the room's only writer, so no other write interleaves with it. It returns nil only
	// when the changes are durable. ctx limits only the wait for the writer.
	Update(ctx context.Context, f func(Tx) error) error
	// SanitizeText converts unvalidated text to a form that the database can store.
	SanitizeText(s string) string
	// DamagedError returns the error that means a damaged database. Callers wrap this error when required data, such as
	// the room ID, is missing.
	DamagedError() error
}

// Querier runs queries in an open transaction. The rows of one query must be closed before the next statement.
type Querier interface {
	Query(query string, args ...any) Rows
}

// Tx is an open write transaction.
type Tx interface {
	Querier
	// Exec runs a statement and returns the number of rows that it changed.
	Exec(query string, args ...any) (int64, error)
	// ExecBatch runs statements in order, in one network round trip, and stops at the first error.
	ExecBatch(statements []Statement) error
	// AddReceipts stores the results of commands. The error wraps engine.ErrConflict if a result is already stored for
	// one of the commands.
	AddReceipts(owner string, receipts []engine.Receipt) error
	// LogChanges appends an entry to codec.RecordChangesStream.
	LogChanges(changes []codec.RecordChange) error
}

// Statement is an SQL statement with its arguments.
type Statement struct {
	SQL  string
	Args []any
}

func statement(sql string, args ...any) Statement { return Statement{sql, args} }

// Stores gives access to the stores and settings of one room. It is safe for concurrent use.
type Stores struct{ db Backend }

// NewStores returns the stores that keep their data in db.
func NewStores(db Backend) Stores { return Stores{db} }

// TrackRecords calls the function write, and then appends the digests of the changed records to the event log in the
// same transaction. The log's hash chain then reveals any later tampering with these records.
func TrackRecords(tx Tx, records []codec.RecordSelector, write func() error) error {
	changes, err := codec.TrackRecordChanges(ToCodecQuery(tx.Query), records, write)
	if err != nil || len(changes) == 0 {
		return err
	}
	return tx.LogChanges(changes)
}

// updateRecords runs one statement that may change the given records. If the statement changes no row, the error is
// errNoRow, which may be nil.
func updateRecords(ctx context.Context, db Backend, records []codec.RecordSelector, errNoRow error, s Statement) error {
	return db.Update(ctx, func(tx Tx) error {
		return TrackRecords(tx, records, func() error { return execRequiringChangedRow(tx, errNoRow, s.SQL, s.Args...) })
	})
}

// execRequiringChangedRow runs a statement and returns errNoRow if it changed no row.
func execRequiringChangedRow(tx Tx, errNoRow error, query string, args ...any) error {
	changed, err := tx.Exec(query, args...)
	if err == nil && changed == 0 {
		return errNoRow
	}
	return err
}

// wrapError prefixes err with the operation that failed. It returns nil if err is nil.
func wrapError(operation string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", operation, err)
}
