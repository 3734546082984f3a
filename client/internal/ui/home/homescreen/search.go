package homescreen

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/office/taskscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

const (
	// maxMeetingsWithoutFilters is the largest number of past meetings that are listed without filters and without
	// grouping them by month.
	maxMeetingsWithoutFilters = 8
	// pastMeetingsPageSize is how many past meetings are listed initially, and how many the "show more" button adds.
	pastMeetingsPageSize = 30
	// maxFilterChoices is the maximum number of years, and also of meeting kinds, that the search offers as filters.
	maxFilterChoices = 4
)

// searchable is embedded, in place of shell.Env, by the pages on which Ctrl+F opens the search.
type searchable struct{ shell.Env }

// StartSearch implements shell.SearchShortcutHandler.
func (s searchable) StartSearch() { s.Shell.OpenPlace(shell.PlaceSearch) }

// OpenSearch shows the search page with the focus in its field.
func OpenSearch(env shell.Env) {
	f := &searchPage{Env: env, scroll: pane.NewScroll()}
	f.model.filter = f.snapshot().Filter
	f.buildQueryField(f.model.results.Phrase)
	env.Shell.Push(f)
	f.StartSearch()
}

// searchPage searches everything that the user may read, by text, year, kind and unit. It matches tasks itself; the other
// results come from reader.Service.
type searchPage struct {
	pane.BaseView
	shell.Env
	queryField    *input.TextField
	debounceTimer *time.Timer
	destinations  []destination
	model         searchModel
	scroll        *widget.Scroll
}

type searchModel struct {
	filter        reader.MeetingFilter
	results       reader.MeetingSearchView
	tasks         []tasks.TaskRow
	showsAllTasks bool
	// destinationTitles stands for searchPage.destinations, whose functions cannot be compared.
	destinationTitles []string
}

func (f *searchPage) Title() string { return i18n.T("common.search") }

func (f *searchPage) StartSearch() { f.Shell.Window.Canvas().Focus(f.queryField.Focusable()) }

func (f *searchPage) TypedRune(r rune) {
	f.StartSearch()
	f.queryField.Focusable().TypedRune(r)
}

func (f *searchPage) Close() {
	f.stopDebounceTimer()
	_ = f.Reader.FindMeetings(reader.MeetingFilter{}, "") // ending a search cannot fail
}

func (f *searchPage) Model() any {
	f.model.tasks = nil
	if f.snapshot().Phrase != "" && f.model.filter == (reader.MeetingFilter{}) { // the filters select meetings
		f.model.tasks = f.Tasks.Board().Find(f.model.results.Phrase)
	}

	f.destinations = findDestinations(f.Env, f.queryField.Text())
	f.model.destinationTitles = nil
	for _, d := range f.destinations {
		f.model.destinationTitles = append(f.model.destinationTitles, d.title)
	}

	return f.model
}

func (f *searchPage) Draw() fyne.CanvasObject {
	objects := append([]fyne.CanvasObject{f.queryField}, filterChoices(f.Agenda.Meetings().Past, f.model.filter, f.setFilter)...)
	if len(f.Reader.OrganizationUnits()) > 1 {
		objects = append(objects, f.buildUnitFilterButton())
	}
	if len(f.destinations) > 0 {
		objects = slices.Insert(objects, 1, f.buildDestinations())
	}

	if f.model.results.IsActive() {
		objects = slices.Concat(objects, f.buildTasks(), f.buildResultList())
	} else {
		objects = append(objects, widget.NewText(i18n.T("search_meetings.help"), widget.StyleSecondary))
	}

	return f.Shell.ListPage(widget.PageHeader{Title: f.Title(), OnBack: f.Shell.GoBack}, agenda.Status{}, f.scroll, objects...)
}

// submit searches. With a mouse, where the search needs no Enter key, it goes to the only destination, if there is one.
func (f *searchPage) submit(typed string) {
	if found := findDestinations(f.Env, typed); len(found) == 1 && theme.HasMouseDensity() {
		found[0].open()
		return
	}
	f.search()
}

// buildTasks lists the matching tasks. They come first, so that the server's later answer does not move them.
func (f *searchPage) buildTasks() []fyne.CanvasObject {
	const shownAtFirst = 3
	var rows []fyne.CanvasObject
	for i, r := range f.model.tasks {
		if i == shownAtFirst && !f.model.showsAllTasks {
			showAll := func() {
				f.model.showsAllTasks = true
				f.Shell.Redraw()
			}
			rows = append(rows, widget.NewCard(widget.CardData{Title: i18n.T("inbox.all", len(f.model.tasks))}, showAll))
			break
		}
		rows = append(rows, taskscreen.TaskCard(f.Env, r))
	}

	if len(rows) == 0 {
		return nil
	}

	return section(i18n.T("place.tasks"), widget.Column(0, rows...))
}

// buildQueryField creates the search field with an initial text.
func (f *searchPage) buildQueryField(text string) {
	f.queryField = input.NewSearchField("search_meetings.hint")
	f.queryField.SetText(text)
	f.queryField.OnChanged = func(string) {
		f.stopDebounceTimer()
		f.debounceTimer = time.AfterFunc(display.SearchDebounceDelay, func() { mainthread.DoAfterTap(f.search) })
	}
	f.queryField.OnSubmitted = f.submit
	f.queryField.OnCancelled = f.Shell.GoBack
}

func (f *searchPage) snapshot() reader.MeetingSearchView {
	f.model.results = f.Reader.MeetingSearchResults()
	return f.model.results
}

// stopDebounceTimer cancels the pending debounced search.
func (f *searchPage) stopDebounceTimer() {
	if f.debounceTimer != nil {
		f.debounceTimer.Stop()
	}
}

// search runs the search. It does nothing if the previous search succeeded and neither the query nor the filter has
// changed since then.
func (f *searchPage) search() {
	f.stopDebounceTimer()
	f.snapshot()
	if f.queryField.Text() == f.model.results.Phrase && f.model.filter == f.model.results.Filter && f.model.results.ErrorCode == "" {
		return
	}
	if f.Reader.FindMeetings(f.model.filter, f.queryField.Text()) != nil {
		f.queryField.SetError(i18n.T("search.invalid"))
	}

	f.Shell.Update()
}

// setFilter changes the filter and repeats the search.
func (f *searchPage) setFilter(filter reader.MeetingFilter) {
	f.model.filter = filter
	if f.model.results.IsActive() || filter.Unit != "" {
		f.search()
	}
	f.Shell.Redraw()
}

// filterChoices returns the year and kind filters. A filter with fewer than two values is omitted.
func filterChoices(past []agenda.MeetingRow, filter reader.MeetingFilter, set func(reader.MeetingFilter)) (out []fyne.CanvasObject) {
	years := map[int]int{}
	kinds := map[string]int{}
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

		out = append(out, input.NewChoice(caption, slices.Index(all, filter.Year)+1, func(i int) {
			in := filter
			in.Year = append([]int{0}, all...)[i]
			set(in)
		}))
	}

	if len(kinds) > 1 {
		all := slices.SortedStableFunc(maps.Keys(kinds), func(a, b string) int { return cmp.Or(kinds[b]-kinds[a], cmp.Compare(a, b)) })
		all = all[:min(len(all), maxFilterChoices)]
		out = append(out,
			input.NewChoice(append([]string{i18n.T("search_meetings.any_kind")}, all...), slices.Index(all, filter.Kind)+1, func(i int) {
				in := filter
				in.Kind = append([]string{""}, all...)[i]
				set(in)
			}),
		)
	}

	return out
}

// buildResultList returns the meetings that match the search. For each meeting, it shows the first few places where
// the search text was found.
func (f *searchPage) buildResultList() []fyne.CanvasObject {
	v := f.model.results
	out := f.statusMessages()
	for _, m := range v.Meetings {
		if f.isDestination(m) {
			continue
		}

		out = append(out, f.matchCard(m))
		var rows []fyne.CanvasObject
		pages := 0
		caption := ""
		for _, p := range m.Hits {
			if p.In == protocol.HitInMeeting && p.Fit != text.WordsFit {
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

			rows = append(rows, widget.NewExcerptRow(number, p.Parts(), false, func() { f.openHit(m, p) }))
		}

		if m.Pages > pages && !m.External {
			rows = append(rows, widget.NewWrappingRow(
				theme.Gap,
				widget.NewButton(i18n.N("search_meetings.pages", m.Pages), widget.ButtonTinted, func() {
					f.Shell.Go(route.SearchResults{Meeting: m.Meeting.ID, Phrase: f.model.results.Phrase})
				}),
			))
		}

		if len(rows) > 0 {
			out = append(out, widget.Column(0, rows...))
		}
	}

	if v.HasMore && !v.IsSearching {
		out = append(out, widget.NewWrappingRow(theme.Gap, widget.NewButton(
			i18n.T("search_meetings.more"),
			widget.ButtonTinted,
			f.Reader.FindMoreMeetings,
		)))
	}

	return out
}

// isDestination reports whether a match only repeats a document that was found by its number.
func (f *searchPage) isDestination(m protocol.MeetingMatch) bool {
	return slices.ContainsFunc(f.destinations, func(d destination) bool { return d.meetingID == m.Meeting.ID }) &&
		len(m.Hits) == 1 &&
		m.Hits[0].Official != ""
}

// matchCard returns the row of the meeting, poll or shelf above its hits.
func (f *searchPage) matchCard(m protocol.MeetingMatch) fyne.CanvasObject {
	data := widget.CardData{
		Badge:       widget.Badge{Icon: icons.Calendar},
		Title:       m.Meeting.Title,
		ShowChevron: !m.External,
		Subtitle:    display.JoinWithDots(display.FormatSchedule(m.Meeting.Starts, m.Meeting.Ends), m.Meeting.Place),
	}

	switch {
	case m.External:
		return widget.NewCard(data, nil)
	case m.IsPoll():
		data.Badge.Icon = icons.MessageSquareText
		data.Subtitle = display.JoinWithDots(i18n.T("consultation.title"), data.Subtitle)
	case meeting.IsShelfID(m.Meeting.ID):
		data.Badge.Icon = icons.Library
		data.Title = display.ShelfTitle(m.Meeting.ID != meeting.SharedShelfID)
	}

	return widget.NewCard(data, func() { f.Shell.Go(route.Meeting{ID: m.Meeting.ID}) })
}

func (f *searchPage) openHit(m protocol.MeetingMatch, hit protocol.MeetingHit) {
	switch {
	case hit.Official != "":
		f.Shell.Go(route.ListedOfficialDocument{Meeting: m.Meeting.ID, Ref: hit.OfficialRef(), Page: hit.Page, IsExternal: m.External})
	case m.IsPoll() && hit.Document == "":
		f.Shell.Go(route.Poll{ID: m.Meeting.ID})
	default:
		f.Shell.Go(route.SearchHit{Meeting: m.Meeting.ID, Hit: hit, Phrase: f.model.results.Phrase})
	}
}

// statusMessages returns the progress, empty-result and error messages of the search.
func (f *searchPage) statusMessages() (out []fyne.CanvasObject) {
	v := f.model.results
	switch {
	case v.ErrorCode != "":
		out = append(out, widget.NewBanner(widget.BannerError, i18n.Refusal(v.ErrorCode), i18n.T("common.retry"), f.search))
	case v.IsSearching && len(v.Meetings) == 0:
		out = append(out, widget.NewText(i18n.T("search.busy"), widget.StyleSecondary))
	case len(v.Meetings) == 0 && v.Phrase == "":
		out = append(out, widget.NewText(i18n.T("search_meetings.none"), widget.StyleBody))
	case len(v.Meetings)+len(f.model.tasks)+len(f.destinations) == 0:
		out = append(out, widget.NewText(i18n.T("search.none", v.Phrase), widget.StyleBody))
	}

	if v.SearchedCacheOnly {
		out = append(out, widget.NewBanner(widget.BannerOffline, i18n.T("search_meetings.kept"), "", nil))
	}

	return out
}

// buildUnitFilterButton returns the button that shows the unit filter and opens the unit picker.
func (f *searchPage) buildUnitFilterButton() fyne.CanvasObject {
	caption := f.model.filter.Unit
	if caption == "" {
		caption = i18n.T("search_meetings.any_unit")
	}
	return widget.NewWrappingRow(theme.Gap, widget.NewButton(caption, widget.ButtonTinted, func() {
		f.Shell.Push(&organizationUnitPicker{page: f, scroll: pane.NewScroll()})
	}).WithIcon(icons.ChevronDown))
}

// organizationUnitPicker is the screen for choosing the organizational unit by which meetings are filtered.
type organizationUnitPicker struct {
	pane.PanelView
	page   *searchPage
	units  []string
	scroll *widget.Scroll
}

func (v *organizationUnitPicker) Model() any {
	v.units = v.page.Reader.OrganizationUnits()
	return v.units
}

func (v *organizationUnitPicker) Title() string { return i18n.T("search_meetings.unit") }

func (v *organizationUnitPicker) Draw() fyne.CanvasObject {
	objects := []fyne.CanvasObject{v.row(i18n.T("search_meetings.any_unit"), "")}
	for _, unit := range v.units {
		objects = append(objects, v.row(unit, unit))
	}

	return v.page.Shell.ColumnPage(i18n.T("search_meetings.unit"), v.scroll, pane.ListWidth, objects...)
}

func (v *organizationUnitPicker) row(caption, unit string) fyne.CanvasObject {
	mark := widget.Badge{Icon: icons.Users}
	if v.page.model.filter.Unit == unit {
		mark = widget.Badge{ShowsCheckMark: true}
	}

	return widget.NewCard(widget.CardData{Badge: mark, Title: caption, Compact: true}, func() {
		in := v.page.model.filter
		in.Unit = unit
		v.page.Shell.Pop()
		v.page.setFilter(in)
	})
}
