package app

import (
	"errors"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"phonghop/server/internal/ops/backup"
	"phonghop/server/internal/ops/backup/sheet"
	"phonghop/server/internal/store/sqlite"
	"phonghop/shared/protocol"
)

// damagedBallotDBAlertDuration is how long the alert about a damaged ballot database is shown. The alert says that a
// secret vote may have to be repeated.
const damagedBallotDBAlertDuration = 24 * time.Hour

// maintenanceAlerts returns the warnings for the room's secretaries, or nil if there are none.
func (f *DataDir) maintenanceAlerts(backups *backup.Scheduler) *protocol.MaintenanceAlerts {
	out := protocol.MaintenanceAlerts{
		Damaged: f.Documents.DamagedHashes(),
		Ballots: f.DamagedBallotDBPath != "" && time.Since(f.openedAt) < damagedBallotDBAlertDuration,
	}
	if backups != nil {
		if last, problem := backups.Status(); problem != backup.OK {
			out.Backup = string(problem)
			out.LastBackup = last
		}
	}

	out.RecoverySheet = backup.IsKeyUnconfirmed(f.Path)
	out.LogMismatch = f.logChecker.hasMismatch.Load()
	if out.Backup == "" && !out.RecoverySheet && !out.LogMismatch && len(out.Damaged) == 0 && !out.Ballots {
		return nil
	}

	return &out
}

// setUpMaintenance registers the metrics of the data directory and connects the backup scheduler to the room.
func (f *DataDir) setUpMaintenance(reg prometheus.Registerer, backups *backup.Scheduler) {
	gauge := func(name, help string, value func() float64) {
		reg.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: name, Help: help}, value))
	}
	gauge("phonghop_documents_damaged", "Number of damaged or missing documents. The log names them; upload the same files again.",
		func() float64 { return float64(len(f.Documents.DamagedHashes())) })

	if backups == nil {
		return
	}

	backups.RoomID = f.RoomID
	backups.Activity = f.activity
	backups.Now = f.Clock.Now
	f.Erasure.ListBackups = backups.ListContents
	backups.OnChange = f.Registry.Roster().NotifyMeetingListChanged
	backups.OnDamaged = f.Documents.Reverify
	gauge("phonghop_backup_last_timestamp_seconds", "Unix time of the last successful backup, or 0 if there is none.", func() float64 {
		last, _ := backups.Status()
		return float64(max(0, last.Unix()))
	})

	gauge(
		"phonghop_backup_trouble",
		"1 if the last successful backup is older than a day, or if backups fail. See the log for the cause.",
		func() float64 {
			if _, problem := backups.Status(); problem != backup.OK {
				return 1
			}
			return 0
		},
	)
}

func (f *DataDir) activity() backup.Activity {
	a := backup.Activity{InSitting: f.Registry.Catalog().HasActiveSitting(), UrgentChanges: f.Registry.Signals().UrgentChangeCount()}
	if db, ok := f.db.(*sqlite.DB); ok { // PostgreSQL has no scheduled backups
		a.Changes = db.CommitCount()
	}
	return a
}

// recoverySheetProvider implements api.RecoveryKeyStore.
type recoverySheetProvider struct{ dataDir *DataDir }

func (r recoverySheetProvider) Sheet() (*sheet.Sheet, error) {
	key, err := backup.LoadUnconfirmedKey(r.dataDir.Path)
	if errors.Is(err, backup.ErrKeyNotOnServer) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	return key.Sheet(r.dataDir.Registry.Roster().State().Name, r.dataDir.Path), nil
}

func (r recoverySheetProvider) Confirm(code string) (bool, error) {
	err := backup.ConfirmKeyStored(r.dataDir.Path, code)
	if errors.Is(err, backup.ErrWrongConfirmationCode) || errors.Is(err, backup.ErrKeyNotOnServer) {
		return false, nil
	}
	return err == nil, err
}
