package notes_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
)

// withSpeakingNote sets the note of item "i", by way of the encoded event and a snapshot.
func withSpeakingNote(t *testing.T, s notes.State, text string, second int64) notes.State {
	t.Helper()
	e, err := notes.Decide(s, meeting.SetSpeakingNote{Item: "i", Text: text}, ink.PageBounds{}, time.Unix(second, 0))
	if err != nil {
		t.Fatal(err)
	}

	data, _ := notes.Encode(*e)
	decoded, _ := notes.Decode(data, e.At)

	data, _ = notes.Apply(s, decoded).Snapshot()
	if s, err = notes.Restore(data); err != nil || s.SpeakingNote("i") != text || s.HasWriting() != (text != "") {
		t.Fatalf("after setting %q: %s, %v", text, data, err)
	}

	return s
}

func TestSpeakingNoteIsRestoredUnlessChangedLater(t *testing.T) {
	backup := withSpeakingNote(t, notes.State{}, "first", 1)
	device := withSpeakingNote(t, backup, "second\nparagraph", 2)
	want := []meeting.Command{meeting.SetSpeakingNote{Item: "i", Text: "second\nparagraph"}}
	for _, server := range []notes.State{{}, backup} {
		if got := server.CommandsToRestoreLostNotes(device); !reflect.DeepEqual(got, want) {
			t.Errorf("commands = %v", got)
		}
	}

	for _, later := range []string{"third", ""} {
		if got := withSpeakingNote(t, backup, later, 3).CommandsToRestoreLostNotes(device); got != nil {
			t.Errorf("%q is overwritten: %v", later, got)
		}
	}
}

func TestSpeakingNoteIsBounded(t *testing.T) {
	for _, c := range []meeting.SetSpeakingNote{{Text: "no item"}, {Item: "i", Text: strings.Repeat("ệ", notes.MaxSpeakingNoteText+1)}} {
		if _, err := notes.Decide(notes.State{}, c, ink.PageBounds{}, time.Time{}); err == nil {
			t.Errorf("accepted %d bytes on item %q", len(c.Text), c.Item)
		}
	}
}
