// Package postgres stores in PostgreSQL what package sqlite stores in a file: the event log, the accounts, the
// documents' records and texts, and the room's settings. PostgreSQL's own tools do replication, failover and backups.
//
// One connection writes and a pool reads. The writing connection holds the room's lock, so there is never a second
// writer. A write that returns nil is durable, also on the synchronous standby if one is configured, and reads return
// only such data. A write of a DB that fails leaves nothing behind, unless the error is ErrOutcomeUnknown or
// ErrOwnershipLost.
package postgres

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"phonghop/server/internal/cluster"
	"phonghop/server/internal/store/sqlcommon"
)

// ownershipCheckInterval is how often an idle server checks that it still owns the room. Without this check, a server
// that has lost the room would keep showing stale data.
const ownershipCheckInterval = 5 * time.Second

// Room selects the room to open in a database.
type Room struct {
	// Schema is the room's schema, which must exist. If empty, the URL's default schema is used.
	Schema string
	// Claim is the cluster registry entry that assigned the room to this node. If Claim is set, Open makes the writes
	// of nodes that served the room earlier fail. If Claim is nil, Open fails when another server has the room open.
	Claim *cluster.Room
	// SharedDirectory is the cluster's shared directory, or nil for a standalone room.
	SharedDirectory *SharedDirectory
}

// DB is an open database. It is safe for concurrent use.
type DB struct {
	sqlcommon.Stores

	room                   Room
	reader                 *reader
	fencingToken           string // identifies this server's ownership of the room
	outageTimeout          time.Duration
	ownershipCheckInterval time.Duration // how often Monitor checks ownership

	jobs          chan *writeJob  // received by the writer when it is idle
	shutdownCtx   context.Context // done when the server shuts down
	beginShutdown func()
	quit          chan struct{} // closed by Close
	closeOnce     sync.Once
	writerDone    chan struct{} // closed when the writer has stopped
	writerErr     chan error    // receives the error that stopped the writer
}

// Open connects to a database, given as postgres://user:password@host/name or as a libpq key/value string, and creates
// or migrates its tables. This server owns the room until Close.
//
// The error wraps ErrLocked if another server owns the room, ErrForeignDatabase if the database has another program's
// tables, ErrPreReleaseFormat or ErrNewerSchema if another version wrote it, and ErrUnavailable if it is unreachable.
func Open(ctx context.Context, url string) (*DB, error) { return Room{}.Open(ctx, url) }

// configureClusterNode configures the database connections of a cluster node, including a timeout for idle
// transactions. Without the timeout, a node that is paused inside a transaction would keep its locks, and no other node
// could take over its rooms.
func configureClusterNode(config *pgxpool.Config, schema string) {
	config.ConnConfig.RuntimeParams["search_path"] = schema
	config.ConnConfig.RuntimeParams["idle_in_transaction_session_timeout"] = "3s"
}

// maxClusterReaders is the read pool size per room in a cluster. It is small because all rooms share the database's
// connection limit.
const maxClusterReaders = 2

// Open is like the package-level function Open, but opens the room that r selects.
func (r Room) Open(ctx context.Context, url string) (*DB, error) {
	config, err := parseConfig(url)
	if err != nil {
		return nil, err
	}

	if r.Schema != "" {
		configureClusterNode(config, r.Schema)
		config.MaxConns = maxClusterReaders
		config.MaxConnIdleTime = time.Minute
	}

	db := &DB{
		room:                   r,
		fencingToken:           rand.Text(),
		outageTimeout:          outageTimeout,
		ownershipCheckInterval: ownershipCheckInterval,
		jobs:                   make(chan *writeJob),
		quit:                   make(chan struct{}),
		writerDone:             make(chan struct{}),
		writerErr:              make(chan error, 1),
	}

	db.Stores = sqlcommon.NewStores(backend{db})
	db.shutdownCtx, db.beginShutdown = context.WithCancel(context.Background())
	if err := db.waitUntilReachable(ctx, config.ConnConfig); err != nil {
		return nil, fmt.Errorf("open the database: %w", db.mapError(err))
	}

	w, err := newWriter(ctx, db, config.ConnConfig.Copy())
	if err != nil {
		return nil, fmt.Errorf("open the database: %w", db.mapError(err))
	}

	config.BeforeConnect = db.waitUntilReachable
	config.AfterConnect = setReadOnly

	db.reader = &reader{db: db, state: replicationState{lastReplicatedWrite: w.lastWriteNumber, changed: make(chan struct{})}}
	if db.reader.pool, err = pgxpool.NewWithConfig(ctx, config); err != nil {
		return nil, errors.Join(fmt.Errorf("open the database: %w", err), w.close())
	}

	go w.run()
	if err := db.initSettings(ctx, w.instanceFingerprint); err != nil {
		return nil, errors.Join(fmt.Errorf("open the database: %w", err), db.Close())
	}

	if err := db.ensureSearchIndex(ctx); err != nil {
		return nil, errors.Join(fmt.Errorf("rebuild the search index: %w", err), db.Close())
	}

	if r.SharedDirectory != nil {
		if err := db.rebuildMeetingIndex(ctx); err != nil {
			return nil, errors.Join(fmt.Errorf("open the database: %w", err), db.Close())
		}
	}

	return db, nil
}

// settingInstanceFingerprint is the name of the setting that holds the last instanceFingerprint.
const settingInstanceFingerprint = "instance_fingerprint"

// initSettings gives a new database its room ID and first epoch (the ID of its event history). It starts a new epoch if
// the database was restored or a standby was promoted.
func (db *DB) initSettings(ctx context.Context, instance string) error {
	var previous string
	err := db.submitWrite(ctx, func(c *txn) error {
		if err := sqlcommon.InitSettings(c); err != nil {
			return err
		}

		_, err := c.Exec(
			`INSERT INTO setting (name, value) VALUES ($1, $2) ON CONFLICT (name) DO NOTHING`,
			settingInstanceFingerprint,
			instance,
		)
		if err != nil {
			return err
		}

		return c.tx.QueryRow(c.ctx, `SELECT value FROM setting WHERE name = $1`, settingInstanceFingerprint).Scan(&previous)
	})
	if err != nil || previous == instance {
		return err
	}

	if _, err := db.Log().RenewEpoch(ctx); err != nil {
		return err
	}

	if withoutTimeline(previous) != withoutTimeline(instance) {
		if err := db.RecordRestore(ctx); err != nil {
			return err
		}
	}

	return db.SetSetting(ctx, settingInstanceFingerprint, instance)
}

// withoutTimeline returns the part of an instanceFingerprint that a failover keeps, and restoring a dump changes.
func withoutTimeline(fingerprint string) string {
	system, rest, _ := strings.Cut(fingerprint, " ")
	_, table, _ := strings.Cut(rest, " ")
	return system + " " + table
}

// setReadOnly makes a pooled connection read-only. All queries of one transaction then see one consistent snapshot of
// the database.
func setReadOnly(ctx context.Context, conn *pgx.Conn) error {
	_, err := conn.Exec(ctx, `SET default_transaction_read_only = on; SET default_transaction_isolation = 'repeatable read'`)
	return err
}

// Close waits for a write in progress and releases the room. Later calls of other methods return ErrClosed. It is
// idempotent.
func (db *DB) Close() error {
	db.closeOnce.Do(func() {
		db.beginShutdown()
		close(db.quit)
		<-db.writerDone
		db.reader.pool.Close()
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

// Monitor returns ErrOwnershipLost when this server no longer owns the room. It also returns when ctx is done or the DB
// is closed. After Monitor returns, writes no longer wait for an unreachable database.
func (db *DB) Monitor(ctx context.Context) error {
	defer db.beginShutdown()

	ticker := time.NewTicker(db.ownershipCheckInterval)
	defer ticker.Stop()

	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case err := <-db.writerErr:
			return err
		case <-db.quit:
			return nil
		case <-ticker.C:
			if err := db.reader.withConn(ctx, func(*pgxpool.Conn) error { return nil }); errors.Is(err, errRoomTaken) {
				return err
			}
		}
	}
}

// view runs f in a read-only transaction, on a consistent snapshot.
func (db *DB) view(ctx context.Context, f func(ctx context.Context, tx pgx.Tx) error) error {
	return db.mapError(db.reader.withConn(ctx, func(conn *pgxpool.Conn) error {
		return pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) error { return f(ctx, tx) })
	}))
}

// update runs f in a transaction and commits it. On error nothing is saved, unless the error is ErrOutcomeUnknown or
// ErrOwnershipLost. ctx limits only the wait for the single write connection; f receives a separate context.
func (db *DB) update(ctx context.Context, f func(ctx context.Context, tx pgx.Tx) error) error {
	return db.submitWrite(ctx, func(c *txn) error { return f(c.ctx, c.tx) })
}

func (db *DB) submitWrite(ctx context.Context, f func(*txn) error) error {
	if err := ctx.Err(); err != nil {
		return err
	}

	j := &writeJob{run: f, done: make(chan error, 1)}
	select {
	case db.jobs <- j:
		return db.mapError(<-j.done)
	case <-ctx.Done():
		return ctx.Err()
	case <-db.writerDone:
		return ErrClosed
	}
}
