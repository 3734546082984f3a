package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/task"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// recording holds the HTTP and WebSocket traffic of a release. At is the server's time at its start.
type recording struct {
	At        time.Time  `json:"at"`
	Exchanges []exchange `json:"exchanges"`
}

// exchange is an HTTP request with its response or, if Request is empty, a WebSocket message with those that answer it.
type exchange struct {
	Request  string            `json:"request,omitempty"` // method and path
	Sent     json.RawMessage   `json:"sent,omitempty"`
	Status   int               `json:"status,omitempty"`
	Received []json.RawMessage `json:"received"`
}

// replayClient sends exchanges to a room. The first must be the sign-in.
type replayClient struct {
	t      *testing.T
	room   *servertest.Room
	api    *apiClient
	socket *websocket.Conn
}

func newReplayClient(t *testing.T, room *servertest.Room) *replayClient {
	p := &process{t: t, fingerprint: room.Fingerprint.String()}
	return &replayClient{t: t, room: room, api: &apiClient{http: p.anonymousClient(), url: room.URL}}
}

func (c *replayClient) call(request string, body json.RawMessage) (status int, response json.RawMessage) {
	method, path, _ := strings.Cut(request, " ")
	status, err := c.api.send(method, path, "application/json", bytes.NewReader(body), &response)
	noError(c.t, err)

	if c.api.token == "" {
		var session protocol.Session
		noError(c.t, json.Unmarshal(response, &session))
		c.api.token = session.Token
	}

	return status, response
}

// writeAndRead sends a message, and passes the server's messages to isLast until that returns true.
func (c *replayClient) writeAndRead(message json.RawMessage, isLast func(json.RawMessage) bool) error {
	if c.socket == nil {
		dialer := websocket.Dialer{TLSClientConfig: keypin.ClientConfig(keypin.New(c.room.Fingerprint))}
		socket, response, err := dialer.Dial(strings.Replace(c.room.URL, "https", "wss", 1)+"/v1/socket", http.Header{
			"Authorization": {"Bearer " + c.api.token},
		})
		noError(c.t, err)
		c.t.Cleanup(func() {
			_ = response.Body.Close()
			_ = socket.Close()
		})
		c.socket = socket
	}

	err := errors.Join(c.socket.SetReadDeadline(time.Now().Add(time.Minute)), c.socket.WriteMessage(websocket.TextMessage, message))
	for err == nil {
		var data []byte
		if _, data, err = c.socket.ReadMessage(); err == nil && isLast(data) {
			break
		}
	}

	return err
}

// record reads the room of newRoomWithAllDataKinds, and then continues its meeting.
func record(t *testing.T, room *servertest.Room, at time.Time) recording {
	out := recording{At: at}
	c := newReplayClient(t, room)
	must := func(data []byte, err error) json.RawMessage {
		noError(t, err)
		return data
	}
	call := func(request string, body json.RawMessage) {
		status, response := c.call(request, body)
		out.Exchanges = append(out.Exchanges, exchange{request, body, status, []json.RawMessage{response}})
	}

	writeAndRead := func(m protocol.Message) {
		e := exchange{Sent: must(json.Marshal(m))}
		awaited := max(len(m.StreamPositions), 1)
		noError(t, c.writeAndRead(e.Sent, func(data json.RawMessage) bool {
			var got protocol.Message
			noError(t, json.Unmarshal(data, &got))
			if got.Type != protocol.TypePresence {
				e.Received = append(e.Received, data)
			}
			if got.Type == protocol.TypeStream || got.Type == protocol.TypeCommandDone || got.Type == protocol.TypeCommandRefused {
				awaited--
			}
			return awaited == 0
		}))

		out.Exchanges = append(out.Exchanges, e)
	}

	send := func(stream string, body json.RawMessage) {
		writeAndRead(protocol.Message{Type: protocol.TypeCommand, Stream: stream, Command: fmt.Sprint(len(out.Exchanges)), Body: body})
	}
	call("POST /v1/sessions", must(json.Marshal(protocol.SignInRequest{
		Person: firstSecretaryID,
		PIN:    firstPIN,
		Device: protocol.Device{ID: "tablet"},
	})))

	state, err := room.Services().Registry.Meetings().UnfilteredState(t.Context(), "m")
	noError(t, err)

	hash := state.Contents["i"].Documents[0].LatestVersion().Hash
	for _, path := range []string{
		"me",
		"meetings",
		"meetings/m",
		"meetings/missing",
		"meetings/m/items/i/documents/" + hash + "/info",
		"meetings/m/search?q=hai",
		"meetings/m/items/i/votes/open",
		"meetings/m/items/i/votes/secret",
		"meetings/m/items/i/votes/secret/ballots",
		"register",
		"notes",
	} {
		call("GET /v1/"+path, nil)
	}

	hello := protocol.Message{
		Type:     protocol.TypeHello,
		Version:  protocol.Version,
		ClientID: "tablet",
		Program:  "phonghop " + *releaseToRecord,
	}

	for _, stream := range []string{
		protocol.RoomStream,
		protocol.MeetingStream("m"),
		protocol.ItemStream("m", "i"),
		protocol.InkStream("m", "i", "d"),
		protocol.PrivateStream("m"),
	} {
		hello.StreamPositions = append(hello.StreamPositions, protocol.Position{Stream: stream})
	}

	writeAndRead(hello)
	note := textNoteStroke()
	note.ID = "later"
	send(protocol.PrivateStream("m"), must(meeting.EncodeCommand(meeting.AddStroke{Item: "i", Document: "d", Stroke: note})))
	send(protocol.TasksStream(firstSecretaryID), must(task.EncodeCommand(task.Assign{
		Ref:         task.Ref{Task: "later"},
		Description: "Lập dự toán",
		Assignee:    task.Party{Person: firstSecretaryID},
	})))

	for _, command := range []meeting.Command{
		meeting.RecordPresence{People: []meeting.PersonID{firstSecretaryID}, As: attendance.Present},
		meeting.GivePresenter{Item: "i", To: firstSecretaryID},
		meeting.ShowPage{Item: "i", PageRef: meeting.PageRef{Document: "d", Version: 1, Page: 2}},
		meeting.AddStroke{Item: "i", Document: "d", Stroke: note},
		meeting.PrepareVote{Item: "i", Vote: "later", Plan: votePlan(poll.NamesShownLive)},
		meeting.OpenVote{Item: "i", Vote: "later"},
		meeting.CastVote{Item: "i", Vote: "later", Ballot: poll.Ballot{Marks: []int{0}}},
		meeting.CloseVote{Item: "i", Vote: "later"},
		meeting.AnnounceVote{Item: "i", Vote: "later"},
		meeting.RecordConclusion{Item: "i", Text: "Thống nhất."},
		meeting.OpenVote{Item: "i", Vote: "missing"}, // a refusal
		meeting.Close{},
	} {
		send(protocol.MeetingStream("m"), must(meeting.EncodeCommand(command)))
	}

	return out
}

// replay sends the recorded requests. Each answer must have everything that the recorded one had.
func (r recording) replay(t *testing.T, room *servertest.Room) {
	c := newReplayClient(t, room)
	var unmatched []json.RawMessage // an event may arrive before or after its command's answer
	for _, e := range r.Exchanges {
		if e.Request != "" {
			status, response := c.call(e.Request, e.Sent)
			if difference := missingFrom(response, e.Received[0]); status != e.Status || difference != "" {
				t.Errorf("%s: status %d, was %d; %s", e.Request, status, e.Status, difference)
			}
			continue
		}

		e = e.withCurrentVersion(t)
		awaited := slices.Clone(e.Received)
		err := c.writeAndRead(e.Sent, func(got json.RawMessage) bool {
			unmatched = append(unmatched, got)
			awaited = slices.DeleteFunc(awaited, func(want json.RawMessage) bool {
				return slices.ContainsFunc(unmatched, func(got json.RawMessage) bool { return missingFrom(got, want) == "" })
			})
			return len(awaited) == 0
		})
		if err != nil {
			t.Fatalf("after %s: %v\nawaited %s\nreceived %s", e.Sent, err, awaited, unmatched)
		}

		unmatched = slices.DeleteFunc(unmatched, func(got json.RawMessage) bool {
			return slices.ContainsFunc(e.Received, func(want json.RawMessage) bool { return missingFrom(got, want) == "" })
		})
	}
}

// sentMessages returns the WebSocket messages of the client, beginning with its hello.
func (r recording) sentMessages(t *testing.T) (out []protocol.Message) {
	for _, e := range r.Exchanges {
		if e.Request == "" {
			var m protocol.Message
			noError(t, json.Unmarshal(e.Sent, &m))
			out = append(out, m)
		}
	}

	return out
}

// withCurrentVersion returns a WebSocket exchange with today's protocol version in its hello and welcome.
func (e exchange) withCurrentVersion(t *testing.T) exchange {
	update := func(message json.RawMessage) json.RawMessage {
		var fields map[string]json.RawMessage
		noError(t, json.Unmarshal(message, &fields))
		if fields["version"] != nil {
			fields["version"] = fmt.Append(nil, protocol.Version)
		}

		updated, err := json.Marshal(fields)
		noError(t, err)
		return updated
	}

	out := exchange{Sent: update(e.Sent)}
	for _, message := range e.Received {
		out.Received = append(out.Received, update(message))
	}
	return out
}

// checkCommandsAreKnown decodes the client's commands, which it may send after its update.
func (r recording) checkCommandsAreKnown(t *testing.T) {
	for _, m := range r.sentMessages(t)[1:] {
		_, meetingErr := meeting.DecodeCommand(m.Body)
		_, taskErr := task.DecodeCommand(m.Body)
		if meetingErr != nil && taskErr != nil {
			t.Errorf("%s: %v", m.Body, meetingErr)
		}
	}
}

// checkClientReadsIt decodes the server's messages as a client does. No field or event may be unknown.
func (r recording) checkClientReadsIt(t *testing.T) {
	var state meeting.State
	for _, e := range r.Exchanges {
		for _, data := range e.Received {
			var m protocol.Message
			if e.Request != "" {
				continue
			}

			noError(t, json.Unmarshal(data, &m))
			again, err := json.Marshal(m)
			if difference := missingFrom(again, data); err != nil || difference != "" {
				t.Errorf("%s: %v %s", m.Type, err, difference)
			}

			name, _ := protocol.ParseStream(m.Stream)
			if name.Meeting == "" || name.Kind == protocol.StreamPrivateNotes {
				continue
			}

			if m.Snapshot != nil {
				state, err = state.Restore(name.Stream, m.Snapshot)
				noError(t, err)
			}

			if m.Body != nil {
				m.Events = append(m.Events, protocol.Event{At: m.At, By: m.By, Body: m.Body})
			}

			for _, event := range m.Events {
				body, err := meeting.DecodeBody(event.Body)
				if _, isUnknown := body.(meeting.UnknownBody); err != nil || isUnknown {
					t.Fatalf("%s: %v", event.Body, err)
				}
				state = meeting.Apply(state, meeting.Event{Stream: name.Stream, At: event.At, By: meeting.PersonID(event.By), Body: body})
			}
		}
	}

	if vote, _ := state.Contents["i"].FindVote("later"); state.Phase != meeting.Closed || vote.Result.Verdict != poll.Passed {
		t.Errorf("the meeting ends as %s, and its last vote as %q", state.Phase, vote.Result.Verdict)
	}
}

// varyingFields differ between runs, as do all times.
var varyingFields = []string{"token", "epoch", "message", "render_version"}

// missingFrom names the first value of the JSON text want that got lacks or has changed, or returns "". got may have more fields.
func missingFrom(got, want json.RawMessage) string {
	var g, w any
	if err := errors.Join(json.Unmarshal(got, &g), json.Unmarshal(want, &w)); err != nil {
		return err.Error()
	}
	return compareJSON("", g, w)
}

func compareJSON(path string, got, want any) (difference string) {
	switch want := want.(type) {
	case map[string]any:
		object, _ := got.(map[string]any)
		for key, value := range want {
			if object[key] == nil || !slices.Contains(varyingFields, key) {
				difference = cmp.Or(difference, compareJSON(path+"."+key, object[key], value))
			}
		}
		return difference
	case []any:
		if list, _ := got.([]any); len(list) == len(want) {
			for i := range want {
				difference = cmp.Or(difference, compareJSON(fmt.Sprint(path, "[", i, "]"), list[i], want[i]))
			}
			return difference
		}
	default:
		if got == want || (isTime(got) && isTime(want)) {
			return ""
		}
	}

	return fmt.Sprintf("%s is %v, was %v", path, got, want)
}

func isTime(v any) bool {
	_, err := time.Parse(time.RFC3339, fmt.Sprint(v))
	return err == nil
}
