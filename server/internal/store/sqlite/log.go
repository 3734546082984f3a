package sqlite

import (
	"context"
	"database/sql"
	"fmt"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/sqlcommon"
)

// Log implements engine.Log. In addition to that contract, it rejects a second receipt for the same command with
// engine.ErrConflict, and rejects snapshots that are ahead of their stream.
//
// Log entries are never deleted. A command takes about 250 bytes for its receipt, plus 120 bytes and the body for each
// entry.
type Log struct {
	sqlcommon.Log
	db *DB
}

// Log returns the event log of the room and its meetings.
func (db *DB) Log() *Log { return &Log{sqlcommon.NewLog(backend{db}), db} }

// Append implements engine.Log.
func (l *Log) Append(ctx context.Context, b engine.LogWriteBatch) error {
	err := l.db.update(ctx, func(c *txn) error {
		if err := c.appendBatch(b); err != nil {
			return err
		}
		for _, extra := range b.OtherOwners {
			if err := c.appendBatch(extra); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("append to %s: %w", b.Owner, err)
	}

	return nil
}

func (c *txn) appendBatch(b engine.LogWriteBatch) error {
	for _, e := range b.Entries {
		if err := c.appendEntry(b.Owner, e); err != nil {
			return err
		}
	}

	if err := c.AddReceipts(b.Owner, b.Receipts); err != nil {
		return err
	}

	for _, t := range b.Tasks {
		if err := c.saveTask(t); err != nil {
			return err
		}
	}

	if s := b.Summary; s != nil {
		_, err := c.execStmt(c.writer.putSummaryStmt, s.MeetingID, s.ChangedAt.UnixMilli(), sqlcommon.EmptyIfNil(s.Body))
		return err
	}

	return nil
}

func (c *txn) appendEntry(owner string, e engine.LogEntry) error {
	stream, err := c.streamID(owner, e.Stream)
	if err != nil {
		return err
	}

	last, err := c.lastSeq(stream)
	if err != nil {
		return err
	}
	if e.Seq != last+1 {
		return fmt.Errorf("%w: %s is at sequence %d, got %d", engine.ErrConflict, e.Stream, last, e.Seq)
	}

	row := codec.EventRow{
		Owner:   owner,
		Stream:  e.Stream,
		Seq:     int64(e.Seq),
		Command: e.CommandID,
		At:      e.At.UnixMilli(),
		By:      e.By,
		For:     e.For,
		Body:    sqlcommon.EmptyIfNil(e.Body),
	}

	hash := row.ComputeHash(c.lastHash, &c.writer.hasher)
	_, err = c.execStmt(c.writer.addEntryStmt, stream, row.Seq, row.Command, row.At, row.By, row.For, row.Body, hash[:])
	if err != nil {
		return err
	}

	c.lastHash = hash
	c.lastSeqByStream[stream] = e.Seq
	return nil
}

// AddReceipts implements sqlcommon.Tx.
func (c *txn) AddReceipts(owner string, receipts []engine.Receipt) error {
	if len(receipts) == 0 {
		return nil
	}

	id, err := c.ownerID(owner)
	if err != nil {
		return err
	}

	for _, r := range receipts {
		encoded, err := codec.EncodeReceipt(r)
		if err != nil {
			return err
		}

		_, err = c.execStmt(c.writer.addReceiptStmt, id, r.PersonID, r.ClientID, r.CommandID, encoded)
		if isDuplicateKey(err) {
			return fmt.Errorf("%w: command %s already has a receipt", engine.ErrConflict, r.CommandID)
		}
		if err != nil {
			return err
		}
	}

	return nil
}

// Load implements engine.Log. Snapshots are ordered by the creation of their streams.
func (l *Log) Load(ctx context.Context, owner string, reducerVersion int) (engine.LoadResult, error) {
	var saved engine.LoadResult
	err := l.db.view(ctx, func(tx *sql.Tx) error {
		var err error
		if saved.Snapshots, err = querySnapshots(ctx, tx, owner, reducerVersion); err != nil {
			return err
		}
		if saved.Entries, err = queryEntries(ctx, tx, owner, reducerVersion); err != nil {
			return err
		}

		var last sql.Null[sqlcommon.UnixMillisTime]
		err = tx.QueryRowContext(ctx, lastEntryTimeSQL, owner).Scan(&last)
		saved.LastEntryAt = time.Time(last.V)
		return err
	})
	if err != nil {
		return engine.LoadResult{}, fmt.Errorf("load %s: %w", owner, err)
	}

	return saved, nil
}

// lastEntryTimeSQL reads only the newest entry of each stream, because times never decrease within a stream.
const lastEntryTimeSQL = `
	SELECT max(e.at) FROM owner o JOIN stream s ON s.owner = o.id
	JOIN entry e ON e.stream = s.id AND e.seq = (SELECT max(seq) FROM entry WHERE stream = s.id)
	WHERE o.name = ?`

// loadEntriesSQL reads the log entries of one owner, such as a meeting. It must not scan the entries of other owners; a
// test checks the query plan.
const loadEntriesSQL = `
	SELECT s.name, e.seq, e.command, e.at, e.by, e."for", e.body
	FROM owner o JOIN stream s ON s.owner = o.id
	LEFT JOIN snapshot p ON p.stream = s.id AND p.reducer_version = ?
	JOIN entry e ON e.stream = s.id AND e.seq > ifnull(p.seq, 0)
	WHERE o.name = ? ORDER BY e.id`

func queryEntries(ctx context.Context, tx *sql.Tx, owner string, reducerVersion int) ([]engine.LogEntry, error) {
	return sqlcommon.Collect(queryRows(ctx, tx, loadEntriesSQL, reducerVersion, owner), func(e *engine.LogEntry) []any {
		return []any{&e.Stream, &e.Seq, &e.CommandID, (*sqlcommon.UnixMillisTime)(&e.At), &e.By, &e.For, &e.Body}
	})
}

// findStreamsWithFileSQL finds the event streams that refer to a document. It must use the index on document hashes; a
// test checks the query plan.
const findStreamsWithFileSQL = `
	SELECT s.name FROM entry e JOIN stream s ON s.id = e.stream
	WHERE substr(e.body, 1, 18) = X'7B226B696E64223A22646F63756D656E742E'
	AND json_extract(CAST(e.body AS TEXT), '$.data.hash') = ?
	GROUP BY s.id ORDER BY max(e.id) DESC`

// EntriesContaining implements engine.Log.
func (l *Log) EntriesContaining(ctx context.Context, text string) ([]engine.LogEntry, error) {
	return l.EntriesWhere(ctx, `instr(e.body, $2) > 0`, []byte(text))
}

// hasFileSQL is the condition of the index entry_with_file.
const hasFileSQL = `instr(e.body, X'2268617368223A22') > 0`

// EntriesWithFiles implements engine.Log.
func (l *Log) EntriesWithFiles(ctx context.Context) ([]engine.LogEntry, error) {
	return l.EntriesWhere(ctx, hasFileSQL)
}

// StreamsWithFile implements engine.Log.
func (l *Log) StreamsWithFile(ctx context.Context, hash string) ([]string, error) {
	out, err := collectStrings(queryRows(ctx, l.db.readDB, findStreamsWithFileSQL, hash))
	if err != nil {
		return nil, fmt.Errorf("find meetings that use a document: %w", err)
	}
	return out, nil
}
