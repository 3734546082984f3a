package homescreen

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// Page is the home screen, which lists the user's meetings.
type Page struct {
	shell.BaseView
	*Area
	meetingsView           agenda.MeetingsView
	readingList            agenda.ReadingListView
	submissionsDue         []admin.SubmissionDueRow
	taskSection            display.Section
	officialSection        display.Section
	consultationSection    display.Section
	takeoverCandidateCount int
	scroll                 *widget.Scroll
	meetingSearch          *meetingSearch
}

// Model implements shell.View.
func (v *Page) Model() any {
	v.meetingsView, v.readingList, v.submissionsDue = v.Agenda.Meetings(), v.Agenda.ReadingList(), v.requestedSubmissions()
	v.readingList.Updates, v.readingList.PriorityDocuments = roundReadingListProgress(v.readingList.Updates), roundReadingListProgress(v.readingList.PriorityDocuments)
	v.taskSection, v.takeoverCandidateCount = v.TaskSection(), len(v.Admin.TakeoverCandidates())
	v.officialSection, v.consultationSection = v.OfficialSection(), v.ConsultationSection()
	return meetingsModel{v.meetingsView, v.readingList, v.submissionsDue, v.taskSection.Model, v.officialSection.Model, v.consultationSection.Model, v.takeoverCandidateCount, v.meetingSearch.snapshot()}
}

type meetingsModel struct {
	Meetings               agenda.MeetingsView
	ReadingList            agenda.ReadingListView
	Submissions            []admin.SubmissionDueRow
	Tasks                  any
	OfficialDocuments      any
	Consultations          any
	TakeoverCandidateCount int
	SearchResults          reader.MeetingSearchView
}

// Title implements shell.View.
func (v *Page) Title() string { return i18n.T("meetings.title") }

// Back ends any search in progress. The back key does not leave the room; the on-screen button does.
func (v *Page) Back() bool {
	active := v.meetingSearch.resultsView.IsActive()
	if active {
		v.meetingSearch.reset()
	}
	return active
}

// Close implements shell.View.
func (v *Page) Close() { v.meetingSearch.stopDebounceTimer() }

func (v *Page) meetingCount() int {
	return len(v.meetingsView.Running) + len(v.meetingsView.Upcoming) + len(v.meetingsView.Past)
}

// StartSearch implements shell.SearchShortcutHandler. The search field exists from the first meeting on.
func (v *Page) StartSearch() {
	if v.meetingCount() > 0 {
		v.Shell.Window.Canvas().Focus(v.meetingSearch.queryField.Focusable())
	}
}

// TypedRune starts a search of the meetings when the user types a character on the home screen.
func (v *Page) TypedRune(r rune) {
	if v.meetingCount() > 0 {
		v.StartSearch()
		v.meetingSearch.queryField.Focusable().TypedRune(r)
	}
}

// Draw implements shell.View.
func (v *Page) Draw() fyne.CanvasObject {
	if v.meetingCount() > 0 && v.meetingSearch.resultsView.IsActive() {
		return v.drawSearchResults()
	}
	top := widget.NewTopBar(i18n.T("join.rooms"), v.Shell.LeaveRoomAction(), "", v.UserButton())
	objects := []fyne.CanvasObject{widget.NewText(i18n.T("meetings.title"), widget.StyleTitle)}
	if room := v.Shell.RoomName(); room != "" {
		objects = append(objects, widget.NewText(room, widget.StyleSecondary.Colored(theme.SecondaryTextColor)))
	}
	// Buttons would move, or give way to the meeting that opens by itself, just as somebody aims at them.
	if !v.meetingsView.Loaded && v.meetingsView.Status.ConnState == session.ConnConnecting {
		return v.frame(top, append(objects, v.emptyState()))
	}
	if v.meetingCount() > 0 {
		objects = append(objects, v.meetingSearch.draw())
	}
	for _, m := range v.meetingsView.Running {
		objects = append(objects, v.buildRunningMeetingPanel(m))
	}
	objects = slices.Concat(objects, v.auditSection(), v.consultationSection.Draw(), v.officialSection.Draw(), v.taskSection.Draw())
	if n := v.meetingsView.UnitInvitations; n > 0 && v.OpenSecretaryConsole != nil {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.N("units.unanswered", n), i18n.T("units.name_attendees"), func() { v.OpenSecretaryConsole("") }))
	}
	objects = append(objects, v.submissionPanels(v.submissionsDue)...)
	today, later := []agenda.MeetingRow{}, []agenda.MeetingRow{}
	for _, m := range v.meetingsView.Upcoming {
		if m.StartsToday {
			today = append(today, m)
		} else {
			later = append(later, m)
		}
	}
	objects = append(objects, v.buildMeetingSection("meetings.today", today)...)
	objects = append(objects, v.buildReadingListSection("reading_list.news", func(r agenda.ReadingListView) []agenda.ReadingListEntry { return r.Updates }, v.readingList)...)
	objects = append(objects, v.buildReadingListSection("reading_list.first", func(r agenda.ReadingListView) []agenda.ReadingListEntry { return r.PriorityDocuments }, v.readingList)...)
	objects = append(objects, v.buildMeetingSection("meetings.coming", later)...)
	if v.meetingsView.CanCreate && v.OpenSecretaryConsole != nil {
		buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("desk.title"), widget.ButtonTinted, func() {
			v.OpenSecretaryConsole("")
		}).WithIcon(icons.Calendar)}
		if v.takeoverCandidateCount > 0 {
			buttons = append(buttons, widget.NewButton(i18n.T("takeover.title"), widget.ButtonTinted, func() {
				v.Shell.Push(&takeoverPage{Area: v.Area, scroll: pane.NewScroll()})
			}))
		}
		objects = append(objects, widget.NewWrappingRow(theme.Gap, buttons...))
	} else if v.meetingsView.CanAdminister && v.OpenSecretaryConsole != nil {
		objects = append(objects, widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("roles.console"), widget.ButtonTinted, func() { v.OpenSecretaryConsole("") }).WithIcon(icons.Users)))
	} else if v.meetingsView.AdministersUnit && v.OpenSecretaryConsole != nil {
		objects = append(objects, widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("units.title"), widget.ButtonTinted, func() { v.OpenSecretaryConsole("") }).WithIcon(icons.Users)))
	}
	objects = append(objects, widget.NewWrappingRow(theme.Gap, append(v.ConsultationButtons(),
		widget.NewButton(i18n.T("library.title"), widget.ButtonTinted, v.OpenLibrary).WithIcon(icons.BookOpen),
		widget.NewButton(i18n.T("ink.my_notes"), widget.ButtonTinted, v.OpenNotes).WithIcon(icons.Pencil))...))
	objects = slices.Concat(objects, v.statisticsButton(), v.buildPastMeetingsSection())
	if len(v.meetingsView.Running)+len(v.meetingsView.Upcoming)+len(v.meetingsView.Past)+len(v.submissionsDue) == 0 {
		objects = append(objects, v.emptyState())
	}
	return v.frame(top, objects)
}

// frame lays out the top bar, the scrolling column of objects and the status banners.
func (v *Page) frame(top fyne.CanvasObject, objects []fyne.CanvasObject) fyne.CanvasObject {
	column := pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...)
	return widget.NewTopMiddleBottomLayout(top, widget.WithNotices(column, pane.BannerStack(v.Shell.StatusBanners(v.meetingsView.Status))), nil)
}

// drawSearchResults draws the search results with a back button to the full list.
func (v *Page) drawSearchResults() fyne.CanvasObject {
	top := widget.NewTopBar(i18n.T("meetings.title"), v.meetingSearch.reset, "", v.UserButton())
	objects := append([]fyne.CanvasObject{v.meetingSearch.draw()}, v.meetingSearch.filterControls(v.meetingsView.Past)...)
	return v.frame(top, append(objects, v.meetingSearch.buildResultList()...))
}

func (v *Page) emptyState() fyne.CanvasObject {
	switch {
	case v.meetingsView.Loaded:
		help := "meetings.none_help"
		if v.meetingsView.CanCreate {
			help = "meetings.none_prepare"
		}
		return widget.EmptyState(icons.Calendar, i18n.T("meetings.none"), i18n.T(help), nil)
	case v.meetingsView.Status.ConnState == session.ConnOffline:
		return widget.EmptyState(icons.CloudOff, i18n.T("state.offline_short"), i18n.T("meetings.offline_help"), nil)
	}
	return widget.EmptyState(icons.Calendar, i18n.T("common.loading"), "", nil)
}

// buildRunningMeetingPanel builds the large panel of a meeting in progress, with its join button.
func (v *Page) buildRunningMeetingPanel(m agenda.MeetingRow) fyne.CanvasObject {
	kind, word := widget.ChipPositive, i18n.T(m.PhaseKey)
	if m.Phase == meeting.Paused {
		kind = widget.ChipNeutral
	}
	enter := widget.NewButton(i18n.T("signin.enter"), widget.ButtonFilled, func() { v.openMeeting(m) }).WithHeight(widget.ButtonHeightLarge).WithIcon(icons.LogIn)
	chips := []fyne.CanvasObject{widget.NewChip(word, kind)}
	for _, chip := range slices.Concat(v.buildMeetingLoadingChips(m), unansweredOpinionRequestChips(m), buildMeetingTakenOverChips(m)) {
		chips = append(chips, chip)
	}
	for _, f := range m.Roles {
		chips = append(chips, widget.NewChip(i18n.T(roleTranslationKey(f)), widget.ChipAccent))
	}
	objects := []fyne.CanvasObject{widget.NewWrappingRow(8, chips...), widget.NewText(m.Title, widget.StyleHeading)}
	if sub := display.JoinWithDots(display.FormatSchedule(m.Starts, m.Ends), m.Place); sub != "" {
		objects = append(objects, widget.NewText(sub, widget.StyleSecondary.Colored(theme.SecondaryTextColor)))
	}
	return widget.NewPanel(widget.Column(theme.Gap, append(objects, widget.NewWrappingRow(theme.Gap, enter))...)).WithColors(theme.CardBackground, theme.AccentColor)
}

func (v *Page) buildMeetingSection(titleKey string, rows []agenda.MeetingRow) []fyne.CanvasObject {
	if len(rows) == 0 {
		return nil
	}
	return append([]fyne.CanvasObject{widget.WithPadding(0, 6, widget.NewText(i18n.T(titleKey), widget.StyleHeading))}, v.buildMeetingCards(rows, titleKey != "meetings.past")...)
}

// buildPastMeetingsSection lists the past meetings, latest first. A long list is grouped by month.
func (v *Page) buildPastMeetingsSection() []fyne.CanvasObject {
	if v.meetingCount() <= maxMeetingsWithoutFilters {
		return v.buildMeetingSection("meetings.past", v.meetingsView.Past)
	}
	out := []fyne.CanvasObject{widget.WithPadding(0, 6, widget.NewText(i18n.T("meetings.past"), widget.StyleHeading))}
	out = append(out, v.meetingSearch.filterControls(v.meetingsView.Past)...)
	month, listed := "", 0
	for i, m := range v.meetingsView.Past {
		if !v.meetingSearch.filter.Matches(m.Kind, m.Starts) {
			continue
		}
		if listed == v.meetingSearch.maxListedMeetings {
			return append(out, widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("search_meetings.more"), widget.ButtonTinted, func() {
				v.meetingSearch.maxListedMeetings += pastMeetingsPageSize
				v.Shell.Redraw()
			})))
		}
		listed++
		if now := monthLabel(m.Starts); now != month {
			month = now
			out = append(out, widget.NewText(month, widget.StyleStrong))
		}
		out = append(out, v.buildMeetingCards(v.meetingsView.Past[i:i+1], false)...)
	}
	if listed == 0 {
		out = append(out, widget.NewText(i18n.T("search_meetings.none"), widget.StyleSecondary))
	}
	return out
}

// statisticsButton returns the button for the statistics, if the user has chaired or prepared a meeting in this room.
func (v *Page) statisticsButton() []fyne.CanvasObject {
	hasFigures := slices.ContainsFunc(v.meetingsView.Past, func(m agenda.MeetingRow) bool {
		return m.IsInCurrentRoom() && (slices.Contains(m.Roles, meeting.Chair) || slices.Contains(m.Roles, meeting.Secretary))
	})
	if !hasFigures || v.OpenStatistics == nil {
		return nil
	}
	return []fyne.CanvasObject{widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("stats.title"), widget.ButtonTinted, v.OpenStatistics).WithIcon(icons.ChartColumn))}
}

// auditSection shows an auditor the current alert. An auditor who has no other role also gets a button for the log.
func (v *Page) auditSection() []fyne.CanvasObject {
	me, alerts := v.meetingsView.Me, v.meetingsView.Maintenance
	switch {
	case !me.Has(roster.Auditor) || v.OpenAuditLog == nil:
		return nil
	case alerts.AuditAlert || alerts.PINGuessing:
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerNotice, i18n.T("audit.new_alert"), i18n.T("audit.title"), v.OpenAuditLog)}
	case me.Has(roster.Administrator) || me.Has(roster.Secretary):
		return nil
	}
	return []fyne.CanvasObject{widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("audit.title"), widget.ButtonTinted, v.OpenAuditLog).WithIcon(icons.Eye))}
}

// monthLabel returns the month heading for a planned start time.
func monthLabel(starts time.Time) string {
	if starts.IsZero() {
		return i18n.T("search_meetings.undated")
	}
	return i18n.T("search_meetings.month", datefmt.Month(starts.Local()))
}

// buildMeetingCards returns the meeting cards. If withReplyButtons is true, it adds reply buttons to unanswered
// invitations.
func (v *Page) buildMeetingCards(rows []agenda.MeetingRow, withReplyButtons bool) (out []fyne.CanvasObject) {
	for _, m := range rows {
		data := widget.CardData{Badge: widget.Badge{Icon: icons.Calendar}, Title: m.Title, Subtitle: display.JoinWithDots(display.FormatSchedule(m.Starts, m.Ends), m.Place), ShowChevron: true}
		if m.Phase == meeting.Draft || m.Phase == meeting.Adjourned || m.Missed {
			data.Chips = append(data.Chips, widget.NewChip(i18n.T(m.PhaseKey), widget.ChipNeutral))
		}
		if m.CancellationReason != "" {
			data.Badge.Icon, data.Subtitle = icons.X, i18n.Join("\n", data.Subtitle, i18n.T("rsvp.because", m.CancellationReason))
			data.Chips = append(data.Chips, widget.NewChip(i18n.T(m.PhaseKey), widget.ChipNeutral))
		}
		if m.Unseen {
			data.Chips = append(data.Chips, widget.NewChip(i18n.T("reading_list.new"), widget.ChipAccent))
		}
		data.Chips = slices.Concat(data.Chips, v.buildMeetingLoadingChips(m), buildMeetingTakenOverChips(m), unansweredOpinionRequestChips(m), buildInvitationReplyChips(m.Invitation))
		for _, f := range m.Roles {
			data.Chips = append(data.Chips, widget.NewChip(i18n.T(roleTranslationKey(f)), widget.ChipAccent))
		}
		out = append(out, widget.NewCard(data, func() { v.openMeeting(m) }))
		if m.Invitation.NeedsAnswer() && withReplyButtons {
			out = append(out, v.BuildInvitationReplyButtons(m.ID, widget.ButtonTinted, nil))
		}
	}
	return out
}

func (v *Page) openMeeting(m agenda.MeetingRow) {
	if m.IsInCurrentRoom() {
		v.OpenAgenda(m.ID)
		return
	}
	v.openInOtherRoom(m)
}

// buildMeetingLoadingChips returns a "connecting" chip for a meeting that the user has just tapped. A meeting in
// another room may be slow to open, and the chip shows that the tap was received.
func (v *Page) buildMeetingLoadingChips(m agenda.MeetingRow) []*widget.Chip {
	if v.openingMeetingID != m.ID {
		return nil
	}
	return []*widget.Chip{widget.NewChip(i18n.T("join.connecting"), widget.ChipAccent)}
}

// roleTranslationKey returns the translation key of a meeting role.
func roleTranslationKey(role meeting.Role) string {
	switch role {
	case meeting.Chair:
		return "role.chair"
	case meeting.Secretary:
		return "role.secretary"
	case meeting.Projector:
		return "role.projector"
	case meeting.Guest:
		return "role.guest"
	}
	return "role.delegate"
}

// unansweredOpinionRequestChips returns a chip if the user has not yet answered a request for a written opinion in the
// meeting.
func unansweredOpinionRequestChips(m agenda.MeetingRow) []*widget.Chip {
	if m.PendingOpinions == 0 {
		return nil
	}
	return []*widget.Chip{widget.NewChip(i18n.T("vote.ahead.waits"), widget.ChipWaiting).WithIcon(icons.Vote)}
}

// buildInvitationReplyChips returns the chip that shows the user's reply in the meeting list, or nil if they have not
// replied.
func buildInvitationReplyChips(i agenda.InvitationStatus) []*widget.Chip {
	if i.Answer.Reply == "" {
		return nil
	}
	word, icon := display.InvitationReplyLabel(i.Answer.Reply)
	if i.Answer.Reply == meeting.SendsSubstitute {
		word = i18n.T("rsvp.standing_in")
	}
	return []*widget.Chip{widget.NewChip(word, widget.ChipNeutral).WithIcon(icon)}
}
