// Package taskscreen implements the screens for assigning, tracking and reporting on tasks.
package taskscreen

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// Area opens the screens of this package and holds their dependencies. Each screen embeds the Area.
type Area struct {
	Shell *shell.Shell
	Services

	// These callbacks open screens that other packages implement. Package app sets the callbacks.
	OpenFile       display.FileOpener
	OpenTaskOrigin func(o tasks.Origin)
}

// ConclusionSection returns the suggested and assigned tasks of an item's conclusion. revision is 0 if there is no
// conclusion yet.
func (a *Area) ConclusionSection(meetingID string, item meeting.ItemID, revision int) display.Section {
	set := a.loadConclusionTasks(meetingID, item, revision)
	return display.Section{Model: set, Draw: func() []fyne.CanvasObject { return a.conclusionTaskCards(set) }}
}

// LacksTasks reports whether an item's conclusion gives tasks that are not assigned yet, and the user may assign them.
func (a *Area) LacksTasks(meetingID string, item meeting.ItemID) bool {
	if !a.Assign.CanAssignTasks() {
		return false
	}
	_, isLoaded := a.Tasks.MeetingTasks(meetingID)
	return isLoaded && a.Assign.HasUnassignedTasks(meetingID, item)
}

// HasOutdatedTasks reports whether an item's conclusion has changed since a task was copied from it, and the user may assign tasks.
func (a *Area) HasOutdatedTasks(meetingID string, item meeting.ItemID) bool {
	return a.Assign.CanAssignTasks() && a.Assign.HasOutdatedTasks(meetingID, item)
}

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Commands device.Submitter
	Agenda   AgendaService
	Admin    AdminService
	Tasks    TaskService
	Assign   AssignService
	Steps    TaskActionService
}

// AgendaService is the part of agenda.Service that this package uses.
type AgendaService interface {
	Meeting(meetingID string) agenda.MeetingView
	Meetings() agenda.MeetingsView
}

// AdminService is the part of desk.MeetingService that this package uses.
type AdminService interface {
	RetryUpload(uploadID string)
}

// TaskService is the part of tasks.Service that lists tasks and their history.
type TaskService interface {
	CalendarURL(feed protocol.TaskCalendar) string
	Board() tasks.Board
	MeetingTasks(meetingID string) (rows []tasks.TaskRow, isLoaded bool)
	Task(id task.ID) (r tasks.TaskRow, ok bool)
	MarkTaskSeen(id task.ID)
	// TakeTaskAlerts returns the pending task notifications. Each is returned only once.
	TakeTaskAlerts() tasks.Alerts
	RemovedTasks() []task.Task
	DismissRemovedTask(id task.ID)
	AssignedTasks(query tasks.AssignedTaskQuery) []tasks.TaskGroup
	TaskHistory(id task.ID) []tasks.HistoryEntry
	TaskOrigin(id task.ID) tasks.Origin
	Subtasks(id task.ID) []tasks.TaskRow
	TaskMonthCalendar(month time.Time) tasks.MonthCalendar
}

// AssignService is the part of tasks.Service that creates tasks.
type AssignService interface {
	CanAssignTasks() bool
	TaskAssignOptions() tasks.AssignOptions
	// ParseTaskSentence finds the assignee, the helpers and the due date in a sentence. It matches names only against
	// the people who may see source, the meeting content that the task comes from.
	ParseTaskSentence(sentence string, source task.Source) (assignee meeting.PersonID, helpers []meeting.PersonID, dueDate string)
	NewConclusionTask(meetingID string, item meeting.ItemID) tasks.TaskDraft
	SuggestConclusionTasks(meetingID string, item meeting.ItemID) []tasks.TaskDraft
	HasUnassignedTasks(meetingID string, item meeting.ItemID) bool
	HasOutdatedTasks(meetingID string, item meeting.ItemID) bool
	RevisionOf(t task.Task) tasks.TaskDraft
	AssignTask(draft tasks.TaskDraft) (id task.ID, err error)
	SubtaskAssignOptions(parent task.ID) tasks.AssignOptions
	NewSubtask(parent task.ID) tasks.TaskDraft
}

// TaskActionService is the part of tasks.Service that performs actions on a task, such as a progress report, and
// uploads their attachments.
type TaskActionService interface {
	CalendarURL(feed protocol.TaskCalendar) string
	AttachToStep(stepKey string, f desk.File)
	StepAttachments(stepKey string) tasks.Attachments
	DetachFromStep(stepKey, uploadID string)
	SendStep(stepKey string, send func(files []task.File) error) (queued bool, err error)
	CancelSendStep(stepKey string)
	SetTaskDeadline(id task.ID, dueDate, text string) error
	SubmitTaskResult(id task.ID, text string, files ...task.File) error
	ConfirmTaskComplete(r tasks.TaskRow) error
}
