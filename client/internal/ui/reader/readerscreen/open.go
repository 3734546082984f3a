package readerscreen

import (
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/reader/docsearch"
	"phonghop/client/internal/ui/reader/pageview"
)

// OpenDocument opens a document at the presented page if it is being presented, otherwise at the last page read.
func (a *Area) OpenDocument(meetingID string, d agenda.DocumentRow) {
	if d.PresentedPage > 0 {
		a.Reader.BackToPresenter(meetingID)
	} else if err := a.Reader.OpenDocument(meetingID, d.Item, d.ID, 0, a.Reader.LastReadPage(meetingID, d.Item, d.ID)); err != nil {
		a.Shell.ShowCommandResult(err)
		return
	}

	if r, ok := a.Shell.TopView().(*Page); ok && r.MeetingID() == meetingID {
		r.panels.close()
	} else {
		a.Open(meetingID)
	}

	if !d.HasUnreadVersion() {
		return
	}

	if r, ok := a.Shell.TopView().(*Page); ok {
		if r.position.current().HasNewerVersion {
			return // the presenter may still show the old one
		}
		if r.showChangesOf(d) {
			return
		}
	}

	a.Shell.ShowToast(i18n.T("reading_list.opened_new", d.LastReadPage))
}

// OpenPresentedPage opens the reader at the page being presented.
func (a *Area) OpenPresentedPage(meetingID string) {
	a.Reader.BackToPresenter(meetingID)
	a.Shell.Push(newPage(a, meetingID))
}

// OpenConsole opens the reader with the console, also outside a sitting. It shows the presented page, or else the first
// document of the running item.
func (a *Area) OpenConsole(meetingID string) {
	a.Reader.BackToPresenter(meetingID)
	r := newPage(a, meetingID)
	r.console.open()
	a.Shell.Push(r)
}

// OpenAtHit is like Open, and scrolls to the first hit on that page once the running search has found it.
func (a *Area) OpenAtHit(meetingID string) {
	r := newPage(a, meetingID)
	r.awaitHit()
	a.Shell.Push(r)
}

// filePage is a type of its own, because navigation takes a Page on the stack for the user's position in a meeting.
type filePage struct{ *Page }

// OpenFile is a display.FileOpener.
func (a *Area) OpenFile(title string, file session.DocumentRef) {
	a.OpenWith(display.ReaderOptions{File: reader.File{DocumentRef: file, Title: title}})
}

// OpenWith shows an independent reader as a screen.
func (a *Area) OpenWith(o display.ReaderOptions) { a.Shell.Push(filePage{newPageWith(a, o)}) }

// Embed returns an independent reader for a part of another screen.
func (a *Area) Embed(o display.ReaderOptions) display.Reader {
	r := newPageWith(a, o)
	r.window.markEmbedded()
	r.pageView.SetFitMode(pageview.FitWidth)
	return r
}

func newSearchScreen(a *Area, meetingID string) *docsearch.Screen {
	panel := docsearch.New(a.Shell, a.Search, meetingID, func() string { return "" }, func(index int, h reader.SearchHit) {
		at := h.Position.Place
		if h.Official.Type != "" {
			a.OpenOfficial(meetingID, h.Official, at.Page)
			return
		}

		if err := a.Reader.OpenDocument(meetingID, h.Position.Item, at.Document, at.Version, at.Page); err != nil {
			a.Shell.ShowCommandResult(err)
			return
		}

		r := newPage(a, meetingID)
		r.selectHit(index)
		a.Shell.Push(r)
	})

	panel.SearchAllDocuments = true
	panel.OpenItem = a.OpenItem
	return docsearch.NewScreen(a.Shell, panel, meetingID)
}
