package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"maps"

	"phonghop/server/internal/kept"
)

// writer is the connection that writes, with the statements of the hot path.
// Whoever takes it out of DB.writer has it alone.
type writer struct {
	db      *sql.Conn
	doubt   bool   // a commit failed while the journal was flushed
	alone   func() // ends what reads for long
	ended   error  // why nothing more is written
	owners  map[string]int64
	streams map[streamKey]int64
	heads   map[int64]uint64 // the number of a stream's newest entry
	link    kept.Link        // of the newest entry of the log
	chainer kept.Chainer

	begin, commit         *sql.Stmt
	findOwner, addOwner   *sql.Stmt
	findStream, addStream *sql.Stmt
	head                  *sql.Stmt
	addEntry, addReceipt  *sql.Stmt
	putSummary            *sql.Stmt
	putText               *sql.Stmt
}

type streamKey struct{ owner, name string }

// numbersKnown bounds the numbers of each kind that are held in memory.
const numbersKnown = 10_000

func newWriter(ctx context.Context, db *sql.Conn, alone func()) (*writer, error) {
	w := &writer{db: db, alone: alone, owners: map[string]int64{}, streams: map[streamKey]int64{}, heads: map[int64]uint64{}}
	for _, s := range []struct {
		to   **sql.Stmt
		text string
	}{
		{&w.begin, `BEGIN IMMEDIATE`},
		{&w.commit, `COMMIT`},
		{&w.findOwner, `SELECT id FROM owner WHERE name = ?`},
		{&w.addOwner, `INSERT INTO owner (name) VALUES (?)`},
		{&w.findStream, `SELECT id FROM stream WHERE owner = ? AND name = ?`},
		{&w.addStream, `INSERT INTO stream (owner, name) VALUES (?, ?)`},
		{&w.head, `SELECT ifnull(max(seq), 0) FROM entry WHERE stream = ?`},
		{&w.addEntry, `INSERT INTO entry (stream, seq, command, at, by, "for", body, hash) VALUES (?, ?, ?, ?, ?, ?, ?, ?)`},
		{&w.addReceipt, `INSERT INTO receipt (owner, person, client, command, positions) VALUES (?, ?, ?, ?, ?)`},
		{&w.putSummary, `INSERT INTO summary (meeting, changed, body) VALUES (?, ?, ?)
			ON CONFLICT (meeting) DO UPDATE SET changed = excluded.changed, body = excluded.body`},
		{&w.putText, `INSERT INTO page (document, number, text, words, edition) SELECT id, ?, ?, ?, ? FROM document WHERE hash = ?
			ON CONFLICT (document, number) DO UPDATE SET text = excluded.text, words = excluded.words, edition = excluded.edition`},
	} {
		var err error
		if *s.to, err = db.PrepareContext(ctx, s.text); err != nil {
			return nil, errors.Join(err, w.close())
		}
	}
	if err := w.chain(ctx); err != nil {
		return nil, errors.Join(err, w.close())
	}
	return w, nil
}

func (w *writer) close() error {
	var errs []error
	for _, s := range []*sql.Stmt{
		w.begin, w.commit, w.findOwner, w.addOwner, w.findStream, w.addStream, w.head,
		w.addEntry, w.addReceipt, w.putSummary, w.putText,
	} {
		if s != nil {
			errs = append(errs, s.Close())
		}
	}
	return errors.Join(append(errs, w.db.Close())...)
}

// update runs f in a transaction of its own and commits it. When it returns
// an error, nothing of what f did is there. It waits for its turn as long as
// ctx allows; once it has begun it is not cut short, so that an error never
// leaves open what happened.
func (db *DB) update(ctx context.Context, f func(*change) error) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	return db.hold(ctx, func(w *writer) error {
		defer db.folding.committed()
		return full(w.update(context.WithoutCancel(ctx), f))
	})
}

// hold runs f with exclusive use of the writer.
func (db *DB) hold(ctx context.Context, f func(*writer) error) error {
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

// giveUp has nothing more written, once what is under way is done: who is told
// that something is kept finds it again tomorrow.
func (db *DB) giveUp(why error) {
	if w, open := <-db.writer; open {
		w.ended = why
		db.writer <- w
	}
}

func (w *writer) update(ctx context.Context, f func(*change) error) error {
	if w.ended != nil {
		return w.ended
	}
	if err := w.settle(ctx); err != nil {
		return err
	}
	if _, err := w.begin.ExecContext(ctx); err != nil {
		return err
	}
	c := &change{ctx: ctx, db: w.db, w: w, heads: map[int64]uint64{}, link: w.link}
	if err := f(c); err != nil {
		w.rollBack(ctx)
		return err
	}
	if _, err := w.commit.ExecContext(ctx); err != nil {
		w.rollBack(ctx)
		w.doubt = w.doubt || notFlushed(code(err))
		return errors.Join(err, w.settle(ctx))
	}
	know(w.owners, c.owners)
	know(w.streams, c.streams)
	know(w.heads, c.heads)
	w.link = c.link
	return nil
}

// rollBack ends a transaction that has failed. After some errors SQLite has done it already.
func (w *writer) rollBack(ctx context.Context) {
	_, _ = w.db.ExecContext(ctx, `ROLLBACK`)
}

// know keeps numbers that are now there for good.
func know[K comparable, V any](known, more map[K]V) {
	if len(known)+len(more) > numbersKnown {
		clear(known)
	}
	maps.Copy(known, more)
}

// settle takes back a commit that failed while the journal was flushed: the
// whole transaction may stand in the journal then, and would come to life if
// the server stopped now. What was committed before is moved to the database
// and the journal cut to nothing. Until that succeeds, nothing is written.
func (w *writer) settle(ctx context.Context) error {
	if !w.doubt {
		return nil
	}
	w.alone()
	var busy, frames, moved int
	err := w.db.QueryRowContext(ctx, "PRAGMA wal_checkpoint(TRUNCATE)").Scan(&busy, &frames, &moved)
	if err != nil {
		return fmt.Errorf("take back a failed write: %w", err)
	}
	if busy != 0 {
		return errors.New("take back a failed write: readers are in the way")
	}
	w.doubt = false
	return nil
}

// change is a transaction under way.
type change struct {
	ctx context.Context
	db  *sql.Conn // in which it is
	w   *writer

	owners  map[string]int64 // what it found or made, as the writer has it
	streams map[streamKey]int64
	heads   map[int64]uint64
	link    kept.Link
}

// exec runs one of the writer's statements.
func (c *change) exec(s *sql.Stmt, args ...any) (sql.Result, error) {
	return s.ExecContext(c.ctx, args...)
}

// find runs one of the writer's statements that returns a number, if any.
func (c *change) find(s *sql.Stmt, args ...any) (id int64, ok bool, err error) {
	err = s.QueryRowContext(c.ctx, args...).Scan(&id)
	if errors.Is(err, sql.ErrNoRows) {
		return 0, false, nil
	}
	return id, err == nil, err
}

// run runs a statement that is not prepared.
func (c *change) run(text string, args ...any) (sql.Result, error) {
	return c.db.ExecContext(c.ctx, text, args...)
}

// owner returns the number of an owner, which it makes if there is none.
func (c *change) owner(name string) (int64, error) {
	return number(&c.owners, c.w.owners, name, func() (int64, error) {
		return c.numbered(c.w.findOwner, c.w.addOwner, name)
	})
}

// stream returns the number of a stream, which it makes if there is none.
func (c *change) stream(owner, name string) (int64, error) {
	return number(&c.streams, c.w.streams, streamKey{owner, name}, func() (int64, error) {
		o, err := c.owner(owner)
		if err != nil {
			return 0, err
		}
		return c.numbered(c.w.findStream, c.w.addStream, o, name)
	})
}

// number looks for a number in what this change has, in what the writer knows, and in the database.
func number[K comparable](mine *map[K]int64, known map[K]int64, key K, read func() (int64, error)) (int64, error) {
	if id, ok := known[key]; ok {
		return id, nil
	}
	if id, ok := (*mine)[key]; ok {
		return id, nil
	}
	id, err := read()
	if err != nil {
		return 0, err
	}
	if *mine == nil {
		*mine = map[K]int64{}
	}
	(*mine)[key] = id
	return id, nil
}

// numbered finds a row's number, or adds the row.
func (c *change) numbered(find, add *sql.Stmt, args ...any) (int64, error) {
	id, ok, err := c.find(find, args...)
	if ok || err != nil {
		return id, err
	}
	r, err := c.exec(add, args...)
	if err != nil {
		return 0, err
	}
	return r.LastInsertId()
}

// last returns the number of a stream's newest entry, or 0.
func (c *change) last(stream int64) (uint64, error) {
	if seq, ok := c.heads[stream]; ok {
		return seq, nil
	}
	if seq, ok := c.w.heads[stream]; ok {
		return seq, nil
	}
	seq, _, err := c.find(c.w.head, stream)
	return uint64(seq), err
}
