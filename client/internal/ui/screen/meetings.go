package screen

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// meetingsPage is the home screen, which lists the user's meetings.
type meetingsPage struct {
	baseView
	shell         *Shell
	data          agenda.MeetingsView
	toRead        agenda.ToReadView
	submissions   []admin.SubmissionDueRow
	tasks         taskSummary
	takeoverCount int
	scroll        *widget.Scroll
	finder        *meetingSearch
}

func newMeetingsPage(s *Shell) *meetingsPage {
	return &meetingsPage{shell: s, scroll: newScroll(), finder: newMeetingSearch(s)}
}

func (v *meetingsPage) model() any {
	v.data, v.toRead, v.submissions = v.shell.actions.Meetings(), v.shell.actions.ToRead(), v.shell.submissionRows()
	v.toRead.Updates, v.toRead.Priority = quantizeToRead(v.toRead.Updates), quantizeToRead(v.toRead.Priority)
	v.tasks, v.takeoverCount = v.shell.taskSummary(), len(v.shell.actions.TakeoverCandidates())
	return meetingsModel{v.data, v.toRead, v.submissions, v.tasks, v.takeoverCount, v.finder.snapshot()}
}

type meetingsModel struct {
	List agenda.MeetingsView
	Read agenda.ToReadView
	Give []admin.SubmissionDueRow
	Task taskSummary
	// Others is the number of meetings that the user can take over.
	Others int
	Find   reader.MeetingSearchView
}

func (v *meetingsPage) name() string { return i18n.T("meetings.title") }

// back ends the search and always consumes the key: only the on-screen button leaves the room.
func (v *meetingsPage) back() bool {
	if v.finder.data.IsActive() {
		v.finder.reset()
	}
	return true
}

func (v *meetingsPage) close() { v.finder.stopTimer() }

// hasManyMeetings reports whether the list is long enough to need a search field.
func (v *meetingsPage) hasManyMeetings() bool {
	return len(v.data.Running)+len(v.data.Coming)+len(v.data.Past) > maxMeetingsWithoutSearch
}

// typedRune starts a search. The rune 0 only focuses the search field.
func (v *meetingsPage) typedRune(r rune) {
	if !v.hasManyMeetings() {
		return
	}
	v.shell.window.Canvas().Focus(v.finder.field.Focusable())
	if r != 0 {
		v.finder.field.Focusable().TypedRune(r)
	}
}

func (v *meetingsPage) draw() fyne.CanvasObject {
	if v.hasManyMeetings() && v.finder.data.IsActive() {
		return v.drawSearchResults()
	}
	top := widget.NewTopBar(i18n.T("join.rooms"), v.shell.leaveRoomAction(), "", v.shell.userButton())
	objects := []fyne.CanvasObject{widget.NewText(i18n.T("meetings.title"), widget.StyleTitle)}
	if room := v.shell.actions.Projector().Room; room != "" {
		objects = append(objects, widget.NewText(room, widget.StyleSecondary.Colored(theme.Secondary)))
	}
	if v.hasManyMeetings() {
		objects = append(objects, v.finder.draw())
	}
	for _, m := range v.data.Running {
		objects = append(objects, v.runningPanel(m))
	}
	objects = append(objects, v.shell.tasksCard(v.tasks)...)
	objects = append(objects, v.shell.submissionPanels(v.submissions)...)
	today, later := []agenda.MeetingRow{}, []agenda.MeetingRow{}
	for _, m := range v.data.Coming {
		if m.Today {
			today = append(today, m)
		} else {
			later = append(later, m)
		}
	}
	objects = append(objects, v.section("meetings.today", today)...)
	objects = append(objects, v.shell.toReadSection("toread.news", func(r agenda.ToReadView) []agenda.ToReadEntry { return r.Updates }, v.toRead)...)
	objects = append(objects, v.shell.toReadSection("toread.first", func(r agenda.ToReadView) []agenda.ToReadEntry { return r.Priority }, v.toRead)...)
	objects = append(objects, v.section("meetings.coming", later)...)
	if v.data.CanCreate && v.shell.options.Consoles.Desk != nil {
		buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("desk.title"), widget.Outlined, func() {
			v.shell.openSecretaryConsole("")
		}).WithIcon(icons.Calendar)}
		if v.takeoverCount > 0 {
			buttons = append(buttons, widget.NewButton(i18n.T("takeover.title"), widget.Outlined, func() {
				v.shell.push(&takeoverPage{shell: v.shell, scroll: newScroll()})
			}))
		}
		objects = append(objects, widget.Flow(theme.Gap, buttons...))
	}
	objects = append(objects, v.pastSection()...)
	if len(v.data.Running)+len(v.data.Coming)+len(v.data.Past)+len(v.submissions) == 0 {
		objects = append(objects, v.emptyState())
	}
	return widget.Frame(top, widget.WithNotices(scrollBody(v.scroll, listWidth, objects...), bannerStack(v.shell.statusBanners(v.data.Status))), nil)
}

// drawSearchResults draws the search results with a back button to the full list.
func (v *meetingsPage) drawSearchResults() fyne.CanvasObject {
	top := widget.NewTopBar(i18n.T("meetings.title"), v.finder.reset, "", v.shell.userButton())
	objects := append([]fyne.CanvasObject{v.finder.draw()}, v.finder.filterControls(v.data.Past)...)
	return widget.Frame(top, widget.WithNotices(scrollBody(v.scroll, listWidth, append(objects, v.finder.results()...)...), bannerStack(v.shell.statusBanners(v.data.Status))), nil)
}

func (v *meetingsPage) emptyState() fyne.CanvasObject {
	switch {
	case v.data.Loaded:
		help := "meetings.none_help"
		if v.data.CanCreate {
			help = "meetings.none_prepare"
		}
		return widget.EmptyState(icons.Calendar, i18n.T("meetings.none"), i18n.T(help), nil)
	case v.data.Status.Link == session.Offline:
		return widget.EmptyState(icons.CloudOff, i18n.T("state.offline_short"), i18n.T("meetings.offline_help"), nil)
	}
	return widget.EmptyState(icons.Calendar, i18n.T("common.loading"), "", nil)
}

// runningPanel builds the large panel of a meeting in progress, with its join button.
func (v *meetingsPage) runningPanel(m agenda.MeetingRow) fyne.CanvasObject {
	kind, word := widget.ChipLive, i18n.T(m.PhaseKey)
	if m.Phase == meeting.Paused {
		kind = widget.ChipNotice
	}
	enter := widget.NewButton(i18n.T("signin.enter"), widget.Filled, func() { v.open(m) }).WithHeight(widget.HeightLarge).WithIcon(icons.LogIn)
	chips := []fyne.CanvasObject{widget.NewChip(word, kind)}
	for _, chip := range slices.Concat(v.openingChips(m), pendingOpinionChips(m), takenOverChips(m)) {
		chips = append(chips, chip)
	}
	for _, f := range m.Functions {
		chips = append(chips, widget.NewChip(i18n.T(roleKey(f)), widget.ChipAccent))
	}
	objects := []fyne.CanvasObject{widget.Flow(8, chips...), widget.NewText(m.Title, widget.StyleHeading)}
	if sub := joinWithDots(formatSchedule(m.Starts, m.Ends), m.Place); sub != "" {
		objects = append(objects, widget.NewText(sub, widget.StyleSecondary.Colored(theme.Secondary)))
	}
	return widget.NewPanel(widget.Column(theme.Gap, append(objects, widget.Flow(theme.Gap, enter))...)).Colored(theme.Surface, theme.Accent)
}

func (v *meetingsPage) section(key string, rows []agenda.MeetingRow) []fyne.CanvasObject {
	if len(rows) == 0 {
		return nil
	}
	return append([]fyne.CanvasObject{widget.Inset(0, 6, widget.NewText(i18n.T(key), widget.StyleHeading))}, v.cards(rows, key != "meetings.past")...)
}

// pastSection lists the past meetings, latest first. A long list is grouped by month.
func (v *meetingsPage) pastSection() []fyne.CanvasObject {
	if !v.hasManyMeetings() {
		return v.section("meetings.past", v.data.Past)
	}
	out := []fyne.CanvasObject{widget.Inset(0, 6, widget.NewText(i18n.T("meetings.past"), widget.StyleHeading))}
	out = append(out, v.finder.filterControls(v.data.Past)...)
	month, listed := "", 0
	for i, m := range v.data.Past {
		if !v.finder.filter.Matches(m.Kind, m.Starts) {
			continue
		}
		if listed == v.finder.limit {
			return append(out, widget.Flow(theme.Gap, widget.NewButton(i18n.T("finding.more"), widget.Outlined, func() {
				v.finder.limit += pastMeetingsPageSize
				v.shell.redraw()
			})))
		}
		listed++
		if now := monthLabel(m.Starts); now != month {
			month = now
			out = append(out, widget.NewText(month, widget.StyleStrong))
		}
		out = append(out, v.cards(v.data.Past[i:i+1], false)...)
	}
	if listed == 0 {
		out = append(out, widget.NewText(i18n.T("finding.none"), widget.StyleSecondary))
	}
	return out
}

// monthLabel returns the month heading for a planned start time.
func monthLabel(starts time.Time) string {
	if starts.IsZero() {
		return i18n.T("finding.undated")
	}
	return i18n.T("finding.month", starts.Local().Format("01/2006"))
}

// cards returns the meeting cards. If answers is true, it adds reply buttons to unanswered invitations.
func (v *meetingsPage) cards(rows []agenda.MeetingRow, answers bool) (out []fyne.CanvasObject) {
	for _, m := range rows {
		data := widget.CardData{Badge: widget.Badge{Icon: icons.Calendar}, Title: m.Title, Subtitle: joinWithDots(formatSchedule(m.Starts, m.Ends), m.Place), Chevron: true}
		if m.Phase == meeting.Draft || m.Phase == meeting.Adjourned || m.Missed {
			data.Chips = append(data.Chips, widget.NewChip(i18n.T(m.PhaseKey), widget.ChipNotice))
		}
		if m.New {
			data.Chips = append(data.Chips, widget.NewChip(i18n.T("toread.new"), widget.ChipNotice))
		}
		data.Chips = slices.Concat(data.Chips, v.openingChips(m), takenOverChips(m), pendingOpinionChips(m), answerChips(m.Invitation))
		for _, f := range m.Functions {
			data.Chips = append(data.Chips, widget.NewChip(i18n.T(roleKey(f)), widget.ChipAccent))
		}
		out = append(out, widget.NewCard(data, func() { v.open(m) }))
		if m.Invitation.NeedsAnswer() && answers {
			out = append(out, v.shell.answerButtons(m.ID, widget.Outlined, nil))
		}
	}
	return out
}

func (v *meetingsPage) open(m agenda.MeetingRow) {
	if m.IsInCurrentRoom() {
		v.shell.push(newAgendaPage(v.shell, m.ID))
		return
	}
	v.shell.openInOtherRoom(m)
}

// openingChips returns a "connecting" chip as feedback for a tap, because another room may be slow to respond.
func (v *meetingsPage) openingChips(m agenda.MeetingRow) []*widget.Chip {
	if v.shell.switchingTo != m.ID {
		return nil
	}
	return []*widget.Chip{widget.NewChip(i18n.T("join.connecting"), widget.ChipAccent)}
}

// roleKey returns the translation key of a meeting role.
func roleKey(f meeting.Role) string {
	switch f {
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

// formatSchedule formats a planned time span in local time. It returns "" if starts is zero.
func formatSchedule(starts, ends time.Time) string {
	if starts.IsZero() {
		return ""
	}
	starts, ends = starts.Local(), ends.Local()
	if ends.IsZero() || starts.Format(time.DateOnly) != ends.Format(time.DateOnly) {
		return joinWithDots(i18n.Date(starts), i18n.Clock(starts))
	}
	return i18n.T("meetings.when", i18n.Date(starts), i18n.Clock(starts), i18n.Clock(ends))
}
