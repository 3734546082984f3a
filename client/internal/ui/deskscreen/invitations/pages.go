// Package invitations is the part of the meeting editor that invites the participants: the text of the invitation, its
// downloads, the delivery status of the e-mails, and who holds an old version. Pages is the main type.
package invitations

import (
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/meetingedit"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/shared/protocol"
)

// Services holds the feature services that the package uses.
type Services struct {
	Agenda AgendaService
}

// AgendaService is implemented by agenda.Service.
type AgendaService interface{ Meetings() agenda.MeetingsView }

// Pages opens the invitation pages of one meeting and tracks the delivery of its e-mails. Use it only on the main
// goroutine.
type Pages struct {
	host     *pane.Host
	meeting  *meetingedit.Session
	services Services

	status                      pane.Remote[protocol.Invitations]
	meetingDetailsAtLastRequest string // the meeting's details at the last request
	latestContactEditNumber     int    // counts editContact calls; only the latest opens a form
	pageOpen                    bool
	lastActionMessage           string // result of the last action
}

// New creates the pages for a meeting.
func New(m *meetingedit.Session, services Services) *Pages {
	return &Pages{host: m.Host, meeting: m, services: services}
}
