package widget

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// Notice is a lasting message that a NoticeSummary can stand for.
type Notice interface {
	// Summary returns the message's kind, text and main action, or nil if it must stay whole.
	Summary() *Banner
}

// Summary implements Notice.
func (b *Banner) Summary() *Banner { return b }

// Summary implements Notice.
func (p *Panel) Summary() *Banner { return p.summary }

// WithSummary sets the result of Summary and returns the panel.
func (p *Panel) WithSummary(summary *Banner) *Panel {
	p.summary = summary
	return p
}

// summariesOf returns false if o shows anything other than Notices.
func summariesOf(o fyne.CanvasObject) (all []*Banner, ok bool) {
	if !o.Visible() {
		return nil, true
	}

	switch o := o.(type) {
	case Notice:
		if b := o.Summary(); b != nil {
			return []*Banner{b}, true
		}
	case *fyne.Container:
		for _, child := range o.Objects {
			more, ok := summariesOf(child)
			all = append(all, more...)
			if !ok {
				return nil, false
			}
		}
		return all, true
	}

	return nil, false
}

// NoticeSummary collapses the lasting notices that would cover a control or a long list. It shows the most urgent text,
// and its button if that fits, in a gap of the header or footer. A tap on the text expands or collapses the notices.
// Without a gap they stay expanded.
type NoticeSummary struct {
	fynewidget.BaseWidget
	box        *fyne.Container
	message    *ShortMessage
	action     *Button
	count      int // of the collapsed notices
	isExpanded bool
}

// NewNoticeSummary creates an empty NoticeSummary. It positions itself, so its container needs no layout.
func NewNoticeSummary() *NoticeSummary {
	s := &NoticeSummary{message: newShortMessage(), action: NewButton("", ButtonTinted, nil)}
	s.box = container.NewWithoutLayout()
	s.ExtendBaseWidget(s)
	return s
}

// IsShown reports whether it stands for any notice.
func (s *NoticeSummary) IsShown() bool { return s.count > 0 }

// Update follows a change of screen, which contains s and has the same origin as its container.
func (s *NoticeSummary) Update(screen fyne.CanvasObject) {
	s.Hidden = true // it must not avoid itself
	f := findObstacles(screen, screen.Size(), false)
	s.Hidden = false
	covering, banners := f.coveringNotices()

	parts := s.arrange(f, banners)
	if !slices.Equal(parts, s.box.Objects) {
		s.box.Objects = parts
		s.box.Refresh()
		render.Repaint(screen)
	}

	if parts == nil {
		covering = nil
		banners = nil
		s.Resize(fyne.Size{})
	}

	s.clampTitles(f.titles)
	if len(banners) != s.count {
		s.count = len(banners)
		s.isExpanded = false
	}

	for _, n := range f.notices {
		if isCollapsed := !s.isExpanded && slices.Contains(covering, n); n.Hidden != isCollapsed {
			n.Hidden = isCollapsed
			render.Repaint(screen) // Fyne does not know the canvas of a hidden object
		}
	}

	s.message.OnPress = func() {
		s.isExpanded = !s.isExpanded
		s.Update(screen)
	}
}

// clampTitles shortens the titles that s overlaps, and restores the others.
func (s *NoticeSummary) clampTitles(titles map[*Text]Bounds) {
	area := Bounds{X: s.Position().X, Y: s.Position().Y, Width: s.Size().Width, Height: s.Size().Height}
	for title, b := range titles {
		covered := float32(0)
		if area.overlap(b) > 0 {
			covered = b.X + title.Size().Width - area.X + theme.Scaled(messageMargin)
		}
		if title.coveredWidth != covered {
			title.coveredWidth = covered
			title.Refresh()
		}
	}
}

// noticeOrder lists the kinds by urgency.
var noticeOrder = []BannerKind{BannerError, BannerNotice, BannerReturnToPresenter, BannerSuccess, BannerInfo, BannerOffline}

// coveringNotices returns the notices to collapse, and their summaries by urgency. It then makes every list and notice an
// obstacle, so that the summary's place does not depend on scrolling or expanding.
func (f *obstacles) coveringNotices() (covering []placedNotice, banners []*Banner) {
	for _, n := range f.notices {
		f.controls = slices.DeleteFunc(f.controls, func(b Bounds) bool { return b == n.bounds })
	}

	var fixed []Bounds
	for scroll, b := range f.scrolls {
		fixed = append(fixed, b)
		if scroll.Content.Size().Height-scroll.reserved > scroll.Size().Height {
			f.controls = append(f.controls, b)
		}
	}

	for _, n := range slices.Backward(f.notices) {
		own, _ := summariesOf(n.content.object)
		fixed = append(fixed, n.bounds)
		if len(own) > 0 && n.bounds.overlap(f.controls...) > 0 {
			covering = append(covering, n)
			banners = append(banners, own...)
		}
	}

	f.controls = append(f.controls, fixed...)
	var sorted []*Banner
	for _, kind := range noticeOrder {
		sorted = append(sorted, slices.DeleteFunc(slices.Clone(banners), func(b *Banner) bool { return b.kind != kind })...)
	}

	// A warning may stand for hours, and must not hide the few seconds in which an edit can be undone.
	i := slices.IndexFunc(sorted, func(b *Banner) bool { return b.kind == BannerSuccess && b.action != nil })
	if i > 0 && sorted[0].kind == BannerNotice {
		sorted = slices.Concat(sorted[i:i+1], sorted[:i], sorted[i+1:])
	}

	return covering, sorted
}

// arrange positions the summary and returns its parts, or nil if there are no banners or there is no gap.
func (s *NoticeSummary) arrange(f *obstacles, banners []*Banner) []fyne.CanvasObject {
	if len(banners) == 0 {
		return nil
	}

	const minTextWidth, minTextWidthBesideButton = 90, 220
	var whole []string
	for _, b := range banners {
		whole = append(whole, b.text.text)
	}

	text := whole[0]
	last := banners[len(banners)-1]
	switch offline := i18n.T("state.offline_short"); {
	case banners[0].kind == BannerOffline: // it may last for days, so it must leave room for the title
		text = offline
	case len(banners) == 2 && last.kind == BannerOffline:
		text = i18n.JoinWithDots(offline, text)
	case len(banners) > 1:
		text += " (+" + i18n.FormatNumber(len(banners)-1) + ")"
	}

	parts := []fyne.CanvasObject{s.message, s.action}
	gap := theme.Scaled(4)
	buttonWidth := float32(0)

	width := max(Style{Size: theme.SmallTextSize}.Measure(text).Width+theme.Scaled(2*messageMargin+2), theme.Scaled(minTextWidth))
	if action := banners[0].action; action != nil {
		s.action.SetLabel(action.label)
		s.action.OnTapped = action.OnTapped
		buttonWidth = s.action.NaturalWidth() + gap
		width = max(width, theme.Scaled(minTextWidthBesideButton+1)) + buttonWidth
	}

	area := f.bestGap(theme.Scaled(minTextWidth), min(width, theme.Scaled(messageWidth)))
	render.Place(s, area.X, area.Y, area.Width, area.Height)
	switch compact := banners[0].Compact; {
	case area.Width == 0:
		return nil
	case len(banners) == 1 && compact != nil && compact.MinSize().Width <= area.Width:
		compact.Resize(s.Size())
		return []fyne.CanvasObject{compact}
	case compact != nil && compact.MinSize().Width <= area.Width-area.Height-gap:
		s.message.set(banners[1], i18n.JoinWithDots(whole[1:]...), "+"+i18n.FormatNumber(len(banners)-1))
		render.Place(compact, 0, 0, area.Width-area.Height-gap, area.Height)
		render.Place(s.message, area.Width-area.Height, 0, area.Height, area.Height)
		return []fyne.CanvasObject{compact, s.message}
	case buttonWidth == 0 || area.Width-buttonWidth < theme.Scaled(minTextWidthBesideButton):
		parts = parts[:1]
		buttonWidth = 0
	}

	s.message.set(banners[0], i18n.JoinWithDots(whole...), text)
	render.Place(s.message, 0, 0, area.Width-buttonWidth, area.Height)
	render.Place(s.action, area.Width-buttonWidth+gap, 0, max(buttonWidth-gap, 0), area.Height)
	return parts
}

// CreateRenderer implements fyne.Widget.
func (s *NoticeSummary) CreateRenderer() fyne.WidgetRenderer {
	mask := render.NewRect() // hides the title between and around the parts
	layout := func(size fyne.Size) {
		out := theme.Scaled(2)
		mask.Hidden = size.IsZero()
		render.Place(mask, -out, -out, size.Width+2*out, size.Height+2*out)
		s.box.Resize(size)
	}

	refresh := func() { render.StyleRect(mask, theme.CardBackground, "", 0, theme.SmallCornerRadius) }
	return render.NewRenderer(s, layout, func() fyne.Size { return fyne.Size{} }, refresh, mask, s.box)
}

// ShortMessage shows a message in two small lines. A tap leads to the whole message.
type ShortMessage struct {
	Pressable
	whole     string
	text      *Text
	fill, ink fyne.ThemeColorName
}

func newShortMessage() *ShortMessage {
	m := &ShortMessage{text: NewText("", StyleBody)}
	m.ExtendBaseWidget(m)
	return m
}

// set shows short in the colours of b.
func (m *ShortMessage) set(b *Banner, whole, short string) {
	fill, ink, _ := b.appearance()
	m.whole = whole
	if fill != m.fill || short != m.text.text {
		m.fill = fill
		m.ink = ink
		m.text.SetStyle(Style{Size: theme.SmallTextSize, Color: ink, MaxLines: 2}.Centered())
		m.text.SetText(short)
		m.Refresh()
	}
}

// CreateRenderer implements fyne.Widget.
func (m *ShortMessage) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	ring := render.NewRect()
	layout := func(size fyne.Size) {
		pad := theme.Scaled(messageMargin)
		h := m.text.HeightFor(size.Width - 2*pad)
		background.Resize(size)
		PlaceFocusRing(ring, size)
		render.Place(m.text, pad, (size.Height-h)/2, size.Width-2*pad, h)
	}

	refresh := func() {
		render.StyleRect(background, m.fill, theme.SeparatorColor, 1, theme.CornerRadius)
		m.PaintFocusRing(ring, theme.CornerRadius+3)
	}

	return render.NewRenderer(m, layout, func() fyne.Size { return fyne.Size{} }, refresh, ring, background, m.text)
}

// Text returns the whole message.
func (m *ShortMessage) Text() string { return m.whole }
