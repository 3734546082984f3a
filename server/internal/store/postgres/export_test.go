package postgres

import (
	"context"
	"errors"
	"io/fs"
	"net"
	"testing/fstest"
	"time"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/cluster"
)

// SetOutageTimeout sets how long writes wait for an unreachable database.
func (db *DB) SetOutageTimeout(d time.Duration) { db.outageTimeout = d }

// Dial connects to address with the dialer that is configured for the database at url.
func Dial(ctx context.Context, url, address string) (net.Conn, error) {
	config, err := parseConfig(url)
	if err != nil {
		return nil, err
	}
	return config.ConnConfig.DialFunc(ctx, "tcp", address)
}

// ShowSetting returns a setting of the writer's session.
func (db *DB) ShowSetting(ctx context.Context, name string) (value string, err error) {
	err = db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		return tx.QueryRow(ctx, `SELECT current_setting($1)`, name).Scan(&value)
	})
	return value, err
}

// SetCheckInterval sets how often Monitor checks that no other server has taken over the room.
func (db *DB) SetCheckInterval(d time.Duration) { db.ownershipCheckInterval = d }

// BeginHeartbeat writes a node's heartbeat in a transaction that stays open until the test calls the returned commit
// function.
func (r *Registry) BeginHeartbeat(ctx context.Context, m cluster.Member) (commit func() error, err error) {
	tx, err := r.pool.Begin(ctx)
	if err == nil {
		_, err = tx.Exec(ctx, lockMemberSQL, m.Address)
	}
	if err == nil {
		_, err = tx.Exec(ctx, upsertMemberSQL, m.Address, m.RunID, m.HeartbeatCount, m.IsShuttingDown, m.LeaseDuration, m.IsJoining)
	}
	return func() error { return tx.Commit(ctx) }, err
}

// BackendPID returns the process ID of the writer's backend.
func (db *DB) BackendPID(ctx context.Context) (pid uint32, err error) {
	err = db.submitWrite(ctx, func(c *txn) error {
		pid = c.writer.pid
		return nil
	})
	return pid, err
}

// DropConnection closes the write connection. It records pid as the ID of the PostgreSQL process that served the closed
// connection.
func (db *DB) DropConnection(ctx context.Context, pid uint32) error {
	return db.submitWrite(ctx, func(c *txn) error {
		c.writer.pid = pid
		return c.writer.conn.Close(ctx)
	})
}

// RunDuringWrite runs f in the middle of a write.
func (db *DB) RunDuringWrite(ctx context.Context, f func()) error {
	return db.update(ctx, func(context.Context, pgx.Tx) error {
		f()
		return nil
	})
}

// MigrateWithLaterScript migrates an up-to-date room as a later version would that has one more migration.
func MigrateWithLaterScript(ctx context.Context, url, script string) error {
	set := roomMigrations
	files := fstest.MapFS{set.dir + "/9999_later.sql": {Data: []byte(script)}}

	applied, err := fs.Glob(set.files, set.dir+"/*.sql")
	if err != nil {
		return err
	}

	for _, name := range applied {
		files[name] = &fstest.MapFile{Data: []byte("fails if it is applied again")}
	}

	set.files = files
	conn, err := pgx.Connect(ctx, url)
	if err != nil {
		return err
	}

	return errors.Join(set.migrate(ctx, conn), conn.Close(ctx))
}
