package app

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/readerscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// connectConsoles sets the links to the consoles that are available. The others stay nil, which hides their buttons.
func (a *App) connectConsoles() {
	consoles, window := a.Shell.Options.Consoles, a.Shell.Window
	links := shell.Navigation{Leave: a.Shell.Pop, Read: a.openFromConsole, Attendance: a.Attendance.Open, Conclusion: a.Minutes.OpenConclusion}
	if consoles.Chair != nil {
		open := func(id string) {
			if !isChairConsole(a.Shell.Top()) {
				a.Shell.Push(&consoleView{console: consoles.Chair(id, window, links), title: chairTitleKey})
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
	if consoles.Desk != nil {
		open := func(id string) {
			a.Shell.Push(&consoleView{console: consoles.Desk(id, window, links), title: "role.secretary"})
		}
		a.Home.OpenSecretaryConsole, a.Agenda.OpenSecretaryConsole = open, open
	}
	if consoles.Machine != nil {
		a.Settings.OpenServerConsole = func() {
			a.Shell.Push(&consoleView{console: consoles.Machine(window, links), title: "machine.title"})
		}
	}
}

// openVotePage opens the document page that a vote refers to.
func (a *App) openVotePage(v votes.BallotView) {
	at := v.Subject.Place
	if err := a.reader.OpenDocument(v.Meeting, v.Subject.Item, at.Document, at.Version, max(at.Page, 1)); err != nil {
		a.Shell.ShowResult(err)
		return
	}
	if r, ok := a.Shell.Top().(*readerscreen.Page); !ok || r.MeetingID() != v.Meeting {
		a.Reader.Open(v.Meeting)
	}
	a.Shell.Update()
}

// openFromConsole implements Navigation.Read. Without a document it opens the presented page if the item has no other
// document, otherwise the item's document list.
func (a *App) openFromConsole(id string, item meeting.ItemID, doc meeting.DocumentID) {
	a.device.OpenMeeting(id)
	at := a.agenda.Meeting(id).Presenting.Position
	switch {
	case doc != "":
		if err := a.reader.OpenDocument(id, item, doc, 0, 1); err != nil {
			a.Shell.ShowResult(err)
			return
		}
		a.Reader.Open(id)
	case at.Item == item && !at.IsZero() && len(a.findItem(id, item).Documents) < 2:
		a.Reader.OpenPresentedPage(id)
	default:
		a.Agenda.OpenItem(id, item)
	}
}

// chairTitleKey is the translation key of the title of the chair's console.
const chairTitleKey = "role.chair"

// consoleView adapts a Console to the view stack. The console redraws itself, so the model of this view never changes.
type consoleView struct {
	shell.BaseView
	console shell.Console
	title   string // translation key
	content fyne.CanvasObject
}

func (v *consoleView) Model() any {
	v.console.Refresh()
	return v.title
}

func (v *consoleView) Draw() fyne.CanvasObject {
	if v.content == nil {
		v.content = v.console.Object()
	}
	return v.content
}

func (v *consoleView) Title() string { return i18n.T(v.title) }

func (v *consoleView) Back() bool { return v.console.Back() }

func (v *consoleView) Close() { v.console.Close() }

func isChairConsole(v shell.View) bool {
	c, ok := v.(*consoleView)
	return ok && c.title == chairTitleKey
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
