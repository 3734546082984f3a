package sqlite_test

import (
	"bytes"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/sqlite"
)

func TestOpenRejectsLockedDirectory(t *testing.T) {
	dir := t.TempDir()
	db := openAt(t, dir)

	second, err := sqlite.Open(t.Context(), dir)
	if !errors.Is(err, sqlite.ErrLocked) {
		t.Fatalf("Open of a folder in use: %v, %v, want ErrLocked", second, err)
	}
	if want := fmt.Sprintf("process %d", os.Getpid()); !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), dir) {
		t.Errorf("the message %q does not name the process and the folder", err)
	}

	var stderr bytes.Buffer
	cmd := exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), appendDirEnvVar+"="+dir)
	cmd.Stderr = &stderr
	if err := cmd.Run(); err == nil || !strings.Contains(stderr.String(), sqlite.ErrLocked.Error()) {
		t.Errorf("another process: %v, %s", err, &stderr)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}

	openAt(t, dir)
}

func TestRoomIDAndSettingsPersist(t *testing.T) {
	open := newDatabaseReopenFunc(t)
	db := open()

	id, err := db.RoomID(t.Context())
	if len(id) != 36 || err != nil {
		t.Fatalf("RoomID: %q, %v", id, err)
	}

	other, err := openAt(t, t.TempDir()).RoomID(t.Context())
	if other == id || err != nil {
		t.Errorf("RoomID of a second room = %q, %v, want a different ID", other, err)
	}
	if _, ok, err := db.Setting(t.Context(), "name"); ok || err != nil {
		t.Errorf("Setting before it is set: %t, %v", ok, err)
	}

	for _, want := range []string{"Phòng họp", "Phòng họp số 1", ""} {
		if err := db.SetSetting(t.Context(), "name", want); err != nil {
			t.Fatal(err)
		}
		db = open()
		if got, ok, err := db.Setting(t.Context(), "name"); got != want || !ok || err != nil {
			t.Errorf("Setting: %q, %t, %v, want %q", got, ok, err, want)
		}
	}

	for _, name := range []string{"room_id", "epoch"} {
		if err := db.SetSetting(t.Context(), name, "x"); err == nil {
			t.Errorf("SetSetting changed the read-only setting %s", name)
		}
	}

	if again, err := db.RoomID(t.Context()); again != id || err != nil {
		t.Errorf("RoomID: %q, %v, want %q", again, err, id)
	}
}

// The data directory may have any name that the OS allows.
func TestDataFolderNameMayHaveSpecialCharacters(t *testing.T) {
	for _, name := range []string{"Dữ liệu phòng họp", "a b#c%20d&e=f", "new/in/new"} {
		dir := filepath.Join(t.TempDir(), name)
		openAt(t, dir)
		if info, err := os.Stat(filepath.Join(dir, sqlite.FileName)); err != nil || info.Size() == 0 {
			t.Errorf("%s: %v, %v", name, info, err)
		}
	}
}

// execSQL runs SQL on a closed database.
func execSQL(t *testing.T, dir, text string) {
	t.Helper()
	db, err := sql.Open("sqlite", filepath.Join(dir, sqlite.FileName))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := db.Exec(text); err != nil {
		t.Fatal(err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
}

func newDataDirWithEntries(t *testing.T) (dir string) {
	t.Helper()
	dir = t.TempDir()

	db := openAt(t, dir)
	for seq := range uint64(300) {
		if err := db.Log().Append(t.Context(), roomEntryBatch(seq+1)); err != nil {
			t.Fatal(err)
		}
	}

	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(filepath.Join(dir, sqlite.FileName+"-wal")); err == nil {
		t.Error("the WAL file remains after Close")
	}

	return dir
}

func roomEntryBatch(seq uint64) engine.LogWriteBatch {
	return engine.LogWriteBatch{Owner: "room", Entries: []engine.LogEntry{{Stream: "room", Seq: seq, Body: bytes.Repeat([]byte("x"), 300)}}}
}

// A rejected file is not modified, and the directory is unlocked again.
func TestOpenRejectsUnusableFiles(t *testing.T) {
	for _, c := range []struct {
		name    string
		prepare func(t *testing.T) (dir string)
		want    error
	}{
		{"newer", func(t *testing.T) string {
			dir := newDataDirWithEntries(t)
			execSQL(t, dir, "PRAGMA user_version = 1000")
			return dir
		}, sqlite.ErrNewerSchema},
		{"pre-release format", func(t *testing.T) string {
			dir := t.TempDir()
			execSQL(t, dir, "PRAGMA application_id = 0x50686748; PRAGMA user_version = 1")
			return dir
		}, sqlite.ErrPreReleaseFormat},
		{"foreign database", func(t *testing.T) string {
			dir := t.TempDir()
			execSQL(t, dir, "CREATE TABLE recipes (name TEXT)")
			return dir
		}, sqlite.ErrForeignDatabase},
		{"no database", func(t *testing.T) string {
			dir := t.TempDir()
			return writeFile(t, dir, bytes.Repeat([]byte("not a database. "), 1_000))
		}, sqlite.ErrForeignDatabase},
		{"overwritten in the middle", func(t *testing.T) string {
			return patchFile(t, newDataDirWithEntries(t), func(b []byte) []byte {
				copy(b[len(b)/2:], bytes.Repeat([]byte{0xa5}, 9_000))
				return b
			})
		}, sqlite.ErrDamaged},
		{"cut off", func(t *testing.T) string {
			return patchFile(t, newDataDirWithEntries(t), func(b []byte) []byte { return b[:len(b)/2] })
		}, sqlite.ErrDamaged},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := c.prepare(t)
			for range 2 {
				db, err := sqlite.Open(t.Context(), dir)
				if err == nil {
					_ = db.Close()
				}
				if !errors.Is(err, c.want) {
					t.Fatalf("Open: %v, want %v", err, c.want)
				}
			}
		})
	}
}

func writeFile(t *testing.T, dir string, content []byte) string {
	t.Helper()
	if err := os.WriteFile(filepath.Join(dir, sqlite.FileName), content, 0o600); err != nil {
		t.Fatal(err)
	}
	return dir
}

func patchFile(t *testing.T, dir string, change func([]byte) []byte) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(dir, sqlite.FileName))
	if err != nil {
		t.Fatal(err)
	}
	return writeFile(t, dir, change(content))
}

// TestClose closes the database during concurrent reads and writes. Each call either succeeds or returns ErrClosed.
func TestClose(t *testing.T) {
	dir := t.TempDir()
	db := openAt(t, dir)
	ctx := context.Background()

	var stored [4]uint64
	var wg sync.WaitGroup
	started := make(chan struct{}, 2*len(stored))
	for i := range stored {
		owner := fmt.Sprint(i)
		wg.Go(func() {
			for {
				err := db.Log().Append(ctx, engine.LogWriteBatch{
					Owner:   owner,
					Entries: []engine.LogEntry{{Stream: owner, Seq: stored[i] + 1}},
				})
				if err != nil {
					if !errors.Is(err, sqlite.ErrClosed) {
						t.Errorf("Append: %v", err)
					}
					return
				}

				stored[i]++
				if stored[i] == 10 {
					started <- struct{}{}
				}
			}
		})

		wg.Go(func() {
			for {
				if _, err := db.Log().Load(ctx, owner, 1); err != nil {
					if !errors.Is(err, sqlite.ErrClosed) {
						t.Errorf("Load: %v", err)
					}
					return
				}
			}
		})
	}

	for range stored {
		<-started
	}

	if err := db.Close(); err != nil {
		t.Errorf("Close: %v", err)
	}

	wg.Wait()
	db = openAt(t, dir)
	for i, n := range stored {
		saved, err := db.Log().Load(ctx, fmt.Sprint(i), 1)
		if err != nil || uint64(len(saved.Entries)) != n {
			t.Errorf("%d entries, %v, want %d", len(saved.Entries), err, n)
		}
	}
}
