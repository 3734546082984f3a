package app

import (
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/home/homescreen"
	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/client/internal/ui/shell"
)

// saveRoute saves the user's current location in the app (the route), if it has changed. The next run of the app
// restores that location.
func (a *App) saveRoute() {
	if a.Shell.Options.Tab == nil || a.isResuming || a.routeToRestore != nil || a.pendingAddress != "" {
		return
	}
	now := a.currentRoute()
	if now != a.savedRoute {
		a.savedRoute = now
		a.Shell.Options.Tab.Save(now)
	}
}

// currentRoute returns the user's current location in the app. The reader is not saved as an address, because that does
// not say whether it follows the presenter.
func (a *App) currentRoute() (route shell.SavedScreenLocation) {
	route.Person = a.agenda.CurrentUser().ID
	route.CheckIn = a.checkInMeetingID
	for _, v := range a.Shell.Views() {
		if v, ok := v.(*readerscreen.Page); ok && !a.Consultations.IsConsultation(v.MeetingID()) { // a poll has no agenda
			route.Meeting = v.MeetingID()
			route.Viewport = v.PageView().Viewport()
			if own := v.OwnPosition(); !own.IsZero() {
				route.IsReadingIndependently = true
				route.Position = own
			}
		}
	}

	if route.Meeting == "" {
		route.Address = a.Address()
	}

	return route
}

// loadRoute reads the route saved by the previous run, once.
func (a *App) loadRoute() {
	if a.Shell.Options.Tab == nil || a.routeLoaded {
		return
	}

	a.routeLoaded = true
	_, isHome := a.Shell.Views()[0].(*homescreen.Page)
	at, ok := a.Shell.Options.Tab.Load()

	a.checkInMeetingID = ""
	if ok && at.Person == a.agenda.CurrentUser().ID {
		a.checkInMeetingID = at.CheckIn
	}

	switch {
	case !ok || !isHome || at.Person != a.agenda.CurrentUser().ID || a.pendingAddress != "":
	case at.Address != "":
		a.openAddress(at.Address)
	case at.Meeting != "":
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
		if a.isAgendaRestored {
			a.routeToRestore = nil // the user went back home
			return
		}
		a.isAgendaRestored = true
		a.openMeetingOrShelf(at.Meeting)
	}

	if meetingOrShelfOf(a.Shell.TopView()) != at.Meeting {
		a.routeToRestore = nil
		return
	}

	var exists bool
	isConnecting := a.agenda.Meeting(at.Meeting).Status.ConnState == session.ConnConnecting
	if at.IsReadingIndependently {
		exists = a.reader.OpenDocument(
			at.Meeting,
			at.Position.Item,
			at.Position.Place.Document,
			at.Position.Place.Version,
			at.Position.Place.Page,
		) == nil
	} else {
		v := a.reader.View(at.Meeting)
		exists = !v.Position.IsZero() || (!isConnecting && agenda.IsSittingInProgress(v.Phase)) // the reader waits for the next page
	}

	// Keep trying while the client is still connecting: the data may yet arrive.
	if exists || !isConnecting {
		a.routeToRestore = nil
	}
	if exists {
		a.Reader.Open(at.Meeting)
	}
}
