package serve

import (
	"errors"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"phonghop/server/internal/backup"
	"phonghop/server/internal/backup/sheet"
	"phonghop/shared/protocol"
)

// ballotsToldFor is how long the secretaries are told that a secret vote may
// have to be repeated.
const ballotsToldFor = 24 * time.Hour

// upkeep returns the warnings for the room's secretaries, or nil if there are none.
func (f *Folder) upkeep(backups *backup.Scheduler, now time.Time) *protocol.MaintenanceAlerts {
	out := protocol.MaintenanceAlerts{Damaged: f.Documents.Damaged(), Ballots: f.BoxesAside != "" && now.Sub(f.opened) < ballotsToldFor}
	if backups != nil {
		if last, problem := backups.Status(); problem != backup.OK {
			out.Backup, out.LastBackup = string(problem), last
		}
	}
	out.RecoverySheet = backup.Unconfirmed(f.Path)
	if out.Backup == "" && !out.RecoverySheet && len(out.Damaged) == 0 && !out.Ballots {
		return nil
	}
	return &out
}

// care registers the folder's metrics and connects the backup schedule to the room.
func (f *Folder) care(reg prometheus.Registerer, backups *backup.Scheduler) {
	gauge := func(name, help string, value func() float64) {
		reg.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: name, Help: help}, value))
	}
	gauge("phonghop_documents_damaged", "Documents found damaged or missing on the disk: the log names them; upload the same files again.",
		func() float64 { return float64(len(f.Documents.Damaged())) })
	if backups == nil {
		return
	}
	backups.Room, backups.Sittings = f.RoomID, f.Hall.Sittings
	backups.Changed, backups.Damaged = f.Hall.ListChanged, f.Documents.Reverify
	gauge("phonghop_backup_last_timestamp_seconds", "When the last good backup was made; 0 where none is known.", func() float64 {
		last, _ := backups.Status()
		return float64(max(0, last.Unix()))
	})
	gauge("phonghop_backup_trouble", "1 while the last good backup is older than a day, or none can be made: the log says why and what to do.", func() float64 {
		if _, problem := backups.Status(); problem != backup.OK {
			return 1
		}
		return 0
	})
}

// recovery implements web.Recovery.
type recovery struct{ folder *Folder }

func (r recovery) Sheet() (*sheet.Sheet, error) {
	key, err := backup.PendingKey(r.folder.Path)
	if errors.Is(err, backup.ErrConfirmed) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	return key.Sheet(r.folder.Hall.Lobby().State().Name), nil
}

func (r recovery) Confirm(code string) (bool, error) {
	err := backup.Confirm(r.folder.Path, code)
	if errors.Is(err, backup.ErrWrongCode) || errors.Is(err, backup.ErrConfirmed) {
		return false, nil
	}
	return err == nil, err
}
