package session

import (
	"context"
	"net/http"
	"net/url"

	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func invitationsPath(meetingID string) string {
	return "/v1/meetings/" + url.PathEscape(meetingID) + "/invitations"
}

// Invitations returns who was invited to a meeting by e-mail, and who was not and why.
func (s *Server) Invitations(ctx context.Context, meetingID string) (out protocol.Invitations, err error) {
	return out, s.callJSON(ctx, http.MethodGet, invitationsPath(meetingID), nil, &out)
}

// SendInvitations sends invitation e-mails and returns the same status as Invitations.
func (s *Server) SendInvitations(ctx context.Context, meetingID string, request protocol.SendInvitations) (out protocol.Invitations, err error) {
	return out, s.callJSON(ctx, http.MethodPost, invitationsPath(meetingID), request, &out)
}

// RecordInvitationCopy reports a copy of the invitation and returns the same status as Invitations.
func (s *Server) RecordInvitationCopy(ctx context.Context, meetingID string, taken protocol.RecordInvitationCopy) (out protocol.Invitations, err error) {
	return out, s.callJSON(ctx, http.MethodPost, invitationsPath(meetingID)+"/copies", taken, &out)
}

// FetchPhoneListSpreadsheet fetches the contact details of a meeting's invitees as a spreadsheet.
func (s *Server) FetchPhoneListSpreadsheet(ctx context.Context, meetingID string) ([]byte, error) {
	return s.fetch(ctx, "/v1/meetings/"+url.PathEscape(meetingID)+"/phones", maxReportBytes)
}

// FetchCalendarFile fetches a meeting as a calendar file.
func (s *Server) FetchCalendarFile(ctx context.Context, meetingID string) ([]byte, error) {
	return s.fetch(ctx, "/v1/meetings/"+url.PathEscape(meetingID)+"/calendar", maxReportBytes)
}

// Contacts returns the contact details of the room's people.
func (s *Server) Contacts(ctx context.Context) (map[roster.PersonID]roster.Contact, error) {
	var out protocol.Contacts
	err := s.callJSON(ctx, http.MethodGet, "/v1/contacts", nil, &out)
	return out.Contacts, err
}

// SetContact stores a person's contact details.
func (s *Server) SetContact(ctx context.Context, id roster.PersonID, c roster.Contact) error {
	return s.callJSON(ctx, http.MethodPut, personPath(id)+"/contact", c, nil)
}
