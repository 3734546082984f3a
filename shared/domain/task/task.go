// Package task is the state machine for a task's life cycle. An assigner assigns a Task; the assignee accepts it,
// reports progress, may request an extension or a reassignment, and submits it; the assigner confirms it.
//
// A task outlives the meeting it came from. Each person has a List of the tasks that involve them, in a stream that
// only their devices read. Every event is written to the streams of everyone involved. The server and the clients
// decide with the same code.
//
// Due dates are inclusive dates in Vietnam time. The package is pure: it has no clock, randomness or I/O.
package task

import (
	"cmp"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/secretariat/entry"
	"phonghop/shared/domain/workday"
)

// Limits on a task, in runes unless noted.
const (
	MaxText            = 2000 // a description, or the text of a step
	MaxSourceTitleLen  = 300  // title of the source document
	MaxHelpers         = 50   // helpers per task
	MaxFiles           = 10   // files per step
	MaxDepth           = 5    // nesting depth of subtasks
	MaxTasksInTree     = 200  // tasks in one tree, including the root
	MaxFormerAssignees = 20   // per task
	MaxOpen            = 2000 // unfinished tasks per assigner
	MaxRecentSteps     = 50   // steps per person and task within ten minutes
)

const rateLimitWindow = 10 * time.Minute // see MaxRecentSteps

// ID identifies a task. The client that assigns the task chooses it.
type ID string

// StepID identifies one entry (step) in a task's history. The client that creates the entry chooses the ID.
type StepID string

// PersonID identifies a person on the roster.
type PersonID = roster.PersonID

// Party is a person involved in a task. It stores the name that the person had when they became involved.
//
// An assignee may have no Person (SPEC [Z12]). It is then a unit, whose name is in both Name and Unit, or a person who has only a Name.
type Party struct {
	Person   PersonID `json:"person"`
	Name     string   `json:"name,omitempty"`
	Position string   `json:"position,omitempty"`
	Unit     string   `json:"unit,omitempty"`
	// UnitID is the unit of the tree that Unit names. The task stays with it if the person is transferred.
	UnitID org.UnitID `json:"unit_id,omitempty"`
	// RemovedAt is when the person was removed from the roster, or zero. See also Task.AsOf.
	RemovedAt time.Time `json:"removed_at,omitzero"`
}

// PartyOf returns a person on the roster as a party, with their present position and unit.
func PartyOf(room roster.State, person PersonID) Party {
	p := room.People[person]
	return Party{
		Person:   p.ID,
		Name:     p.Name,
		Position: p.Position,
		Unit:     p.Unit,
		UnitID:   room.Org.PostOn(person, room.Day).Unit.ID,
	}
}

// CompleteAssignee returns the party with the names that the roster has for its person or else its unit. A party with neither keeps
// only its Name. ok is false if the person or the unit is unknown, or the unit is dissolved.
func CompleteAssignee(room roster.State, p Party) (complete Party, ok bool) {
	switch {
	case p.Person != "":
		return PartyOf(room, p.Person), room.People[p.Person].ID != ""
	case p.UnitID != "":
		unit, exists := room.Org.Units[p.UnitID]
		return Party{Name: unit.Name, Unit: unit.Name, UnitID: p.UnitID}, exists && !unit.Dissolved
	}
	return Party{Name: p.Name}, true
}

// Is reports whether two parties are the same person or, without a person, the same unit or name.
func (p Party) Is(other Party) bool {
	switch {
	case p.Person != "" || other.Person != "":
		return p.Person == other.Person
	case p.UnitID != "" || other.UnitID != "":
		return p.UnitID == other.UnitID
	}
	return p.Name == other.Name
}

// inUnit returns the party with another unit.
func (p Party) inUnit(id org.UnitID, name string) Party {
	p.UnitID = id
	p.Unit = name
	if p.Person == "" && id != "" {
		p.Name = name
	}
	return p
}

// AsOf returns the task as lists show it on a day. Its parties have the present names of their units, and their own names without
// recorded misspellings. In an unfinished task, a party who has left the office has a RemovedAt.
func (t Task) AsOf(room roster.State, day org.Date) Task {
	return t.withParties(func(p Party) Party {
		p.Name = room.RespellName(p.Person, p.Name)
		p = p.inUnit(p.UnitID, cmp.Or(room.Org.UnitOn(p.UnitID, day).Name, p.Unit))
		if standing := room.StandingOn(p.Person, day); standing.LastDay != "" && p.RemovedAt.IsZero() && !t.IsFinished() {
			p.RemovedAt, _ = time.ParseInLocation(time.DateOnly, string(standing.LastDay.AddDays(1)), workday.VietnamTimeZone)
		}
		return p
	})
}

// withParties returns the task with f applied to its assigner, assignee and helpers.
func (t Task) withParties(f func(Party) Party) Task {
	t.Assigner = f(t.Assigner)
	t.Assignee = f(t.Assignee)
	t.Helpers = slices.Clone(t.Helpers)
	for i, p := range t.Helpers {
		t.Helpers[i] = f(p)
	}

	return t
}

// Label names an assignee among others, which are usually units: a unit by its name, and a person as "unit (name)".
func (p Party) Label() string {
	if p.Unit == "" || p.Unit == p.Name {
		return p.Name
	}
	return p.Unit + " (" + p.Name + ")"
}

// IsZero reports whether the party is unset.
func (p Party) IsZero() bool { return p.Person == "" && p.Name == "" }

// Source is the origin of a task. All fields are optional.
type Source struct {
	Meeting    string             `json:"meeting,omitempty"`
	Item       meeting.ItemID     `json:"item,omitempty"`
	Document   meeting.DocumentID `json:"document,omitempty"`
	Version    int                `json:"version,omitempty"`
	Page       int                `json:"page,omitempty"`
	Vote       meeting.VoteID     `json:"vote,omitempty"`
	Conclusion int                `json:"conclusion,omitempty"` // revision that had the task's sentence; see Task.IsMark
	// Title is the title of the source document, for example "Thông báo kết luận số 45/TB-VP". It tells people who did
	// not attend the meeting where the task came from.
	Title string `json:"title,omitempty"`
}

// File is an uploaded file. The server fills in Pages and Bytes.
type File struct {
	Hash  string `json:"hash"`
	Name  string `json:"name"`
	Pages int    `json:"pages,omitempty"`
	Bytes int64  `json:"bytes,omitempty"`
}

// State is a stage in a task's life cycle.
type State string

// The states of a task.
const (
	Open      State = ""          // assigned, not yet accepted
	Accepted  State = "accepted"  // in progress
	Submitted State = "submitted" // awaiting the assigner's review
	Confirmed State = "confirmed" // done
	Withdrawn State = "withdrawn" // cancelled
)

// RequestToAssigner is a question, an extension request or a reassignment request that awaits the assigner's response.
// A task has at most one Request of each type; a new one replaces the older one of its type.
type RequestToAssigner struct {
	ID   StepID    `json:"id"`
	By   PersonID  `json:"by"`
	At   time.Time `json:"at"`
	Text string    `json:"text,omitempty"`
	Due  string    `json:"due,omitempty"` // requested due date, for an extension
	To   Party     `json:"to,omitzero"`   // requested assignee, for a reassignment
}

// IsZero reports whether there is no request.
func (w RequestToAssigner) IsZero() bool { return w.ID == "" }

// HistoryStep is one entry in a task's history.
type HistoryStep struct {
	ID    StepID    `json:"id,omitempty"`
	Kind  string    `json:"kind"` // event kind
	By    PersonID  `json:"by,omitempty"`
	For   PersonID  `json:"for,omitempty"` // on whose behalf
	At    time.Time `json:"at"`
	Text  string    `json:"text,omitempty"` // for Amended, the description that was replaced
	Files []File    `json:"files,omitempty"`
	Due   string    `json:"due,omitempty"`
	To    Party     `json:"to,omitzero"`
	// Entry is set for ResultEntered.
	Entry entry.Source `json:"entry,omitzero"`
}

// Instruction is a step that the assigner's side addressed to those who work on a task.
type Instruction struct {
	Kind string    `json:"kind"` // event kind
	By   PersonID  `json:"by,omitempty"`
	At   time.Time `json:"at"`
}

// Task is the state of a task after its last event. It is immutable: Apply never modifies its argument.
type Task struct {
	ID          ID     `json:"id"`
	Description string `json:"description"`
	// Due is the due date (2006-01-02, Vietnam time), or empty.
	Due      string  `json:"due,omitempty"`
	Assigner Party   `json:"assigner"`
	Assignee Party   `json:"assignee"`
	Helpers  []Party `json:"helpers,omitempty"`
	// Clerk is the person who entered the task on behalf of the assigner. The clerk may act for the assigner.
	Clerk  PersonID `json:"clerk,omitempty"`
	Source Source   `json:"source,omitzero"`
	// Parent is the ID of the parent task, and Root is the ID of the top task in the tree of subtasks.
	// AncestorAssigners lists the assigners of all ancestor tasks, starting with the root task.
	Parent            ID         `json:"parent,omitempty"`
	Root              ID         `json:"root,omitempty"`
	AncestorAssigners []PersonID `json:"ancestor_assigners,omitempty"`

	// Group is shared by the tasks that were given to several assignees at once; see Task.GroupKey.
	Group  ID     `json:"group,omitempty"`
	Repeat Repeat `json:"repeat,omitzero"`
	// IsImported is true for a task from a list that the office kept before.
	IsImported bool `json:"is_imported,omitempty"`
	// Excerpt is nil unless the task was given from a mark on a page. It must not be modified.
	Excerpt *Excerpt `json:"excerpt,omitempty"`
	// IsForInformation means that the assignee only has to read the Excerpt. Accepting completes the task, and no report counts it.
	IsForInformation bool `json:"is_for_information,omitempty"`

	AssignedAt time.Time `json:"assigned_at"`
	State      State     `json:"state,omitempty"`
	Since      time.Time `json:"since"` // when State was entered
	// UpdatedAt is the time of the last step.
	UpdatedAt time.Time `json:"updated_at"`
	// Revision counts the steps after the assignment. Unlike UpdatedAt, it never decreases.
	Revision int `json:"revision,omitempty"`

	// Question, Extension and Reassignment are the pending requests that await the assigner's response.
	Question     RequestToAssigner `json:"question,omitzero"`
	Extension    RequestToAssigner `json:"extension,omitzero"`
	Reassignment RequestToAssigner `json:"reassignment,omitzero"`
	// Nothing reads the next two fields any more, but stored Shown events have them.
	// RewordedSinceReassignment is true if the task was reassigned, and then reworded to follow a revised conclusion.
	RewordedSinceReassignment bool `json:"reworded_since_reassignment,omitempty"`
	// DueChanged is true if a due date was replaced or removed after the assignment.
	DueChanged bool `json:"due_changed,omitempty"`
	// FormerAssignees lists the previous assignees, oldest first.
	FormerAssignees []PersonID `json:"former_assignees,omitempty"`
	// Result is the assignee's latest report that the task is done, which somebody may have entered for them.
	Result HistoryStep `json:"result,omitzero"`
	// Instruction is the latest message, new due date, reassignment, return, refusal or withdrawal. It is zero if there was none.
	Instruction Instruction `json:"instruction,omitzero"`
	// ReassignedAt is the time of the latest reassignment, or zero.
	ReassignedAt time.Time `json:"reassigned_at,omitzero"`
	// Rules holds the reminder rules that the assigner set. Nil means that the room's rules apply.
	Rules *ReminderRules `json:"rules,omitempty"`
	// Steps holds the most recent entries of the task's history. The event log has the full history.
	Steps []HistoryStep `json:"steps,omitempty"`
}

// IsFinished reports whether the task is confirmed or withdrawn.
func (t Task) IsFinished() bool { return t.State == Confirmed || t.State == Withdrawn }

// IsHelper reports whether the person is a helper on the task.
func (t Task) IsHelper(who PersonID) bool {
	return slices.ContainsFunc(t.Helpers, func(p Party) bool { return p.Person == who })
}

// MayActAsAssigner reports whether the person has the assigner's rights for the task. The assigner has them. The clerk
// who entered the task also has them, unless the clerk is the assignee.
func (t Task) MayActAsAssigner(who PersonID) bool {
	actsAsClerk := who == t.Clerk && who != t.Assignee.Person
	return who != "" && (who == t.Assigner.Person || actsAsClerk)
}

// Involves reports whether the task belongs in the person's list.
func (t Task) Involves(who PersonID) bool {
	isAssignee := who != "" && t.Assignee.Person == who
	return t.MayActAsAssigner(who) || isAssignee || t.IsHelper(who)
}

// InvolvedPeople returns the sorted IDs of everyone involved in the task.
func (t Task) InvolvedPeople() []PersonID {
	out := []PersonID{t.Assigner.Person, t.Assignee.Person, t.Clerk}

	for _, p := range t.Helpers {
		out = append(out, p.Person)
	}

	slices.Sort(out)
	return slices.DeleteFunc(slices.Compact(out), func(who PersonID) bool { return who == "" })
}

// countRecentSteps returns the number of history entries that the person added during the last rateLimitWindow before
// now.
func (t Task) countRecentSteps(who PersonID, now time.Time) (n int) {
	for _, s := range t.Steps {
		if s.By == who && now.Sub(s.At) < rateLimitWindow {
			n++
		}
	}
	return n
}

// rootID returns the ID of the root of the task's tree, which may be the task itself.
func (t Task) rootID() ID {
	if t.Root != "" {
		return t.Root
	}
	return t.ID
}
