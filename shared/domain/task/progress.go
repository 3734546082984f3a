package task

import (
	"slices"

	"phonghop/shared/domain/meeting"
)

// Accept is the assignee's acceptance of the task.
type Accept struct{ Ref }

// TaskAccepted records that the task is in progress.
type TaskAccepted struct{ Ref }

// Kind implements Command and Body.
func (Accept) Kind() string       { return "task.accept" }
func (TaskAccepted) Kind() string { return "task.accepted" }

var _ = declare(Accept{}, byAssignee, TaskAccepted{})

func (c Accept) decide(d *decision) error {
	if d.task.State == Withdrawn {
		return newRefusal(meeting.BadState, string(d.task.State))
	}
	if d.task.State == Open {
		d.emit(TaskAccepted(c))
	}
	return nil
}

func (TaskAccepted) apply(t Task, step *HistoryStep) Task {
	if t.IsForInformation {
		return t.withState(Confirmed, step.At)
	}
	return t.withState(Accepted, step.At)
}

// Report is a progress report from the assignee or a helper.
type Report struct {
	Ref
	Message
}

// Reported is a progress report.
type Reported struct {
	Ref
	Message
}

// Kind implements Command and Body.
func (Report) Kind() string   { return "task.report" }
func (Reported) Kind() string { return "task.reported" }

var _ = declare(Report{}, byAssigneeOrHelper, Reported{})

// WithFiles implements MessageCommand.
func (c Report) WithFiles(files []File) Command {
	c.Files = files
	return c
}

func (c Report) decide(d *decision) error {
	return d.emitMessage(c.Message, func(m Message) Body { return Reported{c.Ref, m} })
}

func (b Reported) apply(t Task, step *HistoryStep) Task {
	step.setMessage(b.Message)
	return t.acceptByWorking(*step)
}

// Ask is a question to the assigner from the assignee or a helper.
type Ask struct {
	Ref
	Message
}

// Asked is a question to the assigner.
type Asked struct {
	Ref
	Message
}

// Kind implements Command and Body.
func (Ask) Kind() string   { return "task.ask" }
func (Asked) Kind() string { return "task.asked" }

var _ = declare(Ask{}, byAssigneeOrHelper, Asked{})

// WithFiles implements MessageCommand.
func (c Ask) WithFiles(files []File) Command {
	c.Files = files
	return c
}

func (c Ask) decide(d *decision) error {
	isObjection := d.task.HasEnteredResult() && d.actor.Person == d.task.Assignee.Person
	if d.task.IsFinished() && !isObjection {
		return newRefusal(meeting.BadState, string(d.task.State))
	}
	return d.emitMessage(c.Message, func(m Message) Body { return Asked{c.Ref, m} })
}

func (b Asked) apply(t Task, step *HistoryStep) Task {
	step.setMessage(b.Message)
	t.Question = RequestToAssigner{ID: b.Step, By: step.By, At: step.At, Text: b.Text}
	return t
}

// Answer is the assigner's message to the assignee and the helpers, whether or not they asked a question.
type Answer struct {
	Ref
	Message
}

// Answered is the assigner's reply. It clears any pending question.
type Answered struct {
	Ref
	Message
}

// Kind implements Command and Body.
func (Answer) Kind() string   { return "task.answer" }
func (Answered) Kind() string { return "task.answered" }

var _ = declare(Answer{}, byAssigner, Answered{})

// WithFiles implements MessageCommand.
func (c Answer) WithFiles(files []File) Command {
	c.Files = files
	return c
}

func (c Answer) decide(d *decision) error {
	return d.emitMessage(c.Message, func(m Message) Body { return Answered{c.Ref, m} })
}

func (b Answered) apply(t Task, step *HistoryStep) Task {
	step.setMessage(b.Message)
	t.Question = RequestToAssigner{}
	return t
}

// emitMessage normalizes a message and emits its event, unless it is a duplicate.
func (d *decision) emitMessage(msg Message, newEvent func(Message) Body) error {
	if err := msg.normalize(); err != nil {
		return err
	}
	if msg.Text == "" && len(msg.Files) == 0 {
		return newRefusal(meeting.NeedsReason, "text")
	}

	event := newEvent(msg)
	if said, err := d.isDuplicate(msg, event.Kind()); said || err != nil {
		return err
	}

	d.emit(event)
	return nil
}

// isDuplicate reports whether the task's history already contains msg. It returns a refusal if the history has an entry
// with the ID of msg but different content.
func (d *decision) isDuplicate(msg Message, kind string) (bool, error) {
	at := slices.IndexFunc(d.task.Steps, func(s HistoryStep) bool { return s.ID == msg.Step })
	if at < 0 {
		return false, nil
	}
	if s := d.task.Steps[at]; s.Kind != kind || s.By != d.actor.Person || !msg.matches(s) {
		return false, newRefusal(meeting.IDAlreadyUsed, "step")
	}
	return true, nil
}
