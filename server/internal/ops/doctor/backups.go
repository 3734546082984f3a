package doctor

import (
	"context"
	"errors"
	"io/fs"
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
	case s.usesPostgres && !s.serverRunning:
		return unknownFinding(id, "others")
	case s.usesPostgres && s.lastBackup.IsZero():
		return warningFinding(id, "postgres_none")
	case s.usesPostgres && s.problem != backup.OK:
		return warningFinding(id, "postgres_late", s.lastBackup)
	case s.usesPostgres:
		return okFinding(id, "postgres", s.lastBackup)
	case s.folder == "":
		return warningFinding(id, "off")
	case s.accessDenied:
		return unknownFinding(id, "hidden")
	case s.problem == backup.ProblemStalled:
		return failedFinding(id, messageKeyCheckStuck)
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

// readBackupState gets the backup status from the running scheduler. If no scheduler is available, it verifies the
// newest backup on disk.
func (c Config) readBackupState(ctx context.Context) (s backupState) {
	s.folder = c.BackupDir
	s.usesPostgres = c.usesPostgres()
	if s.usesPostgres && c.Live != nil && c.Live.LastPostgresBackup != nil {
		last, err := c.Live.LastPostgresBackup(ctx)
		s.lastBackup = last
		s.serverRunning = err == nil
		if backup.IsOverdue(last, c.Now()) {
			s.problem = backup.ProblemLate
		}
	}

	if s.folder == "" || s.usesPostgres {
		return s
	}

	s.onSeparateDisk = !backup.AreOnSameDisk(c.DataDir, s.folder)
	if c.Live != nil && c.Live.BackupStatus != nil {
		s.lastBackup, s.problem = c.Live.BackupStatus()
		s.serverRunning = true
		return s
	}

	var err error
	s.lastBackup, err = backup.LatestBackupTime(ctx, c.DataDir, s.folder)
	switch {
	case errors.Is(err, fs.ErrPermission):
		s.accessDenied = true
	case err != nil:
		s.problem = backup.ProblemFailed
	case !s.lastBackup.IsZero() && backup.IsOverdue(s.lastBackup, c.Now()):
		s.problem = backup.ProblemLate
	}

	return s
}

// checkRecoverySheet returns a warning if the recovery key for the backups is still stored on the server.
func checkRecoverySheet(unconfirmed bool) Finding {
	if !unconfirmed {
		return Finding{}
	}
	return warningFinding("recovery_sheet", "unconfirmed")
}
