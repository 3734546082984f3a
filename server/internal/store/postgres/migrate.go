package postgres

import (
	"context"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"

	"github.com/jackc/pgx/v5"
)

// migrations holds the schema migrations, which are applied in name order. Never change a released migration.
//
//go:embed migrations/room/*.sql migrations/registry/*.sql
var migrations embed.FS

// migrationSet is the set of migrations for one kind of schema.
type migrationSet struct {
	files                fs.FS
	dir                  string
	identifyingTableName string // a table that identifies this kind of schema
}

var (
	roomMigrations     = migrationSet{files: migrations, dir: "migrations/room", identifyingTableName: "write_fence"}
	registryMigrations = migrationSet{files: migrations, dir: "migrations/registry", identifyingTableName: "node"}
)

// migrate applies the pending migrations, each in its own transaction.
func (m migrationSet) migrate(ctx context.Context, conn *pgx.Conn) error {
	files, err := fs.Glob(m.files, m.dir+"/*.sql")
	if err != nil {
		return err
	}

	applied, err := m.appliedMigrations(ctx, conn)
	if err != nil {
		return err
	}

	for _, name := range applied {
		if !slices.Contains(files, m.dir+"/"+name) {
			return fmt.Errorf("%w (unknown migration %s)", ErrNewerSchema, name)
		}
	}

	for _, file := range files {
		name := path.Base(file)
		if slices.Contains(applied, name) {
			continue
		}

		script, err := fs.ReadFile(m.files, file)
		if err != nil {
			return fmt.Errorf("apply migration %s: %w", name, err)
		}
		if err := applyMigration(ctx, conn, name, string(script)); err != nil {
			return fmt.Errorf("apply migration %s: %w", name, err)
		}
	}

	return nil
}

// createMigrationTableSQL creates the list of applied migrations.
const createMigrationTableSQL = `CREATE TABLE IF NOT EXISTS schema_migration (name text PRIMARY KEY, at timestamptz NOT NULL DEFAULT now());`

func applyMigration(ctx context.Context, conn *pgx.Conn, name, script string) error {
	return pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, createMigrationTableSQL+script); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, `INSERT INTO schema_migration (name) VALUES ($1)`, name)
		return err
	})
}

// checkNotPreRelease returns ErrPreReleaseFormat if any schema of the database has the tables of a room or a cluster
// registry from a build before version 0.1.0.
func checkNotPreRelease(ctx context.Context, conn *pgx.Conn) error {
	var found bool
	err := conn.QueryRow(ctx, `SELECT EXISTS (SELECT FROM pg_class a JOIN pg_class b USING (relnamespace)
		WHERE a.relname = 'migration' AND b.relname IN ('hold', 'keyring_server'))`).Scan(&found)
	if found {
		return ErrPreReleaseFormat
	}
	return err
}

// appliedMigrations lists the migrations applied to the schema. It returns ErrForeignDatabase if the schema has
// another program's tables.
func (m migrationSet) appliedMigrations(ctx context.Context, conn *pgx.Conn) (applied []string, err error) {
	var encoding string
	var hasOurTables bool
	var tables int

	err = conn.QueryRow(
		ctx,
		`SELECT current_setting('server_encoding'), to_regclass('schema_migration') IS NOT NULL AND to_regclass($1) IS NOT NULL,
		(SELECT count(*) FROM pg_class WHERE relnamespace = current_schema()::regnamespace AND relkind = 'r')`,
		m.identifyingTableName,
	).Scan(&encoding, &hasOurTables, &tables)

	switch {
	case err != nil:
		return nil, err
	case encoding != "UTF8":
		return nil, errors.New("the database uses the encoding " + encoding + ": create it with ENCODING 'UTF8'")
	case hasOurTables:
		rows, _ := conn.Query(ctx, `SELECT name FROM schema_migration`) // a query error is reported through rows
		return pgx.CollectRows(rows, pgx.RowTo[string])
	case tables > 0:
		return nil, fmt.Errorf("%w: use an empty database", ErrForeignDatabase)
	}

	return nil, nil
}

// instanceFingerprint identifies the database instance. The result changes after a restore from backup or the
// promotion of a standby.
func instanceFingerprint(ctx context.Context, conn *pgx.Conn) (fingerprint string, err error) {
	err = conn.QueryRow(ctx, `SELECT concat_ws(' ', (SELECT system_identifier FROM pg_control_system()),
		substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8), 'entry'::regclass::oid)`).Scan(&fingerprint)
	if err != nil {
		return "", fmt.Errorf("identify database instance: %w", err)
	}
	return fingerprint, nil
}
