package app

import (
	"strings"

	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// connectConsoleCallbacks sets the callbacks that open the available consoles (control screens). The callback of an
// unavailable console stays nil, which hides its button.
func (a *App) connectConsoleCallbacks() {
	consoles := a.Shell.Options.Consoles
	window := a.Shell.Window
	links := shell.NavigationCallbacks{
		Stack:        a.Shell.Host.Stack,
		Leave:        a.Shell.Pop,
		OpenDocument: a.openDocumentFromConsole,
		OpenFile:     a.Reader.OpenFile,
		OpenMeeting:  a.openMeetingOrShelf,
		Update:       a.Shell.Update,
		OpenPlace:    a.Shell.OpenPlace,
		OpenOfficial: func(id string, ref meeting.OfficialRef) { a.Official.OpenOfficial(id, ref, 0) },
		OpenNewMeeting: func(id string, err error) {
			a.Agenda.Open(id)
			a.Shell.ShowCommandResult(err)
		},
	}

	a.connectDesk(links)
	if consoles.Statistics != nil {
		links.Header = a.Shell.Header
		links.IsCompact = a.Shell.IsCompact
		if a.Shell.Options.SaveStream != nil {
			links.OpenOfficeExport = func() { a.Exports.OpenOffice() }
		}

		a.openStatistics = func(section string) {
			a.Shell.PushConsole("stats.title", func() shell.Console { return consoles.Statistics(links) })
			if c, ok := a.Shell.TopView().(*shell.ConsoleView).Console.(interface{ OpenOfficeExport() }); ok && section == "export" {
				c.OpenOfficeExport()
			}
		}
	}

	if consoles.Administration != nil {
		a.openAdministration = func(section string) {
			a.Shell.PushConsole("admin.title", func() shell.Console { return consoles.Administration(section, window, links) })
		}
	}

	if consoles.LoadDesk != nil {
		a.connectDeskLoader(consoles.LoadDesk)
	}
	if a.openStatistics != nil {
		a.Home.OpenExportRequests = func() { a.openAddress("/statistics/export") }
	}
	if a.openAdministration != nil {
		a.Home.OpenAdministration = func(section string) { a.openAddress("/admin/" + section) }
	}
}

// connectDesk gives the secretary's forms and tabs to the pages that show them.
func (a *App) connectDesk(links shell.NavigationCallbacks) {
	consoles := a.Shell.Options.Consoles
	if consoles.NewMeeting != nil {
		a.Home.OpenNewMeeting = func(isCopy bool) { consoles.NewMeeting(a.Shell.ScreenHost(), isCopy, links) }
	}

	if consoles.MeetingDesk != nil {
		a.Agenda.NewDesk = func(id string, show func(pane.Tab)) shell.MeetingDesk {
			return consoles.MeetingDesk(id, a.Shell.Window, links, show, func() bool { return meetingOrShelfOf(a.Shell.TopView()) == id })
		}
	}

	if consoles.Poll != nil {
		links.ShowPoll = func(id string) {
			if _, isEditor := a.Shell.TopView().(*shell.ConsoleView); isEditor { // else the user has opened a document since
				a.Shell.Pop()
				a.Consultations.OpenPage(id)
			}
		}
		a.openPollEditor = func(id string) {
			a.Shell.PushConsole("consultation.title", func() shell.Console { return consoles.Poll(id, links) })
		}
	}
}

// connectDeskLoader makes the buttons of the desk's consoles load the program that has them.
func (a *App) connectDeskLoader(load func(address string)) {
	open := func(address string) {
		if a.agenda.Meetings().Status.ConnState.IsDisconnected() {
			a.Shell.ShowToast(i18n.T("desk.needs_download"))
			return
		}
		if history := a.Shell.Options.History; history != nil {
			history.LoadPage(func() { load(address) })
		} else {
			load(address)
		}
	}

	a.Home.OpenNewMeeting = func(isCopy bool) { open(newMeetingAddresses[isCopy]) }
	a.Agenda.LoadDesk = func(id string) { open("/meeting/" + id) }
	a.openPollEditor = func(id string) { open("/console/poll/meeting/" + consultations.ConsolePrefix + id) }
	a.openAdministration = func(section string) { open(strings.TrimSuffix("/admin/"+section, "/")) }
	a.openStatistics = func(section string) { open(strings.TrimSuffix("/statistics/"+section, "/")) }

	a.Official.LoadDesk = func(id string) {
		if a.Consultations.IsConsultation(id) { // its page lists its documents
			open("/meeting/" + consultations.ConsolePrefix + id)
		} else {
			open("/console/reports/meeting/" + id)
		}
	}

	a.Agenda.OpenMinutes = func(id string) { open("/meeting/" + id + "/tab/" + string(agendascreen.TabProceedings)) }
}

// openDocumentPageOfVote opens the document page that a vote refers to.
func (a *App) openDocumentPageOfVote(v votes.BallotView) {
	at := v.SubjectPage.Place
	if err := a.reader.OpenDocument(v.Meeting, v.SubjectPage.Item, at.Document, at.Version, max(at.Page, 1)); err != nil {
		a.Shell.ShowCommandResult(err)
		return
	}

	if r, ok := a.Shell.TopView().(*readerscreen.Page); !ok || r.MeetingID() != v.Meeting {
		a.Reader.Open(v.Meeting)
	}

	a.Shell.Update()
}

// openDocumentFromConsole implements Navigation.OpenDocument. If doc is "", it normally opens the agenda item's list of
// documents. If the item has only one document and that document is being presented, it opens the presented page
// instead.
func (a *App) openDocumentFromConsole(meetingID string, item meeting.ItemID, doc meeting.DocumentID) {
	a.device.OpenMeeting(meetingID)
	at := a.agenda.Meeting(meetingID).Presenting.Position
	switch {
	case doc != "":
		if err := a.reader.OpenDocument(meetingID, item, doc, 0, 1); err != nil {
			a.Shell.ShowCommandResult(err)
			return
		}
		a.Reader.Open(meetingID)
	case at.Item == item && !at.IsZero() && len(a.findItem(meetingID, item).Documents) < 2:
		a.Reader.OpenPresentedPage(meetingID)
	default:
		a.Agenda.OpenItem(meetingID, item)
	}
}
