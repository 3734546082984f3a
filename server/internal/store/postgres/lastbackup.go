package postgres

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
)

// PostgreSQL does not tell an ordinary role when it was backed up. The administrator's backup job therefore records the
// time, in the settings of the single room or of the cluster.

// RecordBackup records that the database at url has just been backed up, by the database's clock. The server may be running.
func RecordBackup(ctx context.Context, url string) (err error) {
	config, err := parseConfig(url)
	if err != nil {
		return err
	}

	conn, err := pgx.ConnectConfig(ctx, config.ConnConfig)
	if err != nil {
		return fmt.Errorf("%w: %w", ErrUnavailable, err)
	}
	defer func() { err = errors.Join(err, conn.Close(ctx)) }()

	var table *string
	if err := conn.QueryRow(ctx, `SELECT coalesce(to_regclass('`+registrySchema+`.setting'), to_regclass('setting'))::text`).
		Scan(&table); err != nil {
		return err
	}

	if table == nil {
		return errors.New("the database has no room")
	}

	_, err = conn.Exec(ctx, `INSERT INTO `+*table+` (name, value) VALUES ('last_backup', extract(epoch FROM now())::bigint::text)
		ON CONFLICT (name) DO UPDATE SET value = excluded.value`)
	return err
}

// LastBackup returns the time of the last RecordBackup, or zero if there was none.
func (db *DB) LastBackup(ctx context.Context) (at time.Time, err error) {
	table := "setting"
	if db.room.Schema != "" {
		table = registrySchema + ".setting"
	}

	err = db.reader.QueryRow(ctx, `SELECT to_timestamp(value::bigint) FROM `+table+` WHERE name = 'last_backup'`).Scan(&at)
	if errors.Is(err, pgx.ErrNoRows) {
		return time.Time{}, nil
	}

	return at.UTC(), db.mapError(err)
}
