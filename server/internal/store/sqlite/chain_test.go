package sqlite_test

import (
	"database/sql"
	"path/filepath"
	"testing"

	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/sqlite"
)

// tamperWithDatabase runs a statement on a closed database, like an attacker with disk access.
func tamperWithDatabase(t *testing.T, dir, statement string) {
	t.Helper()
	db, err := sql.Open("sqlite", filepath.Join(dir, sqlite.FileName))
	if err != nil {
		t.Fatal(err)
	}
	if _, err = db.Exec(statement); err != nil {
		t.Fatal(statement, err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
}

func verifyChains(t *testing.T, dir string, knownHeads ...string) codec.HashChainReports {
	t.Helper()
	found, err := sqlite.VerifyChains(t.Context(), filepath.Join(dir, sqlite.FileName), knownHeads)
	if err != nil {
		t.Fatal(err)
	}
	return found
}

// createLogWithHashChain creates a log of twelve entries in four commits, with one restart.
func createLogWithHashChain(t *testing.T) (dir string, heads []string) {
	t.Helper()
	dir = t.TempDir()
	for part := range 2 {
		db, err := sqlite.Open(t.Context(), dir)
		if err != nil {
			t.Fatal(err)
		}

		for i := range 2 {
			if err := db.Log().Append(t.Context(), commandBatch(uint64(part*6+i*3+1), 3)); err != nil {
				t.Fatal(err)
			}
			// Verification works while the server has the database open.
			heads = append(heads, verifyChains(t, dir).Events.HeadHash)
		}

		if err := db.Log().Append(t.Context(), commandBatch(99, 1)); err == nil {
			t.Fatal("Append accepted a gap in the sequence numbers")
		}
		if err := db.Close(); err != nil {
			t.Fatal(err)
		}
	}

	return dir, heads
}

func TestEventLogChain(t *testing.T) {
	dir, heads := createLogWithHashChain(t)
	got := verifyChains(t, dir, heads...).Events
	if got.FirstBreak != nil || got.EntryCount != 12 || got.HeadHash != heads[3] {
		t.Errorf("%+v", got)
	}

	for i, head := range heads {
		if got.EntryCountByFoundHead[head] != 3*i+3 {
			t.Errorf("the head after %d entries was found after %d", 3*i+3, got.EntryCountByFoundHead[head])
		}
	}
}

func TestChainReportsTamperedEntry(t *testing.T) {
	for statement, wantIndex := range map[string]int{
		`UPDATE entry SET body = CAST(replace(CAST(body AS TEXT), '12', '13') AS BLOB) WHERE id = 5`: 5,
		`UPDATE entry SET by = 'somebody else' WHERE id = 1`:                                         1,
		`UPDATE entry SET at = at + 1 WHERE id = 12`:                                                 12,
		`UPDATE entry SET hash = x'' WHERE id = 7`:                                                   7,
		`DELETE FROM entry WHERE id = 4`:                                                             4, // the entry that replaced it
		`UPDATE stream SET name = 'meeting/other'`:                                                   1,
	} {
		dir, _ := createLogWithHashChain(t)
		tamperWithDatabase(t, dir, statement)
		if got := verifyChains(t, dir).Events; got.FirstBreak == nil || got.FirstBreak.Index != wantIndex {
			t.Errorf("%s: %+v, want line %d", statement, got.FirstBreak, wantIndex)
		}
		// Reopening the database, as a server restart does, must not repair the broken hash chain.
		openAt(t, dir)
		if got := verifyChains(t, dir).Events; got.FirstBreak == nil || got.FirstBreak.Index != wantIndex {
			t.Errorf("%s, after a restart: break = %+v, want entry %d", statement, got.FirstBreak, wantIndex)
		}
	}
}

// If the newest log entries are deleted, verification detects it, because a hash that was recorded earlier as the end
// of the chain is now missing.
func TestChainDetectsTruncation(t *testing.T) {
	dir, heads := createLogWithHashChain(t)
	tamperWithDatabase(t, dir, `DELETE FROM entry WHERE id > 10`)
	got := verifyChains(t, dir, heads...).Events
	if got.FirstBreak != nil || len(got.EntryCountByFoundHead) != 3 || got.EntryCountByFoundHead[heads[3]] != 0 {
		t.Errorf("%+v", got)
	}
}
