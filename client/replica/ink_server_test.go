package replica_test

import (
	"encoding/json"
	"errors"
	"slices"
	"testing"
	"time"

	"phonghop/client/replica"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/protocol"
)

// inkServer is a fake server with one meeting, a running item and its document, the shared layer, and one person's
// notes.
type inkServer struct {
	t                    *testing.T
	state                meeting.State
	notes                notes.State
	eventsByStream       map[string][]protocol.Event
	positionsByCommandID map[string][]protocol.Position
}

var (
	testLayer = meeting.LayerID{Item: "i1", Document: "d1"}
	midday    = time.Date(2026, 11, 24, 5, 0, 0, 0, time.UTC)
)

const (
	layerStream = "ink/m1/i1/d1"
	noteStream  = "private_notes/m1"
	testEpoch   = "e1"
)

func newInkServer(t *testing.T) *inkServer {
	d := &inkServer{t: t, eventsByStream: map[string][]protocol.Event{}, positionsByCommandID: map[string][]protocol.Position{}}
	for i, c := range []meeting.Command{
		meeting.Create{Description: meeting.Description{Title: "Phiên họp"}, Creator: meeting.Participant{Name: "Thư ký"}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: "an", Name: "An", Roles: []meeting.Role{meeting.Chair}}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: "binh", Name: "Bình"}},
		meeting.AddItem{ID: "i1", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Một"}},
		meeting.AttachDocument{Item: "i1", Document: "d1", Hash: string(slices.Repeat([]byte("a"), 64)), Name: "a.pdf", Pages: 5, Bytes: 9},
		meeting.Publish{},
	} {
		if code := d.execute("desk", string(rune('a'+i)), c); code != "" {
			t.Fatal(c.Kind(), code)
		}
	}

	for id, c := range map[string]meeting.Command{"open": meeting.OpenSitting{}} {
		if code := d.execute("an", id, c); code != "" {
			t.Fatal(c.Kind(), code)
		}
	}

	if code := d.execute("an", "run", meeting.SetItemState{Item: "i1", To: meeting.Running}); code != "" {
		t.Fatal(code)
	}

	return d
}

func (d *inkServer) appendEvent(stream, by, id string, body []byte) {
	seq := uint64(len(d.eventsByStream[stream]) + 1)
	d.eventsByStream[stream] = append(d.eventsByStream[stream], protocol.Event{Seq: seq, Command: id, At: midday, By: by, Body: body})
	d.positionsByCommandID[id] = append(
		slices.DeleteFunc(d.positionsByCommandID[id], func(p protocol.Position) bool { return p.Stream == stream }),
		protocol.Position{Stream: stream, Epoch: testEpoch, Seq: seq},
	)
}

// execute executes a command on the meeting.
func (d *inkServer) execute(by, id string, c meeting.Command) string {
	events, err := meeting.Decide(d.state, meeting.Actor{Person: meeting.PersonID(by), IsRoomSecretary: by == "desk"}, c, midday)
	var r *meeting.Refusal
	if errors.As(err, &r) {
		return string(r.Code)
	}

	for _, e := range events {
		body, err := meeting.EncodeBody(e.Body)
		if err != nil {
			d.t.Fatal(err)
		}
		stream := protocol.NameOf("m1", e.Stream)
		d.appendEvent(stream.String(), string(e.By), id, body)
		d.state = meeting.Apply(d.state, e)
	}

	return ""
}

// handle returns the responses to one client message.
func (d *inkServer) handle(person string, m protocol.Message) (out []protocol.Message) {
	switch m.Type {
	case protocol.TypeHello, protocol.TypeSubscribe:
		if m.Type == protocol.TypeHello {
			out = append(out, protocol.Message{Type: protocol.TypeWelcome, Person: person, Room: "r", Now: midday})
		}

		for _, at := range m.StreamPositions {
			name, _ := protocol.ParseStream(at.Stream)
			if name.Kind == meeting.StreamInk && d.state.Layers[testLayer].Hidden && !d.state.MayChair(meeting.PersonID(person)) {
				out = append(out, protocol.Message{
					Type:     protocol.TypeStream,
					Stream:   at.Stream,
					Epoch:    "hidden",
					Snapshot: json.RawMessage(`{"hidden":true}`),
				})
				continue
			}

			out = append(out, d.streamMessage(at))
		}
	case protocol.TypeCommand:
		if at, ok := d.positionsByCommandID[m.Command]; ok {
			return []protocol.Message{{Type: protocol.TypeCommandDone, Command: m.Command, PositionsAfterCommand: at}}
		}

		c, err := meeting.DecodeCommand(m.Body)
		if err != nil {
			d.t.Fatal(err)
		}

		before := map[string]int{}
		for s, l := range d.eventsByStream {
			before[s] = len(l)
		}

		var code string
		if name, _ := protocol.ParseStream(m.Stream); name.Kind == protocol.StreamPrivateNotes {
			code = d.executeNote(person, m.Command, c)
		} else {
			code = d.execute(person, m.Command, c)
		}

		if code != "" {
			return []protocol.Message{{Type: protocol.TypeCommandRefused, Command: m.Command, Stream: m.Stream, Code: code}}
		}

		for s, l := range d.eventsByStream {
			for _, e := range l[before[s]:] {
				out = append(out, protocol.Message{
					Type:    protocol.TypeEvent,
					Stream:  s,
					Seq:     e.Seq,
					Command: e.Command,
					At:      e.At,
					By:      e.By,
					Body:    e.Body,
				})
			}
		}

		out = append(out, protocol.Message{
			Type:                  protocol.TypeCommandDone,
			Command:               m.Command,
			PositionsAfterCommand: d.positionsByCommandID[m.Command],
		})
	}

	return out
}

func (d *inkServer) executeNote(person, id string, c meeting.Command) string {
	e, err := notes.Decide(d.notes, c, ink.PageBounds{}, midday)
	var r *meeting.Refusal
	if errors.As(err, &r) {
		return string(r.Code)
	}
	if e == nil {
		return ""
	}

	body, err := notes.Encode(*e)
	if err != nil {
		d.t.Fatal(err)
	}

	d.appendEvent(noteStream, person, id, body)
	d.notes = notes.Apply(d.notes, *e)
	return ""
}

func (d *inkServer) streamMessage(at protocol.Position) protocol.Message {
	m := protocol.Message{Type: protocol.TypeStream, Stream: at.Stream, Epoch: testEpoch, Seq: uint64(len(d.eventsByStream[at.Stream]))}
	if at.Epoch == testEpoch && at.Seq > 0 {
		m.Events = d.eventsByStream[at.Stream][at.Seq:]
		return m
	}

	name, _ := protocol.ParseStream(at.Stream)
	var err error
	switch {
	case name.Kind == protocol.StreamPrivateNotes:
		m.Snapshot, err = d.notes.Snapshot()
	case name.Meeting == "":
		m.Snapshot = json.RawMessage(`{}`)
	case name.Kind == meeting.StreamInk:
		m.Snapshot, err = d.state.Snapshot(meeting.InkStream(testLayer))
	case name.Item != "":
		m.Snapshot, err = d.state.Snapshot(meeting.ItemStream("i1"))
	default:
		m.Snapshot, err = d.state.Snapshot(meeting.MeetingStream())
	}

	if err != nil {
		d.t.Fatal(err)
	}

	return m
}

// tablet is a replica connected to an inkServer.
type tablet struct {
	*replica.Replica
	t                           *testing.T
	server                      *inkServer
	person                      string
	online, sending             bool
	outgoing                    []protocol.Message
	doneCommandIDs, lostStreams []string
	refusedCommands             []replica.RefusedCommand
}

func newTablet(t *testing.T, d *inkServer, person string) *tablet {
	return &tablet{t: t, server: d, person: person, Replica: replica.New(replica.Options{Person: meeting.PersonID(person), Client: "c"})}
}

func (tab *tablet) applyEffects(e replica.Effects) {
	tab.t.Helper()
	tab.doneCommandIDs = append(tab.doneCommandIDs, e.DoneCommandIDs...)
	tab.refusedCommands = append(tab.refusedCommands, e.RefusedCommands...)

	for _, l := range e.LostStreams {
		tab.lostStreams = append(tab.lostStreams, l.Stream)
	}

	if tab.online {
		tab.send(e.MessagesToSend)
	}
}

func (tab *tablet) send(all []protocol.Message) {
	tab.t.Helper()
	tab.outgoing = append(tab.outgoing, all...)
	if tab.sending {
		return // messages caused by a response are sent after the earlier responses
	}

	tab.sending = true
	for len(tab.outgoing) > 0 {
		m := tab.outgoing[0]
		tab.outgoing = tab.outgoing[1:]
		for _, answer := range tab.server.handle(tab.person, m) {
			tab.receive(answer)
		}
	}

	tab.sending = false
}

func (tab *tablet) receive(m protocol.Message) {
	tab.t.Helper()
	e, err := tab.Receive(midday, m)
	if err != nil {
		tab.t.Fatal(err)
	}
	tab.applyEffects(e)
}

func (tab *tablet) connect() {
	tab.t.Helper()
	tab.online = true
	tab.send(tab.HandleConnected(midday))
}

func (tab *tablet) disconnect() {
	tab.online = false
	tab.HandleDisconnected()
}

func (tab *tablet) addStroke(stream, id string) {
	tab.t.Helper()
	packed, err := ink.Pack([]ink.Point{{X: 1, Y: 2}}, false)
	if err != nil {
		tab.t.Fatal(err)
	}

	e, err := tab.Submit(midday, "k-"+id, stream, meeting.AddStroke{
		Item:     "i1",
		Document: "d1",
		Stroke:   ink.Stroke{ID: id, Page: 1, Version: 1, Tool: ink.Pen, Ink: packed},
	})
	if err != nil {
		tab.t.Fatal(err)
	}
	if !slices.Contains(e.ChangedStreams, stream) {
		tab.t.Errorf("%s does not show at once: %v", id, e.ChangedStreams)
	}

	tab.applyEffects(e)
}

func strokeIDs(l ink.Layer) (out []string) {
	for _, s := range l.StrokesOnPage(0) {
		out = append(out, s.ID)
	}
	return out
}

func (tab *tablet) wantLayer(want ...string) {
	tab.t.Helper()
	l, _ := tab.Layer("m1", testLayer)
	if got := strokeIDs(l); !slices.Equal(got, want) {
		tab.t.Errorf("the layer has %v, want %v", got, want)
	}
}

func (tab *tablet) wantNotes(want ...string) {
	tab.t.Helper()
	s, _ := tab.Notes("m1")
	if got := strokeIDs(s.Layer(testLayer)); !slices.Equal(got, want) {
		tab.t.Errorf("the notes have %v, want %v", got, want)
	}
}
