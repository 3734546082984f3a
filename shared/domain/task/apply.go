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

// autoAccept marks the task as accepted if the assigner and the assignee are the same person.
func (t Task) autoAccept(at time.Time) Task {
	if t.State == Open && t.Assignee.Person == t.Assigner.Person {
		return t.withState(Accepted, at)
	}
	return t
}

// acceptByWorking marks an open task as accepted if its assignee has taken the step.
func (t Task) acceptByWorking(step HistoryStep) Task {
	if t.State == Open && step.By == t.Assignee.Person {
		return t.withState(Accepted, step.At)
	}
	return t
}

// apply applies one event to the task.
func (t Task) apply(e Event) Task {
	t.UpdatedAt = e.At
	t.Revision++

	step := newHistoryStep(e)
	if body, ok := e.Body.(change); ok {
		t = body.apply(t, &step)
	}

	switch e.Body.(type) {
	case Answered, DueSet, Reassigned, Returned, Declined, TaskWithdrawn:
		t.Instruction = Instruction{Kind: step.Kind, By: e.By, At: e.At}
	}

	return t.appendHistoryStep(step)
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

func newHistoryStep(e Event) HistoryStep {
	return HistoryStep{Kind: e.Body.Kind(), By: e.By, For: e.For, At: e.At}
}

func (s *HistoryStep) setMessage(msg Message) {
	s.ID = msg.Step
	s.Text = msg.Text
	s.Files = msg.Files
}
