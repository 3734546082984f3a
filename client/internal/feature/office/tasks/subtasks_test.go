//go:build !js

package tasks

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/device/devicetest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
)

// Any assignee may assign subtasks, but not to the people who delegated the task to them.
func TestAssignSubtasks(t *testing.T) {
	v := sampleView()
	v.Roster.People = map[roster.PersonID]roster.Person{
		"tuong": {ID: "tuong"},
		"ngan":  {ID: "ngan"},
		"van":   {ID: "van"},
		"binh":  {ID: "binh"},
	}

	part := func(id string, state task.State, due string) task.Task {
		return task.Task{
			ID:                task.ID(id),
			Description:       id,
			Parent:            "soon",
			AncestorAssigners: []task.PersonID{"tuong"},
			Due:               due,
			State:             state,
			Assigner:          task.Party{Person: "ngan"},
			Assignee:          task.Party{Person: "van"},
			AssignedAt:        now,
		}
	}

	v.Tasks = task.NewList(append(v.Tasks.All(),
		part("p1", task.Confirmed, "2027-01-25"),
		part("p2", task.Accepted, "2027-02-10"),
		part("p3", task.Accepted, "2027-01-27"),
	)...)

	a := New(devicetest.New(t, v, now), nil)
	var order []task.ID
	for _, r := range a.Subtasks("soon") {
		order = append(order, r.ID)
	}

	if !slices.Equal(order, []task.ID{"p3", "p2", "p1"}) {
		t.Errorf("parts: %s", order)
	}

	names := func(all []device.PersonRow) (out []task.PersonID) {
		for _, p := range all {
			out = append(out, p.ID)
		}
		slices.Sort(out)
		return out
	}

	if a.CanAssignTasks() {
		t.Fatal("invalid setup: the user can already assign tasks")
	}

	g := a.SubtaskAssignOptions("soon")
	if !g.CanAssign || len(g.ChairsUserMayAssignFor) > 0 || !slices.Equal(names(g.People), []task.PersonID{"binh", "van"}) {
		t.Errorf("%+v", g)
	}

	for _, id := range []task.ID{"done", "theirs", "nothing"} {
		if a.SubtaskAssignOptions(id).CanAssign {
			t.Errorf("%s is divided", id)
		}
	}

	if w := a.NewSubtask("soon"); w.Parent != "soon" || w.DueDate != "2027-01-29" {
		t.Errorf("%+v", w)
	}
	if w := a.NewSubtask("late"); w.DueDate != "" {
		t.Errorf("deadline in the past: %+v", w)
	}
}

func TestCanAssignSubtasksMatchesDomainRules(t *testing.T) {
	v := sampleView()
	deep := task.Task{
		ID:                "deep",
		Description:       "deep",
		AncestorAssigners: make([]task.PersonID, task.MaxDepth-1),
		Assigner:          task.Party{Person: "tuong"},
		Assignee:          task.Party{Person: "ngan"},
		AssignedAt:        now,
	}

	handed := task.Task{
		ID:          "handed",
		Description: "handed",
		State:       task.Submitted,
		Assigner:    task.Party{Person: "tuong"},
		Assignee:    task.Party{Person: "ngan"},
		AssignedAt:  now,
	}

	v.Tasks = task.NewList(append(v.Tasks.All(), deep, handed)...)
	a := New(devicetest.New(t, v, now), nil)
	for _, x := range v.Tasks.All() {
		r, _ := a.Task(x.ID)
		give := task.Assign{Ref: task.Ref{Task: "p"}, Description: "Phần", Assignee: task.Party{Person: "binh", Name: "Bình"}, Parent: x.ID}
		if _, err := task.Decide(v.Tasks, task.Actor{Person: "ngan"}, give, now.Add(time.Hour)); r.CanAssignSubtasks != (err == nil) {
			t.Errorf("%s: offered %t, %v", x.ID, r.CanAssignSubtasks, err)
		}
	}
}
