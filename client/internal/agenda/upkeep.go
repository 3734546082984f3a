package agenda

import (
	"slices"
	"time"

	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
)

// Upkeep is what the room's secretary is to see to. Its zero value is that all
// is well.
type Upkeep struct {
	BackupKey   string    // what is the matter with the backups; "" : nothing
	LastBackup  time.Time // zero: there is none
	Damaged     int       // documents to be uploaded again
	Names       []string  // of those, as far as this device knows them
	Ballots     bool      // a secret vote that was under way is to be repeated
	Certificate time.Time // when browsers will not open the room any more; zero: nothing is to be done
	Recovery    string    // URL of the recovery sheet that is to be stored; "": nothing is to be done
	Guessing    bool      // PINs are being guessed
	Guessed     []string  // names of the targets, if any stand out
	Lacks       []string  // titles of what a restored server does not have any more
}

var backupKeys = map[string]string{
	"late": "upkeep.backup_late", "missing": "upkeep.backup_missing", "full": "upkeep.backup_full", "denied": "upkeep.backup_denied",
}

func upkeepOf(v session.View) (out Upkeep) {
	out.Lacks, out.Recovery = v.Restored.Lacks, v.RecoveryPage
	u := v.Upkeep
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
		if out.BackupKey == "" { // also of a newer server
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
