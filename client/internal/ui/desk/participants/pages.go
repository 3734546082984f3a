// Package participants is the part of the meeting editor that manages who takes part: their roles, their stand-ins,
// their replies to the invitation, and the room's saved groups. Pages is the main type.
package participants

import (
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Services holds the feature services that the package uses.
type Services struct {
	Agenda       AgendaService
	MeetingAdmin MeetingAdmin
	RoomAdmin    RoomAdmin
}

// AgendaService is implemented by agenda.Service.
type AgendaService interface {
	Meetings() agenda.MeetingsView
	AnswerInvitation(meetingID string, reply meeting.GiveRSVP) error
}

// MeetingAdmin is implemented by desk.MeetingService.
type MeetingAdmin interface {
	AddStandIn(meetingID string, principal meeting.PersonID, account roster.Person) error
}

// RoomAdmin is implemented by admin.RoomService.
type RoomAdmin interface {
	People() admin.PeopleView
	Org() admin.OrgView
	Groups() []admin.Group
	SaveGroup(name string, participants []meeting.Participant, done func(error))
	CreatePerson(request protocol.CreatePersonRequest, done func(error)) meeting.PersonID
}

// Pages opens the participant pages of one meeting. Use it only on the main goroutine.
type Pages struct {
	// OnImportPeople opens the page that adds pasted people to the room's roster. It may be nil.
	OnImportPeople func()

	host     *pane.Host
	meeting  *meetingedit.Session
	services Services
	tab      *listTab
}

// New creates the pages for a meeting.
func New(m *meetingedit.Session, services Services) *Pages {
	return &Pages{host: m.Host, meeting: m, services: services}
}
