package replica_test

import (
	"encoding/json"
	"errors"
	"testing"
	"time"

	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

const memberTasksStream = "tasks/member"

var taskRef = task.Ref{Task: "t1"}

// taskList returns a list with one task that the head assigned to the member.
func taskList() task.List {
	return task.Apply(task.List{}, task.Event{By: "head", At: noon, Body: task.Assigned{
		Ref:         taskRef,
		Description: "Trình phương án",
		Due:         "2026-12-15",
		Assigner:    task.Party{Person: "head"},
		Assignee:    task.Party{Person: "member"},
	}})
}

func tasksSnapshotMessage(t *testing.T, epoch string, seq uint64, list task.List) protocol.Message {
	snapshot, err := list.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	return protocol.Message{Type: protocol.TypeStream, Stream: memberTasksStream, Epoch: epoch, Seq: seq, Snapshot: snapshot}
}

func taskEventMessage(t *testing.T, seq uint64, command, by string, b task.Body) protocol.Message {
	body, err := task.EncodeBody(b)
	if err != nil {
		t.Fatal(err)
	}
	return protocol.Message{Type: protocol.TypeEvent, Stream: memberTasksStream, Seq: seq, Command: command, At: noon, By: by, Body: body}
}

func stateOf(c *client) task.State {
	b, _ := c.Tasks()
	x, _ := b.Task("t1")
	return x.State
}

// newTaskClient returns a client that is subscribed to the member's tasks.
func newTaskClient(t *testing.T) *client {
	c := newClient(t, "member")
	c.OpenTasks()
	c.receiveWelcome()
	c.receive(tasksSnapshotMessage(t, "e", 1, taskList()))
	if _, known := c.Tasks(); !known || stateOf(c) != task.Open {
		t.Fatal("there is no task")
	}
	return c
}

// A task command submitted offline is shown immediately and survives a restart. It is sent when the device reconnects,
// and takes effect exactly once.
func TestTaskIsAcceptedOffline(t *testing.T) { // [C9] [Z1]
	c := newTaskClient(t)
	c.HandleDisconnected()
	if _, err := c.SubmitTask(noon, "k1", task.Accept{Ref: taskRef}); err != nil {
		t.Fatal(err)
	}

	report := task.Report{Ref: taskRef, Message: task.Message{Step: "s1", Text: "Đã họp các sở"}}
	if _, err := c.SubmitTask(noon.Add(time.Minute), "k2", report); err != nil || stateOf(c) != task.Accepted {
		t.Fatalf("%v, it looks %q", err, stateOf(c))
	}

	saved, err := c.ExportRoom()
	if err != nil {
		t.Fatal(err)
	}

	outbox, err := c.ExportOutbox()
	if err != nil {
		t.Fatal(err)
	}

	c = newClient(t, "member")
	if _, err := c.Import(saved); err != nil {
		t.Fatal(err)
	}
	if _, err := c.ImportOutbox(outbox); err != nil {
		t.Fatal(err)
	}
	if stateOf(c) != task.Accepted || c.PendingCount() != 2 {
		t.Fatalf("after a restart it looks %q", stateOf(c))
	}

	c.OpenTasks()
	c.receiveWelcome()

	var sent []protocol.Message
	for _, m := range c.lastEffects.MessagesToSend {
		if m.Type == protocol.TypeCommand {
			sent = append(sent, m)
		}
	}

	if len(sent) != 2 || sent[0].Command != "k1" || sent[1].PreviousCommandID != "k1" || sent[0].Stream != memberTasksStream {
		t.Fatalf("sent %+v", sent)
	}

	c.receive(protocol.Message{Type: protocol.TypeStream, Stream: memberTasksStream, Epoch: "e", Seq: 1})
	c.receive(taskEventMessage(t, 2, "k1", "member", task.TaskAccepted{Ref: taskRef}))
	c.receive(protocol.Message{
		Type:                  protocol.TypeCommandDone,
		Command:               "k1",
		Stream:                memberTasksStream,
		PositionsAfterCommand: []protocol.Position{{Stream: memberTasksStream, Epoch: "e", Seq: 2}},
	})

	if c.PendingCount() != 1 || len(c.lastEffects.DoneCommandIDs) != 1 {
		t.Errorf("%d wait, done %v", c.PendingCount(), c.lastEffects.DoneCommandIDs)
	}

	c.receive(protocol.Message{Type: protocol.TypeCommandRefused, Command: "k2", Stream: memberTasksStream, Code: "bad_state"})
	b, _ := c.Tasks()
	if x, _ := b.Task("t1"); len(c.lastEffects.RefusedCommands) != 1 || len(x.Steps) != 2 {
		t.Errorf("refused %+v, steps %+v", c.lastEffects.RefusedCommands, x.Steps)
	}
}

func TestOtherPersonsTasksAreIgnored(t *testing.T) {
	c := newTaskClient(t)
	m := taskEventMessage(t, 2, "", "head", task.TaskWithdrawn{Ref: taskRef})
	m.Stream = "tasks/head"
	c.receive(m)
	if stateOf(c) != task.Open {
		t.Error("it was folded into his")
	}

	var r *meeting.Refusal
	if err := c.CheckTaskCommand(noon, task.Confirm{Ref: taskRef}); !errors.As(err, &r) || r.Code != meeting.NotAllowed {
		t.Errorf("he judges his own work: %v", err)
	}

	bad := taskEventMessage(t, 2, "", "head", task.TaskWithdrawn{Ref: taskRef})
	bad.Body = json.RawMessage(`7`)
	if _, err := c.Receive(noon, bad); !errors.Is(err, replica.ErrProtocol) {
		t.Errorf("what is no event: %v", err)
	}
}

// A reassigned task stays in the user's list if the user is its assigner. It is removed from the list if the user was
// its assignee.
func TestHiddenTaskIsRemoved(t *testing.T) {
	c := newTaskClient(t)
	c.receive(taskEventMessage(t, 2, "", "head", task.Hidden{Ref: taskRef}))
	if b, _ := c.Tasks(); b.Len() != 0 {
		t.Error("it is still there")
	}

	c.receive(taskEventMessage(t, 4, "", "head", task.Hidden{Ref: taskRef})) // a gap in the sequence
	if got := requestedStreams(c); len(got) != 1 || got[0] != memberTasksStream {
		t.Errorf("after a gap it asks for %v", got)
	}
}

// If a server restored from a backup has lost a task and a history entry, the user is notified once. If the server only
// moved to another host, nothing is reported.
func TestTasksLostByServerRestoreAreReported(t *testing.T) { // [R9]
	for name, c := range map[string]struct {
		before *protocol.Position
		want   int
	}{
		"restored":        {nil, 2},
		"from before":     {&protocol.Position{Stream: memberTasksStream, Epoch: "e", Seq: 1}, 2},
		"nothing is lost": {&protocol.Position{Stream: memberTasksStream, Epoch: "e", Seq: 3}, 0},
	} {
		x := newTaskClient(t)
		accepted := taskEventMessage(t, 2, "", "member", task.TaskAccepted{Ref: taskRef})
		accepted.At = noon.Add(time.Minute)
		x.receive(accepted)

		x.receive(taskEventMessage(t, 3, "", "head", task.Assigned{
			Ref:         task.Ref{Task: "t2"},
			Description: "Việc khác\nvà chi tiết",
			Assigner:    task.Party{Person: "head"},
			Assignee:    task.Party{Person: "member"},
		}))

		x.HandleDisconnected()
		x.receiveWelcome()
		back := tasksSnapshotMessage(t, "f", 1, taskList())
		back.PreviousEpochEnd = c.before
		x.receive(back)
		if len(x.lastEffects.LostByServerRestore) != c.want || (c.want > 0 && x.lastEffects.LostByServerRestore[1] != "Việc khác") {
			t.Errorf("%s: missing %q", name, x.lastEffects.LostByServerRestore)
		}
	}
}
