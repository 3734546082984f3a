package main

import (
	"bytes"
	"fmt"
	"log/slog"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func writeMarker(t *testing.T, dir, name, text string) {
	t.Helper()
	path := filepath.Join(dir, name)
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestFormerPrimaryOpensAndLogsAdviceOnce(t *testing.T) {
	dir, p := newRoom(t)
	p.kill()
	writeMarker(t, dir, "spare.json", `{"token":"00","other":"192.0.2.1:8443"}`)
	writeMarker(t, dir, "server.json", `{"after":"1m","witness":"192.0.2.2","anyway":true}`)
	for _, want := range []int{1, 0} {
		p = startServer(t, dir, "--config", filepath.Join(dir, "server.json"))
		p.kill()
		if got := strings.Count(p.stderr.String(), "docs/admin/high-availability.md"); got != want {
			t.Errorf("advice logged %d times, want %d:\n%s", got, want, &p.stderr)
		}
	}
}

func TestFormerSpareFoldersWarnOfStaleData(t *testing.T) {
	for _, c := range []struct {
		name, marker, text string
		stale              bool // and therefore warned of at every start
	}{
		{"spare", "following/room.json", `{"address":"192.0.2.1:8443"}`, false},
		{"spare's copy", "state.json", `{"whole":"2026-12-24T09:00:00Z"}`, true},
		{"demoted primary", "elsewhere.json", `{"address":"127.0.0.1:1"}`, true},
		{"damaged marker", "elsewhere.json", `{`, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := t.TempDir()
			writeMarker(t, dir, c.marker, c.text)
			for _, warns := range []bool{true, c.stale} {
				var log bytes.Buffer
				stale, err := checkDataDirForOldStandbySetup(t.Context(), dir, slog.New(slog.NewTextHandler(&log, nil)))
				if err != nil || stale != c.stale || strings.Contains(log.String(), "may be stale") != warns {
					t.Errorf("stale %v, err %v, log %q", stale, err, &log)
				}
			}
		})
	}
}

func TestOldPrimaryDoesNotStartWhileItsReplacementRuns(t *testing.T) {
	successor := httptest.NewServer(nil)
	defer successor.Close()
	dir := t.TempDir()
	writeMarker(t, dir, "elsewhere.json", fmt.Sprintf(`{"address":%q}`, successor.Listener.Addr()))
	out, err := serverCommand(t, "serve", "--data", dir, "--listen", "127.0.0.1:0").CombinedOutput()
	if err == nil || !strings.Contains(string(out), "is still running") {
		t.Errorf("%v: %s", err, out)
	}
}
