package notes_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/text"
)

// withSpeakingNote sets the note of item "i", by way of the encoded event and a snapshot.
func withSpeakingNote(t *testing.T, s notes.State, words string, second int64) notes.State {
	t.Helper()
	c := meeting.SetSpeakingNote{Item: "i", Text: words, Replaces: text.BaseOf(s.SpeakingNote("i"))}
	e, err := notes.Decide(s, c, ink.PageBounds{}, time.Unix(second, 0))
	if err != nil {
		t.Fatal(err)
	}

	data, _ := notes.Encode(*e)
	decoded, _ := notes.Decode(data, e.At)

	data, _ = notes.Apply(s, decoded).Snapshot()
	if s, err = notes.Restore(data); err != nil || s.SpeakingNote("i") != words || s.HasWriting() != (words != "") {
		t.Fatalf("after setting %q: %s, %v", words, data, err)
	}

	return s
}

func TestSpeakingNoteIsRestoredUnlessChangedLater(t *testing.T) {
	backup := withSpeakingNote(t, notes.State{}, "first", 1)
	device := withSpeakingNote(t, backup, "second\nparagraph", 2)
	for _, server := range []notes.State{{}, backup} {
		seen := text.BaseOf(server.SpeakingNote("i"))
		want := []meeting.Command{meeting.SetSpeakingNote{Item: "i", Text: "second\nparagraph", Replaces: seen}}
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

func TestOfflineTabletKeepsSpeechPreparedAtDesk(t *testing.T) { // [C52]
	var s notes.State
	for _, step := range []struct{ saw, writes, want string }{
		{"", "Soạn ở bàn", "Soạn ở bàn"},
		{"", "Ghi trên máy tính bảng", "Soạn ở bàn\nGhi trên máy tính bảng"},
		{"Soạn ở bàn", "", "Ghi trên máy tính bảng"},
		{"Ghi trên máy tính bảng", "Bản cuối", "Bản cuối"},
	} {
		c := meeting.SetSpeakingNote{Item: "i", Text: step.writes, Replaces: text.BaseOf(step.saw)}
		e, err := notes.Decide(s, c, ink.PageBounds{}, time.Time{})
		if err != nil || e == nil {
			t.Fatalf("%+v: %v, %v", step, e, err)
		}

		s = notes.Apply(s, *e)
		if got := s.SpeakingNote("i"); got != step.want {
			t.Errorf("%+v: got %q", step, got)
		}
	}
}
