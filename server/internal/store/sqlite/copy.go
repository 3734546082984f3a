package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"phonghop/server/internal/store/sqlcommon"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Copy writes a consistent snapshot of a data folder's database to a new file. It can run while a server uses the
// database. It reads every table, but does not run SQLite's integrity check; CheckFileIntegrity does that.
func Copy(ctx context.Context, dir, to string) error {
	from := filepath.Join(dir, FileName)
	if _, err := os.Stat(from); err != nil {
		return fmt.Errorf("no room database in %s: %w", dir, err)
	}

	db, err := sql.Open("sqlite", strings.Replace(dsn(from, false), "_query_only=1", "_query_only=0", 1)) // VACUUM INTO writes another file
	if err != nil {
		return fmt.Errorf("open %s: %w", from, err)
	}

	db.SetMaxOpenConns(1)
	err = checkCompatible(ctx, db)
	if err == nil {
		_, err = db.ExecContext(ctx, `VACUUM INTO ?`, to)
	}
	if err = errors.Join(wrapDiskFull(err), db.Close()); err != nil {
		return fmt.Errorf("copy %s: %w", from, err)
	}

	return nil
}

// CheckFileIntegrity runs SQLite's integrity check on a database file that no server uses.
func CheckFileIntegrity(ctx context.Context, path string) error {
	db, err := sql.Open("sqlite", dsn(path, false))
	if err != nil {
		return fmt.Errorf("open %s: %w", path, err)
	}

	db.SetMaxOpenConns(1)
	err = checkCompatible(ctx, db)
	if err == nil {
		err = checkIntegrity(ctx, db)
	}
	if errors.Is(err, errSearchIndexDamaged) {
		err = nil // Open rebuilds the search index
	}
	if err = errors.Join(err, db.Close()); err != nil {
		return fmt.Errorf("check %s: %w", path, err)
	}

	return nil
}

// Contents summarises a database file for a backup.
type Contents struct {
	RoomID         string   // see DB.RoomID
	DocumentHashes []string // hashes of all documents and of their original office files
}

// ReadDatabaseSummary reads the Contents of a database file without migrating it.
func ReadDatabaseSummary(ctx context.Context, path string) (contents Contents, err error) {
	db, err := sql.Open("sqlite", dsn(path, false))
	if err != nil {
		return contents, fmt.Errorf("open %s: %w", path, err)
	}
	defer func() { err = errors.Join(err, db.Close()) }()

	err = db.QueryRowContext(ctx, `SELECT value FROM setting WHERE name = ?`, sqlcommon.SettingRoomID).Scan(&contents.RoomID)
	if err != nil {
		return contents, fmt.Errorf("inspect %s: %w", path, err)
	}

	const query = `SELECT hash FROM document UNION SELECT hash FROM original_file`
	if contents.DocumentHashes, err = collectStrings(queryRows(ctx, db, query)); err != nil {
		return contents, fmt.Errorf("list the documents of %s: %w", path, err)
	}

	return contents, nil
}

// RoomName reads the current name of the room in a data folder, also while a server
// uses it. The name is empty if the room has not been set up.
func RoomName(ctx context.Context, dir string) (name string, err error) {
	path := filepath.Join(dir, FileName)
	if _, err := os.Stat(path); err != nil {
		return "", fmt.Errorf("no room database in %s: %w", dir, err)
	}

	db, err := sql.Open("sqlite", dsn(path, false))
	if err != nil {
		return "", fmt.Errorf("open %s: %w", path, err)
	}
	defer func() { err = errors.Join(err, db.Close()) }()

	bodies, err := collectStrings(queryRows(
		ctx,
		db,
		`SELECT e.body FROM entry e JOIN stream s ON s.id = e.stream WHERE s.name = ? ORDER BY e.seq`,
		protocol.RoomStream,
	))
	if err != nil {
		return "", fmt.Errorf("read the room's name: %w", err)
	}

	for _, body := range bodies {
		event, _ := roster.DecodeEvent([]byte(body)) // an event that cannot be decoded is not a name
		if named, ok := event.(roster.RoomNamed); ok {
			name = named.Name
		}
	}

	return name, nil
}

// RevokeAllSessions invalidates every session token and calendar feed URL. It keeps the rows of ended sessions whose
// device must still be told to erase its data. Call it before the server starts, because a running account service
// would keep accepting its cached sessions.
func (db *DB) RevokeAllSessions(ctx context.Context) error {
	err := db.update(ctx, func(c *txn) error {
		if _, err := c.Exec(`DELETE FROM session WHERE pending_wipe = ''`); err != nil {
			return err
		}
		_, err := c.Exec(`DELETE FROM kv_file WHERE name GLOB 'calendar/*'`)
		return err
	})
	if err != nil {
		return fmt.Errorf("end all sign-ins: %w", err)
	}

	return nil
}
