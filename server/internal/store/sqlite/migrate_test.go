package sqlite

import (
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"testing"
	"testing/fstest"
)

func TestLaterMigrationIsAppliedOnceAndAtomically(t *testing.T) {
	ctx := t.Context()
	dir := t.TempDir()

	room, err := Open(ctx, dir)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(room.SetSetting(ctx, "name", "kept"), room.Close()); err != nil {
		t.Fatal(err)
	}

	db, err := sql.Open("sqlite", dsn(filepath.Join(dir, FileName), true))
	if err != nil {
		t.Fatal(err)
	}

	const addTable = `CREATE TABLE later AS SELECT value FROM setting WHERE name = 'name';`
	if err := migrate(ctx, db, migrationsFollowedBy(t, addTable+"not SQL;")); err == nil {
		t.Fatal("an invalid migration succeeded")
	}

	for range 2 {
		if err := migrate(ctx, db, migrationsFollowedBy(t, addTable)); err != nil {
			t.Fatal(err)
		}
	}

	var value string
	if err := errors.Join(db.QueryRowContext(ctx, `SELECT value FROM later`).Scan(&value), db.Close()); err != nil || value != "kept" {
		t.Errorf("the new table has %q, %v", value, err)
	}
	if _, err := Open(ctx, dir); !errors.Is(err, ErrNewerSchema) {
		t.Errorf("Open without the later migration: %v, want ErrNewerSchema", err)
	}
}

// migrationsFollowedBy returns the program's migrations and one more.
func migrationsFollowedBy(t *testing.T, script string) fs.FS {
	t.Helper()
	steps, err := loadMigrations(migrations)
	if err != nil {
		t.Fatal(err)
	}

	files := fstest.MapFS{}
	for i, step := range append(steps, script) {
		files[fmt.Sprintf("migrations/%04d_step.sql", i+1)] = &fstest.MapFile{Data: []byte(step)}
	}

	return files
}
