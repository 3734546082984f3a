package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

var recoveryKeyPattern = regexp.MustCompile(`AGE-SECRET-KEY-1[0-9A-Z]{58}`)

func waitForCondition(t *testing.T, description string, done func() bool) {
	t.Helper()
	for end := time.Now().Add(time.Minute); !done(); time.Sleep(50 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("timed out waiting for %s", description)
		}
	}
}

// runCLI runs a command, checks its exit code and returns its output.
func runCLI(t *testing.T, wantCode int, args ...string) string {
	t.Helper()
	var out bytes.Buffer
	if code := run(args, &out, &out); code != wantCode {
		t.Fatalf("%q exited with %d: %s", args, code, out.String())
	}
	return out.String()
}

func checkTextContains(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("%q is missing from:\n%s", part, text)
		}
	}
}

func (a *apiClient) requestPage(t *testing.T, method, path, form string) (int, string) {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), method, a.url+path, strings.NewReader(form))
	if err != nil {
		t.Fatal(err)
	}

	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	req.Header.Set("Authorization", "Bearer "+a.token)

	resp, err := a.http.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()

	body, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}

	return resp.StatusCode, string(body)
}

func TestRecoverySheetIsForAdministratorsUntilConfirmed(t *testing.T) {
	dir, p := newRoom(t)
	secretary := p.signIn(firstSecretaryID, firstPIN)
	sheet := runCLI(t, 0, "backup-key", "show", "--data", dir)
	checkTextContains(t, sheet, "Phòng họp số 2", "Phiếu khôi phục", "Recovery sheet", "phonghop-server restore", "█")
	key := recoveryKeyPattern.FindString(sheet)
	code := key[len(key)-6:]

	warned := func() (bool, bool) {
		_, report := secretary.requestPage(t, "GET", "/v1/health-report?lang=en", "")
		return secretary.maintenanceAlerts(t).RecoverySheet, strings.Contains(report, "recovery sheet is not confirmed")
	}
	if atDesk, byDoctor := warned(); !atDesk || !byDoctor {
		t.Errorf("maintenance alert: %t, doctor warning: %t; want both", atDesk, byDoctor)
	}

	person := protocol.CreatePersonRequest{Person: roster.Person{ID: "hung", Name: "Đỗ Văn Hưng"}, PIN: "730164"}
	if status, err := secretary.call("POST", "/v1/people", person, nil); status != http.StatusCreated {
		t.Fatal(status, err)
	}

	confirm := func(a *apiClient, code string) int {
		status, _ := a.call("POST", "/v1/recovery-sheet/confirmation", protocol.RecoveryConfirmation{Code: code}, nil)
		return status
	}
	for want, other := range map[int]*apiClient{
		http.StatusForbidden:    p.signIn("hung", "730164"),
		http.StatusUnauthorized: {http: p.anonymousClient(), url: p.url},
	} {
		if status, _ := other.requestPage(t, "GET", "/v1/recovery-sheet", ""); status != want || confirm(other, code) != want {
			t.Errorf("somebody who is no administrator gets %d, want %d", status, want)
		}
	}

	if status := confirm(secretary, "BBBBBB"); status != http.StatusUnprocessableEntity {
		t.Errorf("a wrong code: %d", status)
	}

	status, file := secretary.requestPage(t, "GET", "/v1/recovery-sheet", "")
	if status != http.StatusOK || !strings.HasPrefix(file, "%PDF") {
		t.Errorf("the sheet: %d", status)
	}
	if status := confirm(secretary, code); status != http.StatusNoContent || secretary.maintenanceAlerts(t).RecoverySheet {
		t.Errorf("the confirmation: %d", status)
	}
	if status, _ := secretary.requestPage(t, "GET", "/v1/recovery-sheet", ""); status != http.StatusNotFound {
		t.Errorf("the sheet after the confirmation: %d", status)
	}

	_, log := secretary.requestPage(t, "GET", "/v1/audit?category=setting", "")
	checkTextContains(t, log, protocol.AuditRecoveryKeyShown, protocol.AuditRecoveryKeyStored)
	if strings.Contains(log, code) {
		t.Error("the code is in the audit log")
	}

	checkTextContains(t, runCLI(t, 1, "backup-key", "show", "--data", dir), "backup-key replace")

	next := recoveryKeyPattern.FindString(runCLI(t, 0, "backup-key", "replace", "--data", dir))
	runCLI(t, 1, "backup-key", "confirm", "--data", dir, code)
	if next == key || !secretary.maintenanceAlerts(t).RecoverySheet {
		t.Error("a replaced key must be new and unconfirmed")
	}

	runCLI(t, 0, "backup-key", "confirm", "--data", dir, next[len(next)-6:])
	p.kill()
	if strings.Contains(p.stderr.String(), "AGE-SECRET") {
		t.Error("the key is in the log")
	}
}

func TestServiceOutputHasNoRecoveryKey(t *testing.T) {
	p := launchServer(t, filepath.Join(t.TempDir(), "data"), "--room", "R", "--secretary", firstSecretary, "--pin", firstPIN)
	var out []byte
	for part := make([]byte, 4096); !bytes.Contains(out, []byte("backup-key confirm")); {
		n, err := p.stdout.Read(part)
		out = append(out, part[:n]...)
		if err != nil {
			t.Fatalf("%v: %s", err, out)
		}
	}

	p.kill()
	if strings.Contains(string(out)+p.stderr.String(), "AGE-SECRET") {
		t.Errorf("the key was printed: %s", out)
	}
}

func TestSetupPageShowsTheRecoverySheet(t *testing.T) {
	p := launchServer(t, filepath.Join(t.TempDir(), "data"), "--first-page")
	line, err := bufio.NewReader(p.stdout).ReadString('\n')
	if err != nil {
		t.Fatal(err)
	}
	form := url.Values{"room": {"R"}, "secretary": {firstSecretary}, "pin": {firstPIN}, "again": {firstPIN}}
	_, page := postSetupForm(t, regexp.MustCompile(`http://\S+`).FindString(line), "", form)
	checkTextContains(t, page, "AGE-SECRET-KEY-1", "<svg")
}

func TestBackupRunsAtMeetingBreakAndCloseAndOnRequest(t *testing.T) {
	share := t.TempDir()
	p := startServer(
		t,
		filepath.Join(t.TempDir(), "data"),
		"--backups",
		share,
		"--room",
		"R",
		"--secretary",
		firstSecretary,
		"--pin",
		firstPIN,
	)

	secretary := p.signIn(firstSecretaryID, firstPIN)
	sent := 0
	send := func(commands ...meeting.Command) {
		for _, c := range commands {
			sent++
			if answer, status, err := secretary.runCommand(fmt.Sprint("c", sent), c); status != http.StatusOK {
				t.Fatalf("%T: %d %+v %v", c, status, answer, err)
			}
		}
	}

	count := func() int {
		found, _ := filepath.Glob(filepath.Join(share, "*", "*.json"))
		return len(found)
	}

	send(
		meeting.Create{Description: meeting.Description{Title: "Họp", Starts: time.Now()}},
		meeting.SetParticipant{
			Participant: meeting.Participant{Person: firstSecretaryID, Roles: []meeting.Role{meeting.Secretary, meeting.Chair}},
		},
		meeting.AddItem{ID: "i", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}},
		meeting.Publish{},
		meeting.OpenSitting{},
	)

	for _, commands := range [][]meeting.Command{
		{meeting.PauseSitting{}, meeting.ResumeSitting{}}, {meeting.EndSitting{}}, {meeting.OpenSitting{}, meeting.Close{}},
	} {
		before := count()
		send(commands...)
		waitForCondition(t, fmt.Sprintf("a backup after %T", commands[0]), func() bool { return count() > before })
	}

	var state protocol.Backups
	asked := time.Now()
	if status, err := secretary.call("POST", "/v1/backups", nil, &state); status != http.StatusOK || state.Folder != share {
		t.Fatalf("%d, %+v, %v", status, state, err)
	}

	waitForCondition(t, "the requested backup", func() bool {
		state = protocol.Backups{}
		_, err := secretary.call("GET", "/v1/backups", nil, &state)
		return err == nil && !state.Running
	})

	if state.Last.Before(asked.Truncate(time.Second)) || len(state.Backups) != count() {
		t.Errorf("after the request: %+v", state)
	}
}

// A stalled upload makes the shutdown time out. That must not prevent the last backup.
func TestWorkBeforeAShutdownIsRestored(t *testing.T) {
	dir, p := newRoom(t)
	key := recoveryKeyPattern.FindString(runCLI(t, 0, "backup-key", "show", "--data", dir))
	create := meeting.Create{Description: meeting.Description{Title: "Họp cuối ngày", Starts: time.Now()}}

	secretary := p.signIn(firstSecretaryID, firstPIN)
	if answer, status, err := secretary.runCommand("c", create); status != http.StatusOK {
		t.Fatalf("%d %+v %v", status, answer, err)
	}

	body, upload := io.Pipe()
	defer func() { _ = upload.Close() }()

	go func() {
		request, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, secretary.url+"/v1/documents?name=a.pdf", body)
		request.Header.Set("Authorization", "Bearer "+secretary.token)
		if response, err := secretary.http.Do(request); err == nil {
			_ = response.Body.Close()
		}
	}()

	if _, err := upload.Write(append([]byte("%PDF-1.7\n"), make([]byte, 16<<20)...)); err != nil { // more than the buffers hold
		t.Fatal(err)
	}
	if err := p.cmd.Process.Signal(os.Interrupt); err != nil {
		t.Skipf("this system cannot interrupt a process: %v", err)
	}

	p.wait()
	to := filepath.Join(t.TempDir(), "data")
	runCLI(t, 0, "restore", "--data", to, "--recovery-key", key, filepath.Join(dir, "backups"))

	var list json.RawMessage
	if _, err := startServer(t, to).signIn(firstSecretaryID, firstPIN).call("GET", "/v1/meetings", nil, &list); err != nil {
		t.Fatal(err)
	}

	checkTextContains(t, string(list), create.Title)
}

func TestRestorePrintsBackupAgeAndRevokesSessions(t *testing.T) {
	dir, p := newRoom(t)
	secretary := p.signIn(firstSecretaryID, firstPIN)

	var feed protocol.TaskCalendar
	if _, err := secretary.call("POST", "/v1/task-calendar", nil, &feed); err != nil || feed.Path == "" {
		t.Fatal("no calendar feed", err)
	}

	key := recoveryKeyPattern.FindString(runCLI(t, 0, "backup-key", "show", "--data", dir))
	encrypted := filepath.Join(t.TempDir(), "room.backup")
	runCLI(t, 0, "backup", "--data", dir, encrypted)
	checkTextContains(t, runCLI(t, 0, "restore", "--lang", "en", "--check", encrypted), "origin is not checked")

	checkTextContains(
		t,
		runCLI(t, 0, "restore", "--lang", "vi", "--check", "--recovery-key", key, encrypted),
		"còn nguyên vẹn",
		"cách đây 0 phút",
	)

	checkTextContains(t, runCLI(t, 1, "restore", "--lang", "vi", "--data", dir, encrypted), "không trống")
	checkTextContains(t, runCLI(t, 1, "restore", "--lang", "vi", "--check", t.TempDir()), "không có bản sao lưu nào")
	checkTextContains(
		t,
		runCLI(t, 0, "restore", "--lang", "vi", "--data", t.TempDir(), "--recovery-key", key, encrypted),
		"mã PIN đã đổi",
		"Đã khôi phục",
	)

	checkTextContains(t, runCLI(t, 1, "restore", "--data", t.TempDir(), encrypted), "--recovery-key")
	if output := runCLI(t, 1, "restore", "--check", "--recovery-key", key[:len(key)-1], encrypted); strings.Contains(output, key[16:40]) {
		t.Errorf("a mistyped key is echoed: %s", output)
	}

	to := filepath.Join(t.TempDir(), "data")
	output := runCLI(t, 0, "restore", "--lang", "en", "--data", to, "--recovery-key", key, encrypted)
	if !regexp.MustCompile(`(?s)Its age is \d+ minutes.*people who were removed.*PINs that were changed.*is restored`).MatchString(output) {
		t.Errorf("restore printed:\n%s", output)
	}

	back := startServer(t, to)
	stale := &apiClient{http: back.anonymousClient(), url: back.url, token: secretary.token}
	if status, _ := stale.call("GET", "/v1/me", nil, nil); status != http.StatusUnauthorized {
		t.Errorf("the old token gets %d", status)
	}
	if status, _ := stale.call("GET", feed.Path, nil, nil); status != http.StatusNotFound {
		t.Errorf("the old calendar address gets %d", status)
	}
	if back.signIn(firstSecretaryID, firstPIN).maintenanceAlerts(t).RecoverySheet {
		t.Error("the restored room asks for a new recovery sheet")
	}
}
