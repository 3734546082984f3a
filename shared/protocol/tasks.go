package protocol

import "phonghop/shared/domain/task"

// Endpoints for tasks and their files. See [Z7] to [Z9], and [Z15].
const (
	ExportTasks         Endpoint[None, File]         = "GET /v1/tasks{?meeting,finished,review,kind,chairs,format}"
	GetTaskStats        Endpoint[None, TaskStats]    = "GET /v1/task-stats{?meeting,review,kind,chairs}"
	ListMeetingTasks    Endpoint[None, MeetingTasks] = "GET /v1/meeting-tasks{?meeting}"
	GetGroupResults     Endpoint[None, File]         = "GET /v1/tasks/{task}/results"
	GetTaskCalendar     Endpoint[None, TaskCalendar] = "GET /v1/task-calendar"
	ReplaceTaskCalendar Endpoint[None, TaskCalendar] = "POST /v1/task-calendar"
	DeleteTaskCalendar  Endpoint[None, None]         = "DELETE /v1/task-calendar"
	GetCalendarFeed     Endpoint[None, File]         = "GET /v1/calendars/{person}/{key}"
	GetTaskFile         Endpoint[None, File]         = "GET /v1/tasks/{task}/documents/{hash}{?prefetch,signature}"
	GetTaskFileInfo     Endpoint[None, DocumentInfo] = "GET /v1/tasks/{task}/documents/{hash}/info{?render_version}"
	GetTaskRecognition  Endpoint[None, Recognition]  = "GET /v1/tasks/{task}/documents/{hash}/recognition"
	GetTaskOriginal     Endpoint[None, File]         = "GET /v1/tasks/{task}/documents/{hash}/original"
	GetTaskPageImage    Endpoint[None, File]         = "GET /v1/tasks/{task}/documents/{hash}/pages/{page}{?width,render_version}"
	GetTaskPageTile     Endpoint[None, File]         = "GET /v1/tasks/{task}/documents/{hash}/pages/{page}/tile{?width,x,y,render_version}"
	GetTaskPageText     Endpoint[None, PageText]     = "GET /v1/tasks/{task}/documents/{hash}/pages/{page}/text{?render_version}"
)

// MaxMeetingTasks is how many of the newest tasks MeetingTasks has.
const MaxMeetingTasks = 5000

type (
	// TaskStats holds statistics on the tasks that the caller may review.
	TaskStats struct {
		Stats []task.Stats `json:"stats"`
	}
	// MeetingTasks holds the tasks from the caller's meetings in which the caller is not involved, without their progress.
	MeetingTasks struct {
		Tasks []task.Task `json:"tasks"`
	}
	// TaskCalendar holds the server-relative URL of the calendar feed of the caller's due dates. Path is empty if
	// there is no feed.
	TaskCalendar struct {
		Path string `json:"path"`
	}
)
