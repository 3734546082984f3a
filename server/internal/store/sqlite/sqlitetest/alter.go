package sqlitetest

import (
	"context"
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
	check(t, execute(path, statement))
}

func execute(path, statement string) error {
	db, err := sql.Open("sqlite", path) // package sqlite registers the driver
	if err != nil {
		return err
	}
	_, err = db.ExecContext(context.Background(), statement)
	return errors.Join(err, db.Close())
}
