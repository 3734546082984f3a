package main

import (
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// metrics returns the body of /metrics.
func (a *apiClient) metrics(t *testing.T) string {
	t.Helper()
	resp, err := a.http.Get(a.url + "/metrics")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()

	data, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}

	return string(data)
}

func (a *apiClient) maintenanceAlerts(t *testing.T) protocol.MaintenanceAlerts {
	t.Helper()
	var list protocol.Meetings
	if status, err := a.call("GET", "/v1/meetings", nil, &list); status != http.StatusOK || err != nil {
		t.Fatal(status, err)
	}
	if list.Maintenance == nil {
		return protocol.MaintenanceAlerts{}
	}

	return *list.Maintenance
}

// A missing backup disk does not stop the room. The secretary and the operator are alerted; other users are not.
func TestBackupFailureIsReported(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	p := startServer(t, dir, "--backups", filepath.Join(t.TempDir(), "usb", "room"),
		"--room", "Phòng họp số 2", "--secretary", firstSecretary, "--pin", firstPIN)

	secretary := p.signIn(firstSecretaryID, firstPIN)
	for end := time.Now().Add(20 * time.Second); secretary.maintenanceAlerts(t).Backup == "" && time.Now().Before(end); {
		time.Sleep(20 * time.Millisecond) // the folder is checked in the background
	}

	if got := secretary.maintenanceAlerts(t); got.Backup != "missing" || !got.LastBackup.IsZero() {
		t.Errorf("the secretary's alerts are %+v", got)
	}

	f := secretary.metrics(t)
	if !strings.Contains(f, "\nphonghop_backup_trouble 1\n") || !strings.Contains(f, "\nphonghop_backup_last_timestamp_seconds 0\n") {
		t.Errorf("metrics: %s", f)
	}

	person := protocol.CreatePersonRequest{Person: roster.Person{ID: "hung", Name: "Đỗ Văn Hưng"}, PIN: "730164"}
	if status, err := secretary.call("POST", "/v1/people", person, nil); status != http.StatusCreated || err != nil {
		t.Fatal(status, err)
	}
	if got := p.signIn("hung", "730164").maintenanceAlerts(t); got.Backup != "" {
		t.Errorf("another user's alerts are %+v", got)
	}

	waitForCondition(t, "the log line", func() bool {
		var log struct{ Lines []protocol.LogEntry }
		_, _ = secretary.call("GET", "/v1/server-log", nil, &log)
		return slices.ContainsFunc(log.Lines, func(l protocol.LogEntry) bool {
			return strings.Contains(l.Message, "backups are not being made")
		})
	})

	p.kill()
	if n := strings.Count(p.stderr.String(), "reconnect the disk or share"); n != 1 {
		t.Errorf("the warning was logged %d times, want 1:\n%s", n, p.stderr.String())
	}

	p = startServer(t, dir, "--backups", "-")
	secretary = p.signIn(firstSecretaryID, firstPIN)
	if got := secretary.maintenanceAlerts(t); got.Backup != "" {
		t.Errorf("with backups off, the secretary's alerts are %+v", got)
	}
	if f := secretary.metrics(t); strings.Contains(f, "phonghop_backup") || !strings.Contains(f, "\nphonghop_documents_damaged 0\n") {
		t.Errorf("metrics: %s", f)
	}

	p.kill()
	if n := strings.Count(p.stderr.String(), "scheduled backups are turned off"); n != 1 {
		t.Errorf("the warning was logged %d times, want 1:\n%s", n, p.stderr.String())
	}
	if _, err := os.Stat(filepath.Join(dir, "backups")); !os.IsNotExist(err) {
		t.Errorf("a backup folder exists although backups are off: %v", err)
	}
}
