package meeting_test

import (
	"slices"
	"strings"
	"testing"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

// layerEventKinds are the event kinds of a shared layer's stream.
var layerEventKinds = func() (kinds []string) {
	for _, b := range ink.EventBodies() {
		kinds = append(kinds, b.Kind())
	}
	return kinds
}()

// sampleInkCommands returns one valid command of each ink kind.
func sampleInkCommands() []meeting.Command {
	return []meeting.Command{
		addStroke("alpha", "stroke"),
		meeting.EraseStrokes{Item: "alpha", Document: "report", IDs: []string{"of-member"}},
		meeting.ReplaceStrokes{Item: "alpha", Document: "report", IDs: []string{"of-member"}, Strokes: []ink.Stroke{lineStroke("piece")}},
		meeting.ClearLayer{Item: "alpha", Document: "report"},
		meeting.LockLayer{Item: "alpha", Document: "report", On: true},
		meeting.HideLayer{Item: "alpha", Document: "report", On: true},
		meeting.OpenInk{Item: "alpha"},
		meeting.CloseInk{Item: "alpha"},
		meeting.SaveReadingPosition{Item: "alpha", PageRef: meeting.PageRef{Document: "report", Version: 1, Page: 2}},
		meeting.BookmarkPage{Item: "alpha", PageRef: meeting.PageRef{Document: "report", Version: 1, Page: 2}, On: true},
		meeting.SetSpeakingNote{Item: "alpha", Text: "Đề nghị làm rõ"},
		meeting.SetPoint{Item: "alpha", Point: meeting.Point{ID: "p", Text: "Đề nghị làm rõ"}},
		meeting.MovePoint{Item: "alpha", ID: "p"},
		meeting.MarkMeetingSeen{},
	}
}

func lineStroke(id string) ink.Stroke {
	packed, err := ink.Pack([]ink.Point{{X: 10, Y: 10}, {X: 90, Y: 12.5, Millis: 40}}, false)
	if err != nil {
		panic(err)
	}
	return ink.Stroke{ID: id, Page: 2, Version: 1, Tool: ink.Line, Colour: 1, Width: 2, Ink: packed}
}

func addStroke(item meeting.ItemID, id string) meeting.AddStroke {
	return meeting.AddStroke{Item: item, Document: "report", Stroke: lineStroke(id)}
}

// countStrokes returns the number of strokes on the item's report.
func countStrokes(s meeting.State, item meeting.ItemID) int {
	return s.Layers[meeting.LayerID{Item: item, Document: "report"}].Len()
}

func wantRefusal(t *testing.T, w *meetingFixture, who meeting.PersonID, c meeting.Command, want meeting.Code) {
	t.Helper()
	if _, err := w.do(who, c); refusalCode(err) != want {
		t.Errorf("%s by %s: %v, want %s", c.Kind(), who, err, want)
	}
}

// The presenter may always annotate. Other participants may annotate only after OpenInk, until the item ends.
func TestAnnotationPermissions(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, chair, meeting.GivePresenter{Item: "alpha", To: member})
	w.mustDo(t, member, addStroke("alpha", "m1"))
	wantRefusal(t, w, delegate, addStroke("alpha", "d1"), meeting.NotAllowed)
	wantRefusal(t, w, chair, addStroke("alpha", "c1"), meeting.NotAllowed)
	wantRefusal(t, w, member, addStroke("gamma", "m2"), meeting.NotFound) // the item has no such document
	wantRefusal(t, w, member, addStroke("beta", "m3"), meeting.BadState)  // not running
	wantRefusal(t, w, guest, addStroke("alpha", "g1"), meeting.NotFound)
	wantRefusal(t, w, delegate, meeting.OpenInk{Item: "alpha"}, meeting.NotAllowed)

	w.mustDo(t, secondSecretary, meeting.OpenInk{Item: "alpha"})
	w.mustDo(t, delegate, addStroke("alpha", "d1"))
	w.mustDo(t, invitedPerson, addStroke("alpha", "i1"))
	wantRefusal(t, w, meetingProjector, addStroke("alpha", "s1"), meeting.NotAllowed)
	if countStrokes(w.state, "alpha") != 3 {
		t.Fatalf("%d strokes", countStrokes(w.state, "alpha"))
	}

	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Suspended})
	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Running})
	if w.state.Contents["alpha"].InkOpen {
		t.Error("common work goes on when the item runs again")
	}

	wantRefusal(t, w, delegate, addStroke("alpha", "d2"), meeting.NotAllowed)
	// People who may no longer annotate can still erase their own strokes.
	w.mustDo(t, delegate, meeting.EraseStrokes{Item: "alpha", Document: "report", IDs: []string{"d1"}})
	if countStrokes(w.state, "alpha") != 2 {
		t.Errorf("%d strokes", countStrokes(w.state, "alpha"))
	}
}

func TestSharedInkEndsWithItem(t *testing.T) {
	for name, end := range map[string]meeting.Command{
		"done": meeting.SetItemState{Item: "alpha", To: meeting.Done}, "another": meeting.SetItemState{Item: "gamma", To: meeting.Running},
		"sitting": meeting.EndSitting{}, "closed": meeting.Close{},
		"postponed": meeting.SetItemState{Item: "alpha", To: meeting.Postponed, Reason: "Chưa đủ hồ sơ"},
	} {
		w := newOpenMeeting(t)
		w.mustDo(t, chair, meeting.OpenInk{Item: "alpha"})
		w.mustDo(t, chair, end)
		if w.state.Contents["alpha"].InkOpen {
			t.Errorf("%s: common work goes on", name)
		}
	}

	w := newOpenMeeting(t)
	w.mustDo(t, chair, meeting.OpenInk{Item: "alpha"})
	w.mustDo(t, chair, meeting.PauseSitting{})
	if !w.state.Contents["alpha"].InkOpen {
		t.Error("a break ended common work")
	}
}

// The chair locks, hides and clears layers. Others cannot change a locked or hidden layer.
func TestLockedAndHiddenLayers(t *testing.T) {
	for _, shut := range []meeting.Command{
		meeting.LockLayer{Item: "alpha", Document: "report", On: true}, meeting.HideLayer{Item: "alpha", Document: "report", On: true},
	} {
		w := newOpenMeeting(t)
		w.mustDo(t, chair, meeting.OpenInk{Item: "alpha"})
		w.mustDo(t, member, addStroke("alpha", "m1"))
		wantRefusal(t, w, member, shut, meeting.NotAllowed)
		w.mustDo(t, chair, shut)
		wantRefusal(t, w, member, addStroke("alpha", "m2"), meeting.BadState)
		wantRefusal(t, w, member, meeting.EraseStrokes{Item: "alpha", Document: "report", IDs: []string{"m1"}}, meeting.BadState)
		wantRefusal(t, w, member, meeting.ReplaceStrokes{Item: "alpha", Document: "report", IDs: []string{"m1"}}, meeting.BadState)
		w.mustDo(t, chair, addStroke("alpha", "c1"))
		w.mustDo(t, secondSecretary, meeting.ClearLayer{Item: "alpha", Document: "report", Page: 2})
		if countStrokes(w.state, "alpha") != 0 {
			t.Errorf("%d strokes after clearing", countStrokes(w.state, "alpha"))
		}

		// If someone is drawing while the layer is cleared, their stroke is still added afterwards.
		w.mustDo(t, chair, addStroke("alpha", "c2"))
		if countStrokes(w.state, "alpha") != 1 {
			t.Errorf("%d strokes", countStrokes(w.state, "alpha"))
		}
	}
}

// A second author cannot add a stroke with an ID that is already in use. If the original author sends the stroke again,
// nothing changes.
func TestSecondAuthorCannotReuseStrokeID(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, chair, meeting.OpenInk{Item: "alpha"})
	w.mustDo(t, member, addStroke("alpha", "same"))
	if events := w.mustDo(t, member, addStroke("alpha", "same")); len(events) != 0 {
		t.Errorf("sent again: %v", events)
	}

	wantRefusal(t, w, delegate, addStroke("alpha", "same"), meeting.IDAlreadyUsed)
	wantRefusal(t, w, delegate, meeting.EraseStrokes{Item: "alpha", Document: "report", IDs: []string{"same"}}, meeting.NotAllowed)

	erased := w.mustDo(t, chair, meeting.EraseStrokes{Item: "alpha", Document: "report", IDs: []string{"same"}})
	if len(erased) != 1 || erased[0].By != chair || erased[0].Document != "report" {
		t.Errorf("%+v", erased)
	}
}

// Strokes are kept when a new version of the document is uploaded. Each stroke records the version on which it was
// drawn.
func TestStrokesAreKeptWhenDocumentIsReplaced(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, chair, addStroke("alpha", "old"))
	w.mustDo(t, secretary, meeting.ReplaceDocument{
		Item:     "alpha",
		Document: "report",
		Hash:     fakeHash("d"),
		Name:     "d.pdf",
		Pages:    1,
		Bytes:    5,
	})

	next := addStroke("alpha", "new")
	next.Stroke.Version = 2
	wantRefusal(t, w, chair, next, meeting.Invalid) // version 2 has no page 2
	next.Stroke.Page = 1
	w.mustDo(t, chair, next)
	late := addStroke("alpha", "late") // written while the old version was still on the screen
	w.mustDo(t, chair, late)
	late.Stroke.ID = "odd"
	late.Stroke.Version = 3
	wantRefusal(t, w, chair, late, meeting.Invalid)

	versions := ""
	for _, s := range w.state.Layers[meeting.LayerID{Item: "alpha", Document: "report"}].StrokesOnPage(0) {
		versions += s.ID + string(rune('0'+s.Version)) + s.Author + " "
	}

	if versions != "old1chair new2chair late1chair " {
		t.Errorf("%s", versions)
	}
}

func TestStrokesAppearOnlyInLayerStream(t *testing.T) {
	w := newOpenMeeting(t)
	note := addStroke("alpha", "note")

	packed, err := ink.Pack([]ink.Point{{X: 10, Y: 10}, {X: 150, Y: 40}}, false)
	if err != nil {
		t.Fatal(err)
	}

	note.Stroke.Tool = ink.Note
	note.Stroke.Ink = packed
	note.Stroke.Text = "mark-of-a-note"
	w.mustDo(t, chair, note)
	public, _ := w.state.Snapshot(meeting.MeetingStream())
	item, _ := w.state.Snapshot(meeting.ItemStream("alpha"))
	stream := meeting.InkStream(meeting.LayerID{Item: "alpha", Document: "report"})
	layer, _ := w.state.Snapshot(stream)

	for name, data := range map[string][]byte{"meeting": public, "item": item} {
		if strings.Contains(string(data), "mark-of-a-note") {
			t.Errorf("the note is in the stream of the %s", name)
		}
	}

	restored, err := w.state.Without(stream).Restore(stream, layer)
	if err != nil || countStrokes(restored, "alpha") != 1 {
		t.Errorf("%d strokes restored, %v", countStrokes(restored, "alpha"), err)
	}
	if _, err := w.state.Restore(stream, []byte("{")); err == nil {
		t.Error("a damaged snapshot was taken")
	}
}

// Layer events apply only in a layer's stream and change nothing else.
func TestLayerEventsApplyOnlyToLayers(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, chair, addStroke("alpha", "s"))
	for _, kind := range meeting.EventKinds() {
		e := meeting.Event{
			Stream: meeting.ItemStream("alpha"),
			By:     chair,
			At:     meetingStartTime,
			Body:   newEventBodyOfKind(kind, sampleValue),
		}
		if slices.Contains(layerEventKinds, kind) {
			wantEqualStates(t, w.state, meeting.Apply(w.state, e))
			e.Stream = meeting.MeetingStream()
			wantEqualStates(t, w.state, meeting.Apply(w.state, e))
			continue
		}

		e.Stream = meeting.InkStream(meeting.LayerID{Item: "alpha", Document: "report"})
		got := meeting.Apply(w.state, e)
		wantEqualStates(t, w.state, got)
		if countStrokes(got, "alpha") != 1 {
			t.Errorf("%s changed a layer", kind)
		}
	}

	for _, id := range []meeting.LayerID{{Document: "report"}, {Item: "a/b", Document: "report"}, {Item: "alpha", Document: ".."}} {
		e := meeting.Event{Stream: meeting.InkStream(id), Body: ink.LayerLocked{On: true}}
		if got := meeting.Apply(w.state, e); len(got.Layers) != len(w.state.Layers) {
			t.Errorf("%+v made a layer", e)
		}
	}
}
