package backup

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/blob"
)

// Problem is the reason why backups are not being made. The values are part of the
// protocol (upkeep.backup).
type Problem string

// The problems that a Scheduler reports.
const (
	OK                   Problem = ""
	ProblemLate          Problem = "late"    // the newest verified backup is more than a day old
	ProblemFolderMissing Problem = "missing" // the backup folder or its disk is absent
	ProblemDiskFull      Problem = "full"    // the backup disk or the data disk is full
	ProblemAccessDenied  Problem = "denied"  // the server may not write to the backup folder
	ProblemStalled       Problem = "stalled" // a disk or share does not respond
	ProblemFailed        Problem = "failed"  // any other error; see the log
)

// adviceByProblem is the advice that the log gives for each problem.
var adviceByProblem = map[Problem]string{
	ProblemLate:          "leave the server running, and check the disk or share",
	ProblemFolderMissing: "reconnect the disk or share, or create the folder; the server retries every 5 minutes",
	ProblemDiskFull:      "free some space on the backup disk and on the data disk; the server retries every 5 minutes",
	ProblemAccessDenied:  "give the server's user write access; under systemd use a folder below /mnt or /media, or ReadWritePaths=",
	ProblemStalled:       "check the disk or share, and mount it again if it hangs",
	ProblemFailed:        "check the disk; the server retries every 5 minutes",
}

func classifyProblem(err error) Problem {
	switch {
	case err == nil:
		return OK
	case errors.Is(err, errNoFolder):
		return ProblemFolderMissing
	case errors.Is(err, blob.ErrNoSpace), errors.Is(err, engine.ErrStorageFull), blob.IsDiskFull(err):
		return ProblemDiskFull
	case errors.Is(err, fs.ErrPermission), isReadOnlyFS(err):
		return ProblemAccessDenied
	}

	return ProblemFailed
}

// maxBackupAge is the age at which the last backup is overdue: one day, plus an hour for the next backup to finish.
const maxBackupAge = 25 * time.Hour

// IsOverdue reports whether a backup made at last is too old. A time that lies far in the future is overdue too,
// because its real age is unknown.
func IsOverdue(last, now time.Time) bool { return now.Sub(last).Abs() > maxBackupAge }

// LatestBackupTime returns the time of the newest intact backup that the Scheduler of a data folder wrote to folder,
// or the zero time. It changes nothing.
func LatestBackupTime(ctx context.Context, data, folder string) (time.Time, error) {
	key, err := loadKey(data)
	if errors.Is(err, fs.ErrNotExist) {
		return time.Time{}, nil
	} else if err != nil {
		return time.Time{}, err
	}

	s := &backupSeries{dataDir: data, folder: folder, key: key, state: loadScheduleState(data), onProgress: func() {}}
	if _, err := s.scanManifests(); err != nil {
		return time.Time{}, err
	}

	own := s.backups[:0]
	for _, h := range s.backups {
		if s.state.wasWrittenByThisServer(h) {
			own = append(own, h)
		}
	}

	s.backups = own
	if i := s.indexOfNewestIntactBackup(ctx); i >= 0 {
		return s.backups[i].Created, nil
	}

	return time.Time{}, ctx.Err()
}

// AreOnSameDisk reports whether two folders are on the same file system.
func AreOnSameDisk(a, b string) bool {
	diskA, okA := deviceOf(a)
	diskB, okB := deviceOf(b)
	if !okA || !okB {
		return filepath.VolumeName(a) == filepath.VolumeName(b)
	}
	return diskA == diskB
}

var errNoFolder = errors.New("the backup folder is missing")

// separateDiskMarkerFile is the name of a file in the data folder. The file records that the backup folder was once on
// a separate disk. With this record, the server does not mistake the empty mount point for the backup disk when that
// disk is not mounted.
const separateDiskMarkerFile = "backups-on-another-disk"

// prepareFolder creates the backup folder. It does not create parent directories, because a missing parent may be the
// mount point of an absent disk.
func (s *Scheduler) prepareFolder() error {
	if info, err := os.Stat(s.BackupDir); err == nil && !info.IsDir() {
		return fmt.Errorf("%w: %s is a file", errNoFolder, s.BackupDir)
	}

	marker := filepath.Join(s.DataDir, separateDiskMarkerFile)
	markedFolder, _ := os.ReadFile(marker) //nolint:gosec // in the data folder; usually absent

	separate := s.isOnSeparateDisk()
	if string(markedFolder) == s.BackupDir && !separate {
		return fmt.Errorf("%w: the disk of %s is not mounted. To use the data disk instead, remove %s", errNoFolder, s.BackupDir, marker)
	}

	if err := os.Mkdir(s.BackupDir, 0o700); errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%w: %w", errNoFolder, err)
	} else if err != nil && !errors.Is(err, fs.ErrExist) {
		return fmt.Errorf("create the backup folder: %w", err)
	}

	if separate && string(markedFolder) != s.BackupDir {
		return writeAtomic(marker, writeBytes([]byte(s.BackupDir)))
	}

	return nil
}

// isOnSeparateDisk reports whether the backup folder is certainly neither on the data disk nor on the system disk.
func (s *Scheduler) isOnSeparateDisk() bool {
	disk := s.deviceOf
	if disk == nil {
		disk = deviceOf
	}

	folder := s.BackupDir
	if _, err := os.Stat(folder); err != nil {
		folder = filepath.Dir(folder)
	}

	backups, ok1 := disk(folder)
	data, ok2 := disk(s.DataDir)
	system, ok3 := disk(filepath.VolumeName(s.DataDir) + string(filepath.Separator))
	return ok1 && ok2 && ok3 && backups != data && backups != system
}
