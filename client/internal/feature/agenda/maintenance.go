package agenda

import (
	"slices"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
)

// MaintenanceAlerts lists problems that the room's secretary must handle. The zero value means that there are none.
type MaintenanceAlerts struct {
	BackupKey   string    // translation key of the backup problem, or ""
	LastBackup  time.Time // zero if there is none
	Damaged     int       // number of documents that must be uploaded again
	Names       []string  // their titles, if known on this device
	Ballots     bool      // an interrupted secret vote must be repeated
	Certificate time.Time // when browsers will reject the room; zero if no action is needed
	Recovery    string    // URL of the recovery sheet that is to be stored; "": nothing is to be done
	Guessing    bool      // PINs are being guessed
	Guessed     []string  // names of the targets, if any stand out
	Lacks       []string  // titles of items lost in a server restore
}

var backupKeys = map[string]string{
	"late": "upkeep.backup_late", "missing": "upkeep.backup_missing", "full": "upkeep.backup_full", "denied": "upkeep.backup_denied",
}

func maintenanceAlerts(v session.View) (out MaintenanceAlerts) {
	out.Lacks, out.Recovery = v.RestoreReport.Missing, v.RecoveryPage
	u := v.Maintenance
	if u == nil {
		return out
	}
	out.Guessing = u.Guessing
	for _, id := range u.Guessed {
		if p, ok := v.Roster.People[meeting.PersonID(id)]; ok {
			out.Guessed = append(out.Guessed, p.Name)
		}
	}
	if u.Backup != "" {
		out.BackupKey = backupKeys[u.Backup]
		if out.BackupKey == "" { // includes codes from a newer server
			out.BackupKey = "upkeep.backup_failed"
		}
	}
	out.LastBackup, out.Damaged, out.Ballots, out.Certificate = u.LastBackup, len(u.Damaged), u.Ballots, u.Certificate
	for _, m := range v.Meetings {
		for _, c := range m.Contents {
			for _, d := range c.Documents {
				if slices.ContainsFunc(d.Versions, func(x meeting.Version) bool { return slices.Contains(u.Damaged, x.Hash) }) && !slices.Contains(out.Names, d.Title) {
					out.Names = append(out.Names, d.Title)
				}
			}
		}
	}
	slices.Sort(out.Names)
	return out
}
