package editor

import (
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/documents"
	"phonghop/client/internal/ui/deskscreen/invitations"
	"phonghop/client/internal/ui/deskscreen/participants"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// Services holds the feature services that the package uses.
type Services struct {
	Agenda       Agenda
	Chair        Chair
	MeetingAdmin MeetingAdmin
	RoomAdmin    RoomAdmin
	Tasks        Tasks

	Documents    documents.Services
	Participants participants.Services
	Invitations  invitations.Services
}

// Agenda is implemented by agenda.AgendaService.
type Agenda interface{ Meetings() agenda.MeetingsView }

// Chair is implemented by chair.ChairService.
type Chair interface{ Publish(meeting string) string }

// MeetingAdmin is implemented by admin.MeetingAdminService.
type MeetingAdmin interface {
	MeetingEditor(meeting string) admin.EditorView
	AddItem(meeting string, f admin.ItemForm, before meeting.ItemID) (meeting.ItemID, string)
	SetItem(meeting string, item meeting.ItemID, f admin.ItemForm) string
	MoveItem(meeting string, item, parent, before meeting.ItemID) string
	RestoreItem(meeting string, item, parent, before meeting.ItemID) string
	RemoveItem(meeting string, item meeting.ItemID) string
	SetAudience(meeting string, item meeting.ItemID, restricted bool, audience []meeting.PersonID, wider bool) string
	// AddTaskReviewItem puts the open tasks on the agenda, or updates their list if it is already there.
	AddTaskReviewItem(meeting string, done func(item meeting.ItemID, code string))
}

// RoomAdmin is implemented by admin.RoomAdminService.
type RoomAdmin interface{ People() admin.PeopleView }

// Tasks is implemented by tasks.TaskService.
type Tasks interface {
	TaskStatistics(filter session.TaskFilter, done func(all []task.Stats, code string))
}
