package assigning

import (
	"slices"

	"phonghop/client/internal/device"
	"phonghop/shared/meeting"
	"phonghop/shared/task"
)

// divides reports whether somebody may give parts of a task to others.
func divides(x task.Task, who meeting.PersonID) bool {
	return x.Assignee.Person == who && !x.IsFinished() && x.State != task.Submitted && len(x.AncestorAssigners)+1 < task.MaxDepth
}

// TaskParts are those into which a task was divided, as far as they are this
// person's: what is to be looked at first comes first.
func (a *Assigning) TaskParts(id task.ID) []Row {
	s := a.sight()
	var out []Row
	for _, part := range s.parts[id] {
		x, _ := s.view.Tasks.Task(part)
		out = append(out, s.row(x))
	}
	slices.SortStableFunc(out, urgent)
	return out
}

// GivingPart is what this person gives a part of a task with: in his own name, and
// to nobody from whom the task came.
func (a *Assigning) GivingPart(whole task.ID) Giving {
	v := a.device.Seen()
	x, there := v.Tasks.Task(whole)
	g := a.GivingTasks()
	g.May, g.Own, g.Names = there && divides(x, v.Me.ID), true, nil
	no := func(p device.PersonRow) bool { return p.ID == v.Me.ID || x.IsInAssignerChain(p.ID) }
	g.People, g.Usual = slices.DeleteFunc(g.People, no), slices.DeleteFunc(g.Usual, no)
	return g
}

// PartOf is a part of a task to be given: until the same day, if that is still to
// come.
func (a *Assigning) PartOf(whole task.ID) Wish {
	x, _ := a.device.Seen().Tasks.Task(whole)
	w := Wish{Whole: whole}
	if x.Due >= a.today() {
		w.Due = x.Due
	}
	return w
}
