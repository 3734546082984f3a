package tasks

import (
	"slices"

	"phonghop/client/internal/core/device"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// canDivide reports whether a person may assign subtasks of a task.
func canDivide(x task.Task, who meeting.PersonID) bool {
	return x.Assignee.Person == who && !x.IsFinished() && x.State != task.Submitted && len(x.AncestorAssigners)+1 < task.MaxDepth
}

// Subtasks returns the subtasks that the user can see, most urgent first.
func (a *TaskService) Subtasks(id task.ID) []Row {
	s := a.viewContext()
	var out []Row
	for _, part := range s.subtasks[id] {
		x, _ := s.view.Tasks.Task(part)
		out = append(out, s.row(x))
	}
	slices.SortStableFunc(out, compareUrgency)
	return out
}

// SubtaskAssignOptions returns the choices for assigning a subtask: in the user's own name, and not to anyone above
// them in the task's chain.
func (a *TaskService) SubtaskAssignOptions(whole task.ID) AssignOptions {
	v := a.device.SessionView()
	x, exists := v.Tasks.Task(whole)
	g := a.TaskAssignOptions()
	g.CanAssign, g.InOwnName, g.OnBehalfOf = exists && canDivide(x, v.Me.ID), true, nil
	no := func(p device.PersonRow) bool { return p.ID == v.Me.ID || x.IsInAssignerChain(p.ID) }
	g.People, g.Recent = slices.DeleteFunc(g.People, no), slices.DeleteFunc(g.Recent, no)
	return g
}

// NewSubtask returns a subtask draft with the parent's deadline, unless that has passed.
func (a *TaskService) NewSubtask(whole task.ID) Draft {
	x, _ := a.device.SessionView().Tasks.Task(whole)
	w := Draft{Parent: whole}
	if x.Due >= a.today() {
		w.Due = x.Due
	}
	return w
}
