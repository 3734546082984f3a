package sqlite

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"

	"github.com/google/uuid"

	"phonghop/shared/protocol"
)

// Names of the built-in settings.
const (
	settingEpoch     = "epoch"
	settingPrevEpoch = "epoch_before"
	settingRoom      = "room"
)

// initIDs gives a new database its room ID and first epoch.
func (db *DB) initIDs(ctx context.Context, w *writer) error {
	id, err := uuid.NewRandom()
	if err != nil {
		return err
	}
	return wrapDiskFull(w.update(ctx, func(c *txn) error {
		for name, value := range map[string]string{settingEpoch: rand.Text(), settingRoom: id.String()} {
			_, err := c.exec(`INSERT INTO setting (name, value) VALUES (?, ?) ON CONFLICT (name) DO NOTHING`, name, value)
			if err != nil {
				return err
			}
		}
		return nil
	}))
}

// streamHeadsSQL selects every stream with its last sequence number.
const streamHeadsSQL = `SELECT '' AS person, s.name AS stream, max(e.seq) AS seq FROM entry e JOIN stream s ON s.id = e.stream GROUP BY s.id
	UNION ALL
	SELECT b.person, 'person/' || b.meeting, max(e.seq) FROM note_entry e JOIN note_book b ON b.id = e.book GROUP BY b.id`

// startNewEpoch starts a new epoch. Data that devices cached in the previous epoch is valid only up to the inherited
// positions.
func (db *DB) startNewEpoch(ctx context.Context) (string, error) {
	name := rand.Text()
	err := db.update(ctx, func(c *txn) error {
		var written bool // since the current epoch began; if not, the previous epoch is retained
		err := c.db.QueryRowContext(c.ctx, `SELECT EXISTS (SELECT 1 FROM (`+streamHeadsSQL+`) n
			LEFT JOIN inherited i USING (person, stream) WHERE n.seq > ifnull(i.seq, 0))`).Scan(&written)
		if err != nil {
			return err
		}
		if written {
			for _, text := range []string{
				`DELETE FROM inherited`,
				`INSERT INTO inherited (person, stream, seq) ` + streamHeadsSQL,
				`INSERT INTO setting (name, value) SELECT '` + settingPrevEpoch + `', value FROM setting WHERE name = '` + settingEpoch + `'
					ON CONFLICT (name) DO UPDATE SET value = excluded.value`,
			} {
				if _, err := c.exec(text); err != nil {
					return err
				}
			}
		}
		_, err = c.exec(`UPDATE setting SET value = ? WHERE name = ?`, name, settingEpoch)
		return err
	})
	if err != nil {
		return "", fmt.Errorf("begin a new epoch: %w", err)
	}
	return name, nil
}

// PreviousEpoch implements engine.Log.
func (l *Log) PreviousEpoch(ctx context.Context, person, stream string) (protocol.Position, error) {
	at := protocol.Position{Stream: stream}
	err := l.db.read.QueryRowContext(ctx, `SELECT ifnull((SELECT value FROM setting WHERE name = ?), ''),
		ifnull((SELECT seq FROM inherited WHERE person = ? AND stream = ?), 0)`, settingPrevEpoch, person, stream).Scan(&at.Epoch, &at.Seq)
	if err != nil {
		return at, fmt.Errorf("read previous epoch: %w", l.db.mapError(err))
	}
	return at, nil
}

// RoomID returns the room's permanent ID, a random UUID assigned at creation.
func (db *DB) RoomID(ctx context.Context) (string, error) {
	return db.requiredSetting(ctx, settingRoom)
}

// Setting returns a room setting. ok is false if it was never set.
func (db *DB) Setting(ctx context.Context, name string) (value string, ok bool, err error) {
	err = db.read.QueryRowContext(ctx, `SELECT value FROM setting WHERE name = ?`, name).Scan(&value)
	if errors.Is(err, sql.ErrNoRows) {
		return "", false, nil
	}
	if err != nil {
		return "", false, fmt.Errorf("read the setting %s: %w", name, db.mapError(err))
	}
	return value, true, nil
}

// SetSetting durably saves a setting. The room ID and the epoch cannot be set.
func (db *DB) SetSetting(ctx context.Context, name, value string) error {
	if name == settingRoom || name == settingEpoch {
		return fmt.Errorf("setting %s is read-only", name)
	}
	err := db.update(ctx, func(c *txn) error {
		_, err := c.exec(`INSERT INTO setting (name, value) VALUES (?, ?)
			ON CONFLICT (name) DO UPDATE SET value = excluded.value`, name, value)
		return err
	})
	if err != nil {
		return fmt.Errorf("save setting %s: %w", name, err)
	}
	return nil
}

// requiredSetting returns a built-in setting, or ErrDamaged if it is missing.
func (db *DB) requiredSetting(ctx context.Context, name string) (string, error) {
	value, ok, err := db.Setting(ctx, name)
	if err == nil && !ok {
		err = fmt.Errorf("%w: missing setting %s", ErrDamaged, name)
	}
	return value, err
}
