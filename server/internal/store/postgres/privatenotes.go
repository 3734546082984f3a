package postgres

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/privatenotes"
	"phonghop/server/internal/store/codec"
)

// Notes implements privatenotes.Store.
type Notes struct{ db *DB }

// Notes returns the store for private notes.
func (db *DB) Notes() *Notes { return &Notes{db} }

// Load implements privatenotes.Store.
func (n *Notes) Load(ctx context.Context, b privatenotes.BookID, reducer int) (privatenotes.Saved, error) {
	var saved privatenotes.Saved
	err := n.db.view(ctx, func(ctx context.Context, tx pgx.Tx) error {
		var s privatenotes.Snapshot
		err := tx.QueryRow(ctx, `SELECT s.seq, s.state FROM note_book b JOIN note_snapshot s ON s.book = b.id
			WHERE b.person = $1 AND b.meeting = $2 AND s.reducer = $3`, b.Person, b.Meeting, reducer).Scan(&s.Seq, &s.State)
		switch {
		case err == nil:
			saved.Snapshot = &s
		case !errors.Is(err, pgx.ErrNoRows):
			return err
		}
		rows, _ := tx.Query(ctx, `SELECT e.seq, e.client, e.command, e.at, e.body FROM note_book b JOIN note_entry e ON e.book = b.id
			WHERE b.person = $1 AND b.meeting = $2 AND e.seq > $3 ORDER BY e.seq`, b.Person, b.Meeting, s.Seq)
		saved.Entries, err = collect(rows, func(e *privatenotes.Entry) []any {
			return []any{&e.Seq, &e.Client, &e.Command, (*millis)(&e.At), &e.Body}
		})
		return err
	})
	if err != nil {
		return privatenotes.Saved{}, fmt.Errorf("load notes: %w", n.db.mapError(err))
	}
	return saved, nil
}

// Append implements privatenotes.Store.
func (n *Notes) Append(ctx context.Context, b privatenotes.BookID, e privatenotes.Entry, answers ...privatenotes.Result) error {
	err := n.db.submit(ctx, func(c *txn) error {
		_, err := c.tx.Exec(c.ctx, `INSERT INTO note_book (person, meeting) VALUES ($1, $2) ON CONFLICT (person, meeting) DO NOTHING`, b.Person, b.Meeting)
		if err != nil {
			return err
		}
		var book int64
		var last uint64
		err = c.tx.QueryRow(c.ctx, `SELECT b.id, coalesce((SELECT max(seq) FROM note_entry WHERE book = b.id), 0)
			FROM note_book b WHERE b.person = $1 AND b.meeting = $2`, b.Person, b.Meeting).Scan(&book, &last)
		if err != nil {
			return err
		}
		if e.Seq != last+1 {
			return fmt.Errorf("%w: at sequence %d, got %d", privatenotes.ErrConflict, last, e.Seq)
		}
		var out pgx.Batch
		out.Queue(`INSERT INTO note_entry (book, seq, client, command, at, body) VALUES ($1, $2, $3, $4, $5, $6)`,
			book, e.Seq, e.Client, e.Command, e.At.UnixMilli(), nonNilBytes(e.Body))
		return c.saveAnswers(&out, b, answers)
	})
	if err != nil {
		return fmt.Errorf("save note: %w", err)
	}
	return nil
}

// SaveResults implements privatenotes.Store.
func (n *Notes) SaveResults(ctx context.Context, b privatenotes.BookID, answers ...privatenotes.Result) error {
	err := n.db.submit(ctx, func(c *txn) error { return c.saveAnswers(&pgx.Batch{}, b, answers) })
	if err != nil {
		return fmt.Errorf("save command results: %w", err)
	}
	return nil
}

// saveAnswers stores command results as receipts and sends them with the statements already queued in out.
func (c *txn) saveAnswers(out *pgx.Batch, b privatenotes.BookID, answers []privatenotes.Result) error {
	all := make([]engine.Receipt, 0, len(answers))
	for _, a := range answers {
		all = append(all, codec.NotesToReceipt(b, a))
	}
	if err := c.queueReceipts(out, codec.NotesReceiptOwner(b), all); err != nil {
		return err
	}
	err := c.send(out)
	if errors.Is(err, engine.ErrConflict) {
		return fmt.Errorf("%w: duplicate command: %w", privatenotes.ErrConflict, err)
	}
	return err
}

// Find implements privatenotes.Store.
func (n *Notes) Find(ctx context.Context, b privatenotes.BookID, client, command string) (privatenotes.Result, bool, error) {
	a := privatenotes.Result{Client: client, Command: command}
	err := n.db.read.QueryRow(ctx, `SELECT e.seq FROM note_book b JOIN note_entry e ON e.book = b.id
		WHERE b.person = $1 AND b.meeting = $2 AND e.client = $3 AND e.command = $4`, b.Person, b.Meeting, client, command).Scan(&a.Seq)
	if err == nil {
		return a, true, nil
	}
	if !errors.Is(err, pgx.ErrNoRows) {
		return privatenotes.Result{}, false, fmt.Errorf("find note: %w", n.db.mapError(err))
	}
	r, ok, err := n.db.Log().Receipt(ctx, codec.NotesReceiptOwner(b), engine.CommandKey{Person: b.Person, Client: client, Command: command})
	if err != nil || !ok {
		return privatenotes.Result{}, false, err
	}
	return codec.NotesFromReceipt(r), true, nil
}

// SaveSnapshot implements privatenotes.Store. It rejects a snapshot that is ahead of the last entry.
func (n *Notes) SaveSnapshot(ctx context.Context, b privatenotes.BookID, reducer int, s privatenotes.Snapshot) error {
	err := n.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		done, err := tx.Exec(ctx, `INSERT INTO note_snapshot (book, seq, reducer, state)
			SELECT b.id, $3, $4, $5 FROM note_book b WHERE b.person = $1 AND b.meeting = $2
				AND $3 <= coalesce((SELECT max(seq) FROM note_entry WHERE book = b.id), 0)
			ON CONFLICT (book) DO UPDATE SET seq = excluded.seq, reducer = excluded.reducer, state = excluded.state`,
			b.Person, b.Meeting, s.Seq, reducer, nonNilBytes(s.State))
		if err == nil && done.RowsAffected() == 0 {
			err = errors.New("snapshot is ahead of the last entry")
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("save notes snapshot: %w", err)
	}
	return nil
}

// Compact implements privatenotes.Store.
func (n *Notes) Compact(ctx context.Context, b privatenotes.BookID, seqs []uint64) error {
	err := n.db.submit(ctx, func(c *txn) error {
		rows, _ := c.tx.Query(c.ctx, `DELETE FROM note_entry e USING note_book b
			WHERE b.person = $1 AND b.meeting = $2 AND e.book = b.id AND e.seq = ANY ($3)
				AND e.seq < (SELECT max(seq) FROM note_entry WHERE book = b.id)
			RETURNING e.seq, e.client, e.command`, b.Person, b.Meeting, seqs)
		answers, err := collect(rows, func(a *privatenotes.Result) []any { return []any{&a.Seq, &a.Client, &a.Command} })
		if err != nil {
			return err
		}
		return c.saveAnswers(&pgx.Batch{}, b, answers)
	})
	if err != nil {
		return fmt.Errorf("delete notes: %w", err)
	}
	return nil
}
