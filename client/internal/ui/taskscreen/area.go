// Package taskscreen implements the screens for assigning, tracking and reporting on tasks.
package taskscreen

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/tasks"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// Area opens the screens of this package and holds what they depend on. Each screen embeds it.
type Area struct {
	Shell *shell.Shell
	Services

	// Links to other areas, set by package app.
	OpenOrigin func(o tasks.Origin)
}

// HomeSection returns the task card and button of the home screen.
func (a *Area) HomeSection() display.Section {
	summary := a.taskSummary()
	return display.Section{Model: summary, Draw: func() []fyne.CanvasObject { return a.tasksCard(summary) }}
}

// ConclusionSection returns the suggested and assigned tasks of an item's conclusion. revision is 0 if there is no
// conclusion yet.
func (a *Area) ConclusionSection(id string, item meeting.ItemID, revision int) display.Section {
	set := a.loadConclusionTasks(id, item, revision)
	return display.Section{Model: set, Draw: func() []fyne.CanvasObject { return a.conclusionTaskCards(set) }}
}

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Agenda AgendaService
	Admin  AdminService
	Tasks  TaskService
	Assign AssignService
	Steps  StepService
	Export ExportService
	// LoadDocument is like a display.DocumentLoader for a file attached to a task.
	LoadDocument func(id task.ID, hash string) (d display.Document, code string)
}

// AgendaService is the part of agenda.AgendaService that this package uses.
type AgendaService interface {
	Meetings() agenda.MeetingsView
}

// AdminService is the part of admin.MeetingAdminService that this package uses.
type AdminService interface {
	RetryUpload(upload string)
}

// TaskService is the part of tasks.TaskService that lists tasks and their history.
type TaskService interface {
	Tasks() tasks.Board
	Task(id task.ID) (r tasks.Row, ok bool)
	MarkTaskSeen(id task.ID)
	// TakeTaskAlerts returns the pending task notifications. Each is returned only once.
	TakeTaskAlerts() tasks.Alerts
	AssignedTasks(in tasks.Query) []tasks.Group
	TaskHistory(id task.ID) []tasks.HistoryEntry
	TaskOrigin(id task.ID) tasks.Origin
	Subtasks(id task.ID) []tasks.Row
	TaskMonthCalendar(month time.Time) tasks.MonthCalendar
}

// AssignService is the part of tasks.TaskService that creates tasks.
type AssignService interface {
	CanAssignTasks() bool
	TaskAssignOptions() tasks.AssignOptions
	// ParseTaskSentence parses the assignee, helpers and due date from a sentence. It considers only people who may
	// see the source of the task.
	ParseTaskSentence(sentence string, of task.Source) (lead meeting.PersonID, helpers []meeting.PersonID, due string)
	NewConclusionTask(id string, item meeting.ItemID) tasks.Draft
	SuggestConclusionTasks(id string, item meeting.ItemID) []tasks.Draft
	AssignTask(w tasks.Draft) (id task.ID, code string)
	SubtaskAssignOptions(whole task.ID) tasks.AssignOptions
	NewSubtask(whole task.ID) tasks.Draft
}

// StepService is the part of tasks.TaskService that changes a task and uploads the files of a step.
type StepService interface {
	AttachToStep(step string, f admin.File)
	StepAttachments(step string) tasks.Attachments
	DetachFromStep(step, upload string)
	SendStep(step string, send func(files []task.File) (code string)) (waits bool, code string)
	CancelSendStep(step string)
	AcceptTask(id task.ID) (code string)
	ReportOnTask(id task.ID, text string, files ...task.File) (code string)
	AskOnTask(id task.ID, text string) (code string)
	AnswerOnTask(id task.ID, text string) (code string)
	SetTaskDue(id task.ID, due, text string) (code string)
	ReassignTask(id task.ID, to meeting.PersonID, text string) (code string)
	DeclineTaskRequest(id task.ID, wish task.StepID, text string) (code string)
	SubmitTaskResult(id task.ID, text string, files ...task.File) (code string)
	ConfirmTask(r tasks.Row) (code string)
	ReturnTask(r tasks.Row, text string) (code string)
	WithdrawTask(id task.ID, text string) (code string)
	AmendTask(id task.ID, what string, helpers []meeting.PersonID) (code string)
	// SetTaskReminders sets the reminder schedule of a task. nil selects the room's default.
	SetTaskReminders(id task.ID, rules *task.ReminderRules) (code string)
	TakeOverTask(id task.ID) (code string)
}

// ExportService is the part of tasks.TaskService that fetches statistics, files and the calendar feed.
type ExportService interface {
	TaskReport(form string, look session.TaskFilter, done func(data []byte, code string))
	TaskStatistics(look session.TaskFilter, done func(all []task.Stats, code string))
	// TaskCalendar fetches the URL of the user's calendar feed, or "" if there is none. If renew is true, the server
	// creates a new URL.
	TaskCalendar(renew bool, done func(address, code string))
	RevokeTaskCalendar(done func(code string))
}
