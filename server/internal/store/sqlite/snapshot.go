package sqlite

import (
	"context"
	"database/sql"
	"fmt"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/sqlcommon"
)

// snapshotChunkSize is the number of snapshot bytes written per transaction, so that other commits wait for at most
// one chunk. All chunks but the last go to a separate table and are ignored until the last one is saved.
const snapshotChunkSize = 256 << 10

func querySnapshots(ctx context.Context, tx *sql.Tx, owner string, reducerVersion int) ([]engine.Snapshot, error) {
	const from = ` FROM owner o JOIN stream s ON s.owner = o.id JOIN snapshot p ON p.stream = s.id `
	rows := queryRows(
		ctx,
		tx,
		`SELECT s.name, p.seq, p.state`+from+`WHERE o.name = ? AND p.reducer_version = ? ORDER BY s.id`,
		owner,
		reducerVersion,
	)

	snapshots, err := sqlcommon.Collect(rows, func(s *engine.Snapshot) []any { return []any{&s.Stream, &s.Seq, &s.State} })
	if err != nil {
		return nil, err
	}

	rows = queryRows(ctx, tx, `SELECT s.name, t.state`+from+`
		JOIN snapshot_chunk t ON t.stream = p.stream AND t.reducer_version = p.reducer_version AND t.seq = p.seq
		WHERE o.name = ? AND p.reducer_version = ? ORDER BY s.id, t.chunk`, owner, reducerVersion)

	parts, err := sqlcommon.Collect(rows, func(s *engine.Snapshot) []any { return []any{&s.Stream, &s.State} })
	if err != nil || len(parts) == 0 {
		return snapshots, err
	}

	before := map[string][]byte{}
	for _, p := range parts {
		before[p.Stream] = append(before[p.Stream], p.State...)
	}

	for i, s := range snapshots {
		snapshots[i].State = append(before[s.Stream], s.State...)
	}

	return snapshots, nil
}

// SaveSnapshots implements engine.Log.
func (l *Log) SaveSnapshots(ctx context.Context, owner string, reducerVersion int, snapshots []engine.Snapshot) error {
	type end struct {
		engine.Snapshot
		earlierChunks int // number of earlier chunks
	}

	lastChunks := make([]end, len(snapshots))
	for i, s := range snapshots {
		part := 0
		for ; len(s.State) > snapshotChunkSize; part++ {
			err := l.db.update(ctx, func(c *txn) error {
				stream, err := c.snapshotStreamID(owner, s)
				if err != nil {
					return err
				}
				_, err = c.Exec(`INSERT OR REPLACE INTO snapshot_chunk (stream, reducer_version, seq, chunk, state) VALUES (?, ?, ?, ?, ?)`,
					stream, reducerVersion, int64(s.Seq), part, s.State[:snapshotChunkSize])
				return err
			})
			if err != nil {
				return fmt.Errorf("save a snapshot of %s: %w", owner, err)
			}

			s.State = s.State[snapshotChunkSize:]
		}

		lastChunks[i] = end{s, part}
	}

	err := l.db.update(ctx, func(c *txn) error {
		for _, s := range lastChunks {
			if err := c.saveLastSnapshotChunk(owner, reducerVersion, s.Snapshot, s.earlierChunks); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("save snapshots of %s: %w", owner, err)
	}

	return nil
}

// snapshotStreamID returns the row ID of the event stream that a snapshot belongs to. It returns an error if the
// snapshot's sequence number is beyond the stream's last entry.
func (c *txn) snapshotStreamID(owner string, s engine.Snapshot) (int64, error) {
	stream, err := c.streamID(owner, s.Stream)
	if err != nil {
		return 0, err
	}

	last, err := c.lastSeq(stream)
	if err == nil && s.Seq > last {
		err = fmt.Errorf("%s is at sequence %d, but the snapshot is at %d", s.Stream, last, s.Seq)
	}

	return stream, err
}

// saveLastSnapshotChunk saves the last chunk of a snapshot, replacing the previous snapshot. before is the number of
// chunks already saved.
func (c *txn) saveLastSnapshotChunk(owner string, reducerVersion int, s engine.Snapshot, before int) error {
	stream, err := c.snapshotStreamID(owner, s)
	if err != nil {
		return err
	}

	_, err = c.Exec(
		`DELETE FROM snapshot_chunk WHERE stream = ? AND ((reducer_version, seq) != (?, ?) OR chunk >= ?)`,
		stream,
		reducerVersion,
		int64(s.Seq),
		before,
	)
	if err != nil {
		return err
	}

	_, err = c.Exec(`INSERT OR REPLACE INTO snapshot (stream, seq, reducer_version, state) VALUES (?, ?, ?, ?)`,
		stream, int64(s.Seq), reducerVersion, sqlcommon.EmptyIfNil(s.State))
	return err
}
