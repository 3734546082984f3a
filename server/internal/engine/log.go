package engine

import (
	"context"
	"errors"
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Errors that a Log may return, wrapped.
var (
	// ErrStorageFull reports that the disk is full. Nothing was written.
	ErrStorageFull = errors.New("storage is full")
	// ErrConflict reports that a sequence number or a command result (receipt) is already in the log. Either another
	// server is writing to the log, or a command is a duplicate.
	ErrConflict = errors.New("log: sequence conflict")
)

// Log is the durable event store. Streams are stored in groups, and the name of a group is called its owner. All
// streams of a meeting have the owner "meeting/ID", and the room's stream has the owner "room".
type Log interface {
	// Load reads the group of event streams that has the name owner (see Log). For each stream, it returns the newest
	// snapshot made with reducerVersion. It also returns all entries after those snapshots, in the order in which they
	// were appended. An unknown group gives an empty result.
	Load(ctx context.Context, owner string, reducerVersion int) (LoadResult, error)

	// Length returns the number of entries in the group of event streams that has the name owner. Entries are only
	// appended, so it identifies the group's version, also across restarts.
	Length(ctx context.Context, owner string) (int64, error)

	// Append writes b and b.OtherOwners atomically and durably. On success all of it survives a power cut; on error none of
	// it is written. A stream's entries must continue its sequence without gaps, or Append returns ErrConflict.
	Append(ctx context.Context, b LogWriteBatch) error

	// Receipt returns the stored result of a command, if there is one.
	Receipt(ctx context.Context, owner string, k CommandKey) (Receipt, bool, error)

	// StreamsWithFile returns the event streams of the agenda items that have or once had the file with this hash, as a
	// document or a document version. The latest comes first.
	StreamsWithFile(ctx context.Context, hash string) (streams []string, err error)

	// EntriesContaining returns the events whose body contains text, oldest first within each group of streams. It omits
	// the digests of database records. It reads the whole log.
	EntriesContaining(ctx context.Context, text string) ([]LogEntry, error)

	// EntriesWithFiles is like EntriesContaining for the text `"hash":"`, but uses an index.
	EntriesWithFiles(ctx context.Context) ([]LogEntry, error)

	// SaveSnapshots replaces the snapshots of the given streams. The other snapshots in the stream group (owner) are
	// not changed. Snapshots are only a cache.
	SaveSnapshots(ctx context.Context, owner string, reducerVersion int, snapshots []Snapshot) error

	// Summaries returns the latest summary of every meeting.
	Summaries(ctx context.Context) ([]StoredMeetingSummary, error)

	// Tasks returns the matching task rows, ordered by ID.
	Tasks(ctx context.Context, filter TaskFilter) ([]TaskRow, error)

	// Epoch returns the random ID of the log's current history. The ID changes if the log was modified or replaced
	// after the server last closed it, for example by a restore from backup.
	Epoch(ctx context.Context) (string, error)

	// RenewEpoch gives the log a new history ID (epoch) and returns it.
	RenewEpoch(ctx context.Context) (string, error)

	// PreviousEpoch returns the log's previous history ID (epoch) and the stream's last sequence number in that
	// history. The ID is empty if there was no previous history. person is the owner of a private notes stream, or ""
	// for other streams.
	PreviousEpoch(ctx context.Context, person, stream string) (protocol.Position, error)
}

// LogEntry is a stored event.
type LogEntry struct {
	Stream    string
	Seq       uint64 // from 1, without gaps, per stream
	CommandID string
	At        time.Time // UTC, milliseconds
	By, For   string
	Body      []byte // {"kind":…,"v":…,"data":…}
}

func (e LogEntry) wireEvent() protocol.Event {
	return protocol.Event{Seq: e.Seq, Command: e.CommandID, At: e.At, By: e.By, For: e.For, Body: e.Body}
}

// CommandKey is the idempotency key of a command.
type CommandKey struct {
	PersonID  string
	ClientID  string
	CommandID string
}

// Receipt is the stored result of a command. Code is empty unless it was refused.
type Receipt struct {
	CommandKey
	Positions            []protocol.Position // Epoch is left empty
	Code, RefusalSubject string
}

// Snapshot is the state of one stream after Seq.
type Snapshot struct {
	Stream string
	Seq    uint64
	State  []byte
}

// StoredMeetingSummary is a meeting's row in the meeting list.
type StoredMeetingSummary struct {
	MeetingID string
	ChangedAt time.Time
	Body      []byte // JSON, opaque to the Log
}

// LogWriteBatch is the unit of an atomic write.
type LogWriteBatch struct {
	Owner    string
	Entries  []LogEntry
	Receipts []Receipt
	Summary  *StoredMeetingSummary // nil: unchanged
	Tasks    []TaskRow
	// People are the changed people with their derived positions, for the directory of a cluster.
	People []roster.Person
	// OtherOwners holds batches for other stream groups, which are written in the same transaction. Those batches must
	// not have OtherOwners themselves.
	OtherOwners []LogWriteBatch
}

// TaskRow is the index row of a task, used for lists and reminders. A later row replaces an earlier one.
type TaskRow struct {
	TaskID string
	// RootTaskID is the ID of the top-level task above this task, or the task's own ID. The events of a top-level task
	// and of its subtasks are stored together.
	RootTaskID string
	AssignerID string
	MeetingID  string
	DueDate    string   // 2006-01-02, or empty
	People     []string // people involved, sorted and unique
	Finished   bool
	ChangedAt  time.Time
	Body       []byte // JSON, opaque to the Log
}

// TaskFilter selects the task rows that match all non-zero fields.
type TaskFilter struct {
	Task, Assigner, Person, Meeting string
	// OnlyOpen excludes finished tasks.
	OnlyOpen bool
	// ChangedSince excludes the tasks that last changed before it.
	ChangedSince time.Time
}

// LoadResult is the result of Log.Load.
type LoadResult struct {
	Snapshots []Snapshot
	Entries   []LogEntry
	// LastEntryAt is the time of the latest entry, including those covered by snapshots.
	LastEntryAt time.Time
}
