// Package privatenotes stores each person's private notes: one event log (a notebook) per person and meeting, separate
// from the meeting's log. Callers always pass the signed-in person, so nobody can address another person's notebook.
package privatenotes

import (
	"context"
	"errors"
	"time"
)

// ErrConflict means that a new entry's sequence number does not directly follow the last stored one. This happens when
// another server writes to the store too.
var ErrConflict = errors.New("privatenotes: sequence conflict")

// NotebookID identifies the notes of one person in one meeting.
type NotebookID struct{ Person, Meeting string }

// StoredEvent is a stored event. Client and Command together are the idempotency key of the command that caused it.
type StoredEvent struct {
	Seq             uint64 // from 1, per notebook; gaps come only from compaction
	Client, Command string
	At              time.Time // UTC, milliseconds
	Body            []byte
}

// CommandResult is the outcome of a command. Seq is 0 if it changed nothing, and Code is set if it was refused.
type CommandResult struct {
	Client, Command string
	Seq             uint64
	Code, What      string
}

// Snapshot is the state of a notebook after all entries up to the sequence number Seq were applied.
type Snapshot struct {
	Seq   uint64
	State []byte
}

// StoredNotebook is the stored content of a notebook, as returned by Load.
type StoredNotebook struct {
	Snapshot *Snapshot     // nil if there is none for this reducer version
	Entries  []StoredEvent // after the snapshot, in order
}

// Store persists notebooks. Implementations must be safe for concurrent use.
type Store interface {
	// Load returns a notebook. An unknown notebook is empty.
	Load(ctx context.Context, notebook NotebookID, reducerVersion int) (StoredNotebook, error)
	// Append durably stores an entry, together with the results of commands that changed nothing. If it returns an
	// error, the entry is not stored. It returns ErrConflict if the sequence number is not the next one or the command
	// is already stored, and engine.ErrStorageFull if the disk is full.
	Append(ctx context.Context, notebook NotebookID, e StoredEvent, noOps ...CommandResult) error
	// SaveResults stores the results of commands that changed nothing, without an entry.
	SaveResults(ctx context.Context, notebook NotebookID, noOps ...CommandResult) error
	// Find returns the stored result of a command.
	Find(ctx context.Context, notebook NotebookID, client, command string) (result CommandResult, ok bool, err error)
	// SaveSnapshot replaces a notebook's snapshot. Snapshots are only a cache.
	SaveSnapshot(ctx context.Context, notebook NotebookID, reducerVersion int, s Snapshot) error
	// Compact permanently deletes the obsolete entries with the sequence numbers seqs, and ignores numbers that do not
	// exist. It always keeps the newest entry, which holds the last sequence number. It also keeps the results of all
	// commands, so that a repeated command does not run again and overwrite later changes.
	Compact(ctx context.Context, notebook NotebookID, seqs []uint64) error
	// DeletePerson deletes all notebooks of a person who can no longer sign in.
	DeletePerson(ctx context.Context, person string) error
}
