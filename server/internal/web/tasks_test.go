package web_test

import (
	"net/http"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// taskCommand sends a command on the user's task stream and waits for the response.
func (s *testWebSocket) taskCommand(person, id string, c task.Command) protocol.Message {
	s.t.Helper()
	body, err := task.EncodeCommand(c)
	if err != nil {
		s.t.Fatal(err)
	}

	s.send(protocol.Message{Type: protocol.TypeCommand, Command: id, Stream: protocol.TasksStream(person), Body: body})
	for {
		if m := s.receive(); m.Command == id && (m.Type == protocol.TypeCommandDone || m.Type == protocol.TypeCommandRefused) {
			return m
		}
	}
}

// Tasks sync between the chair's and the delegate's devices, over real sockets and across a restart.
func TestTasksSyncBetweenDevices(t *testing.T) { // [Z1] [C1] [S1]
	r := servertest.New(t)
	prepareMeeting(t, r)
	mine := protocol.TasksStream(servertest.Delegate)
	chair := newSignedInDevice(t, r, servertest.Chair)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	first := chair.connect()
	second := delegate.connect(protocol.Position{Stream: mine})
	at := second.readUntil(protocol.TypeStream)
	ref := task.Ref{Task: "t-1"}

	assign := task.Assign{
		Ref:         ref,
		Description: "Trình phương án",
		Assignee:    task.Party{Person: servertest.Delegate},
		Source:      task.Source{Meeting: testMeetingID, Item: "open"},
	}

	done := first.taskCommand(servertest.Chair, "k1", assign)
	if done.Type != protocol.TypeCommandDone ||
		len(done.PositionsAfterCommand) != 1 ||
		done.PositionsAfterCommand[0].Stream != protocol.TasksStream(servertest.Chair) {
		t.Fatalf("%+v", done)
	}

	if e := second.readUntil(protocol.TypeEvent); e.Stream != mine || e.Seq != 1 || e.By != servertest.Chair {
		t.Errorf("%+v", e)
	}
	if m := second.taskCommand(servertest.Chair, "k2", task.Confirm{Ref: ref}); m.Code != protocol.CodeNotFound {
		t.Errorf("in another's name: %+v", m)
	}
	if m := second.taskCommand(servertest.Delegate, "k3", task.Confirm{Ref: ref}); m.Code != protocol.CodeNotAllowed {
		t.Errorf("assignee confirms own task: got %+v, want not_allowed", m)
	}
	if m := second.taskCommand(servertest.Delegate, "k4", task.Accept{Ref: ref}); m.Type != protocol.TypeCommandDone {
		t.Errorf("%+v", m)
	}

	sent := delegate.upload("tien-do.pdf", servertest.PDF("report", 2)).Hash
	report := task.Report{Ref: ref, Message: task.Message{Step: "s1", Files: []task.File{{Hash: sent, Name: "tien-do.pdf"}}}}
	if m := second.taskCommand(servertest.Delegate, "k5", report); m.Type != protocol.TypeCommandDone {
		t.Fatalf("a file: %+v", m)
	}

	info := "/v1/tasks/t-1/documents/" + sent + "/info"
	if status := chair.callJSON("GET", info, nil, &protocol.DocumentInfo{}); status != http.StatusOK {
		t.Errorf("assigner reads the report: status = %d, want 200", status)
	}

	other := newSignedInDevice(t, r, servertest.Secretary)
	other.expectError("GET", info, nil, http.StatusNotFound, protocol.CodeNotFound)
	r.Stop()
	r.Start()

	m := delegate.connect(protocol.Position{Stream: mine, Epoch: at.Epoch, Seq: 1}).readUntil(protocol.TypeStream)
	if len(m.Events) != 2 || m.Seq != 3 {
		t.Errorf("resumed: %+v", m)
	}
	if m := other.connect(protocol.Position{Stream: mine}).readUntil(protocol.TypeStream); m.Code != protocol.CodeNotFound {
		t.Errorf("another reads them: %+v", m)
	}
}
