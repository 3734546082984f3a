package doctor

import (
	"context"
	"errors"
	"io/fs"
	"path/filepath"
	"slices"
	"time"

	"phonghop/server/internal/ops/backup"
)

// backupState is the input of the backup check.
type backupState struct {
	folder         string // empty if scheduled backups are off
	lastBackup     time.Time
	problem        backup.Problem
	onSeparateDisk bool // on another disk than the data
	accessDenied   bool // this user may not read the folders
	serverRunning  bool // the server runs, so the first backup is imminent
	usesPostgres   bool // backups are left to PostgreSQL's tools
}

func checkBackups(s backupState) Finding {
	const id = "backup"
	switch {
	case s.usesPostgres:
		return unknownFinding(id, "others")
	case s.folder == "":
		return warningFinding(id, "off")
	case s.accessDenied:
		return unknownFinding(id, "hidden")
	case s.problem == backup.Stalled:
		return failedFinding(id, keyStuck)
	case s.problem != backup.OK:
		return failedFinding(id, string(s.problem), s.folder, s.lastBackup)
	case s.lastBackup.IsZero() && s.serverRunning:
		return okFinding(id, "soon", s.folder)
	case s.lastBackup.IsZero():
		return warningFinding(id, "none", s.folder)
	case !s.onSeparateDisk:
		return warningFinding(id, "same_disk", s.lastBackup, s.folder)
	}
	return okFinding(id, "apart", s.lastBackup, s.folder)
}

// readBackupState asks the running scheduler, or else verifies the newest backup itself.
func (c Config) readBackupState(ctx context.Context) (s backupState) {
	s.folder, s.usesPostgres = c.BackupDir, c.usesPostgres()
	if s.folder == "" || s.usesPostgres {
		return s
	}
	s.onSeparateDisk = !backup.SameDisk(c.DataDir, s.folder)
	if c.Live != nil && c.Live.BackupStatus != nil {
		s.lastBackup, s.problem = c.Live.BackupStatus()
		s.serverRunning = true
		return s
	}
	var err error
	s.lastBackup, err = backup.LatestTime(ctx, c.DataDir, s.folder)
	switch {
	case errors.Is(err, fs.ErrPermission):
		s.accessDenied = true
	case err != nil:
		s.problem = backup.Failed
	case !s.lastBackup.IsZero() && backup.Overdue(s.lastBackup, c.Now()):
		s.problem = backup.Late
	}
	return s
}

// checkRecoverySheet warns while the server still holds the key to its backups.
func checkRecoverySheet(unconfirmed bool) Finding {
	if !unconfirmed {
		return Finding{}
	}
	return warningFinding("recovery_sheet", "unconfirmed")
}

// checkUnencryptedBackups warns of the unencrypted backups that earlier versions wrote.
func checkUnencryptedBackups(paths []string) Finding {
	if len(paths) == 0 {
		return Finding{}
	}
	return warningFinding("plain_backups", "found", len(paths), paths[:min(len(paths), 5)])
}

// packagedData is the data folder of the Linux packages, which back it up to
// upgradeBackups before an upgrade.
const packagedData, upgradeBackups = "/var/lib/phonghop", "/var/backups"

// backupFolders lists the folders in which earlier versions may have left backups.
func (c Config) backupFolders() []string {
	folders := []string{c.BackupDir, filepath.Join(c.DataDir, "backups")}
	if c.DataDir == packagedData {
		folders = append(folders, upgradeBackups)
	}
	return slices.Compact(folders)
}
