package replica_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"testing"

	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// The user's strokes show immediately, online and offline, and are merged exactly once on reconnect.
func TestSharedLayerAcrossDisconnect(t *testing.T) {
	d := newInkServer(t)
	x := newTablet(t, d, "an")
	x.applyEffects(x.OpenMeeting("m1"))
	x.connect()
	x.applyEffects(x.OpenLayer("m1", testLayer))
	if s, _ := x.Status(layerStream); s != replica.Live {
		t.Fatalf("the layer is %v", s)
	}

	x.addStroke(layerStream, "s1")
	x.wantLayer("s1")
	x.disconnect()
	x.addStroke(layerStream, "s2")
	x.wantLayer("s1", "s2")
	x.addStroke(layerStream, "s3")
	if code := d.execute("an", "other", meeting.OpenInk{Item: "i1"}); code != "" {
		t.Fatal(code)
	}

	code := d.execute("binh", "other2", meeting.AddStroke{
		Item:     "i1",
		Document: "d1",
		Stroke:   d.state.Layers[testLayer].StrokesOnPage(0)[0],
	})
	if code != string(meeting.IDAlreadyUsed) {
		t.Fatal(code)
	}

	other := d.state.Layers[testLayer].StrokesOnPage(0)[0]
	other.ID = "b1"
	if code := d.execute("binh", "other3", meeting.AddStroke{Item: "i1", Document: "d1", Stroke: other}); code != "" {
		t.Fatal(code)
	}

	// The first of the two pending commands reached the server before the disconnect.
	x.server.handle("an", protocol.Message{
		Type:    protocol.TypeCommand,
		Command: "k-s2",
		Stream:  layerStream,
		Body:    pendingCommandBody(t, x, 0),
	})

	x.connect()
	x.wantLayer("s1", "b1", "s2", "s3")
	if got := strokeIDs(d.state.Layers[testLayer]); !slices.Equal(got, []string{"s1", "b1", "s2", "s3"}) || x.PendingCount() != 0 {
		t.Errorf("the server has %v, %d wait", got, x.PendingCount())
	}
	if !slices.Equal(x.doneCommandIDs, []string{"k-s1", "k-s2", "k-s3"}) {
		t.Errorf("done: %v", x.doneCommandIDs)
	}
}

// pendingCommandBody returns the encoded body of a pending command.
func pendingCommandBody(t *testing.T, tab *tablet, i int) json.RawMessage {
	t.Helper()
	data, err := meeting.EncodeCommand(tab.PendingCommands()[i].Command)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// When a layer is hidden, every device except the chair's removes its strokes. The strokes return when the layer is
// shown again.
func TestHiddenLayerIsEvicted(t *testing.T) { // [W1a]
	d := newInkServer(t)
	chair := newTablet(t, d, "an")
	x := newTablet(t, d, "binh")
	for _, y := range []*tablet{chair, x} {
		y.applyEffects(y.OpenMeeting("m1"))
		y.connect()
		y.applyEffects(y.OpenLayer("m1", testLayer))
	}

	told := 0
	tell := func(to ...*tablet) {
		t.Helper()
		for _, e := range d.eventsByStream[layerStream][told:] {
			for _, y := range to {
				y.receive(protocol.Message{
					Type:    protocol.TypeEvent,
					Stream:  layerStream,
					Seq:     e.Seq,
					Command: e.Command,
					At:      e.At,
					By:      e.By,
					Body:    e.Body,
				})
			}
		}

		told = len(d.eventsByStream[layerStream])
	}

	hide := func(id string, on bool) {
		t.Helper()
		if code := d.execute("an", id, meeting.HideLayer{Item: "i1", Document: "d1", On: on}); code != "" {
			t.Fatal(code)
		}
	}

	chair.addStroke(layerStream, "s1")
	tell(x)
	x.wantLayer("s1")
	hide("hide", true)
	tell(chair, x)
	chair.wantLayer("s1")
	x.wantLayer()
	if l, _ := x.Layer("m1", testLayer); !l.Hidden {
		t.Error("the layer is not hidden")
	}

	chair.addStroke(layerStream, "s2")
	told = len(d.eventsByStream[layerStream])
	x.disconnect()
	x.connect()
	x.wantLayer()
	hide("show", false)
	tell(chair, x)
	x.wantLayer("s1", "s2")
	chair.wantLayer("s1", "s2")
}

func TestLayerIsEvictedWhenAccessIsLost(t *testing.T) {
	d := newInkServer(t)
	x := newTablet(t, d, "binh")
	x.applyEffects(x.OpenMeeting("m1"))
	x.applyEffects(x.OpenLayer("m1", testLayer)) // before anything is known
	x.connect()
	if s, _ := x.Status(layerStream); s != replica.Live {
		t.Fatalf("the layer is %v", s)
	}

	y := newTablet(t, d, "an")
	y.applyEffects(y.OpenMeeting("m1"))
	y.applyEffects(y.OpenLayer("m1", testLayer))
	y.connect()
	y.addStroke(layerStream, "s1")
	e := d.eventsByStream[layerStream][0]
	x.receive(protocol.Message{Type: protocol.TypeEvent, Stream: layerStream, Seq: 1, Command: e.Command, At: e.At, By: e.By, Body: e.Body})
	x.wantLayer("s1")

	// The server refuses the command, and the replica reports the refusal.
	_, err := x.Submit(midday, "k-no", layerStream, meeting.AddStroke{
		Item:     "i1",
		Document: "d1",
		Stroke:   d.state.Layers[testLayer].StrokesOnPage(0)[0],
	})
	if err != nil {
		t.Fatal(err)
	}

	x.receive(protocol.Message{Type: protocol.TypeCommandRefused, Command: "k-no", Stream: layerStream, Code: string(meeting.NotAllowed)})
	if len(x.refusedCommands) != 1 || x.refusedCommands[0].Command.(meeting.AddStroke).Stroke.ID != "s1" {
		t.Errorf("refused: %+v", x.refusedCommands)
	}

	before := len(d.eventsByStream["meeting/m1"])
	if code := d.execute("desk", "shut", meeting.SetAudience{ID: "i1", Restricted: true, Audience: []meeting.PersonID{"an"}}); code != "" {
		t.Fatal(code)
	}

	for _, e := range d.eventsByStream["meeting/m1"][before:] {
		x.receive(protocol.Message{
			Type:    protocol.TypeEvent,
			Stream:  "meeting/m1",
			Seq:     e.Seq,
			Command: e.Command,
			At:      e.At,
			By:      e.By,
			Body:    e.Body,
		})
	}

	x.wantLayer()
	if _, held := x.Position(layerStream); held {
		t.Error("the layer is still held")
	}

	y.applyEffects(y.CloseLayer("m1", testLayer))
	if _, held := y.Position(layerStream); held {
		t.Error("a closed layer is still held")
	}

	y.applyEffects(y.CloseLayer("m1", testLayer))
	y.applyEffects(y.CloseLayer("none", testLayer))
}

// Notes written offline survive a restart and are merged with those of the user's other device.
func TestOfflineNotesSurviveRestart(t *testing.T) {
	d := newInkServer(t)
	x := newTablet(t, d, "an")
	x.applyEffects(x.OpenMeeting("m1"))
	x.applyEffects(x.OpenNotes("m1"))
	x.connect()
	x.addStroke(noteStream, "n1")
	x.disconnect()
	x.addStroke(noteStream, "n2")
	x.wantNotes("n1", "n2")

	outbox, err := x.ExportOutbox()
	if err != nil {
		t.Fatal(err)
	}

	saved, err := x.ExportMeeting("m1")
	if err != nil {
		t.Fatal(err)
	}

	again := newTablet(t, d, "an")
	for name, load := range map[string]func() (replica.Effects, error){
		"outbox": func() (replica.Effects, error) { return again.ImportOutbox(outbox) },
		"state":  func() (replica.Effects, error) { return again.Import(saved) },
	} {
		if _, err := load(); err != nil {
			t.Fatal(name, err)
		}
	}

	again.wantNotes("n1", "n2")
	again.addStroke(noteStream, "n3")

	second := newTablet(t, d, "an")
	second.applyEffects(second.OpenNotes("m1"))
	second.connect()
	second.addStroke(noteStream, "other")

	again.applyEffects(again.OpenMeeting("m1"))
	again.applyEffects(again.OpenNotes("m1"))
	again.connect()
	again.wantNotes("n1", "other", "n2", "n3")
	if got := strokeIDs(d.notes.Layer(testLayer)); !slices.Equal(got, []string{"n1", "other", "n2", "n3"}) || again.PendingCount() != 0 {
		t.Errorf("the server has %v, %d wait", got, again.PendingCount())
	}

	for _, s := range []string{"meeting/m1", layerStream} {
		for _, e := range d.eventsByStream[s] {
			if slices.Contains([]string{"k-n1", "k-n2", "k-n3"}, e.Command) {
				t.Errorf("a note is in %s", s)
			}
		}
	}

	if err := again.CheckNotesCommand(midday, "m1", meeting.Publish{}); err == nil {
		t.Error("a meeting's command on notes would be carried out")
	}

	again.applyEffects(again.CloseNotes("m1"))
	again.wantNotes("n1", "other", "n2", "n3")
	again.applyEffects(again.CloseAndForgetMeeting("m1"))
	again.wantNotes()
}

func TestCorruptInkIsRejected(t *testing.T) {
	d := newInkServer(t)
	x := newTablet(t, d, "an")
	x.applyEffects(x.OpenMeeting("m1"))
	x.applyEffects(x.OpenNotes("m1"))
	x.connect()
	x.applyEffects(x.OpenLayer("m1", testLayer))
	x.addStroke(layerStream, "s1")
	x.addStroke(noteStream, "n1")

	for _, stream := range []string{layerStream, noteStream} {
		for name, m := range map[string]protocol.Message{
			"event":    {Type: protocol.TypeEvent, Stream: stream, Seq: 2, Body: json.RawMessage(`{"kind":"stroke.added","v":1,"data":7}`)},
			"no event": {Type: protocol.TypeEvent, Stream: stream, Seq: 2, Body: json.RawMessage(`[`)},
		} {
			if _, err := x.Receive(midday, m); !errors.Is(err, replica.ErrProtocol) {
				t.Errorf("%s of %s: %v", name, stream, err)
			}
		}
	}

	x.wantLayer("s1")
	x.wantNotes("n1")
}

// If several reading positions for one document are waiting to be sent, only the newest is sent. The older position
// commands are reported as done. Commands of other kinds stay pending.
func TestNewReadingPositionReplacesPendingOne(t *testing.T) {
	r := replica.New(replica.Options{Person: "an"})
	r.OpenMeeting("m1")
	submit := func(id string, c meeting.Command) replica.Effects {
		t.Helper()
		e, err := r.Submit(midday, id, noteStream, c)
		if err != nil {
			t.Fatal(err)
		}
		return e
	}

	at := func(document string, page int) meeting.SaveReadingPosition {
		return meeting.SaveReadingPosition{
			Item:    "i1",
			PageRef: meeting.PageRef{Document: meeting.DocumentID(document), Version: 1, Page: page},
		}
	}

	submit("a", at("d1", 3))
	submit("b", at("d2", 5))
	submit("c", meeting.BookmarkPage{Item: "i1", PageRef: at("d1", 3).PageRef, On: true})
	if e := submit("d", at("d1", 9)); !slices.Equal(e.DoneCommandIDs, []string{"a"}) {
		t.Errorf("done: %v", e.DoneCommandIDs)
	}

	var ids []string
	for _, p := range r.PendingCommands() {
		ids = append(ids, p.ID)
	}

	if !slices.Equal(ids, []string{"b", "c", "d"}) {
		t.Errorf("waiting: %v", ids)
	}

	s, _ := r.Notes("m1")
	if p, _ := s.ReadingPosition(testLayer); p.Page != 9 || !s.IsBookmarked(testLayer, 1, 3) {
		t.Errorf("at %+v, marks %v", p, s.Bookmarks(testLayer))
	}

	for n := range replica.MaxPendingCommands * 2 {
		submit(fmt.Sprint("more-", n), at("d1", n%9+1))
	}

	if n := r.PendingCount(); n != 3 {
		t.Errorf("%d wait", n)
	}
}
