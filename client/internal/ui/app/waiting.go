package app

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/readerscreen"
	"phonghop/client/internal/ui/waitingbar"
)

// Footer implements shell.FooterProvider. It shows the chair what waits on every screen except the console and the
// reader, which show it themselves.
func (a *App) Footer() (model any, build func() fyne.CanvasObject) {
	var entries []waitingbar.Entry
	w := a.agenda.WaitingForChair()
	reader, isReader := a.Shell.TopView().(*readerscreen.Page)
	shownByView := isReader && reader.MeetingID() == w.Meeting || isChairConsole(a.Shell.TopView())
	if w.Meeting != "" && !shownByView && a.Reader.ShowChairConsole != nil && !a.Shell.Options.ShowProjectorView {
		entries = waitingbar.Entries(w, len(a.Requests.Requests.Announcements(w.Meeting)))
	}
	if len(entries) == 0 {
		return nil, func() fyne.CanvasObject { return nil }
	}
	return []any{w.Meeting, entries}, func() fyne.CanvasObject {
		return waitingbar.Row(entries, func(waitingbar.Kind) { a.Reader.ShowChairConsole(w.Meeting) })
	}
}
