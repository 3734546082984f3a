package homescreen

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

// maxReadingListPreviewEntries is how many entries of each reading list the home screen shows. A button opens the full
// list.
const maxReadingListPreviewEntries = 3

// buildReadingListSection returns the first entries of a reading list and a button for the full list, or nil if the
// list is empty.
func (a *Area) buildReadingListSection(titleKey string, entriesOf func(agenda.ReadingListView) []agenda.ReadingListEntry, view agenda.ReadingListView) []fyne.CanvasObject {
	rows := entriesOf(view)
	if len(rows) == 0 {
		return nil
	}
	out := []fyne.CanvasObject{widget.WithPadding(0, 6, widget.NewText(i18n.T(titleKey), widget.StyleHeading))}
	for _, e := range rows[:min(len(rows), maxReadingListPreviewEntries)] {
		out = append(out, a.buildReadingListCard(e))
	}
	if len(rows) > maxReadingListPreviewEntries {
		out = append(out, widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.N("reading_list.all", len(rows)), widget.ButtonTinted, func() {
			a.Shell.Push(&readingListPage{Area: a, scroll: pane.NewScroll(), titleTranslationKey: titleKey, selectEntries: entriesOf})
		})))
	}
	return out
}

// buildReadingListCard builds the card of a reading list entry; a tap opens it.
func (a *Area) buildReadingListCard(e agenda.ReadingListEntry) fyne.CanvasObject {
	at := ""
	if e.ItemNumber != "" {
		at = i18n.T("agenda.item", e.ItemNumber)
	}
	data := widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: e.Document.Title, Subtitle: display.JoinWithDots(at, e.MeetingTitle, display.FormatSchedule(e.Starts, time.Time{})), ShowChevron: true}
	switch e.Kind {
	case agenda.UpdateKindSchedule:
		data.Badge.Icon, data.Title = icons.Clock, e.MeetingTitle
		data.Subtitle = display.JoinWithDots(display.FormatSchedule(e.Starts, time.Time{}), a.meetingVenue(e.MeetingID))
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("reading_list.time"), widget.ChipAccent))
	case agenda.UpdateKindItem:
		data.Badge = widget.Badge{Text: e.ItemNumber}
		if data.Title = e.ItemTitle; e.ItemTitle == "" {
			data.Title = i18n.T("state.restricted")
		}
		data.Subtitle = display.JoinWithDots(e.MeetingTitle, display.FormatSchedule(e.Starts, time.Time{}))
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("reading_list.item"), widget.ChipAccent))
	case agenda.UpdateKindDocument:
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("reading_list.document"), widget.ChipAccent))
	}
	if e.UserResponsibility != "" {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("reading_list."+string(e.UserResponsibility)), widget.ChipAccent))
	}
	if e.Kind == "" || e.Kind == agenda.UpdateKindVersion {
		data.Chips = append(data.Chips, display.ReadingStatusChips(e.Document, true)...)
	}
	return widget.NewCard(data, func() { a.OpenReadingListEntry(e) })
}

// meetingVenue returns the venue of a meeting, or "" if the meeting is unknown.
func (a *Area) meetingVenue(meetingID string) string {
	if m := a.Agenda.Meeting(meetingID); m.Exists {
		return m.Place
	}
	return ""
}

// readingListPage shows a full reading list: either the recent changes, or the documents to read before a meeting.
type readingListPage struct {
	shell.BaseView
	*Area
	scroll              *widget.Scroll
	titleTranslationKey string
	selectEntries       func(agenda.ReadingListView) []agenda.ReadingListEntry
	rows                []agenda.ReadingListEntry
}

type readingListModel struct {
	Rows     []agenda.ReadingListEntry
	Language i18n.Language
}

func (v *readingListPage) Model() any {
	v.rows = roundReadingListProgress(v.selectEntries(v.Agenda.ReadingList()))
	return readingListModel{v.rows, i18n.CurrentLanguage()}
}

// roundReadingListProgress rounds the download progress of the entries to coarse steps. Without rounding, every
// downloaded document page would cause a redraw.
func roundReadingListProgress(entries []agenda.ReadingListEntry) []agenda.ReadingListEntry {
	out := make([]agenda.ReadingListEntry, len(entries))
	copy(out, entries)
	for i := range out {
		out[i].Document = display.RoundDownloadProgress([]agenda.DocumentRow{out[i].Document})[0]
	}
	return out
}

func (v *readingListPage) Title() string { return i18n.T(v.titleTranslationKey) }

func (v *readingListPage) Draw() fyne.CanvasObject {
	top := widget.NewTopBar(i18n.T("meetings.title"), v.Shell.Pop, i18n.T(v.titleTranslationKey))
	var objects []fyne.CanvasObject
	for _, e := range v.rows {
		objects = append(objects, v.buildReadingListCard(e))
	}
	if len(v.rows) == 0 {
		objects = append(objects, widget.EmptyState(icons.Check, i18n.T("reading_list.none"), "", nil))
	}
	return widget.NewTopMiddleBottomLayout(top, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...), nil)
}
