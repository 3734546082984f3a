package agenda

import (
	"cmp"
	"slices"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// MaintenanceAlerts lists problems that the room's secretary must handle. The zero value means that there are none.
type MaintenanceAlerts struct {
	BackupMessageKey    string    // translation key of the backup problem, or ""
	LastBackup          time.Time // zero if there is none
	DamagedDocuments    int       // number of documents that must be uploaded again
	DamagedTitles       []string  // titles of the damaged documents, if known on this device
	BallotsLost         bool      // an interrupted secret vote must be repeated
	LogMismatch         bool      // stored data differs from the room's log
	CertificateDeadline time.Time // when browsers will reject the room; zero if no action is needed
	RecoverySheet       bool      // nobody has confirmed that the recovery sheet is stored
	PINGuessing         bool      // PINs are being guessed
	PINGuessingTargets  []string  // names of the people whose PINs are guessed most, if any
	AuditAlert          bool      // the audit log has an alert that this auditor has not read
	LostTitles          []string  // titles of items lost in a server restore
	Clock               ClockAlert
	HeldFiles           protocol.HeldFiles // withheld after a restore
}

// ClockAlert is a problem of the room's clock. The zero value means that there is none.
type ClockAlert struct {
	Problem protocol.ClockProblem
	// Offset is the room's time minus the device's, in whole minutes.
	Offset time.Duration
}

// ClockAlert returns the problem of the room's clock, and whether the user may confirm or correct the time.
func (svc *Service) ClockAlert() (alert ClockAlert, mayAnswer bool) {
	v := svc.device.SessionView()
	return clockAlert(v), v.Me.Admin
}

// HeldMail returns the e-mails that wait for an administrator after a restore. It is zero if there are none, or no connection.
func (svc *Service) HeldMail() protocol.HeldMail {
	if v := svc.device.SessionView(); v.List.Maintenance != nil && v.ConnState == session.ConnLive {
		return v.List.Maintenance.HeldMail
	}
	return protocol.HeldMail{}
}

// clockAlert reports nothing without a connection, because this device's own report usually ends a doubt.
func clockAlert(v session.View) ClockAlert {
	if v.List.Maintenance == nil || v.List.Maintenance.Clock == "" || v.ConnState != session.ConnLive {
		return ClockAlert{}
	}
	return ClockAlert{v.List.Maintenance.Clock, v.ClockOffset.Round(time.Minute)}
}

var backupMessageKeys = map[string]string{
	"late":    "maintenance.backup_late",
	"missing": "maintenance.backup_missing",
	"full":    "maintenance.backup_full",
	"denied":  "maintenance.backup_denied",
}

// BackupMessageKey returns the translation key for a problem of the backups, such as "full".
func BackupMessageKey(problem string) string {
	return cmp.Or(backupMessageKeys[problem], "maintenance.backup_failed")
}

// NeedsAdministrator reports whether there is an alert that an administrator must act on.
func (a MaintenanceAlerts) NeedsAdministrator() bool {
	return a.BackupMessageKey != "" ||
		a.DamagedDocuments > 0 ||
		a.BallotsLost ||
		!a.CertificateDeadline.IsZero() ||
		a.RecoverySheet ||
		a.PINGuessing ||
		a.LogMismatch ||
		a.Clock.Problem != ""
}

func maintenanceAlerts(v session.View) (out MaintenanceAlerts) {
	out.LostTitles = v.RestoreReport.MissingTitles
	out.Clock = clockAlert(v)

	u := v.List.Maintenance
	if u == nil {
		return out
	}

	out.PINGuessing = u.Guessing
	out.AuditAlert = u.AuditAlert
	out.RecoverySheet = u.RecoverySheet
	out.LogMismatch = u.LogMismatch
	out.HeldFiles = u.HeldFiles

	for _, id := range u.Guessed {
		if p, ok := v.Roster.People[meeting.PersonID(id)]; ok {
			out.PINGuessingTargets = append(out.PINGuessingTargets, p.Name)
		}
	}

	if u.Backup != "" {
		out.BackupMessageKey = BackupMessageKey(u.Backup)
	}

	out.LastBackup = u.LastBackup
	out.DamagedDocuments = len(u.Damaged)
	out.BallotsLost = u.Ballots
	out.CertificateDeadline = u.Certificate

	for _, m := range v.Meetings {
		for _, c := range m.Contents {
			for _, d := range c.Documents {
				if slices.ContainsFunc(d.Versions, func(x meeting.Version) bool { return slices.Contains(u.Damaged, x.Hash) }) &&
					!slices.Contains(out.DamagedTitles, d.Title) {
					out.DamagedTitles = append(out.DamagedTitles, d.Title)
				}
			}
		}
	}

	slices.Sort(out.DamagedTitles)
	return out
}
