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

var errUnconfirmed = fmt.Errorf("%w: the synchronous standby has not confirmed the last write", ErrUnavailable)

// replicationState is what the writer knows to be replicated.
type replicationState struct {
	lastWrite   int64         // the number of the last confirmed write
	lostCommits int64         // counts the commits that turned out to be lost
	changed     chan struct{} // closed when this value is outdated
}

// reader runs a room's read-only queries on a pool. It is safe for concurrent use.
//
// A commit that no standby has becomes visible when its wait is cancelled or the primary restarts. So a result is
// returned only once the writer has confirmed every write that the query could see. Otherwise the error wraps
// ErrUnavailable.
type reader struct {
	db   *DB
	pool *pgxpool.Pool

	mu    sync.Mutex
	state replicationState
}

func (r *reader) snapshot() replicationState {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.state
}

// confirm records the last replicated write. discarded reports that the write after
// it was lost, although a reader may have seen it.
func (r *reader) confirm(writes int64, discarded bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	close(r.state.changed)
	r.state.lastWrite, r.state.changed = writes, make(chan struct{})
	if discarded {
		r.state.lostCommits++
	}
}

// acquire returns a connection, and a function that must be called once with the
// outcome of the queries. That releases the connection and returns the final outcome.
func (r *reader) acquire(ctx context.Context) (*pgxpool.Conn, func(error) error, error) {
	atStart := r.snapshot()
	conn, err := r.pool.Acquire(ctx)
	return conn, func(outcome error) error {
		if outcome != nil && !errors.Is(outcome, pgx.ErrNoRows) {
			conn.Release()
			return outcome
		}
		var holder string
		var visible int64
		err := conn.QueryRow(ctx, `SELECT holder, writes FROM hold`).Scan(&holder, &visible)
		conn.Release()
		if err == nil && holder != r.db.fencingToken {
			err = errRoomTaken
		}
		if err == nil {
			err = r.awaitConfirmed(ctx, atStart, visible)
		}
		if err != nil {
			return err
		}
		return outcome
	}, err
}

func (r *reader) awaitConfirmed(ctx context.Context, atStart replicationState, visible int64) error {
	timeout := time.After(outageTimeout)
	for {
		now := r.snapshot()
		if now.lostCommits != atStart.lostCommits {
			return errUnconfirmed
		}
		if visible <= now.lastWrite {
			return nil
		}
		select {
		case <-now.changed:
		case <-timeout:
			return errUnconfirmed
		case <-r.db.writerDone:
			return ErrClosed
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// do runs f on one connection. What f has read may be used only if do returns nil.
func (r *reader) do(ctx context.Context, f func(*pgxpool.Conn) error) error {
	conn, finish, err := r.acquire(ctx)
	if err != nil {
		return err
	}
	return finish(f(conn))
}

// QueryRow is like pgxpool.Pool.QueryRow.
func (r *reader) QueryRow(ctx context.Context, query string, args ...any) pgx.Row {
	return scanFunc(func(dest ...any) error {
		return r.do(ctx, func(conn *pgxpool.Conn) error { return conn.QueryRow(ctx, query, args...).Scan(dest...) })
	})
}

type scanFunc func(dest ...any) error

// Scan implements pgx.Row.
func (f scanFunc) Scan(dest ...any) error { return f(dest...) }

// Query is like pgxpool.Pool.Query. The rows may be used only if their Err is nil
// after the last one.
func (r *reader) Query(ctx context.Context, query string, args ...any) (pgx.Rows, error) {
	conn, finish, err := r.acquire(ctx)
	if err != nil {
		return &confirmedRows{err: err}, err
	}
	rows, err := conn.Query(ctx, query, args...)
	confirmed := &confirmedRows{Rows: rows, finish: finish}
	if err != nil {
		confirmed.Close()
	}
	return confirmed, err
}

type confirmedRows struct {
	pgx.Rows
	finish func(error) error // nil once the rows are closed
	err    error
}

// Next implements pgx.Rows.
func (r *confirmedRows) Next() bool {
	if r.finish != nil && r.Rows.Next() {
		return true
	}
	r.Close()
	return false
}

// Close implements pgx.Rows.
func (r *confirmedRows) Close() {
	if r.finish != nil {
		r.Rows.Close()
		r.err, r.finish = r.finish(r.Rows.Err()), nil
	}
}

// Err implements pgx.Rows.
func (r *confirmedRows) Err() error { return r.err }
