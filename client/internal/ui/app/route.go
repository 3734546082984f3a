package app

import (
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/agendascreen"
	"phonghop/client/internal/ui/homescreen"
	"phonghop/client/internal/ui/readerscreen"
	"phonghop/client/internal/ui/shell"
)

// saveRoute saves the user's current location in the app (the route), if it has changed. The next run of the app
// restores that location.
func (a *App) saveRoute() {
	if a.Shell.Options.LastScreenStore == nil || a.routeToRestore != nil {
		return
	}
	now := a.currentRoute()
	if now != a.savedRoute {
		a.savedRoute = now
		a.Shell.Options.LastScreenStore.Save(now)
	}
}

// currentRoute returns the user's current location in the app. A route describes only the agenda screen and the
// document reader; other screens are not recorded.
func (a *App) currentRoute() (route shell.SavedScreenLocation) {
	route.Person = a.agenda.CurrentUser().ID
	for _, v := range a.Shell.Views() {
		switch v := v.(type) {
		case *agendascreen.Page:
			route.Meeting = v.MeetingID
		case *readerscreen.Page:
			if a.Consultations.IsConsultation(v.MeetingID()) { // it has no agenda to restore
				continue
			}
			route.Meeting, route.ReaderOpen = v.MeetingID(), true
			if own := v.OwnPosition(); !own.IsZero() {
				route.IsReadingIndependently, route.Position = true, own
			}
		}
	}
	return route
}

// loadRoute reads the route saved by the previous run, once.
func (a *App) loadRoute() {
	if a.Shell.Options.LastScreenStore == nil || a.routeLoaded {
		return
	}
	a.routeLoaded = true
	if at, ok := a.Shell.Options.LastScreenStore.Load(); ok && at.Meeting != "" && at.Person == a.agenda.CurrentUser().ID {
		a.routeToRestore = &at
		a.autoOpenedMeetingID = at.Meeting // prevents autoOpenMeeting from opening it too
	}
}

// restoreRoute reopens the screens that were open in the previous run of the app, as far as their data has loaded. It
// gives up if the user navigates elsewhere.
func (a *App) restoreRoute() {
	a.loadRoute()
	at := a.routeToRestore
	if at == nil {
		return
	}
	if len(a.Shell.Views()) == 1 {
		if _, list := a.Shell.Views()[0].(*homescreen.Page); !list || a.isAgendaRestored {
			a.routeToRestore = nil // not the meeting list, or the user went back to it
			return
		}
		a.isAgendaRestored = true
		a.openMeetingOrShelf(at.Meeting)
	}
	if meetingOrShelfOf(a.Shell.TopView()) != at.Meeting || !at.ReaderOpen {
		a.routeToRestore = nil
		return
	}
	var exists bool
	if at.IsReadingIndependently {
		exists = a.reader.OpenDocument(at.Meeting, at.Position.Item, at.Position.Place.Document, at.Position.Place.Version, at.Position.Place.Page) == nil
	} else {
		exists = !a.reader.View(at.Meeting).Position.IsZero()
	}
	// Keep trying while the client is still connecting: the data may yet arrive.
	if exists || a.agenda.Meeting(at.Meeting).Status.ConnState != session.ConnConnecting {
		a.routeToRestore = nil
	}
	if exists {
		a.Reader.Open(at.Meeting)
	}
}
