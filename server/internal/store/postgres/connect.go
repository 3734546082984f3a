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

// roomAdvisoryLockID is the advisory lock ID for a single-room database ("PhgH").
const roomAdvisoryLockID = 0x50686748

// lockID returns the ID of the room's advisory lock. In a cluster it is derived from the schema name.
func (r Room) lockID() int64 {
	if r.Schema == "" {
		return roomAdvisoryLockID
	}
	sum := sha256.Sum256([]byte("phonghop " + r.Schema))
	return int64(binary.BigEndian.Uint64(sum[:])) //nolint:gosec // any 64 bits will do
}

// closeTimeout bounds the orderly close of a connection.
const closeTimeout = 2 * time.Second

// waitUntilReachable waits up to db.outageTimeout for an unreachable database, which may be restarting.
func (db *DB) waitUntilReachable(ctx context.Context, config *pgx.ConnConfig) error {
	for start := time.Now(); ; {
		conn, err := pgx.ConnectConfig(ctx, config)
		if err == nil {
			return conn.Close(ctx)
		}
		if !errors.Is(db.mapError(err), ErrUnavailable) ||
			time.Since(start) > db.outageTimeout ||
			ctx.Err() != nil ||
			!db.sleepBeforeRetry() {
			return err
		}
	}
}

// sleepBeforeRetry waits before a retry. It returns false when the server shuts down.
func (db *DB) sleepBeforeRetry() bool {
	select {
	case <-db.shutdownCtx.Done():
		return false
	case <-time.After(retryInterval):
		return true
	}
}

// connect opens the write connection and takes the room's lock.
func (w *writer) connect(ctx context.Context) error {
	conn, err := pgx.ConnectConfig(ctx, w.config)
	if err != nil {
		return err
	}

	err = w.takeRoomLock(ctx, conn)
	if sqlState(err) == sqlStateLockNotAvailable {
		err = ErrLocked
	}
	if err != nil {
		return errors.Join(err, conn.Close(ctx))
	}

	w.conn = conn
	return nil
}

// takeRoomLock takes the room's advisory lock on a new connection. Before that, it checks that a reconnecting writer still
// owns the room, or blocks the writes of the previous owner.
func (w *writer) takeRoomLock(ctx context.Context, conn *pgx.Conn) error {
	_, err := conn.Exec(ctx, `SET lock_timeout = '3s'`)
	if err != nil {
		return err
	}

	if w.pid != 0 {
		err = w.verifyOwnershipAfterReconnect(ctx, conn)
	} else if w.db.room.Claim != nil {
		err = w.blockWritesOfPreviousOwner(ctx, conn)
	}
	if err != nil {
		return err
	}

	w.pid = conn.PgConn().PID() // it may get the lock even if the answer is lost
	_, err = conn.Exec(ctx, `SELECT pg_advisory_lock($1)`, w.db.room.lockID())
	return err
}

// verifyOwnershipAfterReconnect checks after a reconnect that this server still owns the room. It also terminates the
// PostgreSQL process that served the lost connection, because that process may not have noticed the disconnect.
func (w *writer) verifyOwnershipAfterReconnect(ctx context.Context, conn *pgx.Conn) error {
	var holder string
	if err := conn.QueryRow(ctx, `SELECT fencing_token FROM write_fence`).Scan(&holder); err != nil {
		return err
	}
	if holder != w.db.fencingToken {
		return w.stop(errRoomTaken)
	}

	// After a database restart, the pid may belong to another room's connection, so the query also checks which lock
	// the process holds.
	_, err := conn.Exec(ctx, terminateLockHolderSQL+` AND pid = $2`, w.db.room.lockID(), int64(w.pid))
	return err
}

// terminateLockHolderSQL terminates the backend that holds a room's lock.
const terminateLockHolderSQL = `SELECT pg_terminate_backend(pid) FROM pg_locks WHERE locktype = 'advisory' AND granted AND objsubid = 1
	AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
	AND (classid::bigint << 32 | objid::bigint) = $1 AND pid <> pg_backend_pid()`

// lockRoomRegistryRowSQL locks the room's row in the cluster registry. It matches the row only if the owning node and
// the term number are still the expected ones, which means that no other node has taken over the room.
const lockRoomRegistryRowSQL = `SELECT true FROM ` + registrySchema + `.room WHERE name = $1 AND owner = $2 AND term = $3 FOR SHARE`

// blockWritesOfPreviousOwner makes all later writes fail on the cluster node that served the room before this node.
// The previous node may be paused in the middle of a write. No third node can take over the room while this function
// runs.
func (w *writer) blockWritesOfPreviousOwner(ctx context.Context, conn *pgx.Conn) error {
	return pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) error {
		var claimValid, hasTables bool
		claim := w.db.room.Claim
		lock := w.db.room.lockID()

		err := tx.QueryRow(ctx, lockRoomRegistryRowSQL, claim.Name, claim.OwnerID, claim.OwnershipTerm).Scan(&claimValid)
		if errors.Is(err, pgx.ErrNoRows) {
			return errRoomTaken
		}
		if err != nil {
			return err
		}

		err = tx.QueryRow(ctx, `SELECT to_regclass('write_fence') IS NOT NULL`).Scan(&hasTables)
		if err != nil || !hasTables {
			return err
		}

		if _, err := tx.Exec(ctx, terminateLockHolderSQL, lock); err != nil {
			return err
		}
		if _, err := tx.Exec(ctx, `UPDATE write_fence SET fencing_token = $1`, w.db.fencingToken); err != nil {
			return err
		}

		_, err = tx.Exec(ctx, terminateLockHolderSQL, lock) // it may have reconnected meanwhile
		return err
	})
}

// reconnect replaces a lost connection, and returns the number of the last write stored on the database host. That
// write may not be replicated yet.
func (w *writer) reconnect() (writes int64, err error) {
	_ = w.close() // already broken
	ctx, cancel := context.WithTimeout(context.Background(), 2*connectTimeout)
	defer cancel()

	if err := w.connect(ctx); err != nil {
		return 0, err
	}

	if err := w.conn.QueryRow(ctx, `SELECT last_write_number FROM write_fence WHERE fencing_token = $1`, w.db.fencingToken).
		Scan(&writes); err != nil {
		return 0, errors.Join(err, w.close())
	}

	w.clearCache()
	w.db.reader.pool.Reset() // its connections may lead to the previous primary
	slog.Info("reconnected to the database")
	return writes, nil
}

// close closes the connection, which releases the room's lock.
func (w *writer) close() error {
	if w.conn == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), closeTimeout)
	defer cancel()
	return w.conn.Close(ctx)
}
