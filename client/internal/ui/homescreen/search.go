package homescreen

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
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

const (
	// maxMeetingsWithoutFilters is the largest number of meetings that the home screen lists without filters and without
	// grouping them by month.
	maxMeetingsWithoutFilters = 8
	// pastMeetingsPageSize is how many past meetings are listed initially, and how many the "show more" button adds.
	pastMeetingsPageSize = 30
	// maxFilterChoices is the maximum number of years, and also of meeting kinds, that the search offers as filters.
	maxFilterChoices = 4
)

// meetingSearch searches all meetings that the user may read, by text, year, kind and unit.
type meetingSearch struct {
	*Area
	queryField        *input.TextField
	debounceTimer     *time.Timer
	filter            reader.MeetingFilter
	maxListedMeetings int // number of past meetings listed
	resultsView       reader.MeetingSearchView
	// language is the language in which the field was built.
	language i18n.Language
}

func newMeetingSearch(a *Area) *meetingSearch {
	f := &meetingSearch{Area: a, maxListedMeetings: pastMeetingsPageSize}
	f.filter = f.snapshot().Filter
	f.buildQueryField(f.resultsView.Phrase)
	return f
}

// buildQueryField creates the search field with an initial text.
func (f *meetingSearch) buildQueryField(text string) {
	f.language, f.queryField = i18n.CurrentLanguage(), input.NewTextField("", i18n.T("search_meetings.hint"))
	f.queryField.SetText(text)
	f.queryField.OnChanged = func(string) {
		f.stopDebounceTimer()
		f.debounceTimer = time.AfterFunc(display.SearchDebounceDelay, func() { mainthread.DoAfterTap(f.search) })
	}
	f.queryField.OnSubmitted = func(string) { f.search() }
	f.queryField.OnCancelled = f.reset
}

// draw returns the search field, rebuilding it after a language change.
func (f *meetingSearch) draw() fyne.CanvasObject {
	if f.language != i18n.CurrentLanguage() {
		f.buildQueryField(f.queryField.Text())
	}
	return f.queryField
}

func (f *meetingSearch) snapshot() reader.MeetingSearchView {
	f.resultsView = f.Search.MeetingSearchResults()
	return f.resultsView
}

// stopDebounceTimer cancels the pending debounced search.
func (f *meetingSearch) stopDebounceTimer() {
	if f.debounceTimer != nil {
		f.debounceTimer.Stop()
	}
}

// search runs the search. It does nothing if the previous search succeeded and neither the query nor the filter has
// changed since then.
func (f *meetingSearch) search() {
	f.stopDebounceTimer()
	if f.snapshot(); f.queryField.Text() == f.resultsView.Phrase && f.filter == f.resultsView.Filter && f.resultsView.ErrorCode == "" {
		return
	}
	if f.Search.FindMeetings(f.filter, f.queryField.Text()) != nil {
		f.queryField.SetError(i18n.T("search.invalid"))
	}
	f.Shell.Update()
}

// reset clears the search and shows all meetings again.
func (f *meetingSearch) reset() {
	f.queryField.SetText("")
	f.stopDebounceTimer()
	f.filter, f.maxListedMeetings = reader.MeetingFilter{}, pastMeetingsPageSize
	f.Shell.Window.Canvas().Unfocus()
	_ = f.Search.FindMeetings(f.filter, "") // ending a search cannot fail
	f.Shell.Redraw()
}

// setFilter changes the filter and repeats the search.
func (f *meetingSearch) setFilter(filter reader.MeetingFilter) {
	f.filter, f.maxListedMeetings = filter, pastMeetingsPageSize
	if f.resultsView.IsActive() || filter.Unit != "" {
		f.search()
	}
	f.Shell.Redraw()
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
		caption := []string{i18n.T("search_meetings.any_year")}
		for _, y := range all {
			caption = append(caption, strconv.Itoa(y))
		}
		out = append(out, input.NewChoice(caption, slices.Index(all, f.filter.Year)+1, func(i int) {
			in := f.filter
			in.Year = append([]int{0}, all...)[i]
			f.setFilter(in)
		}))
	}
	if len(kinds) > 1 {
		all := slices.SortedFunc(maps.Keys(kinds), func(a, b string) int { return cmp.Or(kinds[b]-kinds[a], cmp.Compare(a, b)) })
		all = all[:min(len(all), maxFilterChoices)]
		out = append(out, input.NewChoice(append([]string{i18n.T("search_meetings.any_kind")}, all...), slices.Index(all, f.filter.Kind)+1, func(i int) {
			in := f.filter
			in.Kind = append([]string{""}, all...)[i]
			f.setFilter(in)
		}))
	}
	if len(f.Search.OrganizationUnits()) > 1 {
		out = append(out, f.buildUnitFilterButton())
	}
	return out
}

// buildResultList returns the meetings that match the search. For each meeting, it shows the first few places where
// the search text was found.
func (f *meetingSearch) buildResultList() []fyne.CanvasObject {
	v := f.resultsView
	out := f.statusMessages()
	for _, m := range v.Meetings {
		icon, title := icons.Calendar, m.Meeting.Title
		if meeting.IsShelfID(m.Meeting.ID) {
			icon, title = icons.BookOpen, display.ShelfTitle(m.Meeting.ID != meeting.SharedShelfID)
		}
		out = append(out, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icon}, Title: title,
			Subtitle: display.JoinWithDots(display.FormatSchedule(m.Meeting.Starts, m.Meeting.Ends), m.Meeting.Place), ShowChevron: true}, func() { f.OpenAgenda(m.Meeting.ID) }))
		var rows []fyne.CanvasObject
		pages, caption := 0, ""
		for _, p := range m.Hits {
			if p.In == protocol.HitInMeeting {
				continue // already shown on the card
			}
			if label := display.SearchHitLabel(p); label != caption {
				caption = label
				rows = append(rows, widget.WithPadding(0, 4, widget.NewText(label, widget.StyleSecondary)))
			}
			number := ""
			if p.Page > 0 {
				number = strconv.Itoa(p.Page)
			}
			if p.In == protocol.HitInPage {
				pages++
			}
			rows = append(rows, widget.NewDocumentExcerptRow(number, p.Before, p.Match, p.After, false, func() { f.OpenSearchHit(m.Meeting.ID, p, v.Phrase) }))
		}
		if m.Pages > pages {
			rows = append(rows, widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.N("search_meetings.pages", m.Pages), widget.ButtonTinted, func() { f.OpenAllSearchHits(m.Meeting.ID, f.resultsView.Phrase) })))
		}
		if len(rows) > 0 {
			out = append(out, widget.Column(0, rows...))
		}
	}
	if v.HasMore && !v.IsSearching {
		out = append(out, widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("search_meetings.more"), widget.ButtonTinted, f.Search.FindMoreMeetings)))
	}
	return out
}

// statusMessages returns the progress, empty-result and error messages of the search.
func (f *meetingSearch) statusMessages() (out []fyne.CanvasObject) {
	v := f.resultsView
	switch {
	case v.ErrorCode != "":
		out = append(out, widget.NewBanner(widget.BannerError, i18n.Refusal(v.ErrorCode), i18n.T("common.retry"), f.search))
	case v.IsSearching && len(v.Meetings) == 0:
		out = append(out, widget.NewText(i18n.T("search.busy"), widget.StyleSecondary))
	case len(v.Meetings) == 0 && v.Phrase == "":
		out = append(out, widget.NewText(i18n.T("search_meetings.none"), widget.StyleStrong))
	case len(v.Meetings) == 0:
		out = append(out, widget.NewText(i18n.T("search.none", v.Phrase), widget.StyleStrong))
	}
	if v.SearchedCacheOnly {
		out = append(out, widget.NewBanner(widget.BannerOffline, i18n.T("search_meetings.kept"), "", nil))
	}
	return out
}

// buildUnitFilterButton returns the button that shows the unit filter and opens the unit picker.
func (f *meetingSearch) buildUnitFilterButton() fyne.CanvasObject {
	caption := f.filter.Unit
	if caption == "" {
		caption = i18n.T("search_meetings.any_unit")
	}
	return widget.NewWrappingRow(theme.Gap, widget.NewButton(caption, widget.ButtonTinted, func() {
		f.Shell.Push(&organizationUnitPicker{meetingSearch: f, scroll: pane.NewScroll()})
	}).WithIcon(icons.ChevronDown))
}

// organizationUnitPicker is the screen for choosing the organizational unit by which meetings are filtered.
type organizationUnitPicker struct {
	shell.BaseView
	meetingSearch *meetingSearch
	units         []string
	scroll        *widget.Scroll
}

func (v *organizationUnitPicker) Model() any {
	v.units = v.meetingSearch.Search.OrganizationUnits()
	return v.units
}

func (v *organizationUnitPicker) Title() string { return i18n.T("search_meetings.unit") }

func (v *organizationUnitPicker) Draw() fyne.CanvasObject {
	objects := []fyne.CanvasObject{v.row(i18n.T("search_meetings.any_unit"), "")}
	for _, unit := range v.units {
		objects = append(objects, v.row(unit, unit))
	}
	return widget.NewTopMiddleBottomLayout(widget.NewTopBar(i18n.T("meetings.title"), v.meetingSearch.Shell.Pop, i18n.T("search_meetings.unit")), pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...), nil)
}

func (v *organizationUnitPicker) row(caption, unit string) fyne.CanvasObject {
	mark := widget.Badge{Icon: icons.Users}
	if v.meetingSearch.filter.Unit == unit {
		mark = widget.Badge{ShowsCheckMark: true}
	}
	return widget.NewCard(widget.CardData{Badge: mark, Title: caption, Compact: true}, func() {
		in := v.meetingSearch.filter
		in.Unit = unit
		v.meetingSearch.Shell.Pop()
		v.meetingSearch.setFilter(in)
	})
}
