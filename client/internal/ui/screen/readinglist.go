package screen

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// maxToReadPreview is how many entries of each reading list the home screen shows. A button opens the full list.
const maxToReadPreview = 3

// toReadSection returns the first entries of a reading list and a button for the full list, or nil if the list is
// empty.
func (s *Shell) toReadSection(key string, all func(agenda.ToReadView) []agenda.ToReadEntry, seen agenda.ToReadView) []fyne.CanvasObject {
	rows := all(seen)
	if len(rows) == 0 {
		return nil
	}
	out := []fyne.CanvasObject{widget.Inset(0, 6, widget.NewText(i18n.T(key), widget.StyleHeading))}
	for _, e := range rows[:min(len(rows), maxToReadPreview)] {
		out = append(out, s.toReadCard(e))
	}
	if len(rows) > maxToReadPreview {
		out = append(out, widget.Flow(theme.Gap, widget.NewButton(i18n.N("toread.all", len(rows)), widget.Outlined, func() {
			s.push(&toReadPage{shell: s, scroll: newScroll(), key: key, all: all})
		})))
	}
	return out
}

// toReadCard builds the card of a reading list entry; a tap opens it.
func (s *Shell) toReadCard(e agenda.ToReadEntry) fyne.CanvasObject {
	at := ""
	if e.Number != "" {
		at = i18n.T("agenda.item", e.Number)
	}
	data := widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: e.Document.Title, Subtitle: joinWithDots(at, e.Title, formatSchedule(e.Starts, time.Time{})), Chevron: true}
	switch e.Kind {
	case agenda.UpdateSchedule:
		data.Badge.Icon, data.Title = icons.Clock, e.Title
		data.Subtitle = joinWithDots(formatSchedule(e.Starts, time.Time{}), s.venueOf(e.Meeting))
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("toread.time"), widget.ChipNotice))
	case agenda.UpdateItem:
		data.Badge = widget.Badge{Text: e.Number}
		if data.Title = e.ItemTitle; e.ItemTitle == "" {
			data.Title = i18n.T("state.restricted")
		}
		data.Subtitle = joinWithDots(e.Title, formatSchedule(e.Starts, time.Time{}))
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("toread.item"), widget.ChipNotice))
	case agenda.UpdateDocument:
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("toread.document"), widget.ChipNotice))
	}
	if e.Duty != "" {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("toread."+string(e.Duty)), widget.ChipAccent))
	}
	if e.Kind == "" || e.Kind == agenda.UpdateVersion {
		data.Chips = append(data.Chips, progressChips(e.Document, true)...)
	}
	return widget.NewCard(data, func() { s.openToReadEntry(e) })
}

// venueOf returns the venue of a meeting, or "" if the meeting is unknown.
func (s *Shell) venueOf(id string) string {
	if m := s.actions.Meeting(id); m.Exists {
		return m.Place
	}
	return ""
}

// openToReadEntry opens the agenda and then the entry's document or item on top of it.
func (s *Shell) openToReadEntry(e agenda.ToReadEntry) {
	s.push(newAgendaPage(s, e.Meeting))
	switch {
	case e.Document.ID != "":
		s.openDocument(e.Meeting, e.Document)
	case e.Item != "":
		for _, i := range s.actions.Meeting(e.Meeting).Items {
			if i.ID == e.Item && i.Readable {
				s.push(newItemPage(s, e.Meeting, e.Item))
			}
		}
	}
}

// progressChips returns a chip if the document has a newer version than the one read or, with untouched set, if it was
// never opened.
func progressChips(d agenda.DocumentRow, untouched bool) []*widget.Chip {
	switch {
	case d.HasUnreadVersion():
		return []*widget.Chip{widget.NewChip(i18n.T("toread.version"), widget.ChipNotice).WithIcon(icons.RefreshCw)}
	case d.ReadPage == 0 && untouched:
		return []*widget.Chip{widget.NewChip(i18n.T("toread.unread"), widget.ChipNeutral)}
	}
	return nil
}

// progressText describes how far a document was read, or returns "" if it is unread.
func progressText(d agenda.DocumentRow) string {
	switch {
	case d.HasUnreadVersion():
		return i18n.T("toread.read_old", d.ReadPage)
	case d.ReadPage > 0:
		return i18n.T("toread.read_to", d.ReadPage)
	}
	return ""
}

// toReadPage shows a full reading list: the news, or the documents to read first.
type toReadPage struct {
	baseView
	shell  *Shell
	scroll *widget.Scroll
	key    string
	all    func(agenda.ToReadView) []agenda.ToReadEntry
	rows   []agenda.ToReadEntry
}

type toReadModel struct {
	Rows     []agenda.ToReadEntry
	Language i18n.Language
}

func (v *toReadPage) model() any {
	v.rows = quantizeToRead(v.all(v.shell.actions.ToRead()))
	return toReadModel{v.rows, i18n.Current()}
}

// quantizeToRead rounds the download progress of the entries, so that each loaded page does not cause a redraw.
func quantizeToRead(all []agenda.ToReadEntry) []agenda.ToReadEntry {
	out := make([]agenda.ToReadEntry, len(all))
	copy(out, all)
	for i := range out {
		out[i].Document = quantizeProgress([]agenda.DocumentRow{out[i].Document})[0]
	}
	return out
}

func (v *toReadPage) name() string { return i18n.T(v.key) }

func (v *toReadPage) draw() fyne.CanvasObject {
	top := widget.NewTopBar(i18n.T("meetings.title"), v.shell.pop, i18n.T(v.key))
	var objects []fyne.CanvasObject
	for _, e := range v.rows {
		objects = append(objects, v.shell.toReadCard(e))
	}
	if len(v.rows) == 0 {
		objects = append(objects, widget.EmptyState(icons.Check, i18n.T("toread.none"), "", nil))
	}
	return widget.Frame(top, scrollBody(v.scroll, listWidth, objects...), nil)
}
