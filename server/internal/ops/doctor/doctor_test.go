package doctor

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/ops/backup"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/sqlite"
	"phonghop/shared/protocol"
)

// newTestDoctor returns a Doctor whose disk check blocks on the disk channel.
func newTestDoctor(runs *int, disk chan struct{}) *Doctor {
	return &Doctor{now: time.Now, runningCheckIDs: map[string]bool{}, checks: func() []check {
		return []check{
			{"version", func(context.Context) Finding {
				*runs++
				return okFinding("version", "same", "1")
			}, protocol.HealthCheckUnknown},
			{"writing", func(context.Context) Finding {
				<-disk
				return okFinding("writing", "fast", 1)
			}, protocol.HealthCheckBad},
		}
	}}
}

// A hung check does not block callers, is reported as stuck, and is not restarted until it returns.
func TestHungCheckTimesOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		runs := 0
		disk := make(chan struct{})

		d := newTestDoctor(&runs, disk)
		for i, wait := range []time.Duration{runTimeout, 0} {
			began := time.Now()
			found, err := d.RunChecks(t.Context())
			if err != nil || time.Since(began) != wait || runs != i+1 {
				t.Errorf("run %d took %s (error %v)", runs, time.Since(began), err)
			}
			if f := found.Findings; len(f) != 2 || f[0].State != stateGood || f[1].State != stateBad || f[1].CheckID != "writing" {
				t.Errorf("f = %+v", f)
			}
			time.Sleep(resultCacheTTL)
		}

		close(disk)
		synctest.Wait()
		if found, err := d.RunChecks(t.Context()); err != nil || found.Findings[1].State != stateGood {
			t.Errorf("RunChecks after the disk recovered = %+v, %v", found, err)
		}
	})
}

// Callers share one cached run, and a cancelled caller returns at once.
func TestConcurrentCallersShareOneRun(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		runs := 0
		disk := make(chan struct{})
		d := newTestDoctor(&runs, disk)
		cancelledCtx, cancel := context.WithCancel(t.Context())
		cancel()
		if _, err := d.RunChecks(cancelledCtx); err == nil {
			t.Error("RunChecks with a cancelled context succeeded")
		}

		for range 5 {
			go func() {
				if found, err := d.RunChecks(t.Context()); err != nil || found.Findings[1].State != stateGood {
					t.Errorf("RunChecks() = %+v, %v", found, err)
				}
			}()
		}

		synctest.Wait()
		close(disk)
		synctest.Wait()
		if _, err := d.RunChecks(t.Context()); err != nil || runs != 1 {
			t.Errorf("checks ran %d times (error %v), want 1", runs, err)
		}
	})
}

func TestProbePort(t *testing.T) {
	room := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_ = json.NewEncoder(w).Encode(protocol.Health{Room: "room-4tq", Name: "Phòng họp số 1"})
	}))
	defer room.Close()

	a := probePort(t.Context(), room.Listener.Addr().String())
	if !a.isRoomServer() || a.server.Name != "Phòng họp số 1" || len(a.certChain) != 1 {
		t.Errorf("a room's server: %+v", a)
	}

	other := httptest.NewTLSServer(http.NotFoundHandler())
	defer other.Close()

	if a := probePort(t.Context(), other.Listener.Addr().String()); a.isRoomServer() || a.awaitingSetup || a.isFree {
		t.Errorf("another server: %+v", a)
	}

	first := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	defer first.Close()

	if a := probePort(t.Context(), first.Listener.Addr().String()); !a.awaitingSetup {
		t.Errorf("probe of a server awaiting setup = %+v", a)
	}
	if at, err := localAddr("[::]:8443"); err != nil || at != "127.0.0.1:8443" {
		t.Errorf("localAddr([::]:8443) = %s, %v", at, err)
	}
}

// Diagnose uses the running server's results, except for the checks that must run in a separate process.
func TestDiagnosePrefersServerResults(t *testing.T) {
	room := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/healthz" {
			_ = json.NewEncoder(w).Encode(protocol.Health{Room: "room-4tq", Name: "Phòng họp số 1", Program: "phonghop-server 1.0"})
			return
		}
		_ = json.NewEncoder(w).Encode(protocol.HealthReport{Checks: []protocol.HealthCheck{
			{ID: "port", State: stateBad, Summary: r.URL.RawQuery},
			{ID: "backup", State: stateBad, Summary: r.URL.RawQuery},
			{ID: "database", State: stateUnknown, Summary: "?"},
		}})
	}))
	defer room.Close()

	dir := t.TempDir()
	got, err := Diagnose(
		t.Context(),
		Config{DataDir: dir, ListenAddr: room.Listener.Addr().String(), ProgramVersion: "phonghop-server 1.0", Now: time.Now},
		English,
	)
	if err != nil {
		t.Fatal(err)
	}

	all := map[string]protocol.HealthCheck{}
	for _, c := range got.Checks {
		all[c.ID] = c
	}

	const omitted = 3 // recovery_sheet, mail and jobs have nothing to report
	if len(all) != len(got.Checks) || len(all) != len(Config{}.checks())-omitted {
		t.Errorf("%d checks, %d different ones", len(got.Checks), len(all))
	}
	if all["port"].State != stateGood || all["backup"].Summary != "lang=en" || all["database"].Summary == "?" || !HasFailures(got) {
		t.Errorf("%+v", got)
	}
	if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
		t.Errorf("files left behind = %v, %v", left, err)
	}
}

func TestReadDBState(t *testing.T) {
	dir := t.TempDir()
	if f := inspectSQLite(dir); f != (dbState{}) {
		t.Errorf("an empty folder: %+v", f)
	}

	db, err := sqlite.Open(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	if f := inspectSQLite(dir); f.sizeBytes == 0 || f.corrupt || f.missing || f.err != nil {
		t.Errorf("a room: %+v", f)
	}
	if err := os.MkdirAll(filepath.Join(dir, "documents", "ab"), 0o700); err != nil {
		t.Fatal(err)
	}

	if err := os.Remove(filepath.Join(dir, sqlite.FileName)); err != nil {
		t.Fatal(err)
	}

	c := Config{DataDir: dir}
	if f := c.readDBState(t.Context()); !f.missing {
		t.Errorf("documents without a room: %+v", f)
	}
	if err := postgres.WriteRoomMarkerFile(dir, "room-4tq"); err != nil {
		t.Fatal(err)
	}
	if f := c.readDBState(t.Context()); f.missing || !f.usesPostgres || f.wasPinged {
		t.Errorf("a room in PostgreSQL: %+v", f)
	}

	c.Live = &RunningServerState{PingDB: func(context.Context) error { return postgres.ErrUnavailable }}
	if f := c.readDBState(t.Context()); !f.wasPinged || !errors.Is(f.err, postgres.ErrUnavailable) {
		t.Errorf("state of an unreachable PostgreSQL = %+v", f)
	}
	if k := c.readBackupState(t.Context()); !k.usesPostgres {
		t.Errorf("backup state with PostgreSQL = %+v", k)
	}
}

// The backup check must not create the backup folder. The check may run as a different OS user than the server, and
// that user would then own the folder.
func TestBackupCheckCreatesNoFolder(t *testing.T) {
	dir := t.TempDir()
	c := Config{DataDir: dir, BackupDir: filepath.Join(dir, "backups"), Now: func() time.Time { return today }}
	if k := c.readBackupState(t.Context()); !k.lastBackup.IsZero() || k.problem != backup.OK || k.accessDenied {
		t.Errorf("readBackupState() = %+v", k)
	}
	if left, _ := os.ReadDir(dir); len(left) > 0 {
		t.Error("the check created a folder")
	}
	if err := os.Mkdir(c.BackupDir, 0o700); err != nil {
		t.Fatal(err)
	}

	for _, name := range []string{"phonghop-2026-11-20-0100.backup", "phonghop-2026-11-21-0100.backup", "other"} {
		if err := os.WriteFile(filepath.Join(c.BackupDir, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}

	if k := c.readBackupState(t.Context()); !k.lastBackup.IsZero() || k.onSeparateDisk {
		t.Errorf("a file name counts as a backup: %+v", k)
	}
}

func TestFormatTable(t *testing.T) {
	r := protocol.HealthReport{Checked: today, Version: "phonghop-server 1.0", Checks: []protocol.HealthCheck{
		{ID: "version", State: stateGood, Summary: "Version 1.0."},
		{
			ID:      "disk",
			State:   stateWarning,
			Summary: "The data disk has only 812 MB free.",
			Advice:  "Free up space, or move the backups to another disk (--backups).",
		},
		{ID: "database", State: stateUnknown, Summary: "The database is hidden.", Advice: "Use sudo."},
		{ID: "backup", State: stateUnknown, Summary: "The backups are hidden.", Advice: "Use sudo."},
		{ID: "port", State: stateBad, Summary: "Port 8443 is in use."},
	}}

	want := `phonghop-server 1.0, 08:30 24 November 2026

  ERROR    Port 8443 is in use.
  Warning  The data disk has only 812 MB
           free.
           > Free up space, or move the
             backups to another disk
             (--backups).
  Unknown  The database is hidden.
  Unknown  The backups are hidden.
           > Use sudo.
  OK       Version 1.0.
`
	if got := English.FormatTable(r, 40); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}

	for line := range strings.Lines(Vietnamese.FormatTable(r, 40)) {
		if len([]rune(strings.TrimSuffix(line, "\n"))) > 45 {
			t.Errorf("too long: %s", line)
		}
	}
}

func TestTableShowsEachJob(t *testing.T) {
	at := time.Date(2027, 1, 5, 1, 30, 0, 0, time.UTC)
	got := English.FormatTable(protocol.HealthReport{Jobs: []protocol.JobStatus{
		{Name: "erasure", State: protocol.JobIdle, LastRun: at, Error: "disk full"},
		{Name: "mdns", State: protocol.JobRunning, LastRun: at},
		{Name: "verify-log", State: protocol.JobAwaitsSittingEnd},
		{Name: "webhooks", State: protocol.JobAwaitsClock},
	}}, 100)

	const want = `
  erasure     08:30 5 January 2027
    ! disk full
  mdns        08:30 5 January 2027 (running)
  verify-log  not yet (waits for the end of the sitting)
  webhooks    not yet (waits until the room's time is confirmed)
`
	if !strings.HasSuffix(got, want) {
		t.Error(got)
	}
}

func TestLanguageFor(t *testing.T) {
	for system, want := range map[string]string{"en_US.UTF-8": "en", "en-GB": "en", "vi_VN.UTF-8": "vi", "C.UTF-8": "vi", "": "vi"} {
		if got := LanguageFor(system).name; got != want {
			t.Errorf("%q: %s", system, got)
		}
	}
}

func TestCheckWithNothingToReportIsLeftOut(t *testing.T) {
	d := New(Config{DataDir: t.TempDir(), Now: time.Now})
	all := d.checks()
	d.checks = func() []check {
		return slices.DeleteFunc(all, func(c check) bool { return c.id != "recovery_sheet" })
	}
	synctest.Test(t, func(t *testing.T) {
		if found, err := d.RunChecks(t.Context()); err != nil || len(found.Findings) != 0 {
			t.Errorf("a room without these problems: %+v, %v", found.Findings, err)
		}
	})
}
