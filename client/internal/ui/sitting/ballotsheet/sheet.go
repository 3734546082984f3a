// Package ballotsheet lays out every step of a ballot: a slim header, a question that scrolls, and answers that stay at
// the bottom. All answers are in view and equally large. To make them fit, the hint and the padding give way first, and
// then the question. Only a list that still does not fit scrolls, and Seen records which of its entries were in view.
//
// A Sheet adapts to its size without replacing any control, so a rotation or the on-screen keyboard loses no tap or
// text. Use the package only on the main goroutine.
package ballotsheet

import (
	"slices"

	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Page is one step of a ballot. Every field is optional.
type Page struct {
	// ID identifies the vote and the step. A page with the ID of the previous one keeps its scroll positions.
	ID string

	// The header. Context and the link's label are left out if the line is too short.
	Title, Context string
	Clock          *widget.Chip
	LinkLabel      string
	LinkIcon       icons.Name
	OnLink         func()

	// The part that scrolls.
	Above    []fyne.CanvasObject
	Question string
	Below    []fyne.CanvasObject

	// A page has Answers or a Body. A Symbol is shown above the Body if there is room, and centres it.
	Answers *Answers
	Body    fyne.CanvasObject
	Symbol  fyne.CanvasObject

	// Seen, if set, records which Answers were in view. OnSeen is called when their number changes.
	Seen   *Seen
	OnSeen func()
	// Count says how many Answers are selected. It requires Seen.
	Count *widget.Text

	// Buttons are side by side at the bottom. With answers from OneOf, they and Count appear only if the answers scroll.
	Buttons []*widget.Button
	// Hint is the last line, if there is room.
	Hint string
}

// Lengths at 100 % scale.
const (
	maxWidth     = 1000
	usualMargin  = 20
	narrowMargin = 12
)

// Lengths that do not grow with the text.
const (
	// minViewport is the least height of a part that scrolls.
	minViewport = 64
	// ringMargin is the space around the answers in which a focus ring is drawn.
	ringMargin = 4
	// crampedGap is the margin and the gap in a window that is small for its text size.
	crampedGap = 8
)

// questionShare is the part of the height that a long question keeps, unless the answers need it.
const questionShare = 0.35

// Sheet shows a Page.
type Sheet struct {
	fynewidget.BaseWidget
	page           Page
	header         *header
	question, hint *widget.Text
	top, bottom    *viewport // around the question, and around the answers or the body
	footer         *footer
	watcher        *watcher // nil without Page.Seen
	objects        []fyne.CanvasObject
}

// New creates an empty Sheet.
func New() *Sheet {
	s := &Sheet{top: newViewport(), bottom: newViewport()}
	s.ExtendBaseWidget(s)
	s.SetPage(Page{})
	return s
}

// SetPage replaces the page.
func (s *Sheet) SetPage(p Page) {
	isSameStep := p.ID == s.page.ID
	s.page = p
	s.header = newHeader(p)
	s.question = widget.NewText(p.Question, widget.StyleCardTitle)
	s.hint = widget.NewText(p.Hint, widget.StyleSecondary.Centered())
	s.top.setContent(widget.Column(8, slices.Concat(p.Above, []fyne.CanvasObject{s.question}, p.Below)...), isSameStep)

	body := widget.Column(theme.Gap)
	for _, o := range []fyne.CanvasObject{p.Symbol, p.Body} {
		if o != nil {
			body.Add(o)
		}
	}

	if p.Answers != nil {
		body = p.Answers.box
		p.Answers.onFocus(s.onEntryFocused)
	}

	s.bottom.setContent(body, isSameStep)

	s.watcher.stop()
	s.watcher = nil

	s.bottom.onScrolled = nil
	if p.Seen != nil {
		s.watcher = &watcher{seen: p.Seen, entries: p.Answers.entries, scroll: s.bottom.scroll, onChanged: s.onSeen}
		s.bottom.onScrolled = s.watcher.onScrolled
	}

	s.footer = newFooter(p, func() { s.watcher.showNext() })

	s.objects = slices.Concat(s.header.objects(), s.top.objects(), s.bottom.objects(), s.footer.objects())
	s.objects = append(s.objects, s.hint)
	s.Refresh()
}

func (s *Sheet) onSeen() {
	s.footer.showSeen()
	render.CallIfSet(s.page.OnSeen)
}

// onEntryFocused follows the keyboard. A screen reader speaks the entry, so it counts at once.
func (s *Sheet) onEntryFocused(index int, button fyne.CanvasObject) {
	s.bottom.scroll.ScrollIntoView(button)
	if s.watcher != nil {
		s.watcher.markWhole(index)
	}
}

// Reveal lays out the page again, and keeps an object of the Body in view.
func (s *Sheet) Reveal(o fyne.CanvasObject) {
	s.Refresh()
	s.bottom.scroll.KeepVisible(o)
}

// ScrollByKey handles the arrow and page keys. Down scrolls the question to its end, and then the answers.
func (s *Sheet) ScrollByKey(key fyne.KeyName) {
	switch key {
	case fyne.KeyDown, fyne.KeyPageDown:
		if !s.top.scrollByPage(1) {
			s.bottom.scrollByPage(1)
		}
	case fyne.KeyUp, fyne.KeyPageUp:
		if !s.bottom.scrollByPage(-1) {
			s.top.scrollByPage(-1)
		}
	}
}

// Parts returns the objects that hold controls.
func (s *Sheet) Parts() []fyne.CanvasObject { return s.objects }

// CreateRenderer implements fyne.Widget.
func (s *Sheet) CreateRenderer() fyne.WidgetRenderer {
	d := &render.Renderer{Size: s.Size, OnLayout: s.layout}
	d.OnMinSize = func() fyne.Size { return fyne.Size{} }
	d.OnRefresh = func() { d.Children = s.objects }
	return d.Init()
}

// frame holds the lengths that depend only on the size of the sheet, so that they are the same in every step.
type frame struct {
	x, width, margin, gap float32
	isCramped             bool
}

func frameFor(size fyne.Size) frame {
	f := frame{margin: theme.Scaled(usualMargin), gap: theme.Scaled(8)}
	f.isCramped = size.Width < theme.Scaled(300) || size.Height < theme.Scaled(400)
	switch {
	case f.isCramped:
		f.margin = crampedGap
		f.gap = crampedGap
	case size.Width < theme.Scaled(560):
		f.margin = theme.Scaled(narrowMargin)
	}

	f.width = min(size.Width-2*f.margin, theme.Scaled(maxWidth))
	f.x = (size.Width - f.width) / 2
	return f
}

func (s *Sheet) questionStyle(size fyne.Size) widget.Style {
	length := len([]rune(s.page.Question))
	switch {
	case size.Width < theme.Scaled(420), size.Height < theme.Scaled(480), length > 300:
		return widget.StyleCardTitle
	case size.Width < theme.Scaled(760), length > 160:
		return widget.StyleHeading
	}
	return widget.StyleTitle
}

// plan is a division of the height below the header.
type plan struct {
	lower     float32 // the height that the answers or the body need
	showsHint bool
	scrolls   bool // the lower part gets less than it needs
}

func (s *Sheet) layout(size fyne.Size) {
	if size.Width <= 0 || size.Height <= 0 {
		return
	}

	f := frameFor(size)
	s.question.SetStyle(s.questionStyle(size))
	top := f.margin/2 + s.header.place(f, f.margin/2) + f.gap/2
	bottom := size.Height - f.margin
	question := s.top.heightFor(f.width)
	p := s.plan(f, bottom-top, question)

	setVisible(s.hint, p.showsHint)
	if p.showsHint {
		height := s.hint.HeightFor(f.width)
		bottom -= height
		render.Place(s.hint, f.x, bottom, f.width, height)
		bottom -= f.gap
	}

	bottom -= s.footer.place(f, bottom, p.scrolls)

	room := max(bottom-top, 0)
	upper, lower := divide(room-f.gap, question, p)

	free := max(room-f.gap-lower-question, 0)
	lowerTop := bottom - lower
	switch {
	case s.page.Symbol != nil:
		lowerTop -= free / 2
	case s.page.Answers != nil && s.page.Answers.isList():
		lowerTop -= free
	}

	s.top.place(f, 0, top, min(upper, lowerTop-top), true)

	if s.page.Answers == nil {
		s.bottom.place(f, 0, lowerTop, lower, true)
		return
	}

	s.bottom.place(f, ringMargin, lowerTop, lower, s.watcher == nil)
	if s.watcher != nil {
		s.watcher.markVisible()
	}
}

// plan chooses the roomiest form of the lower part that leaves the question enough of the given height.
func (s *Sheet) plan(f frame, height, question float32) plan {
	room := height - s.footer.height(f, false) - f.gap
	share := min(question, max(questionShare*height, leastQuestionHeight()))
	least := min(question, leastQuestionHeight())

	hint := float32(0)
	if s.page.Hint != "" && !f.isCramped {
		hint = s.hint.HeightFor(f.width) + f.gap
	}

	for _, try := range []struct {
		density   widget.BallotDensity
		room      float32
		showsHint bool
	}{
		{widget.BallotRoomy, room - hint - share, true},
		{widget.BallotCompact, room - hint - share, true},
		{widget.BallotCompact, room - share, false},
		{widget.BallotTight, room - least, false},
	} {
		lower, fits := s.fitLowerPart(try.density, f.width, try.room)
		if fits {
			return plan{lower: lower, showsHint: try.showsHint && hint > 0}
		}
	}

	if s.page.Answers == nil {
		return plan{lower: s.bottom.heightFor(f.width), scrolls: true}
	}

	return plan{lower: s.page.Answers.arrangeToScroll(f), scrolls: true}
}

// fitLowerPart gives the answers or the body a density, and returns their height and whether it is within room.
func (s *Sheet) fitLowerPart(density widget.BallotDensity, width, room float32) (float32, bool) {
	if s.page.Answers != nil {
		return s.page.Answers.arrangeToFit(density, width, room)
	}

	if s.page.Symbol != nil {
		setVisible(s.page.Symbol, density == widget.BallotRoomy)
	}

	height := s.bottom.heightFor(width)
	return height, height <= room || height == 0
}

// leastQuestionHeight returns the height of the smallest viewport with its sign that there is more.
func leastQuestionHeight() float32 { return minViewport + moreSignHeight() }

// divide returns the heights of the upper and the lower part. If both scroll, the lower one gets most. With very
// little room, as beside an on-screen keyboard, it gets all.
func divide(room, question float32, p plan) (upper, lower float32) {
	room = max(room, 0)
	if !p.scrolls {
		return room - p.lower, p.lower
	}

	upper = min(question, max(questionShare*room, leastQuestionHeight()))
	if room-upper < minViewport {
		upper = 0
	}

	lower = min(room-upper, p.lower)
	return room - lower, lower
}

// setVisible shows or hides o. Fyne would repaint even if nothing changes.
func setVisible(o fyne.CanvasObject, visible bool) {
	if visible == o.Visible() {
		return
	}

	if visible {
		o.Show()
	} else {
		o.Hide()
	}
}
