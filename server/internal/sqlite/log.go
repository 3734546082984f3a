package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"time"

	"phonghop/server/internal/kept"
	"phonghop/server/internal/room"
)

// Log implements room.Log. Beyond what that says, a batch with the receipt of
// a command that has one is refused with room.ErrConflict, and snapshots are
// refused when one is ahead of its stream.
//
// Nothing of a log is ever deleted. A command costs about 250 bytes for its
// receipt, and 120 bytes besides the body for each of its entries.
type Log struct{ db *DB }

// Log returns the log of the meetings and of the room.
func (db *DB) Log() *Log { return &Log{db} }

// Append implements room.Log.
func (l *Log) Append(ctx context.Context, b room.Batch) error {
	err := l.db.update(ctx, func(c *change) error {
		if err := c.batch(b); err != nil {
			return err
		}
		for _, beside := range b.With {
			if err := c.batch(beside); err != nil {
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

func (c *change) batch(b room.Batch) error {
	for _, e := range b.Entries {
		if err := c.append(b.Owner, e); err != nil {
			return err
		}
	}
	if err := c.receipts(b.Owner, b.Receipts); err != nil {
		return err
	}
	for _, t := range b.Tasks {
		if err := c.task(t); err != nil {
			return err
		}
	}
	if s := b.Summary; s != nil {
		_, err := c.exec(c.w.putSummary, s.Meeting, s.Changed.UnixMilli(), bytesOf(s.Body))
		return err
	}
	return nil
}

func (c *change) append(owner string, e room.Entry) error {
	stream, err := c.stream(owner, e.Stream)
	if err != nil {
		return err
	}
	last, err := c.last(stream)
	if err != nil {
		return err
	}
	if e.Seq != last+1 {
		return fmt.Errorf("%w: %s has %d, then comes %d", room.ErrConflict, e.Stream, last, e.Seq)
	}
	line := kept.Event{Owner: owner, Stream: e.Stream, Seq: int64(e.Seq), Command: e.Command, At: e.At.UnixMilli(), By: e.By, For: e.For, Body: bytesOf(e.Body)}
	hash := line.After(c.link, &c.w.chainer)
	_, err = c.exec(c.w.addEntry, stream, line.Seq, line.Command, line.At, line.By, line.For, line.Body, hash[:])
	if err != nil {
		return err
	}
	c.link = hash
	c.heads[stream] = e.Seq
	return nil
}

func (c *change) receipts(owner string, all []room.Receipt) error {
	if len(all) == 0 {
		return nil
	}
	id, err := c.owner(owner)
	if err != nil {
		return err
	}
	for _, r := range all {
		answer, err := kept.Answer(r)
		if err != nil {
			return err
		}
		_, err = c.exec(c.w.addReceipt, id, r.Person, r.Client, r.Command, answer)
		if taken(err) {
			return fmt.Errorf("%w: the command %s was answered before", room.ErrConflict, r.Command)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// Load implements room.Log. Snapshots come in the order in which their
// streams were made.
func (l *Log) Load(ctx context.Context, owner string, reducer int) (room.LoadResult, error) {
	var saved room.LoadResult
	err := l.db.view(ctx, func(tx *sql.Tx) error {
		var err error
		if saved.Snapshots, err = snapshots(ctx, tx, owner, reducer); err != nil {
			return err
		}
		if saved.Entries, err = entries(ctx, tx, owner, reducer); err != nil {
			return err
		}
		var last sql.Null[millis]
		err = tx.QueryRowContext(ctx, lastTime, owner).Scan(&last)
		saved.Last = time.Time(last.V)
		return err
	})
	if err != nil {
		return room.LoadResult{}, fmt.Errorf("load %s: %w", owner, err)
	}
	return saved, nil
}

// lastTime looks at the newest entry of each stream: none has a time before
// that of the one it follows.
const lastTime = `
	SELECT max(e.at) FROM owner o JOIN stream s ON s.owner = o.id
	JOIN entry e ON e.stream = s.id AND e.seq = (SELECT max(seq) FROM entry WHERE stream = s.id)
	WHERE o.name = ?`

// loadEntries is tested to look at no other owner's entries.
const loadEntries = `
	SELECT s.name, e.seq, e.command, e.at, e.by, e."for", e.body
	FROM owner o JOIN stream s ON s.owner = o.id
	LEFT JOIN snapshot p ON p.stream = s.id AND p.reducer = ?
	JOIN entry e ON e.stream = s.id AND e.seq > ifnull(p.seq, 0)
	WHERE o.name = ? ORDER BY e.id`

func entries(ctx context.Context, tx *sql.Tx, owner string, reducer int) ([]room.Entry, error) {
	rows, err := tx.QueryContext(ctx, loadEntries, reducer, owner)
	if err != nil {
		return nil, err
	}
	return collect(rows, func(e *room.Entry) []any {
		return []any{&e.Stream, &e.Seq, &e.Command, (*millis)(&e.At), &e.By, &e.For, &e.Body}
	})
}

// Receipt implements room.Log.
func (l *Log) Receipt(ctx context.Context, owner string, k room.CommandKey) (room.Receipt, bool, error) {
	var answer string
	err := l.db.read.QueryRowContext(ctx, `
		SELECT positions FROM receipt
		WHERE owner = (SELECT id FROM owner WHERE name = ?) AND person = ? AND client = ? AND command = ?`,
		owner, k.Person, k.Client, k.Command).Scan(&answer)
	if errors.Is(err, sql.ErrNoRows) {
		return room.Receipt{}, false, nil
	}
	r := room.Receipt{CommandKey: k}
	if err == nil {
		err = kept.ReadAnswer(answer, &r)
	}
	if err != nil {
		return room.Receipt{}, false, fmt.Errorf("receipt of %s: %w", owner, l.db.closed(err))
	}
	return r, true, nil
}

// findAttached is tested to use the index of the files.
const findAttached = `
	SELECT s.name FROM entry e JOIN stream s ON s.id = e.stream
	WHERE substr(e.body, 1, 18) = X'7B226B696E64223A22646F63756D656E742E'
	AND json_extract(CAST(e.body AS TEXT), '$.data.hash') = ?
	GROUP BY s.id ORDER BY max(e.id) DESC`

// StreamsWithFile implements room.Log.
func (l *Log) StreamsWithFile(ctx context.Context, hash string) ([]string, error) {
	rows, err := l.db.read.QueryContext(ctx, findAttached, hash)
	var out []string
	if err == nil {
		out, err = texts(rows)
	}
	if err != nil {
		return nil, fmt.Errorf("look for a document in the meetings: %w", l.db.closed(err))
	}
	return out, nil
}

// Summaries implements room.Log. They are ordered by the meetings' ids.
func (l *Log) Summaries(ctx context.Context) ([]room.Summary, error) {
	rows, err := l.db.read.QueryContext(ctx, `SELECT meeting, changed, body FROM summary ORDER BY meeting`)
	var out []room.Summary
	if err == nil {
		out, err = collect(rows, func(s *room.Summary) []any { return []any{&s.Meeting, (*millis)(&s.Changed), &s.Body} })
	}
	if err != nil {
		return nil, fmt.Errorf("list the meetings: %w", l.db.closed(err))
	}
	return out, nil
}

// Epoch implements room.Log.
func (l *Log) Epoch(ctx context.Context) (string, error) {
	return l.db.must(ctx, settingEpoch)
}

// RenewEpoch implements room.Log.
func (l *Log) RenewEpoch(ctx context.Context) (string, error) { return l.db.renew(ctx) }

// millis reads a time that is kept in milliseconds since 1970.
type millis time.Time

// Scan implements sql.Scanner.
func (m *millis) Scan(v any) error {
	n, ok := v.(int64)
	if !ok {
		return fmt.Errorf("a time is kept as %T", v)
	}
	*m = millis(time.UnixMilli(n).UTC())
	return nil
}

// bytesOf turns nil into no bytes: to SQL nil is NULL.
func bytesOf(b []byte) []byte {
	if b == nil {
		return []byte{}
	}
	return b
}
