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
func (c *RoomAdminService) Invitations(id string, done func(found protocol.Invitations, code string)) {
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		found, err := s.Invitations(ctx, id)
		done(found, device.ErrorCode(err))
	}, func(code string) { done(protocol.Invitations{}, code) })
}

// SendInvitations sends invitation e-mails, generating which.ID if it is empty. done is called once, on any goroutine.
func (c *RoomAdminService) SendInvitations(id string, which protocol.SendInvitations, done func(found protocol.Invitations, code string)) {
	if which.ID == "" {
		which.ID = uuid.NewString()
	}
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		found, err := s.SendInvitations(ctx, id, which)
		done(found, device.ErrorCode(err))
	}, func(code string) { done(protocol.Invitations{}, code) })
}

// PhoneList fetches the invitees' phone list as a spreadsheet. done is called once, on any goroutine.
func (c *RoomAdminService) PhoneList(id string, done func(data []byte, code string)) {
	c.fetchFile(done, func(ctx context.Context, s *session.Server) ([]byte, error) { return s.PhoneList(ctx, id) })
}

// CalendarEntry fetches the calendar file that is attached to invitations. done is called once, on any goroutine.
func (c *RoomAdminService) CalendarEntry(id string, done func(data []byte, code string)) {
	c.fetchFile(done, func(ctx context.Context, s *session.Server) ([]byte, error) { return s.CalendarEntry(ctx, id) })
}

func (c *RoomAdminService) fetchFile(done func(data []byte, code string), fetch func(context.Context, *session.Server) ([]byte, error)) {
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		data, err := fetch(ctx, s)
		done(data, device.ErrorCode(err))
	}, func(code string) { done(nil, code) })
}

// Contacts fetches the contact details of the room's people. done is called once, on any goroutine.
func (c *RoomAdminService) Contacts(done func(found map[meeting.PersonID]roster.Contact, code string)) {
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		found, err := s.Contacts(ctx)
		done(found, device.ErrorCode(err))
	}, func(code string) { done(nil, code) })
}

// SetContact stores a person's contact details.
func (c *RoomAdminService) SetContact(person meeting.PersonID, to roster.Contact, done func(code string)) {
	c.request(done, func(ctx context.Context, s *session.Server) error { return s.SetContact(ctx, person, to) })
}
