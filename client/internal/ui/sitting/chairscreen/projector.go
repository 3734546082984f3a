package chairscreen

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

// projectorModeOptions lists the projector modes with their translation keys and icons.
var projectorModeOptions = []struct {
	show meeting.ProjectorView
	key  string
	icon icons.Name
}{
	{meeting.ProjectorAuto, "chair.wall_by_itself", icons.Presentation},
	{meeting.ProjectorAgenda, "chair.wall_agenda", icons.List},
	{meeting.ProjectorPage, "chair.wall_page", icons.BookOpen},
	{meeting.ProjectorConclusion, "chair.wall_conclusion", icons.FileText},
	{meeting.ProjectorSeats, "chair.wall_seats", icons.LayoutGrid},
	{meeting.ProjectorTitle, "chair.wall_title", icons.EyeOff},
}

// projectorModeLabel returns the label of the projector mode that the chair selected. It returns "" for the automatic
// mode and for the mode that shows the document page.
func projectorModeLabel(mode meeting.ProjectorView) string {
	for _, c := range projectorModeOptions {
		if c.show == mode && mode != meeting.ProjectorAuto && mode != meeting.ProjectorPage {
			return i18n.T(c.key)
		}
	}
	return ""
}

type projectorModel struct {
	mode                    meeting.ProjectorView
	hasSeats, hasConclusion bool
	presenting              agenda.PresentationView
	followers               session.FollowerCounts
	description             string // of what the projector shows
}

// pickProjectorMode opens a page for choosing what the projector shows.
func (s *Screen) pickProjectorMode() {
	var m projectorModel
	s.pushPage(func() (any, bool) {
		v := s.view
		m = projectorModel{
			mode:          v.ProjectorMode,
			hasSeats:      v.HasSeats,
			hasConclusion: s.currentConclusion().Revision > 0,
			presenting:    v.Presenting,
			followers:     v.Followers,
			description:   s.projectorText(),
		}
		return m, v.CanSetProjectorMode
	}, func() fyne.CanvasObject {
		objects := []fyne.CanvasObject{s.buildPresentationPanel(m)}
		for _, c := range projectorModeOptions {
			lacksSeats := c.show == meeting.ProjectorSeats && !m.hasSeats
			lacksConclusion := c.show == meeting.ProjectorConclusion && !m.hasConclusion
			if lacksSeats || lacksConclusion {
				continue
			}

			data := widget.CardData{Badge: widget.Badge{Icon: c.icon}, Title: i18n.T(c.key)}
			if c.show == m.mode {
				data.Badge.Icon = icons.Check
			}

			objects = append(objects, widget.NewCard(data, func() {
				s.closePagesAndShowResult(s.submit(meeting.SetProjectorView{Show: c.show}))
			}))
		}

		return pane.FormLayout(
			i18n.T("chair.wall_choose"),
			s.closeTopPage,
			nil,
			append(objects, widget.NewText(i18n.T("chair.wall_choose_help"), widget.StyleSecondary))...,
		)
	})
}

// breakLengthsInMinutes lists the break lengths offered.
var breakLengthsInMinutes = []int{10, 15, 30, 60}

// pickBreakLength opens a page for choosing the length of a break. If a break is already in progress, the choice
// changes the end time of that break.
func (s *Screen) pickBreakLength() {
	prolong := s.view.CanExtendBreak
	title := i18n.T("chair.pause_ask")
	if prolong {
		title = i18n.T("chair.prolong")
	}

	s.pushPage(func() (any, bool) {
		return s.view.Now.Truncate(time.Minute), s.view.CanExtendBreak == prolong && (prolong || s.view.CanStartBreak)
	}, func() fyne.CanvasObject {
		objects := []fyne.CanvasObject{widget.NewText(i18n.T("chair.pause_help"), widget.StyleSecondary)}
		offer := func(icon icons.Name, title string, until time.Time) {
			objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icon}, Title: title}, func() {
				s.closePagesAndShowResult(s.Chair.SubmitForSitting(s.meetingID, meeting.PauseSitting{Until: until}))
			}))
		}

		for _, n := range breakLengthsInMinutes {
			until := roundedBreakEndTime(s.view.Now, n)
			length := i18n.T("chair.pause_minutes", n, datefmt.Time(until.Local()))
			if prolong {
				length = i18n.T("chair.prolong_until", datefmt.Time(until.Local()))
			}
			offer(icons.Clock, length, until)
		}

		if !prolong {
			offer(icons.Pause, i18n.T("chair.pause_open"), time.Time{})
		}

		return pane.FormLayout(title, s.closeTopPage, nil, objects...)
	})
}

// roundedBreakEndTime returns now plus the given minutes, rounded to the nearest five minutes.
func roundedBreakEndTime(now time.Time, lengthMinutes int) time.Time {
	const round = 5 * time.Minute
	return now.Add(time.Duration(lengthMinutes)*time.Minute + round/2).Truncate(round)
}
