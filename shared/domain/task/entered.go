package task

import (
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat/entry"
)

// EnterResult states for the assignee that the task is done, whether or not they have accepted it (SPEC [Z11]). The assigner and the
// clerk may send it, and so may an actor whose MayAssignFor has the assigner. It can correct an earlier entry, but never replaces a
// result that the assignee has submitted.
type EnterResult struct {
	Ref
	Message
	// Entry.At is when the work was done. Entry.Scan must be one of the files.
	Entry entry.Source `json:"entry,omitzero"`
	// Last is the task's latest result as the sender saw it.
	Last StepID `json:"last,omitempty"`
}

// ResultEntered is like TaskSubmitted, for a result that somebody else has entered.
type ResultEntered struct {
	Ref
	Message
	Entry entry.Source `json:"entry"`
}

// Kind implements Command and Body.
func (EnterResult) Kind() string   { return "task.enter_result" }
func (ResultEntered) Kind() string { return "task.result_entered" }

var _ = declare(EnterResult{}, byAnybody, ResultEntered{})

// WithFiles implements MessageCommand.
func (c EnterResult) WithFiles(files []File) Command {
	c.Files = files
	return c
}

func (c EnterResult) decide(d *decision) error {
	t := d.task
	if t.ID == "" || !slices.Contains(d.actor.MayAssignFor, t.Assigner.Person) {
		if err := d.checkSender(c, byAssigner); err != nil {
			return err
		}
	}
	if d.actor.Person == t.Assignee.Person {
		return newRefusal(meeting.NotAllowed, c.Kind())
	}
	if err := c.normalize(); err != nil {
		return err
	}
	if said, err := d.isDuplicate(c.Message, ResultEntered{}.Kind()); said || err != nil {
		return err
	}

	source, invalidField := c.Entry.Normalize(d.now)
	isScan := func(f File) bool { return f.Hash == source.Scan.Hash }
	switch {
	case invalidField != "":
		return newRefusal(meeting.Invalid, "entry."+invalidField)
	case source.Scan.Hash != "" && !slices.ContainsFunc(c.Files, isScan):
		return newRefusal(meeting.Invalid, "entry.scan")
	case t.IsFinished():
		return newRefusal(meeting.BadState, string(t.State))
	case !t.AcceptsEnteredResult():
		return newRefusal(meeting.GivenInPerson, "result")
	case c.Last != t.Result.ID:
		return newRefusal(meeting.ChangedSinceRead, "result")
	}

	d.onBehalfOf = t.Assignee.Person
	d.emit(ResultEntered{Ref: c.Ref, Message: c.Message, Entry: source})
	return nil
}

// apply keeps an open question, which may be the assignee's objection to an earlier entry.
func (b ResultEntered) apply(t Task, step *HistoryStep) Task {
	step.setMessage(b.Message)
	step.Entry = b.Entry
	t.Result = *step
	t.Extension = RequestToAssigner{}
	t.Reassignment = RequestToAssigner{}
	return t.withState(Submitted, step.At)
}

// HasEnteredResult reports whether the task is submitted or confirmed with a result that somebody entered for its assignee.
func (t Task) HasEnteredResult() bool {
	return t.Result.Kind == ResultEntered{}.Kind() && (t.State == Submitted || t.State == Confirmed)
}

// AcceptsEnteredResult reports whether the task's state allows EnterResult.
func (t Task) AcceptsEnteredResult() bool {
	return !t.IsFinished() && (t.State != Submitted || t.HasEnteredResult())
}
