package homescreen

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/home/meetinglist"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

// The tabs of meetingsPage. The last exists only for a user who was asked for documents.
const (
	listTab = iota
	weekTab
	monthTab
	submissionsTab
)

// OpenMeetings shows the list and the calendar of the user's meetings.
func (a *Area) OpenMeetings() {
	open := func(id string) { a.openMeeting(a.findMeeting(id)) }
	a.Shell.Push(&meetingsPage{
		Area:     a,
		maxPast:  pastMeetingsPageSize,
		scroll:   pane.NewScroll(),
		register: a.Shell.NewRegister(i18n.T("meetings.title"), open),
		calendar: meetinglist.Calendar{OnOpen: open, OnChange: a.Shell.Redraw},
	})
}

type meetingsPage struct {
	shell.BaseView
	*Area
	view         agenda.MeetingsView
	submissions  []desk.SubmissionDueRow
	canTakeOver  bool
	tab, maxPast int
	filter       reader.MeetingFilter // of the past meetings
	calendar     meetinglist.Calendar
	register     *table.Register
	scroll       *widget.Scroll
}

func (v *meetingsPage) Title() string { return i18n.T("meetings.title") }

func (v *meetingsPage) Model() any {
	v.view = v.Agenda.Meetings()
	v.submissions = v.requestedSubmissions()
	v.canTakeOver = len(v.Admin.TakeoverCandidates()) > 0
	if v.tab == submissionsTab && len(v.submissions) == 0 {
		v.tab = listTab
	}
	return []any{v.view, v.submissions, v.canTakeOver}
}

func (v *meetingsPage) Draw() fyne.CanvasObject {
	h := widget.PageHeader{
		Title:       v.Title(),
		SelectedTab: v.tab,
		Tabs:        []string{i18n.T("schedule.list"), i18n.T("schedule.week"), i18n.T("schedule.month")},
		OnTab: func(i int) {
			v.tab = i
			v.scroll.ScrollToTop()
			v.Shell.Redraw()
		},
	}
	if len(v.submissions) > 0 {
		h.Tabs = append(h.Tabs, i18n.T("submission.title"))
	}

	if desk := v.deskButton(v.view); desk != nil {
		earlier := widget.NewButton(i18n.T("desk.from_earlier"), widget.ButtonTinted, func() { v.OpenNewMeeting(true) })
		h.Actions = append(h.Actions, earlier, desk)
		if v.canTakeOver {
			h.Menu = []widget.MenuItem{{Icon: icons.UserCheck, Label: i18n.T("takeover.title"), Run: v.openTakeover}}
		}
	}

	if all := slices.Concat(v.view.Running, v.view.Upcoming, v.view.Past); v.tab == listTab && len(all) > 0 && v.Shell.ShowsTables() {
		v.register.Set(meetinglist.Table(all))
		return v.Shell.TablePage(h, v.view.Status, v.register)
	}

	if v.tab != listTab && v.tab != submissionsTab && v.Shell.ShowsTables() { // the calendar uses the whole width
		content := widget.Column(theme.Gap, v.buildTab()...)
		pane.SetScrollContent(v.scroll, widget.WithPadding(20, 12, content))
		return widget.NewTopMiddleBottomLayout(v.Shell.Header(h), v.Shell.WithStatus(v.scroll, v.view.Status), nil)
	}

	return v.Shell.ListPage(h, v.view.Status, v.scroll, v.buildTab()...)
}

func (v *meetingsPage) buildTab() []fyne.CanvasObject {
	all := slices.Concat(v.view.Running, v.view.Upcoming, v.view.Past)
	switch {
	case v.tab == submissionsTab:
		return v.submissionCards(v.submissions)
	case v.tab != listTab:
		return v.calendar.Build(all, v.view.Today, v.tab == weekTab)
	case len(all) == 0:
		return []fyne.CanvasObject{v.emptyState(v.view, nil)}
	}

	return slices.Concat(v.meetingCards(v.view.Running...), section(i18n.T("meetings.coming"), v.meetingCards(v.view.Upcoming...)...),
		section(i18n.T("meetings.past"), v.buildPast()...))
}

// buildPast lists the past meetings, latest first. A long list has filters, and is grouped by month.
func (v *meetingsPage) buildPast() []fyne.CanvasObject {
	if len(v.view.Past) <= maxMeetingsWithoutFilters {
		return v.meetingCards(v.view.Past...)
	}

	out := filterChoices(v.view.Past, v.filter, func(f reader.MeetingFilter) {
		v.filter = f
		v.maxPast = pastMeetingsPageSize
		v.Shell.Redraw()
	})

	rows := slices.DeleteFunc(slices.Clone(v.view.Past), func(m agenda.MeetingRow) bool { return !v.filter.Matches(m.Kind, m.Starts) })
	for i, m := range rows[:min(len(rows), v.maxPast)] {
		if month := monthLabel(m.Starts); i == 0 || month != monthLabel(rows[i-1].Starts) {
			out = append(out, widget.NewText(month, widget.StyleSecondary))
		}
		out = append(out, v.meetingCards(m)...)
	}

	if len(rows) == 0 {
		out = append(out, widget.NewText(i18n.T("search_meetings.none"), widget.StyleSecondary))
	} else if len(rows) > v.maxPast {
		out = append(out, widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("search_meetings.more"), widget.ButtonTinted, func() {
			v.maxPast += pastMeetingsPageSize
			v.Shell.Redraw()
		})))
	}

	return out
}

// deskButton returns a secretary's button for a new meeting, or nil.
func (a *Area) deskButton(v agenda.MeetingsView) *widget.Button {
	if !v.CanDraft() || a.OpenNewMeeting == nil {
		return nil
	}
	return widget.NewButton(i18n.T("desk.new_meeting"), widget.ButtonFilled, func() { a.OpenNewMeeting(false) }).WithIcon(icons.Plus)
}

// emptyState says why no meeting is shown. It offers firstStep, which may be nil, only once the list has loaded.
func (a *Area) emptyState(v agenda.MeetingsView, firstStep *widget.Button) fyne.CanvasObject {
	switch {
	case v.Loaded && len(v.Past) > 0:
		return widget.EmptyState(icons.Calendar, i18n.T("home.no_meeting"), "", firstStep)
	case v.Loaded && v.CanCreate:
		return widget.EmptyState(icons.Calendar, i18n.T("meetings.none"), i18n.T("meetings.none_prepare"), firstStep)
	case v.Loaded:
		return widget.EmptyState(icons.Calendar, i18n.T("meetings.none"), i18n.T("meetings.none_help"), nil)
	case v.Status.ConnState == session.ConnOffline:
		return widget.EmptyState(icons.CloudOff, i18n.T("state.offline_short"), i18n.T("meetings.offline_help"), nil)
	}

	return widget.EmptyState(icons.Calendar, i18n.T("common.loading"), "", nil)
}

func (a *Area) meetingCards(rows ...agenda.MeetingRow) (out []fyne.CanvasObject) {
	for _, m := range rows {
		data := widget.CardData{
			Badge:       widget.Badge{Icon: icons.Calendar},
			Title:       m.Title,
			Chips:       a.stateChips(m),
			ShowChevron: true,
			Subtitle:    display.JoinWithDots(display.FormatSchedule(m.Starts, m.Ends), m.Place),
		}

		for _, role := range m.Roles {
			data.Subtitle = display.JoinWithDots(data.Subtitle, i18n.T(roleTranslationKey(role)))
		}

		if m.CancellationReason != "" {
			data.Badge.Icon = icons.X
			data.Subtitle = i18n.Join("\n", data.Subtitle, i18n.T("rsvp.because", m.CancellationReason))
		}

		if m.Unseen {
			data.Chips = append(data.Chips, widget.NewChip(i18n.T("reading_list.new"), widget.ChipAccent))
		}
		if m.Phase == meeting.Published && !m.Missed {
			data.Chips = append(data.Chips, buildInvitationReplyChips(m.Invitation)...)
		}

		out = append(out, widget.NewCard(data, func() { a.openMeeting(m) }))
	}

	return out
}

// stateChips returns what is unusual about a meeting, its phase first.
func (a *Area) stateChips(m agenda.MeetingRow) (out []*widget.Chip) {
	switch {
	case m.Phase == meeting.Open:
		out = append(out, widget.NewChip(i18n.T(m.PhaseKey), widget.ChipPositive))
	case m.Phase != meeting.Published && m.Phase != meeting.Closed, m.Missed, m.CancellationReason != "", m.IsPostponed():
		out = append(out, widget.NewChip(i18n.T(m.PhaseKey), widget.ChipNeutral))
	}

	if a.openingMeetingID == m.ID { // another room may be slow to answer
		out = append(out, widget.NewChip(i18n.T("join.connecting"), widget.ChipAccent))
	}

	return append(out, buildMeetingTakenOverChips(m)...)
}

// findMeeting returns the row of a meeting in any room. A meeting that is no longer listed has only its ID.
func (a *Area) findMeeting(id string) agenda.MeetingRow {
	v := a.Agenda.Meetings()
	for _, m := range slices.Concat(v.Running, v.Upcoming, v.Past) {
		if m.ID == id {
			return m
		}
	}
	return agenda.MeetingRow{ID: id}
}

func (a *Area) openMeeting(m agenda.MeetingRow) {
	if m.IsInCurrentRoom() {
		a.OpenAgenda(m.ID)
		return
	}
	a.openInOtherRoom(m)
}

// monthLabel returns the month heading for a planned start time.
func monthLabel(starts time.Time) string {
	if starts.IsZero() {
		return i18n.T("search_meetings.undated")
	}
	return i18n.T("search_meetings.month", datefmt.Month(starts.Local()))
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

// buildInvitationReplyChips returns the chip that shows the user's reply in the meeting list, or nil if they have not
// replied.
func buildInvitationReplyChips(i agenda.InvitationStatus) []*widget.Chip {
	if i.Answer.Reply == "" {
		return nil
	}
	if i.IsUnsent {
		return []*widget.Chip{display.UnsentChip()}
	}

	word, icon := display.InvitationReplyLabel(i.Answer.Reply)
	if i.Answer.Reply == meeting.Coming {
		return []*widget.Chip{widget.NewChip(i18n.T("home.confirmed"), widget.ChipPositive).WithIcon(icon)}
	}
	if i.Answer.Reply == meeting.SendsSubstitute {
		word = i18n.T("rsvp.standing_in")
	}

	return []*widget.Chip{widget.NewChip(word, widget.ChipNeutral).WithIcon(icon)}
}
