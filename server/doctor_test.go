package main

import (
	"encoding/json"
	"errors"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"phonghop/shared/protocol"
)

// The doctor command prints the check results of a running server. If no server is running, the command runs the checks
// itself.
func TestDoctor(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	p := startServer(t, dir, "--room", "Phòng họp số 1", "--secretary", "Trần Thị An", "--pin", "480263")
	runDoctor := func() map[string]protocol.HealthCheck {
		t.Helper()
		cmd := serverCommand(
			t,
			"doctor",
			"--json",
			"--lang",
			"en",
			"--no-mdns",
			"--data",
			dir,
			"--listen",
			strings.TrimPrefix(p.url, "https://"),
		)

		out, err := cmd.Output()
		if exit := (*exec.ExitError)(nil); err != nil && !errors.As(err, &exit) {
			// exit status 1 means that a check failed on the test machine
			t.Fatal(err)
		}

		var r protocol.HealthReport
		if err := json.Unmarshal(out, &r); err != nil {
			t.Fatalf("%v: %s", err, out)
		}

		all := map[string]protocol.HealthCheck{}
		for _, c := range r.Checks {
			all[c.ID] = c
		}

		return all
	}

	running := runDoctor()
	for id, want := range map[string]string{
		"port":        "The server is serving “Phòng họp số 1”",
		"backup":      "the server will make the first one soon",
		"certificate": "its own certificate",
		"database":    "passed its last integrity check",
		"multicast":   "discovery is turned off",
	} {
		if c := running[id]; c.State != protocol.HealthCheckGood || !strings.Contains(c.Summary, want) {
			t.Errorf("%s: %+v", id, c)
		}
	}

	p.kill()
	stopped := runDoctor()
	if c := stopped["port"]; c.State != protocol.HealthCheckWarning || !strings.Contains(c.Summary, "is not running") {
		t.Errorf("%+v", c)
	}
	if c := stopped["backup"]; c.State != protocol.HealthCheckWarning || !strings.Contains(c.Summary, "no backup") {
		t.Errorf("%+v", c)
	}
}

func TestFindValueInEnvFile(t *testing.T) {
	const file = "# PHONGHOP_LISTEN=:1\nPHONGHOP_LISTEN=:9443\n PHONGHOP_NAME=\"hop.example.vn\"\nPHONGHOP_LISTENER=x\n"
	for name, want := range map[string]any{"PHONGHOP_LISTEN": ":9443", "PHONGHOP_NAME": "hop.example.vn", "PHONGHOP_DATA": nil} {
		if got := findValueInEnvFile(strings.NewReader(file), []string{name}); got != want {
			t.Errorf("%s: %v", name, got)
		}
	}
}
