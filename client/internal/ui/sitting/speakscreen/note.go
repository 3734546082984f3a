package speakscreen

import (
	"slices"

	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/passageview"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/notesummary"
)

// The largest part of the window's height that the points take: above the banner, and beside the page.
const (
	maxShareAboveBanner = 0.26
	maxShareBesidePage  = 0.66
)

// speakingAid holds what the user needs while speaking: the questions to answer, and the points. It scrolls if that is long, and keeps its
// position when the screen is redrawn.
type speakingAid struct {
	fynewidget.BaseWidget
	points   passageview.Points
	content  fyne.CanvasObject
	scroll   *widget.Scroll
	window   fyne.Canvas
	maxShare float32
	model    aidModel
}

// aidModel is the visible state of a speakingAid.
type aidModel struct {
	Questions string
	Points    []passageview.PointModel
	// CurrentID is the point that the user has tapped, or else the first. CanShow means that its passage may be shown to the room.
	CurrentID         string
	CanShow, IsFolded bool
}

// loadAid sets s.aid, which is nil unless the user speaks and has questions or points.
func (s *FloorControls) loadAid() aidModel {
	var questions string
	var points []notesummary.Point
	if s.floorView.IsSpeaking {
		points = s.Annotations.Points(s.meetingID, s.floorView.Item).Points
	}
	for _, q := range s.floorView.Questions {
		questions = i18n.Join("\n", questions, i18n.T("question.of", q.AskerName)+": "+q.Text)
	}

	if questions == "" && len(points) == 0 {
		s.aid = nil
		return aidModel{}
	}
	if s.aid == nil {
		s.aid = &speakingAid{scroll: pane.NewScroll(), window: s.Shell.Window.Canvas()}
		s.aid.ExtendBaseWidget(s.aid)
	}

	m := &s.aid.model
	m.Questions = questions
	m.Points = s.aid.points.Load(s.Env, s.meetingID, s.floorView.Item, points)
	m.CanShow = false
	if all := s.aid.points.All; len(all) > 0 {
		current := all[max(slices.IndexFunc(all, func(p passageview.Point) bool { return p.ID == m.CurrentID }), 0)]
		m.CurrentID = current.ID
		show := s.showCommand(current)
		m.CanShow = len(show.Lines) > 0 && !current.Page.IsOnOldVersion && s.Speakers.MayShow(s.meetingID, show)
	}
	return *m
}

func (s *FloorControls) showCommand(p passageview.Point) meeting.ShowPassage {
	return meeting.ShowPassage{Item: s.floorView.Item, PageRef: p.Page.PageRef, Lines: p.View.Lines()}
}

// drawAid returns the aid, which takes at most a share of the window's height.
func (s *FloorControls) drawAid(maxShare float32) fyne.CanvasObject {
	a := s.aid
	column := widget.Column(0)
	if a.model.Questions != "" {
		column.Add(widget.WithPadding(12, 8, pane.Paragraphs(a.model.Questions, widget.StyleBody)))
	}

	for _, p := range a.points.All {
		if len(column.Objects) > 0 {
			column.Add(widget.Divider())
		}
		column.Add(s.drawPoint(p))
	}

	a.maxShare = maxShare
	a.content = column
	pane.SetScrollContent(a.scroll, column)
	return a
}

func (s *FloorControls) drawPoint(p passageview.Point) fyne.CanvasObject {
	m := &s.aid.model
	row := passageview.NewRow("", p.Draw(p.ID == m.CurrentID), func() {
		m.CurrentID = p.ID
		if p.HasMark() {
			s.Shell.Go(p.Route())
		}
		s.Shell.Update()
	})
	if p.ID != m.CurrentID {
		return row
	}

	column := widget.Column(0, row)
	if m.CanShow {
		show := widget.NewButton(i18n.T("points.show"), widget.ButtonPlain, func() {
			err := s.Device.Submit(s.meetingID, s.showCommand(p))
			if err == nil {
				s.Reader.BackToPresenter(s.meetingID)
				s.Shell.ShowSent(s.Agenda.Meetings().Status, "points.shown")
			}
			s.Shell.ShowCommandResult(err)
		})
		column.Add(widget.WithPadding(12, 2, widget.NewWrappingRow(0, show.WithIcon(icons.Presentation))))
	}
	return widget.NewBar(column).WithColors(theme.AccentBackground, "")
}

// foldButton lets the user see the page.
func (s *FloorControls) foldButton() fyne.CanvasObject {
	m := &s.aid.model
	icon := icons.ChevronDown
	key := "summary.speaking_fold"
	if m.IsFolded {
		icon = icons.ChevronUp
		key = "points.title"
	}

	return widget.NewIconButton(icon, i18n.T(key), func() {
		m.IsFolded = !m.IsFolded
		s.Shell.Update()
	}).WithoutLabel()
}

// withAid puts the aid above the banner.
func (s *FloorControls) withAid(banner *widget.Banner) fyne.CanvasObject {
	body := widget.WithPadding(12, 0, widget.NewText(i18n.T("points.title"), widget.StyleSecondary))
	row := widget.Row(0, 0, body, s.foldButton())
	if !s.aid.model.IsFolded {
		row = widget.Row(0, 0, s.drawAid(maxShareAboveBanner), s.foldButton())
	}
	return widget.NewTightPanel(widget.WithPadding(0, 2, widget.Column(2, row, banner))).WithColors(theme.CardBackground, theme.BorderColor)
}

// HasAid reports whether the user has the floor, and points to make or questions to answer.
func (s *FloorControls) HasAid() bool { return s.aid != nil }

// AidPanel returns the points and the remaining time, for a screen that has room beside the page. That screen shows EndAction in place of
// the Banner. HasAid must be true.
func (s *FloorControls) AidPanel() fyne.CanvasObject {
	time := widget.NewText(s.speakingTurnText(), widget.StyleSecondary)
	title := widget.Column(0, widget.NewText(i18n.T("points.title"), widget.StyleStrong), time)
	column := widget.Column(0, widget.Row(0, 0, widget.WithPadding(12, 6, title), s.foldButton()))
	if !s.aid.model.IsFolded {
		column.Add(widget.Divider())
		column.Add(s.drawAid(maxShareBesidePage))
	}
	return widget.NewTightPanel(widget.WithPadding(2, 4, column)).WithColors(theme.CardBackground, theme.BorderColor)
}

// HeightFor implements widget.HeightForWidthProvider.
func (a *speakingAid) HeightFor(width float32) float32 {
	return max(min(widget.HeightFor(a.content, width), a.window.Size().Height*a.maxShare), a.scroll.MinSize().Height)
}

// CreateRenderer implements fyne.Widget.
func (a *speakingAid) CreateRenderer() fyne.WidgetRenderer {
	return fynewidget.NewSimpleRenderer(a.scroll)
}
