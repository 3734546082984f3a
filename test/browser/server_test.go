package browser

import (
	"bufio"
	"bytes"
	"context"
	"crypto/sha256"
	"crypto/tls"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"image"
	_ "image/jpeg" // the formats of page images
	_ "image/png"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/google/uuid"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
	"phonghop/test/fixtures"
	"phonghop/test/harness"
	"phonghop/test/prereq"
)

type person = harness.Person

// testServer is a real server process with the sample meeting.
type testServer struct {
	t             testing.TB
	url           string // the server's own URL
	proxyURL      string // for browsers; goes through the proxy
	plainHTTPURL  string // plain HTTP; "" if it is disabled
	proxy         *tcpProxy
	dataDir       string
	pid           int
	people        []person
	http          *http.Client
	sessionToken  string
	clientID      string
	stop          func() // stops the server; idempotent
	meetingID     string
	item          meeting.ItemID
	presentedPage meeting.PageRef // what the chair presents
}

// webClientDir holds the built web client.
var webClientDir = filepath.Join("..", "..", "server", "internal", "web", "webclient", "files")

var sharedFixtures *fixtures.Cache

func TestMain(m *testing.M) {
	var err error
	if sharedFixtures, err = fixtures.Open(); err != nil {
		panic(err)
	}
	code := m.Run()
	_ = sharedFixtures.Close()
	os.Exit(code)
}

// buildServer builds the server with the web client embedded, or skips the test if the web client was not built.
func buildServer(t testing.TB) string {
	t.Helper()
	if _, err := os.Stat(filepath.Join(webClientDir, "built.json")); err != nil {
		prereq.SkipOrFailIfMissing(t, fmt.Errorf("run make browser first: %w", err))
	}

	program, err := serverProgram()
	if err != nil {
		t.Fatal(err)
	}

	return program
}

func serverProgram() (string, error) {
	if ready := os.Getenv("PHONGHOP_SERVER_PROGRAM"); ready != "" {
		return ready, nil
	}
	return sharedFixtures.Server()
}

func startServer(t testing.TB, extraArgs ...string) *testServer {
	t.Helper()
	return startServerWith(t, fixtures.ShortDocuments, extraArgs)
}

func startServerWithAllDocuments(t testing.TB) *testServer {
	t.Helper()
	return startServerWith(t, fixtures.AllDocuments, nil)
}

// startServerWith starts a server with the sample meeting on a free port. extraArgs holds extra command-line arguments.
func startServerWith(t testing.TB, documents fixtures.DocumentSet, extraArgs []string) *testServer {
	t.Helper()
	folder := t.TempDir()
	program := buildServer(t)
	h := &testServer{t: t, dataDir: folder}
	data := filepath.Join(folder, "data")

	var err error
	if h.people, err = sharedFixtures.CopySampleData(t.Context(), documents, data); err != nil {
		t.Fatalf("copy the sample data: %v", err)
	}

	t.Cleanup(func() {
		if err := sharedFixtures.SaveRenderedPages(documents, data); err != nil {
			t.Error(err)
		}
	})

	h.start(program, extraArgs)
	return h
}

// start starts the server and the proxy in front of it.
func (srv *testServer) start(program string, extraArgs []string) {
	srv.t.Helper()
	srv.clientID = uuid.NewString()
	srv.serve(program, extraArgs)
	srv.proxy = startProxy(srv.t, strings.TrimPrefix(srv.url, "https://"))
	srv.proxyURL = "https://" + srv.proxy.Addr().String()
	srv.http = &http.Client{
		Timeout:   time.Minute,
		Transport: &http.Transport{TLSClientConfig: keypin.ClientConfig(keypin.New(keypin.Fingerprint{}))},
	}
	srv.t.Cleanup(srv.http.CloseIdleConnections)
}

var (
	listenAddressLogPattern = regexp.MustCompile(`address=\S*:(\d+)`)
	plainHTTPPattern        = regexp.MustCompile(`also serving plain HTTP.* at=(\S+)`)
)

// serve runs the server until stop is called or the test ends.
func (srv *testServer) serve(program string, extraArgs []string) {
	srv.t.Helper()
	args := append([]string{"serve", "--data", filepath.Join(srv.dataDir, "data"), "--listen", "127.0.0.1:0", "--no-mdns"}, extraArgs...)
	cmd := exec.Command(program, args...) //nolint:gosec // built by this test

	log, err := cmd.StderrPipe()
	if err != nil {
		srv.t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		srv.t.Fatal(err)
	}

	srv.pid = cmd.Process.Pid
	port := make(chan string, 1)
	ended := make(chan struct{})

	go func() {
		defer close(ended)

		var output bytes.Buffer
		for lines := bufio.NewScanner(io.TeeReader(log, &output)); lines.Scan(); {
			if m := plainHTTPPattern.FindStringSubmatch(lines.Text()); m != nil {
				srv.plainHTTPURL = "http://" + m[1] // logged before the port, which the test waits for
			}
			if m := listenAddressLogPattern.FindStringSubmatch(lines.Text()); m != nil {
				select {
				case port <- m[1]:
				default:
				}
			}
		}

		if srv.t.Failed() {
			srv.t.Logf("server log:\n%s", output.String())
		}
	}()

	srv.stop = sync.OnceFunc(func() {
		_ = cmd.Process.Signal(syscall.SIGTERM)
		<-ended
		if err := cmd.Wait(); err != nil {
			srv.t.Errorf("the server exited with %v", err)
		}
	})

	srv.t.Cleanup(srv.stop)
	select {
	case p := <-port:
		srv.url = "https://127.0.0.1:" + p
	case <-ended:
		srv.t.Fatal("the server exited during startup")
	case <-time.After(2 * time.Minute):
		srv.t.Fatal("timed out waiting for the server to listen")
	}
}

func (srv *testServer) personWithRole(role string) person {
	srv.t.Helper()
	for _, p := range srv.people {
		if p.Role == role {
			return p
		}
	}
	srv.t.Fatalf("the sample has no %s", role)
	return person{}
}

// call sends a request with JSON or raw ([]byte) request and response bodies, and returns the status code.
func (srv *testServer) call(method, path string, reqBody, respBody any) int {
	srv.t.Helper()
	var body io.Reader
	if file, ok := reqBody.([]byte); ok {
		body = bytes.NewReader(file)
	} else if reqBody != nil {
		data, err := json.Marshal(reqBody)
		if err != nil {
			srv.t.Fatal(err)
		}
		body = bytes.NewReader(data)
	}

	req, err := http.NewRequestWithContext(context.Background(), method, srv.url+path, body)
	if err != nil {
		srv.t.Fatal(err)
	}

	req.Header.Set("Content-Type", "application/json")
	if srv.sessionToken != "" {
		req.Header.Set("Authorization", "Bearer "+srv.sessionToken)
	}

	resp, err := srv.http.Do(req)
	if err != nil {
		srv.t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()

	data, err := io.ReadAll(resp.Body)
	if err != nil {
		srv.t.Fatal(err)
	}
	if resp.StatusCode >= http.StatusBadRequest {
		srv.t.Fatalf("%s %s: %s %s", method, path, resp.Status, data)
	}

	switch o := respBody.(type) {
	case nil:
	case *[]byte:
		*o = data
	default:
		if err := json.Unmarshal(data, respBody); err != nil {
			srv.t.Fatalf("%s %s: %v", method, path, err)
		}
	}

	return resp.StatusCode
}

// signInChair signs the chair in and finds the published meeting.
func (srv *testServer) signInChair() {
	srv.t.Helper()
	srv.signInAs("chair")
}

// signInAs is like signInChair for another role. Later commands are sent in that person's name.
func (srv *testServer) signInAs(role string) {
	srv.t.Helper()
	p := srv.personWithRole(role)
	var s protocol.Session

	srv.call(
		"POST",
		"/v1/sessions",
		protocol.SignInRequest{Person: p.ID, PIN: p.PIN, Device: protocol.Device{ID: srv.clientID, Name: "test"}},
		&s,
	)

	srv.sessionToken = s.Token
	var all protocol.Meetings
	srv.call("GET", "/v1/meetings", nil, &all)

	for _, m := range all.Meetings {
		if m.Phase == string(meeting.Published) {
			srv.meetingID = m.ID
			return
		}
	}

	srv.t.Fatal("no meeting is in the published phase")
}

// sendAsChair sends commands as the chair.
func (srv *testServer) sendAsChair(commands ...meeting.Command) {
	srv.t.Helper()
	for _, c := range commands {
		body, err := meeting.EncodeCommand(c)
		if err != nil {
			srv.t.Fatal(err)
		}
		srv.call(
			"POST",
			"/v1/meetings/"+srv.meetingID+"/commands",
			protocol.CommandRequest{Client: srv.clientID, Command: uuid.NewString(), Body: body},
			nil,
		)
	}
}

// meetingState returns the meeting as the chair sees it.
func (srv *testServer) meetingState() meeting.State {
	srv.t.Helper()
	var s meeting.State
	var view protocol.MeetingView
	srv.call("GET", "/v1/meetings/"+srv.meetingID, nil, &view)

	for _, v := range view.Streams {
		name, ok := protocol.ParseStream(v.Stream)
		if !ok || name.Meeting != srv.meetingID || name.HasLimitedReaders() {
			continue
		}
		var err error
		s, err = s.Restore(name.Stream, v.Snapshot)
		if err != nil && !strings.Contains(v.Stream, "vote") {
			srv.t.Fatalf("%s: %v", v.Stream, err)
		}
	}

	return s
}

// openMeeting starts the meeting's session (sitting) and presents the first page of the first document.
func (srv *testServer) openMeeting() {
	srv.t.Helper()
	s := srv.meetingState()
	srv.item = s.Agenda[0]
	d := s.Contents[srv.item].Documents[0]
	srv.presentedPage = meeting.PageRef{Document: d.ID, Version: d.LatestVersion().Number, Page: 1}

	srv.sendAsChair(
		meeting.OpenSitting{},
		meeting.SetItemState{Item: srv.item, To: meeting.Running},
		meeting.GivePresenter{Item: srv.item, To: meeting.PersonID(srv.personWithRole("chair").ID)},
		meeting.ShowPage{Item: srv.item, PageRef: srv.presentedPage},
	)
}

// attachPDF uploads a file, adds it to an agenda item, and returns its hash.
func (srv *testServer) attachPDF(item meeting.ItemID, id, title string, pdf []byte) string {
	srv.t.Helper()
	var file protocol.UploadResponse
	srv.call("POST", "/v1/documents?name="+id+".pdf", pdf, &file)
	srv.sendAsChair(meeting.AttachDocument{Item: item, Document: meeting.DocumentID(id), Title: title, Hash: file.Hash, Name: id + ".pdf"})
	return file.Hash
}

func (srv *testServer) documentPath(item meeting.ItemID, hash string) string {
	return "/v1/meetings/" + srv.meetingID + "/items/" + string(item) + "/documents/" + hash
}

// presentPage sends the chair's command to present a page.
func (srv *testServer) presentPage(page int) {
	srv.t.Helper()
	srv.presentedPage.Page = page
	srv.sendAsChair(meeting.ShowPage{Item: srv.item, PageRef: srv.presentedPage})
}

// spkiHash returns the base64 SHA-256 of the server's public key, as Chromium expects it.
func (srv *testServer) spkiHash() string {
	srv.t.Helper()
	conn, err := tls.Dial("tcp", strings.TrimPrefix(srv.url, "https://"), &tls.Config{InsecureSkipVerify: true}) //nolint:gosec // only to read the key
	if err != nil {
		srv.t.Fatal(err)
	}
	defer func() { _ = conn.Close() }()
	sum := sha256.Sum256(conn.ConnectionState().PeerCertificates[0].RawSubjectPublicKeyInfo)
	return base64.StdEncoding.EncodeToString(sum[:])
}

// renderPage returns a page of the presented document as rendered by the server.
func (srv *testServer) renderPage(page, width int) image.Image {
	srv.t.Helper()
	s := srv.meetingState()
	var data []byte
	for _, d := range s.Contents[srv.item].Documents {
		if d.ID == srv.presentedPage.Document {
			srv.call(
				"GET",
				"/v1/meetings/"+srv.meetingID+"/items/"+string(srv.item)+"/documents/"+d.LatestVersion().Hash+"/pages/"+
					strconv.Itoa(page)+"?width="+strconv.Itoa(width),
				nil,
				&data,
			)
		}
	}

	img, _, err := image.Decode(bytes.NewReader(data))
	if err != nil {
		srv.t.Fatalf("page %d: %v", page, err)
	}

	return img
}
