package task

import (
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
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

// HandOver is the server's command to pass on a person's or a unit's part in an unfinished task (SPEC [U18]). It is refused with
// meeting.OwnSubmission if the successor would review their own work.
type HandOver struct {
	Ref
	From roster.Holder
	// To is the successor. For a unit, it has only UnitID and Unit.
	To Party
	// Part is roster.HoldsTaskGiven or roster.HoldsTaskTaken.
	Part roster.HoldingKind
}

// HandedOver replaces a person in some of their parts in a task, or a unit in all. An assignee is replaced by Reassigned.
type HandedOver struct {
	Ref
	From roster.Holder `json:"from"`
	To   Party         `json:"to"`
	// AsHelper is true for the part of a helper, and false for those of the assigner and the clerk.
	AsHelper bool `json:"as_helper,omitempty"`
}

// Kind implements Command and Body.
func (HandOver) Kind() string   { return "task.hand_over" }
func (HandedOver) Kind() string { return "task.handed_over" }

var _ = declare(HandOver{}, byServer, HandedOver{})

// Holds reports whether an unfinished task waits for a person or a unit in a part. Work that has been handed in no longer waits for those
// who did it.
func (t Task) Holds(of roster.Holder, part roster.HoldingKind) bool {
	is := func(p Party) bool {
		return of == roster.Holder{Person: p.Person} || of == roster.Holder{Unit: p.UnitID}
	}
	switch {
	case t.ID == "" || t.IsFinished():
		return false
	case part == roster.HoldsTaskGiven:
		return of.Person != "" && (is(t.Assigner) || t.Clerk == of.Person)
	}

	return t.State != Submitted && (is(t.Assignee) || slices.ContainsFunc(t.Helpers, is))
}

// AwaitedHolders lists the people and units that hold a part of the task. It may name one twice.
func (t Task) AwaitedHolders() (out []roster.Holder) {
	out = append(out, roster.Holder{Person: t.Clerk})
	for _, p := range append([]Party{t.Assigner, t.Assignee}, t.Helpers...) {
		out = append(out, roster.Holder{Person: p.Person}, roster.Holder{Unit: p.UnitID})
	}

	return slices.DeleteFunc(out, func(x roster.Holder) bool {
		return x == roster.Holder{} || (!t.Holds(x, roster.HoldsTaskGiven) && !t.Holds(x, roster.HoldsTaskTaken))
	})
}

func (c HandOver) decide(d *decision) error {
	t := d.task
	isAssignee := c.From.Person == t.Assignee.Person
	switch {
	case !t.Holds(c.From, c.Part):
		return nil
	case c.From.Unit != "":
		d.emit(HandedOver{Ref: c.Ref, From: c.From, To: c.To})
	case c.Part == roster.HoldsTaskGiven && c.From.Person == t.Assigner.Person && c.To.Person == t.Assignee.Person:
		return newRefusal(meeting.OwnSubmission, "to")
	case c.Part == roster.HoldsTaskGiven || !isAssignee:
		d.emit(HandedOver{Ref: c.Ref, From: c.From, To: c.To, AsHelper: c.Part == roster.HoldsTaskTaken})
	default:
		d.emit(Reassigned{Ref: c.Ref, To: c.To})
		d.transferSubtasks(c.To)
	}

	return nil
}

func (b HandedOver) apply(t Task, step *HistoryStep) Task {
	step.To = b.To

	switch {
	case b.From.Unit != "":
		return t.withParties(func(p Party) Party {
			if p.UnitID == b.From.Unit {
				return p.inUnit(b.To.UnitID, b.To.Unit)
			}
			return p
		})
	case b.AsHelper:
		t.Helpers = withoutPerson(t.Helpers, b.From.Person)
		if b.To.Person != t.Assignee.Person && !t.IsHelper(b.To.Person) {
			t.Helpers = append(slices.Clip(t.Helpers), b.To)
		}
	case t.Assigner.Person == b.From.Person:
		t.Assigner = b.To
	default:
		t.Clerk = b.To.Person
	}

	if t.Clerk == t.Assigner.Person {
		t.Clerk = ""
	}

	return t
}
