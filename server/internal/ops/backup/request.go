package backup

import (
	"context"
	"path"
	"path/filepath"
	"slices"

	"phonghop/shared/protocol"
)

// RequestBackup makes Run start a backup within a few seconds, also while it waits to retry. Requests that arrive before
// that backup starts share it. It is safe for concurrent use.
func (s *Scheduler) RequestBackup() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.requestCount++
}

// State returns the status and the backups as of the latest attempt or check. It never waits for a disk, and is safe for
// concurrent use.
func (s *Scheduler) State() protocol.Backups {
	last, problem := s.Status()
	within, err := filepath.Rel(s.DataDir, s.BackupDir)
	if err != nil || !filepath.IsLocal(within) {
		within = ""
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	return protocol.Backups{
		Folder:     s.BackupDir,
		WithinData: within,
		SameDisk:   s.isOnDataDisk,
		Running:    s.servedRequestCount < s.requestCount,
		Last:       last,
		Problem:    string(problem),
		Backups:    slices.Clone(s.listed),
	}
}

// serveRequests makes one backup for all requests so far, and reports whether there were any.
func (s *Scheduler) serveRequests(ctx context.Context) bool {
	s.mu.Lock()
	count := s.requestCount
	served := s.servedRequestCount
	s.mu.Unlock()

	if count == served {
		return false
	}

	s.backupDue = true // a failed attempt is repeated
	s.runAndRecordResult(ctx, func(ctx context.Context) error { return s.backUp(ctx, false) })
	s.mu.Lock()
	defer s.mu.Unlock()

	s.servedRequestCount = count
	return true
}

// publishList stores what State returns about the backup folder.
func (s *Scheduler) publishList() {
	var listed []protocol.Backup
	for _, h := range s.series.backups {
		listed = append(listed, protocol.Backup{Name: path.Join(h.Series, h.Name+manifestSuffix), Created: h.Created})
	}

	isOnDataDisk := len(listed) > 0 && AreOnSameDisk(s.DataDir, s.BackupDir)
	s.mu.Lock()
	defer s.mu.Unlock()

	s.listed = listed
	s.isOnDataDisk = isOnDataDisk
}
