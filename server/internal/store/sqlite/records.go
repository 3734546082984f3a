package sqlite

import (
	"context"
	"database/sql"
	"errors"

	"phonghop/server/internal/store/codec"
)

type rowsQuerier interface {
	QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error)
}

func newQuery(ctx context.Context, db rowsQuerier) codec.Query {
	return func(query string, args []any, row func(codec.Scan) error) (err error) {
		rows, err := db.QueryContext(ctx, query, args...)
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, rows.Close()) }()
		for rows.Next() {
			if err := row(rows.Scan); err != nil {
				return err
			}
		}
		return rows.Err()
	}
}

// Query returns a function that reads committed data.
func (db *DB) Query(ctx context.Context) codec.Query { return newQuery(ctx, db.read) }

// updateRecords is update for a write to records. It appends their new digests to the
// event log in the same transaction.
func (db *DB) updateRecords(ctx context.Context, scopes []codec.Scope, write func(*txn) error) error {
	return db.update(ctx, func(c *txn) error {
		changes, err := codec.Track(newQuery(c.ctx, c.db), scopes, func() error { return write(c) })
		if err != nil || len(changes) == 0 {
			return err
		}
		stream, err := c.streamID(codec.RecordsOwner, codec.ChangesStream)
		if err != nil {
			return err
		}
		last, err := c.lastSeq(stream)
		if err != nil {
			return err
		}
		e, err := codec.ChangesEntry(codec.ChangesStream, last+1, changes)
		if err != nil {
			return err
		}
		return c.appendEntry(codec.RecordsOwner, e)
	})
}
