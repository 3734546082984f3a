package protocol_test

import (
	"strings"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

func TestStreamNames(t *testing.T) { // [S1] [B2]
	longest := strings.Repeat("x", text.MaxID)
	for name, want := range map[string]protocol.StreamName{
		"room":               {Stream: meeting.Stream{Kind: protocol.StreamRoom}},
		"tasks/p":            {Stream: meeting.Stream{Kind: protocol.StreamTasks, Person: "p"}},
		"private_notes/m":    protocol.NameOf("m", meeting.Stream{Kind: protocol.StreamPrivateNotes}),
		"meeting/m-1":        protocol.NameOf("m-1", meeting.MeetingStream()),
		"meeting/" + longest: protocol.NameOf(longest, meeting.MeetingStream()),
		"item/m/I":           protocol.NameOf("m", meeting.ItemStream("I")),
		"ink/m/i/d":          protocol.NameOf("m", meeting.InkStream(meeting.LayerID{Item: "i", Document: "d"})),
		"secretariat/m":      protocol.NameOf("m", meeting.SecretariatStream("")),
		"secretariat/m/i":    protocol.NameOf("m", meeting.SecretariatStream("i")),
		"absence/m":          protocol.NameOf("m", meeting.AbsenceStream()),
		"script/m/i":         protocol.NameOf("m", meeting.ScriptStream("i")),
		"inbox/m/p":          protocol.NameOf("m", meeting.InboxStream("p")),
	} {
		if got, ok := protocol.ParseStream(name); !ok || got != want || got.String() != name {
			t.Errorf("%q: %+v %v", name, got, ok)
		}
	}

	for _, name := range []string{
		"",
		"room/",
		"room/m",
		"absence/m/i",
		"ink/m/i/d/",
		"rooms",
		"Room",
		"meeting",
		"meeting/",
		"meeting/a/b",
		"meeting/a b",
		"item/",
		"item/m",
		"item/m/",
		"item//i",
		"item/m/i/x",
		"ink/m/i",
		"ink/m/i/",
		"ink/m//d",
		"ink/m/i/d/x",
		"private_notes/",
		"secretariat",
		"secretariat/",
		"secretariat/m/",
		"secretariat//i",
		"script/m",
		"script/m/i/x",
		"inbox/m",
		"inbox/m/",
		"inbox/m/p/x",
		"secretariat/m/i/x",
		"private_notes/m/x",
		"tasks",
		"tasks/",
		"tasks/p/x",
		"item/m/ế",
		"/item/m/i",
		"document/d",
		"meeting/" + strings.Repeat("x", text.MaxID+1),
	} {
		if got, ok := protocol.ParseStream(name); ok {
			t.Errorf("%q is read as %+v", name, got)
		}
	}
}

func TestClientsCannotNameASealedStream(t *testing.T) { // [S1]
	want := protocol.NameOf("m", meeting.SealedStream("i"))
	if got, ok := protocol.ParseStoredStream("sealed/m/i"); !ok || got != want || got.String() != "sealed/m/i" {
		t.Errorf("from the log: %+v, %t", got, ok)
	}
	if got, ok := protocol.ParseStream(want.String()); ok || got != (protocol.StreamName{}) {
		t.Errorf("from a client: %+v, %t", got, ok)
	}
}

// Parsing a stream name and formatting it again must return the original name. This ensures that each stream has
// exactly one name. [S1]
func FuzzParseStream(f *testing.F) {
	f.Add("room")
	f.Add("meeting/m-1")
	f.Add("item/m-1/i_2")
	f.Fuzz(func(t *testing.T, name string) {
		if s, ok := protocol.ParseStream(name); ok && s.String() != name {
			t.Errorf("%q is written %q", name, s)
		}
	})
}
