package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"maps"

	"phonghop/server/internal/store/codec"
)

// writer is the write connection with its prepared statements. A goroutine gets exclusive access to the writer by
// receiving it from the channel DB.writer.
type writer struct {
	conn                     *sql.Conn
	lastCommitOutcomeUnknown bool   // a commit failed while syncing the WAL
	interruptReaders         func() // cancels long-running reads
	writesDisabledErr        error  // why writes are disabled
	ownerIDByName            map[string]int64
	streamIDByKey            map[streamKey]int64
	lastSeqByStream          map[int64]uint64 // last sequence number by stream ID
	lastHash                 codec.ChainHash  // hash of the newest log entry
	hasher                   codec.ChainHasher

	beginStmt, commitStmt         *sql.Stmt
	findOwnerStmt, addOwnerStmt   *sql.Stmt
	findStreamStmt, addStreamStmt *sql.Stmt
	selectLastSeqStmt             *sql.Stmt
	addEntryStmt, addReceiptStmt  *sql.Stmt
	putSummaryStmt                *sql.Stmt
	putTextStmt                   *sql.Stmt
}

type streamKey struct{ owner, name string }

// maxCachedIDs limits the size of each of the writer's caches.
const maxCachedIDs = 10_000

func newWriter(ctx context.Context, db *sql.Conn, interruptReaders func()) (*writer, error) {
	w := &writer{
		conn:             db,
		interruptReaders: interruptReaders,
		ownerIDByName:    map[string]int64{},
		streamIDByKey:    map[streamKey]int64{},
		lastSeqByStream:  map[int64]uint64{},
	}

	for _, s := range []struct {
		to   **sql.Stmt
		text string
	}{
		{&w.beginStmt, `BEGIN IMMEDIATE`},
		{&w.commitStmt, `COMMIT`},
		{&w.findOwnerStmt, `SELECT id FROM owner WHERE name = ?`},
		{&w.addOwnerStmt, `INSERT INTO owner (name) VALUES (?)`},
		{&w.findStreamStmt, `SELECT id FROM stream WHERE owner = ? AND name = ?`},
		{&w.addStreamStmt, `INSERT INTO stream (owner, name) VALUES (?, ?)`},
		{&w.selectLastSeqStmt, `SELECT ifnull(max(seq), 0) FROM entry WHERE stream = ?`},
		{&w.addEntryStmt, `INSERT INTO entry (stream, seq, command, at, by, "for", body, hash) VALUES (?, ?, ?, ?, ?, ?, ?, ?)`},
		{&w.addReceiptStmt, `INSERT INTO receipt (owner, person, client, command, result) VALUES (?, ?, ?, ?, ?)`},
		{&w.putSummaryStmt, `INSERT INTO meeting_summary (meeting, changed_at, body) VALUES (?, ?, ?)
			ON CONFLICT (meeting) DO UPDATE SET changed_at = excluded.changed_at, body = excluded.body`},
		{
			to: &w.putTextStmt,
			text: `INSERT INTO page (document, number, text, encoded_text, renderer_version, scan_state) SELECT id, ?, ?, ?, ?, ? FROM document WHERE hash = ?
			ON CONFLICT (document, number) DO UPDATE SET text = excluded.text, encoded_text = excluded.encoded_text, renderer_version = excluded.renderer_version, scan_state = excluded.scan_state`,
		},
	} {
		var err error
		if *s.to, err = db.PrepareContext(ctx, s.text); err != nil {
			return nil, errors.Join(err, w.close())
		}
	}

	if err := w.loadLastChainHash(ctx); err != nil {
		return nil, errors.Join(err, w.close())
	}

	return w, nil
}

func (w *writer) close() error {
	var errs []error
	for _, s := range []*sql.Stmt{
		w.beginStmt, w.commitStmt, w.findOwnerStmt, w.addOwnerStmt, w.findStreamStmt, w.addStreamStmt, w.selectLastSeqStmt,
		w.addEntryStmt, w.addReceiptStmt, w.putSummaryStmt, w.putTextStmt,
	} {
		if s != nil {
			errs = append(errs, s.Close())
		}
	}

	return errors.Join(append(errs, w.conn.Close())...)
}

// update runs f in a transaction and commits it. On error nothing is saved. ctx limits only the wait for the writer: a
// started transaction is not cancelled, so its outcome is always known.
func (db *DB) update(ctx context.Context, f func(*txn) error) error {
	if err := ctx.Err(); err != nil {
		return err
	}

	return db.withWriter(ctx, func(w *writer) error {
		defer db.checkpointer.onCommit()
		err := w.update(context.WithoutCancel(ctx), f)
		if err == nil && ctx.Value(uncountedKey{}) == nil {
			db.commitCount.Add(1)
		}
		return wrapDiskFull(err)
	})
}

// CommitCount returns the number of write transactions that were committed since Open. It never blocks.
func (db *DB) CommitCount() uint64 { return db.commitCount.Load() }

type uncountedKey struct{}

// WithoutCommitCount returns a context whose commits CommitCount does not count.
func WithoutCommitCount(ctx context.Context) context.Context {
	return context.WithValue(ctx, uncountedKey{}, true)
}

// withWriter runs f with exclusive use of the writer.
func (db *DB) withWriter(ctx context.Context, f func(*writer) error) error {
	select {
	case w, open := <-db.writer:
		if !open {
			return ErrClosed
		}
		defer func() { db.writer <- w }()
		return f(w)
	case <-ctx.Done():
		return ctx.Err()
	}
}

// disableWrites waits for the write in progress and makes all later writes fail with cause, so that no write to a
// corrupt database is acknowledged.
func (db *DB) disableWrites(cause error) {
	if w, open := <-db.writer; open {
		w.writesDisabledErr = cause
		db.writer <- w
	}
}

func (w *writer) update(ctx context.Context, f func(*txn) error) error {
	if w.writesDisabledErr != nil {
		return w.writesDisabledErr
	}
	if err := w.discardFailedCommit(ctx); err != nil {
		return err
	}
	if _, err := w.beginStmt.ExecContext(ctx); err != nil {
		return err
	}

	c := &txn{ctx: ctx, conn: w.conn, writer: w, lastSeqByStream: map[int64]uint64{}, lastHash: w.lastHash}
	if err := f(c); err != nil {
		w.rollBack(ctx)
		return err
	}

	if _, err := w.commitStmt.ExecContext(ctx); err != nil {
		w.rollBack(ctx)
		w.lastCommitOutcomeUnknown = w.lastCommitOutcomeUnknown || isSyncFailure(resultCode(err))
		return errors.Join(err, w.discardFailedCommit(ctx))
	}

	mergeCache(w.ownerIDByName, c.ownerIDByName)
	mergeCache(w.streamIDByKey, c.streamIDByKey)
	mergeCache(w.lastSeqByStream, c.lastSeqByStream)
	w.lastHash = c.lastHash

	return nil
}

// rollBack rolls back a failed transaction. After some errors, SQLite has already rolled the transaction back
// automatically.
func (w *writer) rollBack(ctx context.Context) {
	_, _ = w.conn.ExecContext(ctx, `ROLLBACK`)
}

// mergeCache adds committed values to a cache, clearing it first if it would grow too large.
func mergeCache[K comparable, V any](committedCache, added map[K]V) {
	if len(committedCache)+len(added) > maxCachedIDs {
		clear(committedCache)
	}
	maps.Copy(committedCache, added)
}

// discardFailedCommit undoes a commit that failed while syncing the WAL. The WAL may contain the complete transaction,
// which SQLite would recover after a crash. The function therefore checkpoints the earlier commits and truncates the
// WAL. Writes fail until it succeeds.
func (w *writer) discardFailedCommit(ctx context.Context) error {
	if !w.lastCommitOutcomeUnknown {
		return nil
	}

	w.interruptReaders()
	var busy, frames, moved int

	err := w.conn.QueryRowContext(ctx, "PRAGMA wal_checkpoint(TRUNCATE)").Scan(&busy, &frames, &moved)
	if err != nil {
		return fmt.Errorf("discard failed commit: %w", err)
	}
	if busy != 0 {
		return errors.New("discard failed commit: blocked by readers")
	}

	w.lastCommitOutcomeUnknown = false
	return nil
}

// txn is a write transaction in progress.
type txn struct {
	ctx    context.Context
	conn   *sql.Conn
	writer *writer

	ownerIDByName   map[string]int64 // merged into the writer's caches on commit
	streamIDByKey   map[streamKey]int64
	lastSeqByStream map[int64]uint64
	lastHash        codec.ChainHash
}

// execStmt executes a prepared statement.
func (c *txn) execStmt(s *sql.Stmt, args ...any) (sql.Result, error) {
	return s.ExecContext(c.ctx, args...)
}

// queryID runs a prepared query that returns at most one integer.
func (c *txn) queryID(s *sql.Stmt, args ...any) (id int64, ok bool, err error) {
	err = s.QueryRowContext(c.ctx, args...).Scan(&id)
	if errors.Is(err, sql.ErrNoRows) {
		return 0, false, nil
	}
	return id, err == nil, err
}

// ownerID returns the row ID of a stream owner, such as a meeting. It inserts the row if needed.
func (c *txn) ownerID(name string) (int64, error) {
	return cachedID(&c.ownerIDByName, c.writer.ownerIDByName, name, func() (int64, error) {
		return c.findOrInsert(c.writer.findOwnerStmt, c.writer.addOwnerStmt, name)
	})
}

// streamID returns the row ID of a stream, inserting it if needed.
func (c *txn) streamID(owner, name string) (int64, error) {
	return cachedID(&c.streamIDByKey, c.writer.streamIDByKey, streamKey{owner, name}, func() (int64, error) {
		o, err := c.ownerID(owner)
		if err != nil {
			return 0, err
		}
		return c.findOrInsert(c.writer.findStreamStmt, c.writer.addStreamStmt, o, name)
	})
}

// cachedID returns a row ID. It looks in committedCache first and then in txnCache. If neither cache has the ID, it
// calls the function read.
func cachedID[K comparable](txnCache *map[K]int64, committedCache map[K]int64, key K, read func() (int64, error)) (int64, error) {
	if id, ok := committedCache[key]; ok {
		return id, nil
	}
	if id, ok := (*txnCache)[key]; ok {
		return id, nil
	}

	id, err := read()
	if err != nil {
		return 0, err
	}
	if *txnCache == nil {
		*txnCache = map[K]int64{}
	}

	(*txnCache)[key] = id
	return id, nil
}

// findOrInsert returns the ID of a row, inserting the row if needed.
func (c *txn) findOrInsert(find, insert *sql.Stmt, args ...any) (int64, error) {
	id, ok, err := c.queryID(find, args...)
	if ok || err != nil {
		return id, err
	}

	r, err := c.execStmt(insert, args...)
	if err != nil {
		return 0, err
	}

	return r.LastInsertId()
}

// lastSeq returns the sequence number of a stream's newest entry, or 0.
func (c *txn) lastSeq(stream int64) (uint64, error) {
	if seq, ok := c.lastSeqByStream[stream]; ok {
		return seq, nil
	}
	if seq, ok := c.writer.lastSeqByStream[stream]; ok {
		return seq, nil
	}
	seq, _, err := c.queryID(c.writer.selectLastSeqStmt, stream)
	return uint64(seq), err
}

// loadLastChainHash loads the last hash of the event log's chain.
func (w *writer) loadLastChainHash(ctx context.Context) error {
	var hash []byte
	err := w.conn.QueryRowContext(ctx, `SELECT hash FROM entry ORDER BY id DESC LIMIT 1`).Scan(&hash)
	if errors.Is(err, sql.ErrNoRows) {
		return nil
	}
	copy(w.lastHash[:], hash)
	return err
}
