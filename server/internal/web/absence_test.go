package web_test

import (
	"bytes"
	"io"
	"slices"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

const privateAbsenceReason = "nằm viện"

// allStreamPositions returns a subscription position for every event stream that could contain a delegate's reason for
// absence.
func allStreamPositions(person string, meetingAt protocol.Position) []protocol.Position {
	meetingAt.Stream = "meeting/m1"
	out := []protocol.Position{meetingAt}
	for _, name := range slices.Compact([]string{
		"room",
		"absence/m1",
		"secretariat/m1",
		"item/m1/open",
		"inbox/m1/" + person,
		"inbox/m1/" + servertest.Delegate,
	}) {
		out = append(out, protocol.Position{Stream: name})
	}

	return out
}

// readAllPendingBytes returns all bytes that are pending on the socket. It sends one more subscription and reads up to
// the reply, which the server sends after all earlier messages.
func (s *testWebSocket) readAllPendingBytes() (all []byte) {
	s.t.Helper()
	s.send(protocol.Message{Type: protocol.TypeSubscribe, StreamPositions: []protocol.Position{{Stream: "item/m1/marker"}}})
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

func (d *testDevice) rawGet(path string) []byte {
	d.t.Helper()
	resp := d.do("GET", path, nil, nil)
	defer func() { _ = resp.Body.Close() }()
	data, err := io.ReadAll(resp.Body)
	if err != nil {
		d.t.Fatal(err)
	}
	return data
}

func (d *testDevice) meetingPosition() protocol.Position {
	d.t.Helper()
	var view protocol.MeetingView
	d.callJSON("GET", "/v1/meetings/m1", nil, &view)
	return protocol.Position{Epoch: view.Streams[0].Epoch, Seq: view.Streams[0].Seq}
}

var maySeeAbsenceReason = map[string]bool{
	servertest.Secretary: true,
	servertest.Chair:     true,
	servertest.Delegate:  true,
	servertest.Guest:     false,
	servertest.Screen:    false,
}

// checkWhoSeesAbsenceReason checks who receives the reason for an absence: in snapshots, in events replayed from
// position before, and over HTTP.
func checkWhoSeesAbsenceReason(t *testing.T, r *servertest.Room, before protocol.Position) {
	t.Helper()
	for person, allowed := range maySeeAbsenceReason {
		d := newSignedInDevice(t, r, person)
		for how, got := range map[string][]byte{
			"snapshot": d.connect(allStreamPositions(person, protocol.Position{})...).readAllPendingBytes(),
			"resume":   d.connect(allStreamPositions(person, before)...).readAllPendingBytes(),
			"HTTP":     d.rawGet("/v1/meetings/m1"),
		} {
			has := bytes.Contains(got, []byte(privateAbsenceReason))
			if has != allowed || !bytes.Contains(got, []byte(`"reply":"absent"`)) {
				t.Errorf("%s, %s: has the reason: %v, want %v, and the reply: %.300s", person, how, has, allowed, got)
			}
		}

		for _, path := range []string{
			"/v1/meetings",
			"/read/m1",
			"/v1/search?q=vien",
			"/v1/meetings/m1/search?q=vien",
			"/v1/meetings/m1/calendar",
			"/v1/meetings/m1/invitations",
		} {
			if !allowed && bytes.Contains(d.rawGet(path), []byte(privateAbsenceReason)) {
				t.Errorf("%s gets the reason from %s", person, path)
			}
		}

		for _, path := range []string{"attendance", "phones", "reports/minutes.docx", "reports/minutes/text", "reports/attendance.pdf"} {
			if !allowed {
				d.expectError("GET", "/v1/meetings/m1/"+path, nil, 403, protocol.CodeNotAllowed)
			}
		}
	}
}

func TestAbsenceReasonReachesOnlyItsAudience(t *testing.T) { // [C17]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	secretary.runCommand(testMeetingID, meeting.SetParticipant{Participant: meeting.Participant{Person: servertest.Delegate, Member: true}})
	before := secretary.meetingPosition()

	live := map[string]*testWebSocket{}
	for person := range maySeeAbsenceReason {
		live[person] = newSignedInDevice(t, r, person).connect(allStreamPositions(person, protocol.Position{})...)
		live[person].readAllPendingBytes()
	}

	newSignedInDevice(t, r, servertest.Delegate).runCommand(testMeetingID, meeting.GiveRSVP{
		Reply:  meeting.Absent,
		Reason: privateAbsenceReason,
	})

	for person, allowed := range maySeeAbsenceReason {
		if got := live[person].readAllPendingBytes(); bytes.Contains(got, []byte(privateAbsenceReason)) != allowed {
			t.Errorf("%s receives the events %s", person, got)
		}
	}

	checkWhoSeesAbsenceReason(t, r, before)

	// When a chair's role is changed to guest, that person no longer receives other participants' reasons for absence.
	secretary.runCommand(testMeetingID, meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Chair, Roles: []meeting.Role{meeting.Guest}},
	})

	secretary.runCommand(testMeetingID, meeting.GiveRSVP{
		Person: servertest.Delegate,
		Reply:  meeting.SendsSubstitute,
		Name:   "Chi",
		Reason: "vẫn " + privateAbsenceReason,
	})

	if got := live[servertest.Chair].readAllPendingBytes(); bytes.Contains(got, []byte(privateAbsenceReason)) {
		t.Errorf("the former chair receives %s", got)
	}
}
