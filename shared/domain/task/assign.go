package task

import (
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
	"phonghop/shared/text"
)

// Assign creates a task. The assigner is the actor, unless the Assigner field names someone else. If Parent is set,
// the new task is a subtask of Parent, which must be assigned to the actor.
type Assign struct {
	Ref
	Description string    `json:"description"` // may have several paragraphs
	Due         string    `json:"due,omitempty"`
	Assignee    Party     `json:"assignee"`
	Helpers     []Party   `json:"helpers,omitempty"`
	Assigner    Party     `json:"assigner,omitzero"`
	Source      Source    `json:"source,omitzero"`
	Parent      ID        `json:"parent,omitempty"`
	IssuedAt    time.Time `json:"issued_at,omitzero"`
	// Group is an ID that the client chooses. It sends one Assign with it for each assignee (SPEC [Z13]).
	Group ID `json:"group,omitempty"`
	// Every makes the task repeat (SPEC [Z14]). It needs a Due, and is not for a subtask.
	Every Interval `json:"every,omitempty"`
	// IsImported marks a task from a list that the office kept before. Its Due may have passed.
	IsImported bool `json:"is_imported,omitempty"`
	// Excerpt and IsForInformation are as in Task. A subtask takes the Excerpt of its parent.
	Excerpt          *Excerpt `json:"excerpt,omitempty"`
	IsForInformation bool     `json:"is_for_information,omitempty"`
}

// Assigned is the first event of every task.
type Assigned struct {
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
	Group             ID         `json:"group,omitempty"`
	Repeat            Repeat     `json:"repeat,omitzero"`
	IsImported        bool       `json:"is_imported,omitempty"`
	Excerpt           *Excerpt   `json:"excerpt,omitempty"`
	IsForInformation  bool       `json:"is_for_information,omitempty"`
}

// SubtaskAssigned records that the assignee created a subtask.
type SubtaskAssigned struct {
	Ref
	Part ID    `json:"part"`
	To   Party `json:"to"`
}

// Kind implements Command and Body.
func (Assign) Kind() string          { return "task.assign" }
func (Assigned) Kind() string        { return "task.assigned" }
func (SubtaskAssigned) Kind() string { return "task.subtask_assigned" }

var _ = declare(Assign{}, byAnybody, Assigned{}, SubtaskAssigned{})

func (c Assign) decide(d *decision) error {
	given, err := d.normalizeAssign(c)
	if err != nil {
		return err
	}

	if old, there := d.list.Task(c.Task); there {
		if old.Assigner.Person == given.Assigner.Person && old.Parent == given.Parent && old.Description == given.Description {
			return nil
		}
		return newRefusal(meeting.IDAlreadyUsed, "task")
	}

	if err := d.checkAssign(c, given); err != nil {
		return err
	}

	if c.Parent != "" {
		parent, _ := d.list.Task(c.Parent)
		given.Root = parent.rootID()
		given.AncestorAssigners = append(slices.Clip(parent.AncestorAssigners), parent.Assigner.Person)
		given.Assigner = parent.Assignee
		given.Source = parent.Source
		given.Excerpt = parent.Excerpt
		d.emit(given)
		d.emit(SubtaskAssigned{Ref: Ref{c.Parent}, Part: c.Task, To: given.Assignee})
		return nil
	}

	if given.Assigner.Person != d.actor.Person {
		given.Clerk = d.actor.Person
		d.onBehalfOf = given.Assigner.Person
	}

	d.emit(given)
	return nil
}

// normalizeAssign validates the command and returns the event for it.
func (d *decision) normalizeAssign(c Assign) (assigned Assigned, err error) {
	assigned = Assigned{Ref: c.Ref, Parent: c.Parent, Assigner: c.Assigner, Group: c.Group, IsImported: c.IsImported}
	if assigned.Assigner.IsZero() {
		assigned.Assigner.Person = d.actor.Person
	}
	if !text.ValidID(string(c.Task)) {
		return assigned, newRefusal(meeting.Invalid, "task")
	}
	if c.Group != "" && !text.ValidID(string(c.Group)) {
		return assigned, newRefusal(meeting.Invalid, "group")
	}
	if assigned.Repeat, err = c.firstRepeat(); err != nil {
		return assigned, err
	}
	if assigned.Description, err = cleanText("description", c.Description, 1); err != nil {
		return assigned, err
	}
	if assigned.Assigner, err = assigned.Assigner.normalize("assigner"); err != nil {
		return assigned, err
	}

	if assigned.Assignee, err = c.Assignee.normalizeAssignee("assignee"); err != nil {
		return assigned, err
	}
	if assigned.Helpers, err = normalizeHelpers(c.Helpers, assigned.Assignee.Person); err != nil {
		return assigned, err
	}
	if assigned.Source, err = c.Source.normalize(); err != nil {
		return assigned, err
	}

	if c.Excerpt != nil && c.Every != "" {
		return assigned, newRefusal(meeting.Invalid, "every")
	}
	assigned.IsForInformation = c.IsForInformation
	if assigned.Excerpt, err = c.Excerpt.normalize(assigned.Source); err != nil {
		return assigned, err
	}

	// A meeting may be written up after the deadlines that it set.
	mayHavePassed := ((c.Source.Meeting != "" && c.Excerpt == nil) || c.IsImported) && c.Parent == ""
	assigned.Due, err = d.checkDueDate(c.Due, c.IssuedAt, mayHavePassed)
	return assigned, err
}

// checkAssign checks that the actor may assign the task or subtask.
func (d *decision) checkAssign(c Assign, assigned Assigned) error {
	if c.IsForInformation {
		if err := d.checkForInformation(c, assigned); err != nil {
			return err
		}
	} else if c.Parent == "" {
		mayAssign := d.actor.MayAssign
		if assigner := assigned.Assigner.Person; assigner != d.actor.Person {
			mayAssign = slices.Contains(d.actor.MayAssignFor, assigner)
		}
		if !mayAssign {
			return newRefusal(meeting.NotAllowed, c.Kind())
		}
	} else if err := d.checkSubtask(c, assigned); err != nil {
		return err
	}

	if d.actor.OpenTasks >= MaxOpen {
		return newRefusal(meeting.TooMany, "tasks")
	}

	return nil
}

func (d *decision) checkSubtask(c Assign, assigned Assigned) error {
	parent, there := d.list.Task(c.Parent)
	switch {
	case !there || !parent.Involves(d.actor.Person):
		return newRefusal(meeting.NotFound, "parent")
	case parent.Assignee.Person != d.actor.Person || assigned.Assigner.Person != d.actor.Person:
		return newRefusal(meeting.NotAllowed, c.Kind())
	case parent.IsFinished() || parent.State == Submitted || parent.IsForInformation:
		return newRefusal(meeting.BadState, string(parent.State))
	case assigned.Assignee.Person == d.actor.Person || parent.IsInAssignerChain(assigned.Assignee.Person):
		return newRefusal(meeting.DelegationCycle, "assignee")
	case len(parent.AncestorAssigners)+1 >= MaxDepth || d.list.countTasksInTree(parent.rootID()) >= MaxTasksInTree:
		return newRefusal(meeting.TooMany, "parts")
	}

	return nil
}

// IsInAssignerChain reports whether the person assigned this task or one of its ancestors.
func (t Task) IsInAssignerChain(who PersonID) bool {
	return who == t.Assigner.Person || slices.Contains(t.AncestorAssigners, who)
}

// maxOfflineDelay is the longest delay that is accepted for a command written offline. Within this delay, the command's
// due date is checked against the time when it was written, not when it arrived.
const maxOfflineDelay = 60 * 24 * time.Hour

// checkDueDate checks that due is a date and, unless mayHavePassed, that it had not passed when the command was issued.
func (d *decision) checkDueDate(due string, issuedAt time.Time, mayHavePassed bool) (string, error) {
	if due == "" {
		return "", nil
	}

	day, err := time.Parse(time.DateOnly, due)
	if err != nil || day.Year() < 2000 || day.Year() > 2199 {
		return "", newRefusal(meeting.Invalid, "due")
	}
	if issuedAt.IsZero() || issuedAt.After(d.now) || d.now.Sub(issuedAt) > maxOfflineDelay {
		issuedAt = d.now
	}
	if due < issuedAt.In(workday.VietnamTimeZone).Format(time.DateOnly) && !d.actor.IsClockInDoubt && !mayHavePassed {
		return "", newRefusal(meeting.Invalid, "due")
	}

	return due, nil
}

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
		Group:             b.Group,
		Repeat:            b.Repeat,
		IsImported:        b.IsImported,
		Excerpt:           b.Excerpt,
		IsForInformation:  b.IsForInformation,
		AssignedAt:        e.At,
		Since:             e.At,
		UpdatedAt:         e.At,
	}

	step := newHistoryStep(e)
	step.Due = b.Due
	step.To = b.Assignee
	return t.autoAccept(e.At).appendHistoryStep(step)
}

func (b SubtaskAssigned) apply(t Task, step *HistoryStep) Task {
	step.To = b.To
	return t.acceptByWorking(*step)
}

// Amend lets the assigner change the description and the helpers.
type Amend struct {
	Ref
	Description string  `json:"description"`
	Helpers     []Party `json:"helpers,omitempty"`
	// Conclusion, if not 0, says that the description is the task's sentence in that revision of its conclusion.
	Conclusion int `json:"conclusion,omitempty"`
	// Unmark separates the task from its sentence. It stays a task of the item.
	Unmark   bool      `json:"unmark,omitempty"`
	Replaces text.Base `json:"replaces,omitempty"`
}

// Amended changes the description and the helpers.
type Amended struct {
	Ref
	Description string  `json:"description"`
	Helpers     []Party `json:"helpers,omitempty"`
	Conclusion  int     `json:"conclusion,omitempty"` // raises Source.Conclusion
	Unmark      bool    `json:"unmark,omitempty"`     // sets it to 0
}

// Kind implements Command and Body.
func (Amend) Kind() string   { return "task.amend" }
func (Amended) Kind() string { return "task.amended" }

var _ = declare(Amend{}, byAssigner, Amended{})

func (c Amend) decide(d *decision) error {
	what, err := cleanText("description", c.Description, 1)
	if err != nil {
		return err
	}

	what, err = meeting.MergeText(d.task.Description, c.Replaces, what, MaxText)
	if err != nil {
		return err
	}
	if what == "" { // each writer has removed the lines that the other kept
		return newRefusal(meeting.ChangedSinceRead, "replaces")
	}

	helpers, err := normalizeHelpers(c.Helpers, d.task.Assignee.Person)
	isConclusionInRange := c.Conclusion >= 0 && c.Conclusion <= maxConclusionNumber
	unmarks := c.Unmark && d.task.Source.Conclusion > 0
	switch {
	case err != nil:
		return err
	case d.task.State == Withdrawn, d.task.IsFinished() && c.Conclusion == 0 && !c.Unmark: // a completed task still has its sentence
		return newRefusal(meeting.BadState, string(d.task.State))
	case !isConclusionInRange || (c.Conclusion > 0 && d.task.Source.Conclusion == 0):
		return newRefusal(meeting.Invalid, "conclusion")
	case unmarks:
	case what == d.task.Description && c.Conclusion <= d.task.Source.Conclusion && slices.EqualFunc(helpers, d.task.Helpers, Party.Is):
		return nil
	case d.task.IsFinished() && c.Conclusion < max(d.task.Source.Conclusion, 1):
		return newRefusal(meeting.BadState, string(d.task.State))
	}

	d.emit(Amended{Ref: c.Ref, Description: what, Helpers: helpers, Conclusion: c.Conclusion, Unmark: unmarks})
	return nil
}

func (b Amended) apply(t Task, step *HistoryStep) Task {
	if b.Description != t.Description {
		step.Text = t.Description
		t.RewordedSinceReassignment = len(t.FormerAssignees) > 0 && b.Conclusion > t.Source.Conclusion
	}

	t.Description = b.Description
	t.Helpers = b.Helpers
	t.Source.Conclusion = max(t.Source.Conclusion, b.Conclusion)
	if b.Unmark {
		t.Source.Conclusion = 0
	}

	return t
}

// SetReminders lets the assigner set the task's reminder rules. Nil selects the room's default rules.
type SetReminders struct {
	Ref
	Rules *ReminderRules `json:"rules,omitempty"`
}

// RemindersSet sets the task's reminder rules.
type RemindersSet struct {
	Ref
	Rules *ReminderRules `json:"rules,omitempty"`
}

// Kind implements Command and Body.
func (SetReminders) Kind() string { return "task.set_reminders" }
func (RemindersSet) Kind() string { return "task.reminders_set" }

var _ = declare(SetReminders{}, byAssigner, RemindersSet{})

func (c SetReminders) decide(d *decision) error {
	if err := c.Rules.check(); err != nil || c.Rules.Equal(d.task.Rules) {
		return err
	}
	if d.task.IsFinished() {
		return newRefusal(meeting.BadState, string(d.task.State))
	}

	d.emit(RemindersSet(c))
	return nil
}

func (b RemindersSet) apply(t Task, _ *HistoryStep) Task {
	t.Rules = b.Rules
	return t
}
