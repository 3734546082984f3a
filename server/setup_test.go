package main

import (
	"bufio"
	"io"
	"net"
	"net/http"
	"net/url"
	"path/filepath"
	"strings"
	"testing"
)

// A server that runs as a system service cannot prompt in a terminal. It listens on the loopback address until a
// browser or the setup command creates the room, and then serves that room.
func TestSetupPageCreatesRoom(t *testing.T) {
	cmd := serverCommand(t, "serve", "--data", filepath.Join(t.TempDir(), "data"), "--listen", "127.0.0.1:0", "--no-mdns", "--first-page")
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	defer func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	}()

	lines := bufio.NewScanner(out)
	after := func(mark string) string {
		for lines.Scan() {
			if _, rest, ok := strings.Cut(lines.Text(), mark); ok {
				return strings.TrimSpace(rest)
			}
		}
		t.Fatalf("the server exited without printing %q", mark)
		return ""
	}

	at := after("at this machine, open)")
	wantHealthy(t, at, "waiting for setup")

	for _, host := range []string{"room.example.vn", "192.0.2.7"} { // host names that an attacker's page could resolve to this machine
		if status, _ := postSetupForm(t, at, host, url.Values{}); status != http.StatusForbidden {
			t.Errorf("Host %s: status %d, want 403", host, status)
		}
	}

	form := url.Values{"room": {"Phòng họp số 2"}, "secretary": {firstSecretary}, "pin": {firstPIN}, "again": {"480264"}}
	status, page := postSetupForm(t, at, "", form)
	if status != http.StatusUnprocessableEntity || !strings.Contains(page, "không giống nhau") || !strings.Contains(page, firstSecretary) {
		t.Errorf("different PINs: %d %s", status, page)
	}

	name := []string{"setup", "--at", at, "--room", "Phòng họp số 2", "--secretary", firstSecretary, "--pin"}
	if output, err := serverCommand(t, append(name, "123456")...).CombinedOutput(); err == nil ||
		!strings.Contains(string(output), "quá dễ đoán") {
		t.Errorf("a weak PIN: %v %s", err, output)
	}

	output, err := serverCommand(t, append(name, firstPIN)...).CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	if !recoveryKeyPattern.Match(output) {
		t.Errorf("setup did not print the recovery sheet: %s", output)
	}

	address := after("(address)")
	code := after("(room's code)")
	if !strings.Contains(string(output), code) || !strings.Contains(string(output), "https://127.0.0.1:") {
		t.Errorf("the room at %s with code %s was announced as %s", address, code, output)
	}

	p := &process{t: t, url: address, fingerprint: after("(key fingerprint)")}
	p.signIn(firstSecretaryID, firstPIN)
	wantHealthy(t, address, "the room is open")

	if output, err := serverCommand(t, "setup", "--at", strings.Replace(address, "https:", "http:", 1)).
		CombinedOutput(); err == nil || !strings.Contains(string(output), "already") {
		t.Errorf("a second time: %v %s", err, output)
	}
}

// wantHealthy runs the health command against url and checks its output.
func wantHealthy(t *testing.T, url, want string) {
	t.Helper()
	_, at, _ := strings.Cut(url, "://")
	if output, err := serverCommand(t, "health", "--listen", at).CombinedOutput(); err != nil || !strings.Contains(string(output), want) {
		t.Errorf("health at %s: %v %s", at, err, output)
	}
}

func TestHealthFailsWithoutServer(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	at := l.Addr().String()
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	if output, err := serverCommand(t, "health", "--listen", at).CombinedOutput(); err == nil {
		t.Errorf("health succeeded without a server: %s", output)
	}
}

func postSetupForm(t *testing.T, serverURL, host string, form url.Values) (status int, page string) {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, serverURL+"/", strings.NewReader(form.Encode()))
	if err != nil {
		t.Fatal(err)
	}

	req.Host = host
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")

	resp, err := http.DefaultClient.Do(req)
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
