package task

import (
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
)

// maxOfflineDelay is the longest delay that is accepted for a command written offline. Within this delay, the command's
// due date is checked against the time when it was written, not when it arrived.
const maxOfflineDelay = 60 * 24 * time.Hour

func (d *decision) assign(c Assign) error {
	given, err := d.normalizeAssign(c)
	if err != nil {
		return err
	}

	if old, there := d.list.Task(c.Task); there {
		if old.Assigner.Person == given.Assigner.Person && old.Parent == given.Parent && old.Description == given.Description {
			return nil
		}
		return newRefusal(meeting.IDAlreadyUsed, "task")
	}

	if err := d.checkAssign(c, given); err != nil {
		return err
	}

	if c.Parent != "" {
		parent, _ := d.list.Task(c.Parent)
		given.Root = parent.rootID()
		given.AncestorAssigners = append(slices.Clip(parent.AncestorAssigners), parent.Assigner.Person)
		given.Assigner = parent.Assignee
		given.Source = parent.Source
		d.emit(given)
		d.emit(SubtaskAssigned{Ref: Ref{c.Parent}, Part: c.Task, To: given.Assignee})
		return nil
	}

	if given.Assigner.Person != d.actor.Person {
		given.Clerk = d.actor.Person
		d.onBehalfOf = given.Assigner.Person
	}

	d.emit(given)
	return nil
}

// normalizeAssign validates the command and returns the event for it.
func (d *decision) normalizeAssign(c Assign) (assigned Assigned, err error) {
	assigned = Assigned{Ref: c.Ref, Parent: c.Parent, Assigner: c.Assigner}
	if assigned.Assigner.IsZero() {
		assigned.Assigner.Person = d.actor.Person
	}
	if !validID(string(c.Task)) {
		return assigned, newRefusal(meeting.Invalid, "task")
	}
	if assigned.Description, err = cleanText("description", c.Description, 1); err != nil {
		return assigned, err
	}
	if assigned.Assigner, err = assigned.Assigner.normalize("assigner"); err != nil {
		return assigned, err
	}

	if assigned.Assignee, err = c.Assignee.normalize("assignee"); err != nil {
		return assigned, err
	}
	if assigned.Helpers, err = normalizeHelpers(c.Helpers, assigned.Assignee.Person); err != nil {
		return assigned, err
	}
	if assigned.Source, err = c.Source.normalize(); err != nil {
		return assigned, err
	}

	assigned.Due, err = d.checkDueDate(c.Due, c.IssuedAt)
	return assigned, err
}

// checkAssign checks that the actor may assign the task or subtask.
func (d *decision) checkAssign(c Assign, assigned Assigned) error {
	if c.Parent == "" {
		mayAssign := d.actor.MayAssign
		if assigner := assigned.Assigner.Person; assigner != d.actor.Person {
			mayAssign = slices.Contains(d.actor.MayAssignFor, assigner)
		}
		if !mayAssign {
			return newRefusal(meeting.NotAllowed, c.Kind())
		}
	} else if err := d.checkSubtask(c, assigned); err != nil {
		return err
	}

	if d.actor.OpenTasks >= MaxOpen {
		return newRefusal(meeting.TooMany, "tasks")
	}

	return nil
}

func (d *decision) checkSubtask(c Assign, assigned Assigned) error {
	parent, there := d.list.Task(c.Parent)
	switch {
	case !there || !parent.Involves(d.actor.Person):
		return newRefusal(meeting.NotFound, "parent")
	case parent.Assignee.Person != d.actor.Person || assigned.Assigner.Person != d.actor.Person:
		return newRefusal(meeting.NotAllowed, c.Kind())
	case parent.IsFinished() || parent.State == Submitted:
		return newRefusal(meeting.BadState, string(parent.State))
	case assigned.Assignee.Person == d.actor.Person || parent.IsInAssignerChain(assigned.Assignee.Person):
		return newRefusal(meeting.DelegationCycle, "assignee")
	case len(parent.AncestorAssigners)+1 >= MaxDepth || d.list.countTasksInTree(parent.rootID()) >= MaxTasksInTree:
		return newRefusal(meeting.TooMany, "parts")
	}

	return nil
}

// IsInAssignerChain reports whether the person assigned this task or one of its ancestors.
func (t Task) IsInAssignerChain(who PersonID) bool {
	return who == t.Assigner.Person || slices.Contains(t.AncestorAssigners, who)
}

// setDue sets the due date if the actor is the assigner, or requests an extension if the actor is the assignee.
func (d *decision) setDue(c SetDue) error {
	text, err := cleanText("text", c.Text, 0)
	if err != nil {
		return err
	}

	decides := d.task.MayActAsAssigner(d.actor.Person)
	same := c.Due == d.task.Due
	pending := d.task.Extension
	switch {
	case !decides && d.task.Assignee.Person != d.actor.Person:
		return newRefusal(meeting.NotAllowed, c.Kind())
	case d.task.IsFinished():
		return newRefusal(meeting.BadState, string(d.task.State))
	case same && (pending.IsZero() || !decides):
		return nil
	}

	due, err := d.checkDueDate(c.Due, c.IssuedAt)
	switch {
	case err != nil:
		return err
	case decides:
		d.actForAssigner()
		d.emit(DueSet{Ref: c.Ref, Due: due, Text: text})
		return nil
	case d.task.State == Submitted:
		return newRefusal(meeting.BadState, string(d.task.State))
	case !validID(string(c.Step)):
		return newRefusal(meeting.Invalid, "step")
	case text == "":
		return newRefusal(meeting.NeedsReason, "text")
	case !pending.IsZero() && pending.Due == due && pending.Text == text:
		return nil
	}

	d.emit(ExtensionRequested{Ref: c.Ref, Step: c.Step, Due: due, Text: text})
	return nil
}

// reassign reassigns the task if the actor is the assigner, or requests a reassignment if the actor is the assignee.
func (d *decision) reassign(c Reassign) error {
	text, err := cleanText("text", c.Text, 0)
	if err != nil {
		return err
	}

	to, err := c.To.normalize("to")
	if err != nil {
		return err
	}

	decides := d.task.MayActAsAssigner(d.actor.Person)
	switch {
	case !decides && d.task.Assignee.Person != d.actor.Person:
		return newRefusal(meeting.NotAllowed, c.Kind())
	case d.task.IsFinished():
		return newRefusal(meeting.BadState, string(d.task.State))
	case to.Person == d.task.Assignee.Person:
		return nil
	case slices.Contains(d.task.AncestorAssigners, to.Person):
		return newRefusal(meeting.DelegationCycle, "to")
	case len(d.task.FormerAssignees) >= MaxFormerAssignees:
		return newRefusal(meeting.TooMany, "former_assignees")
	case decides:
		d.actForAssigner()
		d.emit(Reassigned{Ref: c.Ref, To: to, Text: text})
		d.transferSubtasks(to)
		return nil
	case d.task.State == Submitted:
		return newRefusal(meeting.BadState, string(d.task.State))
	case to.Person == d.task.Assigner.Person || slices.Contains(d.task.FormerAssignees, to.Person):
		return newRefusal(meeting.DelegationCycle, "to")
	case !validID(string(c.Step)):
		return newRefusal(meeting.Invalid, "step")
	case text == "":
		return newRefusal(meeting.NeedsReason, "text")
	case d.task.Reassignment.To.Person == to.Person && d.task.Reassignment.Text == text:
		return nil
	}

	d.emit(ReassignRequested{Ref: c.Ref, Step: c.Step, To: to, Text: text})
	return nil
}

// transferSubtasks runs when a task is reassigned. It makes the new assignee the assigner of the task's unfinished
// subtasks. The old assignee, who created those subtasks, is no longer involved in the task.
func (d *decision) transferSubtasks(assignee Party) {
	for _, part := range d.list.Subtasks(d.task.ID) {
		if !part.IsFinished() && part.Assigner.Person != assignee.Person {
			d.emit(TakenOver{Ref{part.ID}, assignee})
		}
	}
}

// checkDueDate checks that due is a date that had not passed when the command was issued.
func (d *decision) checkDueDate(due string, issuedAt time.Time) (string, error) {
	if due == "" {
		return "", nil
	}

	day, err := time.Parse(time.DateOnly, due)
	if err != nil || day.Year() < 2000 || day.Year() > 2199 {
		return "", newRefusal(meeting.Invalid, "due")
	}
	if issuedAt.IsZero() || issuedAt.After(d.now) || d.now.Sub(issuedAt) > maxOfflineDelay {
		issuedAt = d.now
	}
	if due < issuedAt.In(workday.VietnamTimeZone).Format(time.DateOnly) && !d.actor.IsClockInDoubt {
		return "", newRefusal(meeting.Invalid, "due")
	}

	return due, nil
}
