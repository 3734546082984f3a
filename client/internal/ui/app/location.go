package app

import (
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/home/homescreen"
	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/client/internal/ui/shell"
)

// saveRoute saves the user's current location in the app (the location), if it has changed. The next run of the app
// restores that location.
func (a *App) saveRoute() {
	isRestoring := a.isResuming || a.routeToRestore != nil || a.pendingAddress != ""
	if a.Shell.Options.Tab == nil || isRestoring {
		return
	}

	location := a.currentRoute()
	if location != a.savedRoute {
		a.savedRoute = location
		a.Shell.Options.Tab.Save(location)
	}
}

// currentRoute returns the user's current location in the app. The reader is not saved as an address, because that does
// not say whether it follows the presenter.
func (a *App) currentRoute() (location shell.SavedScreenLocation) {
	location.Person = a.Agenda.CurrentUser().ID
	location.CheckIn = a.checkInMeetingID

	for _, v := range a.Shell.Views() {
		page, isReader := v.(*readerscreen.Page)
		if !isReader || a.Consultations.IsConsultation(page.MeetingID()) { // a poll has no agenda
			continue
		}

		location.Meeting = page.MeetingID()
		location.Viewport = page.PageView().Viewport()
		if own := page.OwnPosition(); !own.IsZero() {
			location.IsReadingIndependently = true
			location.Position = own
		}
	}

	if location.Meeting == "" {
		location.Address = a.Address()
	}

	return location
}

// loadRoute reads the route saved by the previous run, once.
func (a *App) loadRoute() {
	if a.Shell.Options.Tab == nil || a.routeLoaded {
		return
	}

	a.routeLoaded = true
	a.checkInMeetingID = ""

	saved, ok := a.Shell.Options.Tab.Load()
	if !ok || saved.Person != a.Agenda.CurrentUser().ID {
		return
	}
	a.checkInMeetingID = saved.CheckIn

	_, isHome := a.Shell.Views()[0].(*homescreen.Page)
	if !isHome || a.pendingAddress != "" {
		return
	}

	switch {
	case saved.Address != "":
		a.openAddress(saved.Address)
	case saved.Meeting != "":
		a.routeToRestore = &saved
		a.autoOpenedMeetingID = saved.Meeting // prevents autoOpenMeeting from opening it too
	}
}

// restoreRoute reopens the screens that were open in the previous run of the app, as far as their data has loaded. It
// gives up if the user navigates elsewhere.
func (a *App) restoreRoute() {
	a.loadRoute()
	location := a.routeToRestore
	if location == nil {
		return
	}

	if len(a.Shell.Views()) == 1 {
		if a.isAgendaRestored {
			a.routeToRestore = nil // the user went back home
			return
		}
		a.isAgendaRestored = true
		a.Shell.Go(route.Meeting{ID: location.Meeting})
	}

	if meetingOrShelfOf(a.Shell.TopView()) != location.Meeting {
		a.routeToRestore = nil
		return
	}

	isConnecting := a.Agenda.Meeting(location.Meeting).Status.ConnState == session.ConnConnecting
	isRestored := a.restoreReadingPosition(location, isConnecting)
	if !isRestored && isConnecting {
		return // the data may yet arrive, so a later call tries again
	}

	a.routeToRestore = nil
	if isRestored {
		a.Shell.Go(route.Reader{Meeting: location.Meeting})
	}
}

// restoreReadingPosition returns to the saved page if the user was reading independently. It reports whether the reader
// has a page to show, or can wait for the presenter's next one.
func (a *App) restoreReadingPosition(location *shell.SavedScreenLocation, isConnecting bool) bool {
	if location.IsReadingIndependently {
		place := location.Position.Place
		err := a.Reader.OpenDocument(location.Meeting, location.Position.Item, place.Document, place.Version, place.Page)
		return err == nil
	}

	v := a.Reader.View(location.Meeting)
	awaitsNextPage := !isConnecting && agenda.IsSittingInProgress(v.Phase)
	return !v.Position.IsZero() || awaitsNextPage
}
