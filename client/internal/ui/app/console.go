package app

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/readerscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// connectConsoles sets the callbacks that open the available consoles (control screens). The callback of an unavailable
// console stays nil, which hides its button.
func (a *App) connectConsoles() {
	consoles, window := a.Shell.Options.Consoles, a.Shell.Window
	links := shell.Navigation{Leave: a.Shell.Pop, OpenDocument: a.openDocumentFromConsole, OpenAttendance: a.Attendance.Open, OpenConclusion: a.Minutes.OpenConclusion}
	if consoles.Chair != nil {
		open := func(id string) {
			if !isChairConsole(a.Shell.Top()) {
				a.Shell.Push(&consoleView{console: consoles.Chair(id, window, links), titleKey: chairTitleKey})
			}
		}
		a.Agenda.OpenChairConsole = open
		a.Reader.ShowChairConsole = func(id string) {
			if views := a.Shell.Views(); len(views) > 1 && isChairConsole(views[len(views)-2]) {
				a.Shell.Pop()
				return
			}
			open(id)
		}
	}
	if consoles.Secretary != nil {
		open := func(id string) {
			a.Shell.Push(&consoleView{console: consoles.Secretary(id, window, links), titleKey: "role.secretary"})
		}
		a.Home.OpenSecretaryConsole, a.Agenda.OpenSecretaryConsole = open, open
	}
	if consoles.ServerStatus != nil {
		a.Settings.OpenServerConsole = func() {
			a.Shell.Push(&consoleView{console: consoles.ServerStatus(window, links), titleKey: "machine.title"})
		}
	}
}

// openDocumentPageOfVote opens the document page that a vote refers to.
func (a *App) openDocumentPageOfVote(v votes.BallotView) {
	at := v.SubjectPage.Place
	if err := a.reader.OpenDocument(v.Meeting, v.SubjectPage.Item, at.Document, at.Version, max(at.Page, 1)); err != nil {
		a.Shell.ShowCommandResult(err)
		return
	}
	if r, ok := a.Shell.Top().(*readerscreen.Page); !ok || r.MeetingID() != v.Meeting {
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

// chairTitleKey is the translation key of the title of the chair's console.
const chairTitleKey = "role.chair"

// consoleView wraps a Console (a control screen) so that the shell can show it as a view. The console redraws itself.
// The view therefore returns a constant model, and the shell does not redraw it for data changes.
type consoleView struct {
	shell.BaseView
	console  shell.Console
	titleKey string // translation key
	content  fyne.CanvasObject
}

func (v *consoleView) Model() any {
	v.console.Refresh()
	return v.titleKey
}

func (v *consoleView) Draw() fyne.CanvasObject {
	if v.content == nil {
		v.content = v.console.Object()
	}
	return v.content
}

func (v *consoleView) Title() string { return i18n.T(v.titleKey) }

func (v *consoleView) Back() bool { return v.console.Back() }

func (v *consoleView) Close() { v.console.Close() }

func isChairConsole(v shell.View) bool {
	c, ok := v.(*consoleView)
	return ok && c.titleKey == chairTitleKey
}

// Undo implements shell.Undoer for consoles that support it.
func (v *consoleView) Undo() {
	if u, ok := v.console.(shell.Undoer); ok {
		u.Undo()
	}
}

// Redo implements shell.Undoer for consoles that support it.
func (v *consoleView) Redo() {
	if u, ok := v.console.(shell.Undoer); ok {
		u.Redo()
	}
}
