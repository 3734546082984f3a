package assigning

import (
	"phonghop/shared/roster"
	"phonghop/shared/task"
)

// takesOver reports whether somebody may become the giver of a task. Nobody judges
// his own work by that.
func takesOver(x task.Task, who roster.Person) bool {
	return who.Admin && !x.Assigner.RemovedAt.IsZero() && x.Assignee.Person != who.ID
}

// TakeOverTask makes this person the giver of a task whose giver has left the room.
func (a *Assigning) TakeOverTask(id task.ID) (code string) {
	return a.device.SubmitTask(task.TakeOver{Ref: task.Ref{Task: id}})
}
