package screen

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
)

// Route is the user's location in the UI, saved so that a reopened window can return to it.
type Route struct {
	// Person is the user to whom the route belongs.
	Person meeting.PersonID `json:"person"`
	// Meeting is the open meeting, or "" for the meeting list.
	Meeting string `json:"meeting,omitempty"`
	// Reading is true if the reader is open. Apart is true if it shows a page other than the presented one; At is then
	// that page.
	Reading bool            `json:"reading,omitempty"`
	Apart   bool            `json:"apart,omitempty"`
	At      agenda.Position `json:"at,omitzero"`
}

// RouteStore persists the user's location for a window that may be restarted at any time, such as a browser tab.
type RouteStore interface {
	// Load returns the route saved by the previous run, and false if there is none.
	Load() (Route, bool)
	Save(s Route)
}

// saveRoute saves the current route if it has changed.
func (s *Shell) saveRoute() {
	if s.options.Routes == nil || s.pendingRoute != nil || s.stage != device.StageSignedIn {
		return
	}
	now := s.currentRoute()
	if now != s.savedRoute {
		s.savedRoute = now
		s.options.Routes.Save(now)
	}
}

// currentRoute returns the user's location. It records only the agenda and the reader, not other screens.
func (s *Shell) currentRoute() (at Route) {
	at.Person = s.actions.Meetings().Me.ID
	for _, v := range s.stack {
		switch v := v.(type) {
		case *agendaPage:
			at.Meeting = v.id
		case *readerPage:
			at.Meeting, at.Reading = v.id, true
			if r := v.data; !r.Following && !r.Position.IsZero() {
				at.Apart, at.At = true, r.Position
			}
		}
	}
	return at
}

// loadRoute reads the route saved by the previous run, once.
func (s *Shell) loadRoute() {
	if s.options.Routes == nil || s.routeLoaded {
		return
	}
	s.routeLoaded = true
	if at, ok := s.options.Routes.Load(); ok && at.Meeting != "" && at.Person == s.actions.Meetings().Me.ID {
		s.pendingRoute = &at
		s.autoOpened = at.Meeting // prevents autoOpenMeeting from opening it too
	}
}

// restoreRoute navigates to the saved route as far as the data loaded so far allows. It gives up if the user navigates
// elsewhere.
func (s *Shell) restoreRoute() {
	if s.stage != device.StageSignedIn {
		return
	}
	s.loadRoute()
	at := s.pendingRoute
	if at == nil {
		return
	}
	if len(s.stack) == 1 {
		if _, list := s.stack[0].(*meetingsPage); !list || s.restoredAgenda {
			s.pendingRoute = nil // not the meeting list, or the user went back to it
			return
		}
		s.restoredAgenda = true
		s.push(newAgendaPage(s, at.Meeting))
	}
	v, ok := s.top().(*agendaPage)
	if !ok || v.id != at.Meeting || !at.Reading {
		s.pendingRoute = nil
		return
	}
	var exists bool
	if at.Apart {
		exists = s.actions.OpenDocument(at.Meeting, at.At.Item, at.At.Place.Document, at.At.Place.Version, at.At.Place.Page) == ""
	} else {
		exists = !s.actions.Reader(at.Meeting).Position.IsZero()
	}
	// Keep trying while the client is still connecting: the data may yet arrive.
	if exists || s.actions.Meeting(at.Meeting).Status.Link != session.Connecting {
		s.pendingRoute = nil
	}
	if exists {
		s.push(newReaderPage(s, at.Meeting))
	}
}
