package tasks

import (
	"slices"

	"phonghop/client/internal/core/device"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// canAssignSubtasks reports whether a person may assign subtasks of a task.
func canAssignSubtasks(t task.Task, person meeting.PersonID) bool {
	return t.Assignee.Person == person && !t.IsFinished() && t.State != task.Submitted && len(t.AncestorAssigners)+1 < task.MaxDepth
}

// Subtasks returns the subtasks that the user can see, most urgent first.
func (svc *Service) Subtasks(id task.ID) []TaskRow {
	s := svc.newTaskRowContext()
	var out []TaskRow
	for _, part := range s.subtasks[id] {
		x, _ := s.view.Tasks.Task(part)
		out = append(out, s.buildRow(x))
	}
	slices.SortStableFunc(out, compareUrgency)
	return out
}

// SubtaskAssignOptions returns the choices for assigning a subtask. The user assigns it in their own name, and cannot
// assign it to the people who delegated the task to them.
func (svc *Service) SubtaskAssignOptions(parent task.ID) AssignOptions {
	v := svc.device.SessionView()
	x, exists := v.Tasks.Task(parent)
	options := svc.TaskAssignOptions()
	options.CanAssign = exists && canAssignSubtasks(x, v.Me.ID)
	options.CanAssignInOwnName = true
	options.ChairsUserMayAssignFor = nil
	no := func(p device.PersonRow) bool { return p.ID == v.Me.ID || x.IsInAssignerChain(p.ID) }
	options.People = slices.DeleteFunc(options.People, no)
	options.RecentAssignees = slices.DeleteFunc(options.RecentAssignees, no)

	return options
}

// NewSubtask returns a subtask draft with the parent's deadline, unless that has passed.
func (svc *Service) NewSubtask(parent task.ID) TaskDraft {
	x, _ := svc.device.SessionView().Tasks.Task(parent)
	draft := TaskDraft{Parent: parent}
	if x.Due >= svc.today() {
		draft.DueDate = x.Due
	}
	return draft
}
