package widget

import (
	"math"
	"unicode/utf8"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// Badge is the content of the circle at the start of a card: a number ("2", "7a"), a check mark, an icon or initials.
type Badge struct {
	Text           string     // number or initials
	Icon           icons.Name // shown instead of Text
	ShowsCheckMark bool       // shows a green check mark instead of Text and Icon
	IsCurrent      bool       // the circle is filled
}

// CardData is the content of a Card.
type CardData struct {
	Badge       Badge
	Leading     fyne.CanvasObject // such as a cover, at its minimum size; instead of Badge
	Title       string
	Subtitle    string
	Chips       []*Chip
	Selected    bool // tinted
	IsWaiting   bool // amber: the row waits for the user
	ClampsTitle bool // the whole title is shown elsewhere, although the row has no chevron
	ShowChevron bool // pressing the card navigates to another screen, so a long title is clamped
	ChipsBelow  bool // even if they fit beside the title
	Compact     bool // no border, for rows in a sidebar
}

// Card is a list row, such as an agenda item, room, meeting, document or person. Cards that follow each other in a Column
// form one list with a line between the rows. Chips follow the title, or move below it in a narrow row.
type Card struct {
	Pressable
	// OnTapped is called on a press. If nil, the card cannot be pressed.
	OnTapped func()
	// OnShortcut receives shortcuts while the card has focus and reports whether it handled them. It may be nil.
	OnShortcut func(fyne.Shortcut) bool

	background      *canvas.Rectangle
	data            CardData
	title, subtitle *Text
	metricsCache    [2]cachedCardMetrics // latest results; layouts ask for the same widths repeatedly
}

// cachedCardMetrics holds card metrics with the width and scale they were computed for.
type cachedCardMetrics struct {
	width, scale float32
	metrics      cardMetrics
}

// NewCard creates a card.
func NewCard(data CardData, onTapped func()) *Card {
	c := &Card{data: data, OnTapped: onTapped, background: render.NewRect()}
	c.title = NewText("", StyleBody)
	c.subtitle = NewText("", StyleSecondary)
	c.OnPress = func() {
		if c.OnTapped != nil {
			c.OnTapped()
		}
	}

	c.ExtendBaseWidget(c)
	c.applyData()
	return c
}

// Set replaces the card's content.
func (c *Card) Set(data CardData) {
	c.data = data
	c.applyData()
	c.Refresh()
}

// Disabled implements fyne.Disableable, so that Tab skips a card that cannot be pressed.
func (c *Card) Disabled() bool { return c.OnTapped == nil || !c.canBePressed() }

// TypedShortcut implements fyne.Shortcutable. Unhandled shortcuts are forwarded to the canvas.
func (c *Card) TypedShortcut(s fyne.Shortcut) {
	if c.OnShortcut == nil || !c.OnShortcut(s) {
		ForwardShortcut(&c.Pressable, s)
	}
}

// Data returns the card's content.
func (c *Card) Data() CardData { return c.data }

// maxWholeTitle is the length in runes up to which a title is never clamped. It is longer than a person's name.
const maxWholeTitle = 60

// titleStyle clamps a long title to two lines, or to more if the text is enlarged.
func (d CardData) titleStyle() Style {
	if d.Selected && d.Compact && d.Badge == (Badge{}) && d.Subtitle == "" && len(d.Chips) == 0 { // an entry of a list of sections
		return StyleStrong.Colored(theme.AccentColor)
	}
	if (d.ShowChevron || d.ClampsTitle) && utf8.RuneCountInString(d.Title) > maxWholeTitle {
		return Style{MaxLines: int(math.Ceil(2 * float64(theme.Scale())))}
	}
	return StyleBody
}

// areListRows reports whether two neighbours in a Column are rows of one list. Either may be nil.
func areListRows(a, b fyne.CanvasObject) bool {
	above, _ := a.(*Card)
	below, _ := b.(*Card)
	return above != nil && below != nil && !above.data.Compact && !below.data.Compact
}

// setNeighbours squares the corners at which the card touches another row.
func (c *Card) setNeighbours(above, below fyne.CanvasObject) {
	radius := func(isJoined bool) float32 {
		if isJoined {
			return 0.01 // Fyne takes 0 to mean the rectangle's CornerRadius
		}
		return 0
	}

	r := c.background
	top := radius(areListRows(above, c))
	bottom := radius(areListRows(c, below))
	r.TopLeftCornerRadius = top
	r.TopRightCornerRadius = top
	r.BottomLeftCornerRadius = bottom
	r.BottomRightCornerRadius = bottom
}

func (c *Card) applyData() {
	title := c.data.titleStyle()
	if c.data.IsWaiting {
		title.Color = theme.NoticeColor
	}
	if c.disabled {
		title = title.Colored(theme.SecondaryTextColor)
	}

	c.metricsCache = [2]cachedCardMetrics{}
	c.title.SetStyle(title)
	c.title.SetText(c.data.Title)
	c.subtitle.SetText(c.data.Subtitle)
}

// HeightFor returns the height of a card with this content at the given width.
func (d CardData) HeightFor(width float32) float32 {
	c := &Card{data: d, title: &Text{text: d.Title, style: d.titleStyle()}, subtitle: &Text{text: d.Subtitle, style: StyleSecondary}}
	return c.measure(width).height
}

// cardMetrics holds the positions and sizes of a card's parts at one width.
type cardMetrics struct {
	padding, badgeSize, textX, textWidth float32
	titleHeight, subtitleHeight          float32
	chipsAreBelowText                    bool
	chipsWidth, chipsHeight              float32
	chevronWidth                         float32
	// headerHeight is the height of the badge and chevron, plus the gap, when they are above the text; 0 when they are
	// beside it.
	headerHeight float32
	height       float32
}

// Minimum text widths (not scaled) that avoid broken words. If the text gets less, the chips move below the text, and
// then the badge and chevron move above it.
const (
	minTextWidthBesideChips = 120
	MinTextWidth            = 160
)

func (c *Card) measure(width float32) cardMetrics {
	scale := theme.Scale()
	for _, p := range c.metricsCache {
		if p.scale == scale && p.width == width {
			return p.metrics
		}
	}

	c.metricsCache[1] = c.metricsCache[0]
	c.metricsCache[0] = cachedCardMetrics{width: width, scale: scale, metrics: c.computeMetrics(width)}
	return c.metricsCache[0].metrics
}

func (c *Card) computeMetrics(width float32) cardMetrics {
	p := cardMetrics{padding: theme.Scaled(16)}
	if c.data.Compact {
		p.padding = theme.Scaled(12)
	}

	p.textX = p.padding
	if c.data.Badge != (Badge{}) {
		p.badgeSize = theme.Scaled(32)
		p.textX += p.badgeSize + theme.Scaled(theme.Gap)
	}

	var leading fyne.Size
	if c.data.Leading != nil {
		leading = c.data.Leading.MinSize()
		p.badgeSize = leading.Height
		p.textX = p.padding + leading.Width + theme.Scaled(theme.Gap)
	}

	if c.data.ShowChevron {
		p.chevronWidth = theme.Scaled(theme.IconSize + 8)
	}

	available := width - p.textX - p.padding - p.chevronWidth
	if available < MinTextWidth && (p.badgeSize > 0 || p.chevronWidth > 0) {
		p.textX = p.padding
		p.headerHeight = max(p.badgeSize, p.chevronWidth) + theme.Scaled(8)
		available = width - 2*p.padding
	}

	available = max(available, 1) // a card may get almost no width during layout
	chips := theme.Scaled(8)
	flow := &flowLayout{gap: 8}

	objects := c.chips()
	if len(objects) > 0 {
		p.chipsWidth = naturalFlowWidth(objects, chips)
		p.chipsAreBelowText = c.data.ChipsBelow || p.chipsWidth > available*0.45 || p.headerHeight > 0 ||
			available-p.chipsWidth-theme.Scaled(16) < minTextWidthBesideChips
		if p.chipsAreBelowText {
			p.chipsWidth = available
		}
		p.chipsHeight = flow.HeightFor(objects, p.chipsWidth)
	}

	p.textWidth = available
	if p.chipsWidth > 0 && !p.chipsAreBelowText {
		p.textWidth -= p.chipsWidth + theme.Scaled(16)
	}

	p.textWidth = max(p.textWidth, 1)
	p.titleHeight = c.title.HeightFor(p.textWidth)
	p.subtitleHeight = c.subtitle.HeightFor(p.textWidth)

	content := p.titleHeight + p.subtitleHeight
	if p.chipsAreBelowText {
		content += p.chipsHeight + chips
	}

	p.height = max(
		c.minHeight(),
		p.headerHeight+content+theme.ScaledControl(22),
		max(leading.Height, p.heightOfChipsBesideText())+theme.ScaledControl(16),
	)

	return p
}

// minHeight returns the height of a one-line card.
func (c *Card) minHeight() float32 { return theme.ScaledControl(51) }

func (p cardMetrics) heightOfChipsBesideText() float32 {
	if p.chipsAreBelowText {
		return 0
	}
	return p.chipsHeight
}

func (c *Card) chips() []fyne.CanvasObject {
	objects := make([]fyne.CanvasObject, len(c.data.Chips))
	for i, chip := range c.data.Chips {
		objects[i] = chip
	}
	return objects
}

// HeightFor implements Wrapping.
func (c *Card) HeightFor(width float32) float32 { return c.measure(width).height }

// TapMeaning implements taps.Meaningful. The subtitle and the chips are left out, because they follow live data.
func (c *Card) TapMeaning() any {
	type meaning struct {
		title    string
		selected bool
	}
	return meaning{c.data.Title, c.data.Selected}
}

// CreateRenderer implements fyne.Widget.
func (c *Card) CreateRenderer() fyne.WidgetRenderer {
	background := c.background
	ring := render.NewRect()
	circle := canvas.NewCircle(nil)
	number := &canvas.Text{}
	icon := render.NewIconRaster()
	chevron := render.NewIconRaster()
	d := &render.Renderer{Size: c.Size}

	d.OnLayout = func(size fyne.Size) {
		p := c.measure(size.Width)
		render.Fill(background, size)
		render.Place(ring, 0, 0, size.Width, size.Height-1) // inside, or the next row would cover it

		middle := size.Height / 2
		if p.headerHeight > 0 {
			middle = theme.Scaled(12) + (p.headerHeight-theme.Scaled(8))/2
		}

		render.Place(circle, p.padding, middle-p.badgeSize/2, p.badgeSize, p.badgeSize)
		render.Place(number, p.padding, middle-p.badgeSize/2, p.badgeSize, p.badgeSize)
		if o := c.data.Leading; o != nil {
			render.Place(o, p.padding, middle-p.badgeSize/2, o.MinSize().Width, p.badgeSize)
		}

		side := theme.Scaled(22)
		render.Place(icon, p.padding+(p.badgeSize-side)/2, middle-side/2, side, side)
		c.placeText(p, size)
		arrow := theme.Scaled(theme.IconSize)
		render.Place(chevron, size.Width-p.padding-arrow, middle-arrow/2, arrow, arrow)
	}

	d.OnRefresh = func() {
		c.applyData()
		c.paint(background, ring)
		paintBadge(c.data.Badge, circle, number, icon)

		if c.data.IsWaiting {
			icon.Set(c.data.Badge.Icon, theme.NoticeColor)
		}

		chevron.Set(map[bool]icons.Name{true: icons.ChevronRight}[c.data.ShowChevron], theme.SecondaryTextColor)
		d.Children = append([]fyne.CanvasObject{
			background, ring, circle, number, icon.Raster, c.title, c.subtitle, chevron.Raster,
		}, c.chips()...)
		if c.data.Leading != nil {
			d.Children = append(d.Children, c.data.Leading)
		}
	}

	d.OnMinSize = func() fyne.Size {
		if c.Size().Width <= 0 { // the parent asks for the height once it knows the width
			return fyne.NewSize(MinWrapWidth, c.minHeight())
		}
		return fyne.NewSize(MinWrapWidth, c.HeightFor(max(MinWrapWidth, c.Size().Width)))
	}

	return d.Init()
}

func (c *Card) placeText(p cardMetrics, size fyne.Size) {
	content := p.titleHeight + p.subtitleHeight
	if p.chipsAreBelowText {
		content += p.chipsHeight + theme.Scaled(8)
	}

	y := (size.Height + p.headerHeight - content) / 2
	render.Place(c.title, p.textX, y, p.textWidth, p.titleHeight)
	render.Place(c.subtitle, p.textX, y+p.titleHeight, p.textWidth, p.subtitleHeight)
	x := p.textX

	top := y + p.titleHeight + p.subtitleHeight + theme.Scaled(8)
	if !p.chipsAreBelowText {
		x = size.Width - p.padding - p.chevronWidth - p.chipsWidth
		top = (size.Height - p.chipsHeight) / 2
	}

	flow := &flowLayout{gap: 8}
	flow.arrange(c.chips(), p.chipsWidth+1, func(o fyne.CanvasObject, cx, cy, w, h float32) { render.Place(o, x+cx, top+cy, w, h) })
}

func (c *Card) paint(background, ring *canvas.Rectangle) {
	fill := theme.CardBackground
	border := theme.SeparatorColor
	if c.data.Compact {
		fill = ""
		border = ""
	}

	stroke := float32(1)
	switch {
	case c.data.Selected && theme.HighContrast():
		fill = theme.AccentBackground
		border = theme.AccentColor
		stroke = 3
	case c.data.Selected:
		fill = theme.AccentBackground
	case c.data.IsWaiting:
		fill = theme.NoticeBackground
	case c.hovered && !c.Disabled():
		fill = theme.DisabledBackground
	}

	render.StyleRect(background, fill, border, stroke, theme.CornerRadius)
	c.PaintFocusRing(ring, theme.CornerRadius)
}

func paintBadge(badge Badge, circle *canvas.Circle, number *canvas.Text, icon render.IconRaster) {
	fill := theme.GreyBackground
	ink := theme.Foreground
	name := badge.Icon
	circle.Hidden = badge == (Badge{})
	switch {
	case badge.ShowsCheckMark:
		fill = theme.PositiveBackground
		ink = theme.PositiveColor
		name = icons.Check
	case badge.IsCurrent:
		fill = theme.AccentColor
		ink = theme.TextOnAccent
	case badge.Icon != "":
		circle.Hidden = true
		ink = theme.AccentColor
	}

	circle.FillColor = theme.Color(fill)
	icon.Set(name, ink)
	SetCanvasText(number, badge.Text, Style{
		Size:  theme.SmallTextSize,
		Bold:  true,
		Color: ink,
		Align: fyne.TextAlignCenter,
	})

	number.Hidden = name != "" || badge.Text == ""
}
