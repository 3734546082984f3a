package postgres

import (
	"context"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/store/codec"
)

type rowsQuerier interface {
	Query(ctx context.Context, sql string, args ...any) (pgx.Rows, error)
}

func newQuery(ctx context.Context, db rowsQuerier) codec.Query {
	return func(query string, args []any, row func(codec.Scan) error) error {
		rows, err := db.Query(ctx, query, args...)
		if err != nil {
			return err
		}
		defer rows.Close()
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
func (db *DB) updateRecords(ctx context.Context, scopes []codec.Scope, write func(context.Context, pgx.Tx) error) error {
	return db.submit(ctx, func(c *txn) error {
		changes, err := codec.Track(newQuery(c.ctx, c.tx), scopes, func() error { return write(c.ctx, c.tx) })
		if err != nil || len(changes) == 0 {
			return err
		}
		stream, err := c.stream(codec.RecordsOwner, codec.ChangesStream)
		if err != nil {
			return err
		}
		e, err := codec.ChangesEntry(codec.ChangesStream, stream.seq+1, changes)
		if err != nil {
			return err
		}
		var out pgx.Batch
		if err := c.queueEntry(&out, codec.RecordsOwner, e); err != nil {
			return err
		}
		return c.send(&out)
	})
}
