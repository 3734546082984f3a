package web_test

import (
	"bytes"
	"encoding/json"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

const privateReason = "nằm viện"

// everyStream lists all streams that could carry the delegate's reason.
func everyStream(person string, meetingAt protocol.Position) []protocol.Position {
	meetingAt.Stream = "meeting/m1"
	out := []protocol.Position{meetingAt}
	for _, name := range slices.Compact([]string{"room", "absence/m1", "desk/m1", "item/m1/open", "box/m1/" + person, "box/m1/" + servertest.Delegate}) {
		out = append(out, protocol.Position{Stream: name})
	}
	return out
}

// rawUntilQuiet returns the bytes that the socket receives up to the answer to
// one more subscription, which the meeting sends after everything before it.
func (s *socket) rawUntilQuiet() (all []byte) {
	s.t.Helper()
	s.send(protocol.Message{Type: protocol.TypeSubscribe, Streams: []protocol.Position{{Stream: "item/m1/marker"}}})
	for !bytes.Contains(all, []byte("item/m1/marker")) {
		_ = s.ws.SetReadDeadline(time.Now().Add(time.Minute))
		_, data, err := s.ws.ReadMessage()
		if err != nil {
			s.t.Fatal(err)
		}
		all = append(all, data...)
	}
	return all
}

func (d *device) rawGet(path string) []byte {
	d.t.Helper()
	resp := d.do("GET", path, nil, nil)
	defer func() { _ = resp.Body.Close() }()
	data, err := io.ReadAll(resp.Body)
	if err != nil {
		d.t.Fatal(err)
	}
	return data
}

func (d *device) meetingPosition() protocol.Position {
	d.t.Helper()
	var view protocol.MeetingView
	d.call("GET", "/v1/meetings/m1", nil, &view)
	return protocol.Position{Epoch: view.Streams[0].Epoch, Seq: view.Streams[0].Seq}
}

var mayKnowReason = map[string]bool{servertest.Secretary: true, servertest.Chair: true, servertest.Delegate: true, servertest.Guest: false, servertest.Screen: false}

// checkReasonAudience checks snapshots, resuming from before the answer, and HTTP.
func checkReasonAudience(t *testing.T, r *servertest.Room, before protocol.Position) {
	t.Helper()
	for person, allowed := range mayKnowReason {
		d := newSignedInDevice(t, r, person)
		for how, got := range map[string][]byte{
			"snapshot": d.connect(everyStream(person, protocol.Position{})...).rawUntilQuiet(),
			"resume":   d.connect(everyStream(person, before)...).rawUntilQuiet(),
			"HTTP":     d.rawGet("/v1/meetings/m1"),
		} {
			if has := bytes.Contains(got, []byte(privateReason)); has != allowed || !bytes.Contains(got, []byte(`"reply":"absent"`)) {
				t.Errorf("%s, %s: has the reason: %v, want %v, and the reply: %.300s", person, how, has, allowed, got)
			}
		}
		for _, path := range []string{"/v1/meetings", "/read/m1", "/v1/search?q=vien", "/v1/meetings/m1/search?q=vien", "/v1/meetings/m1/calendar", "/v1/meetings/m1/invitations"} {
			if !allowed && bytes.Contains(d.rawGet(path), []byte(privateReason)) {
				t.Errorf("%s gets the reason from %s", person, path)
			}
		}
		for _, path := range []string{"attendance", "phones", "papers/minutes.docx", "papers/minutes/text", "papers/attendance.pdf"} {
			if !allowed {
				d.expectError("GET", "/v1/meetings/m1/"+path, nil, 403, protocol.CodeNotAllowed)
			}
		}
	}
}

func TestAbsenceReasonReachesOnlyItsAudience(t *testing.T) { // [C17]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	secretary.command(testMeetingID, meeting.SetParticipant{Participant: meeting.Participant{Person: servertest.Delegate, Member: true}})
	before, live := secretary.meetingPosition(), map[string]*socket{}
	for person := range mayKnowReason {
		live[person] = newSignedInDevice(t, r, person).connect(everyStream(person, protocol.Position{})...)
		live[person].rawUntilQuiet()
	}
	newSignedInDevice(t, r, servertest.Delegate).command(testMeetingID, meeting.GiveRSVP{Reply: meeting.Absent, Reason: privateReason})
	for person, allowed := range mayKnowReason {
		if got := live[person].rawUntilQuiet(); bytes.Contains(got, []byte(privateReason)) != allowed {
			t.Errorf("%s receives the events %s", person, got)
		}
	}
	checkReasonAudience(t, r, before)

	// A chair who becomes a guest receives no later reason.
	secretary.command(testMeetingID, meeting.SetParticipant{Participant: meeting.Participant{Person: servertest.Chair, Roles: []meeting.Role{meeting.Guest}}})
	secretary.command(testMeetingID, meeting.GiveRSVP{Person: servertest.Delegate, Reply: meeting.StandsIn, Name: "Chi", Reason: "vẫn " + privateReason})
	if got := live[servertest.Chair].rawUntilQuiet(); bytes.Contains(got, []byte(privateReason)) {
		t.Errorf("the former chair receives %s", got)
	}
}

// Earlier versions wrote the reason into the meeting's own stream and snapshot.
func TestAbsenceReasonOfAnOlderVersionIsPrivateToo(t *testing.T) { // [C17]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	secretary.command(testMeetingID, meeting.SetParticipant{Participant: meeting.Participant{Person: servertest.Delegate, Member: true}})
	newSignedInDevice(t, r, servertest.Chair).command(testMeetingID, meeting.OpenSitting{})
	before := secretary.meetingPosition()
	r.Stop()
	old := engine.Entry{Stream: "meeting/m1", Seq: before.Seq + 1, CommandID: "old", At: r.Now().UTC().Truncate(time.Millisecond), By: servertest.Delegate,
		Body: json.RawMessage(`{"kind":"answer.given","v":1,"data":{"person":"delegate","reply":"absent","reason":"` + privateReason + `"}}`)}
	if err := r.Log().Append(t.Context(), engine.Batch{Owner: "meeting/m1", Entries: []engine.Entry{old}}); err != nil {
		t.Fatal(err)
	}
	for range 2 { // from the events, then from the new snapshots
		r.Start()
		checkReasonAudience(t, r, before)
		reader := newSignedInDevice(t, r, servertest.Secretary)
		for kind, want := range map[string]bool{"attendance": true, "minutes": false} {
			text := servertest.DOCXText(t, reader.rawGet("/v1/meetings/m1/papers/"+kind+".docx"))
			if strings.Contains(text, privateReason) != want {
				t.Errorf("%s has the reason = %v, want %v: %s", kind, !want, want, text)
			}
		}
		r.Stop()
	}
}
