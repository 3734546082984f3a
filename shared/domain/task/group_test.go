package task_test

import (
	"slices"
	"strconv"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
)

func assignInGroup(id, group task.ID, name string) task.Assign {
	return task.Assign{Ref: task.Ref{Task: id}, Description: "Báo cáo số hộ nghèo", Assignee: task.Party{Name: name}, Group: group}
}

func TestProgressCountsOnePeriodOfOneAssigner(t *testing.T) {
	member := task.Task{Group: "g", Assigner: newParty(chair)}
	var all []task.Task
	for _, state := range []task.State{task.Open, task.Accepted, task.Submitted, task.Confirmed, task.Withdrawn} {
		member.State = state
		all = append(all, member)
	}
	all = append(all,
		task.Task{Group: "g", Assigner: newParty(staff)},
		task.Task{Group: "g", Assigner: newParty(chair), Repeat: task.Repeat{Period: 1}},
		task.Task{Assigner: newParty(chair)},
	)

	got := task.ProgressByGroup(all)
	if len(got) != 3 || got[member.GroupKey()] != (task.Progress{Done: 2, Total: 4}) {
		t.Errorf("%+v", got)
	}
}

func TestFinishedTasksOfAnOpenGroupAreNotEvicted(t *testing.T) {
	w := newFixture()
	early := assignInGroup("early", "g", "Thôn 1")
	late := assignInGroup("late", "g", "Thôn 2")
	w.mustDo(t, chair, early, late, task.Confirm{Ref: early.Ref})
	for n := range 201 {
		other := assignInGroup(task.ID("other"+strconv.Itoa(n)), "", "Thôn 3")
		w.mustDo(t, chair, other, task.Confirm{Ref: other.Ref})
	}

	isListed := func(id task.ID) bool {
		_, ok := w.listsByPerson[chair].Task(id)
		return ok
	}
	if !isListed("early") || isListed("other0") {
		t.Errorf("the group's task is listed: %t; the oldest other one: %t", isListed("early"), isListed("other0"))
	}

	w.mustDo(t, chair, task.Confirm{Ref: late.Ref})
	if isListed("early") {
		t.Error("a task of a finished group is kept")
	}
}

func TestAssigneeWithoutAnAccount(t *testing.T) {
	w := newFixture()
	w.wantRefusal(t, meeting.Invalid, chair, assignInGroup("t1", "", " "))
	w.mustDo(t, chair, assignInGroup("t1", "", "Ông Tư"))
	if got := w.task(t, "t1"); !slices.Equal(got.InvolvedPeople(), []task.PersonID{chair}) || got.Involves("") || got.State != task.Open {
		t.Errorf("%+v", got)
	}

	w.wantNoOp(t, chair, task.Reassign{Ref: taskRef, To: task.Party{Name: "Ông Tư"}})
	w.mustDo(t, chair, task.Reassign{Ref: taskRef, To: task.Party{Name: "Thôn 1", Unit: "Thôn 1", UnitID: "u1"}})
	w.mustDo(t, "", task.HandOver{
		Ref:  taskRef,
		From: roster.Holder{Unit: "u1"},
		To:   task.Party{UnitID: "u2", Unit: "Thôn Mới"},
		Part: roster.HoldsTaskTaken,
	})
	if got := w.task(t, "t1").Assignee; got != (task.Party{Name: "Thôn Mới", Unit: "Thôn Mới", UnitID: "u2"}) {
		t.Errorf("after the handover: %+v", got)
	}

	w.mustDo(t, chair, task.EnterResult{Ref: taskRef, Message: newMessage("s1")}, task.Confirm{Ref: taskRef, Result: "s1"})
	if _, hasStream := w.listsByPerson[""]; hasStream {
		t.Error("events were delivered to nobody's stream")
	}
}

func TestAssignerGetsTheSubtasksOfAnAssigneeWithoutAnAccount(t *testing.T) {
	w := newFixtureWithTask(t)
	w.mustDo(t, leadAssignee, task.Assign{Ref: task.Ref{Task: "part"}, Description: "Rà soát", Assignee: newParty(staff), Parent: "t1"})
	w.mustDo(t, chair, task.Reassign{Ref: taskRef, To: task.Party{Name: "Ông Tư"}})

	if got := w.task(t, "part").Assigner.Person; got != chair {
		t.Errorf("the subtask is reviewed by %q", got)
	}
	if n := w.listsByPerson[leadAssignee].Len(); n != 0 {
		t.Errorf("the former assignee still has %d tasks", n)
	}
}

func TestOnlyAnImportedTaskMayBeLateAlready(t *testing.T) {
	w := newFixture()
	c := assignInGroup("t1", "", "Ông Tư")
	c.Due = "2026-10-01"
	w.wantRefusal(t, meeting.Invalid, chair, c)

	c.IsImported = true
	w.mustDo(t, chair, c)
}

func TestSentenceAgreesWithAUnitOrAGroup(t *testing.T) {
	const sentence = "Giao Sở Tài chính báo cáo phương án."
	reading := task.Read(sentence, []roster.Person{{ID: "ha", Name: "Lê Thu Hà", Unit: "Sở Tài chính"}}, "2026-11-24")
	for _, c := range []struct {
		unit        string
		group       task.ID
		contradicts bool
	}{{"Sở Tài chính", "", false}, {"Sở Xây dựng", "", true}, {"Sở Xây dựng", "g", false}} {
		given := task.Task{
			Description: sentence,
			Assignee:    task.Party{Name: c.unit, Unit: c.unit, UnitID: "u"},
			Group:       c.group,
			Source:      task.Source{Conclusion: 1},
		}
		if got := reading.Marks(given)[0].HasOtherAssignee; got != c.contradicts {
			t.Errorf("%+v: %t", c, got)
		}
	}
}
