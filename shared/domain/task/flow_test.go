package task_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

func TestTaskLifecycle(t *testing.T) {
	w := newFixtureWithTask(t)
	got := w.task(t, "t1")
	if got.Clerk != clerk || got.Assigner.Person != chair || w.events[0].For != chair || w.events[0].By != clerk {
		t.Errorf("given by %+v for %+v", got.Clerk, got.Assigner)
	}

	file := task.File{Hash: strings.Repeat("a", 64), Name: "tien-do.pdf", Pages: 2, Bytes: 100}
	w.mustDo(t, leadAssignee, task.Accept{Ref: taskRef}, task.Report{
		Ref:     taskRef,
		Message: task.Message{Step: "r1", Text: "Đã họp các sở", Files: []task.File{file}},
	})
	w.mustDo(t, leadAssignee, task.SetDue{Ref: taskRef, Step: "w1", Due: "2026-12-31", Text: "Chờ số liệu"})
	if got := w.task(t, "t1"); got.Due != "2026-12-15" || got.Extension.Due != "2026-12-31" {
		t.Errorf("a wish: due %s, %+v", got.Due, got.Extension)
	}

	w.mustDo(t, chair, task.SetDue{Ref: taskRef, Due: "2026-12-25"})
	if got := w.task(t, "t1"); got.Due != "2026-12-25" || !got.Extension.IsZero() {
		t.Errorf("granted: due %s, %+v", got.Due, got.Extension)
	}

	w.mustDo(t, leadAssignee, task.Submit{Ref: taskRef, Message: newMessage("h1", "Đã trình")})
	w.mustDo(t, clerk, task.Return{Ref: taskRef, Result: "h1", Text: "Thiếu phụ lục"})
	w.wantRefusal(t, meeting.ChangedSinceRead, chair, task.Confirm{Ref: taskRef, Result: "h1"}) // the assignee has since read the return
	w.mustDo(t, leadAssignee, task.Submit{Ref: taskRef, Message: newMessage("h2", "Đã bổ sung"), Last: "h1"})
	w.wantRefusal(t, meeting.ChangedSinceRead, chair, task.Confirm{Ref: taskRef, Result: "h1"})
	w.mustDo(t, chair, task.Confirm{Ref: taskRef, Result: "h2"})

	got = w.task(t, "t1")
	var steps []string
	for _, s := range got.Steps {
		steps = append(steps, strings.TrimPrefix(s.Kind, "task."))
	}

	if s := strings.Join(steps, " "); s != "assigned accepted reported extension_requested due_set submitted returned submitted confirmed" {
		t.Errorf("steps %s", s)
	}
	if got.State != task.Confirmed || got.Result.Text != "Đã bổ sung" || got.Steps[2].Files[0] != file {
		t.Errorf("%+v", got)
	}
}

// The same submission arrives from two devices, one of which was offline.
func TestSubmitFromTwoDevices(t *testing.T) {
	w := newFixtureWithTask(t)
	first := task.Submit{Ref: taskRef, Message: newMessage("h1", "Đã trình")}
	second := task.Submit{Ref: taskRef, Message: newMessage("h2", "Đã trình")}
	other := task.Submit{Ref: taskRef, Message: newMessage("h3", "Đã trình, kèm phụ lục")}
	w.mustDo(t, leadAssignee, first)
	w.wantNoOp(t, leadAssignee, first)
	w.wantNoOp(t, leadAssignee, second)
	w.mustDo(t, chair, task.Return{Ref: taskRef, Result: "h1", Text: "Thiếu phụ lục"})
	w.wantNoOp(t, leadAssignee, second) // returned work is not resubmitted by accident
	w.mustDo(t, leadAssignee, other)    // a different message is not lost
	if got := w.task(t, "t1"); got.State != task.Accepted || got.Steps[len(got.Steps)-1].Kind != "task.reported" {
		t.Errorf("%s, %+v", got.State, got.Steps)
	}

	w.mustDo(t, leadAssignee, task.Submit{Ref: taskRef, Message: newMessage("h4", "Đã trình"), Last: "h1"})
	w.mustDo(t, chair, task.Confirm{Ref: taskRef, Result: "h4"})
	w.mustDo(t, leadAssignee, task.Submit{Ref: taskRef, Message: newMessage("h5", "Bản cuối"), Last: "h4"})
	if got := w.task(t, "t1"); got.State != task.Confirmed {
		t.Errorf("late words made it %s", got.State)
	}
}

func TestReassignNeedsAssignerConsent(t *testing.T) {
	w := newFixtureWithTask(t)
	w.wantRefusal(t, meeting.NeedsReason, leadAssignee, task.Reassign{Ref: taskRef, Step: "p1", To: newParty(staff)})
	w.wantRefusal(t, meeting.DelegationCycle, leadAssignee, task.Reassign{
		Ref:  taskRef,
		Step: "p1",
		To:   newParty(chair),
		Text: "Vượt thẩm quyền",
	})

	w.mustDo(t, leadAssignee, task.Reassign{Ref: taskRef, Step: "p1", To: newParty(staff), Text: "Đi công tác"})
	if got := w.task(t, "t1"); got.Assignee.Person != leadAssignee || got.Reassignment.To.Person != staff {
		t.Errorf("passed on without a word: %+v", got.Assignee)
	}
	if _, there := w.listsByPerson[staff].Task("t1"); there {
		t.Error("he knows of a task that is not his yet")
	}

	w.mustDo(t, chair, task.Reassign{Ref: taskRef, To: newParty(staff)})
	w.wantRefusal(t, meeting.NotFound, leadAssignee, task.Accept{Ref: taskRef})
	if _, there := w.listsByPerson[leadAssignee].Task("t1"); there {
		t.Error("it is still with him who passed it on")
	}
	if got, _ := w.listsByPerson[staff].Task("t1"); got.State != task.Open || len(got.Steps) != 3 {
		t.Errorf("he who has it now knows %+v", got)
	}

	// A task cannot be reassigned to a person who delegated it, because that would form a cycle.
	w.wantRefusal(t, meeting.DelegationCycle, staff, task.Reassign{
		Ref:  taskRef,
		Step: "p2",
		To:   newParty(leadAssignee),
		Text: "Không đúng việc",
	})

	w.mustDo(t, staff, task.Reassign{Ref: taskRef, Step: "p3", To: newParty(junior), Text: "Không đúng việc"})
	decline := task.Decline{Ref: taskRef, Request: "p3", Text: "Đồng chí làm"}
	w.mustDo(t, chair, decline)
	w.wantNoOp(t, chair, decline)
	w.wantRefusal(t, meeting.ChangedSinceRead, chair, task.Decline{Ref: taskRef, Request: "p9"})
	w.mustDo(t, chair, task.Reassign{Ref: taskRef, To: newParty(leadAssignee)}) // the assigner may do so
	w.mustDo(t, chair, task.Reassign{Ref: taskRef, To: newParty(helper)})
	if got := w.task(t, "t1"); got.Assignee.Person != helper || got.IsHelper(helper) {
		t.Errorf("he helps himself: %+v", got.Helpers)
	}
}

func TestSubtasks(t *testing.T) {
	w := newFixtureWithTask(t)
	part := func(id, parent string, to task.PersonID) task.Assign {
		return task.Assign{Ref: task.Ref{Task: task.ID(id)}, Description: "Phần " + id, Assignee: newParty(to), Parent: task.ID(parent)}
	}
	w.mustDo(t, leadAssignee, part("a", "t1", staff), part("b", "t1", junior))
	if got := w.task(t, "t1"); got.State != task.Accepted {
		t.Errorf("who gives parts has accepted: %s", got.State)
	}

	got := w.task(t, "a")
	if got.Assigner.Person != leadAssignee || got.Root != "t1" || got.AncestorAssigners[0] != chair || got.Source.Title == "" {
		t.Errorf("a part is %+v", got)
	}

	w.wantRefusal(t, meeting.DelegationCycle, leadAssignee, part("c", "t1", chair), part("c", "t1", leadAssignee))
	w.wantRefusal(t, meeting.DelegationCycle, staff, part("c", "a", leadAssignee), part("c", "a", chair))
	w.wantRefusal(t, meeting.NotFound, staff, part("c", "t1", junior))

	// not even by its assigner
	w.wantRefusal(t, meeting.DelegationCycle, leadAssignee, task.Reassign{Ref: task.Ref{Task: "a"}, To: newParty(chair)})
	w.mustDo(t, staff, part("aa", "a", junior))
	w.mustDo(t, leadAssignee, task.Confirm{Ref: task.Ref{Task: "b"}})
	w.mustDo(t, leadAssignee, task.Submit{Ref: taskRef, Message: newMessage("h1")})
	w.mustDo(t, chair, task.Confirm{Ref: taskRef, Result: "h1"})

	for _, id := range []task.ID{"a", "b", "aa"} {
		if got := w.task(t, id); got.State != task.Confirmed {
			t.Errorf("the whole is done, part %s is %q", id, got.State)
		}
	}

	w.wantRefusal(t, meeting.BadState, leadAssignee, task.Return{Ref: task.Ref{Task: "a"}, Text: "Làm lại"})
	if got := w.task(t, "b"); len(got.Steps) != 2 {
		t.Errorf("what was over ended once more: %+v", got.Steps)
	}
}

func TestSubtaskLimits(t *testing.T) {
	w := newFixtureWithTask(t)
	parent := task.ID("t1")
	who := leadAssignee
	for n := range task.MaxDepth - 1 {
		next := task.PersonID(fmt.Sprint("p", n))
		c := task.Assign{Ref: task.Ref{Task: task.ID(fmt.Sprint("d", n))}, Description: "Phần", Assignee: newParty(next), Parent: parent}
		w.mustDo(t, who, c)
		parent = c.Task
		who = next
	}

	w.wantRefusal(t, meeting.TooMany, who, task.Assign{
		Ref:         task.Ref{Task: "x"},
		Description: "Phần",
		Assignee:    newParty("y"),
		Parent:      parent,
	})

	for n := range task.MaxTasksInTree - task.MaxDepth {
		w.mustDo(t, leadAssignee, task.Assign{
			Ref:         task.Ref{Task: task.ID(fmt.Sprint("w", n))},
			Description: "Phần",
			Assignee:    newParty(staff),
			Parent:      "t1",
		})
	}

	w.wantRefusal(t, meeting.TooMany, leadAssignee, task.Assign{
		Ref:         task.Ref{Task: "x"},
		Description: "Phần",
		Assignee:    newParty(staff),
		Parent:      "t1",
	})
}

// Every task can still be completed after someone is removed from the roster.
func TestPersonRemovedFromRoster(t *testing.T) {
	w := newFixtureWithTask(t)
	w.mustDo(t, "", task.RemovePerson{Ref: taskRef, Person: helper}, task.RemovePerson{Ref: taskRef, Person: leadAssignee})
	w.wantNoOp(t, "", task.RemovePerson{Ref: taskRef, Person: leadAssignee})
	w.wantNoOp(t, "", task.RemovePerson{Ref: taskRef, Person: guest})
	if got := w.task(t, "t1"); got.Assignee.RemovedAt.IsZero() || got.Assignee.Name == "" || len(got.Helpers) != 0 {
		t.Errorf("after they left: %+v, %+v", got.Assignee, got.Helpers)
	}

	w.mustDo(t, chair, task.Reassign{Ref: taskRef, To: newParty(staff)})
	w.wantRefusal(t, meeting.NotFound, admin, task.TakeOver{Ref: taskRef, By: newParty(admin)})
	w.mustDo(t, "", task.RemovePerson{Ref: taskRef, Person: chair})
	w.wantRefusal(t, meeting.Invalid, admin, task.TakeOver{Ref: taskRef, By: newParty(guest)})
	own := newFixtureWithTask(t)
	own.mustDo(t, chair, task.Reassign{Ref: taskRef, To: newParty(admin)})
	own.mustDo(t, "", task.RemovePerson{Ref: taskRef, Person: chair})
	own.wantRefusal(t, meeting.NotAllowed, admin, task.TakeOver{Ref: taskRef, By: newParty(admin)})
	w.mustDo(t, admin, task.TakeOver{Ref: taskRef, By: newParty(admin)})
	w.wantNoOp(t, admin, task.TakeOver{Ref: taskRef, By: newParty(admin)})
	w.mustDo(t, admin, task.Withdraw{Ref: taskRef, Text: "Đã có chỉ đạo khác"})
}

func TestInvalidCommandsAreRefused(t *testing.T) {
	w := newFixtureWithTask(t)
	give := func(change func(*task.Assign)) task.Command {
		c := task.Assign{Ref: task.Ref{Task: "t2"}, Description: "Việc", Due: "2026-12-01", Assignee: newParty(leadAssignee)}
		change(&c)
		return c
	}

	many := make([]task.Party, 10_000)
	for n := range many {
		many[n] = newParty(task.PersonID(fmt.Sprint("p", n)))
	}

	long := strings.Repeat("ắ", task.MaxText+1)
	w.wantRefusal(t, meeting.Invalid, chair,
		give(func(c *task.Assign) { c.Due = "2026-11-23" }), // yesterday
		give(func(c *task.Assign) { c.Due = "2026-02-30" }),
		give(func(c *task.Assign) { c.Due = "31/12/2026" }),
		give(func(c *task.Assign) { c.Description = " \n " }),
		give(func(c *task.Assign) { c.Description = long }),
		give(func(c *task.Assign) { c.Task = "a b" }),
		give(func(c *task.Assign) { c.Assignee = task.Party{Unit: "Sở"} }),
		give(func(c *task.Assign) { c.Assignee.Name = long }),
		give(func(c *task.Assign) { c.Source.Item = "i-1" }),
		give(func(c *task.Assign) { c.Source.Title = long }),
		task.SetReminders{Ref: taskRef, Rules: &task.ReminderRules{Late: -1}},
	)

	w.wantRefusal(t, meeting.TooMany, chair, give(func(c *task.Assign) { c.Helpers = many }))
	w.wantRefusal(t, meeting.NotAllowed, chair, give(func(c *task.Assign) { c.Assigner = newParty(staff) }))
	w.wantRefusal(t, meeting.IDAlreadyUsed, chair, give(func(c *task.Assign) { c.Task = "t1" }))
	huge := task.File{Hash: strings.Repeat("a", 64), Name: "phim.mp4", Bytes: 1 << 30}
	w.wantRefusal(t, meeting.Invalid, leadAssignee, task.Report{Ref: taskRef, Message: task.Message{Step: "s", Files: []task.File{huge}}},
		task.Report{Ref: taskRef, Message: task.Message{Step: "s", Files: []task.File{{Hash: "../x", Name: "a"}}}})

	w.wantRefusal(
		t,
		meeting.NeedsReason,
		leadAssignee,
		task.Report{Ref: taskRef, Message: newMessage("s")},
		task.SetDue{Ref: taskRef, Step: "s", Due: "2026-12-31"},
	)

	w.wantRefusal(t, meeting.TooMany, leadAssignee, task.Report{
		Ref:     taskRef,
		Message: task.Message{Step: "s", Files: make([]task.File, task.MaxFiles+1)},
	})

	chatty := newFixtureWithTask(t)
	novel := task.Report{Ref: taskRef, Message: newMessage("r", "Đang làm")}
	for n := range task.MaxRecentSteps {
		novel.Step = task.StepID(fmt.Sprint("r", n))
		chatty.now = noon
		chatty.mustDo(t, leadAssignee, novel)
	}

	chatty.now = noon
	chatty.wantNoOp(t, leadAssignee, novel)
	chatty.now = noon
	novel.Step = "again"
	chatty.wantRefusal(t, meeting.TooMany, leadAssignee, novel)
	chatty.now = noon.Add(10 * time.Minute)
	chatty.mustDo(t, leadAssignee, novel)
	busy := actor(chair)
	busy.OpenTasks = task.MaxOpen
	if _, err := task.Decide(w.allTasks, busy, give(func(*task.Assign) {}), noon); err == nil {
		t.Error("somebody gives without end")
	}
}

// A device that is offline creates a task that is due today. The server must accept the command when it arrives
// tomorrow, although the due date has passed.
func TestDueDateIsCheckedAgainstIssueTime(t *testing.T) {
	w := newFixture()
	c := task.Assign{Ref: taskRef, Description: "Việc", Due: "2026-11-24", Assignee: newParty(leadAssignee), IssuedAt: noon}
	w.now = noon.Add(20 * time.Hour)
	w.mustDo(t, chair, c)
	c.Task = "t2"
	c.IssuedAt = time.Time{}
	w.wantRefusal(t, meeting.Invalid, chair, c)
	c.IssuedAt = noon.Add(-365 * 24 * time.Hour) // beyond the maximum offline delay
	w.wantRefusal(t, meeting.Invalid, chair, c)

	// At 06:00 in Vietnam, the UTC date is still the previous day.
	w.now = parseTime("2026-11-24 06:00")
	c.Due = "2026-11-23"
	c.IssuedAt = time.Time{}
	w.wantRefusal(t, meeting.Invalid, chair, c)
}

func TestClerkCannotReviewOwnTask(t *testing.T) {
	w := newFixture()
	w.mustDo(t, clerk, task.Assign{Ref: taskRef, Description: "Rà soát", Assignee: newParty(clerk), Assigner: newParty(chair)})
	w.wantRefusal(
		t,
		meeting.NotAllowed,
		clerk,
		task.Confirm{Ref: taskRef},
		task.Withdraw{Ref: taskRef, Text: "Không cần"},
		task.Amend{Ref: taskRef, Description: "Việc khác"},
	)

	w.mustDo(t, clerk, task.SetDue{Ref: taskRef, Step: "w", Due: "2026-12-31", Text: "Chờ số liệu"})
	if got := w.task(t, "t1"); got.Due != "" || got.Extension.IsZero() {
		t.Errorf("he gives himself time: %+v", got)
	}

	w.mustDo(t, chair, task.Reassign{Ref: taskRef, To: newParty(staff)})
	w.mustDo(t, clerk, task.Confirm{Ref: taskRef})
}

// A self-assigned task needs no acceptance, and no reminder to accept it.
func TestSelfAssignedTaskIsAccepted(t *testing.T) {
	w := newFixture()
	w.mustDo(t, chair, task.Assign{Ref: taskRef, Description: "Đọc báo cáo", Assignee: newParty(chair)}, task.Assign{
		Ref:         task.Ref{Task: "t2"},
		Description: "Đọc",
		Assignee:    newParty(leadAssignee),
	})

	w.mustDo(t, chair, task.Reassign{Ref: task.Ref{Task: "t2"}, To: newParty(chair)})
	for _, id := range []task.ID{"t1", "t2"} {
		if got := w.task(t, id); got.State != task.Accepted {
			t.Errorf("%s waits for the one who gave it: %q", id, got.State)
		}
	}
}

// When a task is reassigned, its new assignee becomes the assigner of its subtasks. Otherwise the subtasks would wait
// for a response from the old assignee, who is no longer involved.
func TestSubtasksAreTransferredWhenTaskIsReassigned(t *testing.T) {
	w := newFixtureWithTask(t)
	part := func(id string, to task.PersonID) task.Assign {
		return task.Assign{Ref: task.Ref{Task: task.ID(id)}, Description: "Phần " + id, Assignee: newParty(to), Parent: "t1"}
	}
	w.mustDo(t, leadAssignee, part("a", staff), part("b", junior), part("c", guest))
	w.mustDo(t, leadAssignee, task.Confirm{Ref: task.Ref{Task: "c"}})
	w.mustDo(t, staff, task.Submit{Ref: task.Ref{Task: "a"}, Message: newMessage("h", "Xong")})
	w.mustDo(t, "", task.RemovePerson{Ref: taskRef, Person: leadAssignee})
	w.mustDo(t, chair, task.Reassign{Ref: taskRef, To: newParty(junior)})
	w.mustDo(t, junior, task.Confirm{Ref: task.Ref{Task: "a"}, Result: "h"}, task.Confirm{Ref: task.Ref{Task: "b"}})
	if got := w.task(t, "c"); got.Assigner.Person != leadAssignee {
		t.Errorf("what was over has another giver: %+v", got.Assigner)
	}

	if n := w.listsByPerson[leadAssignee].Len(); n != 1 {
		t.Errorf("who passed it on still has %d tasks", n)
	}
}
