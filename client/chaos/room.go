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

	"phonghop/client/chaos/ledger"
	"phonghop/shared/keypin"
	"phonghop/shared/typeset"
)

// testRoom is the room under test, with its people. All simulated clients share it.
type testRoom struct {
	backend     backend
	proxy       *proxy
	ledger      *ledger.Ledger
	pin         *keypin.Pin
	http        *http.Client
	people      []person
	openSockets atomic.Int64 // sockets that may still deliver server messages
}

// backend is the server, or the set of servers, that hosts the room.
type backend interface {
	nextAddress() string // host:port
	checkExited() error  // returns an error if a server exited unexpectedly
	logTail() string     // returns the end of the servers' logs
}

// waitSocketsClosed waits, for at most a minute, until all messages of a killed server have been read. Later ones
// would be attributed to its successor.
func (h *testRoom) waitSocketsClosed() {
	for until := time.Now().Add(time.Minute); h.openSockets.Load() > 0 && time.Now().Before(until); {
		time.Sleep(10 * time.Millisecond)
	}
}

// person is a signed-in user.
type person struct{ id, token string }

// IDs and page count of the test meeting.
const (
	meetingID       = "m-1"
	runningItem     = "i-1" // has a vote, annotations and page turns
	restrictedItem  = "i-2" // switches between restricted and open
	advanceVoteItem = "i-3" // is voted on before the sitting
	secretVoteItem  = "i-4" // has a secret vote
	sharedDocument  = "d-1" // everybody annotates it
	clearedDocument = "d-2" // only the chair annotates and clears it
	pageCount       = 5
)

func newTestRoom(at backend, n *proxy) *testRoom {
	h := &testRoom{backend: at, proxy: n, ledger: ledger.New(), pin: keypin.New(keypin.Fingerprint{})}
	h.http = &http.Client{Timeout: 3 * time.Minute, Transport: &http.Transport{TLSClientConfig: keypin.ClientConfig(h.pin), MaxIdleConnsPerHost: 2}}
	return h
}

type object = map[string]any

// call sends one HTTP request. A []byte in is sent as a PDF, anything else as JSON.
func (h *testRoom) call(token, method, path string, in, out any) error {
	kind := "application/json"
	body, isFile := in.([]byte)
	if isFile {
		kind = "application/pdf"
	} else {
		var err error
		if body, err = json.Marshal(in); err != nil {
			return err
		}
	}
	r, err := http.NewRequestWithContext(context.Background(), method, "https://"+h.backend.nextAddress()+path, bytes.NewReader(body))
	if err != nil {
		return err
	}
	r.Header.Set("Content-Type", kind)
	if token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	resp, err := h.http.Do(r)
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
	if out == nil {
		return nil
	}
	return json.Unmarshal(answer, out)
}

// waitHealthy waits until /healthz succeeds.
func (h *testRoom) waitHealthy() error {
	var err error
	for range 600 {
		if err = h.call("", "GET", "/healthz", nil, nil); err == nil {
			return nil
		}
		if ended := h.backend.checkExited(); ended != nil {
			return ended
		}
		time.Sleep(50 * time.Millisecond)
	}
	return fmt.Errorf("the server does not answer: %w\n%s", err, h.backend.logTail())
}

// setUp waits for the server, creates the people and prepares the meeting.
func (h *testRoom) setUp(ctx context.Context, people int) error {
	if err := h.waitHealthy(); err != nil {
		return err
	}
	if err := errors.Join(h.createPeople(people), ctx.Err()); err != nil {
		return err
	}
	return h.prepareMeeting()
}

// createPeople creates people until the room has count of them, and signs them all in.
func (h *testRoom) createPeople(count int) error {
	var room struct {
		People []struct {
			ID string `json:"id"`
		} `json:"people"`
	}
	if err := h.call("", "GET", "/v1/room", nil, &room); err != nil {
		return err
	}
	first, err := h.signIn(room.People[0].ID)
	if err != nil {
		return err
	}
	h.people = []person{first}
	for i := 1; i < count; i++ {
		id := fmt.Sprintf("p-%d", i)
		in := object{"person": object{"id": id, "kind": "person", "name": fmt.Sprint("Đại biểu ", i), "order": i}, "pin": testPIN}
		if err := h.call(first.token, "POST", "/v1/people", in, nil); err != nil {
			return err
		}
		p, err := h.signIn(id)
		if err != nil {
			return err
		}
		h.people = append(h.people, p)
	}
	return nil
}

func (h *testRoom) signIn(id string) (person, error) {
	var s struct {
		Token string `json:"token"`
	}
	in := object{"person": id, "pin": testPIN, "device": object{"id": "device-of-the-person-" + id}}
	err := h.call("", "POST", "/v1/sessions", in, &s)
	return person{id, s.Token}, err
}

// The first three people have special roles. All others vote, annotate and reply to the invitation.
func (h *testRoom) secretary() person { return h.people[0] }
func (h *testRoom) chair() person     { return h.people[1] }
func (h *testRoom) presenter() person { return h.people[2] }

// command sends a command over HTTP, without recording it in the ledger.
func (h *testRoom) command(by person, kind string, data object) error {
	in := object{"client": "test-setup", "command": fmt.Sprintf("c-%d", time.Now().UnixNano()), "body": object{"kind": kind, "data": data}}
	return h.call(by.token, "POST", "/v1/meetings/"+meetingID+"/commands", in, nil)
}

// prepareMeeting creates and opens the meeting, so that everybody can vote and annotate.
func (h *testRoom) prepareMeeting() error {
	var file struct {
		Hash string `json:"hash"`
	}
	content, err := samplePDF()
	if err != nil {
		return err
	}
	if err := h.call(h.secretary().token, "POST", "/v1/documents?name=a.pdf", content, &file); err != nil {
		return err
	}
	type step struct {
		by   person
		kind string
		data object
	}
	steps := []step{{h.secretary(), "meeting.create", object{"title": "Phiên họp thử"}}}
	for i, p := range h.people[1:] {
		part := object{"person": p.id, "name": "", "member": true}
		if i == 0 {
			part["functions"] = []string{"chair"}
		}
		steps = append(steps, step{h.secretary(), "participant.set", object{"participant": part}})
	}
	for _, id := range []string{runningItem, restrictedItem, advanceVoteItem, secretVoteItem} {
		steps = append(steps, step{h.secretary(), "item.add", object{"id": id, "type": "vote", "brief": object{"title": "Nội dung " + id}}})
	}
	for _, id := range []string{sharedDocument, clearedDocument} {
		steps = append(steps, step{h.secretary(), "document.attach", object{"item": runningItem, "document": id, "title": id, "hash": file.Hash, "name": "a.pdf"}})
	}
	plan := func(ahead bool, mode string) object {
		rule := object{"set": "own", "base": "members", "need": object{"num": 1, "den": 2, "more": true}}
		options := []object{{"key": "agree", "side": "for"}, {"key": "disagree", "side": "against"}}
		return object{"question": "Thông qua?", "electors": "members", "ahead": ahead,
			"poll": object{"method": "approve", "mode": mode, "changes": mode != "secret", "options": options, "rule": rule}}
	}
	steps = append(steps,
		step{h.secretary(), "vote.prepare", object{"item": runningItem, "vote": "v-1", "plan": plan(false, "live")}},
		step{h.secretary(), "vote.prepare", object{"item": advanceVoteItem, "vote": "v-1", "plan": plan(true, "live")}},
		step{h.secretary(), "vote.prepare", object{"item": secretVoteItem, "vote": "v-1", "plan": plan(true, "secret")}},
		step{h.secretary(), "meeting.publish", nil},
		step{h.secretary(), "vote.open", object{"item": advanceVoteItem, "vote": "v-1"}},
		step{h.secretary(), "vote.open", object{"item": secretVoteItem, "vote": "v-1"}},
		step{h.chair(), "sitting.open", object{}},
		step{h.chair(), "item.set_state", object{"item": runningItem, "to": "running"}},
		step{h.chair(), "presenter.give", object{"item": runningItem, "to": h.presenter().id}},
		step{h.chair(), "ink.open", object{"item": runningItem}},
		step{h.chair(), "vote.open", object{"item": runningItem, "vote": "v-1"}},
	)
	for _, s := range steps {
		if err := h.command(s.by, s.kind, s.data); err != nil {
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

// dial opens a WebSocket and sends hello. The first message to read is the welcome.
func (h *testRoom) dial(p person, client, url string, streams ...string) (*websocket.Conn, error) {
	d := websocket.Dialer{TLSClientConfig: keypin.ClientConfig(h.pin), HandshakeTimeout: 3 * time.Second}
	ws, resp, err := d.Dial(strings.Replace(url, "https:", "wss:", 1)+"/v1/socket", http.Header{"Authorization": {"Bearer " + p.token}})
	if err != nil {
		return nil, err
	}
	_ = resp.Body.Close()
	at := []object{}
	for _, s := range streams {
		at = append(at, object{"stream": s})
	}
	if err := ws.WriteJSON(object{"type": "hello", "version": 1, "client": client, "program": "faults", "streams": at}); err != nil {
		return nil, errors.Join(err, ws.Close())
	}
	return ws, nil
}
