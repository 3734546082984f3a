package sqlite

import (
	"context"
	"database/sql"
	"embed"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	sqlite3 "modernc.org/sqlite/lib"
)

// migrations holds the schema migrations, which are applied in order. The database stores the number applied as
// user_version. Never change a released migration.
//
//go:embed migrations/*.sql
var migrations embed.FS

// loadMigrations returns the SQL of the migrations in order. The first migration produces schema version 1.
func loadMigrations(files fs.FS) ([]string, error) {
	names, err := fs.Glob(files, "migrations/*.sql")
	if err != nil {
		return nil, err
	}

	out := make([]string, 0, len(names))
	for i, name := range names {
		if !strings.HasPrefix(name, fmt.Sprintf("migrations/%04d_", i+1)) {
			return nil, fmt.Errorf("%s is out of order", name)
		}
		script, err := fs.ReadFile(files, name)
		if err != nil {
			return nil, err
		}
		out = append(out, string(script))
	}

	return out, nil
}

// IsPreReleaseFormat reports whether a build before version 0.1.0 wrote the database in a data directory. It reads the
// file header directly, because SQLite would create files and checkpoint the WAL. The calling process must not have the
// database open, because closing the file would release SQLite's locks.
func IsPreReleaseFormat(dir string) bool {
	const offset = 68 // of the application ID in the first page; https://sqlite.org/fileformat2.html#the_database_header
	path := filepath.Join(dir, FileName)
	id := readUint32(path, offset)
	if id == 0 { // before the first checkpoint, the current first page is the first frame of the WAL
		id = readUint32(path+"-wal", walHeaderSize+frameHeaderSize+offset)
	}
	return id == preReleaseApplicationID
}

// readUint32 returns the big-endian number at an offset of a file, or 0 if it cannot be read.
func readUint32(path string, offset int64) uint32 {
	var b [4]byte
	if f, err := os.Open(path); err == nil { //nolint:gosec // the operator's own folder
		_, _ = f.ReadAt(b[:], offset)
		_ = f.Close() // only read
	}
	return binary.BigEndian.Uint32(b[:])
}

// checkCompatible rejects a database of another program, of a pre-release build or of a newer version.
func checkCompatible(ctx context.Context, db *sql.DB) error {
	var id, version, tables int
	err := db.QueryRowContext(ctx, `SELECT
		(SELECT application_id FROM pragma_application_id),
		(SELECT user_version FROM pragma_user_version),
		(SELECT count(*) FROM sqlite_schema)`).Scan(&id, &version, &tables)
	switch {
	case resultCode(err)&0xff == sqlite3.SQLITE_NOTADB:
		return fmt.Errorf("%w: %w", ErrForeignDatabase, err)
	case resultCode(err)&0xff == sqlite3.SQLITE_CORRUPT:
		return fmt.Errorf("%w: %w", ErrDamaged, err)
	case err != nil:
		return wrapDiskFull(err)
	}

	if id == preReleaseApplicationID {
		return ErrPreReleaseFormat
	}

	empty := id == 0 && version == 0 && tables == 0
	if id != applicationID && !empty {
		return ErrForeignDatabase
	}

	steps, err := loadMigrations(migrations)
	if err != nil {
		return err
	}
	if version > len(steps) {
		return fmt.Errorf("%w (the database has version %d, this program knows %d)", ErrNewerSchema, version, len(steps))
	}

	return nil
}

// checkIntegrity runs SQLite's integrity check. The error wraps errSearchIndexDamaged if only the search index is
// corrupt.
func checkIntegrity(ctx context.Context, db *sql.DB) error {
	err := runIntegrityCheck(ctx, db, "3")
	if !errors.Is(err, ErrDamaged) {
		return err
	}

	tables, listErr := collectStrings(queryRows(
		ctx,
		db,
		`SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'search_index%'`,
	))
	if listErr != nil || len(tables) == 0 {
		return err
	}

	for _, name := range tables {
		if other := runIntegrityCheck(ctx, db, name); errors.Is(other, ErrDamaged) {
			return err
		} else if other != nil {
			return other // interrupted, so the result is unknown
		}
	}

	return fmt.Errorf("%w: %w", errSearchIndexDamaged, err)
}

// runIntegrityCheck runs PRAGMA integrity_check. The argument is a table name, or the maximum number of errors to
// report for the whole database.
func runIntegrityCheck(ctx context.Context, db *sql.DB, argument string) error {
	results, err := collectStrings(queryRows(ctx, db, "PRAGMA integrity_check("+argument+")"))
	if err != nil {
		return err
	}
	if len(results) == 1 && results[0] == "ok" {
		return nil
	}
	return fmt.Errorf("%w: %s", ErrDamaged, strings.Join(results, "; "))
}

func wrapCorruptionError(err error) error {
	if resultCode(err)&0xff == sqlite3.SQLITE_CORRUPT && !errors.Is(err, ErrDamaged) {
		return fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	return err
}

// migrate applies the pending migrations, each in its own transaction.
func migrate(ctx context.Context, db *sql.DB, files fs.FS) error {
	steps, err := loadMigrations(files)
	if err != nil {
		return err
	}

	var version int
	if err := db.QueryRowContext(ctx, "PRAGMA user_version").Scan(&version); err != nil {
		return err
	}

	for ; version < len(steps); version++ {
		if err := applyMigration(ctx, db, version+1, steps[version]); err != nil {
			return fmt.Errorf("to version %d: %w", version+1, err)
		}
	}

	return nil
}

func applyMigration(ctx context.Context, db *sql.DB, version int, script string) error {
	tx, err := db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}

	script += fmt.Sprintf("\nPRAGMA application_id = %d;\nPRAGMA user_version = %d;", applicationID, version)
	if _, err := tx.ExecContext(ctx, script); err != nil {
		_ = tx.Rollback() // SQLite may have rolled back already
		return err
	}

	return tx.Commit()
}
