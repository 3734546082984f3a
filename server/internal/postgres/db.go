// Package postgres stores in PostgreSQL what package sqlite stores in a file: the
// event log, the accounts, the documents' records and texts, and the room's
// settings. PostgreSQL's own tools do replication, failover and backups.
//
// One connection writes and a pool reads. The writing connection holds the room's
// lock, so there is never a second writer. A write that returns nil is durable, also
// on the synchronous standby if one is configured, and reads return only such data.
// A write of a DB that fails leaves nothing behind, unless the error is ErrUndecided
// or ErrLost.
package postgres

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"phonghop/server/internal/cluster"
)

// watchEvery is how soon a server that only reads notices that another one has the
// room: its devices would see nothing new.
const watchEvery = 5 * time.Second

// Room says which room of a database is opened, and how.
type Room struct {
	// Schema has the room, which must be there; "": the one that the URL leads to.
	Schema string
	// Claim is the room as this server took it in the register: it is taken away from
	// whoever still has it. nil: nobody else may have it.
	Claim *cluster.Room
	// Common is what the room shares with the others of the register; nil: it is alone.
	Common *Common
}

// DB is an open database. Its methods may be called from any goroutine.
type DB struct {
	room     Room
	read     *reader
	holder   string // the name of this server's hold on the room
	patience time.Duration
	watch    time.Duration // how often Sound looks whose the room is

	jobs    chan *job       // is taken from by the writer, when it is free
	leaving context.Context // done when the server shuts down
	leave   func()
	quit    chan struct{} // closed by Close
	closing sync.Once
	ended   chan struct{} // closed when the writer has ended
	lost    chan error    // why it ended by itself
}

// Open connects to a database by its URL, postgres://user:password@host/name,
// or by a key/value string as psql takes it, makes what is missing there and
// brings it up to date. The room is this server's until it is closed.
//
// The error wraps ErrLocked when another server has the room, ErrForeign when
// the database has another program's tables, ErrNewer when a newer program
// wrote it, and ErrAway when it does not answer.
func Open(ctx context.Context, url string) (*DB, error) { return Room{}.Open(ctx, url) }

// oneOfMany configures the connections of a cluster node. The timeout keeps a node
// that is paused inside a transaction from blocking the takeover of its rooms.
func oneOfMany(config *pgxpool.Config, schema string) {
	config.ConnConfig.RuntimeParams["search_path"] = schema
	config.ConnConfig.RuntimeParams["idle_in_transaction_session_timeout"] = "3s"
}

// readersOfMany is how many connections read a room that is one of many in its
// database: all together must not be more than that allows.
const readersOfMany = 2

// Open is as the function Open.
func (r Room) Open(ctx context.Context, url string) (*DB, error) {
	config, err := configure(url)
	if err != nil {
		return nil, err
	}
	if r.Schema != "" {
		oneOfMany(config, r.Schema)
		config.MaxConns, config.MaxConnIdleTime = readersOfMany, time.Minute
	}
	db := &DB{room: r, holder: rand.Text(), patience: patience, watch: watchEvery, jobs: make(chan *job), quit: make(chan struct{}), ended: make(chan struct{}), lost: make(chan error, 1)}
	db.leaving, db.leave = context.WithCancel(context.Background())
	if err := db.await(ctx, config.ConnConfig); err != nil {
		return nil, fmt.Errorf("open the database: %w", db.explain(err))
	}
	w, err := newWriter(ctx, db, config.ConnConfig.Copy())
	if err != nil {
		return nil, fmt.Errorf("open the database: %w", db.explain(err))
	}
	config.BeforeConnect, config.AfterConnect = db.await, onlyReads
	db.read = &reader{db: db, now: progress{writes: w.writes, changed: make(chan struct{})}}
	if db.read.pool, err = pgxpool.NewWithConfig(ctx, config); err != nil {
		return nil, errors.Join(fmt.Errorf("open the database: %w", err), w.close())
	}
	go w.run()
	if err := db.identify(ctx, w.place); err != nil {
		return nil, errors.Join(fmt.Errorf("open the database: %w", err), db.Close())
	}
	if r.Common != nil {
		if err := db.relist(ctx); err != nil {
			return nil, errors.Join(fmt.Errorf("open the database: %w", err), db.Close())
		}
	}
	return db, nil
}

// onlyReads settles a connection of the pool. What is asked together is of one moment.
func onlyReads(ctx context.Context, conn *pgx.Conn) error {
	_, err := conn.Exec(ctx, `SET default_transaction_read_only = on; SET default_transaction_isolation = 'repeatable read'`)
	return err
}

// Close waits for a write under way and gives the room back. Calls that come
// later return ErrClosed. Closing again does nothing.
func (db *DB) Close() error {
	db.closing.Do(func() {
		db.leave()
		close(db.quit)
		<-db.ended
		db.read.pool.Close()
	})
	return nil
}

func (db *DB) isClosed() bool {
	select {
	case <-db.quit:
		return true
	default:
		return false
	}
}

// Sound returns when the context ends, or with ErrLost when the room is not this
// server's any more. Once it has returned, writes do not wait for a database that
// is away.
func (db *DB) Sound(ctx context.Context) error {
	defer db.leave()
	look := time.NewTicker(db.watch)
	defer look.Stop()
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case err := <-db.lost:
			return err
		case <-db.quit:
			return nil
		case <-look.C:
			if err := db.read.do(ctx, func(*pgxpool.Conn) error { return nil }); errors.Is(err, errTaken) {
				return err
			}
		}
	}
}

// view runs f on one state of the database, whatever is written meanwhile.
func (db *DB) view(ctx context.Context, f func(ctx context.Context, tx pgx.Tx) error) error {
	return db.explain(db.read.do(ctx, func(conn *pgxpool.Conn) error {
		return pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) error { return f(ctx, tx) })
	}))
}

// update runs f in a transaction of its own and commits it. When it returns an
// error, nothing of what f did is there. It waits for its turn as long as ctx
// allows; once it has begun it is not cut short, and f has a context of its own.
func (db *DB) update(ctx context.Context, f func(ctx context.Context, tx pgx.Tx) error) error {
	return db.change(ctx, func(c *change) error { return f(c.ctx, c.tx) })
}

func (db *DB) change(ctx context.Context, f func(*change) error) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	j := &job{f: f, done: make(chan error, 1)}
	select {
	case db.jobs <- j:
		return db.explain(<-j.done)
	case <-ctx.Done():
		return ctx.Err()
	case <-db.ended:
		return ErrClosed
	}
}
