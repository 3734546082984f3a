package comparescreen

import (
	"cmp"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

var _ = shell.Handle(openSideBySide)

// openSideBySide shows the page at r.At beside another document of the meeting, which the user chooses first.
func openSideBySide(env shell.Env, r route.SideBySide) {
	chooseDocument(env, r.Meeting, func(other agenda.Position) { env.Shell.Push(newSideBySidePage(env, r.Meeting, r.At, other)) })
}

// newSideBySidePage shows two documents of a meeting. Each has its own page and zoom.
func newSideBySidePage(env shell.Env, meetingID string, first, second agenda.Position) *panes {
	viewAt := func(at agenda.Position) reader.View { return env.Reader.ViewAt(meetingID, at) }
	p := &panes{env: env, title: i18n.T("compare.side_by_side")}
	p.cursors = [2]display.Cursor{reader.NewCursor(first, viewAt), reader.NewCursor(second, viewAt)}
	p.caption = func(side int) string { return cmp.Or(p.views[side].Document.Title, i18n.T("reader.no_document")) }
	p.addReaders(meetingID, func() []widget.MenuItem {
		return []widget.MenuItem{{Icon: icons.Files, Label: i18n.T("compare.choose_document"), Run: func() {
			chooseDocument(env, meetingID, func(at agenda.Position) { env.Shell.ShowCommandResult(p.cursors[p.model.active].Open(at)) })
		}}}
	})

	return p
}

// chooseDocument lists the documents that the user may read. It passes the last read page of the chosen one to open.
func chooseDocument(env shell.Env, meetingID string, open func(agenda.Position)) {
	var items []widget.MenuItem
	for _, item := range env.Agenda.Meeting(meetingID).Items {
		for _, d := range item.Documents {
			if !d.File.Allows(meeting.FormEntry) {
				continue
			}
			label := display.JoinWithDots(display.ItemLabel(item.Number), d.Title)
			items = append(items, widget.MenuItem{Icon: icons.FileText, Label: label, Run: func() {
				page := env.Reader.LastReadPage(meetingID, d.Item, d.ID)
				open(agenda.Position{Item: d.Item, Place: meeting.PageRef{Document: d.ID, Version: d.Version, Page: page}})
			}})
		}
	}

	widget.ShowMenu(env.Shell.Window.Canvas(), items...)
}
