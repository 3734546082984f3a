package libraryscreen

import (
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/library"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// notedPagesPerStep is how many pages are listed at first, and how many the "show more" button adds.
const notedPagesPerStep = 50

// notesPage lists all pages on which the user has private notes, by shelf and meeting.
type notesPage struct {
	shell.BaseView
	*Area
	data notesModel
	// isStale is set when the user opens a page, because they may change its notes.
	isStale bool
	scroll  *widget.Scroll
}

type notesModel struct {
	library.NoteList
	MaxListed int
	IsLoading bool
	ErrorCode string
}

// OpenNotes shows all of the user's notes.
func (a *Area) OpenNotes() {
	v := &notesPage{Area: a, data: notesModel{MaxListed: notedPagesPerStep}, scroll: pane.NewScroll()}
	v.load(0)
	a.Shell.Push(v)
}

// load loads the notes from offset on. An offset of 0 replaces the list.
func (v *notesPage) load(offset int) {
	if v.data.IsLoading {
		return
	}
	v.data.IsLoading, v.data.ErrorCode = true, ""
	v.Library.Notes(offset, func(list library.NoteList, err error) {
		mainthread.DoAfterTap(func() {
			v.data.IsLoading, v.data.ErrorCode = false, device.ErrorCode(err)
			if err == nil {
				if offset > 0 {
					list.Meetings = append(v.data.Meetings, list.Meetings...)
				}
				v.data.NoteList = list
			}
			v.Shell.Update()
		})
	})
}

func (v *notesPage) Model() any {
	if v.isStale && v.Shell.TopView() == shell.View(v) {
		v.isStale = false
		v.load(0)
	}
	return v.data
}

func (v *notesPage) Title() string { return i18n.T("place.notes") }

func (v *notesPage) Draw() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	if v.data.CachedOnly {
		objects = append(objects, widget.NewBanner(widget.BannerOffline, i18n.T("library.notes_cached"), "", nil))
	}
	cards, listed, total := v.noteCards()
	objects = append(objects, cards...)
	switch {
	case v.data.ErrorCode != "":
		objects = append(objects, widget.NewBanner(widget.BannerError, i18n.Refusal(v.data.ErrorCode), i18n.T("common.retry"), func() { v.showMore(true) }))
	case v.data.IsLoading:
		objects = append(objects, widget.NewText(i18n.T("common.loading"), widget.StyleSecondary))
	case listed < total || v.data.Next > 0:
		objects = append(objects, widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("library.more_notes"), widget.ButtonTinted, func() { v.showMore(listed == total) })))
	case total == 0:
		objects = append(objects, widget.EmptyState(icons.Pencil, i18n.T("library.no_notes"), i18n.T("library.notes_help"), nil))
	}
	return v.layout(v.Title(), agenda.Status{}, v.scroll, objects...)
}

func (v *notesPage) showMore(fromServer bool) {
	v.data.MaxListed += notedPagesPerStep
	if fromServer {
		v.load(v.data.Next)
	}
	v.Shell.Update()
}

// noteCards returns the headings and cards of the first pages, with the numbers of listed and of loaded pages.
func (v *notesPage) noteCards() (out []fyne.CanvasObject, listed, total int) {
	for _, m := range v.data.Meetings {
		total += len(m.Pages)
		pages := m.Pages[:min(len(m.Pages), v.data.MaxListed-listed)]
		if listed += len(pages); len(pages) > 0 {
			out = append(out, widget.WithPadding(0, 6, widget.NewText(notesHeading(m.Meeting), widget.StyleCardTitle)))
		}
		for _, p := range pages {
			out = append(out, v.noteCard(m.Meeting.ID, p, func() { v.isStale = true }))
		}
	}
	return out, listed, total
}

func notesHeading(m protocol.MeetingSummary) string {
	switch {
	case meeting.IsShelfID(m.ID):
		return display.ShelfTitle(m.ID != meeting.SharedShelfID)
	case m.Starts.IsZero():
		return m.Title
	}
	return display.JoinWithDots(m.Title, datefmt.Date(m.Starts.Local()))
}

func (a *Area) noteCard(meetingID string, p protocol.NotedPage, onOpened func()) fyne.CanvasObject {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Pencil}, Title: display.JoinWithDots(p.Title, i18n.T("library.page", strconv.Itoa(p.Page))), Subtitle: p.Text, ShowChevron: true}
	if p.Strokes > 0 {
		data.Chips = append(data.Chips, widget.NewChip(i18n.N("ink.strokes", p.Strokes), widget.ChipNeutral))
	}
	if p.Bookmarked {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("library.bookmarked"), widget.ChipNeutral).WithIcon(icons.Bookmark))
	}
	return widget.NewCard(data, func() {
		a.OpenPage(meetingID, protocol.MeetingHit{Item: p.Item, Document: p.Document, Version: p.Version, Page: p.Page})
		onOpened()
	})
}
