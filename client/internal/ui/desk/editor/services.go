package editor

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/desk/documents"
	"phonghop/client/internal/ui/desk/invitations"
	"phonghop/client/internal/ui/desk/participants"
	"phonghop/shared/domain/meeting"
)

// Services holds the feature services that the package uses.
type Services struct {
	Agenda       AgendaService
	Commands     device.Submitter
	MeetingAdmin MeetingAdmin
	RoomAdmin    RoomAdmin
	// Offers proposes further items for the agenda. It may be nil.
	Offers AgendaOffers

	Documents    documents.Services
	Participants participants.Services
	Invitations  invitations.Services
}

// AgendaService is implemented by agenda.Service.
type AgendaService interface{ Meetings() agenda.MeetingsView }

// MeetingAdmin is implemented by desk.MeetingService.
type MeetingAdmin interface {
	MeetingEditorView(meetingID string) desk.MeetingEditorView
	AddItem(meetingID string, f desk.ItemForm, before meeting.ItemID) (meeting.ItemID, error)
	// AddTaskReviewItem puts the open tasks on the agenda, or updates their list if it is already there.
	AddTaskReviewItem(meetingID string, done func(item meeting.ItemID, err error))
}

// RoomAdmin is implemented by admin.RoomService.
type RoomAdmin interface {
	People() admin.PeopleView
}
