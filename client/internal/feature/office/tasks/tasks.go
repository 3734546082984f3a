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
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/secretariat/entry"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// TaskRow is a task with flags computed for the current user.
type TaskRow struct {
	task.Task
	// Overdue means that the deadline has passed. DaysFromDeadline is the number of working days until or since the
	// deadline.
	Overdue          bool
	DaysFromDeadline int
	// NeedsAction means that the task is waiting for the user's response.
	NeedsAction bool
	// IsAssignee is true if the task is assigned to the user. IsApprover is true if the user acts as the task's
	// assigner. CanAssignSubtasks is true if the user may assign subtasks.
	IsAssignee, IsApprover, CanAssignSubtasks bool
	// CanTakeOver is true if the assigner was removed from the room's roster and the user, a secretary, may become the
	// assigner.
	CanTakeOver bool
	// HasUnsentCommand is true if the user issued a command for this task and the server has not confirmed the command
	// yet.
	HasUnsentCommand bool
	// HasUnseenChange means that someone else changed the task since the user last viewed it on this device.
	HasUnseenChange bool
	// NeedsRevision is true if the task disagrees with its sentence. It is false while its meeting is not loaded.
	NeedsRevision bool
	// CanEnterResult is true if the user may enter the assignee's result, even in a row that IsReadOnly.
	CanEnterResult bool
	// IsReadOnly is true for a row of MeetingTasks.
	IsReadOnly bool
	// IsRepeating is true if the task belongs to a series that has not been stopped.
	IsRepeating bool
	// Progress is that of the task's group, as far as the user sees it. IsGroup is true if the row stands for the whole group; see
	// JoinGroups.
	Progress task.Progress
	IsGroup  bool
}

// Board lists the user's own tasks and those they assigned. Tasks that need the user's action come first, then open
// tasks by deadline, then finished ones, newest first.
type Board struct {
	Loaded                         bool // whether the tasks have been loaded
	AssignedToUser, AssignedByUser []TaskRow
}

// Service provides the task views and commands.
type Service struct {
	device                   device.Host
	seenTasks                seenTaskTracker
	uploads                  Uploader
	mu                       sync.Mutex
	attachmentsByStepKey     map[string]*stepAttachments // by step key; see AttachToStep
	boardCache               cachedBoard
	meetingTasks             map[string]*meetingTasks // by the argument of MeetingTasks
	boardKeyAtLastAlertCheck boardCacheKey            // state for which alerts were last computed
}

// New creates the service and registers its hooks with d. uploader uploads the attachments.
func New(d device.Host, uploader Uploader) *Service {
	svc := &Service{
		device:               d,
		seenTasks:            seenTaskTracker{runAsync: d.Go},
		uploads:              uploader,
		attachmentsByStepKey: map[string]*stepAttachments{},
		meetingTasks:         map[string]*meetingTasks{},
	}

	d.AddHooks(device.FeatureHooks{OnLoginStart: func(*device.Login) {
		svc.mu.Lock()
		defer svc.mu.Unlock()
		clear(svc.meetingTasks)
	}})

	d.AddHooks(device.FeatureHooks{
		OnLoginStart: svc.onLoginStart,
		Reconcile:    func(login *device.Login, _ session.View) { login.Session.SubscribeTasks() },
	})

	return svc
}

// Board returns the user's task board.
func (svc *Service) Board() Board {
	now := svc.currentBoardCacheKey()
	svc.mu.Lock()
	last := svc.boardCache
	svc.mu.Unlock()

	if last.key.equal(now) {
		return last.board
	}

	b := buildBoard(svc.newTaskRowContext())
	svc.mu.Lock()
	svc.boardCache = cachedBoard{now, b}
	svc.mu.Unlock()

	return b
}

// cachedBoard stores the most recently computed Board for reuse, because screens request the board often.
type cachedBoard struct {
	key   boardCacheKey
	board Board
}

// boardCacheKey holds all inputs of a Board.
type boardCacheKey struct {
	login                *device.Login
	tasks                task.List
	minute               time.Time
	unsentCount          int
	readStateChangeCount int
	conclusionCount      int // revisions and issued conclusions, in all loaded meetings
	loaded               bool
}

func (svc *Service) currentBoardCacheKey() boardCacheKey {
	v := svc.device.SessionView()
	b := boardCacheKey{
		login:                svc.device.CurrentLogin(),
		tasks:                v.Tasks,
		minute:               v.Now(svc.device.Now()).Truncate(time.Minute),
		readStateChangeCount: svc.seenTasks.changeCount(),
		loaded:               v.TasksLoaded,
	}

	for _, p := range v.Outbox {
		if _, ok := p.Command.(task.Command); ok && !p.Acknowledged {
			b.unsentCount++
		}
	}

	for _, m := range v.Meetings {
		for item, content := range m.Contents {
			_, number := content.Conclusion()
			b.conclusionCount += number
			if number > 0 && m.IsConclusionIssued(item) {
				b.conclusionCount++
			}
		}
	}

	return b
}

func (b boardCacheKey) equal(o boardCacheKey) bool {
	return b.login == o.login &&
		b.minute.Equal(o.minute) &&
		b.unsentCount == o.unsentCount &&
		b.readStateChangeCount == o.readStateChangeCount &&
		b.conclusionCount == o.conclusionCount &&
		b.loaded == o.loaded &&
		b.tasks.SharesStorageWith(o.tasks)
}

// Task returns one task, or false if the user cannot see it.
func (svc *Service) Task(id task.ID) (TaskRow, bool) {
	s := svc.newTaskRowContext()
	x, exists := s.view.Tasks.Task(id)
	if exists {
		return s.buildRow(x), true
	}

	x, exists = svc.findMeetingTask(id)
	if exists {
		return s.buildReadOnlyRow(x), true
	}

	return TaskRow{}, false
}

// taskRowContext holds what is needed to compute task rows for the user.
type taskRowContext struct {
	view             session.View
	today            time.Time
	workdays         workday.Index
	hasUnsentCommand map[task.ID]bool
	subtasks         map[task.ID][]task.ID // by parent task
	isSeen           func(task.Task) bool
	progress         map[string]task.Progress // by task.Task.GroupKey
	series           map[task.ID]task.Task    // see task.LatestOfSeries
}

func (svc *Service) newTaskRowContext() taskRowContext {
	v := svc.device.SessionView()
	now := v.Now(svc.device.Now())
	s := taskRowContext{
		view:             v,
		today:            now,
		workdays:         v.Roster.DaysOff.Index(now.AddDate(-1, 0, 0), now.AddDate(2, 0, 0)),
		hasUnsentCommand: map[task.ID]bool{},
		subtasks:         map[task.ID][]task.ID{},
		isSeen:           svc.seenTasks.newSeenPredicate(svc.device.CurrentLogin(), v, now),
	}

	all := v.Tasks.All()
	s.progress = task.ProgressByGroup(all)
	s.series = task.LatestOfSeries(all)
	for _, x := range all {
		if x.Parent != "" {
			s.subtasks[x.Parent] = append(s.subtasks[x.Parent], x.ID)
		}
	}

	for _, p := range v.Outbox {
		if c, ok := p.Command.(task.Command); ok && !p.Acknowledged {
			s.hasUnsentCommand[c.TaskID()] = true
		}
	}

	return s
}

func (s taskRowContext) buildRow(t task.Task) TaskRow {
	me := s.view.Me.ID
	r := TaskRow{
		Task:             t.AsOf(s.view.Roster, org.DateOf(s.today)),
		IsAssignee:       t.Assignee.Person == me,
		IsApprover:       t.MayActAsAssigner(me),
		HasUnsentCommand: s.hasUnsentCommand[t.ID],
		HasUnseenChange:  !s.isSeen(t),
		IsRepeating:      s.series[t.Repeat.Series].ID != "",
		Progress:         s.progress[t.GroupKey()],
	}

	r.NeedsRevision = isOutdated(s.view, t)
	if t.IsFinished() {
		r.NeedsAction = r.IsApprover && !t.Question.IsZero() // an objection to an entered result
		return r
	}

	r.CanEnterResult = t.AcceptsEnteredResult() && !r.IsAssignee && (r.IsApprover || s.isSecretaryOfAssigner(t))
	r.CanAssignSubtasks = canAssignSubtasks(t, me)
	r.CanTakeOver = canTakeOver(t, s.view.Me)
	asked := !t.Question.IsZero() || !t.Extension.IsZero() || !t.Reassignment.IsZero()
	awaitsApprover := t.State == task.Submitted || asked || r.NeedsRevision || !t.Assignee.RemovedAt.IsZero()
	mustDecide := r.IsApprover && awaitsApprover
	r.NeedsAction = mustDecide || r.CanTakeOver

	if left, due := task.WorkdaysLeft(t, s.workdays, s.today); due {
		r.DaysFromDeadline = max(left, -left)
		r.Overdue = left < 0 && t.State != task.Submitted
	}

	return r
}

// isSecretaryOfAssigner reports whether the user is a secretary of the meeting that a top-level task comes from. If that meeting is
// loaded, the assigner must be one of its chairs.
func (s taskRowContext) isSecretaryOfAssigner(t task.Task) bool {
	m := s.view.Meetings[t.Source.Meeting]
	if t.Parent != "" || t.Source.Meeting == "" || (m.Exists() && !m.People[t.Assigner.Person].HasRole(meeting.Chair)) {
		return false
	}
	return slices.ContainsFunc(s.view.List.Meetings, func(listed protocol.MeetingSummary) bool {
		return listed.ID == t.Source.Meeting && slices.Contains(listed.Roles, string(meeting.Secretary))
	})
}

func buildBoard(s taskRowContext) Board {
	b := Board{Loaded: s.view.TasksLoaded}
	for _, x := range s.view.Tasks.All() {
		r := s.buildRow(x)
		if r.IsApprover && !r.IsAssignee {
			b.AssignedByUser = append(b.AssignedByUser, r)
		} else {
			b.AssignedToUser = append(b.AssignedToUser, r)
		}
	}

	slices.SortStableFunc(b.AssignedToUser, compareUrgency)
	slices.SortStableFunc(b.AssignedByUser, compareUrgency)
	return b
}

// compareUrgency orders tasks with the most urgent first.
func compareUrgency(a, b TaskRow) int {
	if a.IsFinished() != b.IsFinished() {
		return sortFirstIf(b.IsFinished())
	}

	switch {
	case a.IsFinished():
		return b.Since.Compare(a.Since)
	case a.NeedsAction != b.NeedsAction:
		return sortFirstIf(a.NeedsAction)
	case a.Due != b.Due:
		if a.Due == "" || b.Due == "" {
			return sortFirstIf(b.Due == "")
		}
		return sortFirstIf(a.Due < b.Due)
	}

	return a.AssignedAt.Compare(b.AssignedAt)
}

func sortFirstIf(condition bool) int {
	if condition {
		return -1
	}
	return 1
}

// TaskDraft is a task to be assigned. An empty Assigner means the user.
type TaskDraft struct {
	Description string
	DueDate     string // formatted as 2006-01-02, or "" for none
	Assignee    meeting.PersonID
	// Assignees, unless it is empty, is used instead of Assignee for a new task. Several form a group, which has no Helpers.
	Assignees []task.Party
	Every     task.Interval
	Helpers   []meeting.PersonID
	Assigner  meeting.PersonID
	Source    task.Source
	Parent    task.ID // set for a subtask
	// Excerpt and IsForInformation are as in task.Task.
	Excerpt          *task.Excerpt
	IsForInformation bool
	// Revises is the task that came from an earlier wording of this sentence, or "". AssignTask then updates that task.
	Revises task.ID
	// Replaces names the description that the revised task had when the draft was made.
	Replaces text.Base
}

// presidingChair returns the current or last presiding chair, or else the most senior chair.
func presidingChair(m meeting.State) meeting.PersonID {
	if m.Presiding != "" {
		return m.Presiding
	}

	for _, id := range m.PeopleByPrecedence() {
		if m.People[id].HasRole(meeting.Chair) {
			return id
		}
	}

	return ""
}

// AssignTask assigns a new task, or updates the one that the draft revises. It returns the ID of the task, or of one in its group.
func (svc *Service) AssignTask(draft TaskDraft) (id task.ID, err error) {
	if draft.Revises != "" {
		return draft.Revises, svc.reviseTask(draft)
	}

	c := task.Assign{
		Description: draft.Description,
		Due:         draft.DueDate,
		Assigner:    task.Party{Person: draft.Assigner},
		Source:      draft.Source,
		Parent:      draft.Parent,
		Helpers:     Parties(draft.Helpers),
		IssuedAt:    svc.now(),
		Every:       draft.Every,

		Excerpt:          draft.Excerpt,
		IsForInformation: draft.IsForInformation,
	}

	assignees := DistinctParties(draft.Assignees)
	if len(assignees) == 0 {
		assignees = []task.Party{{Person: draft.Assignee}}
	} else if len(assignees) > 1 {
		c.Group = task.ID(uuid.NewString())
		c.Helpers = nil
	}

	for _, c.Assignee = range assignees {
		c.Task = task.ID(uuid.NewString())
		if err := svc.device.SubmitTask(c); err != nil {
			return "", err
		}
	}
	return c.Task, nil
}

// now returns the estimated server time.
func (svc *Service) now() time.Time {
	return svc.device.SessionView().Now(svc.device.Now()).UTC().Truncate(time.Millisecond)
}

// today returns the current date in Vietnam.
func (svc *Service) today() string {
	return svc.now().In(workday.VietnamTimeZone).Format(time.DateOnly)
}

// NewMessage returns a message with a new step ID. The files must already be uploaded.
func NewMessage(text string, files ...task.File) task.Message {
	return task.Message{Step: NewStepID(), Text: text, Files: files}
}

// NewStepID returns a random ID for a step of a task.
func NewStepID() task.StepID { return task.StepID(uuid.NewString()) }

// Parties returns the people as parties of a task command. The server fills in their names.
func Parties(people []meeting.PersonID) (out []task.Party) {
	for _, who := range people {
		out = append(out, task.Party{Person: who})
	}
	return out
}

// SetTaskDeadline sets a task's deadline. If the user is the assignee, the call only asks the assigner to change the
// deadline, and text gives the reason.
func (svc *Service) SetTaskDeadline(id task.ID, dueDate, text string) error {
	return svc.device.SubmitTask(task.SetDue{
		Ref:      task.Ref{Task: id},
		Step:     NewStepID(),
		Due:      dueDate,
		Text:     text,
		IssuedAt: svc.now(),
	})
}

// SubmitTaskResult reports the task as done.
func (svc *Service) SubmitTaskResult(id task.ID, text string, files ...task.File) error {
	x, _ := svc.device.SessionView().Tasks.Task(id)
	return svc.device.SubmitTask(task.Submit{Ref: task.Ref{Task: id}, Message: NewMessage(text, files...), Last: x.Result.ID})
}

// EnterTaskResult enters, for the assignee, that the task in r is done.
func (svc *Service) EnterTaskResult(r TaskRow, text string, source entry.Source) error {
	c := task.EnterResult{Ref: task.Ref{Task: r.ID}, Message: NewMessage(text), Entry: source, Last: r.Result.ID}
	if source.Scan.Hash != "" {
		c.Files = []task.File{{Hash: source.Scan.Hash, Name: source.Scan.Name}}
	}

	err := svc.device.SubmitTask(c)
	if err == nil && r.IsReadOnly {
		svc.showEnteredResult(c)
	}
	return err
}

// ConfirmTaskComplete marks the task as complete, approving the result shown in r, if any.
func (svc *Service) ConfirmTaskComplete(r TaskRow) error {
	c := task.Confirm{Ref: task.Ref{Task: r.ID}}
	if r.State == task.Submitted {
		c.Result = r.Result.ID
	}
	return svc.device.SubmitTask(c)
}
