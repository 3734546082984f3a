package replica_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	records "phonghop/shared/desk"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/replica"
)

// keeping is a meeting whose member is also one of its secretaries.
func keeping() meeting.State {
	s := onAirState()
	member := s.People["member"]
	member.Functions = []meeting.Function{meeting.Secretary}
	s.People["member"] = member
	return s
}

func asked(c *client) (out []string) {
	for _, m := range c.last.Send {
		if m.Type == protocol.TypeSubscribe {
			for _, at := range m.Streams {
				out = append(out, at.Stream)
			}
		}
	}
	return out
}

// atDesk follows the secretaries' streams of the meeting.
func atDesk(t *testing.T) *client {
	c := newClient(t, "member")
	c.Open("m1")
	c.welcome()
	c.take(standing("meeting/m1", "e", 5, keeping()))
	if got := asked(c); !slices.Equal(got, []string{"item/m1/i1", "box/m1/member", "desk/m1", "absence/m1", "desk/m1/i1"}) {
		t.Fatalf("a secretary follows %v", got)
	}
	c.take(standing("item/m1/i1", "e", 3, onAirContent()))
	c.take(standing("desk/m1", "e", 0, records.Desk{}))
	c.take(standing("desk/m1/i1", "e", 1, records.Desk{Notes: []records.Note{{ID: "a", At: noon, By: "member", Text: "Một"}}}))
	return c
}

func notesOn(c *client) (out string) {
	s, _ := c.Meeting("m1")
	for _, n := range s.Desks["i1"].Notes {
		out += string(n.ID)
	}
	return out
}

func TestOnlySecretariesFollowTheirStreams(t *testing.T) { // [A8]
	c := onAir(t)
	if s, _ := c.Status("desk/m1"); s != replica.Absent {
		t.Errorf("a member follows the secretaries' stream: %v", s)
	}
	c = atDesk(t)
	if notesOn(c) != "a" {
		t.Errorf("notes %q", notesOn(c))
	}
	// Whoever is no secretary any more forgets them.
	c.take(standing("meeting/m1", "e", 5, keeping())) // passed over: not asked for
	s := keeping().People["member"]
	s.Functions = nil
	body, err := meeting.EncodeBody(meeting.ParticipantSet{Participant: s})
	if err != nil {
		t.Fatal(err)
	}
	c.take(protocol.Message{Type: protocol.TypeEvent, Stream: "meeting/m1", Seq: 6, At: noon, By: "head", Body: body})
	if _, held := c.Position("desk/m1/i1"); held || notesOn(c) != "" {
		t.Errorf("still held: %q", notesOn(c))
	}
}

// A note shows at once, and is on the device after a restart without the server.
func TestNotesAreKeptOnTheDevice(t *testing.T) { // [C9]
	c := atDesk(t)
	if _, err := c.Submit(noon, "k1", "item/m1/i1", meeting.TakeNote{Item: "i1", Note: "b", At: noon.Add(time.Second), Text: "Hai"}); err != nil {
		t.Fatal(err)
	}
	if notesOn(c) != "ab" {
		t.Errorf("while it waits: %q", notesOn(c))
	}
	kept, err := c.ExportMeeting("m1")
	if err != nil {
		t.Fatal(err)
	}
	outbox, err := c.ExportOutbox()
	if err != nil {
		t.Fatal(err)
	}
	again := newClient(t, "member")
	if _, err := again.Import(kept); err != nil {
		t.Fatal(err)
	}
	if _, err := again.ImportOutbox(outbox); err != nil {
		t.Fatal(err)
	}
	if notesOn(again) != "ab" {
		t.Errorf("after a restart: %q", notesOn(again))
	}
	again.Open("m1")
	hello := again.Connected(noon)
	if at := hello[0].Streams; !slices.ContainsFunc(at, func(p protocol.Position) bool { return p.Stream == "desk/m1/i1" && p.Seq == 1 }) {
		t.Errorf("goes on from %+v", at)
	}
}

// A server that was restored from a backup gets one's notes once more.
func TestNotesComeBackToARestoredServer(t *testing.T) { // [R9]
	c := atDesk(t)
	c.OpenNotes("m1")
	c.Disconnected()
	c.welcome()
	c.take(standing("person/m1", "x", 0, struct{}{}))
	c.take(standing("meeting/m1", "x", 5, keeping()))
	c.take(standing("item/m1/i1", "x", 3, onAirContent()))
	c.take(standing("desk/m1/i1", "x", 0, records.Desk{}))
	all := c.TakeLapsed("m1", 10)
	if len(all) != 1 || all[0].(meeting.TakeNote).Note != "a" || !strings.Contains(all[0].(meeting.TakeNote).Text, "Một") {
		t.Errorf("wished once more: %+v", all)
	}
}
