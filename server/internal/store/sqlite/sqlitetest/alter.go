// Package sqlitetest lets tests modify a room's database directly.
package sqlitetest

import (
	"database/sql"
	"errors"
	"path/filepath"
	"testing"

	"phonghop/server/internal/store/sqlite"
)

// Alter runs a statement on the database of a data folder that no server uses.
func Alter(t testing.TB, folder, statement string) {
	t.Helper()
	AlterFile(t, filepath.Join(folder, sqlite.FileName), statement)
}

// AlterFile runs a statement on the SQLite database at path.
func AlterFile(t testing.TB, path, statement string) {
	t.Helper()
	db, err := sql.Open("sqlite", path) // package sqlite registers the driver
	if err != nil {
		t.Fatal(err)
	}
	_, err = db.ExecContext(t.Context(), statement)
	if err := errors.Join(err, db.Close()); err != nil {
		t.Fatal(err)
	}
}
