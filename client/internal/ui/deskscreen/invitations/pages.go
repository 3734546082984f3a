// Package invitations is the part of the meeting editor that invites the participants: the text of the invitation, its
// downloads, the delivery status of the e-mails, and who holds an old version. Pages is the main type.
package invitations

import (
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/meetingedit"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Services holds the feature services that the package uses.
type Services struct {
	Agenda    AgendaService
	Reports   ReportService
	RoomAdmin RoomAdmin
}

// AgendaService is implemented by agenda.Service.
type AgendaService interface{ Meetings() agenda.MeetingsView }

// ReportService is implemented by reports.Service.
type ReportService interface {
	GeneratedText(meetingID, kind string, item meeting.ItemID, done func(t protocol.ReportText, err error))
	GeneratedDocument(meetingID, kind, format string, item meeting.ItemID, done func(session.File, error))
}

// RoomAdmin is implemented by admin.RoomService.
type RoomAdmin interface {
	Invitations(meetingID string, done func(found protocol.Invitations, err error))
	SendInvitations(meetingID string, request protocol.SendInvitations, done func(found protocol.Invitations, err error))
	RecordInvitationCopy(meetingID string, taken protocol.RecordInvitationCopy, done func(found protocol.Invitations, err error))
	PhoneList(meetingID string, done func(data []byte, err error))
	CalendarEntry(meetingID string, done func(data []byte, err error))
	Contacts(done func(found map[meeting.PersonID]roster.Contact, err error))
	SetContact(person meeting.PersonID, contact roster.Contact, done func(error))
}

// Pages opens the invitation pages of one meeting and tracks the delivery of its e-mails. Use it only on the main
// goroutine.
type Pages struct {
	host     *pane.Host
	meeting  *meetingedit.Session
	services Services

	emailDeliveryStatus         protocol.Invitations
	meetingDetailsAtLastRequest string // the meeting's details at the last request
	latestRequestNumber         int    // used to ignore stale responses
	latestContactEditNumber     int    // counts editContact calls; only the latest opens a form
	requestPending              bool
	lastErr                     error
	pageOpen                    bool
	lastActionMessage           string // result of the last action
}

// New creates the pages for a meeting.
func New(m *meetingedit.Session, services Services) *Pages {
	return &Pages{host: m.Host, meeting: m, services: services}
}
