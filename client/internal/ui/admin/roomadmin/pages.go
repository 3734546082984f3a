// Package roomadmin has the pages that administer a room: its roster, PINs and lost devices, the import of people from a
// spreadsheet, and the suggestion lists. Pages is the main type.
package roomadmin

import (
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// Pages opens the room's pages. Changes made on them share one undo history. Use it only on the main goroutine.
type Pages struct {
	env     shell.Env
	host    *pane.Host
	history undoHistory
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
func New(env shell.Env, host *pane.Host) *Pages {
	return &Pages{env: env, host: host, history: undoHistory{host: host}}
}

func (rp *Pages) roster() admin.PeopleView { return rp.env.RoomAdmin.People() }
