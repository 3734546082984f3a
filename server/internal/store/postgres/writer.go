package postgres

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/store/codec"
)

const (
	maxJobsPerTransaction = 64               // jobs per transaction
	writeTimeout          = 30 * time.Second // for the statements of one transaction
	// commitTimeout bounds a commit, see commitContext.
	commitTimeout = 5 * time.Second
	// outageTimeout is how long a call waits for an unreachable database before it fails. It is longer than PostgreSQL
	// needs to restart after a crash.
	outageTimeout = 8 * time.Second
	retryInterval = 100 * time.Millisecond
)

// writeJob is a queued write.
type writeJob struct {
	run  func(*txn) error
	done chan error
}

// writer owns the connection that writes. Only its goroutine uses it.
type writer struct {
	db                  *DB
	config              *pgx.ConnConfig
	conn                *pgx.Conn // nil or closed after the connection was lost
	pid                 uint32    // the backend that last asked for the room's lock
	lastWriteNumber     int64     // the number of the last confirmed write
	unreachableSince    time.Time // since when the database has been unreachable
	stopErr             error     // why the writer has stopped for good
	instanceFingerprint string    // see instanceFingerprint

	lastEntry     lastLogEntry
	ownerIDByName map[string]int64
	headByStream  map[streamKey]*streamHead
}

// lastLogEntry is the last entry of the log.
type lastLogEntry struct {
	id     int64
	hash   codec.ChainHash
	hasher codec.ChainHasher
}

type streamKey struct{ owner, name string }

// streamHead is the cached id and last sequence number of a stream.
type streamHead struct {
	id  int64
	seq uint64
}

// maxCachedStreams bounds writer.headByStream.
const maxCachedStreams = 10_000

// txn is an open transaction.
type txn struct {
	ctx    context.Context
	tx     pgx.Tx
	writer *writer
}

// newWriter takes the room's lock, which makes this server the room's only writer, and migrates the room's tables.
func newWriter(ctx context.Context, db *DB, config *pgx.ConnConfig) (*writer, error) {
	defer startSlowCommitWarningTimer().Stop()

	w := &writer{db: db, config: config}
	w.clearCache()
	if err := w.connect(ctx); err != nil {
		return nil, err
	}
	if err := w.takeRoomOwnership(ctx); err != nil {
		return nil, errors.Join(err, w.close())
	}

	return w, nil
}

func (w *writer) takeRoomOwnership(ctx context.Context) error {
	if err := checkNotPreRelease(ctx, w.conn); err != nil {
		return err
	}
	if err := roomMigrations.migrate(ctx, w.conn); err != nil {
		return err
	}

	// This commit waits for the standby. Commits are replicated in order, so afterwards the standby also has all
	// commits of the server that served the room before.
	err := w.conn.QueryRow(ctx, `UPDATE write_fence SET fencing_token = $1 RETURNING last_write_number`, w.db.fencingToken).
		Scan(&w.lastWriteNumber)
	if err != nil {
		return fmt.Errorf("take the room: %w", err)
	}
	if w.instanceFingerprint, err = instanceFingerprint(ctx, w.conn); err != nil {
		return err
	}

	return w.readLastLogEntry(ctx)
}

func (w *writer) readLastLogEntry(ctx context.Context) error {
	var hash []byte
	err := w.conn.QueryRow(ctx, `SELECT id, hash FROM entry ORDER BY id DESC LIMIT 1`).Scan(&w.lastEntry.id, &hash)
	if errors.Is(err, pgx.ErrNoRows) {
		return nil
	}
	copy(w.lastEntry.hash[:], hash)
	return err
}

func (w *writer) clearCache() {
	w.ownerIDByName = map[string]int64{}
	w.headByStream = map[streamKey]*streamHead{}
}

// run processes jobs until the database is closed.
func (w *writer) run() {
	defer close(w.db.writerDone)

	for {
		select {
		case first := <-w.db.jobs:
			w.write(w.collectWaitingJobs(first))
		case <-w.db.quit:
			if err := w.close(); err != nil {
				slog.Warn("cannot close the database connection", "err", err) // no write is pending
			}
			return
		}
	}
}

// collectWaitingJobs returns the job in the parameter first, followed by the jobs that are already queued. It does not
// block.
func (w *writer) collectWaitingJobs(first *writeJob) []*writeJob {
	jobs := []*writeJob{first}
	for len(jobs) < maxJobsPerTransaction {
		select {
		case j := <-w.db.jobs:
			jobs = append(jobs, j)
		default:
			return jobs
		}
	}

	return jobs
}

// write runs the jobs in one transaction and sends each job its result. One job may fail without affecting the others.
func (w *writer) write(jobs []*writeJob) {
	if len(w.headByStream) > maxCachedStreams {
		w.clearCache()
	}

	before := w.lastEntry
	errs := make([]error, len(jobs))

	err := w.runJobsInTransaction(jobs, errs)
	if err != nil {
		w.lastEntry = before
		w.clearCache()
	}

	for i, j := range jobs {
		if err != nil { // a job's own error may depend on another job that was rolled back
			errs[i] = err
		}
		j.done <- errs[i]
	}
}

func (w *writer) runJobsInTransaction(jobs []*writeJob, errs []error) error {
	tx, err := w.beginTx()
	if err != nil {
		return err
	}

	ctx, cancel := context.WithTimeout(context.Background(), writeTimeout)
	defer cancel()

	succeeded := 0
	for i, j := range jobs {
		errs[i] = w.runJob(ctx, tx, j, len(jobs) > 1)
		if errs[i] == nil {
			succeeded++
		} else if w.conn.IsClosed() {
			return fmt.Errorf("%w: %w", ErrUnavailable, errs[i]) // the other jobs are rolled back too
		}
	}

	if succeeded > 0 {
		return w.commit(tx)
	}
	if err := tx.Rollback(ctx); err != nil {
		slog.Warn("rollback failed; the database connection is closed instead", "err", err)
	}

	return nil
}

func (w *writer) commit(tx pgx.Tx) error {
	defer startSlowCommitWarningTimer().Stop()

	ctx, cancel := w.commitContext()
	defer cancel()

	err := tx.Commit(ctx)
	if err != nil && w.conn.IsClosed() {
		return w.determineCommitOutcome(err)
	}

	if err == nil {
		w.lastWriteNumber++
		w.db.reader.recordReplicatedWrite(w.lastWriteNumber, false)
	}

	return err
}

// commitContext returns the context that limits the wait for a commit. With a single database address the timeout is
// short, because only a new connection can reach a new primary. With several hosts, the commit waits until shutdown,
// because primaryTracker closes the connection after a failover. Cancelling the commit earlier would make it visible
// before it is replicated, which blocks the room's reads.
func (w *writer) commitContext() (context.Context, context.CancelFunc) {
	if !isMultiHost(&w.config.Config) {
		return context.WithTimeout(context.Background(), commitTimeout)
	}

	ctx, cancel := context.WithCancel(context.Background())
	stop := context.AfterFunc(w.db.shutdownCtx, func() { time.AfterFunc(commitTimeout, cancel) })
	return ctx, func() {
		stop()
		cancel()
	}
}

func startSlowCommitWarningTimer() *time.Timer {
	return time.AfterFunc(commitTimeout, func() {
		slog.Warn("a database commit is still waiting; check that the synchronous standby is connected")
	})
}

// beginTx begins a transaction, and reconnects if the connection was lost while idle.
func (w *writer) beginTx() (pgx.Tx, error) {
	if w.stopErr != nil {
		return nil, w.stopErr
	}

	for {
		tx, err := w.tryBeginTx()
		if err == nil {
			w.unreachableSince = time.Time{}
			return tx, nil
		}

		if w.stopErr != nil || sqlState(err) == sqlStateDiskFull {
			return nil, err
		}

		if w.unreachableSince.IsZero() {
			w.unreachableSince = time.Now()
			slog.Warn("the database is unreachable; writes are waiting", "err", err)
		}

		if time.Since(w.unreachableSince) > w.db.outageTimeout || !w.db.sleepBeforeRetry() {
			return nil, fmt.Errorf("%w: %w", ErrUnavailable, err)
		}
	}
}

// tryBeginTx makes one attempt to begin a transaction, with its own deadlines.
func (w *writer) tryBeginTx() (pgx.Tx, error) {
	if w.conn == nil || w.conn.IsClosed() {
		writes, err := w.reconnect()
		if err != nil {
			return nil, err
		}
		if writes != w.lastWriteNumber {
			return nil, w.stopOnWriteCountMismatch(writes)
		}
	}

	ctx, cancel := context.WithTimeout(context.Background(), unresponsivePeerTimeout)
	defer cancel()

	tx, err := w.conn.BeginTx(ctx, pgx.TxOptions{
		BeginQuery: fmt.Sprintf(`BEGIN; SELECT begin_write(%d, '%s')`, w.lastWriteNumber+1, w.db.fencingToken),
	})
	if err != nil {
		_ = w.close() // it may be inside a failed transaction, or on a standby
	}

	return tx, err
}

// runJob runs one write job. If the transaction also contains other jobs, runJob uses a savepoint, so that a failure
// rolls back only this job.
func (w *writer) runJob(ctx context.Context, tx pgx.Tx, j *writeJob, useSavepoint bool) (err error) {
	before := w.lastEntry
	defer func() {
		if err != nil {
			w.lastEntry = before
			w.clearCache()
		}
	}()

	if !useSavepoint {
		return j.run(&txn{ctx: ctx, tx: tx, writer: w})
	}

	savepoint, err := tx.Begin(ctx)
	if err != nil {
		return err
	}

	if err := j.run(&txn{ctx: ctx, tx: savepoint, writer: w}); err != nil {
		if rollbackErr := savepoint.Rollback(ctx); rollbackErr != nil && !w.conn.IsClosed() {
			err = errors.Join(err, rollbackErr, w.close()) // its changes cannot be separated from the others
		}
		return err
	}

	return savepoint.Commit(ctx)
}

// determineCommitOutcome determines the outcome of a commit that got no confirmation. It retries until the outcome is
// certain or the server shuts down.
func (w *writer) determineCommitOutcome(cause error) error {
	slog.Warn("a database commit was not confirmed; its outcome is checked when the database accepts writes again", "err", cause)
	for {
		writes, err := w.lastReplicatedWriteNumber()
		switch {
		case w.stopErr != nil:
			return w.stopErr
		case err == nil && writes == w.lastWriteNumber+1:
			w.lastWriteNumber = writes
			w.db.reader.recordReplicatedWrite(writes, false)
			return nil
		case err == nil && writes == w.lastWriteNumber:
			w.db.reader.recordReplicatedWrite(writes, true)
			return fmt.Errorf("%w: %w", ErrUnavailable, cause)
		case err == nil:
			return w.stopOnWriteCountMismatch(writes)
		case !w.db.sleepBeforeRetry():
			return w.stop(fmt.Errorf("%w: %w", ErrOutcomeUnknown, err))
		}
	}
}

// lastReplicatedWriteNumber reconnects, reads the number of the last write, and waits for the standby before it returns
// the number. A successful wait proves that the standby has that write and that the connected host is still the
// primary.
func (w *writer) lastReplicatedWriteNumber() (int64, error) {
	writes, err := w.reconnect()
	if err != nil {
		return 0, err
	}
	ctx, cancel := w.commitContext()
	defer cancel()
	_, err = w.conn.Exec(ctx, waitForReplicationSQL)
	return writes, err
}

func (w *writer) stopOnWriteCountMismatch(writes int64) error {
	return w.stop(fmt.Errorf("%w: it has %d writes instead of %d", ErrOwnershipLost, writes, w.lastWriteNumber))
}

// stop stops all further writes.
func (w *writer) stop(cause error) error {
	w.stopErr = cause
	select {
	case w.db.writerErr <- cause:
	default:
	}
	return cause
}
