// Package tasks is the client side of task management: assigning tasks, tracking deadlines, reporting progress,
// approving results, and reminders.
package tasks

import (
	"slices"
	"sync"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

// Row is a task with flags computed for the current user.
type Row struct {
	task.Task
	// Late means that the deadline has passed. Days is the number of working days until or since the deadline.
	Late bool
	Days int
	// NeedsAction means that the task is waiting for the user's response.
	NeedsAction bool
	// IsAssignee means that the user leads the task. IsApprover means that they act as its assigner. CanDivide means
	// that they may assign subtasks.
	IsAssignee, IsApprover, CanDivide bool
	// CanTakeOver means that the assigner has left the room and the user, as a secretary, may replace them.
	CanTakeOver bool
	// Subtasks lists the subtasks that the user can see.
	Subtasks []task.ID
	// Unsent means that a command for this task is still pending.
	Unsent bool
	// New means that someone else changed the task since the user last viewed it on this device.
	New bool
}

// Board lists the user's own tasks and those they assigned. Tasks that need the user's action come first, then open
// tasks by deadline, then finished ones, newest first.
type Board struct {
	Loaded         bool // whether the tasks have been loaded
	Mine, Assigned []Row
	// Waiting and Late count open tasks in both lists. New counts the rows marked New.
	Waiting, Late, New int
}

// TaskService provides the task views and commands.
type TaskService struct {
	device       device.Host
	readState    readState
	uploads      Uploader
	mu           sync.Mutex
	attachments  map[string]*stepAttachments // by step key; see AttachToStep
	cached       cachedBoard
	lastAlertKey boardKey // state for which alerts were last computed
}

// New creates the service and registers its hooks with d. u uploads the attachments.
func New(d device.Host, u Uploader) *TaskService {
	a := &TaskService{device: d, readState: readState{run: d.Go}, uploads: u, attachments: map[string]*stepAttachments{}}
	d.AddHooks(device.Hooks{OnEnter: a.onEnter, Reconcile: func(in *device.Login, _ session.View) { in.Session.SubscribeTasks() }})
	return a
}

// Tasks returns the user's task board.
func (a *TaskService) Tasks() Board {
	now := a.boardKey()
	a.mu.Lock()
	last := a.cached
	a.mu.Unlock()
	if last.key.equal(now) {
		return last.board
	}
	b := boardOf(a.viewContext())
	a.mu.Lock()
	a.cached = cachedBoard{now, b}
	a.mu.Unlock()
	return b
}

// cachedBoard memoises the board, because screens request it often.
type cachedBoard struct {
	key   boardKey
	board Board
}

// boardKey holds all inputs of a Board.
type boardKey struct {
	login       *device.Login
	tasks       task.List
	minute      time.Time
	unsent      int
	readChanges int
	loaded      bool
}

func (a *TaskService) boardKey() boardKey {
	v := a.device.SessionView()
	b := boardKey{login: a.device.CurrentLogin(), tasks: v.Tasks, minute: v.Now(a.device.Now()).Truncate(time.Minute), readChanges: a.readState.changeCount(), loaded: v.TasksLoaded}
	for _, p := range v.Outbox {
		if _, ok := p.Command.(task.Command); ok && !p.Acknowledged {
			b.unsent++
		}
	}
	return b
}

func (b boardKey) equal(o boardKey) bool {
	return b.login == o.login && b.minute.Equal(o.minute) && b.unsent == o.unsent && b.readChanges == o.readChanges && b.loaded == o.loaded && b.tasks.Same(o.tasks)
}

// Task returns one task, or false if the user cannot see it.
func (a *TaskService) Task(id task.ID) (Row, bool) {
	s := a.viewContext()
	x, exists := s.view.Tasks.Task(id)
	if !exists {
		return Row{}, false
	}
	return s.row(x), true
}

// viewContext holds what is needed to compute task rows for the user.
type viewContext struct {
	view     session.View
	today    time.Time
	workdays workday.Index
	unsent   map[task.ID]bool
	subtasks map[task.ID][]task.ID // by parent task
	seen     func(task.Task) bool
}

func (a *TaskService) viewContext() viewContext {
	v := a.device.SessionView()
	now := v.Now(a.device.Now())
	s := viewContext{view: v, today: now, workdays: v.Roster.DaysOff.Index(now.AddDate(-1, 0, 0), now.AddDate(2, 0, 0)), unsent: map[task.ID]bool{},
		subtasks: map[task.ID][]task.ID{}, seen: a.readState.seenFunc(a.device.CurrentLogin(), v, now)}
	for _, x := range v.Tasks.All() {
		if x.Parent != "" {
			s.subtasks[x.Parent] = append(s.subtasks[x.Parent], x.ID)
		}
	}
	for _, p := range v.Outbox {
		if c, ok := p.Command.(task.Command); ok && !p.Acknowledged {
			s.unsent[c.TaskID()] = true
		}
	}
	return s
}

func (s viewContext) row(x task.Task) Row {
	me := s.view.Me.ID
	r := Row{Task: x, IsAssignee: x.Assignee.Person == me, IsApprover: x.MayActAsAssigner(me), Unsent: s.unsent[x.ID], Subtasks: s.subtasks[x.ID], New: !s.seen(x)}
	if x.IsFinished() {
		return r
	}
	r.CanDivide, r.CanTakeOver = canDivide(x, me), canTakeOver(x, s.view.Me)
	asked := !x.Question.IsZero() || !x.Extension.IsZero() || !x.Reassignment.IsZero()
	r.NeedsAction = r.IsApprover && (x.State == task.Submitted || asked || !x.Assignee.RemovedAt.IsZero()) || r.IsAssignee && x.State == task.Open || r.CanTakeOver
	if left, due := task.WorkdaysLeft(x, s.workdays, s.today); due {
		r.Days, r.Late = max(left, -left), left < 0 && x.State != task.Submitted
	}
	return r
}

func boardOf(s viewContext) Board {
	b := Board{Loaded: s.view.TasksLoaded}
	for _, x := range s.view.Tasks.All() {
		r := s.row(x)
		if r.IsApprover && !r.IsAssignee {
			b.Assigned = append(b.Assigned, r)
		} else {
			b.Mine = append(b.Mine, r)
		}
		if r.NeedsAction {
			b.Waiting++
		}
		if r.Late {
			b.Late++
		}
		if r.New {
			b.New++
		}
	}
	slices.SortStableFunc(b.Mine, compareUrgency)
	slices.SortStableFunc(b.Assigned, compareUrgency)
	return b
}

// compareUrgency orders tasks with the most urgent first.
func compareUrgency(a, b Row) int {
	if a.IsFinished() != b.IsFinished() {
		return firstIf(b.IsFinished())
	}
	switch {
	case a.IsFinished():
		return b.Since.Compare(a.Since)
	case a.NeedsAction != b.NeedsAction:
		return firstIf(a.NeedsAction)
	case a.Due != b.Due:
		if a.Due == "" || b.Due == "" {
			return firstIf(b.Due == "")
		}
		return firstIf(a.Due < b.Due)
	}
	return a.AssignedAt.Compare(b.AssignedAt)
}

func firstIf(yes bool) int {
	if yes {
		return -1
	}
	return 1
}

// Draft is a task to be assigned. An empty Assigner means the user.
type Draft struct {
	Description string
	Due         string // formatted as 2006-01-02, or "" for none
	Assignee    meeting.PersonID
	Helpers     []meeting.PersonID
	Assigner    meeting.PersonID
	Source      task.Source
	Parent      task.ID // set for a subtask
}

// SuggestConclusionTasks extracts task drafts from the text of an item's conclusion, skipping those already assigned.
// The assigner is the presiding chair.
func (a *TaskService) SuggestConclusionTasks(id string, item meeting.ItemID) []Draft {
	v := a.device.SessionView()
	m := v.Meetings[id]
	conclusion, number := m.Contents[item].Conclusion()
	giver := presidingChair(m)
	if giver == v.Me.ID {
		giver = ""
	}
	var out []Draft
	for _, p := range task.Propose(conclusion.Text, suggestablePeople(v, task.Source{Meeting: id, Item: item}), a.today()) {
		given := slices.ContainsFunc(v.Tasks.All(), func(x task.Task) bool {
			return x.Source.Meeting == id && x.Source.Item == item && x.Description == p.Description
		})
		if !given {
			out = append(out, Draft{Description: p.Description, Due: p.Due, Assignee: p.Assignee, Helpers: p.Helpers, Assigner: giver, Source: task.Source{Meeting: id, Item: item, Conclusion: number}})
		}
	}
	return out
}

// presidingChair returns the current or last presiding chair, or else the most senior chair.
func presidingChair(m meeting.State) meeting.PersonID {
	if m.Presiding != "" {
		return m.Presiding
	}
	for _, id := range m.Precedence() {
		if m.People[id].Has(meeting.Chair) {
			return id
		}
	}
	return ""
}

// AssignTask assigns a new task. It returns the task's ID and an error code, or "" on success.
func (a *TaskService) AssignTask(w Draft) (id task.ID, code string) {
	id = task.ID(uuid.NewString())
	c := task.Assign{
		Ref: task.Ref{Task: id}, Description: w.Description, Due: w.Due, Assignee: task.Party{Person: w.Assignee}, Assigner: task.Party{Person: w.Assigner},
		Source: w.Source, Parent: w.Parent, IssuedAt: a.now(),
	}
	for _, who := range w.Helpers {
		c.Helpers = append(c.Helpers, task.Party{Person: who})
	}
	return id, a.device.SubmitTask(c)
}

// now returns the estimated server time.
func (a *TaskService) now() time.Time {
	return a.device.SessionView().Now(a.device.Now()).UTC().Truncate(time.Millisecond)
}

// today returns the current date in Vietnam.
func (a *TaskService) today() string { return a.now().In(workday.Zone).Format(time.DateOnly) }

func newStepMessage(text string, files []task.File) task.Message {
	return task.Message{Step: newStepID(), Text: text, Files: files}
}

func newStepID() task.StepID { return task.StepID(uuid.NewString()) }

// AcceptTask confirms that the assignee will do the task.
func (a *TaskService) AcceptTask(id task.ID) (code string) {
	return a.device.SubmitTask(task.Accept{Ref: task.Ref{Task: id}})
}

// ReportOnTask adds a progress report. The files must already be uploaded.
func (a *TaskService) ReportOnTask(id task.ID, text string, files ...task.File) (code string) {
	return a.device.SubmitTask(task.Report{Ref: task.Ref{Task: id}, Message: newStepMessage(text, files)})
}

// AskOnTask sends a question to the assigner.
func (a *TaskService) AskOnTask(id task.ID, text string) (code string) {
	return a.device.SubmitTask(task.Ask{Ref: task.Ref{Task: id}, Message: newStepMessage(text, nil)})
}

// AnswerOnTask answers a question or adds a comment.
func (a *TaskService) AnswerOnTask(id task.ID, text string) (code string) {
	return a.device.SubmitTask(task.Answer{Ref: task.Ref{Task: id}, Message: newStepMessage(text, nil)})
}

// SetTaskDue sets the deadline. If the user is the assignee, it requests the change and text gives the reason.
func (a *TaskService) SetTaskDue(id task.ID, due, text string) (code string) {
	return a.device.SubmitTask(task.SetDue{Ref: task.Ref{Task: id}, Step: newStepID(), Due: due, Text: text, IssuedAt: a.now()})
}

// ReassignTask changes the assignee, or requests the change with a reason.
func (a *TaskService) ReassignTask(id task.ID, to meeting.PersonID, text string) (code string) {
	return a.device.SubmitTask(task.Reassign{Ref: task.Ref{Task: id}, Step: newStepID(), To: task.Party{Person: to}, Text: text})
}

// DeclineTaskRequest declines an extension or reassignment request.
func (a *TaskService) DeclineTaskRequest(id task.ID, wish task.StepID, text string) (code string) {
	return a.device.SubmitTask(task.Decline{Ref: task.Ref{Task: id}, Request: wish, Text: text})
}

// SubmitTaskResult reports the task as done.
func (a *TaskService) SubmitTaskResult(id task.ID, text string, files ...task.File) (code string) {
	x, _ := a.device.SessionView().Tasks.Task(id)
	return a.device.SubmitTask(task.Submit{Ref: task.Ref{Task: id}, Message: newStepMessage(text, files), Last: x.Result.ID})
}

// ConfirmTask marks the task as complete, approving the result shown in r, if any.
func (a *TaskService) ConfirmTask(r Row) (code string) {
	c := task.Confirm{Ref: task.Ref{Task: r.ID}}
	if r.State == task.Submitted {
		c.Result = r.Result.ID
	}
	return a.device.SubmitTask(c)
}

// ReturnTask rejects the submitted result, with text explaining what is missing.
func (a *TaskService) ReturnTask(r Row, text string) (code string) {
	return a.device.SubmitTask(task.Return{Ref: task.Ref{Task: r.ID}, Result: r.Result.ID, Text: text})
}

// WithdrawTask cancels the task with a reason.
func (a *TaskService) WithdrawTask(id task.ID, text string) (code string) {
	return a.device.SubmitTask(task.Withdraw{Ref: task.Ref{Task: id}, Text: text})
}

// AmendTask changes the task's description and helpers.
func (a *TaskService) AmendTask(id task.ID, what string, helpers []meeting.PersonID) (code string) {
	c := task.Amend{Ref: task.Ref{Task: id}, Description: what}
	for _, who := range helpers {
		c.Helpers = append(c.Helpers, task.Party{Person: who})
	}
	return a.device.SubmitTask(c)
}

// SetTaskReminders sets the task's reminder rules. nil means the room's default.
func (a *TaskService) SetTaskReminders(id task.ID, rules *task.ReminderRules) (code string) {
	return a.device.SubmitTask(task.SetReminders{Ref: task.Ref{Task: id}, Rules: rules})
}
