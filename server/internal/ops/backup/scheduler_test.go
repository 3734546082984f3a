package backup

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/store/blob"
)

// testScheduler lets a test simulate sittings and set the wall clock.
type testScheduler struct {
	*Scheduler
	simulatedSitting atomic.Bool
	urgentChanges    atomic.Uint64
	clockSkew        atomic.Int64 // offset of the wall clock, in nanoseconds
	onChangeCalls    atomic.Int64
	injectedFault    atomic.Pointer[func() error] // runs before each backup
}

func (r *testRoom) scheduler(folder string) *testScheduler {
	s := &testScheduler{}
	s.Scheduler = &Scheduler{
		DataDir:   r.dataDir,
		BackupDir: folder,
		RoomID:    must(r.db.RoomID(r.t.Context())),
		Log:       slog.New(slog.DiscardHandler),
		Activity: func() Activity {
			return Activity{s.simulatedSitting.Load(), r.db.CommitCount(), s.urgentChanges.Load()}
		},
		OnChange: func() { s.onChangeCalls.Add(1) },
		Now:      func() time.Time { return time.Now().Round(0).Add(time.Duration(s.clockSkew.Load())) },
		beforeWrite: func() error {
			if fault := s.injectedFault.Load(); fault != nil {
				return (*fault)()
			}
			return nil
		},
	}

	return s
}

// backUpOnce writes one backup without running the schedule.
func (s *testScheduler) backUpOnce(t testing.TB, full bool) {
	t.Helper()
	if s.series.state == nil {
		noErr(t, s.start(t.Context()))
	}
	noErr(t, s.backUp(t.Context(), full))
}

// run starts the schedule inside a synctest bubble.
func (s *testScheduler) run(t *testing.T) (stop func()) {
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { s.Run(ctx) })
	stop = func() {
		cancel()
		running.Wait()
	}
	t.Cleanup(stop)

	return stop
}

func (s *testScheduler) failWith(fault func() error) { s.injectedFault.Store(&fault) }

func advanceFakeClock(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

const (
	threePollIntervals = 3 * pollInterval
	day                = 24 * time.Hour
)

// wantStatus checks the number of backups written so far and the Problem that the scheduler reports.
func (s *testScheduler) wantStatus(t *testing.T, when string, written uint64, problem Problem) {
	t.Helper()
	if _, got := s.Status(); loadScheduleState(s.DataDir).LastBackupSeq != written || got != problem {
		t.Fatalf("%s: %d backups and problem %q, want %d and %q (%v)",
			when, loadScheduleState(s.DataDir).LastBackupSeq, got, written, problem, s.lastErr)
	}
}

// startSchedule returns a running schedule that has made its first backup.
func startSchedule(t *testing.T) (*testRoom, *testScheduler) {
	r := newRoom(t)
	s := r.scheduler(filepath.Join(t.TempDir(), "backups"))
	s.run(t)
	advanceFakeClock(startDelay + threePollIntervals)
	s.wantStatus(t, "after the start", 1, OK)
	return r, s
}

func glob(folder, pattern string) []string {
	return must(filepath.Glob(filepath.Join(folder, "*", pattern)))
}

func TestScheduleFollowsTheWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, s := startSchedule(t)
		s.simulatedSitting.Store(true)
		advanceFakeClock(2 * time.Hour)
		s.wantStatus(t, "nothing has changed", 1, OK)
		s.simulatedSitting.Store(false)

		for range 20 { // steady work must neither postpone the backups nor cause one each
			r.appendEvents(1)
			advanceFakeClock(time.Minute)
		}

		s.wantStatus(t, "20 minutes of work", 5, OK)
		r.upload([]byte("a change outside the event log"), 1)
		advanceFakeClock(changeDelay + threePollIntervals)
		s.wantStatus(t, "after an upload", 6, OK)
		r.appendEvents(1)
		s.urgentChanges.Add(1)
		advanceFakeClock(threePollIntervals)
		s.wantStatus(t, "after an urgent change", 7, OK)
		advanceFakeClock(time.Hour)
		s.wantStatus(t, "an hour later", 7, OK)
		if n := r.restore(s.BackupDir).countEvents(); n != 22 {
			t.Errorf("the newest backup has %d events", n)
		}

		s.clockSkew.Add(int64(20 * time.Hour))
		advanceFakeClock(threePollIntervals)
		s.wantStatus(t, "a day after the first", 8, OK)
	})
}

func TestChangeDuringABackupGetsItsOwn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, s := startSchedule(t)
		change := sync.OnceFunc(func() { r.appendEvents(1) })
		s.failWith(func() error {
			change()
			return nil
		})
		s.RequestBackup()
		advanceFakeClock(changeDelay + 2*threePollIntervals)
		s.wantStatus(t, "after the change", 3, OK)
	})
}

func TestShutdownBacksUpOnlyPendingChanges(t *testing.T) {
	for name, wait := range map[string]time.Duration{"not polled yet": 0, "waiting": time.Minute, "already backed up": time.Hour} {
		synctest.Test(t, func(t *testing.T) {
			r := newRoom(t)
			s := r.scheduler(t.TempDir())
			stop := s.run(t)
			advanceFakeClock(startDelay + threePollIntervals)
			r.appendEvents(1)
			advanceFakeClock(wait)
			stop()
			noErr(t, s.BackUpPendingChanges(t.Context()))
			s.wantStatus(t, name, 2, OK)
			if n := r.restore(s.BackupDir).countEvents(); n != 2 {
				t.Errorf("%s: the newest backup has %d events", name, n)
			}
		})
	}
}

func TestScheduleSurvivesClockJumps(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, s := startSchedule(t)
		for i, jump := range []time.Duration{3650 * day, -3650 * day, day, -400 * day, day} {
			r.appendEvents(1)
			s.clockSkew.Add(int64(jump))
			advanceFakeClock(threePollIntervals)
			s.wantStatus(t, jump.String(), uint64(i+2), OK) //nolint:gosec // small
		}
		if n := r.restore(s.BackupDir).countEvents(); n != 6 || len(glob(s.BackupDir, "*.json")) != 6 {
			t.Errorf("restore chose a backup with %d events among %q", n, glob(s.BackupDir, "*.json"))
		}
	})
}

func TestScheduleSurvivesFrequentRestarts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRoom(t)
		folder := t.TempDir()
		runFor := func(d time.Duration) *testScheduler {
			s := r.scheduler(folder)
			defer s.run(t)()
			advanceFakeClock(d)
			return s
		}

		runFor(threePollIntervals)
		runFor(threePollIntervals)
		runFor(threePollIntervals).wantStatus(t, "after three short runs", 1, OK)
		r.appendEvents(1) // just before a power cut
		runFor(2*time.Minute).wantStatus(t, "at the next start", 2, OK)
		if n := r.restore(folder).countEvents(); n != 2 {
			t.Errorf("the newest backup has %d events", n)
		}
	})
}

func TestServerThatNeverFinishesABackupWarns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRoom(t)
		folder := t.TempDir()
		for _, want := range []Problem{OK, OK, OK, ProblemLate} {
			s := r.scheduler(folder)
			stop := s.run(t)
			advanceFakeClock(pollInterval / 2)
			s.wantStatus(t, "a run too short for a backup", 0, want)
			stop()
		}
	})
}

func TestScheduleReportsFailuresAndRecovers(t *testing.T) {
	for want, fault := range map[Problem]func() error{
		ProblemDiskFull:     func() error { return blob.ErrNoSpace },
		ProblemAccessDenied: func() error { return os.ErrPermission },
		ProblemFailed:       func() error { panic("a bug") },
	} {
		synctest.Test(t, func(t *testing.T) {
			_, s := startSchedule(t)
			s.failWith(fault)
			s.urgentChanges.Add(1)
			advanceFakeClock(20 * time.Minute)
			s.wantStatus(t, "failing", 1, want)
			s.injectedFault.Store(nil)
			advanceFakeClock(retryInterval + threePollIntervals)
			s.wantStatus(t, "repaired", 2, OK)
			if n := s.onChangeCalls.Load(); n != 2 {
				t.Errorf("%s: the change callback ran %d times, want 2", want, n)
			}
		})
	}
}

func TestUnresponsiveNetworkShareIsReported(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, s := startSchedule(t)
		release := make(chan struct{})
		s.failWith(func() error {
			<-release
			return nil
		})
		s.urgentChanges.Add(1)
		advanceFakeClock(stallTimeout + 2*threePollIntervals)

		_, problem := s.Status()
		if problem != ProblemStalled || s.onChangeCalls.Load() != 1 {
			t.Errorf("problem %q, %d notifications", problem, s.onChangeCalls.Load())
		}

		close(release)
		advanceFakeClock(threePollIntervals)
		s.wantStatus(t, "the share responds", 2, OK)
	})
}

func TestUnmountedDiskIsReported(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		parent := filepath.Join(t.TempDir(), "usb")
		s := newRoom(t).scheduler(filepath.Join(parent, "backups"))
		var unmounted atomic.Bool

		s.deviceOf = func(path string) (uint64, bool) {
			if !unmounted.Load() && strings.HasPrefix(path, parent) {
				return 2, true
			}
			return 1, true
		}

		s.run(t)
		advanceFakeClock(threePollIntervals)
		s.wantStatus(t, "no parent folder", 0, ProblemFolderMissing)
		noErr(t, os.Mkdir(parent, 0o700))
		advanceFakeClock(retryInterval + threePollIntervals)
		s.wantStatus(t, "mounted", 1, OK)
		unmounted.Store(true)
		advanceFakeClock(integrityCheckInterval + threePollIntervals)
		s.wantStatus(t, "only the mount point", 1, ProblemFolderMissing)
		unmounted.Store(false)
		advanceFakeClock(retryInterval + threePollIntervals)
		s.wantStatus(t, "mounted again", 1, OK)
	})
}

func TestDamagedBackupIsReplaced(t *testing.T) {
	document := func(s *testScheduler) string { return glob(s.BackupDir, "documents/*/*")[0] }
	for caseName, damage := range map[string]func(*testing.T, *testScheduler){
		"document deleted": func(t *testing.T, s *testScheduler) { noErr(t, os.Remove(document(s))) },
		"document changed": func(t *testing.T, s *testScheduler) { flipByte(t, document(s), false) },
		"snapshot changed": func(t *testing.T, s *testScheduler) { flipByte(t, glob(s.BackupDir, "*.age")[0], true) },
		"manifest emptied": func(t *testing.T, s *testScheduler) { writeTestFile(t, glob(s.BackupDir, "*.json")[0], "") },
		"all deleted":      func(t *testing.T, s *testScheduler) { noErr(t, os.RemoveAll(s.BackupDir)) },
	} {
		t.Run(caseName, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				r, s := startSchedule(t)
				damage(t, s)
				if last := must(LatestBackupTime(t.Context(), r.dataDir, s.BackupDir)); !last.IsZero() {
					t.Errorf("the damaged backup of %v is still reported as the latest", last)
				}
				advanceFakeClock(integrityCheckInterval + threePollIntervals)
				s.wantStatus(t, "an hour later", 2, OK)
				r.restore(s.BackupDir).wantDocument()
			})
		})
	}
}

func TestDailyBackupRewritesCorruptDocuments(t *testing.T) {
	r := newRoom(t)
	s := r.scheduler(t.TempDir())
	s.backUpOnce(t, true)
	first := glob(s.BackupDir, "*.json")[0]
	flipByte(t, glob(s.BackupDir, "documents/*/*")[0], true)
	s.backUpOnce(t, true)
	r.restore(first).wantDocument() // the older backup is repaired too
	noErr(t, must(Open(first, nil)).Verify(t.Context()))
}

func TestBackupKeepsIntactCopyWhenSourceIsDamaged(t *testing.T) {
	r := newRoom(t)
	s := r.scheduler(t.TempDir())
	var damaged []string
	s.OnDamaged = func(hash string) { damaged = append(damaged, hash) }
	s.backUpOnce(t, true)
	flipByte(t, pathOfDocument(r.dataDir, r.documentHash), true)
	s.backUpOnce(t, true)
	r.restore(s.BackupDir).wantDocument()
	noErr(t, os.Remove(pathOfDocument(r.dataDir, r.documentHash)))
	s.backUpOnce(t, true)
	r.restore(s.BackupDir).wantDocument()
	if !slices.Equal(damaged, []string{r.documentHash}) {
		t.Errorf("reported as damaged: %q", damaged)
	}
}

func TestRoomsOnOneShareUseSeparateSeries(t *testing.T) {
	for caseName, second := range map[string]func(*testRoom, string) *testRoom{
		"another room":  func(r *testRoom, _ string) *testRoom { return newRoom(r.t) },
		"restored copy": func(r *testRoom, share string) *testRoom { return r.restore(share) },
		"copied folder": func(r *testRoom, _ string) *testRoom {
			data := filepath.Join(r.t.TempDir(), "copy")
			noErr(r.t, os.CopyFS(data, os.DirFS(r.dataDir)))
			c := openRoom(r.t, data)
			c.key = r.key
			c.seq = r.seq
			return c
		},
	} {
		t.Run(caseName, func(t *testing.T) {
			a := newRoom(t)
			share := t.TempDir()
			first := a.scheduler(share)
			first.backUpOnce(t, true)
			b := second(a, share)
			a.upload([]byte("only the first room has this"), 1)
			first.backUpOnce(t, true)
			before := readTree(t, first.series.dir())
			if last := must(LatestBackupTime(t.Context(), b.dataDir, share)); !last.IsZero() && caseName != "copied folder" {
				t.Errorf("the second room counts the first one's backup of %v", last)
			}

			b.appendEvents(2)
			other := b.scheduler(share)
			noErr(t, other.start(t.Context()))
			if last, _ := other.Status(); !last.IsZero() {
				t.Errorf("the second room reports a backup of %v", last)
			}

			for range latestBackupsKept + 1 {
				other.backUpOnce(t, true)
			}

			if !maps.EqualFunc(before, readTree(t, first.series.dir()), slices.Equal) {
				t.Error("the second room changed the first one's files")
			}
			if x, y := a.restore(first.series.dir()).countEvents(), b.restore(other.series.dir()).countEvents(); x != 1 || y != 3 {
				t.Errorf("restored %d and %d events, want 1 and 3", x, y)
			}
			if _, err := Open(share, b.key); (err == nil) != (caseName == "another room") {
				t.Errorf("Open must choose by the key, and never guess between two servers: %v", err)
			}
		})
	}
}

func TestForgedManifestsAreIgnored(t *testing.T) {
	r := newRoom(t)
	s := r.scheduler(t.TempDir())
	s.backUpOnce(t, true)
	dir := s.series.dir()
	genuine := must(s.series.readOwnManifest(s.series.state.LastBackupName))
	writeTestFile(t, filepath.Join(s.BackupDir, "phonghop-2099-01-01-0000.backup"), "")
	writeTestFile(t, filepath.Join(dir, "999998-replayed.json"), string(must(genuine.sign(r.key.serverKey()))))
	forged := *genuine
	forged.Name = "999999-forged"
	forged.Seq = 999999
	forged.Created = genuine.Created.AddDate(50, 0, 0)
	writeTestFile(t, filepath.Join(dir, "999999-forged.json"), string(must(forged.sign(must(createKey(t.TempDir())).serverKey()))))
	if last := must(LatestBackupTime(t.Context(), r.dataDir, s.BackupDir)); !last.Equal(genuine.Created) {
		t.Errorf("Latest = %v, want %v", last, genuine.Created)
	}

	r.appendEvents(1)
	s.backUpOnce(t, true)
	if s.series.dir() != dir || len(s.series.backups) != 2 || r.restore(s.BackupDir).countEvents() != 2 {
		t.Errorf("backups in %s: %+v", s.series.dir(), s.series.backups)
	}
}

func TestDocumentsAreWrittenOnce(t *testing.T) {
	r := newRoom(t)
	for range 8 {
		r.upload(randomBytes(256<<10), 1)
	}

	s := r.scheduler(t.TempDir())
	noErr(t, s.start(t.Context()))
	first := must(s.series.write(t.Context(), time.Now(), true))
	r.appendEvents(100)
	if next := must(s.series.write(t.Context(), time.Now(), false)); next.WrittenBytes*10 > first.WrittenBytes || next.DocumentCount != 9 {
		t.Errorf("first %+v, next %+v", first, next)
	}
}

func TestInterruptedBackupResumes(t *testing.T) {
	r := newRoom(t)
	for range 8 {
		r.upload(randomBytes(256<<10), 1)
	}

	s := r.scheduler(t.TempDir())
	noErr(t, s.start(t.Context()))
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()

	s.series.onProgress = func() {
		if len(s.series.state.StoredDocuments) == 7 {
			cancel()
		}
	}

	if _, err := s.series.write(ctx, time.Now(), true); !errors.Is(err, context.Canceled) || len(glob(s.BackupDir, "*.json")) > 0 {
		t.Fatalf("not interrupted: %v", err)
	}

	s = r.scheduler(s.BackupDir)
	noErr(t, s.start(t.Context()))
	if resumed := must(s.series.write(t.Context(), time.Now(), true)); resumed.WrittenBytes > 3*256<<10 {
		t.Errorf("wrote %d bytes again", resumed.WrittenBytes)
	}

	r.restore(s.BackupDir).wantDocument()
}

func TestRetentionKeepsDailyBackups(t *testing.T) {
	var all []manifestHeader
	start := time.Date(2026, 1, 1, 1, 0, 0, 0, time.UTC)
	for n := range 60 * 32 { // 60 days of an 8-hour sitting
		all = slices.Insert(all, 0, manifestHeader{Created: start.AddDate(0, 0, n/32).Add(time.Duration(n%32) * 15 * time.Minute)})
		drop := expiredBackups(all, time.UTC)
		all = slices.DeleteFunc(all, func(h manifestHeader) bool { return slices.Contains(drop, h) })
	}

	perDay := map[int]int{}
	for _, h := range all {
		perDay[h.Created.YearDay()]++
	}

	if len(perDay) != dailyBackupsKept || perDay[31] != 1 || perDay[57] != 1 || perDay[58] != 8 || perDay[60] != 14 {
		t.Errorf("backups by day: %v", perDay)
	}
}

func TestGarbageCollectionKeepsWhatIsReferenced(t *testing.T) {
	r := newRoom(t)
	deleted := r.upload([]byte("to be deleted"), 1)
	s := r.scheduler(t.TempDir())
	s.Now = func() time.Time { return time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC) }
	s.backUpOnce(t, true)
	noErr(t, errors.Join(r.db.Documents().DeleteDocument(t.Context(), deleted), r.blobs.Delete(deleted)))

	for _, name := range []string{"letter.txt", "x.tar.gz.age.1.part", "000009-orphan.tar.gz.age"} {
		writeTestFile(t, filepath.Join(s.series.dir(), name), "")
	}

	manual := make(chan string)
	go func() {
		file, _ := r.writeBackupFile()
		manual <- file
	}()

	for range latestBackupsKept - 1 {
		s.backUpOnce(t, true)
	}

	r.restore(<-manual).wantDocument()
	if n := len(glob(s.BackupDir, "documents/*/*")); n != 2 {
		t.Errorf("%d documents while the first backup is kept, want 2", n)
	}

	s.backUpOnce(t, true)
	if files := readTree(t, s.series.dir()); len(files) != 2*latestBackupsKept+2 || files["letter.txt"] == nil {
		t.Errorf("remaining files = %q", slices.Sorted(maps.Keys(files)))
	}
}

func TestFullDiskEvictsFewBackups(t *testing.T) {
	s := newRoom(t).scheduler(t.TempDir())
	for range 7 {
		s.backUpOnce(t, false)
	}

	limit := 7
	s.failWith(func() error {
		if len(glob(s.BackupDir, "*.json")) >= limit {
			return blob.ErrNoSpace
		}
		return nil
	})

	s.backUpOnce(t, false)
	limit = 0 // something else has filled the disk
	for range 5 {
		if err := s.backUp(t.Context(), false); classifyProblem(err) != ProblemDiskFull {
			t.Errorf("on a full disk: %v", err)
		}
	}

	if left := glob(s.BackupDir, "*.json"); len(left) != 4 {
		t.Errorf("remaining files = %q", left)
	}
}

func TestReplacedKeyStartsANewSeries(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, s := startSchedule(t)
		old := r.key
		r.appendEvents(1)
		r.key = must(ReplaceKey(r.dataDir))
		advanceFakeClock(threePollIntervals)
		restoredRoom := r.restore(s.BackupDir)
		restoredRoom.wantDocument()
		r.key = old
		if restoredRoom.countEvents() != 2 || r.restore(s.BackupDir).countEvents() != 1 || s.onChangeCalls.Load() == 0 {
			t.Error("each key must open its own backups, and the change callback must run")
		}
	})
}
