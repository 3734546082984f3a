package task

import "time"

// Command is a request to change a task. Kind has the form "task.verb".
type Command interface {
	Kind() string
	// TaskID returns the ID of the target task.
	TaskID() ID
}

// Ref identifies the task that a command or event applies to.
type Ref struct {
	Task ID `json:"task"`
}

// TaskID returns the ID of the target task.
func (o Ref) TaskID() ID { return o.Task }

// Message is the text and the files of one entry (step) in a task's history.
type Message struct {
	Step  StepID `json:"step"`
	Text  string `json:"text,omitempty"` // may have several paragraphs
	Files []File `json:"files,omitempty"`
}

// Actor is the sender of a command. The server fills it in.
type Actor struct {
	Person PersonID
	// MayAssign is true if the actor may assign tasks in their own name. MayAssignFor lists the people on whose behalf
	// the actor may assign tasks.
	MayAssign    bool
	MayAssignFor []PersonID
	// IsRoomSecretary is true if the actor holds the role roster.Secretary. They may take over from an assigner who was removed.
	IsRoomSecretary bool
	// IsServer is true if the server, not a user, issues the command. The server does so to report that a person was
	// removed from the roster.
	IsServer bool
	// OpenTasks counts the unfinished tasks of the assigner named in the command. Only the server knows it.
	OpenTasks int
	// IsClockInDoubt is true if the time of the command may be wrong. Only the server knows it.
	IsClockInDoubt bool
}

// These are the task commands. The server fills in people's names, positions and units. A command with a due date also
// has IssuedAt, the time when the device created the command (zero means now). The due date is checked against
// IssuedAt, so a command written offline stays valid if it arrives after that date.
type (
	// Assign creates a task. The assigner is the actor, unless the Assigner field names someone else. If Parent is set,
	// the new task is a subtask of Parent, which must be assigned to the actor.
	Assign struct {
		Ref
		Description string    `json:"description"` // may have several paragraphs
		Due         string    `json:"due,omitempty"`
		Assignee    Party     `json:"assignee"`
		Helpers     []Party   `json:"helpers,omitempty"`
		Assigner    Party     `json:"assigner,omitzero"`
		Source      Source    `json:"source,omitzero"`
		Parent      ID        `json:"parent,omitempty"`
		IssuedAt    time.Time `json:"issued_at,omitzero"`
	}
	// Accept is the assignee's acceptance of the task.
	Accept struct{ Ref }
	// Report is a progress report from the assignee or a helper.
	Report struct {
		Ref
		Message
	}
	// Ask is a question to the assigner from the assignee or a helper.
	Ask struct {
		Ref
		Message
	}
	// Answer is the assigner's message to the assignee and the helpers, whether or not they asked a question.
	Answer struct {
		Ref
		Message
	}
	// SetDue changes the due date; an empty Due removes it. If the assigner sends the command, the date changes. If the
	// assignee sends it, it is only a request and needs a reason. The assigner approves a request by sending SetDue.
	SetDue struct {
		Ref
		Step     StepID    `json:"step"`
		Due      string    `json:"due,omitempty"`
		Text     string    `json:"text,omitempty"`
		IssuedAt time.Time `json:"issued_at,omitzero"`
	}
	// Reassign changes the assignee. If the assigner sends the command, the assignee changes. If the assignee sends it,
	// it is only a request and needs a reason. The assigner approves a request by sending Reassign.
	Reassign struct {
		Ref
		Step StepID `json:"step"`
		To   Party  `json:"to"`
		Text string `json:"text,omitempty"`
	}
	// Decline lets the assigner reject a request for an extension or a reassignment.
	Decline struct {
		Ref
		Request StepID `json:"request"`
		Text    string `json:"text,omitempty"`
	}
	// Submit is the assignee's report that the task is done. Last identifies the latest submission that the sending
	// device has seen. If the assigner has meanwhile returned a different submission for rework, the command is
	// outdated: its message is stored as a progress report and the task stays in progress.
	Submit struct {
		Ref
		Message
		Last StepID `json:"last,omitempty"`
	}
	// Confirm is the assigner's confirmation that the task is done. Result identifies the submission that the assigner
	// read; it is empty to confirm without a submission. If the task has a submission newer than Result, the command is
	// refused with the code Changed.
	Confirm struct {
		Ref
		Result StepID `json:"result,omitempty"`
		Text   string `json:"text,omitempty"`
	}
	// Return lets the assigner send the task back with a comment on what is missing. It also reopens a confirmed task.
	Return struct {
		Ref
		Result StepID `json:"result,omitempty"`
		Text   string `json:"text"`
	}
	// Withdraw lets the assigner cancel the task, with a reason.
	Withdraw struct {
		Ref
		Text string `json:"text"`
	}
	// Amend lets the assigner change the description and the helpers.
	Amend struct {
		Ref
		Description string  `json:"description"`
		Helpers     []Party `json:"helpers,omitempty"`
		// Conclusion, if above Source.Conclusion, confirms that the task agrees with that revision of its conclusion.
		Conclusion int `json:"conclusion,omitempty"`
	}
	// SetReminders lets the assigner set the task's reminder rules. Nil selects the room's default rules.
	SetReminders struct {
		Ref
		Rules *ReminderRules `json:"rules,omitempty"`
	}
	// TakeOver makes an administrator the assigner of a task whose assigner was removed from the roster. The server
	// fills in By.
	TakeOver struct {
		Ref
		By Party `json:"by,omitzero"`
	}
	// RemovePerson is the server's notice that a person was removed from the roster.
	RemovePerson struct {
		Ref
		Person PersonID `json:"person"`
	}
)

// Kind implements Command.
func (Assign) Kind() string       { return "task.assign" }
func (Accept) Kind() string       { return "task.accept" }
func (Report) Kind() string       { return "task.report" }
func (Ask) Kind() string          { return "task.ask" }
func (Answer) Kind() string       { return "task.answer" }
func (SetDue) Kind() string       { return "task.set_due" }
func (Reassign) Kind() string     { return "task.reassign" }
func (Decline) Kind() string      { return "task.decline" }
func (Submit) Kind() string       { return "task.submit" }
func (Confirm) Kind() string      { return "task.confirm" }
func (Return) Kind() string       { return "task.return" }
func (Withdraw) Kind() string     { return "task.withdraw" }
func (Amend) Kind() string        { return "task.amend" }
func (SetReminders) Kind() string { return "task.set_reminders" }
func (TakeOver) Kind() string     { return "task.take_over" }
func (RemovePerson) Kind() string { return "task.remove_person" }
