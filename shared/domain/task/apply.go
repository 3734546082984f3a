package task

import (
	"slices"
	"time"
)

// Limits on the history that a task keeps. The oldest steps are dropped first.
const (
	MaxSteps     = 100
	MaxStepsSize = 32 << 10 // bytes of text and file names
)

// newTask returns the task that an Assigned event creates.
func newTask(e Event, b Assigned) Task {
	t := Task{
		ID:                b.Task,
		Description:       b.Description,
		Due:               b.Due,
		Assigner:          b.Assigner,
		Assignee:          b.Assignee,
		Helpers:           b.Helpers,
		Clerk:             b.Clerk,
		Source:            b.Source,
		Parent:            b.Parent,
		Root:              b.Root,
		AncestorAssigners: b.AncestorAssigners,
		AssignedAt:        e.At,
		Since:             e.At,
		UpdatedAt:         e.At,
	}

	return t.autoAccept(e.At).appendHistoryStep(historyStepOf(e))
}

// autoAccept marks the task as accepted if the assigner and the assignee are the same person.
func (t Task) autoAccept(at time.Time) Task {
	if t.State == Open && t.Assignee.Person == t.Assigner.Person {
		return t.withState(Accepted, at)
	}
	return t
}

// apply applies one event to the task.
func (t Task) apply(e Event) Task {
	t.UpdatedAt = e.At
	t.Revision++

	step := historyStepOf(e)
	switch b := e.Body.(type) {
	case TaskAccepted:
		t = t.withState(Accepted, e.At)
	case Reported, SubtaskAssigned:
		if t.State == Open && e.By == t.Assignee.Person { // work has started
			t = t.withState(Accepted, e.At)
		}
	case Reassigned:
		t.RewordedSinceReassignment = false
		t = t.reassign(b.To, e.At).autoAccept(e.At)
	case TaskSubmitted:
		t = t.withState(Submitted, e.At).clearRequests()
		t.Result = historyStepOf(e)
	case Returned:
		t = t.withState(Accepted, e.At)
	case TaskConfirmed:
		t = t.withState(Confirmed, e.At).clearRequests()
	case TaskWithdrawn:
		t = t.withState(Withdrawn, e.At).clearRequests()
	case Amended:
		if b.Description != t.Description {
			step.Text = t.Description
			t.RewordedSinceReassignment = len(t.FormerAssignees) > 0 && b.Conclusion > t.Source.Conclusion
		}
		t.Description = b.Description
		t.Helpers = b.Helpers
		t.Source.Conclusion = max(t.Source.Conclusion, b.Conclusion)
	case RemindersSet:
		t.Rules = b.Rules
	case TakenOver:
		t.Assigner = b.By
		t.Clerk = ""
		t = t.autoAccept(e.At)
	case PersonRemoved:
		t = t.markPersonRemoved(b.Person, e.At)
	default:
		t = t.applyRequestEvent(e)
	}

	return t.appendHistoryStep(step)
}

// applyRequestEvent applies an event in which the assignee asks the assigner for something, or in which the assigner
// responds.
func (t Task) applyRequestEvent(e Event) Task {
	switch b := e.Body.(type) {
	case Asked:
		t.Question = RequestToAssigner{ID: b.Step, By: e.By, At: e.At, Text: b.Text}
	case Answered:
		t.Question = RequestToAssigner{}
	case ExtensionRequested:
		t.Extension = RequestToAssigner{ID: b.Step, By: e.By, At: e.At, Text: b.Text, Due: b.Due}
	case DueSet:
		t.DueChanged = t.DueChanged || (t.Due != "" && t.Due != b.Due)
		t.Due = b.Due
		t.Extension = RequestToAssigner{}
	case ReassignRequested:
		t.Reassignment = RequestToAssigner{ID: b.Step, By: e.By, At: e.At, Text: b.Text, To: b.To}
	case Declined:
		if t.Extension.ID == b.Request {
			t.Extension = RequestToAssigner{}
		}
		if t.Reassignment.ID == b.Request {
			t.Reassignment = RequestToAssigner{}
		}
	}

	return t
}

func (t Task) withState(s State, at time.Time) Task {
	if t.State != s {
		t.State = s
		t.Since = at
	}
	return t
}

// clearRequests removes all pending requests.
func (t Task) clearRequests() Task {
	t.Question = RequestToAssigner{}
	t.Extension = RequestToAssigner{}
	t.Reassignment = RequestToAssigner{}
	return t
}

// reassign changes the task's assignee. The new assignee has yet to accept the task.
func (t Task) reassign(assignee Party, at time.Time) Task {
	t.FormerAssignees = append(slices.Clip(t.FormerAssignees), t.Assignee.Person)
	t.Assignee = assignee
	t.Helpers = withoutPerson(t.Helpers, assignee.Person)
	t.State = Open
	t.Since = at
	return t.clearRequests()
}

func (t Task) markPersonRemoved(who PersonID, at time.Time) Task {
	if t.Assigner.Person == who {
		t.Assigner.RemovedAt = at
	}
	if t.Assignee.Person == who {
		t.Assignee.RemovedAt = at
	}
	if t.Clerk == who {
		t.Clerk = ""
	}

	t.Helpers = withoutPerson(t.Helpers, who)
	return t
}

func withoutPerson(parties []Party, who PersonID) []Party {
	if !slices.ContainsFunc(parties, func(p Party) bool { return p.Person == who }) {
		return parties
	}
	parties = slices.DeleteFunc(slices.Clone(parties), func(p Party) bool { return p.Person == who })
	if len(parties) == 0 {
		return nil
	}
	return parties
}

// appendHistoryStep adds a step to the history and drops the oldest steps beyond the limits.
func (t Task) appendHistoryStep(step HistoryStep) Task {
	t.Steps = append(slices.Clip(t.Steps), step)
	size := 0
	from := len(t.Steps)
	for from > 0 && len(t.Steps)-from < MaxSteps {
		size += t.Steps[from-1].size()
		if size > MaxStepsSize {
			break
		}
		from--
	}

	t.Steps = t.Steps[min(from, len(t.Steps)-1):]
	return t
}

func (s HistoryStep) size() int {
	n := len(s.Text)
	for _, f := range s.Files {
		n += len(f.Name) + len(f.Hash)
	}
	return n
}

// historyStepOf converts an event to a history step.
func historyStepOf(e Event) HistoryStep {
	s := HistoryStep{Kind: e.Body.Kind(), By: e.By, For: e.For, At: e.At}
	w := messageOf(e.Body)
	s.ID = w.Step
	s.Text = w.Text
	s.Files = w.Files

	switch b := e.Body.(type) {
	case Assigned:
		s.Due = b.Due
		s.To = b.Assignee
	case SubtaskAssigned:
		s.To = b.To
	case ExtensionRequested:
		s.ID = b.Step
		s.Text = b.Text
		s.Due = b.Due
	case DueSet:
		s.Text = b.Text
		s.Due = b.Due
	case ReassignRequested:
		s.ID = b.Step
		s.Text = b.Text
		s.To = b.To
	case Reassigned:
		s.Text = b.Text
		s.To = b.To
	case Declined:
		s.ID = b.Request
		s.Text = b.Text
	case TaskConfirmed:
		s.Text = b.Text
	case Returned:
		s.Text = b.Text
	case TaskWithdrawn:
		s.Text = b.Text
	case TakenOver:
		s.To = b.By
	case PersonRemoved:
		s.To = Party{Person: b.Person}
	}

	return s
}
