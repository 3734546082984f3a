package sqlite

import (
	"context"
	"database/sql"
	"strings"

	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/sqlcommon"
)

// backend implements sqlcommon.Backend.
type backend struct{ db *DB }

func (b backend) Query(ctx context.Context, query string, args ...any) sqlcommon.Rows {
	return queryRows(ctx, b.db.readDB, query, args...)
}

func (b backend) View(ctx context.Context, f func(sqlcommon.Querier) error) error {
	return b.db.view(ctx, func(tx *sql.Tx) error { return f(querier{ctx, tx}) })
}

func (b backend) Update(ctx context.Context, f func(sqlcommon.Tx) error) error {
	return b.db.update(ctx, func(tx *txn) error { return f(tx) })
}

// SanitizeText returns s unchanged, because SQLite stores any bytes.
func (backend) SanitizeText(s string) string { return s }

func (backend) DamagedError() error { return ErrDamaged }

// Query returns a function that reads committed data.
func (db *DB) Query(ctx context.Context) codec.Query {
	return sqlcommon.ToCodecQuery(querier{ctx, db.readDB}.Query)
}

// view runs f in a read-only transaction, on a consistent snapshot.
func (db *DB) view(ctx context.Context, f func(*sql.Tx) error) error {
	tx, err := db.readDB.BeginTx(ctx, &sql.TxOptions{ReadOnly: true})
	if err != nil {
		return mapError(err)
	}

	if err := f(tx); err != nil {
		_ = tx.Rollback() // there are no changes to lose
		return wrapCorruptionError(err)
	}

	return tx.Commit()
}

// mapError converts the error of a closed pool to ErrClosed (database/sql exports no sentinel for it) and wraps
// corruption errors in ErrDamaged.
func mapError(err error) error {
	if err != nil && strings.HasSuffix(err.Error(), "database is closed") {
		return ErrClosed
	}
	return wrapCorruptionError(err)
}

// queryable is a connection pool, a connection or a transaction.
type queryable interface {
	QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error)
	QueryRowContext(ctx context.Context, query string, args ...any) *sql.Row
}

// querier implements sqlcommon.Querier.
type querier struct {
	ctx context.Context
	db  queryable
}

func (q querier) Query(query string, args ...any) sqlcommon.Rows {
	return queryRows(q.ctx, q.db, query, args...)
}

// queryRows runs a query. The Err method of the result reports any error, converted by mapError.
func queryRows(ctx context.Context, db queryable, query string, args ...any) sqlcommon.Rows {
	rows, err := db.QueryContext(ctx, query, args...) //nolint:rowserrcheck // queryResult.Err checks it
	return queryResult{rows, err}
}

// queryResult implements sqlcommon.Rows.
type queryResult struct {
	*sql.Rows // nil if queryErr is set
	queryErr  error
}

func (r queryResult) Next() bool { return r.queryErr == nil && r.Rows.Next() }

func (r queryResult) Err() error {
	if r.queryErr != nil {
		return mapError(r.queryErr)
	}
	return mapError(r.Rows.Err())
}

func (r queryResult) Close() {
	if r.queryErr == nil {
		r.Rows.Close()
	}
}

// collectStrings reads all rows of a single text column and closes them.
func collectStrings(rows sqlcommon.Rows) ([]string, error) {
	return sqlcommon.Collect(rows, func(s *string) []any { return []any{s} })
}

// Query implements sqlcommon.Tx.
func (c *txn) Query(query string, args ...any) sqlcommon.Rows {
	return queryRows(c.ctx, c.conn, query, args...)
}

// Exec implements sqlcommon.Tx.
func (c *txn) Exec(query string, args ...any) (int64, error) {
	return rowsAffected(c.conn.ExecContext(c.ctx, query, args...))
}

func rowsAffected(result sql.Result, err error) (int64, error) {
	if err != nil {
		return 0, err
	}
	return result.RowsAffected()
}

// ExecBatch implements sqlcommon.Tx.
func (c *txn) ExecBatch(statements []sqlcommon.Statement) error {
	for _, s := range statements {
		if _, err := c.Exec(s.SQL, s.Args...); err != nil {
			return err
		}
	}
	return nil
}

// LogChanges implements sqlcommon.Tx.
func (c *txn) LogChanges(changes []codec.RecordChange) error {
	stream, err := c.streamID(codec.RecordDigestStreamOwner, codec.RecordChangesStream)
	if err != nil {
		return err
	}

	last, err := c.lastSeq(stream)
	if err != nil {
		return err
	}

	entry, err := codec.NewChangesEntry(last+1, changes)
	if err != nil {
		return err
	}

	return c.appendEntry(codec.RecordDigestStreamOwner, entry)
}
