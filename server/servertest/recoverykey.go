package servertest

import (
	"errors"

	"phonghop/server/internal/ops/backup"
	"phonghop/server/internal/ops/backup/sheet"
	"phonghop/shared/protocol"
)

// AddRecoveryKey gives the room a key for backups whose sheet nobody has stored yet, as on a new server. It returns the code on
// the sheet that confirms the storing.
func (r *Room) AddRecoveryKey() (code string) {
	r.t.Helper()
	if _, err := backup.EnsureKey(r.dir); err != nil {
		r.t.Fatal(err)
	}
	r.services.Registry.Roster().NotifyMeetingListChanged()

	pending, err := recoveryKeyStore{r.dir}.Sheet()
	if err != nil {
		r.t.Fatal(err)
	}
	return pending.Key[len(pending.Key)-sheet.ConfirmationCodeLength:]
}

// HasUnstoredRecoveryKey reports whether the key of AddRecoveryKey still waits for the confirmation.
func (r *Room) HasUnstoredRecoveryKey() bool { return backup.IsKeyUnconfirmed(r.dir) }

// recoveryKeyStore implements api.RecoveryKeyStore.
type recoveryKeyStore struct{ dataDir string }

func (s recoveryKeyStore) Sheet() (*sheet.Sheet, error) {
	key, err := backup.LoadUnconfirmedKey(s.dataDir)
	if errors.Is(err, backup.ErrKeyNotOnServer) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	return key.Sheet("Phòng họp số 1", s.dataDir), nil
}

func (s recoveryKeyStore) Confirm(code string) (bool, error) {
	err := backup.ConfirmKeyStored(s.dataDir, code)
	if errors.Is(err, backup.ErrWrongConfirmationCode) {
		return false, nil
	}
	return err == nil, err
}

func (r *Room) recoveryKeyAlert() *protocol.MaintenanceAlerts {
	if !r.HasUnstoredRecoveryKey() {
		return nil
	}
	return &protocol.MaintenanceAlerts{RecoverySheet: true}
}
