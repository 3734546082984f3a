package sqlite

import (
	"context"
	"database/sql"
	"fmt"

	"phonghop/server/internal/room"
)

// snapshotPart is how much of a snapshot is written at once: commits wait for one
// such write at most. What a large one has before its last part is in a table of its own,
// which nobody reads before the last part is there.
const snapshotPart = 256 << 10

func snapshots(ctx context.Context, tx *sql.Tx, owner string, reducer int) ([]room.Snapshot, error) {
	const from = ` FROM owner o JOIN stream s ON s.owner = o.id JOIN snapshot p ON p.stream = s.id `
	rows, err := tx.QueryContext(ctx, `SELECT s.name, p.seq, p.state`+from+`WHERE o.name = ? AND p.reducer = ? ORDER BY s.id`, owner, reducer)
	if err != nil {
		return nil, err
	}
	all, err := collect(rows, func(s *room.Snapshot) []any { return []any{&s.Stream, &s.Seq, &s.State} })
	if err != nil {
		return nil, err
	}
	rows, err = tx.QueryContext(ctx, `SELECT s.name, t.state`+from+`
		JOIN snapshot_part t ON t.stream = p.stream AND t.reducer = p.reducer AND t.seq = p.seq
		WHERE o.name = ? AND p.reducer = ? ORDER BY s.id, t.part`, owner, reducer)
	if err != nil {
		return all, ignoreMissingTable(err)
	}
	parts, err := collect(rows, func(s *room.Snapshot) []any { return []any{&s.Stream, &s.State} })
	if err != nil || len(parts) == 0 {
		return all, err
	}
	before := map[string][]byte{}
	for _, p := range parts {
		before[p.Stream] = append(before[p.Stream], p.State...)
	}
	for i, s := range all {
		all[i].State = append(before[s.Stream], s.State...)
	}
	return all, nil
}

// SaveSnapshots implements room.Log.
func (l *Log) SaveSnapshots(ctx context.Context, owner string, reducer int, all []room.Snapshot) error {
	type end struct {
		room.Snapshot
		before int // parts
	}
	ends := make([]end, len(all))
	for i, s := range all {
		part := 0
		for ; len(s.State) > snapshotPart; part++ {
			err := l.db.update(ctx, func(c *change) error {
				stream, err := c.sought(owner, s)
				if err != nil {
					return err
				}
				_, err = c.run(`INSERT OR REPLACE INTO snapshot_part (stream, reducer, seq, part, state) VALUES (?, ?, ?, ?, ?)`,
					stream, reducer, int64(s.Seq), part, s.State[:snapshotPart])
				return err
			})
			if err != nil {
				return fmt.Errorf("save a snapshot of %s: %w", owner, err)
			}
			s.State = s.State[snapshotPart:]
		}
		ends[i] = end{s, part}
	}
	err := l.db.update(ctx, func(c *change) error {
		for _, s := range ends {
			if err := c.snapshot(owner, reducer, s.Snapshot, s.before); err != nil {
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

// sought gives the number of a snapshot's stream, which must have come as far.
func (c *change) sought(owner string, s room.Snapshot) (int64, error) {
	stream, err := c.stream(owner, s.Stream)
	if err != nil {
		return 0, err
	}
	last, err := c.last(stream)
	if err == nil && s.Seq > last {
		err = fmt.Errorf("%s has %d, the snapshot %d", s.Stream, last, s.Seq)
	}
	return stream, err
}

// snapshot puts the last part of a snapshot, and with it so many before, in the
// place of the snapshot that was there.
func (c *change) snapshot(owner string, reducer int, s room.Snapshot, before int) error {
	stream, err := c.sought(owner, s)
	if err != nil {
		return err
	}
	if _, err := c.run(`DELETE FROM snapshot_part WHERE stream = ? AND ((reducer, seq) != (?, ?) OR part >= ?)`, stream, reducer, int64(s.Seq), before); err != nil {
		return err
	}
	_, err = c.run(`INSERT OR REPLACE INTO snapshot (stream, seq, reducer, state) VALUES (?, ?, ?, ?)`,
		stream, int64(s.Seq), reducer, bytesOf(s.State))
	return err
}
