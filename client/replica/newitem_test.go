package replica_test

import (
	"fmt"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// When the user adds an agenda item, its content must stay visible until the server sends the item's own event stream.
// That stream arrives one round trip after the server confirms the item, or much later if the device is offline.
func TestContentOfNewItemStaysVisible(t *testing.T) { // [C9]
	state := newRunningMeetingState()
	state.People["member"] = meeting.Participant{Person: "member", Name: "Thư ký", Roles: []meeting.Role{meeting.Secretary}}
	add := meeting.AddItem{ID: "i2", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Hai"}}

	events, err := meeting.Decide(state, meeting.Actor{Person: "member"}, add, noon)
	if err != nil {
		t.Fatal(err)
	}

	added, err := meeting.EncodeBody(events[0].Body)
	if err != nil {
		t.Fatal(err)
	}

	for name, news := range map[string]func(*client){
		"as an event": func(c *client) {
			c.receive(snapshotMessage("meeting/m1", "e", 5, state))
			c.receive(protocol.Message{
				Type:    protocol.TypeEvent,
				Stream:  "meeting/m1",
				Seq:     6,
				Command: "k0",
				At:      noon,
				By:      "member",
				Body:    added,
			})
		},
		"in a snapshot": func(c *client) { c.receive(snapshotMessage("meeting/m1", "e", 6, meeting.Apply(state, events[0]))) },
	} {
		c := newClient(t, "member")
		c.OpenMeeting("m1")
		c.receiveWelcome()
		c.receive(snapshotMessage("meeting/m1", "e", 5, state))

		for i, wish := range []meeting.Command{add, attachDocumentCommand("i2"), attachDocumentCommand("i1")} {
			if _, err := c.Submit(noon, fmt.Sprint("k", i), "meeting/m1", wish); err != nil {
				t.Fatal(err)
			}
		}

		c.receiveWelcome()
		news(c)
		c.HandleDisconnected()

		s, _ := c.Meeting("m1")
		if confirmed, _ := c.ConfirmedMeeting("m1"); len(confirmed.Agenda) != 2 || len(s.Contents["i2"].Documents) != 1 {
			t.Errorf("%s: the agenda is %v, and the new item has %v", name, confirmed.Agenda, s.Contents["i2"].Documents)
		}
		if part, ok := s.Contents["i1"]; ok {
			t.Errorf("%s: of an older item that has not come, a part is shown: %v", name, part.Documents)
		}
	}
}

func attachDocumentCommand(to meeting.ItemID) meeting.Command {
	return meeting.AttachDocument{
		Item:     to,
		Document: "d-" + meeting.DocumentID(to),
		Title:    "Tờ trình",
		Hash:     fakeHash("b"),
		Name:     "b.pdf",
		Pages:    2,
		Bytes:    9,
	}
}
