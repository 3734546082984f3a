package sqlite

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"
	"time"
)

// The WAL is checkpointed in the background, because SQLite's automatic checkpoint runs inside a commit and would delay
// a user's command. A checkpoint still competes with commits for the disk, so it waits for a pause in writes if
// possible.

const (
	commitsBetweenWALSizeChecks   = 16    // commits between two checks of the WAL size
	minWALPagesForCheckpoint      = 1000  // minimum WAL pages for a checkpoint
	walPagesForUrgentCheckpoint   = 8000  // WAL pages at which to checkpoint even during writes
	walPagesForBlockingCheckpoint = 16000 // WAL pages at which to block the writer once, so that the WAL restarts
	checkpointIdleWait            = 200 * time.Millisecond
)

// checkpointer holds the state of the background checkpoint goroutine.
type checkpointer struct {
	commitCount        atomic.Int64
	wake               chan struct{}
	waitForMoreCommits func(context.Context) // waits to see whether more commits arrive
	cancel             context.CancelFunc
	done               chan struct{}
}

// startCheckpointer starts the background checkpoint goroutine.
func (db *DB) startCheckpointer() {
	ctx, cancel := context.WithCancel(context.Background())
	db.checkpointer.wake = make(chan struct{}, 1)
	db.checkpointer.cancel = cancel
	db.checkpointer.done = make(chan struct{})
	db.checkpointer.wake <- struct{}{}

	db.checkpointer.waitForMoreCommits = func(ctx context.Context) {
		select {
		case <-ctx.Done():
		case <-time.After(checkpointIdleWait):
		}
	}

	go func() {
		defer close(db.checkpointer.done)

		failed := false
		for {
			select {
			case <-ctx.Done():
				return
			case <-db.checkpointer.wake:
			}
			err := db.checkpointIfNeeded(ctx)
			if err != nil && !failed && ctx.Err() == nil {
				slog.Warn("cannot checkpoint the WAL; it will keep growing", "err", err)
			}
			failed = err != nil
		}
	}()
}

// onCommit is called after each commit. It never blocks.
func (c *checkpointer) onCommit() {
	if c.commitCount.Add(1)%commitsBetweenWALSizeChecks != 0 {
		return
	}
	select {
	case c.wake <- struct{}{}:
	default:
	}
}

func (c *checkpointer) stop() {
	c.cancel()
	<-c.done
}

// checkpointIfNeeded checkpoints the write-ahead log (WAL) if the WAL is large enough. After a complete checkpoint, the
// next commit writes from the beginning of the WAL file again.
func (db *DB) checkpointIfNeeded(ctx context.Context) error {
	for previousCommits := int64(-1); ; {
		commits := db.checkpointer.commitCount.Load()
		frames, checkpointed, err := checkpoint(ctx, db.readDB, "NOOP")
		if err != nil || ctx.Err() != nil {
			return err
		}

		db.preallocateWAL(ctx, frames)
		if frames-checkpointed < minWALPagesForCheckpoint {
			return nil
		}
		if commits == previousCommits || frames-checkpointed >= walPagesForUrgentCheckpoint {
			break
		}

		previousCommits = commits
		db.checkpointer.waitForMoreCommits(ctx)
	}

	frames, _, err := checkpoint(ctx, db.readDB, "PASSIVE")
	if err != nil || frames < walPagesForBlockingCheckpoint {
		return err
	}

	select {
	case w, open := <-db.writer:
		if !open {
			return nil
		}
		defer func() { db.writer <- w }()
		_, _, err = checkpoint(context.WithoutCancel(ctx), w.conn, "PASSIVE") // waiting for readers would block all writes
		return err
	case <-ctx.Done():
		return nil
	}
}

// checkpoint runs wal_checkpoint and returns the number of frames in the WAL and how many of them are checkpointed.
func checkpoint(ctx context.Context, db queryable, mode string) (frames, checkpointed int, err error) {
	var busy int
	err = db.QueryRowContext(ctx, "PRAGMA wal_checkpoint("+mode+")").Scan(&busy, &frames, &checkpointed)
	if errors.Is(err, context.Canceled) {
		err = nil
	}
	return frames, checkpointed, err
}
