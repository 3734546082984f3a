package screen

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

const (
	// maxMeetingsWithoutSearch is the longest meeting list that has no search field.
	maxMeetingsWithoutSearch = 8
	// pastMeetingsPageSize is how many past meetings are listed at first and added by each "more".
	pastMeetingsPageSize = 30
	// maxFilterChoices limits the years and the meeting kinds offered as filters.
	maxFilterChoices = 4
	// searchTargetTimeout is how long to wait for the data of a selected search result.
	searchTargetTimeout = 15 * time.Second
)

// meetingSearch searches all meetings that the user may read, by text, year, kind and unit.
type meetingSearch struct {
	shell  *Shell
	field  *input.TextField
	timer  *time.Timer
	filter reader.MeetingFilter
	limit  int // number of past meetings listed
	data   reader.MeetingSearchView
	// language is the language in which the field was built.
	language i18n.Language
}

func newMeetingSearch(s *Shell) *meetingSearch {
	f := &meetingSearch{shell: s, limit: pastMeetingsPageSize}
	f.filter = f.snapshot().Filter
	f.buildField(f.data.Phrase)
	return f
}

// buildField creates the search field with an initial text.
func (f *meetingSearch) buildField(text string) {
	f.language, f.field = i18n.Current(), input.NewTextField("", i18n.T("finding.hint"))
	f.field.SetText(text)
	f.field.OnChanged = func(string) {
		f.stopTimer()
		f.timer = time.AfterFunc(searchDebounce, func() { mainthread.Do(f.search) })
	}
	f.field.OnSubmitted = func(string) { f.search() }
	f.field.OnCancelled = f.reset
}

// draw returns the search field, rebuilding it after a language change.
func (f *meetingSearch) draw() fyne.CanvasObject {
	if f.language != i18n.Current() {
		f.buildField(f.field.Text())
	}
	return f.field
}

func (f *meetingSearch) snapshot() reader.MeetingSearchView {
	f.data = f.shell.actions.MeetingSearchResults()
	return f.data
}

// stopTimer cancels the pending debounced search.
func (f *meetingSearch) stopTimer() {
	if f.timer != nil {
		f.timer.Stop()
	}
}

// search runs the search unless the query and filter are unchanged and the last search succeeded.
func (f *meetingSearch) search() {
	f.stopTimer()
	if f.snapshot(); f.field.Text() == f.data.Phrase && f.filter == f.data.Filter && f.data.Code == "" {
		return
	}
	if f.shell.actions.FindMeetings(f.filter, f.field.Text()) != "" {
		f.field.SetError(i18n.T("search.invalid"))
	}
	f.shell.Update()
}

// reset clears the search and shows all meetings again.
func (f *meetingSearch) reset() {
	f.field.SetText("")
	f.stopTimer()
	f.filter, f.limit = reader.MeetingFilter{}, pastMeetingsPageSize
	f.shell.window.Canvas().Unfocus()
	f.shell.actions.FindMeetings(f.filter, "")
	f.shell.redraw()
}

// setFilter changes the filter and repeats the search.
func (f *meetingSearch) setFilter(in reader.MeetingFilter) {
	f.filter, f.limit = in, pastMeetingsPageSize
	if f.data.IsActive() || in.Unit != "" {
		f.search()
	}
	f.shell.redraw()
}

// filterControls returns the year, kind and unit filters. A filter with fewer than two values is omitted.
func (f *meetingSearch) filterControls(past []agenda.MeetingRow) (out []fyne.CanvasObject) {
	years, kinds := map[int]int{}, map[string]int{}
	for _, m := range past {
		if !m.Starts.IsZero() {
			years[m.Starts.Local().Year()]++
		}
		if m.Kind != "" {
			kinds[m.Kind]++
		}
	}
	if len(years) > 1 {
		all := slices.Sorted(maps.Keys(years))
		slices.Reverse(all)
		all = all[:min(len(all), maxFilterChoices)]
		said := []string{i18n.T("finding.any_year")}
		for _, y := range all {
			said = append(said, strconv.Itoa(y))
		}
		out = append(out, input.NewChoice(said, slices.Index(all, f.filter.Year)+1, func(i int) {
			in := f.filter
			in.Year = append([]int{0}, all...)[i]
			f.setFilter(in)
		}))
	}
	if len(kinds) > 1 {
		all := slices.SortedFunc(maps.Keys(kinds), func(a, b string) int { return cmp.Or(kinds[b]-kinds[a], cmp.Compare(a, b)) })
		all = all[:min(len(all), maxFilterChoices)]
		out = append(out, input.NewChoice(append([]string{i18n.T("finding.any_kind")}, all...), slices.Index(all, f.filter.Kind)+1, func(i int) {
			in := f.filter
			in.Kind = append([]string{""}, all...)[i]
			f.setFilter(in)
		}))
	}
	if len(f.shell.actions.Units()) > 1 {
		out = append(out, f.unitButton())
	}
	return out
}

// results returns the matching meetings, each with its first hits.
func (f *meetingSearch) results() []fyne.CanvasObject {
	v := f.data
	out := f.statusMessages()
	for _, m := range v.Meetings {
		out = append(out, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Calendar}, Title: m.Meeting.Title,
			Subtitle: joinWithDots(formatSchedule(m.Meeting.Starts, m.Meeting.Ends), m.Meeting.Place), Chevron: true}, func() { f.shell.push(newAgendaPage(f.shell, m.Meeting.ID)) }))
		var rows []fyne.CanvasObject
		pages, said := 0, ""
		for _, p := range m.Hits {
			if p.In == protocol.InMeeting {
				continue // already shown on the card
			}
			if label := hitLabel(p); label != said {
				said = label
				rows = append(rows, widget.Inset(0, 4, widget.NewText(label, widget.StyleSecondary)))
			}
			number := ""
			if p.In == protocol.InPage {
				number, pages = strconv.Itoa(p.Page), pages+1
			}
			rows = append(rows, widget.NewExcerpt(number, p.Before, p.Match, p.After, false, func() { f.shell.openSearchHit(m.Meeting.ID, p, v.Phrase) }))
		}
		if m.Pages > pages {
			rows = append(rows, widget.Flow(theme.Gap, widget.NewButton(i18n.N("finding.pages", m.Pages), widget.Outlined, func() { f.showAllHits(m.Meeting.ID) })))
		}
		if len(rows) > 0 {
			out = append(out, widget.Column(0, rows...))
		}
	}
	if v.More && !v.Busy {
		out = append(out, widget.Flow(theme.Gap, widget.NewButton(i18n.T("finding.more"), widget.Outlined, f.shell.actions.FindMoreMeetings)))
	}
	return out
}

// showAllHits shows every hit in the documents of one meeting.
func (f *meetingSearch) showAllHits(id string) {
	f.shell.push(newAgendaPage(f.shell, id))
	f.shell.actions.Search(id, reader.SearchScope{}, f.data.Phrase)
	f.shell.push(newSearchScreen(f.shell, id))
}

// hitLabel returns the label that locates a search hit in its meeting.
func hitLabel(p protocol.MeetingHit) string {
	at := i18n.T("agenda.item", p.Number)
	switch p.In {
	case protocol.InPage:
		return joinWithDots(at, p.Title)
	case protocol.InConclusion:
		return joinWithDots(at, i18n.T("finding.conclusion"))
	}
	return at
}

// statusMessages returns the progress, empty-result and error messages of the search.
func (f *meetingSearch) statusMessages() (out []fyne.CanvasObject) {
	v := f.data
	switch {
	case v.Code != "":
		out = append(out, widget.NewBanner(widget.BannerError, i18n.Refusal(v.Code), i18n.T("common.retry"), f.search))
	case v.Busy && len(v.Meetings) == 0:
		out = append(out, widget.NewText(i18n.T("search.busy"), widget.StyleSecondary))
	case len(v.Meetings) == 0 && v.Phrase == "":
		out = append(out, widget.NewText(i18n.T("finding.none"), widget.StyleStrong))
	case len(v.Meetings) == 0:
		out = append(out, widget.NewText(i18n.T("search.none", v.Phrase), widget.StyleStrong))
		if v.Exact {
			out = append(out, widget.NewText(i18n.T("search.none_exact"), widget.StyleSecondary))
		}
	}
	if v.Offline {
		out = append(out, widget.NewBanner(widget.BannerOffline, i18n.T("finding.kept"), "", nil))
	}
	return out
}

// searchTarget is a selected search hit whose meeting may still be loading.
type searchTarget struct {
	meeting  string
	at       protocol.MeetingHit
	deadline time.Time
}

// openSearchHit opens the agenda and then the search hit on top of it, with the matching text highlighted.
func (s *Shell) openSearchHit(id string, at protocol.MeetingHit, typed string) {
	s.pendingTarget = &searchTarget{id, at, time.Now().Add(searchTargetTimeout)}
	s.actions.Search(id, reader.SearchScope{}, typed)
	s.push(newAgendaPage(s, id))
	s.openPendingTarget()
}

// openPendingTarget opens the pending search hit once its data has loaded. It gives up on timeout or if the user
// navigates elsewhere.
func (s *Shell) openPendingTarget() {
	g := s.pendingTarget
	if g == nil {
		return
	}
	v, ok := s.top().(*agendaPage)
	if !ok || v.id != g.meeting || time.Now().After(g.deadline) {
		s.pendingTarget = nil
		return
	}
	item, doc := meeting.ItemID(g.at.Item), meeting.DocumentID(g.at.Document)
	if doc != "" {
		if s.actions.OpenDocument(g.meeting, item, doc, g.at.Version, g.at.Page) == "" {
			s.pendingTarget = nil
			s.push(newReaderPage(s, g.meeting))
		}
		return
	}
	for _, i := range s.actions.Meeting(g.meeting).Items {
		if i.ID == item && i.Readable {
			s.pendingTarget = nil
			s.push(newItemPage(s, g.meeting, item))
			return
		}
	}
}
