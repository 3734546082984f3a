// Package invitations is the part of the meeting editor that invites the participants: the text of the invitation, its
// downloads, the delivery status of the e-mails, and who holds an old version. Pages is the main type.
package invitations

import (
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/desk/participants"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/protocol"
)

// Pages builds the invitation's tab of one meeting, sends the invitation, and tracks the delivery of its e-mails. Use it only on the main
// goroutine.
type Pages struct {
	env          shell.Env
	host         *pane.Host
	meeting      *meetingedit.Session
	participants *participants.Pages
	checks       func() display.Section

	status                      pane.Remote[protocol.Invitations]
	meetingDetailsAtLastRequest *meetingDetails // nil if the status must be fetched again
	issuedVersion               int             // of the official invitation at the last Update, or 0
	latestContactEditNumber     int             // counts editContact calls; only the latest opens a form
	isShown                     bool            // the tab was refreshed after the last Update
	// mailsAfterPublishing is true while the e-mails wait for the server to accept the command that publishes the meeting.
	mailsAfterPublishing bool
}

// New creates the pages for a meeting. checks returns what the secretary should check before or after sending.
func New(m *meetingedit.Session, people *participants.Pages, checks func() display.Section) *Pages {
	return &Pages{env: m.Env, host: m.Host, meeting: m, participants: people, checks: checks}
}
