package task

import "time"

// Event is one entry in a task's event log. Its kind and version never change.
type Event struct {
	// By is the person who sent the command. If By acted on behalf of another person, For is that other person.
	By, For PersonID
	At      time.Time
	Body    Body
}

// Body is the payload of an event. Kind has the form "task.verb", in the past tense.
type Body interface {
	Kind() string
	// TaskID returns the ID of the target task.
	TaskID() ID
}

// The events of a task.
type (
	// Assigned is the first event of every task.
	Assigned struct {
		Ref
		Description       string     `json:"description"`
		Due               string     `json:"due,omitempty"`
		Assigner          Party      `json:"assigner"`
		Clerk             PersonID   `json:"clerk,omitempty"`
		Assignee          Party      `json:"assignee"`
		Helpers           []Party    `json:"helpers,omitempty"`
		Source            Source     `json:"source,omitzero"`
		Parent            ID         `json:"parent,omitempty"`
		Root              ID         `json:"root,omitempty"`
		AncestorAssigners []PersonID `json:"ancestor_assigners,omitempty"`
	}
	// SubtaskAssigned records that the assignee created a subtask.
	SubtaskAssigned struct {
		Ref
		Part ID    `json:"part"`
		To   Party `json:"to"`
	}
	// TaskAccepted records that the task is in progress.
	TaskAccepted struct{ Ref }
	// Reported is a progress report.
	Reported struct {
		Ref
		Message
	}
	// Asked is a question to the assigner.
	Asked struct {
		Ref
		Message
	}
	// Answered is the assigner's reply. It clears any pending question.
	Answered struct {
		Ref
		Message
	}
	// ExtensionRequested is a request for a different due date.
	ExtensionRequested struct {
		Ref
		Step StepID `json:"step"`
		Due  string `json:"due,omitempty"`
		Text string `json:"text,omitempty"`
	}
	// DueSet sets the due date and clears any pending extension request.
	DueSet struct {
		Ref
		Due  string `json:"due,omitempty"`
		Text string `json:"text,omitempty"`
	}
	// ReassignRequested is a request to reassign the task.
	ReassignRequested struct {
		Ref
		Step StepID `json:"step"`
		To   Party  `json:"to"`
		Text string `json:"text,omitempty"`
	}
	// Reassigned sets a new assignee, who has yet to accept the task.
	Reassigned struct {
		Ref
		To   Party  `json:"to"`
		Text string `json:"text,omitempty"`
	}
	// Declined records that a request was rejected.
	Declined struct {
		Ref
		Request StepID `json:"request"`
		Text    string `json:"text,omitempty"`
	}
	// TaskSubmitted records that the task awaits the assigner's review.
	TaskSubmitted struct {
		Ref
		Message
	}
	// TaskConfirmed records that the task is done. If the task was confirmed because its parent task was confirmed,
	// With is the parent's ID.
	TaskConfirmed struct {
		Ref
		Text string `json:"text,omitempty"`
		With ID     `json:"with,omitempty"`
	}
	// Returned sends the task back to the assignee, with a comment.
	Returned struct {
		Ref
		Text string `json:"text"`
	}
	// TaskWithdrawn records that the task is cancelled.
	TaskWithdrawn struct {
		Ref
		Text string `json:"text,omitempty"`
		With ID     `json:"with,omitempty"`
	}
	// Amended changes the description and the helpers.
	Amended struct {
		Ref
		Description string  `json:"description"`
		Helpers     []Party `json:"helpers,omitempty"`
		Conclusion  int     `json:"conclusion,omitempty"` // raises Source.Conclusion
	}
	// RemindersSet sets the task's reminder rules.
	RemindersSet struct {
		Ref
		Rules *ReminderRules `json:"rules,omitempty"`
	}
	// TakenOver sets a new assigner.
	TakenOver struct {
		Ref
		By Party `json:"by"`
	}
	// PersonRemoved records that a person was removed from the roster.
	PersonRemoved struct {
		Ref
		Person PersonID `json:"person"`
	}
)

// The following events add a task to one person's task list or remove the task from that list. They are not part of the
// task's history.
type (
	// Shown adds an existing task to a person's task list when that person becomes involved in the task.
	Shown struct {
		Ref
		State Task `json:"state"`
	}
	// Hidden removes a task from the list of someone who is no longer involved.
	Hidden struct{ Ref }
)

// Kind implements Body. Event kinds are persisted and must never change.
func (Assigned) Kind() string           { return "task.assigned" }
func (SubtaskAssigned) Kind() string    { return "task.subtask_assigned" }
func (TaskAccepted) Kind() string       { return "task.accepted" }
func (Reported) Kind() string           { return "task.reported" }
func (Asked) Kind() string              { return "task.asked" }
func (Answered) Kind() string           { return "task.answered" }
func (ExtensionRequested) Kind() string { return "task.extension_requested" }
func (DueSet) Kind() string             { return "task.due_set" }
func (ReassignRequested) Kind() string  { return "task.reassign_requested" }
func (Reassigned) Kind() string         { return "task.reassigned" }
func (Declined) Kind() string           { return "task.declined" }
func (TaskSubmitted) Kind() string      { return "task.submitted" }
func (TaskConfirmed) Kind() string      { return "task.confirmed" }
func (Returned) Kind() string           { return "task.returned" }
func (TaskWithdrawn) Kind() string      { return "task.withdrawn" }
func (Amended) Kind() string            { return "task.amended" }
func (RemindersSet) Kind() string       { return "task.reminders_set" }
func (TakenOver) Kind() string          { return "task.taken_over" }
func (PersonRemoved) Kind() string      { return "task.person_removed" }
func (Shown) Kind() string              { return "task.shown" }
func (Hidden) Kind() string             { return "task.hidden" }
