package tasks

import (
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
)

// canTakeOver reports whether a person may become the new assigner of a task. The assigner approves the result, so the
// assignee may not take this role: nobody may approve their own work.
func canTakeOver(t task.Task, who roster.Person) bool {
	return who.IsSecretary() && !t.Assigner.RemovedAt.IsZero() && t.Assignee.Person != who.ID
}
