package sqlite

import (
	"context"
	"database/sql"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"strings"

	sqlite3 "modernc.org/sqlite/lib"
)

// migrations holds the schema migrations, which are applied in order. The database stores the number applied as
// user_version. Never change a released migration.
//
//go:embed migrations/*.sql
var migrations embed.FS

// loadMigrations returns the SQL of the migrations in order. The first migration produces schema version 1.
func loadMigrations() ([]string, error) {
	names, err := fs.Glob(migrations, "migrations/*.sql")
	if err != nil {
		return nil, err
	}
	out := make([]string, 0, len(names))
	for i, name := range names {
		if !strings.HasPrefix(name, fmt.Sprintf("migrations/%04d_", i+1)) {
			return nil, fmt.Errorf("%s is out of order", name)
		}
		script, err := migrations.ReadFile(name)
		if err != nil {
			return nil, err
		}
		out = append(out, string(script))
	}
	return out, nil
}

// checkCompatible rejects a database of another program or of a newer version.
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
	empty := id == 0 && version == 0 && tables == 0
	if id != applicationID && !empty {
		return ErrForeignDatabase
	}
	steps, err := loadMigrations()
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
	tables, listErr := collectStrings(queryRows(ctx, db, `SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'page_text%'`))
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
func migrate(ctx context.Context, db *sql.DB) error {
	steps, err := loadMigrations()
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
