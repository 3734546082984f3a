package postgres

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/sqlcommon"
)

// Log implements engine.Log and adds two checks. It returns engine.ErrConflict for a second receipt (stored result) of
// one command. It also rejects a snapshot whose sequence number is beyond the last entry of its stream. Entries are
// never deleted.
type Log struct {
	sqlcommon.Log
	db *DB
}

// Log returns the event log of the room and its meetings.
func (db *DB) Log() *Log { return &Log{sqlcommon.NewLog(backend{db}), db} }

// Append implements engine.Log.
func (l *Log) Append(ctx context.Context, b engine.LogWriteBatch) error {
	err := l.db.submitWrite(ctx, func(c *txn) error {
		var batch pgx.Batch // sent in one round trip
		if err := c.queueBatch(&batch, b); err != nil {
			return err
		}
		for _, extra := range b.OtherOwners {
			if err := c.queueBatch(&batch, extra); err != nil {
				return err
			}
		}
		return c.sendBatch(&batch)
	})
	if err != nil {
		return fmt.Errorf("append to %s: %w", b.Owner, err)
	}

	return nil
}

func (c *txn) queueBatch(batch *pgx.Batch, b engine.LogWriteBatch) error {
	for _, e := range b.Entries {
		if err := c.queueEntry(batch, b.Owner, e); err != nil {
			return err
		}
		if err := c.queueDirectoryUpdate(batch, e); err != nil {
			return err
		}
	}

	if err := c.queueDirectoryEntries(batch, b.People); err != nil {
		return err
	}
	if err := c.queueReceipts(batch, b.Owner, b.Receipts); err != nil {
		return err
	}

	for _, t := range b.Tasks {
		queueTask(batch, t)
	}

	if s := b.Summary; s != nil {
		batch.Queue(
			`INSERT INTO meeting_summary (meeting, changed_at, body) VALUES ($1, $2, $3)
			ON CONFLICT (meeting) DO UPDATE SET changed_at = excluded.changed_at, body = excluded.body`,
			s.MeetingID,
			s.ChangedAt.UnixMilli(),
			sqlcommon.EmptyIfNil(s.Body),
		)
		if shared := c.writer.db.room.SharedDirectory; shared != nil {
			return shared.queueIndexUpdate(batch, *s)
		}
	}

	return nil
}

// sendBatch executes the queued statements. A duplicate key becomes engine.ErrConflict.
func (c *txn) sendBatch(batch *pgx.Batch) error {
	if batch.Len() == 0 {
		return nil
	}
	err := c.tx.SendBatch(c.ctx, batch).Close()
	if isDuplicateKey(err) {
		return fmt.Errorf("%w: %w", engine.ErrConflict, err)
	}
	return err
}

// queueReceipts queues the inserts for command receipts.
func (c *txn) queueReceipts(batch *pgx.Batch, owner string, items []engine.Receipt) error {
	if len(items) == 0 {
		return nil
	}

	id, err := c.ownerID(owner)
	if err != nil {
		return err
	}

	for _, r := range items {
		encoded, err := codec.EncodeReceipt(r)
		if err != nil {
			return err
		}

		batch.Queue(
			`INSERT INTO receipt (owner, person, client, command, result) VALUES ($1, $2, $3, $4, $5)`,
			id,
			r.PersonID,
			r.ClientID,
			r.CommandID,
			encoded,
		)
	}

	return nil
}

func (c *txn) queueEntry(batch *pgx.Batch, owner string, e engine.LogEntry) error {
	s, err := c.streamHead(owner, e.Stream)
	if err != nil {
		return err
	}
	if e.Seq != s.seq+1 {
		return fmt.Errorf("%w: %s is at sequence %d, got %d", engine.ErrConflict, e.Stream, s.seq, e.Seq)
	}

	tail := &c.writer.lastEntry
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

	tail.hash = row.ComputeHash(tail.hash, &tail.hasher)
	tail.id++
	s.seq++
	hash := tail.hash // copy, because the batch is sent later

	batch.Queue(
		`INSERT INTO entry (id, stream, seq, command, at, by, "for", body, hash, file) VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)`,
		tail.id,
		s.id,
		row.Seq,
		row.Command,
		row.At,
		row.By,
		row.For,
		row.Body,
		hash[:],
		attachedDocumentHash(row.Body),
	)

	return nil
}

// documentEventPrefix is the start of the JSON of every document event.
var documentEventPrefix = []byte(`{"kind":"document.`)

// attachedDocumentHash returns the hash of the document that an event attaches, or nil.
func attachedDocumentHash(body []byte) *string {
	if !bytes.HasPrefix(body, documentEventPrefix) {
		return nil
	}

	var event struct {
		Data struct {
			Hash *string `json:"hash"`
		} `json:"data"`
	}
	if json.Unmarshal(body, &event) != nil {
		return nil // malformed, so nothing to index
	}

	return event.Data.Hash
}

// ownerID returns the row ID of a stream owner, such as a meeting. It inserts the row if needed.
func (c *txn) ownerID(name string) (id int64, err error) {
	if id, ok := c.writer.ownerIDByName[name]; ok {
		return id, nil
	}

	err = c.tx.QueryRow(c.ctx, `SELECT id FROM owner WHERE name = $1`, name).Scan(&id)
	if errors.Is(err, pgx.ErrNoRows) {
		err = c.tx.QueryRow(c.ctx, `INSERT INTO owner (name) VALUES ($1) RETURNING id`, name).Scan(&id)
	}
	if err == nil {
		c.writer.ownerIDByName[name] = id
	}

	return id, err
}

// streamHead returns the current end of an event stream. It creates the stream's row if the row does not exist.
func (c *txn) streamHead(owner, name string) (*streamHead, error) {
	key := streamKey{owner, name}
	if s, ok := c.writer.headByStream[key]; ok {
		return s, nil
	}

	o, err := c.ownerID(owner)
	if err != nil {
		return nil, err
	}

	s := &streamHead{}
	err = c.tx.QueryRow(
		c.ctx,
		`SELECT id, coalesce((SELECT max(seq) FROM entry WHERE stream = stream.id), 0) FROM stream WHERE owner = $1 AND name = $2`,
		o,
		name,
	).Scan(&s.id, &s.seq)
	if errors.Is(err, pgx.ErrNoRows) {
		err = c.tx.QueryRow(c.ctx, `INSERT INTO stream (owner, name) VALUES ($1, $2) RETURNING id`, o, name).Scan(&s.id)
	}
	if err != nil {
		return nil, err
	}

	c.writer.headByStream[key] = s
	return s, nil
}

// Load implements engine.Log. Snapshots are ordered by the creation of their streams.
func (l *Log) Load(ctx context.Context, owner string, reducerVersion int) (engine.LoadResult, error) {
	var saved engine.LoadResult
	var batch pgx.Batch // one round trip, one snapshot
	batch.Queue(loadSnapshotsSQL, owner, reducerVersion)
	batch.Queue(loadEntriesSQL, owner, reducerVersion)
	batch.Queue(lastEntryTimeSQL, owner)

	err := l.db.reader.withConn(ctx, func(conn *pgxpool.Conn) (err error) {
		saved, err = readLoadResults(conn.SendBatch(ctx, &batch))
		return err
	})
	if err != nil {
		return engine.LoadResult{}, fmt.Errorf("load %s: %w", owner, l.db.mapError(err))
	}

	return saved, nil
}

// readLoadResults reads and closes the results of the queries of Load.
func readLoadResults(results pgx.BatchResults) (saved engine.LoadResult, err error) {
	defer func() { err = errors.Join(err, results.Close()) }()

	rows, _ := results.Query() // rows carries the error
	saved.Snapshots, err = sqlcommon.Collect(rows, func(s *engine.Snapshot) []any { return []any{&s.Stream, &s.Seq, &s.State} })
	if err != nil {
		return saved, err
	}

	rows, _ = results.Query()
	saved.Entries, err = sqlcommon.Collect(rows, func(e *engine.LogEntry) []any {
		return []any{&e.Stream, &e.Seq, &e.CommandID, (*sqlcommon.UnixMillisTime)(&e.At), &e.By, &e.For, &e.Body}
	})
	if err != nil {
		return saved, err
	}

	var tail *int64
	err = results.QueryRow().Scan(&tail)
	if tail != nil {
		saved.LastEntryAt = time.UnixMilli(*tail).UTC()
	}

	return saved, err
}

const loadSnapshotsSQL = `
	SELECT s.name, p.seq, p.state
	FROM owner o JOIN stream s ON s.owner = o.id JOIN snapshot p ON p.stream = s.id
	WHERE o.name = $1 AND p.reducer_version = $2 ORDER BY s.id`

// loadEntriesSQL reads the log entries of one owner, such as a meeting. It reads each of the owner's streams
// separately, so that the query time does not grow with the number of entries of other owners.
const loadEntriesSQL = `
	SELECT s.name, e.seq, e.command, e.at, e.by, e."for", e.body
	FROM owner o JOIN stream s ON s.owner = o.id
	LEFT JOIN snapshot p ON p.stream = s.id AND p.reducer_version = $2
	CROSS JOIN LATERAL (SELECT * FROM entry WHERE stream = s.id AND seq > coalesce(p.seq, 0) OFFSET 0) e
	WHERE o.name = $1 ORDER BY e.id`

// lastEntryTimeSQL reads only the newest entry of each stream, because times never decrease within a stream.
const lastEntryTimeSQL = `
	SELECT max(e.at) FROM owner o JOIN stream s ON s.owner = o.id
	CROSS JOIN LATERAL (SELECT at FROM entry WHERE stream = s.id ORDER BY seq DESC LIMIT 1) e
	WHERE o.name = $1`

// EntriesContaining implements engine.Log.
func (l *Log) EntriesContaining(ctx context.Context, text string) ([]engine.LogEntry, error) {
	return l.EntriesWhere(ctx, `position($2::bytea IN e.body) > 0`, []byte(text))
}

// EntriesWithFiles implements engine.Log. Its condition is that of the index entry_with_file.
func (l *Log) EntriesWithFiles(ctx context.Context) ([]engine.LogEntry, error) {
	return l.EntriesWhere(ctx, `position('"hash":"'::bytea IN e.body) > 0`)
}

// StreamsWithFile implements engine.Log.
func (l *Log) StreamsWithFile(ctx context.Context, hash string) ([]string, error) {
	rows, _ := l.db.reader.Query(ctx, `SELECT s.name FROM entry e JOIN stream s ON s.id = e.stream
		WHERE e.file = $1 GROUP BY s.id ORDER BY max(e.id) DESC`, hash)
	found, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		return nil, fmt.Errorf("find meetings that use a document: %w", l.db.mapError(err))
	}
	return found, nil
}

// SaveSnapshots implements engine.Log.
func (l *Log) SaveSnapshots(ctx context.Context, owner string, reducerVersion int, items []engine.Snapshot) error {
	if len(items) == 0 {
		return ctx.Err()
	}

	err := l.db.submitWrite(ctx, func(c *txn) error {
		var batch pgx.Batch
		for _, s := range items {
			head, err := c.streamHead(owner, s.Stream)
			if err != nil {
				return err
			}
			if s.Seq > head.seq {
				return fmt.Errorf("%s is at sequence %d, but the snapshot is at %d", s.Stream, head.seq, s.Seq)
			}
			batch.Queue(`INSERT INTO snapshot (stream, seq, reducer_version, state) VALUES ($1, $2, $3, $4)
				ON CONFLICT (stream) DO UPDATE SET seq = excluded.seq, reducer_version = excluded.reducer_version, state = excluded.state`,
				head.id, int64(s.Seq), reducerVersion, sqlcommon.EmptyIfNil(s.State))
		}

		return c.tx.SendBatch(c.ctx, &batch).Close()
	})
	if err != nil {
		return fmt.Errorf("save snapshots of %s: %w", owner, err)
	}

	return nil
}
