package sqlite

import (
	"database/sql"
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/sqlcommon"
)

func appendRoomEntry(t *testing.T, db *DB, seq uint64) {
	t.Helper()
	b := engine.LogWriteBatch{Owner: "room", Entries: []engine.LogEntry{{Stream: "room", Seq: seq}}}
	if err := db.Log().Append(t.Context(), b); err != nil {
		t.Fatal(err)
	}
}

// After a commit fails to sync, the WAL is truncated before the next write.
func TestUnsyncedCommitIsDiscarded(t *testing.T) {
	dir := t.TempDir()
	db, err := Open(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	}()

	db.checkpointer.stop() // it would preallocate the WAL
	for seq := range uint64(50) {
		appendRoomEntry(t, db, seq+1)
	}

	walPath := filepath.Join(dir, FileName+"-wal")
	before, err := os.Stat(walPath)
	if err != nil {
		t.Fatal(err)
	}

	w := <-db.writer
	w.lastCommitOutcomeUnknown = true
	db.writer <- w
	appendRoomEntry(t, db, 51)

	after, err := os.Stat(walPath)
	if err != nil {
		t.Fatal(err)
	}
	if after.Size() >= before.Size() {
		t.Errorf("WAL size = %d, want less than %d", after.Size(), before.Size())
	}

	saved, err := db.Log().Load(t.Context(), "room", 1)
	if err != nil || len(saved.Entries) != 51 {
		t.Errorf("%d entries, %v", len(saved.Entries), err)
	}
}

func TestRollbackDoesNotCacheStreamID(t *testing.T) {
	db, err := Open(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()

	bad := engine.LogWriteBatch{Owner: "room", Entries: []engine.LogEntry{{Stream: "a", Seq: 1}, {Stream: "b", Seq: 2}}}
	if err := db.Log().Append(t.Context(), bad); err == nil {
		t.Fatal("Append accepted a batch with a gap")
	}

	appendRoomEntry(t, db, 1)
	saved, err := db.Log().Load(t.Context(), "room", 1)
	if err != nil || len(saved.Entries) != 1 || saved.Entries[0].Stream != "room" {
		t.Errorf("saved.Entries = %v, err = %v", saved.Entries, err)
	}
}

// The writer caches row IDs and sequence numbers between commands, so that Append does not have to query them again.
func TestAppendUsesCachedIDs(t *testing.T) {
	db, err := Open(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()

	write := func(seq uint64) error {
		return db.Log().Append(t.Context(), engine.LogWriteBatch{
			Owner:    "room",
			Entries:  []engine.LogEntry{{Stream: "room", Seq: seq}},
			Receipts: []engine.Receipt{{CommandKey: engine.CommandKey{CommandID: strconv.FormatUint(seq, 10)}}},
		})
	}
	if err := write(1); err != nil {
		t.Fatal(err)
	}

	w := <-db.writer
	for _, s := range []*sql.Stmt{w.findOwnerStmt, w.findStreamStmt, w.selectLastSeqStmt} {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	}

	db.writer <- w
	if err := write(2); err != nil {
		t.Errorf("Append used a lookup statement: %v", err)
	}
	if err := write(2); !errors.Is(err, engine.ErrConflict) {
		t.Errorf("Append with a duplicate sequence number: %v", err)
	}
}

// Every connection has the settings required for durability and integrity.
func TestConnectionPragmas(t *testing.T) {
	db, err := Open(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()

	w := <-db.writer
	defer func() { db.writer <- w }()

	for name, want := range map[string]string{
		"journal_mode": "wal", "synchronous": "2", "foreign_keys": "1", "busy_timeout": "5000",
		"application_id": "1349019474", "query_only": "0",
	} {
		var got string
		if err := w.conn.QueryRowContext(t.Context(), "PRAGMA "+name).Scan(&got); err != nil || got != want {
			t.Errorf("%s is %q, %v, want %q", name, got, err, want)
		}
	}

	if _, err := db.readDB.Exec("DELETE FROM entry"); err == nil {
		t.Error("a read connection was able to write")
	}
}

// The SQL queries that read the event log must use indexes.
func TestQueryPlans(t *testing.T) {
	db, err := Open(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()

	type planStep struct {
		id, parent, unused int
		text               string
	}

	for query, values := range map[string][]any{
		loadEntriesSQL:                        {1, "room"},
		lastEntryTimeSQL:                      {"room"},
		findStreamsWithFileSQL:                {strings.Repeat("a", 64)},
		sqlcommon.EntriesWhereSQL(hasFileSQL): {""},
	} {
		rows := queryRows(t.Context(), db.readDB, "EXPLAIN QUERY PLAN "+query, values...)
		plan, err := sqlcommon.Collect(rows, func(l *planStep) []any { return []any{&l.id, &l.parent, &l.unused, &l.text} })
		if err != nil {
			t.Fatal(err)
		}
		for _, l := range plan {
			if strings.HasPrefix(l.text, "SCAN") && !strings.HasSuffix(l.text, "INDEX entry_with_file") { // a partial index
				t.Errorf("query plan has a table scan: %q", l.text)
			}
		}
	}
}
