package postgres

import (
	"context"
	"net"
	"time"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/cluster"
)

// SetPatience says how long writes wait for a database that has gone away.
func (db *DB) SetPatience(d time.Duration) { db.patience = d }

// Dial connects as the connections to the database at url do.
func Dial(ctx context.Context, url, address string) (net.Conn, error) {
	config, err := configure(url)
	if err != nil {
		return nil, err
	}
	return config.ConnConfig.DialFunc(ctx, "tcp", address)
}

// Show returns a setting of the writer's session.
func (db *DB) Show(ctx context.Context, name string) (value string, err error) {
	err = db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		return tx.QueryRow(ctx, `SELECT current_setting($1)`, name).Scan(&value)
	})
	return value, err
}

// SetWatch says how often Sound looks whose the room is.
func (db *DB) SetWatch(d time.Duration) { db.watch = d }

// BeginHeartbeat sends a heartbeat that is not committed until commit is called.
func (r *Register) BeginHeartbeat(ctx context.Context, m cluster.Member) (commit func() error, err error) {
	tx, err := r.pool.Begin(ctx)
	if err == nil {
		_, err = tx.Exec(ctx, lockMember, m.Address)
	}
	if err == nil {
		_, err = tx.Exec(ctx, upsertMember, m.Address, m.Run, m.Heartbeats, m.Draining, m.Lease, m.Joining)
	}
	return func() error { return tx.Commit(ctx) }, err
}

// Backend is the number of the database's process that writes.
func (db *DB) Backend(ctx context.Context) (pid uint32, err error) {
	err = db.change(ctx, func(c *change) error { pid = c.w.pid; return nil })
	return pid, err
}

// Lose ends the connection that writes, as if it had had this number.
func (db *DB) Lose(ctx context.Context, pid uint32) error {
	return db.change(ctx, func(c *change) error {
		c.w.pid = pid
		return c.w.conn.Close(ctx)
	})
}

// Write runs f in the middle of a write.
func (db *DB) Write(ctx context.Context, f func()) error {
	return db.update(ctx, func(context.Context, pgx.Tx) error { f(); return nil })
}
