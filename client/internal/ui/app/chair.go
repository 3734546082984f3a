package app

import (
	"slices"

	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/chairscreen"
)

func (a *App) connectChairConsole(services *chairscreen.Services) {
	a.Agenda.OpenChairConsole = a.OpenChairConsole
	if services == nil {
		return
	}

	links := chairscreen.Links{
		OpenAttendance:  a.Attendance.Open,
		OpenConclusion:  a.Minutes.OpenConclusion,
		OpenDocument:    a.Reader.OpenDocument,
		OpenOfficialTab: a.Official.Open,
	}

	a.Reader.NewConsole = func(id string) readerscreen.Console { return chairscreen.New(a.Shell, *services, links, id) }
}

// OpenChairConsole returns to the console of a meeting if it is open, and otherwise opens it.
func (a *App) OpenChairConsole(meetingID string) {
	if !slices.ContainsFunc(a.Shell.Views(), func(v shell.View) bool { return isConsoleOf(v, meetingID) }) {
		a.Reader.OpenConsole(meetingID)
		return
	}

	for !isConsoleOf(a.Shell.TopView(), meetingID) {
		a.Shell.Pop()
	}

	a.Shell.Host.Stack.Clear()
	a.Shell.Refresh()
}

// autoOpenChairConsole takes the user who runs the sitting from the automatically opened meeting to its console, once the
// meeting has loaded.
func (a *App) autoOpenChairConsole() {
	id := a.autoOpenedMeetingID
	if id == "" || id == a.consoleCheckedFor || a.routeToRestore != nil {
		return
	}

	if meetingOrShelfOf(a.Shell.TopView()) == id {
		if a.agenda.WaitingForChair().Meeting == id {
			a.OpenChairConsole(id)
		} else if m := a.agenda.Meeting(id); !m.Exists || m.Phase != a.agenda.ListedMeeting(id).Phase {
			return
		}
	}

	a.consoleCheckedFor = id
}

func isConsoleOf(v shell.View, meetingID string) bool {
	reader, ok := v.(*readerscreen.Page)
	return ok && reader.IsConsole() && reader.MeetingID() == meetingID
}
