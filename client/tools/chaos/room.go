package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	"github.com/gorilla/websocket"

	"phonghop/client/tools/chaos/ledger"
	"phonghop/server/typeset"
	"phonghop/shared/keypin"
)

// testRoom is the room under test, with its people. All simulated clients share it.
type testRoom struct {
	backend         roomBackend
	proxy           *proxy
	ledger          *ledger.Ledger
	serverKeyPin    *keypin.Pin
	http            *http.Client
	people          []person
	openSocketCount atomic.Int64 // sockets that may still deliver server messages
}

// roomBackend is the server, or the set of servers, that hosts the room.
type roomBackend interface {
	nextServerAddress() string // host:port
	checkExited() error        // returns an error if a server exited unexpectedly
	logTail() string           // returns the end of the servers' logs
}

// waitSocketsClosed waits, for at most a minute, until the clients have read all messages of a killed server. Without
// this wait, the ledger would treat a late message as a message from the restarted server.
func (tr *testRoom) waitSocketsClosed() {
	for until := time.Now().Add(time.Minute); tr.openSocketCount.Load() > 0 && time.Now().Before(until); {
		time.Sleep(10 * time.Millisecond)
	}
}

// person is a signed-in user.
type person struct{ id, token string }

// IDs and page count of the test meeting.
const (
	meetingID         = "m-1"
	runningItemID     = "i-1" // has a vote, annotations and page turns
	restrictedItemID  = "i-2" // switches between restricted and open
	advanceVoteItemID = "i-3" // is voted on before the sitting
	secretVoteItemID  = "i-4" // has a secret vote
	sharedDocumentID  = "d-1" // annotated by all users
	clearedDocumentID = "d-2" // annotated and cleared only by the chair
	pageCount         = 5
)

func newTestRoom(servers roomBackend, px *proxy) *testRoom {
	h := &testRoom{backend: servers, proxy: px, ledger: ledger.New(), serverKeyPin: keypin.New(keypin.Fingerprint{})}
	h.http = &http.Client{
		Timeout:   3 * time.Minute,
		Transport: &http.Transport{TLSClientConfig: keypin.ClientConfig(h.serverKeyPin), MaxIdleConnsPerHost: 2},
	}
	return h
}

type jsonObject = map[string]any

// sendHTTPRequest sends one HTTP request. A []byte request is sent as a PDF, anything else as JSON.
func (tr *testRoom) sendHTTPRequest(token, method, path string, request, response any) error {
	kind := "application/json"
	body, isFile := request.([]byte)
	if isFile {
		kind = "application/pdf"
	} else {
		var err error
		if body, err = json.Marshal(request); err != nil {
			return err
		}
	}

	r, err := http.NewRequestWithContext(
		context.Background(),
		method,
		"https://"+tr.backend.nextServerAddress()+path,
		bytes.NewReader(body),
	)
	if err != nil {
		return err
	}

	r.Header.Set("Content-Type", kind)
	if token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}

	resp, err := tr.http.Do(r)
	if err != nil {
		return err
	}
	defer func() { _ = resp.Body.Close() }()

	answer, err := io.ReadAll(resp.Body)
	if err != nil {
		return err
	}
	if resp.StatusCode >= http.StatusMultipleChoices {
		return fmt.Errorf("%s %s: %s: %s", method, path, resp.Status, answer)
	}
	if response == nil {
		return nil
	}

	return json.Unmarshal(answer, response)
}

// waitHealthy waits until /healthz succeeds.
func (tr *testRoom) waitHealthy() error {
	var err error
	for range 600 {
		if err = tr.sendHTTPRequest("", "GET", "/healthz", nil, nil); err == nil {
			return nil
		}
		if ended := tr.backend.checkExited(); ended != nil {
			return ended
		}
		time.Sleep(50 * time.Millisecond)
	}

	return fmt.Errorf("the server does not answer: %w\n%s", err, tr.backend.logTail())
}

// setUp waits for the server, creates the people and prepares the meeting.
func (tr *testRoom) setUp(ctx context.Context, peopleCount int) error {
	if err := tr.waitHealthy(); err != nil {
		return err
	}
	if err := errors.Join(tr.createPeople(peopleCount), ctx.Err()); err != nil {
		return err
	}
	return tr.prepareMeeting()
}

// createPeople creates people until the room has count of them, and signs them all in.
func (tr *testRoom) createPeople(count int) error {
	var room struct {
		People []struct {
			ID string `json:"id"`
		} `json:"people"`
	}
	if err := tr.sendHTTPRequest("", "GET", "/v1/room", nil, &room); err != nil {
		return err
	}

	first, err := tr.signIn(room.People[0].ID)
	if err != nil {
		return err
	}

	tr.people = []person{first}
	for i := 1; i < count; i++ {
		id := fmt.Sprintf("p-%d", i)
		in := jsonObject{"person": jsonObject{"id": id, "kind": "person", "name": fmt.Sprint("Đại biểu ", i), "order": i}, "pin": testPIN}
		if err := tr.sendHTTPRequest(first.token, "POST", "/v1/people", in, nil); err != nil {
			return err
		}
		p, err := tr.signIn(id)
		if err != nil {
			return err
		}
		tr.people = append(tr.people, p)
	}

	return nil
}

func (tr *testRoom) signIn(id string) (person, error) {
	var s struct {
		Token string `json:"token"`
	}
	in := jsonObject{"person": id, "pin": testPIN, "device": jsonObject{"id": "device-of-the-person-" + id}}
	err := tr.sendHTTPRequest("", "POST", "/v1/sessions", in, &s)
	return person{id, s.Token}, err
}

// The first three people have special roles. All others vote, annotate and reply to the invitation.
func (tr *testRoom) secretary() person { return tr.people[0] }
func (tr *testRoom) chair() person     { return tr.people[1] }
func (tr *testRoom) presenter() person { return tr.people[2] }

// sendCommand sends a command over HTTP, without recording it in the ledger.
func (tr *testRoom) sendCommand(sender person, kind string, data jsonObject) error {
	in := jsonObject{
		"client":  "test-setup",
		"command": fmt.Sprintf("c-%d", time.Now().UnixNano()),
		"body":    jsonObject{"kind": kind, "data": data},
	}
	return tr.sendHTTPRequest(sender.token, "POST", "/v1/meetings/"+meetingID+"/commands", in, nil)
}

// prepareMeeting creates and opens the meeting, so that everybody can vote and annotate.
func (tr *testRoom) prepareMeeting() error {
	var file struct {
		Hash string `json:"hash"`
	}

	content, err := samplePDF()
	if err != nil {
		return err
	}
	if err := tr.sendHTTPRequest(tr.secretary().token, "POST", "/v1/documents?name=a.pdf", content, &file); err != nil {
		return err
	}

	type step struct {
		by   person
		kind string
		data jsonObject
	}

	steps := []step{{tr.secretary(), "meeting.create", jsonObject{"title": "Phiên họp thử"}}}
	var members []string
	for i, p := range tr.people[1:] {
		members = append(members, p.id)
		part := jsonObject{"person": p.id, "name": "", "member": true}
		if i == 0 {
			part["roles"] = []string{"chair"}
		}
		steps = append(steps, step{by: tr.secretary(), kind: "participant.set", data: jsonObject{"participant": part}})
	}

	for _, id := range []string{runningItemID, restrictedItemID, advanceVoteItemID, secretVoteItemID} {
		steps = append(steps, step{
			by:   tr.secretary(),
			kind: "item.add",
			data: jsonObject{"id": id, "type": "vote", "details": jsonObject{"title": "Nội dung " + id}},
		})
	}

	for _, id := range []string{sharedDocumentID, clearedDocumentID} {
		steps = append(steps, step{
			by:   tr.secretary(),
			kind: "document.attach",
			data: jsonObject{"item": runningItemID, "document": id, "title": id, "hash": file.Hash, "name": "a.pdf"},
		})
	}

	plan := func(ahead bool, mode string) jsonObject {
		rule := jsonObject{"set": "custom", "base": "members", "need": jsonObject{"num": 1, "den": 2, "more": true}}
		options := []jsonObject{{"key": "agree", "side": "for"}, {"key": "disagree", "side": "against"}}
		return jsonObject{"question": "Thông qua?", "electors": "members", "in_advance": ahead,
			"poll": jsonObject{"method": "approve", "mode": mode, "allow_changes": mode != "secret", "options": options, "rule": rule}}
	}

	steps = append(steps,
		step{
			by:   tr.secretary(),
			kind: "vote.prepare",
			data: jsonObject{"item": runningItemID, "vote": "v-1", "plan": plan(false, "live")},
		},
		step{
			by:   tr.secretary(),
			kind: "vote.prepare",
			data: jsonObject{"item": advanceVoteItemID, "vote": "v-1", "plan": plan(true, "live")},
		},
		step{
			by:   tr.secretary(),
			kind: "vote.prepare",
			data: jsonObject{"item": secretVoteItemID, "vote": "v-1", "plan": plan(true, "secret")},
		},
		step{by: tr.secretary(), kind: "meeting.publish", data: nil},
		step{by: tr.secretary(), kind: "vote.open", data: jsonObject{"item": advanceVoteItemID, "vote": "v-1"}},
		step{by: tr.secretary(), kind: "vote.open", data: jsonObject{"item": secretVoteItemID, "vote": "v-1"}},
		step{by: tr.chair(), kind: "sitting.open", data: jsonObject{}},
		step{by: tr.secretary(), kind: "presence.record", data: jsonObject{"people": members, "as": "present"}},
		step{by: tr.chair(), kind: "item.set_state", data: jsonObject{"item": runningItemID, "to": "running"}},
		step{by: tr.chair(), kind: "presenter.give", data: jsonObject{"item": runningItemID, "to": tr.presenter().id}},
		step{by: tr.chair(), kind: "ink.open", data: jsonObject{"item": runningItemID}},
		step{by: tr.chair(), kind: "vote.open", data: jsonObject{"item": runningItemID, "vote": "v-1"}},
	)

	for _, s := range steps {
		if err := tr.sendCommand(s.by, s.kind, s.data); err != nil {
			return fmt.Errorf("%s: %w", s.kind, err)
		}
	}

	return nil
}

// samplePDF returns a PDF with pageCount empty pages.
func samplePDF() ([]byte, error) {
	d := typeset.New(typeset.Options{Title: "Tài liệu"})
	for range pageCount - 1 {
		d.NewPage()
	}
	var out bytes.Buffer
	err := d.Write(&out)
	return out.Bytes(), err
}

// dial opens a WebSocket and sends the "hello" message. The first message that the caller reads from the socket is the
// server's "welcome" message.
func (tr *testRoom) dial(p person, client, url string, streams ...string) (*websocket.Conn, error) {
	d := websocket.Dialer{TLSClientConfig: keypin.ClientConfig(tr.serverKeyPin), HandshakeTimeout: 3 * time.Second}
	ws, resp, err := d.Dial(strings.Replace(url, "https:", "wss:", 1)+"/v1/socket", http.Header{"Authorization": {"Bearer " + p.token}})
	if err != nil {
		return nil, err
	}

	_ = resp.Body.Close()
	at := []jsonObject{}
	for _, s := range streams {
		at = append(at, jsonObject{"stream": s})
	}

	err = ws.WriteJSON(jsonObject{"type": "hello", "version": 3, "client_id": client, "program": "faults", "stream_positions": at})
	if err != nil {
		return nil, errors.Join(err, ws.Close())
	}

	return ws, nil
}
