package admin

import (
	"context"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Invitations fetches who was invited to a meeting by e-mail, and who was not and why. It is for the meeting's
// secretaries. done is called once, on any goroutine.
func (svc *RoomService) Invitations(meetingID string, done func(found protocol.Invitations, err error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.Invitations, error) {
		return s.Invitations(ctx, meetingID)
	})
}

// SendInvitations sends invitation e-mails, generating request.ID if it is empty. done is called once, on any
// goroutine.
func (svc *RoomService) SendInvitations(meetingID string, request protocol.SendInvitations, done func(found protocol.Invitations, err error)) {
	if request.ID == "" {
		request.ID = uuid.NewString()
	}
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.Invitations, error) {
		return s.SendInvitations(ctx, meetingID, request)
	})
}

// RecordInvitationCopy reports that the user took the invitation to pass it on, and fetches the status as Invitations
// does. done is called once, on any goroutine.
func (svc *RoomService) RecordInvitationCopy(meetingID string, taken protocol.RecordInvitationCopy, done func(found protocol.Invitations, err error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.Invitations, error) {
		return s.RecordInvitationCopy(ctx, meetingID, taken)
	})
}

// PhoneList fetches the invitees' phone list as a spreadsheet. done is called once, on any goroutine.
func (svc *RoomService) PhoneList(meetingID string, done func(data []byte, err error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) ([]byte, error) {
		return s.FetchPhoneListSpreadsheet(ctx, meetingID)
	})
}

// CalendarEntry fetches the calendar file that is attached to invitations. done is called once, on any goroutine.
func (svc *RoomService) CalendarEntry(meetingID string, done func(data []byte, err error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) ([]byte, error) {
		return s.FetchCalendarFile(ctx, meetingID)
	})
}

// Contacts fetches the contact details of the room's people. done is called once, on any goroutine.
func (svc *RoomService) Contacts(done func(found map[meeting.PersonID]roster.Contact, err error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (map[meeting.PersonID]roster.Contact, error) {
		return s.Contacts(ctx)
	})
}

// SetContact stores a person's contact details.
func (svc *RoomService) SetContact(person meeting.PersonID, contact roster.Contact, done func(error)) {
	svc.runRequest(done, func(ctx context.Context, s *session.Server) error { return s.SetContact(ctx, person, contact) })
}
