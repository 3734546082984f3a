package main

import (
	"database/sql" // the test writes a database that the store refuses
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"phonghop/server/internal/store/sqlite"
	"phonghop/server/internal/store/sqlite/sqlitetest"
)

const preReleaseDatabaseSQL = `PRAGMA journal_mode = WAL;
	BEGIN; CREATE TABLE setting (name, value); PRAGMA application_id = 0x50686748; PRAGMA user_version = 1; COMMIT`

func TestPreReleaseDataFolderIsRefusedAndUnchanged(t *testing.T) {
	marker := func(path string) func(string) {
		return func(dir string) {
			noError(t, os.MkdirAll(filepath.Join(dir, path), 0o700))
			noError(t, os.WriteFile(filepath.Join(dir, path, "room-in-postgresql"), []byte("id\n"), 0o600))
		}
	}

	for name, fill := range map[string]func(dir string){
		"stopped": func(dir string) { sqlitetest.Alter(t, dir, preReleaseDatabaseSQL) },
		"killed before the first checkpoint": func(dir string) {
			running := t.TempDir()
			db, err := sql.Open("sqlite", filepath.Join(running, sqlite.FileName))
			noError(t, err)
			_, err = db.ExecContext(t.Context(), preReleaseDatabaseSQL)
			noError(t, err)
			noError(t, os.CopyFS(dir, os.DirFS(running)))
			noError(t, db.Close())
		},
		"in PostgreSQL": marker("."),
		"cluster node":  marker("rooms/a"),
	} {
		dir := t.TempDir()
		elsewhere := filepath.Join(t.TempDir(), "file")
		fill(dir)

		before := readFolder(t, dir)
		for _, args := range [][]string{
			{"serve", "--data", dir}, {"demo", "--data", dir}, {"unlock", "--data", dir, "somebody"}, {"doctor", "--data", dir},
			{"backup", "--data", dir, elsewhere}, {"restore", "--data", dir, elsewhere}, {"backup-key", "replace", "--data", dir},
			{"verify-log", "--data", dir}, {"add-room", "--database", "postgres://localhost:1/x", "--port", "9000", "--from", dir, "a"},
		} {
			got := runCLI(t, 1, args...)
			if !strings.Contains(got, dir+": "+sqlite.ErrPreReleaseFormat.Error()) || strings.Count(got, "\n") != 1 {
				t.Errorf("%s, %s: %s", name, args[0], got)
			}
			if !maps.Equal(before, readFolder(t, dir)) {
				t.Fatalf("%s: %s changed the folder", name, args[0])
			}
		}
	}
}

// readFolder returns the content of every file below dir by path. Directories have no content.
func readFolder(t *testing.T, dir string) map[string]string {
	t.Helper()
	files := map[string]string{}
	noError(t, fs.WalkDir(os.DirFS(dir), ".", func(path string, entry fs.DirEntry, err error) error {
		var content []byte
		if err == nil && !entry.IsDir() {
			content, err = fs.ReadFile(os.DirFS(dir), path)
		}
		files[path] = string(content)
		return err
	}))

	return files
}
