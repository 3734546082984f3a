package web_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/protocol"
)

const notesStream = "private_notes/" + testMeetingID

func privateStrokeCommand(t testing.TB, item, document, id string, page int) meeting.AddStroke {
	t.Helper()
	packed, err := ink.Pack([]ink.Point{{X: 50, Y: 60}, {X: 200, Y: 85}}, false)
	if err != nil {
		t.Fatal(err)
	}

	return meeting.AddStroke{Item: meeting.ItemID(item), Document: meeting.DocumentID(document), Stroke: ink.Stroke{
		ID:      id,
		Page:    page,
		Version: 1,
		Tool:    ink.Note,
		Ink:     packed,
		Text:    "bí mật " + id,
	}}
}

// sendCommand sends a command on a stream and waits for the response.
func (s *testWebSocket) sendCommand(stream, id string, c meeting.Command) protocol.Message {
	s.t.Helper()
	s.send(protocol.Message{Type: protocol.TypeCommand, Command: id, Stream: stream, Body: encodeCommand(s.t, c)})
	for {
		if m := s.receive(); m.Command == id && (m.Type == protocol.TypeCommandDone || m.Type == protocol.TypeCommandRefused) {
			return m
		}
	}
}

func decodeNotesFromMessage(t testing.TB, m protocol.Message) notes.State {
	t.Helper()
	if m.Code != "" || len(m.Snapshot) == 0 {
		t.Fatalf("no snapshot: %+v", m)
	}

	s, err := notes.Restore(m.Snapshot)
	if err != nil {
		t.Fatal(err)
	}

	return s
}

// Private notes sync to all of the user's devices, immediately and after a restart.
func TestNotesSyncAcrossDevices(t *testing.T) { // [W7]
	r := servertest.New(t)
	prepareMeeting(t, r)
	d := newSignedInDevice(t, r, servertest.Delegate)
	first := d.connect(protocol.Position{Stream: notesStream})
	second := d.connect(protocol.Position{Stream: notesStream})
	decodeNotesFromMessage(t, first.readUntil(protocol.TypeStream))
	at := second.readUntil(protocol.TypeStream)

	done := first.sendCommand(notesStream, "k1", privateStrokeCommand(t, "open", "d1", "s1", 2))
	if len(done.PositionsAfterCommand) != 1 ||
		done.PositionsAfterCommand[0].Stream != notesStream ||
		done.PositionsAfterCommand[0].Seq != 1 {
		t.Fatalf("%+v", done)
	}

	e := second.readUntil(protocol.TypeEvent)
	if e.Stream != notesStream || e.Seq != 1 || e.By != servertest.Delegate || !strings.Contains(string(e.Body), "bí mật s1") {
		t.Errorf("%+v", e)
	}

	first.sendCommand(notesStream, "k2", privateStrokeCommand(t, "open", "d1", "s2", 2))
	r.Stop()
	r.Start()
	again := d.connect(protocol.Position{Stream: notesStream, Epoch: at.Epoch, Seq: 1})

	m := again.readUntil(protocol.TypeStream)
	if (len(m.Events) != 1 && len(m.Snapshot) == 0) || m.Seq != 2 || m.Epoch != at.Epoch {
		t.Errorf("resumed: %+v", m)
	}

	if done := again.sendCommand(
		notesStream,
		"k1",
		privateStrokeCommand(t, "open", "d1", "s1", 2),
	); done.Type != protocol.TypeCommandDone ||
		len(done.PositionsAfterCommand) != 0 {
		t.Errorf("the same stroke from another device: %+v", done)
	}

	fresh := d.connect(protocol.Position{Stream: notesStream})
	s := decodeNotesFromMessage(t, fresh.readUntil(protocol.TypeStream))
	if s.Layer(meeting.LayerID{Item: "open", Document: "d1"}).Len() != 2 {
		t.Errorf("%v", s.LayerIDs())
	}
}

// No other account, including administrators and the chair, can read a person's private notes.
func TestNotesArePrivate(t *testing.T) { // [W7]
	r := servertest.New(t)
	prepareMeeting(t, r)
	owner := newSignedInDevice(t, r, servertest.Delegate).connect(protocol.Position{Stream: notesStream})
	owner.readUntil(protocol.TypeStream)
	if m := owner.sendCommand(notesStream, "k1", privateStrokeCommand(t, "open", "d1", "s1", 2)); m.Type != protocol.TypeCommandDone {
		t.Fatalf("%+v", m)
	}

	for _, who := range []string{servertest.Secretary, servertest.Chair, servertest.Screen, servertest.Guest} {
		d := newSignedInDevice(t, r, who)
		var seen bytes.Buffer
		for _, path := range []string{"/v1/meetings/" + testMeetingID, "/v1/meetings"} {
			var body json.RawMessage
			d.callJSON("GET", path, nil, &body)
			seen.Write(body)
		}

		streams := []string{
			notesStream,
			"private_notes/" + servertest.Delegate,
			"private_notes/" + testMeetingID + "/" + servertest.Delegate,
			"person",
			"room",
			"meeting/" + testMeetingID,
			"item/" + testMeetingID + "/open",
			"ink/" + testMeetingID + "/open/d1",
		}

		var all []protocol.Position
		for _, s := range streams {
			all = append(all, protocol.Position{Stream: s})
		}

		s := d.connect(all...)
		for range streams {
			data, err := json.Marshal(s.readUntil(protocol.TypeStream))
			if err != nil {
				t.Fatal(err)
			}
			seen.Write(data)
		}

		// Two users can have strokes with the same ID. Erasing that ID changes only the notes of the user who sends the
		// command.
		s.sendCommand(notesStream, "erase", meeting.EraseStrokes{Item: "open", Document: "d1", IDs: []string{"s1"}})
		s.sendCommand(notesStream, "clear", meeting.ClearLayer{Item: "open", Document: "d1"})
		if strings.Contains(seen.String(), "bí mật") || strings.Contains(seen.String(), `s1`) {
			t.Errorf("%s sees the notes", who)
		}
	}

	fresh := newSignedInDevice(t, r, servertest.Delegate).connect(protocol.Position{Stream: notesStream})
	if s := decodeNotesFromMessage(t, fresh.readUntil(protocol.TypeStream)); len(s.LayerIDs()) != 1 {
		t.Error("somebody else changed the notes")
	}
}

func TestInvalidNoteCommandsAreRefused(t *testing.T) {
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	s := newSignedInDevice(t, r, servertest.Delegate).connect(protocol.Position{Stream: notesStream})
	s.readUntil(protocol.TypeStream)

	for name, c := range map[string]struct {
		stream string
		cmd    meeting.Command
		code   string
	}{
		"no such page":      {notesStream, privateStrokeCommand(t, "open", "d1", "s1", 21), protocol.CodeInvalid},
		"another command":   {notesStream, meeting.Publish{}, string(meeting.UnknownKind)},
		"no such meeting":   {"private_notes/none", privateStrokeCommand(t, "open", "d1", "s1", 1), protocol.CodeNotFound},
		"a restricted item": {notesStream, privateStrokeCommand(t, "closed", "d2", "s1", 99), ""}, // the page count is not revealed
		"an unknown item":   {notesStream, privateStrokeCommand(t, "none", "d2", "s2", 99), ""},
		"the shared layer": {
			"ink/" + testMeetingID + "/open/d1",
			privateStrokeCommand(t, "open", "d1", "s1", 1),
			string(meeting.BadState),
		},
		"invalid item ID": {notesStream, privateStrokeCommand(t, "../x", "d2", "s1", 1), protocol.CodeInvalid},
	} {
		m := s.sendCommand(c.stream, strings.ReplaceAll(name, " ", "-"), c.cmd)
		if m.Code != c.code {
			t.Errorf("%s: %+v", name, m)
		}
	}

	stranger := secretary // a room administrator who is in this meeting but not in the other
	stranger.runCommand("m2", meeting.Create{Description: meeting.Description{Title: "Phiên họp khác"}})
	s.send(protocol.Message{Type: protocol.TypeSubscribe, StreamPositions: []protocol.Position{{Stream: "private_notes/m2"}}})
	if m := s.readUntil(protocol.TypeStream); m.Code != protocol.CodeNotFound {
		t.Errorf("notes in a meeting of others: %+v", m)
	}
}

func TestRemovedParticipantKeepsNotes(t *testing.T) {
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	d := newSignedInDevice(t, r, servertest.Delegate)
	s := d.connect(protocol.Position{Stream: notesStream})
	s.readUntil(protocol.TypeStream)
	s.sendCommand(notesStream, "k1", privateStrokeCommand(t, "open", "d1", "s1", 2))
	secretary.runCommand(testMeetingID, meeting.RemoveParticipant{Person: servertest.Delegate})
	if m := s.sendCommand(notesStream, "k2", privateStrokeCommand(t, "open", "d1", "s2", 2)); m.Type != protocol.TypeCommandDone {
		t.Errorf("note after removal from the meeting: got %+v, want done", m)
	}

	if s := decodeNotesFromMessage(
		t,
		d.connect(protocol.Position{Stream: notesStream}).readUntil(protocol.TypeStream),
	); s.Layer(meeting.LayerID{Item: "open", Document: "d1"}).Len() != 2 {
		t.Error("the notes are gone")
	}

	s.send(protocol.Message{Type: protocol.TypeUnsubscribe, StreamPositions: []protocol.Position{{Stream: notesStream}}})
	for n := range 3 {
		m := s.sendCommand(notesStream, fmt.Sprint("late", n), privateStrokeCommand(t, "open", "d1", fmt.Sprint("late", n), 2))
		if m.Type != protocol.TypeCommandDone {
			t.Errorf("%+v", m)
		}
	}
}

func TestOnlyPrivateNotesHaveAMarginAndBlankPages(t *testing.T) { // [W3a]
	r := servertest.New(t)
	prepareMeeting(t, r)
	chair := newSignedInDevice(t, r, servertest.Chair)
	chair.runCommand(testMeetingID, meeting.OpenSitting{})
	chair.runCommand(testMeetingID, meeting.SetItemState{Item: "open", To: meeting.Running})

	s := chair.connect(protocol.Position{Stream: notesStream})
	for id, c := range map[string]struct {
		tool            ink.Tool
		x, y            float64
		private, shared bool
	}{
		"page":          {ink.Line, 500, 100, true, true},
		"margin":        {ink.Line, 780, 100, true, false},
		"last-sheet":    {ink.Line, 780, 8400, true, false},
		"blank-page":    {ink.BlankPage, 500, 100, true, false},
		"too-far-right": {ink.Line, 900, 100, false, false},
		"too-far-down":  {ink.Line, 500, 8600, false, false},
	} {
		add := privateStrokeCommand(t, "open", "d1", id, 1)
		add.Stroke.Tool = c.tool
		add.Stroke.Text = ""
		add.Stroke.Ink, _ = ink.Box{MaxX: c.x, MaxY: c.y}.Pack()
		private := s.sendCommand(notesStream, "p-"+id, add)
		shared := s.sendCommand("meeting/"+testMeetingID, "s-"+id, add)
		if (private.Code == "") != c.private || (shared.Code == "") != c.shared {
			t.Errorf("%s: private %q, shared %q", id, private.Code, shared.Code)
		}
	}
}
