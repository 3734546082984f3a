package session

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"image"
	"image/png"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

const (
	testRoomID    = "room-1"
	testMeetingID = "meeting-1"
	testUser      = meeting.PersonID("ngan")
)

// fakeServer is an in-memory room server, so that tests can use a fake clock.
type fakeServer struct {
	pdfSize      int64 // size of every PDF; 0 refuses their download
	pdfBytesSent int64

	mu                       sync.Mutex
	unreachable              bool
	dialErr                  error
	dialTimes                []time.Time
	sockets                  []*fakeSocket
	state                    meeting.State
	roster                   roster.State
	lastSeqByStream          map[string]uint64
	epoch                    string
	roomID                   string
	helloPositions           []protocol.Position
	requestedPaths           []string
	reports                  []protocol.DeviceReport
	receivedMessages         []protocol.Message    // commands, in order
	ignoreCommands           bool                  // commands are not answered
	errorCodeForAllCommands  string                // rejects every command with this code
	bodyOverrides            map[string][]byte     // response bodies, by path
	unblockPageResponses     chan struct{}         // page requests block until it is closed
	wipeScope                string                // wipe instruction sent on sign-out
	recognition              *protocol.Recognition // if set, every page is a scan
	fileStates               protocol.FileStates   // the answer to every request for them
	areFileStatesUnavailable bool
	fileStatesRequests       []protocol.FileStatesRequest
	rendererVersion          int // also added to the width of rendered pages
}

func newFakeServer(pageCounts ...int) *fakeServer {
	people := map[roster.PersonID]roster.Person{
		testUser: {ID: testUser, Kind: roster.KindPerson, Name: "Lưu Thị Hoài Ngân"},
		"van":    {ID: "van", Kind: roster.KindPerson, Name: "Trần Thu Vân", Admin: true},
	}

	f := &fakeServer{
		epoch:           "e1",
		roomID:          testRoomID,
		lastSeqByStream: map[string]uint64{},
		roster:          roster.State{Name: "Phòng 1", People: people},
		bodyOverrides:   map[string][]byte{},
	}

	van := meeting.Actor{Person: "van", IsRoomSecretary: true}
	f.execute(van, meeting.Create{
		Description: meeting.Description{Title: "Họp"},
		Creator:     meeting.Participant{Person: "van", Name: "Trần Thu Vân"},
	})
	f.execute(van, meeting.SetParticipant{
		Participant: meeting.Participant{Person: testUser, Name: "Lưu Thị Hoài Ngân", Roles: []meeting.Role{meeting.Chair}},
	})

	for i, pages := range pageCounts {
		item := meeting.ItemID(fmt.Sprint("item-", i+1))
		f.execute(van, meeting.AddItem{ID: item, Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Mục"}})
		f.execute(van, meeting.AttachDocument{
			Item:     item,
			Document: "doc",
			Title:    "Báo cáo",
			Hash:     fakeHash(i + 1),
			Name:     "a.pdf",
			Pages:    pages,
			Bytes:    1,
		})
	}

	f.execute(van, meeting.Publish{})
	return f
}

func fakeHash(n int) string { return fmt.Sprintf("%064x", n) }

// execute applies a command without notifying clients.
func (f *fakeServer) execute(a meeting.Actor, c meeting.Command) []meeting.Event {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.executeLocked(a, c)
}

func (f *fakeServer) executeLocked(a meeting.Actor, c meeting.Command) []meeting.Event {
	events, err := meeting.Decide(f.state, a, c, time.Now())
	if err != nil {
		panic(fmt.Sprintf("%s: %v", c.Kind(), err))
	}

	for _, e := range events {
		f.state = meeting.Apply(f.state, e)
		f.lastSeqByStream[streamNameOfItem(e.Item)]++
	}

	return events
}

func streamNameOfItem(item meeting.ItemID) string {
	if item == "" {
		return protocol.MeetingStream(testMeetingID)
	}
	return protocol.ItemStream(testMeetingID, string(item))
}

// dial connects a new fakeSocket. It has the type Dialer.
func (f *fakeServer) dial(context.Context) (Socket, error) {
	f.mu.Lock()
	defer f.mu.Unlock()

	f.dialTimes = append(f.dialTimes, time.Now())
	if f.dialErr != nil {
		return nil, f.dialErr
	}
	if f.unreachable {
		return nil, &Error{Code: CodeNetwork, Err: errors.New("no route")}
	}

	s := &fakeSocket{server: f, toClient: make(chan []byte, 4*replica.MaxPendingCommands), done: make(chan struct{})}
	f.sockets = append(f.sockets, s)
	return s, nil
}

// configure runs change under the lock to change the server's behaviour.
func (f *fakeServer) configure(change func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	change()
}

func (f *fakeServer) dialCount() int {
	f.mu.Lock()
	defer f.mu.Unlock()
	return len(f.dialTimes)
}

// requestedDocumentPaths lists the document paths that were fetched.
func (f *fakeServer) requestedDocumentPaths() []string {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.Clone(f.requestedPaths)
}

// deviceReports lists the reports that the device sent.
func (f *fakeServer) deviceReports() []protocol.DeviceReport {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.Clone(f.reports)
}

// receivedCommands lists the commands received.
func (f *fakeServer) receivedCommands() []protocol.Message {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.Clone(f.receivedMessages)
}

// dropConnections closes all sockets with the given code; 0 simulates a network failure.
func (f *fakeServer) dropConnections(code int) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, s := range f.sockets {
		s.closeWithCode(code)
	}
	f.sockets = nil
}

// fakeSocket is both ends of an in-memory connection.
type fakeSocket struct {
	server   *fakeServer
	toClient chan []byte // messages from the server to the client
	once     sync.Once
	done     chan struct{}
	err      error
}

func (s *fakeSocket) closeWithCode(code int) {
	s.once.Do(func() {
		s.err = errors.New("cut")
		if code != 0 {
			s.err = &CloseError{code}
		}
		close(s.done)
	})
}

func (s *fakeSocket) Read() ([]byte, error) {
	select {
	case <-s.done:
		return nil, s.err
	case data := <-s.toClient:
		return data, nil
	}
}

// Probe closes the socket after a delay if the server is silent.
func (s *fakeSocket) Probe() {
	s.server.mu.Lock()
	silent := s.server.ignoreCommands
	s.server.mu.Unlock()
	if silent {
		time.AfterFunc(3*time.Second, func() { s.closeWithCode(0) })
	}
}
func (s *fakeSocket) Close() { s.closeWithCode(0) }

func (s *fakeSocket) Write(data []byte) error {
	select {
	case <-s.done:
		return s.err
	default:
	}

	var m protocol.Message
	if err := json.Unmarshal(data, &m); err != nil {
		return err
	}

	s.server.mu.Lock()
	defer s.server.mu.Unlock()

	s.server.receive(s, m)
	return nil
}

func (s *fakeSocket) sendToClient(m protocol.Message) {
	data, err := json.Marshal(m)
	if err != nil {
		panic(err)
	}
	select {
	case s.toClient <- data:
	case <-s.done:
	}
}

func (f *fakeServer) receive(s *fakeSocket, m protocol.Message) {
	switch m.Type {
	case protocol.TypeHello:
		f.helloPositions = m.StreamPositions
		s.sendToClient(protocol.Message{
			Type:          protocol.TypeWelcome,
			Now:           time.Now().Add(time.Hour),
			Person:        string(testUser),
			Room:          f.roomID,
			RenderVersion: f.rendererVersion,
		})
		f.answerSubscriptions(s, m.StreamPositions)
	case protocol.TypeSubscribe:
		f.answerSubscriptions(s, m.StreamPositions)
	case protocol.TypeCommand:
		f.receivedMessages = append(f.receivedMessages, m)
		f.handleCommand(m)
	}
}

// answerSubscriptions responds with a snapshot for each stream that is out of date.
func (f *fakeServer) answerSubscriptions(s *fakeSocket, subscriptions []protocol.Position) {
	for _, p := range subscriptions {
		out := protocol.Message{Type: protocol.TypeStream, Stream: p.Stream, Epoch: f.epoch, Seq: f.lastSeqByStream[p.Stream]}
		name, _ := protocol.ParseStream(p.Stream)
		var err error
		switch {
		case p.Epoch == f.epoch && p.Seq == out.Seq:
		case name.Meeting == "":
			out.Snapshot, err = f.roster.Snapshot()
		case name.Meeting != testMeetingID || !f.state.MaySeeMeeting(testUser):
			out.Code = protocol.CodeNotFound
		case name.Item == "":
			out.Snapshot, err = f.state.Snapshot(meeting.MeetingStream())
		case !f.state.MaySeeItem(testUser, name.Item):
			out.Code = protocol.CodeNotAllowed
		default:
			out.Snapshot, err = f.state.Snapshot(meeting.ItemStream(name.Item))
		}

		if err != nil {
			panic(err)
		}

		s.sendToClient(out)
	}
}

func (f *fakeServer) handleCommand(m protocol.Message) {
	switch {
	case f.ignoreCommands:
		return
	case f.errorCodeForAllCommands != "":
		f.broadcast(protocol.Message{Type: protocol.TypeCommandRefused, Command: m.Command, Code: f.errorCodeForAllCommands})
		return
	}

	c, err := meeting.DecodeCommand(m.Body)
	if err != nil {
		panic(err)
	}

	at := f.broadcastEvents(f.executeLocked(meeting.Actor{Person: testUser}, c), string(testUser), m.Command)
	f.broadcast(protocol.Message{Type: protocol.TypeCommandDone, Command: m.Command, PositionsAfterCommand: at})
}

func (f *fakeServer) broadcast(m protocol.Message) {
	for _, s := range f.sockets {
		s.sendToClient(m)
	}
}

func (f *fakeServer) broadcastEvents(events []meeting.Event, actor, commandID string) (positions []protocol.Position) {
	first := map[string]uint64{}
	for _, e := range events {
		name := streamNameOfItem(e.Item)
		first[name]++
	}

	for name, n := range first {
		first[name] = f.lastSeqByStream[name] - n
	}

	for _, e := range events {
		name := streamNameOfItem(e.Item)
		first[name]++

		body, err := meeting.EncodeBody(e.Body)
		if err != nil {
			panic(err)
		}

		f.broadcast(protocol.Message{
			Type:    protocol.TypeEvent,
			Stream:  name,
			Seq:     first[name],
			At:      e.At,
			By:      actor,
			For:     string(e.For),
			Command: commandID,
			Body:    body,
		})

		positions = append(positions, protocol.Position{Stream: name, Epoch: f.epoch, Seq: first[name]})
	}

	return positions
}

// executeAsSecretary applies a command as the secretary and broadcasts its events.
func (f *fakeServer) executeAsSecretary(c meeting.Command) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.broadcastEvents(f.executeLocked(meeting.Actor{Person: "van", IsRoomSecretary: true}, c), "van", "")
}

// RoundTrip implements http.RoundTripper.
func (f *fakeServer) RoundTrip(r *http.Request) (*http.Response, error) {
	if f.unblockPageResponses != nil && strings.Contains(r.URL.RequestURI(), "width=") {
		select {
		case <-f.unblockPageResponses:
		case <-r.Context().Done():
			return nil, r.Context().Err()
		}
	}

	f.mu.Lock()
	defer f.mu.Unlock()

	if f.unreachable {
		return nil, errors.New("no route")
	}

	path := strings.TrimPrefix(r.URL.RequestURI(), "/v1/meetings/"+testMeetingID+"/items/")
	var body []byte
	status := http.StatusOK
	switch {
	case r.URL.Path == "/v1/meetings":
		body = must(json.Marshal(protocol.Meetings{
			FileStatesVersion: f.fileStates.Version,
			Meetings:          []protocol.MeetingSummary{{ID: testMeetingID, Title: "Họp", Phase: string(f.state.Phase)}},
		}))
	case r.URL.Path == "/v1/me":
		status = http.StatusUnauthorized
		body = must(json.Marshal(protocol.Problem{Code: protocol.CodeSignInRequired, Wipe: f.wipeScope}))
	case r.URL.Path == "/v1/devices/current":
		var report protocol.DeviceReport
		status = http.StatusNoContent
		if json.NewDecoder(r.Body).Decode(&report) == nil {
			f.reports = append(f.reports, report)
		}
	case r.URL.Path == protocol.ConfirmRecall.With(protocol.RecallConfirmation{}).Call.Path:
		var confirmed protocol.RecallConfirmation
		must(0, json.NewDecoder(r.Body).Decode(&confirmed))
		f.fileStates.Delete = slices.DeleteFunc(f.fileStates.Delete, func(c protocol.FileCopy) bool {
			return slices.Contains(confirmed.Deleted, c)
		})
		status = http.StatusNoContent
	case r.URL.Path == "/v1/file-states" && f.areFileStatesUnavailable:
		status = http.StatusServiceUnavailable
		body = must(json.Marshal(protocol.Problem{Code: protocol.CodeUnavailable}))
	case r.URL.Path == "/v1/file-states":
		var request protocol.FileStatesRequest
		must(0, json.NewDecoder(r.Body).Decode(&request))
		f.fileStatesRequests = append(f.fileStatesRequests, request)
		body = must(json.Marshal(f.fileStates))
	case f.bodyOverrides[path] != nil:
		f.requestedPaths = append(f.requestedPaths, path)
		body = f.bodyOverrides[path]
		delete(f.bodyOverrides, path)
	case f.scanResponse(r.URL.Path) != nil:
		f.requestedPaths = append(f.requestedPaths, path)
		body = f.scanResponse(r.URL.Path)
	case strings.HasSuffix(r.URL.Path, "/info"):
		f.requestedPaths = append(f.requestedPaths, path)
		body = f.documentInfo(path)
	case r.Header.Get("Range") != "" && f.pdfSize > 0:
		f.requestedPaths = append(f.requestedPaths, path)
		recorder := httptest.NewRecorder()
		http.ServeContent(recorder, r, "", time.Time{}, bytes.NewReader(fakePDF(f.pdfSize)))
		status = recorder.Code
		body = recorder.Body.Bytes()
		f.pdfBytesSent += int64(len(body))
	case strings.Contains(path, "width="):
		f.requestedPaths = append(f.requestedPaths, path)
		body = pagePNG(40+f.rendererVersion, 56)
	default:
		status = http.StatusNotFound
	}

	return &http.Response{StatusCode: status, Header: http.Header{}, Body: io.NopCloser(bytes.NewReader(body)), Request: r}, nil
}

func (f *fakeServer) documentInfo(path string) []byte {
	for _, c := range f.state.Contents {
		for _, d := range c.Documents {
			if v := d.LatestVersion(); strings.Contains(path, v.Hash) {
				info := protocol.DocumentInfo{Hash: v.Hash, Pages: v.Pages, Provisional: f.recognition != nil && f.recognition.Running}
				for range v.Pages {
					info.Sizes = append(info.Sizes, [2]float64{595, 842})
				}
				return must(json.Marshal(info))
			}
		}
	}

	return []byte("{}")
}

func pagePNG(w, h int) []byte {
	var b bytes.Buffer
	if err := png.Encode(&b, image.NewGray(image.Rect(0, 0, w, h))); err != nil {
		panic(err)
	}
	return b.Bytes()
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// startSession starts a session connected to the fake server.
func startSession(t *testing.T, f *fakeServer, area *cache.Area, onRefused func(replica.RefusedCommand)) *Session {
	t.Helper()
	return startSessionWith(t, f, Options{UserCache: area, OnCommandRefused: onRefused})
}

// startSessionWith is like startSession, with further options.
func startSessionWith(t *testing.T, f *fakeServer, o Options) *Session {
	t.Helper()
	server := NewServer("https://192.0.2.1:8443", keypin.New(keypin.Fingerprint{}))
	server.client = &http.Client{Transport: f}
	o.Server = server
	o.Me = f.roster.People[testUser]
	o.DeviceID = "device-1"
	o.ClientVersion = "test"
	o.Dial = f.dial
	s := Start(o)
	t.Cleanup(s.Close)

	return s
}
