package backup

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"time"

	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

const (
	pollInterval = 2 * time.Second
	// changeDelay is how long a change waits for its backup. It leaves a minute to finish within five minutes of the change.
	changeDelay = 4 * time.Minute
	// dailyBackupInterval is less than a day, so that a machine that runs only in office hours makes a backup every
	// day.
	dailyBackupInterval    = 23 * time.Hour
	integrityCheckInterval = time.Hour // between checks that the newest backup is still intact
	retryInterval          = 5 * time.Minute
	// startDelay postpones the first backup, so that devices can reconnect before the backup loads the disk. There is
	// no delay if the server has stopped maxRunsWithoutCheck times in a row before its first backup check.
	startDelay            = time.Minute
	maxRunsWithoutCheck   = 2
	stallTimeout          = 10 * time.Minute // without any file being finished
	lateBackupGracePeriod = 30 * time.Minute // after a start or a clock jump, before Late is reported

	// If the disk is full, up to maxBackupsDeletedOnFullDisk old backups are deleted to free space. This deletion is
	// not repeated until a backup has succeeded. The newest minBackupsKeptOnFullDisk backups are never deleted.
	maxBackupsDeletedOnFullDisk = 2
	minBackupsKeptOnFullDisk    = 3
)

// Activity describes the work in a room. Its counters start at 0 when the room is opened.
type Activity struct {
	InSitting bool   // postpones the daily backup
	Changes   uint64 // the number of commits to the database
	// UrgentChanges counts the changes that are backed up at once. Each is counted after its commit.
	UrgentChanges uint64
}

// Scheduler backs up a data folder four minutes after a change, at once after an urgent change, after each start, at
// shutdown, and once a day. It writes into its own directory below BackupDir, so several rooms can share BackupDir.
//
// Set the fields before Run. Status is safe for concurrent use.
type Scheduler struct {
	DataDir, BackupDir string
	RoomID             string // the room's ID, used in the directory name
	Log                *slog.Logger
	// Activity must not block. It is required.
	Activity func() Activity
	// Now dates the backups. If it is nil, the system clock does.
	Now func() time.Time
	// OnChange is called when the Problem or the result of IsKeyUnconfirmed changes. It may be nil.
	OnChange func()
	// OnDamaged is called for each document found corrupt in the data folder. It may be nil.
	OnDamaged func(hash string)

	// Tests replace these functions.
	deviceOf    func(path string) (uint64, bool)
	beforeWrite func() error

	// Only the worker goroutine uses these fields. The times use the monotonic clock.
	series               backupSeries
	seen                 Activity // as of the last poll
	backupDue            bool     // a backup is needed now
	hasEvictedBackups    bool     // see maxBackupsDeletedOnFullDisk
	nextAttemptAt        time.Time
	nextIntegrityCheckAt time.Time
	changesDueAt         time.Time // zero while every change that was seen is backed up
	rejectedManifests    []string  // invalid manifests that were already logged

	mu              sync.Mutex
	lastBackup      time.Time         // time of the newest verified backup, by the wall clock
	lastErr         error             // error of the last attempt
	lastProgressAt  time.Time         // zero while the worker is idle
	backupLateAfter time.Time         // zero while the backups are not overdue
	listed          []protocol.Backup // see State
	isOnDataDisk    bool
	// requestCount counts the calls of RequestBackup, and servedRequestCount those whose attempt has ended.
	requestCount, servedRequestCount int
}

func (s *Scheduler) now() time.Time {
	if s.Now != nil {
		return s.Now()
	}
	return time.Now().Round(0) // the monotonic clock stops while the machine sleeps
}

// Status returns the time of the newest verified backup, or zero if none is known,
// and the current problem. It never waits for a disk.
func (s *Scheduler) Status() (last time.Time, problem Problem) {
	s.mu.Lock()
	defer s.mu.Unlock()

	switch {
	case !s.lastProgressAt.IsZero() && time.Since(s.lastProgressAt) > stallTimeout:
		return s.lastBackup, ProblemStalled
	case s.lastErr == nil && !s.backupLateAfter.IsZero() && !time.Now().Before(s.backupLateAfter) && IsOverdue(s.lastBackup, s.now()):
		return s.lastBackup, ProblemLate
	}

	return s.lastBackup, classifyProblem(s.lastErr)
}

// Run runs the schedule until ctx is done. It then waits for the current file
// operation, which on a hung share may never return.
func (s *Scheduler) Run(ctx context.Context) {
	var worker sync.WaitGroup
	defer worker.Wait()

	worker.Go(func() {
		s.runAndRecordResult(ctx, s.start)
		runPeriodically(ctx, func() { s.runDueWork(ctx) })
	})

	// Problems are reported from this goroutine, because the worker may hang.
	reported := OK
	unconfirmed := IsKeyUnconfirmed(s.DataDir)
	runPeriodically(ctx, func() {
		problem, err := s.updateOverdueStatus()
		if problem != reported && problem != OK {
			s.Log.Error("backups are not being made; meetings continue",
				"problem", string(problem),
				"folder", s.BackupDir,
				"do", adviceByProblem[problem],
				"err", err,
			)
		}

		if now := IsKeyUnconfirmed(s.DataDir); problem != reported || now != unconfirmed {
			reported = problem
			unconfirmed = now
			if s.OnChange != nil {
				s.OnChange()
			}
		}
	})
}

func runPeriodically(ctx context.Context, do func()) {
	ticker := time.NewTicker(pollInterval)
	defer ticker.Stop()

	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
			do()
		}
	}
}

// updateOverdueStatus returns the current backup problem. An overdue backup is reported as late only after a grace
// period, and this method also starts and ends that period.
func (s *Scheduler) updateOverdueStatus() (Problem, error) {
	s.mu.Lock()
	if !IsOverdue(s.lastBackup, s.now()) {
		s.backupLateAfter = time.Time{}
	} else if s.backupLateAfter.IsZero() {
		s.backupLateAfter = time.Now().Add(lateBackupGracePeriod)
	}

	err := s.lastErr
	s.mu.Unlock()
	_, problem := s.Status()
	return problem, err
}

func (s *Scheduler) recordProgress() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.lastProgressAt = time.Now()
}

func (s *Scheduler) setLastBackupTime(last time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.lastBackup = last
}

// runAndRecordResult calls the function do and records its result. A panic in do is recorded as a failed attempt.
func (s *Scheduler) runAndRecordResult(ctx context.Context, do func(context.Context) error) {
	var err error
	defer func() {
		if v := recover(); v != nil {
			err = fmt.Errorf("panic: %v\n%s", v, debug.Stack())
		}

		if err != nil {
			s.nextAttemptAt = time.Now().Add(retryInterval)
			s.nextIntegrityCheckAt = time.Time{}
		}

		s.mu.Lock()
		defer s.mu.Unlock()

		s.lastProgressAt = time.Time{}
		if ctx.Err() == nil {
			s.lastErr = err
		}
	}()

	s.recordProgress()
	err = do(ctx)
	s.publishList()
}

// start loads the state and finds the newest backup.
func (s *Scheduler) start(ctx context.Context) error {
	saved := loadScheduleState(s.DataDir)
	s.series = backupSeries{dataDir: s.DataDir, folder: s.BackupDir, state: saved, onProgress: s.recordProgress}
	s.backupDue = true // the last run may have ended before its backup, and commands may have changed the folder since
	shortRuns := saved.ServerStartsSinceLastCheck
	saved.ServerStartsSinceLastCheck++

	if shortRuns < maxRunsWithoutCheck {
		s.nextAttemptAt = time.Now().Add(startDelay)
	}
	if err := saved.save(s.DataDir); err != nil {
		return err
	}
	if err := s.verifyNewestBackup(ctx); err != nil {
		return err
	}

	if shortRuns > maxRunsWithoutCheck { // the server never runs long enough for the grace period to end
		s.mu.Lock()
		s.backupLateAfter = time.Now()
		s.mu.Unlock()
	}

	return nil
}

// runDueWork runs the scheduled backup tasks whose time has come.
func (s *Scheduler) runDueWork(ctx context.Context) {
	s.pollActivity()
	now := time.Now()
	if s.serveRequests(ctx) || now.Before(s.nextAttemptAt) {
		return
	}
	if !s.changesDueAt.IsZero() && !now.Before(s.changesDueAt) {
		s.backupDue = true
	}

	switch {
	case s.backupDue:
		s.runAndRecordResult(ctx, func(ctx context.Context) error { return s.backUp(ctx, false) })
	case s.isDailyBackupDue():
		s.runAndRecordResult(ctx, func(ctx context.Context) error { return s.backUp(ctx, true) })
	case !now.Before(s.nextIntegrityCheckAt) || !s.isKeyUnchanged():
		s.runAndRecordResult(ctx, s.checkAndRepair)
	}
}

// isDailyBackupDue reports whether the daily backup should run now. That backup reads every file, so it waits up to a
// day for a meeting in session to end. It is also due if the clock was set back.
func (s *Scheduler) isDailyBackupDue() bool {
	age := s.now().Sub(s.series.state.VerifiedAt)
	if s.seen.InSitting {
		return age.Abs() >= 2*dailyBackupInterval
	}
	return age >= dailyBackupInterval || age < -time.Minute
}

func (s *Scheduler) checkAndRepair(ctx context.Context) error {
	if err := s.verifyNewestBackup(ctx); err != nil {
		return err
	}
	if s.backupDue {
		return s.backUp(ctx, false)
	}
	return s.recordNewestBackupVerified()
}

func (s *Scheduler) isKeyUnchanged() bool {
	key, err := loadKey(s.DataDir)
	return err == nil && key.Recipient == s.series.key.Recipient
}

// pollActivity schedules a backup for the changes since the last call.
func (s *Scheduler) pollActivity() {
	now := s.Activity()
	if now.Changes != s.seen.Changes && s.changesDueAt.IsZero() {
		s.changesDueAt = time.Now().Add(changeDelay)
	}

	if now.UrgentChanges != s.seen.UrgentChanges {
		s.backupDue = true
		s.nextAttemptAt = time.Time{}
	}

	s.seen = now
}

// BackUpPendingChanges makes a last backup, unless the newest one has everything. Call it after Run has returned and the
// room accepts no more changes. On a hung share it may outlast ctx.
func (s *Scheduler) BackUpPendingChanges(ctx context.Context) error {
	s.pollActivity()
	if !s.backupDue && s.changesDueAt.IsZero() {
		return nil
	}
	return s.backUp(ctx, false)
}

// openSeries loads the key and lists the backups. It starts a new series (directory of backups) if the key has changed,
// or if a server with a copy of this data folder has written to the current one.
func (s *Scheduler) openSeries() (err error) {
	if s.series.key, err = currentKey(s.DataDir); err != nil {
		return err
	}
	if err := s.prepareFolder(); err != nil {
		return err
	}

	saved := s.series.state
	if saved.Signer != s.series.key.signerPublicKeyHex() {
		s.series.switchToNewDirectory(s.RoomID)
	}

	rejected, err := s.series.scanManifests()
	if len(rejected) > 0 && !slices.Equal(rejected, s.rejectedManifests) {
		s.Log.Warn("ignoring backup manifests that are damaged or not signed by this room", "folder", s.series.dir(), "files", rejected)
	}

	s.rejectedManifests = rejected
	if slices.ContainsFunc(s.series.backups, func(h manifestHeader) bool { return !saved.wasWrittenByThisServer(h) }) {
		s.Log.Warn("a copy of this data folder also writes to the backup directory; continuing in a new one", "folder", s.series.dir())
		s.series.switchToNewDirectory(s.RoomID)
	}

	if all := s.series.backups; len(all) > 0 && all[0].Name == saved.RunningBackupName { // the server stopped right after the commit
		saved.LastBackupSeq = all[0].Seq
		saved.LastBackupName = all[0].Name
	}

	if len(s.series.backups) == 0 {
		s.setLastBackupTime(time.Time{})
	}

	return err
}

// verifyNewestBackup verifies the newest backup. If that backup is missing or damaged, it schedules a new backup.
func (s *Scheduler) verifyNewestBackup(ctx context.Context) error {
	if err := s.openSeries(); err != nil {
		return err
	}

	i := s.series.indexOfNewestIntactBackup(ctx)
	if i < 0 {
		s.setLastBackupTime(time.Time{})
	} else {
		s.setLastBackupTime(s.series.backups[i].Created)
	}

	if i != 0 || s.series.backups[0].Name != s.series.state.LastBackupName {
		s.backupDue = true
		if s.series.state.LastBackupName != "" && ctx.Err() == nil {
			s.Log.Warn("the newest backup is missing or damaged; a new one will be made", "folder", s.series.dir())
		}
	}

	return ctx.Err()
}

// recordNewestBackupVerified records that the newest backup has just been verified.
func (s *Scheduler) recordNewestBackupVerified() error {
	s.nextIntegrityCheckAt = time.Now().Add(integrityCheckInterval)
	s.series.state.ServerStartsSinceLastCheck = 0
	return s.series.state.save(s.DataDir)
}

func (s *Scheduler) backUp(ctx context.Context, full bool) error {
	if err := s.openSeries(); err != nil {
		return err
	}

	full = full || len(s.series.backups) == 0
	now := s.now()
	r, err := s.write(ctx, now, full)

	evictable := len(s.series.backups) - minBackupsKeptOnFullDisk
	if classifyProblem(err) == ProblemDiskFull && !s.hasEvictedBackups && evictable > 0 {
		s.hasEvictedBackups = true
		oldest := s.series.backups[len(s.series.backups)-min(evictable, maxBackupsDeletedOnFullDisk):]
		s.Log.Warn("the disk is full; deleting the oldest backups", "count", len(oldest))
		if s.series.remove(oldest) == nil && s.series.collectGarbage() == nil {
			r, err = s.write(ctx, now, full)
		}
	}

	if err != nil {
		return err
	}

	s.setLastBackupTime(s.series.backups[0].Created)
	s.backupDue = false
	s.hasEvictedBackups = false
	s.changesDueAt = time.Time{} // the next poll sees the changes made meanwhile

	if full {
		s.series.state.VerifiedAt = now
	}

	s.logReport(r)
	// A failure to delete old backups does not make the new backup invalid.
	if err := s.deleteOldBackups(ctx, full); err != nil {
		s.Log.Warn("cannot delete old backups", "folder", s.series.dir(), "err", err)
	}

	return s.recordNewestBackupVerified()
}

func (s *Scheduler) write(ctx context.Context, now time.Time, full bool) (Report, error) {
	if s.beforeWrite != nil {
		if err := s.beforeWrite(); err != nil {
			return Report{}, err
		}
	}
	return s.series.write(ctx, now, full)
}

func (s *Scheduler) logReport(r Report) {
	s.Log.Info("backup written",
		"file", filepath.Join(s.series.dir(), s.series.state.LastBackupName+manifestSuffix),
		"documents", r.DocumentCount,
		"bytes", r.WrittenBytes,
	)

	if r.MissingDocuments > 0 {
		s.Log.Warn(
			"documents are neither in the data folder nor in the backup; unless they are in an S3 store, run verify-log to list them",
			"count",
			r.MissingDocuments,
		)
	}

	if r.BallotsDamaged {
		s.Log.Error("ballots.db is damaged and was left out of the backup; restart the server to set it aside")
	}

	for _, hash := range r.DamagedHashes {
		if s.OnDamaged != nil {
			s.OnDamaged(hash)
		}
	}
}

// deleteOldBackups deletes the backups that the retention rules do not keep. If full is true, it also deletes damaged
// backups and unused files.
func (s *Scheduler) deleteOldBackups(ctx context.Context, full bool) error {
	if full {
		bad := s.series.damagedSnapshots(ctx)
		if len(bad) > 0 {
			s.Log.Warn("deleting backups that were damaged after they were written; check the disk",
				"folder", s.series.dir(),
				"count", len(bad),
			)
		}
		if err := s.series.remove(bad); err != nil {
			return err
		}
	}

	if err := s.series.remove(expiredBackups(s.series.backups, workday.VietnamTimeZone)); err != nil || !full {
		return err
	}

	return errors.Join(s.series.collectGarbage(), s.removeStaleTemp())
}

// removeStaleTemp deletes the temporary database copies that remain when a manual backup process is killed.
func (s *Scheduler) removeStaleTemp() error {
	entries, err := os.ReadDir(s.DataDir)
	for _, e := range entries {
		if !strings.HasPrefix(e.Name(), tempDirPrefix) {
			continue
		}
		if info, statErr := e.Info(); statErr == nil && s.now().Sub(info.ModTime()) > maxBackupAge {
			stale := filepath.Join(s.DataDir, e.Name())
			err = errors.Join(err, os.RemoveAll(stale))
		}
	}

	return err
}
