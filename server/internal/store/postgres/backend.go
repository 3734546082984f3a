package postgres

import (
	"context"
	"errors"
	"strings"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/sqlcommon"
)

// backend implements sqlcommon.Backend. Its writes go through the writer and its reads through the reader, so both
// check that this server still owns the room and wait for replication.
type backend struct{ db *DB }

func (b backend) Query(ctx context.Context, query string, args ...any) sqlcommon.Rows {
	rows, _ := b.db.reader.Query(ctx, query, args...) // rows.Err reports the error
	return errorMappingRows{rows, b.db.mapError}
}

func (b backend) View(ctx context.Context, f func(sqlcommon.Querier) error) error {
	return b.db.view(ctx, func(ctx context.Context, tx pgx.Tx) error { return f(querier{ctx, tx}) })
}

func (b backend) Update(ctx context.Context, f func(sqlcommon.Tx) error) error {
	return b.db.submitWrite(ctx, func(tx *txn) error { return f(tx) })
}

func (backend) SanitizeText(s string) string { return sanitizeText(s) }

func (backend) DamagedError() error { return errors.New("restore a backup of the database") }

// sanitizeText makes unvalidated text acceptable to PostgreSQL: it removes NUL bytes and replaces invalid UTF-8.
func sanitizeText(s string) string {
	return strings.ReplaceAll(strings.ToValidUTF8(s, "\uFFFD"), "\x00", "")
}

// errorMappingRows wraps a query result and converts its database error to one of this package's errors.
type errorMappingRows struct {
	pgx.Rows
	mapError func(error) error
}

func (r errorMappingRows) Err() error { return r.mapError(r.Rows.Err()) }

// queryable is a value that can run a query: either the pool of read connections or a transaction.
type queryable interface {
	Query(ctx context.Context, query string, args ...any) (pgx.Rows, error)
}

// querier implements sqlcommon.Querier.
type querier struct {
	ctx context.Context
	db  queryable
}

func (q querier) Query(query string, args ...any) sqlcommon.Rows {
	rows, _ := q.db.Query(q.ctx, query, args...) // rows.Err reports the error
	return rows
}

// Query implements sqlcommon.Tx.
func (c *txn) Query(query string, args ...any) sqlcommon.Rows {
	return querier{c.ctx, c.tx}.Query(query, args...)
}

// Exec implements sqlcommon.Tx.
func (c *txn) Exec(query string, args ...any) (int64, error) {
	tag, err := c.tx.Exec(c.ctx, query, args...)
	return tag.RowsAffected(), err
}

// ExecBatch implements sqlcommon.Tx.
func (c *txn) ExecBatch(statements []sqlcommon.Statement) error {
	var batch pgx.Batch
	for _, s := range statements {
		batch.Queue(s.SQL, s.Args...)
	}
	return c.tx.SendBatch(c.ctx, &batch).Close()
}

// AddReceipts implements sqlcommon.Tx.
func (c *txn) AddReceipts(owner string, receipts []engine.Receipt) error {
	var batch pgx.Batch
	if err := c.queueReceipts(&batch, owner, receipts); err != nil {
		return err
	}
	return c.sendBatch(&batch)
}

// LogChanges implements sqlcommon.Tx.
func (c *txn) LogChanges(changes []codec.RecordChange) error {
	stream, err := c.streamHead(codec.RecordDigestStreamOwner, codec.RecordChangesStream)
	if err != nil {
		return err
	}

	entry, err := codec.NewChangesEntry(stream.seq+1, changes)
	if err != nil {
		return err
	}

	var batch pgx.Batch
	if err := c.queueEntry(&batch, codec.RecordDigestStreamOwner, entry); err != nil {
		return err
	}

	return c.sendBatch(&batch)
}
