package apptest

import (
	"phonghop/client/internal/route"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// SetRoles gives a person exactly these roles in the room.
func (r *Room) SetRoles(person meeting.PersonID, roles ...roster.Role) {
	r.T.Helper()
	r.ChangeRoster(roster.SetPerson{Person: r.Roster().People[person].WithRoles(roles...).WithExplicitRoles()})
}

// OpenSection is like Open for the Secretary, and then goes to a section of the administration.
func (r *Room) OpenSection(section string, options ...Option) *Window {
	r.T.Helper()
	w := r.Open(Secretary, options...)
	w.Go(route.Administration{Section: section})
	return w
}

// TapAction taps a button of a page's header, which a narrow window moves into the header's menu.
func (w *Window) TapAction(label string) {
	w.T.Helper()
	if w.tap(label) {
		w.Wait(ActionTime)
	} else {
		w.TapInMenu(label)
	}
}
