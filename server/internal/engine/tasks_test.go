package engine_test

import (
	"context"
	"encoding/json"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

var firstTaskRef = task.Ref{Task: "t1"}

// doTask runs a task command and returns its result.
func (fx *fixture) doTask(key engine.CommandKey, c task.Command) engine.CommandResult {
	fx.t.Helper()
	r, err := fx.registry.Tasks().Do(context.Background(), engine.TaskCommand{Key: key, Payload: c})
	if err != nil {
		fx.t.Fatal(err)
	}
	return r
}

func (fx *fixture) mustDoTasks(person string, all ...task.Command) {
	fx.t.Helper()
	for _, c := range all {
		if r := fx.doTask(fx.nextCommandKey(person), c); r.Code != "" || len(r.Positions) != 1 {
			fx.t.Fatalf("%s by %s: %+v", c.Kind(), person, r)
		}
	}
}

func assignTaskCommand(lead roster.PersonID) task.Assign {
	return task.Assign{
		Ref:         firstTaskRef,
		Description: "Trình phương án",
		Assigner:    task.Party{Person: "head"},
		Assignee:    task.Party{Person: lead, Name: "Ai đó"},
		Source:      task.Source{Meeting: "m1", Item: "i1"},
	}
}

// tasksOf returns the task list that a newly connected client receives.
func (fx *fixture) tasksOf(person string) task.List {
	fx.t.Helper()
	r := fx.newSubscriberTo(person, protocol.TasksStream(person))

	all := r.takeMessages(fx.t)
	if len(all) != 1 || all[0].Snapshot == nil {
		fx.t.Fatalf("%s gets %+v", person, all)
	}

	b, err := task.Restore(all[0].Snapshot)
	must(fx.t, err)
	return b
}

// The secretary creates a task on behalf of the chair. A connected assignee receives the task at once, and an offline
// assignee receives it after reconnecting.
func TestTaskReachesAssignee(t *testing.T) { // [Z1] [Z3]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		member := fx.newSubscriberTo("member", "tasks/member")
		head := fx.newSubscriberTo("head", "tasks/head")
		guest := fx.newSubscriberTo("guest", "tasks/guest", "tasks/member")
		expectMessages(t, "empty task list", member.takeMessages(t), "stream tasks/member")
		expectMessages(t, "another person's task stream", guest.takeMessages(t), "stream tasks/guest", "stream tasks/member not_found")
		head.takeMessages(t)
		fx.mustDoTasks("clerk", assignTaskCommand("member"))
		messages := member.takeMessages(t)
		expectMessages(t, "assignee", messages, "event tasks/member task.assigned")
		expectMessages(t, "assigner", head.takeMessages(t), "event tasks/head task.assigned")
		expectMessages(t, "nobody else", guest.takeMessages(t))
		if messages[0].By != "clerk" || messages[0].For != "head" {
			t.Errorf("given by %q for %q", messages[0].By, messages[0].For)
		}

		must(t, fx.registry.Unsubscribe(context.Background(), member, "tasks/member"))
		fx.mustDoTasks("member", task.Accept{Ref: firstTaskRef}, task.Submit{
			Ref:     firstTaskRef,
			Message: task.Message{Step: "s1", Text: "Xong"},
		})
		fx.mustDoTasks("head", task.Confirm{Ref: firstTaskRef, Result: "s1"})
		expectMessages(t, "away", member.takeMessages(t))
		at := protocol.Position{Stream: "tasks/member", Epoch: fx.registry.Epoch().Name(), Seq: 1}
		fx.subscribe(member, at)

		missed := member.takeMessages(t)
		if len(missed) != 1 || len(missed[0].Events) != 3 || missed[0].Seq != 4 {
			t.Errorf("back again: %+v", missed)
		}

		got, _ := fx.tasksOf("member").Task("t1")
		if got.State != task.Confirmed || got.Assignee.Name != "Ủy viên" || got.Assigner.Name != "Chủ tịch" {
			t.Errorf("task = %+v, want confirmed, with names from the roster", got)
		}
	})
}

func TestTaskCommandIsIdempotent(t *testing.T) { // [C4] [C5] [C6]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.mustDoTasks("clerk", assignTaskCommand("member"))
		key := fx.nextCommandKey("member")
		report := task.Report{Ref: firstTaskRef, Message: task.Message{Step: "s1", Text: "Đang làm"}}
		fx.log.FailNext(engine.ErrStorageFull)
		if r := fx.doTask(key, report); r.Code != protocol.CodeStorageFull {
			t.Errorf("on a full disk: %+v", r)
		}

		first := fx.doTask(key, report)
		refused := fx.nextCommandKey("guest")
		if r := fx.doTask(refused, task.Accept{Ref: firstTaskRef}); r.Code != protocol.CodeNotFound {
			t.Errorf("another person's task: result = %+v, want not_found", r)
		}

		for name, restart := range map[string]func(){"at once": func() {}, "after a restart": fx.reopen, "after a crash": fx.crash} {
			restart()
			assertEqual(t, name, fx.doTask(key, report), first)
			if r := fx.doTask(refused, task.Accept{Ref: firstTaskRef}); r.Code != protocol.CodeNotFound {
				t.Errorf("%s: %+v", name, r)
			}
			if got, _ := fx.tasksOf("member").Task("t1"); len(got.Steps) != 2 || got.State != task.Accepted {
				t.Errorf("%s: %+v", name, got)
			}
		}

		early := engine.TaskCommand{Key: fx.nextCommandKey("member"), Payload: task.Accept{Ref: firstTaskRef}, AfterCommandID: "unheard"}
		if r, err := fx.registry.Tasks().Do(context.Background(), early); err != nil || r.Code != protocol.CodeUnavailable {
			t.Errorf("out-of-order command = %+v, %v, want unavailable", r, err)
		}
	})
}

// The server sets names, permissions and file details itself.
func TestServerOverwritesUntrustedTaskFields(t *testing.T) { // [C7] [Z2]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		file := func(c string) task.Command {
			return task.Report{
				Ref:     firstTaskRef,
				Message: task.Message{Step: "s1", Files: []task.File{{Hash: fakeHash(c), Name: "a.pdf", Pages: 77}}},
			}
		}

		hidden := assignTaskCommand("member")
		own := assignTaskCommand("member")
		nobody := assignTaskCommand("nobody")
		projector := assignTaskCommand("wall")
		hidden.Source.Item = "i2"
		own.Assigner = task.Party{}

		for name, c := range map[string]struct {
			who  string
			cmd  task.Command
			code string
		}{
			"hidden source item":                        {"clerk", hidden, "not_found"},
			"on behalf of the chair without permission": {"member", assignTaskCommand("guest"), "not_allowed"},
			"in own name without permission":            {"member", own, "not_allowed"},
			"unknown assignee":                          {"clerk", nobody, "not_found"},
			"projector as assignee":                     {"clerk", projector, "not_found"},
			"unknown sender":                            {"nobody", own, "not_allowed"},
			"sender outside the meeting":                {"outsider", assignTaskCommand("guest"), "not_allowed"},
			"a task that is not there":                  {"head", task.Withdraw{Ref: firstTaskRef, Text: "Thôi"}, "not_found"},
			"server-only command":                       {"head", task.RemovePerson{Ref: firstTaskRef, Person: "member"}, "not_found"},
		} {
			if r := fx.doTask(fx.nextCommandKey(c.who), c.cmd); r.Code != c.code {
				t.Errorf("%s: %+v, want %s", name, r, c.code)
			}
		}

		fx.mustDoTasks("clerk", assignTaskCommand("member"))
		if r := fx.doTask(fx.nextCommandKey("member"), file("a")); r.Code != protocol.CodeNotFound {
			t.Errorf("file uploaded by someone else: result = %+v, want not_found", r)
		}

		fx.files[fakeHash("e")] = engine.FileInfo{PageCount: 3, SizeBytes: 30}
		fx.mustDoTasks("member", file("e"))

		got, _ := fx.tasksOf("head").Task("t1")
		if got.Steps[1].Files[0] != (task.File{Hash: fakeHash("e"), Name: "a.pdf", Pages: 3, Bytes: 30}) {
			t.Errorf("the file is %+v", got.Steps[1].Files)
		}
	})
}

func TestRemovedPersonIsMarkedOnTasks(t *testing.T) { // [Z4]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.mustDoTasks("clerk", assignTaskCommand("member"))
		must(t, fx.registry.Roster().Do(context.Background(), ownerActor, removePersonCommand("member")))
		synctest.Wait()
		if got, _ := fx.tasksOf("head").Task("t1"); got.Assignee.RemovedAt.IsZero() {
			t.Errorf("assignee = %+v, want RemovedAt set", got.Assignee)
		}

		// The server is killed before the tasks are updated.
		fx.mustDoTasks("head", task.Reassign{Ref: firstTaskRef, To: task.Party{Person: "guest"}})
		body, err := roster.EncodeEvent(roster.PersonRemoved{Person: "guest"})
		must(t, err)
		saved, err := fx.log.Load(context.Background(), "room", 0)
		must(t, err)
		fx.registry.Close()
		must(t, fx.log.Append(context.Background(), engine.LogWriteBatch{
			Owner:   "room",
			Entries: []engine.LogEntry{{Stream: "room", Seq: uint64(len(saved.Entries)) + 1, At: saved.LastEntryAt, Body: body}},
		}))
		fx.open()
		synctest.Wait()

		got, _ := fx.tasksOf("head").Task("t1")
		if got.Assignee.Person != "guest" || got.Assignee.RemovedAt.IsZero() {
			t.Errorf("after the next start: %+v", got.Assignee)
		}
	})
}

func TestTaskStreamReloadsFromSnapshot(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.mustDoTasks("clerk", assignTaskCommand("member"))
		for n := range 350 {
			time.Sleep(time.Minute)
			seen := text.BaseOf(fx.tasksOf("member").All()[0].Description)
			fx.mustDoTasks("head", task.Amend{Ref: firstTaskRef, Description: "Việc " + string(rune('a'+n%20)), Replaces: seen})
		}

		want, err := json.Marshal(fx.tasksOf("member").All())
		must(t, err)
		fx.crash()
		if got, err := json.Marshal(fx.tasksOf("member").All()); err != nil || string(got) != string(want) {
			t.Errorf("after a crash\n%s\nwant\n%s", got, want)
		}

		part := task.Assign{Ref: task.Ref{Task: "t2"}, Description: "Một phần", Assignee: task.Party{Person: "guest"}, Parent: "t1"}
		fx.mustDoTasks("member", part)
		fx.crash()
		fx.mustDoTasks("head", task.Withdraw{Ref: firstTaskRef, Text: "Thôi"})
		if got, _ := fx.tasksOf("guest").Task("t2"); got.State != task.Withdrawn {
			t.Errorf("subtask = %+v, want it withdrawn with its parent", got)
		}
	})
}
