package task

import (
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
)

// maxOfflineDelay is how late an offline command may arrive and still have its due date checked against the time it
// was issued.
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
		return refuse(meeting.Exists, "task")
	}
	if err := d.checkAssign(c, given); err != nil {
		return err
	}
	if c.Parent != "" {
		parent, _ := d.list.Task(c.Parent)
		given.Root, given.AncestorAssigners = parent.rootID(), append(slices.Clip(parent.AncestorAssigners), parent.Assigner.Person)
		given.Assigner, given.Source = parent.Assignee, parent.Source
		d.emit(given)
		d.emit(SubtaskAssigned{Ref{c.Parent}, c.Task, given.Assignee})
		return nil
	}
	if given.Assigner.Person != d.a.Person {
		given.Clerk, d.behalf = d.a.Person, given.Assigner.Person
	}
	d.emit(given)
	return nil
}

// normalizeAssign validates the command and returns the event for it.
func (d *decision) normalizeAssign(c Assign) (g Assigned, err error) {
	g = Assigned{Ref: c.Ref, Parent: c.Parent, Assigner: c.Assigner}
	if g.Assigner.IsZero() {
		g.Assigner.Person = d.a.Person
	}
	if !validID(string(c.Task)) {
		return g, refuse(meeting.Invalid, "task")
	}
	if g.Description, err = cleanText("what", c.Description, 1); err != nil {
		return g, err
	}
	if g.Assigner, err = g.Assigner.normalize("giver"); err != nil {
		return g, err
	}
	if g.Assignee, err = c.Assignee.normalize("lead"); err != nil {
		return g, err
	}
	if g.Helpers, err = normalizeHelpers(c.Helpers, g.Assignee.Person); err != nil {
		return g, err
	}
	if g.Source, err = c.Source.normalize(); err != nil {
		return g, err
	}
	g.Due, err = d.checkDueDate(c.Due, c.IssuedAt)
	return g, err
}

// checkAssign checks that the actor may assign the task or subtask.
func (d *decision) checkAssign(c Assign, g Assigned) error {
	if c.Parent == "" {
		own := g.Assigner.Person == d.a.Person
		if own && !d.a.MayAssign || !own && !slices.Contains(d.a.MayAssignFor, g.Assigner.Person) {
			return refuse(meeting.NotAllowed, c.Kind())
		}
	} else if err := d.checkSubtask(c, g); err != nil {
		return err
	}
	if d.a.OpenTasks >= MaxOpen {
		return refuse(meeting.TooMany, "tasks")
	}
	return nil
}

func (d *decision) checkSubtask(c Assign, g Assigned) error {
	parent, there := d.list.Task(c.Parent)
	switch {
	case !there || !parent.Involves(d.a.Person):
		return refuse(meeting.NotFound, "whole")
	case parent.Assignee.Person != d.a.Person || g.Assigner.Person != d.a.Person:
		return refuse(meeting.NotAllowed, c.Kind())
	case parent.IsFinished() || parent.State == Submitted:
		return refuse(meeting.BadState, string(parent.State))
	case g.Assignee.Person == d.a.Person || parent.IsInAssignerChain(g.Assignee.Person):
		return refuse(meeting.DelegationCycle, "lead")
	case len(parent.AncestorAssigners)+1 >= MaxDepth || d.list.treeSize(parent.rootID()) >= MaxTreeSize:
		return refuse(meeting.TooMany, "parts")
	}
	return nil
}

// IsInAssignerChain reports whether the person assigned this task or one of its ancestors.
func (t Task) IsInAssignerChain(who PersonID) bool {
	return who == t.Assigner.Person || slices.Contains(t.AncestorAssigners, who)
}

// setDue sets the due date for the assigner, and requests an extension for the assignee.
func (d *decision) setDue(c SetDue) error {
	text, err := cleanText("text", c.Text, 0)
	if err != nil {
		return err
	}
	decides, same := d.t.MayActAsAssigner(d.a.Person), c.Due == d.t.Due
	pending := d.t.Extension
	switch {
	case !decides && d.t.Assignee.Person != d.a.Person:
		return refuse(meeting.NotAllowed, c.Kind())
	case d.t.IsFinished():
		return refuse(meeting.BadState, string(d.t.State))
	case same && (pending.IsZero() || !decides):
		return nil
	}
	due, err := d.checkDueDate(c.Due, c.IssuedAt)
	switch {
	case err != nil:
		return err
	case decides:
		d.actForAssigner()
		d.emit(DueSet{c.Ref, due, text})
		return nil
	case d.t.State == Submitted:
		return refuse(meeting.BadState, string(d.t.State))
	case !validID(string(c.Step)):
		return refuse(meeting.Invalid, "step")
	case text == "":
		return refuse(meeting.NeedsReason, "text")
	case !pending.IsZero() && pending.Due == due && pending.Text == text:
		return nil
	}
	d.emit(ExtensionRequested{c.Ref, c.Step, due, text})
	return nil
}

// reassign reassigns the task for the assigner, and requests a reassignment for the assignee.
func (d *decision) reassign(c Reassign) error {
	text, err := cleanText("text", c.Text, 0)
	if err != nil {
		return err
	}
	to, err := c.To.normalize("to")
	if err != nil {
		return err
	}
	decides := d.t.MayActAsAssigner(d.a.Person)
	switch {
	case !decides && d.t.Assignee.Person != d.a.Person:
		return refuse(meeting.NotAllowed, c.Kind())
	case d.t.IsFinished():
		return refuse(meeting.BadState, string(d.t.State))
	case to.Person == d.t.Assignee.Person:
		return nil
	case slices.Contains(d.t.AncestorAssigners, to.Person):
		return refuse(meeting.DelegationCycle, "to")
	case len(d.t.FormerAssignees) >= MaxFormerAssignees:
		return refuse(meeting.TooMany, "led")
	case decides:
		d.actForAssigner()
		d.emit(Reassigned{c.Ref, to, text})
		d.transferSubtasks(to)
		return nil
	case d.t.State == Submitted:
		return refuse(meeting.BadState, string(d.t.State))
	case to.Person == d.t.Assigner.Person || slices.Contains(d.t.FormerAssignees, to.Person):
		return refuse(meeting.DelegationCycle, "to")
	case !validID(string(c.Step)):
		return refuse(meeting.Invalid, "step")
	case text == "":
		return refuse(meeting.NeedsReason, "text")
	case d.t.Reassignment.To.Person == to.Person && d.t.Reassignment.Text == text:
		return nil
	}
	d.emit(ReassignRequested{c.Ref, c.Step, to, text})
	return nil
}

// transferSubtasks makes the new assignee the assigner of the task's unfinished subtasks, since the old assignee is no
// longer involved.
func (d *decision) transferSubtasks(to Party) {
	for _, part := range d.list.Subtasks(d.t.ID) {
		if !part.IsFinished() && part.Assigner.Person != to.Person {
			d.emit(TakenOver{Ref{part.ID}, to})
		}
	}
}

// checkDueDate checks that due is a date that had not passed when the command was issued.
func (d *decision) checkDueDate(due string, said time.Time) (string, error) {
	if due == "" {
		return "", nil
	}
	day, err := time.Parse(time.DateOnly, due)
	if err != nil || day.Year() < 2000 || day.Year() > 2199 {
		return "", refuse(meeting.Invalid, "due")
	}
	if said.IsZero() || said.After(d.at) || d.at.Sub(said) > maxOfflineDelay {
		said = d.at
	}
	if due < said.In(workday.Zone).Format(time.DateOnly) {
		return "", refuse(meeting.Invalid, "due")
	}
	return due, nil
}
