package replica_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	records "phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
)

// stateWithSecretary returns a meeting in which the member is also a secretary.
func stateWithSecretary() meeting.State {
	s := newRunningMeetingState()
	member := s.People["member"]
	member.Roles = []meeting.Role{meeting.Secretary}
	s.People["member"] = member
	return s
}

func requestedStreams(c *client) (out []string) {
	for _, m := range c.lastEffects.MessagesToSend {
		if m.Type == protocol.TypeSubscribe {
			for _, at := range m.StreamPositions {
				out = append(out, at.Stream)
			}
		}
	}
	return out
}

// newSecretaryClient returns a client that is subscribed to the meeting's secretariat streams.
func newSecretaryClient(t *testing.T) *client {
	c := newClient(t, "member")
	c.OpenMeeting("m1")
	c.receiveWelcome()
	c.receive(snapshotMessage("meeting/m1", "e", 5, stateWithSecretary()))

	got := requestedStreams(c)
	if !slices.Equal(got, []string{"item/m1/i1", "inbox/m1/member", "secretariat/m1", "absence/m1", "secretariat/m1/i1", "script/m1/i1"}) {
		t.Fatalf("a secretary follows %v", got)
	}

	c.receive(snapshotMessage("item/m1/i1", "e", 3, newRunningItemContent()))
	c.receive(snapshotMessage("secretariat/m1", "e", 0, records.State{}))
	c.receive(snapshotMessage("secretariat/m1/i1", "e", 1, records.State{
		Notes: []records.Note{{ID: "a", At: noon, By: "member", Text: "Một"}},
	}))

	return c
}

func noteIDs(c *client) (out string) {
	s, _ := c.Meeting("m1")
	for _, n := range s.Secretariat["i1"].Notes {
		out += string(n.ID)
	}
	return out
}

func TestOnlySecretariesSubscribeToSecretariat(t *testing.T) { // [A8]
	c := newSubscribedClient(t)
	if s, _ := c.Status("secretariat/m1"); s != replica.Unsubscribed {
		t.Errorf("a member follows the secretaries' stream: %v", s)
	}

	c = newSecretaryClient(t)
	if noteIDs(c) != "a" {
		t.Errorf("notes %q", noteIDs(c))
	}

	// When the user stops being a secretary, the secretariat streams are removed from the cache.
	c.receive(snapshotMessage("meeting/m1", "e", 5, stateWithSecretary())) // ignored: not requested
	s := stateWithSecretary().People["member"]
	s.Roles = nil

	body, err := meeting.EncodeBody(meeting.ParticipantSet{Participant: s})
	if err != nil {
		t.Fatal(err)
	}

	c.receive(protocol.Message{Type: protocol.TypeEvent, Stream: "meeting/m1", Seq: 6, At: noon, By: "head", Body: body})
	if _, held := c.Position("secretariat/m1/i1"); held || noteIDs(c) != "" {
		t.Errorf("still held: %q", noteIDs(c))
	}
}

// A note is shown immediately and survives an offline restart.
func TestNotesSurviveOfflineRestart(t *testing.T) { // [C9]
	c := newSecretaryClient(t)
	_, err := c.Submit(noon, "k1", "item/m1/i1", meeting.TakeNote{Item: "i1", Note: "b", At: noon.Add(time.Second), Text: "Hai"})
	if err != nil {
		t.Fatal(err)
	}
	if noteIDs(c) != "ab" {
		t.Errorf("while it waits: %q", noteIDs(c))
	}

	saved, err := c.ExportMeeting("m1")
	if err != nil {
		t.Fatal(err)
	}

	outbox, err := c.ExportOutbox()
	if err != nil {
		t.Fatal(err)
	}

	again := newClient(t, "member")
	if _, err := again.Import(saved); err != nil {
		t.Fatal(err)
	}
	if _, err := again.ImportOutbox(outbox); err != nil {
		t.Fatal(err)
	}
	if noteIDs(again) != "ab" {
		t.Errorf("after a restart: %q", noteIDs(again))
	}

	again.OpenMeeting("m1")
	hello := again.HandleConnected(noon)

	at := hello[0].StreamPositions
	if !slices.ContainsFunc(at, func(p protocol.Position) bool { return p.Stream == "secretariat/m1/i1" && p.Seq == 1 }) {
		t.Errorf("goes on from %+v", at)
	}
}

func TestNotesAreResubmittedToRestoredServer(t *testing.T) { // [R9]
	c := newSecretaryClient(t)
	c.OpenNotes("m1")
	c.HandleDisconnected()
	c.receiveWelcome()
	c.receive(snapshotMessage("private_notes/m1", "x", 0, struct{}{}))
	c.receive(snapshotMessage("meeting/m1", "x", 5, stateWithSecretary()))
	c.receive(snapshotMessage("item/m1/i1", "x", 3, newRunningItemContent()))
	c.receive(snapshotMessage("secretariat/m1/i1", "x", 0, records.State{}))

	all := c.TakeCommandsToResubmit("m1", 10)
	if len(all) != 1 || all[0].(meeting.WriteNote).Note != "a" || !strings.Contains(all[0].(meeting.WriteNote).Text, "Một") {
		t.Errorf("wished once more: %+v", all)
	}
}
