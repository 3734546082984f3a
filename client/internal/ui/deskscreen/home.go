package deskscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
)

// homePage lists the meetings that the user prepares and links to the room's roster and settings.
type homePage struct {
	screen *Screen
	part   *pane.Component
}

func newHomePage(s *Screen) *homePage { return &homePage{screen: s, part: pane.NewFillComponent()} }

func (h *homePage) object() fyne.CanvasObject { return h.part.Object() }

func (h *homePage) refresh() {
	v := h.screen.actions.Meetings()
	v.Status = agenda.Status{Link: v.Status.Link, WhyCode: v.Status.WhyCode}
	h.part.Show(v, func() fyne.CanvasObject { return h.build(v) })
}

// secretaryMeetings returns the meetings of this room in which the user is a secretary.
func secretaryMeetings(rows []agenda.MeetingRow) []agenda.MeetingRow {
	return slices.DeleteFunc(slices.Clone(rows), func(m agenda.MeetingRow) bool {
		return !m.IsInCurrentRoom() || !slices.Contains(m.Functions, meeting.Secretary)
	})
}

func (h *homePage) build(v agenda.MeetingsView) fyne.CanvasObject {
	s := h.screen
	var objects []fyne.CanvasObject
	if v.CanCreate {
		objects = append(objects, widget.Flow(theme.Gap,
			widget.NewButton(words.T("desk.new_meeting"), widget.Filled, s.openNewMeetingForm).WithIcon(icons.Plus),
			widget.NewButton(words.T("desk.from_earlier"), widget.Outlined, s.openCopySourceList).WithIcon(icons.Copy),
			widget.NewButton(words.T("desk.roster"), widget.Outlined, s.openRoster).WithIcon(icons.Users),
			widget.NewButton(words.T("lists.title"), widget.Outlined, s.openLists).WithIcon(icons.List),
			widget.NewButton(words.T("rules.title"), widget.Outlined, s.openRules).WithIcon(icons.Vote)))
	}
	objects = append(objects, maintenanceBanners(v.Upkeep)...)
	none := true
	for _, group := range []struct {
		title string
		rows  []agenda.MeetingRow
	}{{words.T("meetings.open"), v.Running}, {words.T("meetings.coming"), v.Coming}, {words.T("meetings.past"), v.Past}} {
		rows := secretaryMeetings(group.rows)
		if len(rows) == 0 {
			continue
		}
		none = false
		objects = append(objects, widget.NewText(group.title, widget.StyleStrong.Colored(theme.Secondary)))
		for _, m := range rows {
			objects = append(objects, s.meetingCard(m, func() { s.openDesk(m.ID) }))
		}
	}
	switch {
	case none && !v.Loaded:
		objects = append(objects, widget.NewText(words.T("common.loading"), widget.StyleSecondary))
	case none:
		objects = append(objects, widget.EmptyState(icons.Calendar, words.T("meetings.none"), words.T("desk.none_help"), nil))
	}
	return pane.FormLayout(words.T("desk.title"), s.leave, pane.Footer(nil, connectionBanners(v.Status)...), objects...)
}

func (s *Screen) meetingCard(m agenda.MeetingRow, tapped func()) fyne.CanvasObject {
	kind := widget.ChipNeutral
	switch m.Phase {
	case meeting.Draft:
		kind = widget.ChipNotice
	case meeting.Open, meeting.Paused:
		kind = widget.ChipLive
	}
	when := formatTimeRange(m.Starts, m.Ends)
	if when == "" {
		when = words.T("desk.no_time")
	}
	return widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Calendar}, Title: m.Title, Subtitle: joinNonEmpty("\n", when, m.Place), Chevron: true,
		Chips: []*widget.Chip{widget.NewChip(words.T(m.PhaseKey), kind)}}, tapped)
}

// joinNonEmpty joins the non-empty texts with a separator.
func joinNonEmpty(between string, texts ...string) string {
	out := ""
	for _, t := range texts {
		if t != "" && out != "" {
			out += between
		}
		out += t
	}
	return out
}

func joinWithDot(texts ...string) string { return joinNonEmpty(" · ", texts...) }
