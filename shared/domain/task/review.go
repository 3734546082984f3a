package task

import (
	"phonghop/shared/domain/meeting"
)

// Submit is the assignee's report that the task is done. Last identifies the latest submission that the sending
// device has seen. If the assigner has meanwhile returned a different submission for rework, the command is
// outdated: its message is stored as a progress report and the task stays in progress.
type Submit struct {
	Ref
	Message
	Last StepID `json:"last,omitempty"`
}

// TaskSubmitted records that the task awaits the assigner's review.
type TaskSubmitted struct {
	Ref
	Message
}

// Kind implements Command and Body.
func (Submit) Kind() string        { return "task.submit" }
func (TaskSubmitted) Kind() string { return "task.submitted" }

var _ = declare(Submit{}, byAssignee, TaskSubmitted{})

// WithFiles implements MessageCommand.
func (c Submit) WithFiles(files []File) Command {
	c.Files = files
	return c
}

// decide marks the task as submitted. If the submission was written before the assigner's latest response, it
// stores it only as a progress report. Otherwise a delayed command could resubmit work that the assigner has already
// sent back.
func (c Submit) decide(d *decision) error {
	if err := c.normalize(); err != nil {
		return err
	}

	last := d.task.Result
	switch {
	case d.task.State == Submitted && c.matches(last) && !d.task.HasEnteredResult():
		return nil
	case d.task.IsFinished(), d.task.State != Submitted && c.Last != last.ID:
		isEmpty := c.Text == "" && len(c.Files) == 0
		if isEmpty || (last.ID != "" && c.matches(last)) {
			return nil // nothing new
		}
		return Report{c.Ref, c.Message}.decide(d)
	}

	if said, err := d.isDuplicate(c.Message, TaskSubmitted{}.Kind()); said || err != nil {
		return err
	}

	d.emit(TaskSubmitted{c.Ref, c.Message})
	return nil
}

func (b TaskSubmitted) apply(t Task, step *HistoryStep) Task {
	step.setMessage(b.Message)
	t.Result = *step
	return t.withState(Submitted, step.At).clearRequests()
}

// Confirm is the assigner's confirmation that the task is done. Result identifies the submission that the assigner
// read; it is empty to confirm without a submission. If the task has a submission newer than Result, the command is
// refused with the code Changed.
type Confirm struct {
	Ref
	Result StepID `json:"result,omitempty"`
	Text   string `json:"text,omitempty"`
}

// TaskConfirmed records that the task is done. If the task was confirmed because its parent task was confirmed,
// With is the parent's ID.
type TaskConfirmed struct {
	Ref
	Text string `json:"text,omitempty"`
	With ID     `json:"with,omitempty"`
}

// Kind implements Command and Body.
func (Confirm) Kind() string       { return "task.confirm" }
func (TaskConfirmed) Kind() string { return "task.confirmed" }

var _ = declare(Confirm{}, byAssigner, TaskConfirmed{})

func (c Confirm) decide(d *decision) error {
	text, err := cleanText("text", c.Text, 0)

	var pendingResult StepID
	if d.task.State == Submitted {
		pendingResult = d.task.Result.ID
	}

	switch {
	case err != nil:
		return err
	case d.task.State == Confirmed:
		return nil
	case d.task.State == Withdrawn:
		return newRefusal(meeting.BadState, string(d.task.State))
	case c.Result != pendingResult:
		return newRefusal(meeting.ChangedSinceRead, "result")
	}

	d.emit(TaskConfirmed{Ref: c.Ref, Text: text})
	d.finishSubtasks(d.task.ID, func(on Ref, with ID) Body { return TaskConfirmed{Ref: on, With: with} })
	return nil
}

// finishSubtasks finishes all unfinished subtasks of parent, at every depth. It calls newEvent to create the event that
// finishes each subtask.
func (d *decision) finishSubtasks(parent ID, newEvent func(on Ref, with ID) Body) {
	for _, part := range d.list.Subtasks(parent) {
		if !part.IsFinished() {
			d.emit(newEvent(Ref{part.ID}, parent))
			d.finishSubtasks(part.ID, newEvent)
		}
	}
}

func (b TaskConfirmed) apply(t Task, step *HistoryStep) Task {
	step.Text = b.Text
	return t.withState(Confirmed, step.At).clearRequests()
}

// Return lets the assigner send the task back with a comment on what is missing. It also reopens a confirmed task.
type Return struct {
	Ref
	Result StepID `json:"result,omitempty"`
	Text   string `json:"text"`
}

// Returned sends the task back to the assignee, with a comment.
type Returned struct {
	Ref
	Text string `json:"text"`
}

// Kind implements Command and Body.
func (Return) Kind() string   { return "task.return" }
func (Returned) Kind() string { return "task.returned" }

var _ = declare(Return{}, byAssigner, Returned{})

func (c Return) decide(d *decision) error {
	text, err := cleanText("text", c.Text, 0)
	parent, _ := d.list.Task(d.task.Parent)
	last := d.task.Steps[len(d.task.Steps)-1]
	switch {
	case err != nil:
		return err
	case text == "":
		return newRefusal(meeting.NeedsReason, "text")
	case last.Kind == Returned{}.Kind() && last.Text == text:
		return nil
	case c.Result != d.task.Result.ID:
		return newRefusal(meeting.ChangedSinceRead, "result")
	case d.task.State == Withdrawn, d.task.Result.ID == "" && d.task.State != Confirmed:
		return newRefusal(meeting.BadState, string(d.task.State))
	case parent.IsFinished():
		return newRefusal(meeting.BadState, "parent")
	case d.task.State == Submitted, d.task.State == Confirmed:
		d.emit(Returned{c.Ref, text})
	}

	return nil
}

func (b Returned) apply(t Task, step *HistoryStep) Task {
	step.Text = b.Text
	return t.withState(Accepted, step.At)
}

// Withdraw lets the assigner cancel the task, with a reason.
type Withdraw struct {
	Ref
	Text string `json:"text"`
}

// TaskWithdrawn records that the task is cancelled.
type TaskWithdrawn struct {
	Ref
	Text string `json:"text,omitempty"`
	With ID     `json:"with,omitempty"`
}

// Kind implements Command and Body.
func (Withdraw) Kind() string      { return "task.withdraw" }
func (TaskWithdrawn) Kind() string { return "task.withdrawn" }

var _ = declare(Withdraw{}, byAssigner, TaskWithdrawn{})

func (c Withdraw) decide(d *decision) error {
	text, err := cleanText("text", c.Text, 0)
	switch {
	case err != nil:
		return err
	case d.task.State == Withdrawn:
		return nil
	case d.task.State == Confirmed:
		return newRefusal(meeting.BadState, string(d.task.State))
	case text == "":
		return newRefusal(meeting.NeedsReason, "text")
	}

	d.emit(TaskWithdrawn{Ref: c.Ref, Text: text})
	d.finishSubtasks(d.task.ID, func(on Ref, with ID) Body { return TaskWithdrawn{Ref: on, With: with} })
	return nil
}

func (b TaskWithdrawn) apply(t Task, step *HistoryStep) Task {
	step.Text = b.Text
	return t.withState(Withdrawn, step.At).clearRequests()
}
