package homescreen

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/home/inbox"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/meeting/cover"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// How many rows each list of the home screen shows.
const maxInboxRows, maxStartedRows, maxScheduleRows = 4, 2, 4

// maxInboxRowsAtDesk keeps the table of what others owe in view.
const maxInboxRowsAtDesk = 3

// Page is the home screen: the next meeting, the inbox, what others owe, the documents being read and the coming meetings.
type Page struct {
	pane.LiveView
	searchable
	data    homeModel
	scroll  *widget.Scroll
	waiting *waitingSection
}

// NewPage returns the home screen.
func NewPage(env shell.Env) *Page {
	scroll := pane.NewScroll()
	return &Page{searchable: searchable{env}, scroll: scroll, waiting: newWaitingSection(env, scroll)}
}

type homeModel struct {
	IsWide   bool
	Office   string
	Meetings agenda.MeetingsView
	Next     nextMeeting
	Inbox    []inbox.Row
	Waiting  []protocol.WaitingRow
	Started  []agenda.ReadingListEntry
	// HasWaitingBar means that something waits for the chair in the sitting, so an empty inbox must not deny it.
	HasWaitingBar bool
}

// Model implements pane.View.
func (v *Page) Model() any {
	meetings := v.Agenda.Meetings()
	reading := v.Agenda.ReadingList()
	v.data = homeModel{
		Office:        v.Shell.RoomName(),
		Meetings:      meetings,
		Inbox:         Inbox(v.Env, meetings),
		Waiting:       v.Owed.Waiting(),
		Next:          loadNextMeeting(v.Env, meetings.Next(), reading.PriorityDocuments),
		HasWaitingBar: v.Shell.HasFooter(),
	}

	v.data.IsWide = v.Shell.FitsWidth(pane.MinWidthForSidebar)
	for _, e := range reading.Started[:min(len(reading.Started), maxStartedRows)] {
		e.Document = withoutProgress(e.Document)
		v.data.Started = append(v.data.Started, e)
	}

	return v.data
}

// Title implements pane.View.
func (v *Page) Title() string { return i18n.T("place.home") }

// TypedRune starts a search with the typed character.
func (v *Page) TypedRune(r rune) {
	if r == ' ' {
		return
	}
	v.StartSearch()
	if search, ok := v.Shell.TopView().(*searchPage); ok {
		search.TypedRune(r)
	}
}

// Draw implements pane.View.
func (v *Page) Draw() fyne.CanvasObject {
	column := v.buildBody()

	width := float32(1280)
	if v.isDesk() {
		width = 1900
	}

	padding := float32(28)
	if v.Shell.IsCompact() {
		padding = 16
	}

	pane.SetScrollContent(v.scroll, widget.MaxWidth(width, widget.WithPadding(padding, 4, column)))
	header := widget.MaxWidth(width, widget.WithPadding(padding, padding/2-2, v.buildHeader()))
	return widget.NewTopMiddleBottomLayout(header, v.Shell.WithStatus(v.scroll, v.data.Meetings.Status), nil)
}

// buildBody gives what others owe the middle of a desk's screen. On other screens, it comes last.
func (v *Page) buildBody() fyne.CanvasObject {
	var next fyne.CanvasObject
	if v.data.Next.ID != "" {
		next = v.buildNextMeeting()
	} else {
		next = widget.NewPanel(emptyState(v.data.Meetings, deskButton(v.Env, v.data.Meetings)))
	}

	column := widget.Column(theme.Gap, next)
	own := v.buildInbox()
	waiting := v.waiting.build(v.data.Waiting, v.data.Meetings.Today)
	schedule := v.buildSchedule()
	if v.isDesk() {
		if len(own) == 0 {
			own, schedule = schedule, nil
		}
		column = widget.Column(theme.Gap, pane.WithSideColumn(next, widget.Column(theme.Gap, own...), 400, 680))
		column.Add(widget.Column(8, waiting...))
		own = nil
		waiting = nil
	}

	lists := widget.Column(theme.Gap, append(own, v.buildStarted()...)...)
	if len(schedule) > 0 {
		lists = pane.WithSideColumn(lists, widget.Column(theme.Gap, schedule...), 480, 330)
	}
	if v.data.Meetings.Loaded || len(v.data.Inbox) > 0 {
		column.Add(lists)
	}
	if len(waiting) > 0 {
		column.Add(widget.Column(8, waiting...))
	}
	return column
}

// isDesk reports whether the screen is that of a user at a desk who waits for others.
func (v *Page) isDesk() bool { return v.Shell.ShowsTables() && len(v.data.Waiting) > 0 }

func (v *Page) buildHeader() fyne.CanvasObject {
	var search fyne.CanvasObject = widget.NewIconButton(icons.Search, i18n.T("common.search"), v.StartSearch).WithoutLabel()
	if v.Shell.IsTinyWidth() { // the name would push the meeting off the screen
		return widget.Row(0, 1, v.Shell.Mark(), widget.Column(0), search)
	}
	if v.Shell.IsCompact() {
		return widget.Row(theme.Gap, 1, v.Shell.Mark(), widget.NewText(v.data.Office, widget.StyleStrong), search)
	}
	if v.data.IsWide {
		search = widget.NewButton(i18n.T("common.search"), widget.ButtonTinted, v.StartSearch).WithIcon(icons.Search)
	}

	above := widget.NewText(display.JoinWithDots(v.data.Office, i18n.FormatDate(v.data.Meetings.Today)), widget.StyleSecondary)
	greeting := widget.NewText(v.greeting(), widget.StyleTitle)
	return widget.Row(theme.Gap, 0, widget.Column(0, above, greeting), search)
}

var greetingKeys = map[roster.Honorific]string{roster.Sir: "home.greeting_sir", roster.Madam: "home.greeting_madam",
	roster.Comrade: "home.greeting_comrade"}

// greeting uses the form of address of the next meeting, or else of the last one. A person without meetings
// gets their recorded honorific or none.
func (v *Page) greeting() string {
	me := v.data.Meetings.Me
	m := v.data.Next
	if past := v.data.Meetings.Past; m.ID == "" && len(past) > 0 {
		m.MeetingRow = past[0]
	}

	switch form := (meeting.Participant{Member: m.IsMember}).WithDetailsOf(me.Person()).AddressIn(m.FormOfAddress); {
	case form == meeting.Deputy:
		return i18n.T("home.greeting_deputy", me.Name)
	case form == meeting.Comrade && m.ID != "":
		return i18n.T("home.greeting_comrade", me.Name)
	}

	return i18n.T(cmp.Or(greetingKeys[me.Honorific], "home.greeting"), me.Name)
}

// section returns rows below a heading, or nil if there are none.
func section(heading string, rows ...fyne.CanvasObject) []fyne.CanvasObject {
	if len(rows) == 0 {
		return nil
	}
	return append([]fyne.CanvasObject{widget.Column(6, widget.Column(0), widget.NewText(heading, widget.StyleCardTitle))}, rows...)
}

func (v *Page) buildInbox() []fyne.CanvasObject {
	all := v.data.Inbox
	isOtherLate := slices.ContainsFunc(v.data.Waiting, func(r protocol.WaitingRow) bool { return r.IsLate })
	if len(all) == 0 && (v.data.HasWaitingBar || isOtherLate) {
		return nil
	}

	shown := min(len(all), maxInboxRows)
	if v.isDesk() && len(all) > maxInboxRowsAtDesk {
		shown = maxInboxRowsAtDesk - 1
	}

	rows := inboxCards(v.Env, all[:shown], v.data.Meetings.Today)
	if len(all) > shown {
		data := widget.CardData{Title: i18n.T("inbox.all", len(all)), ShowChevron: true}
		rows = append(rows, widget.NewCard(data, func() { openInbox(v.Env) }))
	}

	return section(i18n.T("inbox.title"), rows...)
}

func (v *Page) buildStarted() []fyne.CanvasObject {
	var rows []fyne.CanvasObject
	for _, e := range v.data.Started {
		d := e.Document
		data := widget.CardData{
			Title:       d.Title,
			Subtitle:    i18n.T("home.page", d.LastReadPage, d.PageCount),
			ShowChevron: true,
			ClampsTitle: true,
			Leading:     cover.CacheOf(v.Env).New(e.MeetingID, d, fyne.NewSize(44, 60), nil),
		}
		if e.NotedPages > 0 {
			data.Subtitle = display.JoinWithDots(data.Subtitle, i18n.N("home.noted_pages", e.NotedPages))
		}

		open := func() { v.Shell.Go(route.DocumentInAgenda{Meeting: e.MeetingID, Item: d.Item, Document: d.ID}) }
		rows = append(rows, widget.NewCard(data, open))
	}

	return section(i18n.T("home.reading"), rows...)
}

// buildSchedule lists the dated meetings after the next one.
func (v *Page) buildSchedule() []fyne.CanvasObject {
	var rows []fyne.CanvasObject
	for _, m := range slices.Concat(v.data.Meetings.Running, v.data.Meetings.Upcoming) {
		if m.ID == v.data.Next.ID || m.Starts.IsZero() || len(rows) == maxScheduleRows {
			continue
		}

		starts := m.Starts.Local()
		when := datefmt.Time(starts)
		if today := v.data.Meetings.Today; starts.Before(today) || starts.After(today.AddDate(0, 0, 21)) {
			when = datefmt.TimeAndDate(starts) // the day alone is ambiguous
		}

		data := widget.CardData{
			Leading:     newDayLabel(starts),
			Title:       m.Title,
			ClampsTitle: true,
			ChipsBelow:  true,
			Subtitle:    display.JoinWithDots(when, m.Place),
			Chips:       stateChips(v.Env, m),
		}

		rows = append(rows, widget.NewCard(data, func() { openMeeting(v.Env, m) }))
	}

	if len(rows) == 0 && v.data.Next.ID != "" && !v.Shell.IsCompact() {
		data := widget.CardData{Badge: widget.Badge{Icon: icons.Calendar}, Title: i18n.T("home.all_meetings"), ShowChevron: true}
		rows = append(rows, widget.NewCard(data, func() { v.Shell.OpenPlace(shell.PlaceMeetings) }))
	}

	return section(i18n.T("home.schedule"), rows...)
}
