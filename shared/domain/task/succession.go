package task

import (
	"phonghop/shared/domain/meeting"
)

// TakeOver makes an administrator the assigner of a task whose assigner was removed from the roster. The server
// fills in By.
type TakeOver struct {
	Ref
	By Party `json:"by,omitzero"`
}

// TakenOver sets a new assigner.
type TakenOver struct {
	Ref
	By Party `json:"by"`
}

// Kind implements Command and Body.
func (TakeOver) Kind() string  { return "task.take_over" }
func (TakenOver) Kind() string { return "task.taken_over" }

var _ = declare(TakeOver{}, byAnybody, TakenOver{})

func (c TakeOver) decide(d *decision) error {
	if !d.actor.IsRoomSecretary || d.task.Assigner.RemovedAt.IsZero() {
		if err := d.checkSender(c, byInvolved); err != nil {
			return err
		}
		if d.actor.IsRoomSecretary && d.task.Assigner.Person == d.actor.Person {
			return nil
		}
		return newRefusal(meeting.NotAllowed, c.Kind())
	}

	by, err := c.By.normalize("by")
	if err != nil {
		return err
	}
	if by.Person != d.actor.Person {
		return newRefusal(meeting.Invalid, "by")
	}
	if by.Person == d.task.Assignee.Person {
		return newRefusal(meeting.NotAllowed, c.Kind()) // nobody may take over reviewing their own work
	}

	d.emit(TakenOver{c.Ref, by})
	return nil
}

func (b TakenOver) apply(t Task, step *HistoryStep) Task {
	step.To = b.By
	t.Assigner = b.By
	t.Clerk = ""
	return t.autoAccept(step.At)
}

// RemovePerson is the server's notice that a person was removed from the roster.
type RemovePerson struct {
	Ref
	Person PersonID `json:"person"`
}

// PersonRemoved records that a person was removed from the roster.
type PersonRemoved struct {
	Ref
	Person PersonID `json:"person"`
}

// Kind implements Command and Body.
func (RemovePerson) Kind() string  { return "task.remove_person" }
func (PersonRemoved) Kind() string { return "task.person_removed" }

var _ = declare(RemovePerson{}, byServer, PersonRemoved{})

func (c RemovePerson) decide(d *decision) error {
	if d.task.ID == "" || c.Person == "" {
		return nil
	}

	gone := func(p Party) bool { return p.Person == c.Person && p.RemovedAt.IsZero() }
	if gone(d.task.Assigner) || gone(d.task.Assignee) || d.task.Clerk == c.Person || d.task.IsHelper(c.Person) {
		d.emit(PersonRemoved(c))
	}
	return nil
}

func (b PersonRemoved) apply(t Task, step *HistoryStep) Task {
	step.To = Party{Person: b.Person}
	if t.Assigner.Person == b.Person {
		t.Assigner.RemovedAt = step.At
	}
	if t.Assignee.Person == b.Person {
		t.Assignee.RemovedAt = step.At
	}
	if t.Clerk == b.Person {
		t.Clerk = ""
	}

	t.Helpers = withoutPerson(t.Helpers, b.Person)
	return t
}
