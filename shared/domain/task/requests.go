package task

import (
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// SetDue changes the due date; an empty Due removes it. If the assigner sends the command, the date changes. If the
// assignee sends it, it is only a request and needs a reason. The assigner approves a request by sending SetDue.
type SetDue struct {
	Ref
	Step     StepID    `json:"step"`
	Due      string    `json:"due,omitempty"`
	Text     string    `json:"text,omitempty"`
	IssuedAt time.Time `json:"issued_at,omitzero"`
}

// ExtensionRequested is a request for a different due date.
type ExtensionRequested struct {
	Ref
	Step StepID `json:"step"`
	Due  string `json:"due,omitempty"`
	Text string `json:"text,omitempty"`
}

// DueSet sets the due date and clears any pending extension request.
type DueSet struct {
	Ref
	Due  string `json:"due,omitempty"`
	Text string `json:"text,omitempty"`
}

// Kind implements Command and Body.
func (SetDue) Kind() string             { return "task.set_due" }
func (ExtensionRequested) Kind() string { return "task.extension_requested" }
func (DueSet) Kind() string             { return "task.due_set" }

var _ = declare(SetDue{}, byInvolved, ExtensionRequested{}, DueSet{})

// decide sets the due date if the actor is the assigner, or requests an extension if the actor is the assignee.
func (c SetDue) decide(d *decision) error {
	reason, err := cleanText("text", c.Text, 0)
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

	due, err := d.checkDueDate(c.Due, c.IssuedAt, decides && d.task.IsMark())
	switch {
	case err != nil:
		return err
	case decides:
		d.actForAssigner()
		d.emit(DueSet{Ref: c.Ref, Due: due, Text: reason})
		return nil
	case d.task.State == Submitted:
		return newRefusal(meeting.BadState, string(d.task.State))
	case !text.ValidID(string(c.Step)):
		return newRefusal(meeting.Invalid, "step")
	case reason == "":
		return newRefusal(meeting.NeedsReason, "text")
	case !pending.IsZero() && pending.Due == due && pending.Text == reason:
		return nil
	}

	d.emit(ExtensionRequested{Ref: c.Ref, Step: c.Step, Due: due, Text: reason})
	return nil
}

func (b ExtensionRequested) apply(t Task, step *HistoryStep) Task {
	step.ID = b.Step
	step.Text = b.Text
	step.Due = b.Due

	t.Extension = RequestToAssigner{ID: b.Step, By: step.By, At: step.At, Text: b.Text, Due: b.Due}
	return t
}

func (b DueSet) apply(t Task, step *HistoryStep) Task {
	step.Text = b.Text
	step.Due = b.Due

	t.DueChanged = t.DueChanged || (t.Due != "" && t.Due != b.Due)
	t.Due = b.Due
	t.Extension = RequestToAssigner{}
	return t
}

// Reassign changes the assignee. If the assigner sends the command, the assignee changes. If the assignee sends it,
// it is only a request and needs a reason. The assigner approves a request by sending Reassign.
type Reassign struct {
	Ref
	Step StepID `json:"step"`
	To   Party  `json:"to"`
	Text string `json:"text,omitempty"`
}

// ReassignRequested is a request to reassign the task.
type ReassignRequested struct {
	Ref
	Step StepID `json:"step"`
	To   Party  `json:"to"`
	Text string `json:"text,omitempty"`
}

// Reassigned sets a new assignee, who has yet to accept the task.
type Reassigned struct {
	Ref
	To   Party  `json:"to"`
	Text string `json:"text,omitempty"`
}

// Kind implements Command and Body.
func (Reassign) Kind() string          { return "task.reassign" }
func (ReassignRequested) Kind() string { return "task.reassign_requested" }
func (Reassigned) Kind() string        { return "task.reassigned" }

var _ = declare(Reassign{}, byInvolved, ReassignRequested{}, Reassigned{})

// decide reassigns the task if the actor is the assigner, or requests a reassignment if the actor is the assignee.
func (c Reassign) decide(d *decision) error {
	reason, err := cleanText("text", c.Text, 0)
	if err != nil {
		return err
	}

	to, err := c.To.normalizeAssignee("to")
	if err != nil {
		return err
	}

	decides := d.task.MayActAsAssigner(d.actor.Person)
	switch {
	case !decides && d.task.Assignee.Person != d.actor.Person:
		return newRefusal(meeting.NotAllowed, c.Kind())
	case d.task.IsFinished():
		return newRefusal(meeting.BadState, string(d.task.State))
	case to.Is(d.task.Assignee):
		return nil
	case slices.Contains(d.task.AncestorAssigners, to.Person):
		return newRefusal(meeting.DelegationCycle, "to")
	case len(d.task.FormerAssignees) >= MaxFormerAssignees:
		return newRefusal(meeting.TooMany, "former_assignees")
	case decides:
		d.actForAssigner()
		d.emit(Reassigned{Ref: c.Ref, To: to, Text: reason})
		d.transferSubtasks(to)
		return nil
	case d.task.State == Submitted:
		return newRefusal(meeting.BadState, string(d.task.State))
	case to.Person == d.task.Assigner.Person || (to.Person != "" && slices.Contains(d.task.FormerAssignees, to.Person)):
		return newRefusal(meeting.DelegationCycle, "to")
	case !text.ValidID(string(c.Step)):
		return newRefusal(meeting.Invalid, "step")
	case reason == "":
		return newRefusal(meeting.NeedsReason, "text")
	case to.Is(d.task.Reassignment.To) && d.task.Reassignment.Text == reason:
		return nil
	}

	d.emit(ReassignRequested{Ref: c.Ref, Step: c.Step, To: to, Text: reason})
	return nil
}

// transferSubtasks runs when a task is reassigned. It makes the new assignee the assigner of the task's unfinished
// subtasks. The old assignee, who created those subtasks, is no longer involved in the task.
func (d *decision) transferSubtasks(assignee Party) {
	if assignee.Person == "" { // nobody could review them
		assignee = d.task.Assigner
	}
	for _, part := range d.list.Subtasks(d.task.ID) {
		if !part.IsFinished() && part.Assigner.Person != assignee.Person {
			d.emit(TakenOver{Ref{part.ID}, assignee})
		}
	}
}

func (b ReassignRequested) apply(t Task, step *HistoryStep) Task {
	step.ID = b.Step
	step.Text = b.Text
	step.To = b.To

	t.Reassignment = RequestToAssigner{ID: b.Step, By: step.By, At: step.At, Text: b.Text, To: b.To}
	return t
}

func (b Reassigned) apply(t Task, step *HistoryStep) Task {
	step.Text = b.Text
	step.To = b.To

	t.RewordedSinceReassignment = false
	t.FormerAssignees = append(slices.Clip(t.FormerAssignees), t.Assignee.Person)
	t.Assignee = b.To
	t.ReassignedAt = step.At
	t.Helpers = withoutPerson(t.Helpers, b.To.Person)
	t.State = Open
	t.Since = step.At
	return t.clearRequests().autoAccept(step.At)
}

// Decline lets the assigner reject a request for an extension or a reassignment.
type Decline struct {
	Ref
	Request StepID `json:"request"`
	Text    string `json:"text,omitempty"`
}

// Declined records that a request was rejected.
type Declined struct {
	Ref
	Request StepID `json:"request"`
	Text    string `json:"text,omitempty"`
}

// Kind implements Command and Body.
func (Decline) Kind() string  { return "task.decline" }
func (Declined) Kind() string { return "task.declined" }

var _ = declare(Decline{}, byAssigner, Declined{})

func (c Decline) decide(d *decision) error {
	text, err := cleanText("text", c.Text, 0)
	if err != nil {
		return err
	}

	if c.Request == "" || (c.Request != d.task.Extension.ID && c.Request != d.task.Reassignment.ID) {
		if slices.ContainsFunc(d.task.Steps, func(s HistoryStep) bool { return s.Kind == (Declined{}).Kind() && s.ID == c.Request }) {
			return nil
		}
		return newRefusal(meeting.ChangedSinceRead, "request")
	}

	d.emit(Declined{Ref: c.Ref, Request: c.Request, Text: text})
	return nil
}

func (b Declined) apply(t Task, step *HistoryStep) Task {
	step.ID = b.Request
	step.Text = b.Text

	if t.Extension.ID == b.Request {
		t.Extension = RequestToAssigner{}
	}
	if t.Reassignment.ID == b.Request {
		t.Reassignment = RequestToAssigner{}
	}

	return t
}
