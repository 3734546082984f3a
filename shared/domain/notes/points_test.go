package notes_test

import (
	"reflect"
	"strconv"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/text"
)

// afterCommand applies a command by way of its encoded event and a snapshot.
func afterCommand(t *testing.T, s notes.State, c meeting.Command, second int64) notes.State {
	t.Helper()
	e, err := notes.Decide(s, c, ink.PageBounds{}, time.Unix(second, 0))
	if err != nil || e == nil {
		t.Fatalf("%+v: %v, %v", c, e, err)
	}

	data, _ := notes.Encode(*e)
	decoded, _ := notes.Decode(data, e.At)

	data, _ = notes.Apply(s, decoded).Snapshot()
	if s, err = notes.Restore(data); err != nil {
		t.Fatal(err)
	}
	return s
}

func setPoint(id, saw, writes string) meeting.SetPoint {
	return meeting.SetPoint{Item: "i", Point: notes.Point{ID: id, Text: writes}, Replaces: text.BaseOf(saw)}
}

func TestPointIsRestoredUnlessChangedLater(t *testing.T) {
	backup := afterCommand(t, notes.State{}, setPoint("p", "", "first"), 1)
	device := afterCommand(t, backup, setPoint("p", "first", "second\nparagraph"), 2)
	for _, server := range []notes.State{{}, backup} {
		want := []meeting.Command{setPoint("p", server.TextOfPoints("i"), "second\nparagraph")}
		if got := server.CommandsToRestoreLostNotes(device); !reflect.DeepEqual(got, want) {
			t.Errorf("commands = %v", got)
		}
	}

	for _, later := range []string{"third", ""} {
		if got := afterCommand(t, backup, setPoint("p", "first", later), 3).CommandsToRestoreLostNotes(device); got != nil {
			t.Errorf("%q is overwritten: %v", later, got)
		}
	}
}

func TestPointsAreBounded(t *testing.T) { // [W9a]
	var full notes.State
	for i := range notes.MaxPoints {
		full = afterCommand(t, full, setPoint(strconv.Itoa(i), "", "a"), 1)
	}

	for name, c := range map[string]meeting.SetPoint{
		"no item":     {Point: notes.Point{ID: "0", Text: "a"}},
		"no ID":       setPoint("", "", "a"),
		"long":        setPoint("0", "a", strings.Repeat("ệ", 2*notes.MaxPointText+1)),
		"no document": {Item: "i", Point: notes.Point{ID: "0", Marks: []string{"s"}}},
		"one more":    setPoint("more", "", "a"),
	} {
		if _, err := notes.Decide(full, c, ink.PageBounds{}, time.Time{}); err == nil {
			t.Errorf("%s: accepted", name)
		}
	}
}

func TestOfflineTabletKeepsSpeechPreparedAtDesk(t *testing.T) { // [C52]
	var s notes.State
	for _, step := range []struct{ saw, writes, want string }{
		{"", "Soạn ở bàn", "Soạn ở bàn"},
		{"", "Ghi trên máy tính bảng", "Soạn ở bàn\nGhi trên máy tính bảng"},
		{"Soạn ở bàn", "", "Ghi trên máy tính bảng"},
		{"Ghi trên máy tính bảng", "Bản cuối", "Bản cuối"},
	} {
		s = afterCommand(t, s, setPoint("p", step.saw, step.writes), 0)
		if got := s.TextOfPoints("i"); got != step.want {
			t.Errorf("%+v: got %q", step, got)
		}
	}
}

func TestSpeakingNoteBecomesPointsThatCanBeOrdered(t *testing.T) { // [W9a]
	const note = "Một\n\nHai"
	stored, err := notes.Restore([]byte(`{"layers":[],"speaking_notes":{"i":{"text":"Một\n\nHai","at":"2026-11-24T01:36:00Z"}}}`))
	if err != nil {
		t.Fatal(err)
	}

	logged := notes.Event{Layer: meeting.LayerID{Item: "i"}, Body: notes.SpeakingNoteSet{Text: note}}
	for source, s := range map[string]notes.State{
		"stored copy":    stored,
		"log":            notes.Apply(notes.State{}, logged),
		"queued command": afterCommand(t, notes.State{}, meeting.SetSpeakingNote{Item: "i", Text: note}, 1),
	} {
		s = afterCommand(t, s, setPoint("p", "", "Ba"), 2)
		s = afterCommand(t, s, meeting.MovePoint{Item: "i", ID: "p", Before: s.Points("i")[1].ID}, 3)
		s = afterCommand(t, s, meeting.MovePoint{Item: "i", ID: s.Points("i")[0].ID}, 4)
		if got := s.TextOfPoints("i"); got != "Ba\nHai\nMột" {
			t.Errorf("%s: %q", source, got)
		}
	}
}
