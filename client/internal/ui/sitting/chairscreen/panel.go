package chairscreen

import (
	"cmp"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/sitting/voteview"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

const (
	maxQueueRows = 3
	panelPadding = 10
	sheetHeight  = 620
	// minHeightForSummaryLine is the window height at 100 % scale from which the summary names the speaker.
	minHeightForSummaryLine = 480
)

// panel shows who speaks, who is next and what waits. It is beside the page, or else in a sheet that its summary opens.
type panel struct {
	screen                 *Screen
	side, inSheet, summary *pane.Component
	scroll                 *widget.Scroll
	// The clocks and the progress bar are updated in place, so that a tick rebuilds nothing.
	clock, summaryClock *widget.Text
	progress            *widget.ProgressBar
	rowOrder            []icons.Name // see arrangeRows
	callButtons         [maxQueueRows]*stepButton
}

// panelWidth returns the width at 100 % scale. The panel does not shrink with small text, or its rows would wrap.
func panelWidth() float32 { return pane.SidebarWidth / min(theme.Scale(), 1) }

func newPanel(s *Screen) *panel {
	p := &panel{
		screen:       s,
		side:         pane.NewComponent(),
		inSheet:      pane.NewComponent(),
		summary:      pane.NewComponent(),
		clock:        widget.NewText("", widget.StyleHeading),
		summaryClock: widget.NewText("", widget.StyleStrong),
		progress:     widget.NewProgressBar(),
	}

	p.scroll = widget.NewScroll(widget.WithPadding(panelPadding, panelPadding, p.side.Object()))
	p.side.ParentScroll = func() *widget.Scroll { return p.scroll }
	for i := range p.callButtons {
		p.callButtons[i] = newStepButton(s, widget.ButtonPlain)
	}

	return p
}

type panelModel struct {
	caption, name string // see activity
	clockLength   int    // the clock is updated in place, but a longer text needs a new layout
	item          meeting.ItemID
	queue         []speakers.WaitingSpeaker
	canGiveFloor  bool
	nextSpeaker   meeting.PersonID // the big button calls them, so their row has no button
	rows          []widget.CardData
	windowSize    fyne.Size
}

func (p *panel) refresh() {
	s := p.screen
	p.refreshClock()
	queue := s.floor.View()
	caption, name := p.activity()
	rows, _ := s.rows()

	shown := p.side
	hidden := p.inSheet
	if !s.hasSidePanel() {
		shown, hidden = hidden, shown
		p.refreshSummary(caption, name)
	}

	if hidden.RebuildIfChanged(nil, func() fyne.CanvasObject { return nil }) {
		s.hideSheet() // the window has been turned
	}

	m := panelModel{
		caption:      caption,
		name:         name,
		clockLength:  len(p.clock.Text()),
		item:         queue.Item,
		queue:        queue.Queue,
		canGiveFloor: queue.CanGiveFloor,
		nextSpeaker:  s.view.NextStep.Person,
		rows:         rows,
		windowSize:   s.windowSize(),
	}
	if shown.RebuildIfChanged(m, func() fyne.CanvasObject { return p.build(m) }) {
		p.scroll.Refresh()
		if s.sheet != nil {
			s.sheet.Refresh()
		}
	}
}

// speaker returns who has the floor. Once voting has started, the panel shows the vote instead.
func (p *panel) speaker() speakers.Speaker {
	if v := p.screen.view; v.Stage == chair.StageVote && !v.NextStep.FollowsVoteQuestion() {
		return speakers.Speaker{}
	}
	return p.screen.floor.View().Speaker
}

// activity returns the current activity: a vote, a speech or a presentation.
func (p *panel) activity() (caption, name string) {
	item, _ := p.screen.currentItem()
	switch s := p.screen; {
	case p.speaker().ID != "":
		return i18n.T("floor.speaks"), p.speaker().Name
	case s.view.Stage == chair.StageVote:
		return i18n.T("agenda.item", s.floor.View().ItemNumber), i18n.T("vote.title")
	case s.view.Presenting.PresenterIsAbsent:
		return i18n.T("chair.presenter_absent"), s.view.Presenting.PresenterName
	case s.view.Presenting.PresenterName != "" && item.HasPresentation():
		return i18n.T("reader.tab_presented"), s.view.Presenting.PresenterName
	default:
		return i18n.T("floor.title"), i18n.T("chair.no_speaker")
	}
}

// refreshClock shows the speaker's time, or else the time that is left to vote and the turnout.
func (p *panel) refreshClock() {
	vote := p.screen.voteStatus()
	speaker := p.speaker()

	label := p.clock
	if !p.screen.hasSidePanel() {
		label = p.summaryClock
	}

	show := func(now time.Time) { p.showTime(vote, speaker, now) }
	if origin := cmp.Or(speaker.Since, vote.ClosesAt); origin.IsZero() {
		show(clock.Now())
	} else {
		clock.Follow(label, origin, show)
	}
}

func (p *panel) showTime(vote voteview.Status, speaker speakers.Speaker, now time.Time) {
	text := ""
	fraction := vote.Turnout
	color := theme.AccentColor

	if speaker.ID != "" {
		text, _ = display.SpeakerTime(speaker.SpeechClock, now)
		fraction = 0
	} else if !vote.ClosesAt.IsZero() {
		text = i18n.FormatDuration(vote.ClosesAt.Sub(now))
	}

	if speaker.HasTimeLimit() {
		fraction = float32(speaker.Elapsed(now)) / float32(speaker.Limit)
		if speaker.Remaining(now) < 0 {
			color = theme.NegativeColor
		}
	} else if fraction == 0 {
		color = ""
	}

	p.clock.SetText(text)
	p.summaryClock.SetText(text)
	p.progress.Set(fraction, color)
}

type summaryModel struct {
	line        string
	clockLength int // see panelModel
	entries     []WaitingEntry
	windowSize  fyne.Size
}

// refreshSummary updates the summary, whose height depends only on the window.
func (p *panel) refreshSummary(caption, name string) {
	s := p.screen
	line := i18n.JoinWithDots(caption, name)
	if stage := s.view.Stage; (stage == chair.StageVote || stage == chair.StageConclusion) && p.speaker().ID == "" {
		line = cmp.Or(s.voteStatus().Text, line)
	}

	waiting := s.view.Waiting
	waiting.Meeting = s.meetingID
	waiting.DraftConclusions = len(s.view.DraftConclusions) // also outside a sitting
	m := summaryModel{
		line:        line,
		clockLength: len(p.clock.Text()),
		entries:     WaitingEntries(waiting, len(s.announcements)),
		windowSize:  s.windowSize(),
	}

	p.summary.RebuildIfChanged(m, func() fyne.CanvasObject {
		open := NewWaitingBar(m.entries, p.openSheet)
		if open == nil {
			open = widget.NewButton(i18n.T("waiting.nothing"), widget.ButtonPlain, p.openSheet).WithIcon(icons.ChevronUp)
		}
		if m.windowSize.Height < theme.Scaled(minHeightForSummaryLine) || s.Shell.IsTinyWidth() {
			return open
		}

		return widget.WithPadding(8, 4, widget.Column(
			4,
			widget.Row(8, 0, widget.NewText(m.line, widget.Style{MaxLines: 1}), p.summaryClock),
			open,
		))
	})
}

func (p *panel) openSheet() { p.screen.showSheet(p.inSheet.Object()) }

// build lists as many of the queue as leave room for all the other rows. The height is fixed: the queue grows down from
// the top and the rows grow up from the bottom, so that an arrival moves nothing.
func (p *panel) build(m panelModel) fyne.CanvasObject {
	s := p.screen
	cards := widget.Column(panelPadding, p.arrangeRows()...)
	width := theme.Scaled(panelWidth() - 2*panelPadding)

	height := m.windowSize.Height - theme.Scaled(headerHeight+2*panelPadding+1) - s.footer.height()
	if !s.hasSidePanel() {
		width = widget.NewSheet(widget.Column(0)).ContentWidth(m.windowSize)
		height = min(height, theme.Scaled(sheetHeight))
	}

	for count := min(len(m.queue), maxQueueRows); ; count-- {
		top := widget.Column(panelPadding, p.buildActivity(m), p.buildQueue(m, count))
		free := height - widget.HeightFor(top, width) - widget.HeightFor(cards, width)
		if gap := theme.Scaled(panelPadding); count == 0 || free >= gap {
			space := render.NewRect()
			space.SetMinSize(fyne.NewSize(0, max(free, gap)))
			return widget.Column(0, top, space, cards)
		}
	}
}

// arrangeRows returns the rows below the queue. A new row goes above the others, which therefore stay in place.
func (p *panel) arrangeRows() (cards []fyne.CanvasObject) {
	rows, actions := p.screen.rows()
	for _, row := range slices.Backward(rows) {
		if !slices.Contains(p.rowOrder, row.Badge.Icon) {
			p.rowOrder = append([]icons.Name{row.Badge.Icon}, p.rowOrder...)
		}
	}

	var order []icons.Name
	for _, icon := range p.rowOrder {
		if i := slices.IndexFunc(rows, func(row widget.CardData) bool { return row.Badge.Icon == icon }); i >= 0 {
			order = append(order, icon)
			cards = append(cards, widget.NewCard(rows[i], actions[i]))
		}
	}

	p.rowOrder = order
	return cards
}

func (p *panel) buildActivity(m panelModel) fyne.CanvasObject {
	who := widget.Column(0, widget.NewText(m.caption, widget.StyleSecondary), widget.NewText(m.name, widget.StyleCardTitle))
	content := widget.Column(8, widget.Row(8, 0, who, p.clock), p.progress)
	card := widget.NewTightPanel(widget.WithPadding(12, 10, content))
	card.Hidden = m.item == "" && p.screen.hasSidePanel()
	return card
}

func (p *panel) buildQueue(m panelModel, count int) fyne.CanvasObject {
	s := p.screen
	v := p.screen.floor.View()
	heading := widget.CardData{Title: i18n.T("floor.waiting", v.QueueLength), Compact: true, ShowChevron: true}

	rows := []fyne.CanvasObject{widget.NewCard(heading, s.closingSheet(s.openQueue))}
	for i, w := range m.queue[:count] {
		const maxDetailRunes = 22 // one line beside the button
		detail := cmp.Or(w.Topic, w.FullPosition())
		if w.Kind != floor.NewPoint {
			detail = i18n.T("floor.kind." + string(w.Kind))
		}

		data := widget.CardData{
			Badge:    widget.Badge{Text: i18n.FormatNumber(i + 1)},
			Title:    w.Name,
			Subtitle: display.Truncate(detail, maxDetailRunes),
			Compact:  true,
		}

		row := widget.Row(0, 0, widget.NewCard(data, s.closingSheet(func() { s.floor.OpenWaitingSpeaker(w.ID, w.Kind) })))
		call := chair.Step{Kind: chair.StepCallSpeaker, Item: m.item, Person: w.ID, Enabled: w.ID != v.Speaker.ID}
		p.callButtons[i].set(call, i18n.T("chair.call_short"))

		if !call.Is(s.view.NextStep) || !s.hasSidePanel() {
			row.Add(p.callButtons[i].button)
		}

		rows = append(rows, row)
	}

	queue := widget.NewTightPanel(widget.Column(0, rows...))
	queue.Hidden = !m.canGiveFloor
	return queue
}
