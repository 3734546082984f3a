package sqlite

import (
	"context"
	"database/sql"
	"errors"

	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/sqlcommon"
)

const allEventsSQL = `SELECT e.id, o.name, s.name, e.seq, e.command, e.at, e.by, e."for", e.body, e.hash
	FROM entry e CROSS JOIN stream s ON s.id = e.stream CROSS JOIN owner o ON o.id = s.owner ORDER BY e.id`

// loadLastChainHash loads the last hash of the event log's chain. If the log has no hashes because an older version
// wrote it, the last entry gets a hash that covers all entries.
func (w *writer) loadLastChainHash(ctx context.Context) error {
	var hash []byte
	err := w.conn.QueryRowContext(ctx, `SELECT hash FROM entry WHERE hash IS NOT NULL ORDER BY id DESC LIMIT 1`).Scan(&hash)
	if err == nil {
		copy(w.lastHash[:], hash)
		return nil
	}
	if !errors.Is(err, sql.ErrNoRows) {
		return err
	}
	return w.update(ctx, func(c *txn) error {
		last := int64(0)
		err := sqlcommon.ForEach(c.Query(allEventsSQL), (*codec.EventRow).ScanDestinations, func(e codec.EventRow) error {
			last, c.lastHash = e.ID, e.ComputeHash(c.lastHash, &w.hasher)
			return nil
		})
		if err != nil || last == 0 {
			return err
		}
		_, err = c.Exec(`UPDATE entry SET hash = ? WHERE id = ?`, c.lastHash[:], last)
		return err
	})
}
