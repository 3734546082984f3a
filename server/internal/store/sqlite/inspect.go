package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/sqlcommon"
)

// InspectCopy calls inspect with read access to a temporary copy of the database in a data directory. It neither checks nor migrates
// the copy, so the intact parts of a damaged database can be read. The directory stays unchanged, which a read-only connection does
// not ensure: SQLite creates the -shm file, and moves the WAL into the database.
func InspectCopy(ctx context.Context, dir string, inspect func(codec.Query) error) (err error) {
	temp, err := os.MkdirTemp("", "phonghop-read-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(temp)) }()

	if err := copyFileInto(temp, filepath.Join(dir, FileName)); err != nil {
		return err
	}
	if err := copyFileInto(temp, filepath.Join(dir, FileName+"-wal")); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}

	db, err := sql.Open("sqlite", dsn(filepath.Join(temp, FileName), false))
	if err != nil {
		return fmt.Errorf("open a copy of the database: %w", err)
	}
	defer func() { err = errors.Join(err, db.Close()) }()

	if err := checkCompatible(ctx, db); err != nil {
		return err
	}

	tx, err := db.BeginTx(ctx, &sql.TxOptions{ReadOnly: true})
	if err != nil {
		return err
	}
	defer func() { _ = tx.Rollback() }() // read-only

	return inspect(sqlcommon.ToCodecQuery(querier{ctx, tx}.Query))
}

func copyFileInto(dir, path string) error {
	from, err := os.Open(path) //nolint:gosec // the operator names the directory
	if err != nil {
		return err
	}
	defer func() { _ = from.Close() }() // only read

	to, err := os.OpenFile(filepath.Join(dir, filepath.Base(path)), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600) //nolint:gosec // temporary
	if err != nil {
		return err
	}

	_, err = io.Copy(to, from)
	return errors.Join(err, to.Close())
}
