package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"phonghop/server/internal/export/orgsheet"
	"phonghop/server/internal/files/ocr"
	"phonghop/server/internal/files/pdf"
	"phonghop/server/internal/officialdocs/signing"
	"phonghop/server/internal/store/postgres/pgtest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// envRunAsServer makes the test binary run as the server, so that tests can start and kill it as a separate process.
const envRunAsServer = "PHONGHOP_TEST_AS_PROGRAM"

func TestMain(m *testing.M) {
	if pdf.IsWorker(os.Args) {
		os.Exit(pdf.WorkerMain(append(signing.Jobs, orgsheet.ReadJob)...))
	}
	if ocr.IsWorker(os.Args) {
		os.Exit(ocr.WorkerMain())
	}
	if os.Getenv(envRunAsServer) != "" {
		os.Exit(run(os.Args[1:], os.Stdout, os.Stderr))
	}

	os.Exit(m.Run())
}

// process is a running server.
type process struct {
	t           testing.TB
	dir         string
	cmd         *exec.Cmd
	stdout      io.Reader
	url         string
	fingerprint string
	stderr      bytes.Buffer
	once        sync.Once
	done        chan struct{}
}

func serverCommand(t testing.TB, args ...string) *exec.Cmd {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(self, args...) //nolint:gosec // the test binary
	cmd.Env = append(os.Environ(), envRunAsServer+"=1")
	return cmd
}

// startServer starts a server and waits until it prints its address.
func startServer(t testing.TB, dir string, args ...string) *process {
	t.Helper()
	p := launchServer(t, dir, args...)
	p.waitForPrintedAddress()
	return p
}

// launchServer starts a server without waiting for it to be ready.
func launchServer(t testing.TB, dir string, args ...string) *process {
	t.Helper()
	p := &process{t: t, dir: dir, done: make(chan struct{})}
	if !slices.Contains(args, "--listen") {
		args = append(args, "--listen", "127.0.0.1:0")
	}

	p.cmd = serverCommand(t, append([]string{"serve", "--data", dir, "--no-mdns"}, args...)...)
	p.cmd.Stderr = &p.stderr

	out, err := p.cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := p.cmd.Start(); err != nil {
		t.Fatal(err)
	}

	p.stdout = out
	t.Cleanup(p.kill)
	return p
}

func (p *process) waitForPrintedAddress() {
	p.t.Helper()
	lines := bufio.NewScanner(p.stdout)
	for lines.Scan() {
		if _, url, ok := strings.Cut(lines.Text(), "(address)"); ok && p.url == "" {
			p.url = strings.TrimSpace(url)
		}
		if _, fingerprint, ok := strings.Cut(lines.Text(), "(key fingerprint)"); ok {
			p.fingerprint = strings.TrimSpace(fingerprint)
			break
		}
	}

	if p.url == "" || p.fingerprint == "" {
		p.kill()
		p.t.Fatalf("the server did not start: %s", p.stderr.String())
	}

	go p.wait()
}

// kill kills the server without letting it clean up.
func (p *process) kill() {
	_ = p.cmd.Process.Kill()
	p.wait()
}

// wait waits for the server to exit.
func (p *process) wait() {
	p.once.Do(func() {
		_, _ = io.Copy(io.Discard, p.stdout)
		_ = p.cmd.Wait()
		close(p.done)
	})
	<-p.done
}

type apiClient struct {
	http  *http.Client
	url   string
	token string
}

// anonymousClient returns an HTTP client that is not signed in. It accepts only a TLS certificate that matches the
// room's key.
func (p *process) anonymousClient() *http.Client {
	p.t.Helper()
	want, err := keypin.Parse(p.fingerprint)
	if err != nil {
		p.t.Fatal(err)
	}
	tr := &http.Transport{TLSClientConfig: keypin.ClientConfig(keypin.New(want))}
	p.t.Cleanup(tr.CloseIdleConnections)
	return &http.Client{Transport: tr, Timeout: 30 * time.Second}
}

func (p *process) signIn(person, secret string) *apiClient {
	p.t.Helper()
	a := &apiClient{http: p.anonymousClient(), url: p.url}
	var s protocol.Session

	status, err := a.call("POST", "/v1/sessions", protocol.SignInRequest{Person: person, PIN: secret, Device: protocol.Device{ID: "d"}}, &s)
	if err != nil || status != http.StatusCreated {
		p.t.Fatalf("sign in: %d %v", status, err)
	}

	a.token = s.Token
	return a
}

func (a *apiClient) call(method, path string, request, out any) (int, error) {
	data, err := json.Marshal(request)
	if err != nil {
		return 0, err
	}
	return a.send(method, path, "application/json", bytes.NewReader(data), out)
}

func (a *apiClient) send(method, path, contentType string, body io.Reader, out any) (int, error) {
	req, err := http.NewRequestWithContext(context.Background(), method, a.url+path, body)
	if err != nil {
		return 0, err
	}

	req.Header.Set("Content-Type", contentType)
	if a.token != "" {
		req.Header.Set("Authorization", "Bearer "+a.token)
	}

	resp, err := a.http.Do(req)
	if err != nil {
		return 0, err
	}
	defer func() { _ = resp.Body.Close() }()

	data, err := io.ReadAll(resp.Body)
	if err != nil {
		return 0, err
	}
	if out != nil {
		_ = json.Unmarshal(data, out) // the caller checks the status
	}

	return resp.StatusCode, nil
}

func (a *apiClient) runCommand(id string, c meeting.Command) (protocol.CommandResponse, int, error) {
	var answer protocol.CommandResponse
	body, err := meeting.EncodeCommand(c)
	if err != nil {
		return answer, 0, err
	}
	status, err := a.call("POST", "/v1/meetings/m/commands", protocol.CommandRequest{Client: "test", Command: id, Body: body}, &answer)
	return answer, status, err
}

const (
	firstSecretary   = "Trần Thị Thu Vân"
	firstSecretaryID = "tran-thi-thu-van"
	firstPIN         = "480263"
)

func newRoom(t *testing.T) (dir string, p *process) {
	t.Helper()
	dir = filepath.Join(t.TempDir(), "data")
	return dir, startServer(t, dir, "--room", "Phòng họp số 2", "--secretary", firstSecretary, "--pin", firstPIN)
}

func TestFirstStartAndRestart(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	out, err := serverCommand(t, "serve", "--data", dir, "--listen", "127.0.0.1:0").CombinedOutput()
	if err == nil || !strings.Contains(string(out), "--secretary") {
		t.Errorf("an empty folder without flags: %v\n%s", err, out)
	}

	out, err = serverCommand(t, "serve", "--data", dir, "--room", "R", "--secretary", "V", "--pin", "123456").CombinedOutput()
	if err == nil || !strings.Contains(string(out), "6 digits") {
		t.Errorf("a weak PIN: %v\n%s", err, out)
	}

	first := startServer(t, dir, "--room", "Phòng họp số 2", "--secretary", firstSecretary, "--pin", firstPIN)
	first.signIn(firstSecretaryID, firstPIN)

	out, err = serverCommand(t, "serve", "--data", dir, "--listen", "127.0.0.1:0").CombinedOutput()
	if err == nil || !strings.Contains(string(out), "another server uses this data folder") {
		t.Errorf("a second server: %v\n%s", err, out)
	}

	out, err = serverCommand(t, "demo", "--data", dir).CombinedOutput()
	if err == nil {
		t.Errorf("a sample in a folder in use: %s", out)
	}
	if err := first.cmd.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}

	<-first.done
	if !first.cmd.ProcessState.Success() {
		t.Errorf("exit after SIGTERM: %s\n%s", first.cmd.ProcessState, first.stderr.String())
	}

	out, err = serverCommand(t, "demo", "--data", dir).CombinedOutput()
	if err == nil || !strings.Contains(string(out), "has a room already") {
		t.Errorf("a sample in a room's folder: %v\n%s", err, out)
	}

	second := startServer(t, dir) // a restart needs no flags and keeps the key
	if second.fingerprint != first.fingerprint {
		t.Error("the key changed after a restart")
	}

	second.signIn(firstSecretaryID, firstPIN)
	if out, err := serverCommand(t, "version").Output(); err != nil || !strings.HasPrefix(string(out), "phonghop-server ") {
		t.Errorf("version: %v %s", err, out)
	}
}

// TestAcknowledgedCommandsSurviveKill repeatedly kills the server while commands run. Every acknowledged command must
// survive and be applied only once.
func TestAcknowledgedCommandsSurviveKill(t *testing.T) {
	t.Run("SQLite", checkNoDataIsLostWhenServerIsKilled)
	t.Run("PostgreSQL", func(t *testing.T) {
		t.Setenv("PHONGHOP_DATABASE", pgtest.Start(t).Database(t))
		checkNoDataIsLostWhenServerIsKilled(t)
	})
}

func checkNoDataIsLostWhenServerIsKilled(t *testing.T) {
	dir, p := newRoom(t)
	a := p.signIn(firstSecretaryID, firstPIN)
	if _, status, err := a.runCommand("create", meeting.Create{Description: meeting.Description{Title: "Họp"}}); status != 200 {
		t.Fatal(status, err)
	}

	var mu sync.Mutex
	acked := map[string]protocol.CommandResponse{}
	for round := range 4 {
		a = p.signIn(firstSecretaryID, firstPIN)
		var wait sync.WaitGroup
		for w := range 4 {
			wait.Go(func() {
				for n := range 1000 {
					id := fmt.Sprintf("r%d-w%d-%d", round, w, n)
					c := meeting.Describe{Description: meeting.Description{Title: "Họp lần " + id}}

					answer, status, err := a.runCommand(id, c)
					if err != nil {
						return // killed
					}

					if status != http.StatusOK {
						t.Errorf("%s: %d", id, status)
						return
					}

					mu.Lock()
					acked[id] = answer
					mu.Unlock()
				}
			})
		}

		for count := 0; count < 40*(round+1); { // some commands are acknowledged, others are in flight
			mu.Lock()
			count = len(acked)
			mu.Unlock()
			time.Sleep(time.Millisecond)
		}

		p.kill()
		wait.Wait()
		p = startServer(t, dir)
	}

	a = p.signIn(firstSecretaryID, firstPIN)
	var view protocol.MeetingView
	if status, err := a.call("GET", "/v1/meetings/m", nil, &view); status != 200 {
		t.Fatal(status, err)
	}

	seq := view.Streams[0].Seq
	for id, answer := range acked {
		again, status, err := a.runCommand(id, meeting.Describe{Description: meeting.Description{Title: "Họp lần " + id}})
		if err != nil || status != 200 || again.Positions[0] != answer.Positions[0] || answer.Positions[0].Seq > seq {
			t.Fatalf("%s: acknowledged at %+v, now %+v (%d, %v); the stream is at %d",
				id, answer.Positions, again.Positions, status, err, seq)
		}
	}

	if status, err := a.call("GET", "/v1/meetings/m", nil, &view); status != 200 || view.Streams[0].Seq != seq {
		t.Errorf("retried commands advanced the stream from %d to %d (%v)", seq, view.Streams[0].Seq, err)
	}

	t.Logf("%d acknowledged commands in 4 kills, none lost", len(acked))
}

// stallingBody sends the first part of a file, then blocks until the server is killed.
type stallingBody struct {
	firstPart     io.Reader
	firstPartSent chan struct{}
	once          sync.Once
	resumeReading chan struct{}
}

func (b *stallingBody) Read(p []byte) (int, error) {
	n, err := b.firstPart.Read(p)
	if n > 0 || !errors.Is(err, io.EOF) {
		return n, err
	}
	b.once.Do(func() { close(b.firstPartSent) })
	<-b.resumeReading
	return 0, io.ErrUnexpectedEOF
}

func TestKillDuringUpload(t *testing.T) {
	dir, p := newRoom(t)
	a := p.signIn(firstSecretaryID, firstPIN)
	body := &stallingBody{
		firstPart:     bytes.NewReader(bytes.Repeat([]byte("%PDF-1.7 "), 100_000)),
		firstPartSent: make(chan struct{}),
		resumeReading: make(chan struct{}),
	}

	ended := make(chan error, 1)
	go func() {
		status, err := a.send("POST", "/v1/documents?name=a.pdf", "application/pdf", body, nil)
		if err == nil {
			err = fmt.Errorf("answered with %d", status)
			ended <- err
			return
		}
		ended <- nil
	}()

	<-body.firstPartSent
	p.kill()
	close(body.resumeReading)
	if err := <-ended; err != nil {
		t.Error(err)
	}

	p = startServer(t, dir)
	a = p.signIn(firstSecretaryID, firstPIN)
	var left []string

	err := filepath.WalkDir(filepath.Join(dir, "documents"), func(path string, d os.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			left = append(left, path)
		}
		return err
	})
	if err != nil || len(left) != 0 {
		t.Errorf("files left by the interrupted upload: %v %v", left, err)
	}

	var up protocol.Problem
	status, err := a.send("POST", "/v1/documents?name=a.pdf", "application/pdf", strings.NewReader(""), &up)
	if status != 422 || up.Code != "pdf_empty" {
		t.Errorf("an upload afterwards: %d %v %+v", status, err, up)
	}
}

func TestHelpFlagPrintsUsage(t *testing.T) {
	var out, errOut bytes.Buffer
	if code := run([]string{"serve", "--help"}, &out, &errOut); code != 0 || !strings.Contains(out.String(), "--data") {
		t.Errorf("%d %s %s", code, out.String(), errOut.String())
	}
	out.Reset()
	if code := run([]string{"nonsense"}, &out, &errOut); code == 0 {
		t.Error("an unknown command exits with 0")
	}
}
