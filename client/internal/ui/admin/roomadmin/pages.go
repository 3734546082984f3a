// Package roomadmin has the pages that administer a room: its roster, PINs and lost devices, the import of people from a
// spreadsheet, and the suggestion lists. Pages is the main type.
package roomadmin

import (
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Services holds the feature services that the package uses.
type Services struct {
	Agenda    AgendaService
	RoomAdmin RoomAdmin
}

// AgendaService is implemented by agenda.Service.
type AgendaService interface{ Meetings() agenda.MeetingsView }

// RoomAdmin is implemented by admin.RoomService.
type RoomAdmin interface {
	People() admin.PeopleView
	CreatePerson(request protocol.CreatePersonRequest, done func(error)) meeting.PersonID
	SetPIN(id meeting.PersonID, oldPIN, pin string, done func(error))
	SetPINs(people []meeting.PersonID, newPIN func() string, onProgress func(admin.BulkPINChangeProgress))
	RetryPINHandouts(p admin.BulkPINChangeProgress, onProgress func(admin.BulkPINChangeProgress))
}

// Pages opens the room's pages. Changes made on them share one undo history. Use it only on the main goroutine.
type Pages struct {
	host     *pane.Host
	services Services
	history  undoHistory
	// contactsByPerson maps the ID of each person on the roster to that person's contact details. It is nil until the
	// details are loaded.
	contactsByPerson map[meeting.PersonID]roster.Contact
	contactsVersion  int // changes whenever contactsByPerson does
	// homeRooms names the home room of each guest from another room. It is loaded with the contact details.
	homeRooms map[meeting.PersonID]string
	// serverHasOneRoom is set if there are no other rooms from which to suggest people.
	serverHasOneRoom bool
}

// New creates the pages.
func New(host *pane.Host, services Services) *Pages {
	return &Pages{host: host, services: services, history: undoHistory{host: host}}
}

func (rp *Pages) roster() admin.PeopleView { return rp.services.RoomAdmin.People() }
