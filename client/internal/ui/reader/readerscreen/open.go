package readerscreen

import (
	"slices"

	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/reader/docsearch"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/shell"
)

var _ = shell.Handle(openReader)

// openReader shows the reader at the user's current position in a meeting.
func openReader(env shell.Env, r route.Reader) { env.Shell.Push(newPage(env, r.Meeting)) }

var _ = shell.Handle(openSearch)

// openSearch shows the search in all documents of a meeting and focuses its field.
func openSearch(env shell.Env, r route.DocumentSearch) {
	v := newSearchScreen(env, r.Meeting)
	env.Shell.Push(v)
	v.Panel.FocusQueryField()
}

// OpenSearchResults is like openSearch for a search that has already started. It does not focus the field.
func OpenSearchResults(env shell.Env, meetingID string) {
	env.Shell.Push(newSearchScreen(env, meetingID))
}

var _ = shell.Handle(openDocument)

// openDocument opens a document at the presented page if it is being presented, otherwise at the last page read.
func openDocument(env shell.Env, r route.Document) {
	d := r.Row
	if d.PresentedPage > 0 {
		env.Reader.BackToPresenter(r.Meeting)
	} else if err := env.Reader.OpenDocument(r.Meeting, d.Item, d.ID, 0, env.Reader.LastReadPage(r.Meeting, d.Item, d.ID)); err != nil {
		env.Shell.ShowCommandResult(err)
		return
	}

	if page, ok := env.Shell.TopView().(*Page); ok && page.MeetingID() == r.Meeting {
		page.panels.close()
	} else {
		env.Shell.Push(newPage(env, r.Meeting))
	}

	if !d.HasUnreadVersion() {
		return
	}
	if page, ok := env.Shell.TopView().(*Page); ok {
		if page.position.current().HasNewerVersion {
			return // the presenter may still show the old one
		}
		if page.showChangesOf(d) {
			return
		}
	}

	env.Shell.ShowToast(i18n.T("reading_list.opened_new", d.LastReadPage))
}

var _ = shell.Handle(openPresentedPage)

// openPresentedPage opens the reader at the page being presented.
func openPresentedPage(env shell.Env, r route.PresentedPage) {
	env.Reader.BackToPresenter(r.Meeting)
	env.Shell.Push(newPage(env, r.Meeting))
}

var _ = shell.Handle(openConsole)

// openConsole returns to the console of a meeting if it is open. Otherwise it opens the reader with the console, also outside a
// sitting, at the presented page or else at the first document of the running item.
func openConsole(env shell.Env, to route.ChairConsole) {
	for _, v := range slices.Backward(env.Shell.Views()) {
		if IsConsoleOf(v, to.Meeting) {
			env.Shell.ReturnTo(v)
			env.Shell.Refresh()
			return
		}
	}

	env.Reader.BackToPresenter(to.Meeting)
	r := newPage(env, to.Meeting)
	r.console.open()
	env.Shell.Push(r)
}

// IsConsoleOf reports whether v shows the chair's console of a meeting.
func IsConsoleOf(v pane.View, meetingID string) bool {
	page, ok := v.(*Page)
	return ok && page.IsConsole() && page.MeetingID() == meetingID
}

// OpenAtHit shows the reader at the user's position, and scrolls to the first hit on that page once the running search has found it.
func OpenAtHit(env shell.Env, meetingID string) {
	r := newPage(env, meetingID)
	r.awaitHit()
	env.Shell.Push(r)
}

var _ = shell.Handle(showMarkedArea)

func showMarkedArea(env shell.Env, to route.MarkedArea) {
	if _, isOpen := env.Shell.TopView().(*Page); !isOpen {
		at := to.At.Place
		if err := env.Reader.OpenDocument(to.Meeting, to.At.Item, at.Document, at.Version, at.Page); err != nil {
			env.Shell.ShowCommandResult(err)
			return
		}
		env.Shell.Push(newPage(env, to.Meeting))
	}

	if page, ok := env.Shell.TopView().(*Page); ok {
		page.ShowMarkedArea(to)
	}
}

// filePage is a type of its own, because navigation takes a Page on the stack for the user's position in a meeting.
type filePage struct{ *Page }

var _ = shell.Handle(openFile)

func openFile(env shell.Env, r route.File) {
	OpenWith(env, display.ReaderOptions{File: reader.File{DocumentRef: r.Ref, Title: r.Title}})
}

// OpenWith shows an independent reader as a screen.
func OpenWith(env shell.Env, o display.ReaderOptions) { env.Shell.Push(filePage{newPageWith(env, o)}) }

// Embed returns an independent reader for a part of another screen. That screen calls its Model, DrawParts and Close, and passes on
// the keys and shortcuts.
func Embed(env shell.Env, o display.ReaderOptions) *Page {
	r := newPageWith(env, o)
	r.window.markEmbedded()
	r.pageView.SetFitMode(pageview.FitWidth)
	return r
}

func newSearchScreen(env shell.Env, meetingID string) *docsearch.Screen {
	panel := docsearch.New(env.Shell, env.Reader, meetingID, func() string { return "" }, func(index int, h reader.SearchHit) {
		at := h.Position.Place
		if h.Official.Type != "" {
			env.Shell.Go(route.OfficialDocument{Meeting: meetingID, Ref: h.Official, Page: at.Page})
			return
		}

		if err := env.Reader.OpenDocument(meetingID, h.Position.Item, at.Document, at.Version, at.Page); err != nil {
			env.Shell.ShowCommandResult(err)
			return
		}

		r := newPage(env, meetingID)
		r.selectHit(index)
		env.Shell.Push(r)
	})

	panel.SearchAllDocuments = true
	return docsearch.NewScreen(env.Shell, panel, meetingID)
}
