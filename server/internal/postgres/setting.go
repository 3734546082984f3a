package postgres

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"

	"github.com/google/uuid"
	"github.com/jackc/pgx/v5"

	"phonghop/shared/protocol"
)

// Names of settings that are there from the creation on.
const (
	settingEpoch  = "epoch"
	settingBefore = "epoch_before"
	settingRoom   = "room"
	settingPlace  = "place"
)

// identify gives a new database its names, and begins a new epoch in one that is
// not where it was.
func (db *DB) identify(ctx context.Context, place string) error {
	id, err := uuid.NewRandom()
	if err != nil {
		return err
	}
	var was string
	err = db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		for name, value := range map[string]string{settingEpoch: rand.Text(), settingRoom: id.String(), settingPlace: place} {
			if _, err := tx.Exec(ctx, `INSERT INTO setting (name, value) VALUES ($1, $2) ON CONFLICT (name) DO NOTHING`, name, value); err != nil {
				return err
			}
		}
		return tx.QueryRow(ctx, `SELECT value FROM setting WHERE name = $1`, settingPlace).Scan(&was)
	})
	if err != nil || was == place {
		return err
	}
	if _, err := db.renew(ctx); err != nil {
		return err
	}
	return db.SetSetting(ctx, settingPlace, place)
}

// streamsNow are all streams with how far they have come.
const streamsNow = `SELECT '' AS person, s.name AS stream, max(e.seq) AS seq FROM entry e JOIN stream s ON s.id = e.stream GROUP BY s.id
	UNION ALL
	SELECT b.person, 'person/' || b.meeting, max(e.seq) FROM note_entry e JOIN note_book b ON b.id = e.book GROUP BY b.id`

// renew begins a new epoch: what devices hold of the one before is true only as
// far as it is in this one.
func (db *DB) renew(ctx context.Context) (string, error) {
	name := rand.Text()
	err := db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		var written bool // since the last epoch began; else the one before it counts
		err := tx.QueryRow(ctx, `SELECT EXISTS (SELECT 1 FROM (`+streamsNow+`) n
			LEFT JOIN inherited i ON i.person = n.person AND i.stream = n.stream WHERE n.seq > coalesce(i.seq, 0))`).Scan(&written)
		if err != nil {
			return err
		}
		if written {
			for _, text := range []string{
				`DELETE FROM inherited`,
				`INSERT INTO inherited (person, stream, seq) ` + streamsNow,
				`INSERT INTO setting (name, value) SELECT '` + settingBefore + `', value FROM setting WHERE name = '` + settingEpoch + `'
					ON CONFLICT (name) DO UPDATE SET value = excluded.value`,
			} {
				if _, err := tx.Exec(ctx, text); err != nil {
					return err
				}
			}
		}
		_, err = tx.Exec(ctx, `UPDATE setting SET value = $1 WHERE name = $2`, name, settingEpoch)
		return err
	})
	if err != nil {
		return "", fmt.Errorf("begin a new epoch: %w", err)
	}
	return name, nil
}

// PreviousEpoch implements room.Log.
func (l *Log) PreviousEpoch(ctx context.Context, person, stream string) (protocol.Position, error) {
	at := protocol.Position{Stream: stream}
	err := l.db.read.QueryRow(ctx, `SELECT coalesce((SELECT value FROM setting WHERE name = $1), ''),
		coalesce((SELECT seq FROM inherited WHERE person = $2 AND stream = $3), 0)`, settingBefore, person, stream).Scan(&at.Epoch, &at.Seq)
	if err != nil {
		return at, fmt.Errorf("read the epoch before: %w", l.db.explain(err))
	}
	return at, nil
}

// RoomID returns the room's random name, which it has from its creation on
// and keeps: a UUID.
func (db *DB) RoomID(ctx context.Context) (string, error) { return db.must(ctx, settingRoom) }

// Setting returns a small setting of the room; ok says whether it was ever
// set.
func (db *DB) Setting(ctx context.Context, name string) (value string, ok bool, err error) {
	err = db.read.QueryRow(ctx, `SELECT value FROM setting WHERE name = $1`, name).Scan(&value)
	if errors.Is(err, pgx.ErrNoRows) {
		return "", false, nil
	}
	if err != nil {
		return "", false, fmt.Errorf("read the setting %s: %w", name, db.explain(err))
	}
	return value, true, nil
}

// SetSetting keeps a setting, durably. The room's id and the epoch are not
// set this way.
func (db *DB) SetSetting(ctx context.Context, name, value string) error {
	if name == settingRoom || name == settingEpoch {
		return fmt.Errorf("the setting %s is not to be changed", name)
	}
	err := db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		_, err := tx.Exec(ctx, `INSERT INTO setting (name, value) VALUES ($1, $2)
			ON CONFLICT (name) DO UPDATE SET value = excluded.value`, name, value)
		return err
	})
	if err != nil {
		return fmt.Errorf("keep the setting %s: %w", name, err)
	}
	return nil
}

// must returns a setting that is always there.
func (db *DB) must(ctx context.Context, name string) (string, error) {
	value, ok, err := db.Setting(ctx, name)
	if err == nil && !ok {
		err = fmt.Errorf("the database has no %s: restore a backup", name)
	}
	return value, err
}
