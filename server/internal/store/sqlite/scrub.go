package sqlite

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// These constants limit how long Scrub waits for readers and for the checkpointer to release the WAL.
const (
	truncateAttempts = 50
	truncatePause    = 100 * time.Millisecond
)

// Scrub implements document.Store. Deleted text stays in the segments of the search index, in free pages, in the unused
// space of other pages, and in the WAL. Scrub therefore merges the index, rewrites the whole file and empties the WAL.
// It needs free space of twice the file's size, and all other writes wait for it.
func (d *Documents) Scrub(ctx context.Context) error {
	err := d.db.withWriter(ctx, func(w *writer) error {
		ctx := context.WithoutCancel(ctx)
		err := w.update(ctx, func(c *txn) error {
			_, err := c.Exec(`INSERT INTO search_index (search_index) VALUES ('optimize')`)
			return err
		})
		if err == nil {
			err = w.vacuum(ctx)
		}
		return errors.Join(wrapDiskFull(err), w.truncateWAL(ctx))
	})
	if err != nil {
		return fmt.Errorf("remove deleted text from the database: %w", err)
	}

	return nil
}

// BeginLongRead returns a context for reading the database's file through another connection. It is cancelled when the read
// would block writes, as during Scrub. Only the newest such context is cancelled. Call end after the read.
func (db *DB) BeginLongRead(ctx context.Context) (_ context.Context, end context.CancelFunc) {
	ctx, end = context.WithCancel(ctx)
	db.cancelLongRead.Store(new(end))
	return ctx, end
}

func (db *DB) interruptLongReads() {
	db.integrityCheck.interrupt()
	if cancel := db.cancelLongRead.Load(); cancel != nil {
		(*cancel)()
	}
}

func (w *writer) vacuum(ctx context.Context) error {
	_, err := w.conn.ExecContext(ctx, `PRAGMA temp_store = FILE; VACUUM`) // the copy may not fit into memory
	_, resetErr := w.conn.ExecContext(ctx, `PRAGMA temp_store = MEMORY`)
	return errors.Join(err, resetErr)
}

func (w *writer) truncateWAL(ctx context.Context) error {
	for range truncateAttempts {
		var busy, frames, moved int
		if err := w.conn.QueryRowContext(ctx, "PRAGMA wal_checkpoint(TRUNCATE)").Scan(&busy, &frames, &moved); err != nil || busy == 0 {
			return err
		}
		w.interruptReaders()
		time.Sleep(truncatePause)
	}

	return errors.New("readers keep the write-ahead log in use")
}
