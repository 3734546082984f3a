package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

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
	err := n.db.view(ctx, func(tx *sql.Tx) error {
		var book int64
		err := tx.QueryRowContext(ctx, `SELECT id FROM note_book WHERE person = ? AND meeting = ?`, b.Person, b.Meeting).Scan(&book)
		if errors.Is(err, sql.ErrNoRows) {
			return nil
		}
		if err != nil {
			return err
		}
		var s privatenotes.Snapshot
		err = tx.QueryRowContext(ctx, `SELECT seq, state FROM note_snapshot WHERE book = ? AND reducer = ?`, book, reducer).Scan(&s.Seq, &s.State)
		switch {
		case err == nil:
			saved.Snapshot = &s
		case !errors.Is(err, sql.ErrNoRows):
			return err
		}
		rows, err := tx.QueryContext(ctx, `SELECT seq, client, command, at, body FROM note_entry
			WHERE book = ? AND seq > ? ORDER BY seq`, book, int64(s.Seq))
		if err != nil {
			return err
		}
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
	err := n.db.update(ctx, func(c *txn) error {
		if err := c.saveAnswers(b, answers); err != nil {
			return err
		}
		_, err := c.exec(`INSERT INTO note_book (person, meeting) VALUES (?, ?) ON CONFLICT (person, meeting) DO NOTHING`, b.Person, b.Meeting)
		if err != nil {
			return err
		}
		var book int64
		var last uint64
		err = c.db.QueryRowContext(c.ctx, `SELECT b.id, ifnull((SELECT max(seq) FROM note_entry WHERE book = b.id), 0)
			FROM note_book b WHERE b.person = ? AND b.meeting = ?`, b.Person, b.Meeting).Scan(&book, &last)
		if err != nil {
			return err
		}
		if e.Seq != last+1 {
			return fmt.Errorf("%w: at sequence %d, got %d", privatenotes.ErrConflict, last, e.Seq)
		}
		_, err = c.exec(`INSERT INTO note_entry (book, seq, client, command, at, body) VALUES (?, ?, ?, ?, ?, ?)`,
			book, int64(e.Seq), e.Client, e.Command, e.At.UnixMilli(), nonNilBytes(e.Body))
		if isDuplicateKey(err) {
			return fmt.Errorf("%w: duplicate command", privatenotes.ErrConflict)
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("save note: %w", err)
	}
	return nil
}

// SaveResults implements privatenotes.Store.
func (n *Notes) SaveResults(ctx context.Context, b privatenotes.BookID, answers ...privatenotes.Result) error {
	err := n.db.update(ctx, func(c *txn) error { return c.saveAnswers(b, answers) })
	if err != nil {
		return fmt.Errorf("save command results: %w", err)
	}
	return nil
}

func (c *txn) saveAnswers(b privatenotes.BookID, answers []privatenotes.Result) error {
	all := make([]engine.Receipt, 0, len(answers))
	for _, a := range answers {
		all = append(all, codec.NotesToReceipt(b, a))
	}
	err := c.insertReceipts(codec.NotesReceiptOwner(b), all)
	if errors.Is(err, engine.ErrConflict) {
		return fmt.Errorf("%w: %w", privatenotes.ErrConflict, err)
	}
	return err
}

// Find implements privatenotes.Store.
func (n *Notes) Find(ctx context.Context, b privatenotes.BookID, client, command string) (privatenotes.Result, bool, error) {
	a := privatenotes.Result{Client: client, Command: command}
	err := n.db.read.QueryRowContext(ctx, `SELECT e.seq FROM note_book b JOIN note_entry e ON e.book = b.id
		WHERE b.person = ? AND b.meeting = ? AND e.client = ? AND e.command = ?`, b.Person, b.Meeting, client, command).Scan(&a.Seq)
	if err == nil {
		return a, true, nil
	}
	if !errors.Is(err, sql.ErrNoRows) {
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
	err := n.db.update(ctx, func(c *txn) error {
		r, err := c.exec(`INSERT INTO note_snapshot (book, seq, reducer, state)
			SELECT b.id, ?, ?, ? FROM note_book b WHERE b.person = ? AND b.meeting = ?
				AND ? <= ifnull((SELECT max(seq) FROM note_entry WHERE book = b.id), 0)
			ON CONFLICT (book) DO UPDATE SET seq = excluded.seq, reducer = excluded.reducer, state = excluded.state`,
			int64(s.Seq), reducer, nonNilBytes(s.State), b.Person, b.Meeting, int64(s.Seq))
		if err != nil {
			return err
		}
		if rows, err := r.RowsAffected(); err != nil || rows == 0 {
			return errors.Join(err, errors.New("snapshot is ahead of the last entry"))
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("save notes snapshot: %w", err)
	}
	return nil
}

// Compact implements privatenotes.Store.
func (n *Notes) Compact(ctx context.Context, b privatenotes.BookID, seqs []uint64) error {
	err := n.db.update(ctx, func(c *txn) error {
		var answers []privatenotes.Result
		for _, seq := range seqs {
			a := privatenotes.Result{Seq: seq}
			err := c.db.QueryRowContext(c.ctx, `DELETE FROM note_entry WHERE book = (SELECT id FROM note_book WHERE person = ? AND meeting = ?)
				AND seq = ? AND seq < (SELECT max(seq) FROM note_entry e WHERE e.book = note_entry.book)
				RETURNING client, command`, b.Person, b.Meeting, int64(seq)).Scan(&a.Client, &a.Command)
			if errors.Is(err, sql.ErrNoRows) {
				continue
			}
			if err != nil {
				return err
			}
			answers = append(answers, a)
		}
		return c.saveAnswers(b, answers)
	})
	if err != nil {
		return fmt.Errorf("delete notes: %w", err)
	}
	return nil
}
