package app

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/client/internal/ui/sitting/chairscreen"
)

// Footer implements shell.Router. It shows the chair what waits on every screen except the console.
func (a *App) Footer() (model any, build func() fyne.CanvasObject) {
	var entries []chairscreen.WaitingEntry
	w := a.Agenda.WaitingForChair()

	page, ok := a.Shell.TopView().(interface{ ShowsDraftConclusion(meetingID string) bool })
	if ok && page.ShowsDraftConclusion(w.Meeting) {
		w.DraftConclusions = max(0, w.DraftConclusions-1)
	}

	shownByView := readerscreen.IsConsoleOf(a.Shell.TopView(), w.Meeting) && a.Shell.Host.Stack.Depth() == 0
	if w.Meeting != "" && !shownByView && !a.Shell.Options.ShowProjectorView {
		entries = chairscreen.WaitingEntries(w, len(a.Requests.Announcements(w.Meeting)))
	}
	if len(entries) == 0 {
		return nil, func() fyne.CanvasObject { return nil }
	}

	type bar struct {
		meetingID string
		entries   []chairscreen.WaitingEntry
	}
	return bar{w.Meeting, entries}, func() fyne.CanvasObject {
		return chairscreen.NewWaitingBar(entries, func() {
			a.Shell.Go(route.ChairConsole{Meeting: w.Meeting})
		})
	}
}
