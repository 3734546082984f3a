package sqlcommon

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/privatenotes"
	"phonghop/shared/protocol"
)

// Notes implements privatenotes.Store. If a command created no log entry, its result is stored in the event log's
// receipt table.
type Notes struct{ db Backend }

// Notes returns the store for private notes.
func (s Stores) Notes() *Notes { return &Notes{s.db} }

// notebookIDSQL selects the row ID of the notebook of person $1 in meeting $2.
const notebookIDSQL = `(SELECT id FROM notebook WHERE person = $1 AND meeting = $2)`

// lastNoteSeqSQL selects the last sequence number in the notebook of person $1 in meeting $2, or 0.
const lastNoteSeqSQL = `coalesce((SELECT max(seq) FROM note_entry WHERE notebook = ` + notebookIDSQL + `), 0)`

var errSnapshotAhead = errors.New("snapshot is ahead of the last entry")

// Load implements privatenotes.Store.
func (n *Notes) Load(
	ctx context.Context,
	notebook privatenotes.NotebookID,
	reducerVersion int,
) (saved privatenotes.StoredNotebook, err error) {
	err = n.db.View(ctx, func(tx Querier) error {
		var snapshot privatenotes.Snapshot
		rows := tx.Query(
			`SELECT seq, state FROM note_snapshot WHERE notebook = `+notebookIDSQL+` AND reducer_version = $3`,
			notebook.Person,
			notebook.Meeting,
			reducerVersion,
		)

		found, err := scanOptional(rows, &snapshot.Seq, &snapshot.State)
		if err != nil {
			return err
		}
		if found {
			saved.Snapshot = &snapshot
		}

		rows = tx.Query(
			`SELECT seq, client, command, at, body FROM note_entry WHERE notebook = `+notebookIDSQL+` AND seq > $3 ORDER BY seq`,
			notebook.Person,
			notebook.Meeting,
			int64(snapshot.Seq),
		)

		saved.Entries, err = Collect(rows, func(e *privatenotes.StoredEvent) []any {
			return []any{&e.Seq, &e.Client, &e.Command, (*UnixMillisTime)(&e.At), &e.Body}
		})
		return err
	})
	if err != nil {
		return privatenotes.StoredNotebook{}, wrapError("load notes", err)
	}

	return saved, nil
}

// Append implements privatenotes.Store.
func (n *Notes) Append(
	ctx context.Context,
	notebook privatenotes.NotebookID,
	e privatenotes.StoredEvent,
	results ...privatenotes.CommandResult,
) error {
	return wrapError("save note", n.db.Update(ctx, func(tx Tx) error {
		_, err := tx.Exec(
			`INSERT INTO notebook (person, meeting) VALUES ($1, $2) ON CONFLICT (person, meeting) DO NOTHING`,
			notebook.Person,
			notebook.Meeting,
		)
		if err != nil {
			return err
		}

		var bookID int64
		var lastSeq uint64

		_, err = scanOptional(tx.Query(`SELECT `+notebookIDSQL+`, `+lastNoteSeqSQL, notebook.Person, notebook.Meeting), &bookID, &lastSeq)
		if err != nil {
			return err
		}
		if e.Seq != lastSeq+1 {
			return fmt.Errorf("%w: at sequence %d, got %d", privatenotes.ErrConflict, lastSeq, e.Seq)
		}

		inserted, err := tx.Exec(
			`INSERT INTO note_entry (notebook, seq, client, command, at, body) VALUES ($1, $2, $3, $4, $5, $6) ON CONFLICT DO NOTHING`,
			bookID,
			int64(e.Seq),
			e.Client,
			e.Command,
			e.At.UnixMilli(),
			EmptyIfNil(e.Body),
		)
		if err != nil {
			return err
		}
		if inserted == 0 {
			return fmt.Errorf("%w: duplicate command", privatenotes.ErrConflict)
		}

		return saveNoteResults(tx, notebook, results)
	}))
}

// SaveResults implements privatenotes.Store.
func (n *Notes) SaveResults(ctx context.Context, notebook privatenotes.NotebookID, results ...privatenotes.CommandResult) error {
	return wrapError("save command results", n.db.Update(ctx, func(tx Tx) error { return saveNoteResults(tx, notebook, results) }))
}

// noteReceiptOwner returns the owner name that identifies a notebook in the receipt table. That table stores the
// results of commands.
func noteReceiptOwner(notebook privatenotes.NotebookID) string { return "notes/" + notebook.Meeting }

func saveNoteResults(tx Tx, notebook privatenotes.NotebookID, results []privatenotes.CommandResult) error {
	receipts := make([]engine.Receipt, len(results))
	for i, r := range results {
		receipts[i] = engine.Receipt{
			CommandKey:     engine.CommandKey{PersonID: notebook.Person, ClientID: r.Client, CommandID: r.Command},
			Code:           r.Code,
			RefusalSubject: r.What,
		}
		if r.Seq > 0 {
			receipts[i].Positions = []protocol.Position{{Seq: r.Seq}} // the notebook implies the stream
		}
	}

	err := tx.AddReceipts(noteReceiptOwner(notebook), receipts)
	if errors.Is(err, engine.ErrConflict) {
		return fmt.Errorf("%w: %w", privatenotes.ErrConflict, err)
	}

	return err
}

// Find implements privatenotes.Store.
func (n *Notes) Find(
	ctx context.Context,
	notebook privatenotes.NotebookID,
	client, command string,
) (privatenotes.CommandResult, bool, error) {
	result := privatenotes.CommandResult{Client: client, Command: command}
	rows := n.db.Query(
		ctx,
		`SELECT seq FROM note_entry WHERE notebook = `+notebookIDSQL+` AND client = $3 AND command = $4`,
		notebook.Person,
		notebook.Meeting,
		client,
		command,
	)

	found, err := scanOptional(rows, &result.Seq)
	if err != nil {
		return privatenotes.CommandResult{}, false, wrapError("find note", err)
	}
	if found {
		return result, true, nil
	}

	receipt, found, err := NewLog(n.db).Receipt(ctx, noteReceiptOwner(notebook), engine.CommandKey{
		PersonID:  notebook.Person,
		ClientID:  client,
		CommandID: command,
	})
	if err != nil || !found {
		return privatenotes.CommandResult{}, false, err
	}

	result.Code = receipt.Code
	result.What = receipt.RefusalSubject
	if len(receipt.Positions) > 0 {
		result.Seq = receipt.Positions[0].Seq
	}

	return result, true, nil
}

// SaveSnapshot implements privatenotes.Store. It rejects a snapshot whose sequence number is higher than that of the
// notebook's last entry.
func (n *Notes) SaveSnapshot(ctx context.Context, notebook privatenotes.NotebookID, reducerVersion int, s privatenotes.Snapshot) error {
	return wrapError("save notes snapshot", n.db.Update(ctx, func(tx Tx) error {
		return execRequiringChangedRow(tx, errSnapshotAhead, `INSERT INTO note_snapshot (notebook, seq, reducer_version, state)
			SELECT id, $3, $4, $5 FROM notebook WHERE person = $1 AND meeting = $2 AND $3 <= `+lastNoteSeqSQL+`
			ON CONFLICT (notebook) DO UPDATE SET seq = excluded.seq, reducer_version = excluded.reducer_version, state = excluded.state`,
			notebook.Person, notebook.Meeting, int64(s.Seq), reducerVersion, EmptyIfNil(s.State))
	}))
}

// Compact implements privatenotes.Store.
func (n *Notes) Compact(ctx context.Context, notebook privatenotes.NotebookID, seqs []uint64) error {
	if len(seqs) == 0 {
		return ctx.Err()
	}

	return wrapError("delete notes", n.db.Update(ctx, func(tx Tx) error {
		rows := tx.Query(
			`SELECT seq, client, command FROM note_entry WHERE notebook = `+notebookIDSQL+
				` AND seq BETWEEN $3 AND $4 AND seq < `+lastNoteSeqSQL,
			notebook.Person,
			notebook.Meeting,
			int64(slices.Min(seqs)),
			int64(slices.Max(seqs)),
		)

		results, err := Collect(rows, func(r *privatenotes.CommandResult) []any { return []any{&r.Seq, &r.Client, &r.Command} })
		if err != nil {
			return err
		}

		results = slices.DeleteFunc(results, func(r privatenotes.CommandResult) bool { return !slices.Contains(seqs, r.Seq) })
		var deletes []Statement
		for _, r := range results {
			deletes = append(deletes, statement(
				`DELETE FROM note_entry WHERE notebook = `+notebookIDSQL+` AND seq = $3`,
				notebook.Person,
				notebook.Meeting,
				int64(r.Seq),
			))
		}

		if err := tx.ExecBatch(deletes); err != nil {
			return err
		}

		return saveNoteResults(tx, notebook, results)
	}))
}

// DeletePerson implements privatenotes.Store.
func (n *Notes) DeletePerson(ctx context.Context, person string) error {
	const books = `(SELECT id FROM notebook WHERE person = $1)`
	return wrapError("delete notes", n.db.Update(ctx, func(tx Tx) error {
		return tx.ExecBatch([]Statement{
			statement(`DELETE FROM note_snapshot WHERE notebook IN `+books, person),
			statement(`DELETE FROM note_entry WHERE notebook IN `+books, person),
			statement(`DELETE FROM notebook WHERE person = $1`, person),
			statement(`DELETE FROM previous_epoch_position WHERE person = $1`, person),
		})
	}))
}
