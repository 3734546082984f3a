package replica_test

import (
	"errors"
	"fmt"
	"testing"

	"phonghop/client/replica"
	"phonghop/shared/protocol"
)

// restart starts a new client from exported state and outbox.
func (c *client) restart(state, outbox []byte) *client {
	c.t.Helper()
	next := newClient(c.t, "member")
	if _, err := next.Import(state); err != nil {
		c.t.Fatal(err)
	}
	if _, err := next.ImportOutbox(outbox); err != nil {
		c.t.Fatal(err)
	}

	next.OpenMeeting("m1")
	return next
}

func doneMessage(command string, seq uint64) protocol.Message {
	return protocol.Message{
		Type:                  protocol.TypeCommandDone,
		Command:               command,
		PositionsAfterCommand: []protocol.Position{{Stream: "item/m1/i1", Epoch: "e", Seq: seq}},
	}
}

// After an offline restart, the client shows the same state as before. It does not matter whether the state or the
// outbox was saved last.
func TestCompletedCommandsAreKeptUntilStateIsSaved(t *testing.T) {
	c := newSubscribedClient(t)
	before := must(c.ExportMeeting("m1"))
	if _, err := c.Submit(noon, "k1", "item/m1/i1", showPageCommand(3)); err != nil {
		t.Fatal(err)
	}

	c.receive(pageShownMessage(4, 3, "k1", "member"))
	c.receive(doneMessage("k1", 4))
	if c.PendingCount() != 0 || c.CompletedCommandCount() != 1 {
		t.Fatalf("%d wait, %d are settled", c.PendingCount(), c.CompletedCommandCount())
	}

	outbox := must(c.ExportOutbox())
	if next := c.restart(before, outbox); next.presentedPage() != 3 {
		t.Errorf("with the state of before, page %d", next.presentedPage())
	}

	c.receive(pageShownMessage(5, 7, "k2", "head"))
	after := must(c.ExportMeeting("m1"))

	next := c.restart(after, outbox)
	if next.presentedPage() != 7 {
		t.Errorf("with a later state, page %d", next.presentedPage())
	}

	// After connecting, the completed command is neither resent nor reported again.
	next.HandleConnected(noon)
	e := next.receive(protocol.Message{Type: protocol.TypeWelcome, Now: noon, Person: "member", Room: "room-1"})
	for _, m := range e.MessagesToSend {
		if m.Type == protocol.TypeCommand {
			t.Errorf("%s is sent again", m.Command)
		}
	}

	next.receive(protocol.Message{Type: protocol.TypeStream, Stream: "meeting/m1", Epoch: "e", Seq: 5})
	e = next.receive(protocol.Message{Type: protocol.TypeStream, Stream: "item/m1/i1", Epoch: "e", Seq: 5})
	if len(e.DoneCommandIDs) != 0 || next.PendingCount() != 0 {
		t.Errorf("done %v, %d wait", e.DoneCommandIDs, next.PendingCount())
	}

	c.DiscardCompletedCommands(c.CompletedCommandCount() + 1)
	if next := c.restart(before, must(c.ExportOutbox())); next.presentedPage() == 3 {
		t.Error("what is forgotten is shown")
	}
}

func TestCompletedCommandsLeaveRoomForPendingCommands(t *testing.T) {
	c := newSubscribedClient(t)
	for i := range 3 {
		id := fmt.Sprint("k", i)
		if _, err := c.Submit(noon, id, "item/m1/i1", showPageCommand(i+2)); err != nil {
			t.Fatal(err)
		}
		c.receive(pageShownMessage(uint64(4+i), i+2, id, "member"))
		c.receive(doneMessage(id, uint64(4+i)))
	}

	for i := range replica.MaxPendingCommands - 1 {
		if _, err := c.Submit(noon, fmt.Sprint("w", i), "item/m1/i1", showPageCommand(1+i%9)); err != nil {
			t.Fatal(err)
		}
	}

	next := newClient(t, "member")
	if _, err := next.ImportOutbox(must(c.ExportOutbox())); err != nil {
		t.Fatal(err)
	}

	all := next.PendingCommands()
	if n := len(all); n != replica.MaxPendingCommands || all[0].ID != "k2" || all[n-1].ID != fmt.Sprint("w", replica.MaxPendingCommands-2) {
		t.Errorf("%d of %s to %s", n, all[0].ID, all[n-1].ID)
	}
}

// If a saved outbox has too many commands, ImportOutbox imports none of them. The caller can then keep the saved outbox
// without losing or duplicating commands.
func TestImportOutboxIsAllOrNothing(t *testing.T) {
	outbox := func(prefix string, n int) (*client, []byte) {
		c := newSubscribedClient(t)
		for i := range n {
			if _, err := c.Submit(noon, fmt.Sprint(prefix, i), "item/m1/i1", showPageCommand(1+i%9)); err != nil {
				t.Fatal(err)
			}
		}
		return c, must(c.ExportOutbox())
	}

	mine, _ := outbox("mine", replica.MaxPendingCommands-10)
	_, other := outbox("other", 11)

	_, err := mine.ImportOutbox(other)
	if !errors.Is(err, replica.ErrOutboxFull) || len(mine.PendingCommands()) != replica.MaxPendingCommands-10 {
		t.Errorf("%v, %d wait", err, len(mine.PendingCommands()))
	}

	_, other = outbox("other", 10)
	if _, err := mine.ImportOutbox(other); err != nil || len(mine.PendingCommands()) != replica.MaxPendingCommands {
		t.Errorf("what has room: %v, %d wait", err, len(mine.PendingCommands()))
	}
	if _, err := mine.ImportOutbox(other); err != nil || len(mine.PendingCommands()) != replica.MaxPendingCommands {
		t.Errorf("what waits here already: %v, %d wait", err, len(mine.PendingCommands()))
	}
}

// When space in the outbox is limited, the import prefers pending commands to completed commands. The user must still
// be able to submit new commands afterwards.
func TestImportPrefersPendingCommandsToCompletedOnes(t *testing.T) {
	c := newSubscribedClient(t)
	for i := range replica.MaxPendingCommands - 1 {
		id := fmt.Sprint("k", i)
		if _, err := c.Submit(noon, id, "item/m1/i1", showPageCommand(1+i%9)); err != nil {
			t.Fatal(err)
		}
		c.receive(pageShownMessage(uint64(4+i), 1+i%9, id, "member"))
		c.receive(doneMessage(id, uint64(4+i)))
	}

	if _, err := c.Submit(noon, "w", "item/m1/i1", showPageCommand(2)); err != nil {
		t.Fatal(err)
	}

	outbox := must(c.ExportOutbox())
	next := newClient(t, "member")
	if _, err := next.Submit(noon, "mine", "item/m1/i1", showPageCommand(3)); err != nil {
		t.Fatal(err)
	}
	if _, err := next.ImportOutbox(outbox); err != nil {
		t.Fatal(err)
	}
	if all := next.PendingCommands(); len(all) != replica.MaxPendingCommands || all[len(all)-2].ID != "w" {
		t.Errorf("%d, the last but one %s", len(all), all[len(all)-2].ID)
	}

	for i := range 3 {
		if _, err := next.Submit(noon, fmt.Sprint("n", i), "item/m1/i1", showPageCommand(4)); err != nil {
			t.Fatalf("nothing more is taken: %v", err)
		}
	}

	if all := next.PendingCommands(); len(all) != replica.MaxPendingCommands || all[len(all)-5].ID != "w" {
		t.Errorf("%d, %s", len(all), all[len(all)-5].ID)
	}
}

// A command that produced no events leaves no trace in the saved meeting state. The replica must therefore ask the
// caller to save the outbox when the command is done. Otherwise the command would be sent again after a restart.
func TestOutboxIsSavedWhenCommandCompletesWithoutEvents(t *testing.T) {
	c := newSubscribedClient(t)
	c.receive(pageShownMessage(4, 3, "k0", "head"))
	if _, err := c.Submit(noon, "k1", "item/m1/i1", showPageCommand(3)); err != nil {
		t.Fatal(err)
	}
	if e := c.receive(protocol.Message{Type: protocol.TypeCommandDone, Command: "k1"}); !e.SaveOutbox || len(e.DoneCommandIDs) != 1 {
		t.Errorf("%+v", e)
	}

	outbox := must(c.ExportOutbox())
	c.receive(pageShownMessage(5, 7, "k2", "head"))
	if next := c.restart(must(c.ExportMeeting("m1")), outbox); next.presentedPage() != 7 || next.PendingCount() != 0 {
		t.Errorf("page %d, %d wait", next.presentedPage(), next.PendingCount())
	}
}

func TestAcknowledgedCopyOfCommandWins(t *testing.T) {
	c := newSubscribedClient(t)
	if _, err := c.Submit(noon, "k1", "item/m1/i1", showPageCommand(3)); err != nil {
		t.Fatal(err)
	}

	waiting := must(c.ExportOutbox())
	if !replica.HasUnacknowledgedCommands(waiting) || !replica.HasUnacknowledgedCommands([]byte("{")) {
		t.Error("taken for answered")
	}

	c.receive(pageShownMessage(4, 3, "k1", "member"))
	c.receive(doneMessage("k1", 4))

	settled := must(c.ExportOutbox())
	if replica.HasUnacknowledgedCommands(settled) {
		t.Error("taken for unanswered")
	}

	next := newClient(t, "member")
	for _, outbox := range [][]byte{waiting, settled} {
		if _, err := next.ImportOutbox(outbox); err != nil {
			t.Fatal(err)
		}
	}

	next.HandleConnected(noon)
	for _, m := range next.receive(protocol.Message{
		Type:   protocol.TypeWelcome,
		Now:    noon,
		Person: "member",
		Room:   "room-1",
	}).MessagesToSend {
		if m.Type == protocol.TypeCommand {
			t.Errorf("%s is sent again", m.Command)
		}
	}
}
