package deskscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/deskui"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/meetinglist"
	"phonghop/shared/domain/meeting"
)

// homePage lists the meetings that the user prepares and links to the room's roster and settings.
type homePage struct {
	screen    *Screen
	component *pane.Component
	meetings  *meetinglist.List
}

func newHomePage(s *Screen) *homePage {
	h := &homePage{screen: s, component: pane.NewSpaceFillingComponent()}
	h.meetings = meetinglist.New(s.openEditor, h.refresh)
	return h
}

func (h *homePage) object() fyne.CanvasObject { return h.component.Object() }

func (h *homePage) refresh() {
	v := h.screen.services.Agenda.Meetings()
	v.Status = agenda.Status{ConnState: v.Status.ConnState, EndErrorCode: v.Status.EndErrorCode}
	h.component.RebuildIfChanged([]any{v, h.meetings.Model(h.screen.host.Now())}, func() fyne.CanvasObject { return h.build(v) })
}

// meetingsWhereUserIsSecretary returns the meetings of this room in which the user is a secretary.
func meetingsWhereUserIsSecretary(rows []agenda.MeetingRow) []agenda.MeetingRow {
	return slices.DeleteFunc(slices.Clone(rows), func(m agenda.MeetingRow) bool {
		return !m.IsInCurrentRoom() || !slices.Contains(m.Roles, meeting.Secretary)
	})
}

// buttons returns the actions that the user's roles in the room allow.
func (h *homePage) buttons(v agenda.MeetingsView) (out []fyne.CanvasObject) {
	s := h.screen
	if v.CanCreate {
		out = append(out,
			widget.NewButton(i18n.T("desk.new_meeting"), widget.ButtonFilled, func() { s.meetingForms.OpenNewMeetingForm(meetingsWhereUserIsSecretary(v.Past)) }).WithIcon(icons.Plus),
			widget.NewButton(i18n.T("desk.from_earlier"), widget.ButtonTinted, s.openCopySourceList).WithIcon(icons.Copy))
	}
	if v.CanCreate || v.CanAdminister {
		out = append(out,
			widget.NewButton(i18n.T("desk.roster"), widget.ButtonTinted, s.roomAdminPages.OpenRoster).WithIcon(icons.Users),
			widget.NewButton(i18n.T("units.title"), widget.ButtonTinted, func() { s.unitPages.Open(s.host.Back) }).WithIcon(icons.ListIndent))
	}
	if v.CanCreate {
		out = append(out,
			widget.NewButton(i18n.T("lists.title"), widget.ButtonTinted, s.roomAdminPages.OpenSuggestionLists).WithIcon(icons.List),
			widget.NewButton(i18n.T("rules.title"), widget.ButtonTinted, s.rulesPages.Open).WithIcon(icons.Vote), s.emblemButton())
	}
	if (v.CanCreate || v.CanAdminister) && s.callbacks.OpenErasures != nil {
		out = append(out, widget.NewButton(i18n.T("erase.title"), widget.ButtonTinted, func() { s.callbacks.OpenErasures(s.host) }).WithIcon(icons.Trash2))
	}
	return out
}

func (h *homePage) build(v agenda.MeetingsView) fyne.CanvasObject {
	s := h.screen
	var objects []fyne.CanvasObject
	if buttons := h.buttons(v); len(buttons) > 0 {
		objects = append(objects, widget.NewWrappingRow(theme.Gap, buttons...))
	}
	objects = append(objects, buildMaintenanceBanners(v.Maintenance)...)
	switch rows := meetingsWhereUserIsSecretary(slices.Concat(v.Running, v.Upcoming, v.Past)); {
	case len(rows) > 0:
		objects = append(objects, h.meetings.Build(rows, s.host.Now())...)
	case !v.Loaded:
		objects = append(objects, widget.NewText(i18n.T("common.loading"), widget.StyleSecondary))
	case v.CanAdminister && !v.CanCreate:
		objects = append(objects, widget.NewText(i18n.T("roles.administrator_only"), widget.StyleSecondary))
	default:
		objects = append(objects, widget.EmptyState(icons.Calendar, i18n.T("meetings.none"), i18n.T("desk.none_help"), nil))
	}
	return pane.WideLayout(i18n.T(map[bool]string{true: "roles.console", false: "desk.title"}[v.CanAdminister && !v.CanCreate]), s.leave, pane.FooterWithNotices(nil, deskui.ConnectionBanners(v.Status)...), objects...)
}

func (s *Screen) meetingCard(m agenda.MeetingRow, tapped func()) fyne.CanvasObject {
	kind := widget.ChipNeutral
	switch m.Phase {
	case meeting.Draft:
		kind = widget.ChipWaiting
	case meeting.Open, meeting.Paused:
		kind = widget.ChipPositive
	}
	when := i18n.FormatTimeRange(m.Starts, m.Ends)
	if when == "" {
		when = i18n.T("desk.no_time")
	}
	return widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Calendar}, Title: m.Title, Subtitle: i18n.Join("\n", when, m.Place), ShowChevron: true,
		Chips: []*widget.Chip{widget.NewChip(i18n.T(m.PhaseKey), kind)}}, tapped)
}

// openCopySourceList lists the meetings that can be copied, past ones first.
func (s *Screen) openCopySourceList() {
	s.host.Push(func() (any, bool) { v := s.services.Agenda.Meetings(); v.Status = agenda.Status{}; return v, true }, func() fyne.CanvasObject {
		v := s.services.Agenda.Meetings()
		objects := []fyne.CanvasObject{widget.NewText(i18n.T("desk.copy_from_help"), widget.StyleSecondary)}
		rows := meetingsWhereUserIsSecretary(slices.Concat(v.Past, v.Running, v.Upcoming))
		for _, m := range rows[:min(len(rows), deskui.MaxListRows)] {
			objects = append(objects, s.meetingCard(m, func() {
				s.host.Back()
				s.meetingForms.OpenCopyMeetingForm(m, false)
			}))
		}
		if len(rows) == 0 {
			objects = append(objects, widget.EmptyState(icons.Calendar, i18n.T("meetings.none"), "", nil))
		}
		return pane.WideLayout(i18n.T("desk.copy_from"), s.host.Back, nil, deskui.CardsInTwoColumns(objects...)...)
	})
}
