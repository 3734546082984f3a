package app

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/jobs"
	"phonghop/server/internal/store/sqlite/sqlitetest"
)

func TestLogIsCheckedDailyOutsideSittings(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var inSitting, unreadable atomic.Bool
		var finished atomic.Int64
		c := &logChecker{
			log: slog.New(slog.DiscardHandler),
			verify: func(ctx context.Context) (string, error) {
				if unreadable.Load() {
					return "", errors.New("the database is down")
				}
				select {
				case <-ctx.Done():
					return "half a log", ctx.Err()
				case <-time.After(time.Minute):
					finished.Add(1)
					return "", nil
				}
			},
		}

		runner := jobs.Runner{IsInSitting: inSitting.Load, Log: c.log}
		go runner.Run(t.Context(), c.job())
		after := func(d time.Duration, when string, want int64) {
			t.Helper()
			time.Sleep(d)
			synctest.Wait()
			if finished.Load() != want || c.hasMismatch.Load() {
				t.Fatalf("%s: %d checks, want %d; mismatch: %t", when, finished.Load(), want, c.hasMismatch.Load())
			}
		}

		after(firstLogCheckDelay+time.Second, "during the first check", 0)
		inSitting.Store(true)
		after(3*time.Hour, "a sitting began", 0)
		inSitting.Store(false)
		after(2*time.Minute, "after the sitting", 1)
		unreadable.Store(true)
		after(logCheckInterval+time.Minute, "while the database is down", 1)
		unreadable.Store(false)
		after(logCheckRetryDelay+time.Minute, "after the retry", 2)
		inSitting.Store(true)
		after(logCheckInterval+maxLogCheckDelay+2*time.Minute, "a sitting was left open", 3)
	})
}

func TestChangedLogWarnsTheAdministrator(t *testing.T) {
	for name, change := range map[string]string{
		"an event":        `UPDATE entry SET at = at + 1 WHERE id = 1`,
		"an audit record": `UPDATE audit_log SET at = at + 1`,
		"a list":          `INSERT INTO meeting_summary (meeting, changed_at, body) VALUES ('m', 0, CAST('{}' AS BLOB))`,
	} {
		t.Run(name, func(t *testing.T) {
			f, err := Open(t.Context(), RoomStorageLocation{Dir: t.TempDir()}, slog.New(slog.DiscardHandler))
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = f.Close() }()

			_, err = f.CreateRoom(t.Context(), RoomSetup{RoomName: "Phòng họp", SecretaryName: "Trần Thu Vân", PIN: "480263"})
			if err != nil {
				t.Fatal(err)
			}
			if f.logChecker.check(t.Context()) != nil || f.logChecker.hasMismatch.Load() {
				t.Fatal("an untouched room does not pass")
			}

			sqlitetest.Alter(t, f.Path, change)
			if err := f.logChecker.check(t.Context()); err != nil {
				t.Fatal(err)
			}
			if alerts := f.maintenanceAlerts(nil); alerts == nil || !alerts.LogMismatch {
				t.Errorf("alerts: %+v", alerts)
			}
		})
	}
}

func TestOutdatedListsAreAProblemOfARunningServer(t *testing.T) {
	var r VerifyResult
	r.HasOutdatedLists = true
	if r.firstProblem(time.Now()) == "" {
		t.Error("no problem is reported")
	}
}

func TestOverwrittenRecordIsReportedForTwoWeeks(t *testing.T) {
	at := time.Date(2027, 1, 4, 8, 0, 0, 0, time.UTC)
	var r VerifyResult
	r.Problems = []string{"overwritten", "current"}
	r.OverwrittenAt = map[string]time.Time{"overwritten": at}
	early := r.firstProblem(at.AddDate(0, 0, 13))

	late := r.firstProblem(at.AddDate(0, 0, 15))
	if early != "overwritten" || late != "current" {
		t.Errorf("after 13 days: %q, after 15 days: %q", early, late)
	}
}
