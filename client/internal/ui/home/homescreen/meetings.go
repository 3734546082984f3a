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
	"phonghop/client/internal/route"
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
func OpenMeetings(env shell.Env) {
	open := func(id string) { openMeeting(env, findMeeting(env, id)) }
	env.Shell.Push(&meetingsPage{
		searchable: searchable{env},
		model:      meetingsModel{maxPast: pastMeetingsPageSize},
		scroll:     pane.NewScroll(),
		register:   env.Shell.NewRegister(i18n.T("meetings.title"), open),
		calendar:   meetinglist.Calendar{OnOpen: open, OnChange: env.Shell.Redraw},
	})
}

type meetingsPage struct {
	pane.BaseView
	searchable
	model    meetingsModel
	calendar meetinglist.Calendar
	register *table.Register
	scroll   *widget.Scroll
}

type meetingsModel struct {
	view         agenda.MeetingsView
	submissions  []desk.SubmissionDueRow
	canTakeOver  bool
	tab, maxPast int
	filter       reader.MeetingFilter // of the past meetings
}

func (v *meetingsPage) Title() string { return i18n.T("meetings.title") }

func (v *meetingsPage) Model() any {
	v.model.view = v.Agenda.Meetings()
	v.model.submissions = requestedSubmissions(v.Env)
	v.model.canTakeOver = len(v.MeetingAdmin.TakeoverCandidates()) > 0
	if v.model.tab == submissionsTab && len(v.model.submissions) == 0 {
		v.model.tab = listTab
	}
	return v.model
}

func (v *meetingsPage) Draw() fyne.CanvasObject {
	h := widget.PageHeader{
		Title:       v.Title(),
		SelectedTab: v.model.tab,
		Tabs:        []string{i18n.T("schedule.list"), i18n.T("schedule.week"), i18n.T("schedule.month")},
		OnTab: func(i int) {
			v.model.tab = i
			v.scroll.ScrollToTop()
			v.Shell.Redraw()
		},
	}
	if len(v.model.submissions) > 0 {
		h.Tabs = append(h.Tabs, i18n.T("submission.title"))
	}

	if desk := deskButton(v.Env, v.model.view); desk != nil {
		earlier := widget.NewButton(i18n.T("desk.from_earlier"), widget.ButtonTinted, func() { v.Shell.Go(route.NewMeeting{IsCopy: true}) })
		if v.model.view.CanCreate {
			past := func() { v.Shell.Go(route.PastMeeting{}) }
			h.Actions = append(h.Actions, widget.NewButton(i18n.T("past.heading"), widget.ButtonTinted, past))
		}

		h.Actions = append(h.Actions, earlier, desk)
		if v.model.canTakeOver {
			h.Menu = []widget.MenuItem{{Icon: icons.UserCheck, Label: i18n.T("takeover.title"), Run: func() { openTakeover(v.Env) }}}
		}
	}

	all := slices.Concat(v.model.view.Running, v.model.view.Upcoming, v.model.view.Past)
	if v.model.tab == listTab && len(all) > 0 && v.Shell.ShowsTables() {
		v.register.Set(meetinglist.Table(all))
		return v.Shell.TablePage(h, v.model.view.Status, v.register)
	}

	if v.model.tab != listTab && v.model.tab != submissionsTab && v.Shell.ShowsTables() { // the calendar uses the whole width
		content := widget.Column(theme.Gap, v.buildTab()...)
		pane.SetScrollContent(v.scroll, widget.WithPadding(20, 12, content))
		return widget.NewTopMiddleBottomLayout(v.Shell.Header(h), v.Shell.WithStatus(v.scroll, v.model.view.Status), nil)
	}

	return v.Shell.ListPage(h, v.model.view.Status, v.scroll, v.buildTab()...)
}

func (v *meetingsPage) buildTab() []fyne.CanvasObject {
	all := slices.Concat(v.model.view.Running, v.model.view.Upcoming, v.model.view.Past)
	switch {
	case v.model.tab == submissionsTab:
		return submissionCards(v.Env, v.model.submissions)
	case v.model.tab != listTab:
		return v.calendar.Build(all, v.model.view.Today, v.model.tab == weekTab)
	case len(all) == 0:
		return []fyne.CanvasObject{emptyState(v.model.view, nil)}
	}

	return slices.Concat(
		meetingCards(v.Env, v.model.view.Running...),
		section(i18n.T("meetings.coming"), meetingCards(v.Env, v.model.view.Upcoming...)...),
		section(i18n.T("meetings.past"), v.buildPast()...),
	)
}

// buildPast lists the past meetings, latest first. A long list has filters, and is grouped by month.
func (v *meetingsPage) buildPast() []fyne.CanvasObject {
	if len(v.model.view.Past) <= maxMeetingsWithoutFilters {
		return meetingCards(v.Env, v.model.view.Past...)
	}

	out := filterChoices(v.model.view.Past, v.model.filter, func(f reader.MeetingFilter) {
		v.model.filter = f
		v.model.maxPast = pastMeetingsPageSize
		v.Shell.Redraw()
	})

	rows := slices.DeleteFunc(slices.Clone(v.model.view.Past), func(m agenda.MeetingRow) bool {
		return !v.model.filter.Matches(m.Kind, m.Starts)
	})
	for i, m := range rows[:min(len(rows), v.model.maxPast)] {
		if month := monthLabel(m.Starts); i == 0 || month != monthLabel(rows[i-1].Starts) {
			out = append(out, widget.NewText(month, widget.StyleSecondary))
		}
		out = append(out, meetingCards(v.Env, m)...)
	}

	if len(rows) == 0 {
		out = append(out, widget.NewText(i18n.T("search_meetings.none"), widget.StyleSecondary))
	} else if len(rows) > v.model.maxPast {
		out = append(out, widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("search_meetings.more"), widget.ButtonTinted, func() {
			v.model.maxPast += pastMeetingsPageSize
			v.Shell.Redraw()
		})))
	}

	return out
}

// deskButton returns a secretary's button for a new meeting, or nil.
func deskButton(env shell.Env, v agenda.MeetingsView) *widget.Button {
	if !v.CanDraft() {
		return nil
	}
	create := func() { env.Shell.Go(route.NewMeeting{}) }
	return widget.NewButton(i18n.T("desk.new_meeting"), widget.ButtonFilled, create).WithIcon(icons.Plus)
}

// emptyState says why no meeting is shown. It offers firstStep, which may be nil, only once the list has loaded.
func emptyState(v agenda.MeetingsView, firstStep *widget.Button) fyne.CanvasObject {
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

func meetingCards(env shell.Env, rows ...agenda.MeetingRow) (out []fyne.CanvasObject) {
	for _, m := range rows {
		data := widget.CardData{
			Badge:       widget.Badge{Icon: icons.Calendar},
			Title:       m.Title,
			Chips:       stateChips(env, m),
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

		out = append(out, widget.NewCard(data, func() { openMeeting(env, m) }))
	}

	return out
}

// stateChips returns what is unusual about a meeting, its phase first.
func stateChips(env shell.Env, m agenda.MeetingRow) (out []*widget.Chip) {
	switch {
	case m.Phase == meeting.Open:
		out = append(out, widget.NewChip(i18n.T(m.PhaseKey), widget.ChipPositive))
	case m.Phase != meeting.Published && m.Phase != meeting.Closed, m.Missed, m.CancellationReason != "", m.IsPostponed():
		out = append(out, widget.NewChip(i18n.T(m.PhaseKey), widget.ChipNeutral))
	}

	if shell.State[openingMeeting](env.Shell).id == m.ID { // another room may be slow to answer
		out = append(out, widget.NewChip(i18n.T("join.connecting"), widget.ChipAccent))
	}

	return append(out, buildMeetingTakenOverChips(m)...)
}

// findMeeting returns the row of a meeting in any room. A meeting that is no longer listed has only its ID.
func findMeeting(env shell.Env, id string) agenda.MeetingRow {
	v := env.Agenda.Meetings()
	for _, m := range slices.Concat(v.Running, v.Upcoming, v.Past) {
		if m.ID == id {
			return m
		}
	}
	return agenda.MeetingRow{ID: id}
}

func openMeeting(env shell.Env, m agenda.MeetingRow) {
	if m.IsInCurrentRoom() {
		env.Shell.Go(route.Meeting{ID: m.ID})
		return
	}
	openInOtherRoom(env, m)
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
