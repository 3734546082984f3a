package postgres

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"log/slog"
	"time"

	"github.com/jackc/pgx/v5"
)

// roomLock is the advisory lock that stands for the room of a database ("PhgH").
const roomLock = 0x50686748

// lock is the advisory lock that stands for a room. Of many in a database each has
// its own.
func (r Room) lock() int64 {
	if r.Schema == "" {
		return roomLock
	}
	sum := sha256.Sum256([]byte("phonghop " + r.Schema))
	return int64(binary.BigEndian.Uint64(sum[:])) //nolint:gosec // any 64 bits will do
}

// closeTimeout bounds the orderly close of a connection.
const closeTimeout = 2 * time.Second

// await waits up to db.patience for an unreachable database, which may be restarting.
func (db *DB) await(ctx context.Context, config *pgx.ConnConfig) error {
	for began := time.Now(); ; {
		conn, err := pgx.ConnectConfig(ctx, config)
		if err == nil {
			return conn.Close(ctx)
		}
		if !errors.Is(db.explain(err), ErrAway) || time.Since(began) > db.patience || ctx.Err() != nil || !db.pause() {
			return err
		}
	}
}

// pause waits before a retry. It returns false when the server shuts down.
func (db *DB) pause() bool {
	select {
	case <-db.leaving.Done():
		return false
	case <-time.After(retryInterval):
		return true
	}
}

// connect makes the connection that writes, and takes the room's lock.
func (w *writer) connect(ctx context.Context) error {
	conn, err := pgx.ConnectConfig(ctx, w.config)
	if err != nil {
		return err
	}
	_, err = conn.Exec(ctx, `SET lock_timeout = '3s'`)
	if err == nil && w.pid != 0 {
		err = w.again(ctx, conn)
	} else if err == nil && w.db.room.Claim != nil {
		err = w.seize(ctx, conn)
	}
	if err == nil {
		w.pid = conn.PgConn().PID() // it may get the lock even if the answer is lost
		_, err = conn.Exec(ctx, `SELECT pg_advisory_lock($1)`, w.db.room.lock())
	}
	if code(err) == lockNotAvailable {
		err = ErrLocked
	}
	if err != nil {
		return errors.Join(err, conn.Close(ctx))
	}
	w.conn = conn
	return nil
}

// again checks that this server still holds the room, and terminates the backend of
// the previous connection, which may not have noticed that it was lost.
func (w *writer) again(ctx context.Context, conn *pgx.Conn) error {
	var holder string
	if err := conn.QueryRow(ctx, `SELECT holder FROM hold`).Scan(&holder); err != nil {
		return err
	}
	if holder != w.db.holder {
		return w.end(errTaken)
	}
	// After a restart the pid may belong to another room, so the lock is compared too.
	_, err := conn.Exec(ctx, endHolder+` AND pid = $2`, w.db.room.lock(), int64(w.pid))
	return err
}

// endHolder ends the connection that has a room's lock.
const endHolder = `SELECT pg_terminate_backend(pid) FROM pg_locks WHERE locktype = 'advisory' AND granted AND objsubid = 1
	AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
	AND (classid::bigint << 32 | objid::bigint) = $1 AND pid <> pg_backend_pid()`

// claimed holds on to a room in the register, if it still is as it was taken.
const claimed = `SELECT true FROM ` + registerSchema + `.room WHERE name = $1 AND owner = $2 AND term = $3 FOR SHARE`

// seize fences the room's previous owner, which may be paused in the middle of a
// write: its later writes are refused. No other node can take the room meanwhile.
func (w *writer) seize(ctx context.Context, conn *pgx.Conn) error {
	return pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) error {
		var ours, made bool
		c, lock := w.db.room.Claim, w.db.room.lock()
		err := tx.QueryRow(ctx, claimed, c.Name, c.Owner, c.Term).Scan(&ours)
		if errors.Is(err, pgx.ErrNoRows) {
			return errTaken
		}
		if err == nil {
			err = tx.QueryRow(ctx, `SELECT to_regclass('hold') IS NOT NULL`).Scan(&made)
		}
		if err != nil || !made {
			return err
		}
		if _, err = tx.Exec(ctx, endHolder, lock); err == nil {
			_, err = tx.Exec(ctx, `UPDATE hold SET holder = $1`, w.db.holder)
		}
		if err == nil { // it may have come back in between
			_, err = tx.Exec(ctx, endHolder, lock)
		}
		return err
	})
}

// reconnect replaces a lost connection, and returns the number of the last write that
// the host has. That write may not be replicated yet.
func (w *writer) reconnect() (writes int64, err error) {
	_ = w.close() // it is lost
	ctx, cancel := context.WithTimeout(context.Background(), 2*connectTimeout)
	defer cancel()
	if err := w.connect(ctx); err != nil {
		return 0, err
	}
	if err := w.conn.QueryRow(ctx, `SELECT writes FROM hold WHERE holder = $1`, w.db.holder).Scan(&writes); err != nil {
		return 0, errors.Join(err, w.close())
	}
	w.clearCache()
	w.db.read.pool.Reset() // its connections may lead to the previous primary
	slog.Info("reconnected to the database")
	return writes, nil
}

// close ends the connection, and with it the hold on the room.
func (w *writer) close() error {
	if w.conn == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), closeTimeout)
	defer cancel()
	return w.conn.Close(ctx)
}
