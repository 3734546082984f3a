package replica_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"testing"

	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// callAllMethods calls the replica's methods as the UI does, regardless of the replica's state.
func callAllMethods(t *testing.T, r *replica.Replica) {
	place := meeting.PageRef{Document: "d1", Page: 2}
	for i, c := range []meeting.Command{
		meeting.ShowPage{Item: "i1", PageRef: place},
		meeting.RecallFollowers{Item: "i1"},
		meeting.RequestPresenter{Item: "i1"},
		meeting.SetItemState{Item: "i1", To: meeting.Running},
		meeting.SetItemState{Item: "i1", To: meeting.Done},
		meeting.OpenSitting{},
		meeting.EndSitting{},
		meeting.Publish{},
		meeting.RemoveParticipant{Person: "head"},
		meeting.SetAudience{ID: "i1", Restricted: true},
		meeting.ReplaceDocument{Item: "i1", Document: "d1", Hash: fakeHash("b"), Name: "b", Pages: 1, Bytes: 1},
		meeting.RemoveDocument{Item: "i1", Document: "d1"},
		meeting.Close{},
	} {
		_ = r.CheckCommand(noon, "m1", c) // a refusal is fine
		_, err := r.Submit(noon, string(rune('a'+i)), "meeting/m1", c)
		if err != nil && !errors.Is(err, replica.ErrInvalidCommand) && !errors.Is(err, replica.ErrOutboxFull) {
			t.Fatal(err)
		}
	}

	s, _ := r.Meeting("m1")
	for id := range s.Items {
		_ = s.ItemNumber(id)
		_ = s.ItemDetails(id)
		for _, d := range s.Contents[id].Documents {
			_, _ = d.Version(0)
		}
	}

	r.HandleDisconnected()
	for _, m := range r.HandleConnected(noon) {
		if _, err := json.Marshal(m); err != nil {
			t.Fatal(err)
		}
	}

	copied := newClient(t, "member")
	for _, saved := range [][]byte{must(r.ExportRoom()), must(r.ExportMeeting("m1"))} {
		if _, err := copied.Import(saved); err != nil {
			t.Fatalf("its own export is not read: %v\n%s", err, saved)
		}
	}

	if _, err := copied.ImportOutbox(must(r.ExportOutbox())); err != nil {
		t.Fatalf("its own commands are not read: %v", err)
	}
	if n := r.CompletedCommandCount() + r.PendingCount(); copied.PendingCount() != n {
		t.Fatalf("%d of %d commands were kept", copied.PendingCount(), n)
	}

	r.CloseAndForgetMeeting("m1")
}

// FuzzImport imports corrupt files. [V6]
func FuzzImport(f *testing.F) {
	c := newSubscribedClient(f)
	if _, err := c.Submit(noon, "k1", "meeting/m1", showPageCommand(3)); err != nil {
		f.Fatal(err)
	}

	for _, saved := range [][]byte{must(c.ExportRoom()), must(c.ExportMeeting("m1")), must(c.ExportOutbox())} {
		f.Add(saved)
		f.Add(bytes.ReplaceAll(saved, []byte(`"m1"`), []byte("null")))
		f.Add(saved[:len(saved)/2])
	}

	f.Add([]byte(`{"format_version":1,"reducer_versions":[1,1],"person":"member","streams":[{"stream":"item/m1/i1","snapshot":null}]}`))
	f.Fuzz(func(t *testing.T, data []byte) {
		for _, order := range []func(*client) error{
			func(c *client) error { return errOf(c.Import(data)) },
			func(c *client) error { return errOf(c.ImportOutbox(data)) },
		} {
			c := newClient(t, "member")
			if err := order(c); err != nil && !errors.Is(err, replica.ErrUnreadableSavedState) && !errors.Is(err, replica.ErrOtherRoom) {
				t.Fatal(err)
			}
			c.OpenMeeting("m1")
			callAllMethods(t, c.Replica)
		}
	})
}

// FuzzReceive feeds arbitrary server messages, one per line. [M3] [V3]
func FuzzReceive(f *testing.F) {
	line := func(all ...protocol.Message) []byte {
		var out []byte
		for _, m := range all {
			data, err := json.Marshal(m)
			if err != nil {
				f.Fatal(err)
			}
			out = append(append(out, data...), '\n')
		}
		return out
	}

	f.Add(line(pageShownMessage(4, 2, "k1", "member"), protocol.Message{Type: protocol.TypeCommandDone, Command: "k1"}))
	f.Add(line(
		snapshotMessage("meeting/m1", "e", 9, newRunningMeetingState()),
		snapshotMessage("item/m1/i1", "e", 9, newRunningItemContent()),
	))
	f.Add(line(protocol.Message{Type: protocol.TypeStreamAccessLost, Stream: "meeting/m1", Code: "not_found"}))
	f.Add([]byte(`{"type":"event","stream":"meeting/m1","seq":6,"body":{"kind":"item.moved","v":1,"data":{"id":"i1","before":"i1"}}}`))
	f.Add(
		[]byte(`{"type":"stream","stream":"meeting/m1","epoch":"e","seq":9,"snapshot":{"phase":"open","agenda":["i1","i1"],"current":"i9","presiding":"x"}}`),
	)
	f.Add([]byte(`{"type":"stream","stream":"item/m1/i1","seq":1,"snapshot":{"documents":[{"id":"d1"}],"presenter":"member"}}`))
	f.Add([]byte(`{"type":"refused","command":"k1"}` + "\n" + `{"type":"presence","stream":"room","body":{"kind":"meeting_list_changed"}}`))

	f.Fuzz(func(t *testing.T, data []byte) {
		c := newSubscribedClient(t)
		if _, err := c.Submit(noon, "k1", "meeting/m1", showPageCommand(3)); err != nil {
			t.Fatal(err)
		}

		for l := range bytes.Lines(data) {
			var m protocol.Message
			if json.Unmarshal(l, &m) != nil {
				continue
			}
			if _, err := c.Receive(noon, m); err != nil {
				if !errors.Is(err, replica.ErrProtocol) && !errors.Is(err, replica.ErrOtherRoom) {
					t.Fatal(err)
				}
				break
			}
		}

		callAllMethods(t, c.Replica)
	})
}
