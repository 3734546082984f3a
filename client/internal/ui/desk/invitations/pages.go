// Package invitations is the part of the meeting editor that invites the participants: the text of the invitation, its
// downloads, the delivery status of the e-mails, and who holds an old version. Pages is the main type.
package invitations

import (
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/desk/participants"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Services holds the feature services that the package uses.
type Services struct {
	Agenda   AgendaService
	Official OfficialService
}

// AgendaService is implemented by agenda.Service.
type AgendaService interface{ Meetings() agenda.MeetingsView }

// OfficialService is implemented by officialdocs.Service.
type OfficialService interface {
	Rows(meetingID string) []officialdocs.Row
}

// Options connects Pages to the editor around it.
type Options struct {
	Participants *participants.Pages
	// Checks returns what the secretary should check before or after sending.
	Checks func() display.Section
	// OnOpenOfficial shows an official document with its next step.
	OnOpenOfficial func(meetingID string, ref meeting.OfficialRef)
}

// Pages builds the invitation's tab of one meeting, sends the invitation, and tracks the delivery of its e-mails. Use it only on the main
// goroutine.
type Pages struct {
	host     *pane.Host
	meeting  *meetingedit.Session
	services Services

	status                      pane.Remote[protocol.Invitations]
	meetingDetailsAtLastRequest []any // the meeting's details at the last request
	issuedVersion               int   // of the official invitation at the last Update, or 0
	latestContactEditNumber     int   // counts editContact calls; only the latest opens a form
	isShown                     bool  // the tab was refreshed after the last Update
	// mailsAfterPublishing is true while the e-mails wait for the server to accept the command that publishes the meeting.
	mailsAfterPublishing bool
	options              Options
}

// New creates the pages for a meeting.
func New(m *meetingedit.Session, services Services, options Options) *Pages {
	return &Pages{host: m.Host, meeting: m, services: services, options: options}
}
