package sqlcommon

import (
	"context"
	"crypto/rand"
	"fmt"

	"github.com/google/uuid"
)

// SettingRoomID is the name of the setting that holds the room's ID.
const SettingRoomID = "room_id"

// SettingSearchIndexVersion is the name of the setting that holds the text.FormsVersion of the search index.
const SettingSearchIndexVersion = "search_index_version"

// SearchIndexVersionSQL selects the value of that setting. Release 0.1.0 built version 1, and has no such setting.
const SearchIndexVersionSQL = `SELECT coalesce((SELECT value FROM setting WHERE name = '` + SettingSearchIndexVersion + `'), '1')`

// Names of the other built-in settings.
const (
	settingEpoch               = "epoch"
	settingPreviousEpoch       = "previous_epoch"
	settingLastPrunedAuditHash = "last_pruned_audit_hash" // hash of the last pruned audit row, where the chain now starts
)

const (
	getSettingSQL = `SELECT value FROM setting WHERE name = $1`
	// PutSettingSQL creates or replaces the setting $1 with the value $2.
	PutSettingSQL = `INSERT INTO setting (name, value) VALUES ($1, $2) ON CONFLICT (name) DO UPDATE SET value = excluded.value`
)

// InitSettings gives a new database its room ID and first epoch (the ID of its event history). It does not change an
// existing database.
func InitSettings(tx Tx) error {
	roomID, err := uuid.NewRandom()
	if err != nil {
		return err
	}
	_, err = tx.Exec(`INSERT INTO setting (name, value) VALUES ($1, $2), ($3, $4) ON CONFLICT (name) DO NOTHING`,
		settingEpoch, rand.Text(), SettingRoomID, roomID.String())
	return err
}

// RoomID returns the room's permanent ID, a random UUID assigned at creation.
func (s Stores) RoomID(ctx context.Context) (string, error) {
	return s.requiredSetting(ctx, SettingRoomID)
}

// Setting returns a room setting. ok is false if it was never set.
func (s Stores) Setting(ctx context.Context, name string) (value string, ok bool, err error) {
	if ok, err = scanOptional(s.db.Query(ctx, getSettingSQL, name), &value); !ok {
		return "", false, wrapError("read setting "+name, err)
	}
	return value, true, nil
}

// SetSetting durably saves a setting. The room ID and the epoch cannot be set.
func (s Stores) SetSetting(ctx context.Context, name, value string) error {
	if name == SettingRoomID || name == settingEpoch {
		return fmt.Errorf("setting %s is read-only", name)
	}
	return wrapError("save setting "+name, s.db.Update(ctx, func(tx Tx) error {
		_, err := tx.Exec(PutSettingSQL, name, value)
		return err
	}))
}

// requiredSetting returns a built-in setting, or an error if it is missing.
func (s Stores) requiredSetting(ctx context.Context, name string) (string, error) {
	value, ok, err := s.Setting(ctx, name)
	if err == nil && !ok {
		err = fmt.Errorf("%w: missing setting %s", s.db.DamagedError(), name)
	}
	return value, err
}
