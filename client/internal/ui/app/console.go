package app

import (
	"phonghop/client/internal/feature/consultations"
	"phonghop/client/internal/feature/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/readerscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// connectConsoleCallbacks sets the callbacks that open the available consoles (control screens). The callback of an
// unavailable console stays nil, which hides its button.
func (a *App) connectConsoleCallbacks() {
	consoles, window := a.Shell.Options.Consoles, a.Shell.Window
	links := shell.NavigationCallbacks{Stack: a.Shell.Host.Stack, Leave: a.Shell.Pop, OpenDocument: a.openDocumentFromConsole,
		OpenFile: a.Reader.OpenFile}
	if consoles.Secretary != nil {
		open := func(id string) {
			a.Shell.PushConsole("role.secretary", func() shell.Console { return consoles.Secretary(id, window, links) })
		}
		a.Home.OpenSecretaryConsole, a.Agenda.OpenSecretaryConsole = open, open
		a.Home.OpenUnitInvitation = func() { a.openAddress(unitInvitationAddress) }
	}
	if consoles.Statistics != nil {
		a.openStatistics = func() {
			a.Shell.PushConsole("stats.title", func() shell.Console { return consoles.Statistics(links) })
		}
	}
	if consoles.AuditLog != nil {
		a.Home.OpenAuditLog = func() {
			a.Shell.PushConsole("audit.title", func() shell.Console { return consoles.AuditLog(links) })
		}
	}
	if consoles.LoadDesk != nil {
		a.connectDeskLoader(consoles.LoadDesk)
	}
	if consoles.ServerStatus != nil {
		a.openServerConsole = func() {
			a.Shell.PushConsole("server_status.title", func() shell.Console { return consoles.ServerStatus(window, links) })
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
		load(address)
	}
	a.Home.OpenSecretaryConsole = func(id string) {
		if id == "" {
			open("/desk")
		} else {
			open("/console/desk/meeting/" + id)
		}
	}
	a.Agenda.OpenSecretaryConsole = a.Home.OpenSecretaryConsole
	a.Home.OpenUnitInvitation = func() { open(unitInvitationAddress) }
	a.openServerConsole = func() { open("/server") }
	a.openStatistics = func() { open("/statistics") }
	a.Reports.LoadDesk = func(id string) {
		if a.Consultations.IsConsultation(id) { // its page lists its documents
			open("/meeting/" + consultations.ConsolePrefix + id)
		} else {
			open("/console/reports/meeting/" + id)
		}
	}
	a.Home.OpenAuditLog = func() { open("/audit") }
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
