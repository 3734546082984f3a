package postgres

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

var errWriteNotReplicated = fmt.Errorf("%w: the synchronous standby has not confirmed the last write", ErrUnavailable)

// replicationState records which writes are known to have reached the standby.
type replicationState struct {
	lastReplicatedWrite int64         // the number of the last confirmed write
	lostCommitCount     int64         // counts the commits that turned out to be lost
	changed             chan struct{} // closed when this value is outdated
}

// reader runs a room's read-only queries on a pool. It is safe for concurrent use. PostgreSQL can make a commit visible
// before the standby has it, for example after the primary restarts. The reader therefore returns a result only when
// every write that the query could see is known to be replicated. Otherwise the error wraps ErrUnavailable.
type reader struct {
	db   *DB
	pool *pgxpool.Pool

	mu    sync.Mutex
	state replicationState
}

func (r *reader) currentReplicationState() replicationState {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.state
}

// recordReplicatedWrite records the sequence number of the last write that reached the standby. discarded is true if
// the write after that one was lost. A running query may already have read data from the lost write.
func (r *reader) recordReplicatedWrite(writes int64, discarded bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	close(r.state.changed)
	r.state.lastReplicatedWrite = writes
	r.state.changed = make(chan struct{})
	if discarded {
		r.state.lostCommitCount++
	}
}

// acquire returns a connection and a finish function. The caller must call the finish function exactly once and pass it
// the error of the queries. The finish function releases the connection and returns the error that the caller must
// report.
func (r *reader) acquire(ctx context.Context) (*pgxpool.Conn, func(error) error, error) {
	atStart := r.currentReplicationState()
	conn, err := r.pool.Acquire(ctx)
	return conn, func(outcome error) error {
		if outcome != nil && !errors.Is(outcome, pgx.ErrNoRows) {
			conn.Release()
			return outcome
		}

		var holder string
		var visible int64
		err := conn.QueryRow(ctx, `SELECT fencing_token, last_write_number FROM write_fence`).Scan(&holder, &visible)
		conn.Release()

		if err != nil {
			return err
		}
		if holder != r.db.fencingToken {
			return errRoomTaken
		}
		if err := r.waitUntilReplicated(ctx, atStart, visible); err != nil {
			return err
		}

		return outcome
	}, err
}

func (r *reader) waitUntilReplicated(ctx context.Context, atStart replicationState, visible int64) error {
	timeout := time.After(outageTimeout)
	for {
		now := r.currentReplicationState()
		if now.lostCommitCount != atStart.lostCommitCount {
			return errWriteNotReplicated
		}
		if visible <= now.lastReplicatedWrite {
			return nil
		}

		select {
		case <-now.changed:
		case <-timeout:
			return errWriteNotReplicated
		case <-r.db.writerDone:
			return ErrClosed
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// withConn runs f on one connection. The data that f has read may be used only if withConn returns nil.
func (r *reader) withConn(ctx context.Context, f func(*pgxpool.Conn) error) error {
	conn, finish, err := r.acquire(ctx)
	if err != nil {
		return err
	}
	return finish(f(conn))
}

// QueryRow is like pgxpool.Pool.QueryRow.
func (r *reader) QueryRow(ctx context.Context, query string, args ...any) pgx.Row {
	return scanFunc(func(dest ...any) error {
		return r.withConn(ctx, func(conn *pgxpool.Conn) error { return conn.QueryRow(ctx, query, args...).Scan(dest...) })
	})
}

type scanFunc func(dest ...any) error

// Scan implements pgx.Row.
func (f scanFunc) Scan(dest ...any) error { return f(dest...) }

// Query is like pgxpool.Pool.Query. The caller must read all rows and then check Err. The values read may be used only
// if Err returns nil.
func (r *reader) Query(ctx context.Context, query string, args ...any) (pgx.Rows, error) {
	conn, finish, err := r.acquire(ctx)
	if err != nil {
		return &replicationCheckedRows{err: err}, err
	}

	rows, err := conn.Query(ctx, query, args...)
	confirmed := &replicationCheckedRows{Rows: rows, finish: finish}
	if err != nil {
		confirmed.Close()
	}

	return confirmed, err
}

type replicationCheckedRows struct {
	pgx.Rows
	finish func(error) error // nil once the rows are closed
	err    error
}

// Next implements pgx.Rows.
func (r *replicationCheckedRows) Next() bool {
	if r.finish != nil && r.Rows.Next() {
		return true
	}
	r.Close()
	return false
}

// Close implements pgx.Rows.
func (r *replicationCheckedRows) Close() {
	if r.finish != nil {
		r.Rows.Close()
		r.err = r.finish(r.Rows.Err())
		r.finish = nil
	}
}

// Err implements pgx.Rows.
func (r *replicationCheckedRows) Err() error { return r.err }
