// Package sqlitetest gives tests a real room database cheaply, injects failures into it, and modifies it directly.
package sqlitetest

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"phonghop/server/internal/store/sqlite"
)

// T is the part of testing.TB that rapid.T has too.
type T interface {
	Helper()
	Fatal(args ...any)
	Cleanup(func())
}

// New returns an empty database that is closed and deleted when the test ends. Inside synctest.Test, pass the
// bubble's T.
func New(t T) *sqlite.DB {
	t.Helper()
	dir, err := os.MkdirTemp("", "phonghop-db-")
	check(t, err)
	t.Cleanup(func() { check(t, os.RemoveAll(dir)) })
	return Open(t, dir)
}

// Open opens the database in the directory dir until the test ends. If there is none, it starts from a copy of a
// prepared file, with a room ID and an epoch of its own. Commits are not synced; tests of durability use sqlite.Open.
func Open(t T, dir string) *sqlite.DB {
	t.Helper()
	path := filepath.Join(dir, sqlite.FileName)
	if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
		content, err := emptyDatabase()
		check(t, err)
		check(t, errors.Join(os.MkdirAll(dir, 0o700), os.WriteFile(path, content, 0o600)))
	}

	db, err := sqlite.OpenWithoutSync(context.Background(), dir)
	check(t, err)
	t.Cleanup(func() { check(t, db.Close()) })
	return db
}

// emptyDatabase returns a database file that has the schema and no rows.
var emptyDatabase = sync.OnceValues(func() (content []byte, err error) {
	dir, err := os.MkdirTemp("", "phonghop-db-")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()

	db, err := sqlite.OpenWithoutSync(context.Background(), dir)
	if err != nil {
		return nil, err
	}

	path := filepath.Join(dir, sqlite.FileName)
	if err := errors.Join(db.Close(), execute(path, `DELETE FROM setting`)); err != nil {
		return nil, err
	}

	return os.ReadFile(path) //nolint:gosec // in the temporary directory
})

func check(t T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
