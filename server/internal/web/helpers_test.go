package web_test

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// testDevice is a test client that uses only what SPEC.md defines.
type testDevice struct {
	t            testing.TB
	room         *servertest.Room
	token        string
	http         *http.Client
	commandCount int

	lastServices atomic.Value // a *app.Services, which identifies the server run that got the last request
}

func newSignedInDevice(t testing.TB, r *servertest.Room, person string) *testDevice {
	t.Helper()
	tr := &http.Transport{TLSClientConfig: keypin.ClientConfig(keypin.New(r.Fingerprint))}
	t.Cleanup(tr.CloseIdleConnections)
	learnRoutes(r)

	// The timeout only ends a request that hangs. Converting a document under the race detector on a busy machine takes over 20 s.
	d := &testDevice{t: t, room: r, http: &http.Client{Transport: validatingTransport{tr, t}, Timeout: 2 * time.Minute}}
	if person == "" {
		return d
	}

	var s protocol.Session
	status := d.callJSON(
		"POST",
		"/v1/sessions",
		protocol.SignInRequest{Person: person, PIN: servertest.PIN, Device: protocol.Device{ID: "d-" + person}},
		&s,
	)
	if status != http.StatusCreated || s.Token == "" || string(s.Person.ID) != person {
		t.Fatalf("sign in %s: %d %+v", person, status, s)
	}

	d.token = s.Token
	return d
}

// do sends an HTTP request. If body is nil, the request has no body.
func (d *testDevice) do(method, path string, body io.Reader, header map[string]string) *http.Response {
	d.t.Helper()
	req, err := http.NewRequestWithContext(context.Background(), method, d.room.URL+path, body)
	if err != nil {
		d.t.Fatal(err)
	}
	if d.token != "" {
		req.Header.Set("Authorization", "Bearer "+d.token)
	}
	if body != nil {
		req.Header.Set("Content-Type", "application/json")
	}

	for k, v := range header {
		req.Header.Set(k, v)
	}

	// After a restart, the transport may not yet have noticed that its connections are closed, and it never retries a POST.
	if now := d.room.Services(); d.lastServices.Swap(now) != any(now) {
		d.http.CloseIdleConnections()
	}

	resp, err := d.http.Do(req)
	if err != nil {
		d.t.Fatal(err)
	}

	return resp
}

// callJSON sends JSON and reads JSON.
func (d *testDevice) callJSON(method, path string, reqBody, respBody any) int {
	d.t.Helper()
	var body io.Reader
	if reqBody != nil {
		data, err := json.Marshal(reqBody)
		if err != nil {
			d.t.Fatal(err)
		}
		body = bytes.NewReader(data)
	}

	resp := d.do(method, path, body, nil)
	defer func() { _ = resp.Body.Close() }()

	data, err := io.ReadAll(resp.Body)
	if err != nil {
		d.t.Fatal(err)
	}

	if respBody != nil && len(data) > 0 {
		if err := json.Unmarshal(data, respBody); err != nil {
			d.t.Fatalf("%s %s: %d %v: %s", method, path, resp.StatusCode, err, data)
		}
	}

	return resp.StatusCode
}

// expectError makes a call and checks that it fails with the given status and code.
func (d *testDevice) expectError(method, path string, reqBody any, status int, code string) {
	d.t.Helper()
	var p protocol.Problem
	if got := d.callJSON(method, path, reqBody, &p); got != status || p.Code != code || p.Message == "" {
		d.t.Errorf("%s %s: %d %q (%s; %q), want %d %q", method, path, got, p.Code, p.What, p.Message, status, code)
	}
}

func encodeCommand(t testing.TB, c meeting.Command) json.RawMessage {
	t.Helper()
	body, err := meeting.EncodeCommand(c)
	if err != nil {
		t.Fatal(err)
	}
	return body
}

// runCommand runs a command over HTTP.
func (d *testDevice) runCommand(id string, c meeting.Command) {
	d.t.Helper()
	d.commandCount++
	var p protocol.Problem
	status := d.callJSON("POST", "/v1/meetings/"+id+"/commands",
		protocol.CommandRequest{Client: "http", Command: commandID(d.commandCount), Body: encodeCommand(d.t, c)}, &p)
	if status != http.StatusOK {
		d.t.Fatalf("%s: %d %s %s", c.Kind(), status, p.Code, p.What)
	}
}

func commandID(n int) string { return "c" + strconv.Itoa(n) }

// upload sends a file and returns its hash.
func (d *testDevice) upload(name string, data []byte) protocol.UploadResponse {
	d.t.Helper()
	resp := d.do("POST", "/v1/documents?name="+name, bytes.NewReader(data), map[string]string{"Content-Type": "application/pdf"})
	defer func() { _ = resp.Body.Close() }()
	var out protocol.UploadResponse
	if resp.StatusCode != http.StatusCreated || json.NewDecoder(resp.Body).Decode(&out) != nil {
		d.t.Fatalf("upload: %d", resp.StatusCode)
	}
	return out
}

const testMeetingID = "m1"

// prepareMeeting makes a published meeting: item "open" with a document of 20 pages, and item "closed" for the chair
// and the secretary only.
func prepareMeeting(t testing.TB, r *servertest.Room) (secretary *testDevice, publicHash, restrictedHash string) {
	t.Helper()
	s := newSignedInDevice(t, r, servertest.Secretary)
	s.runCommand(testMeetingID, meeting.Create{Description: meeting.Description{Title: "Phiên họp thường kỳ", Place: "Hội trường"}})

	for person, f := range map[string]meeting.Role{
		servertest.Chair:    meeting.Chair,
		servertest.Delegate: "",
		servertest.Guest:    meeting.Guest,
		servertest.Screen:   meeting.Projector,
	} {
		p := meeting.Participant{Person: meeting.PersonID(person)}
		if f != "" {
			p.Roles = []meeting.Role{f}
		}
		s.runCommand(testMeetingID, meeting.SetParticipant{Participant: p})
	}

	s.runCommand(testMeetingID, meeting.AddItem{ID: "open", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}})
	s.runCommand(testMeetingID, meeting.AddItem{
		ID:         "closed",
		Type:       meeting.ItemDecide,
		Details:    meeting.ItemDetails{Title: "Nhân sự"},
		Restricted: true,
		Audience:   []meeting.PersonID{servertest.Chair, servertest.Secretary},
	})

	publicHash = s.upload("bao-cao.pdf", servertest.PDF("report", 20)).Hash
	restrictedHash = s.upload("nhan-su.pdf", servertest.PDF("personnel", 3)).Hash
	s.runCommand(testMeetingID, meeting.AttachDocument{
		Item:     "open",
		Document: "d1",
		Title:    "Báo cáo",
		Hash:     publicHash,
		Name:     "bao-cao.pdf",
	})

	s.runCommand(testMeetingID, meeting.AttachDocument{
		Item:     "closed",
		Document: "d2",
		Title:    "Tờ trình",
		Hash:     restrictedHash,
		Name:     "nhan-su.pdf",
	})

	s.runCommand(testMeetingID, meeting.Publish{})
	return s, publicHash, restrictedHash
}

// testWebSocket is a test client's open WebSocket connection.
type testWebSocket struct {
	t  testing.TB
	ws *websocket.Conn
	// unread holds the rest of a batch of events.
	unread       []protocol.Event
	unreadStream string
}

// dial opens a socket without sending a hello.
func (d *testDevice) dial() *testWebSocket {
	d.t.Helper()
	s, err := d.tryDial("")
	if err != nil {
		d.t.Fatal(err)
	}
	return s
}

func (d *testDevice) tryDial(query string) (*testWebSocket, error) {
	dialer := websocket.Dialer{TLSClientConfig: keypin.ClientConfig(keypin.New(d.room.Fingerprint)), HandshakeTimeout: 10 * time.Second}
	header := http.Header{}
	if d.token != "" && query == "" {
		header.Set("Authorization", "Bearer "+d.token)
	}

	ws, resp, err := dialer.Dial("wss"+d.room.URL[len("https"):]+"/v1/socket"+query, header)
	if err != nil {
		return nil, err
	}

	_ = resp.Body.Close()
	d.t.Cleanup(func() { _ = ws.Close() })
	return &testWebSocket{t: d.t, ws: ws}, nil
}

// connect opens a socket, sends the hello and reads the welcome.
func (d *testDevice) connect(streams ...protocol.Position) *testWebSocket {
	d.t.Helper()
	return d.connectAs("client-"+strconv.FormatInt(socketCount.Add(1), 10), streams...)
}

// socketCount counts the opened sockets, to give each a unique client ID.
var socketCount atomic.Int64

func (d *testDevice) connectAs(client string, streams ...protocol.Position) *testWebSocket {
	d.t.Helper()
	s := d.dial()
	s.send(protocol.Message{
		Type:            protocol.TypeHello,
		Version:         protocol.Version,
		ClientID:        client,
		Program:         "test",
		StreamPositions: streams,
	})

	if m := s.receive(); m.Type != protocol.TypeWelcome || m.Room != d.room.ID || m.Now.IsZero() {
		d.t.Fatalf("welcome: %+v", m)
	}

	return s
}

func (s *testWebSocket) send(m protocol.Message) {
	s.t.Helper()
	if err := s.ws.WriteJSON(m); err != nil {
		s.t.Fatal(err)
	}
}

// receive returns the next message. It splits a batch of events into one message per event.
func (s *testWebSocket) receive() (m protocol.Message) {
	s.t.Helper()
	if len(s.unread) == 0 {
		_ = s.ws.SetReadDeadline(time.Now().Add(20 * time.Second))
		if err := s.ws.ReadJSON(&m); err != nil {
			s.t.Fatal(err)
		}
		if m.Type != protocol.TypeEvents {
			return m
		}
		s.unread = m.Events
		s.unreadStream = m.Stream
	}

	e := s.unread[0]
	s.unread = s.unread[1:]
	return protocol.Message{
		Type:    protocol.TypeEvent,
		Stream:  s.unreadStream,
		Seq:     e.Seq,
		Command: e.Command,
		At:      e.At,
		By:      e.By,
		For:     e.For,
		Body:    e.Body,
	}
}

// readUntil reads messages until one has the given type, and returns it.
func (s *testWebSocket) readUntil(kind string) protocol.Message {
	s.t.Helper()
	for {
		if m := s.receive(); m.Type == kind {
			return m
		}
	}
}

// waitForClose waits for the socket to close and returns the close code.
func (s *testWebSocket) waitForClose() int {
	s.t.Helper()
	_ = s.ws.SetReadDeadline(time.Now().Add(20 * time.Second))
	for {
		_, _, err := s.ws.ReadMessage()
		if err == nil {
			continue
		}
		if c, ok := err.(*websocket.CloseError); ok { //nolint:errorlint // gorilla never wraps it
			return c.Code
		}
		s.t.Fatalf("ended without a close code: %v", err)
	}
}
