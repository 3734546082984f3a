package app_test

import (
	"bytes"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"phonghop/server/internal/app"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/store/sqlite"
)

func mustOpen(t *testing.T, path string) *app.DataDir {
	t.Helper()
	f, err := app.Open(t.Context(), app.RoomStorageLocation{Dir: path}, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func mustClose(t *testing.T, dataDir *app.DataDir) {
	t.Helper()
	if err := dataDir.Close(); err != nil {
		t.Fatal(err)
	}
}

// The room opens although its ballot database is damaged. A missing main database is an error and is not treated as a
// first start.
func TestOpenWithDamagedOrMissingDatabases(t *testing.T) {
	path := filepath.Join(t.TempDir(), "data")
	f := mustOpen(t, path)
	if _, err := f.CreateRoom(t.Context(), app.RoomSetup{RoomName: "Phòng họp", SecretaryName: "Trần Thu Vân", PIN: "480263"}); err != nil {
		t.Fatal(err)
	}
	if _, err := f.Ballots.PublicKey(t.Context(), "m/i/v"); err != nil {
		t.Fatal(err)
	}

	mustClose(t, f)

	ballotStore := filepath.Join(path, "ballots.db")
	data, err := os.ReadFile(ballotStore)
	if err != nil {
		t.Fatal(err)
	}

	whole := string(data)
	copy(data[len(data)/2:], strings.Repeat("\xd7", len(data)/4))
	for name, content := range map[string]string{
		"overwritten":    string(data),
		"truncated":      whole[:len(whole)/2],
		"not a database": strings.Repeat("a letter ", 99),
	} {
		if err := os.WriteFile(ballotStore, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}

		f = mustOpen(t, path)
		kept, err := os.ReadFile(f.DamagedBallotDBPath)
		if err != nil || string(kept) != content || !f.HasRoom() {
			t.Errorf("%s: quarantined file %q, %v", name, f.DamagedBallotDBPath, err)
		}
		if _, err := f.Ballots.Ballots(t.Context(), "m/i/v"); !errors.Is(err, ballotbox.ErrNoVote) {
			t.Errorf("%s: the old vote: %v", name, err)
		}
		if _, err := f.Ballots.PublicKey(t.Context(), "m/i/w"); err != nil {
			t.Errorf("%s: open a new vote: %v", name, err)
		}

		mustClose(t, f)
	}

	document := filepath.Join(path, "documents", "ab", strings.Repeat("ab", 32))
	if err := os.MkdirAll(filepath.Dir(document), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(document, []byte("%PDF"), 0o600); err != nil {
		t.Fatal(err)
	}

	mustClose(t, mustOpen(t, path))
	db := filepath.Join(path, "phonghop.db")
	for name, lose := range map[string]func() error{
		"missing":        func() error { return os.Remove(db) },
		"empty":          func() error { return os.WriteFile(db, nil, 0o600) },
		"without tables": func() error { return copyFile(db, createEmptyDatabase(t)) },
	} {
		if err := lose(); err != nil {
			t.Fatal(err)
		}
		f, err := app.Open(t.Context(), app.RoomStorageLocation{Dir: path}, slog.New(slog.DiscardHandler))
		if !errors.Is(err, app.ErrNoDatabase) || !strings.Contains(err.Error(), "1 documents") {
			t.Errorf("a database that is %s: %v, %v", name, f, err)
		}
	}
}

// createEmptyDatabase returns the path of a database that has no room.
func createEmptyDatabase(t *testing.T) string {
	path := filepath.Join(t.TempDir(), "other")
	mustClose(t, mustOpen(t, path))
	return filepath.Join(path, "phonghop.db")
}

func copyFile(to, from string) error {
	data, err := os.ReadFile(from) //nolint:gosec // of this test
	if err != nil {
		return err
	}
	return os.WriteFile(to, data, 0o600)
}

// The server stops when it finds database damage at run time. The next start fails too.
func TestServerStopsOnDamagedDatabase(t *testing.T) {
	path := filepath.Join(t.TempDir(), "data")
	f := mustOpen(t, path)
	if _, err := f.CreateRoom(t.Context(), app.RoomSetup{RoomName: "Phòng họp", SecretaryName: "Trần Thu Vân", PIN: "480263"}); err != nil {
		t.Fatal(err)
	}

	mustClose(t, f)
	db, err := sqlite.Open(t.Context(), path)
	if err != nil {
		t.Fatal(err)
	}

	b := engine.LogWriteBatch{Owner: "meeting/old"}
	for i := range uint64(300) {
		b.Entries = append(b.Entries, engine.LogEntry{Stream: "meeting/old", Seq: i + 1, Body: fmt.Appendf(nil, "%400d", i)})
	}

	b.Entries = append(b.Entries, engine.LogEntry{Stream: "item/old/i", Seq: 1, Body: make([]byte, 20_000)}) // the newest is needed
	if err := errors.Join(db.Log().Append(t.Context(), b), db.Close()); err != nil {
		t.Fatal(err)
	}

	name := filepath.Join(path, sqlite.FileName)
	data, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}

	const page = 4096
	at := bytes.Index(data, fmt.Appendf(nil, "%400d", 150)) // nobody opens this meeting
	if at < 0 {
		t.Fatal("the entry was not found in the database file")
	}

	copy(data[at/page*page:], bytes.Repeat([]byte{0xd7}, page))
	if err := os.WriteFile(name, data, 0o600); err != nil {
		t.Fatal(err)
	}

	simulatePowerCut(t, path)

	f = mustOpen(t, path)
	s, err := app.New(t.Context(), f, app.Options{ListenAddr: "127.0.0.1:0", Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Run(t.Context()); !errors.Is(err, sqlite.ErrDamaged) {
		t.Errorf("Run returned %v, want ErrDamaged", err)
	}

	mustClose(t, f)
	again, err := app.Open(t.Context(), app.RoomStorageLocation{Dir: path}, slog.New(slog.DiscardHandler))
	if !errors.Is(err, sqlite.ErrDamaged) {
		t.Errorf("the next start: %v, %v", again, err)
	}
}

// simulatePowerCut makes a closed data directory look as if the server had crashed.
func simulatePowerCut(t *testing.T, path string) {
	t.Helper()
	name := filepath.Join(path, "phonghop.lock")

	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}

	left := strings.Fields(string(text)) // the process ID, and the database's creation and modification times
	if err := os.WriteFile(name, fmt.Appendf(nil, "%-79s\n", left[0]+"\n"+left[1]+" 0"), 0o600); err != nil {
		t.Fatal(err)
	}
}
