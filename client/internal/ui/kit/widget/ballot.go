package widget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// VoteAppearance selects the colour and icon of a ballot answer, such as "for" or "against".
type VoteAppearance int

// These are the appearances of ballot answers.
const (
	VoteAppearancePlain   VoteAppearance = iota // one of several choices
	VoteAppearanceFor                           // a vote for the proposal
	VoteAppearanceAgainst                       // a vote against the proposal
	VoteAppearanceNeutral                       // neither for nor against
)

// Icon returns the icon of the ballot answer.
func (t VoteAppearance) Icon() icons.Name {
	return [...]icons.Name{icons.Vote, icons.Check, icons.X, icons.Circle}[t]
}

// Colors returns the foreground colour and the pale background colour of the ballot answer.
func (t VoteAppearance) Colors() (foreground, background fyne.ThemeColorName) {
	switch t {
	case VoteAppearanceFor:
		return theme.PositiveColor, theme.PositiveBackground
	case VoteAppearanceAgainst:
		return theme.NegativeColor, theme.NegativeBackground
	case VoteAppearanceNeutral:
		return theme.AbstainColor, theme.GreyBackground
	case VoteAppearancePlain:
	}
	return theme.AccentColor, theme.AccentBackground
}

// BallotButton is a large button for one ballot answer. The icon is above the label if the button is wide enough,
// otherwise beside it. The minimum height is 150, or 88 with the icon beside the label.
type BallotButton struct {
	Pressable
	// OnTapped is called on a press.
	OnTapped func()
	// Subject is spoken before the label, if several rows have the same answers. It is not drawn.
	Subject string

	appearance      VoteAppearance
	icon            icons.Name
	label           string
	subtitle        string
	selected        bool
	asListRow       bool
	iconBesideLabel bool
}

// NewBallotButton creates the button for one ballot answer.
func NewBallotButton(tone VoteAppearance, label string, onTapped func()) *BallotButton {
	b := &BallotButton{appearance: tone, icon: tone.Icon(), label: label, OnTapped: onTapped}
	b.OnPress = func() { render.CallIfSet(b.OnTapped) }
	b.ExtendBaseWidget(b)
	return b
}

// AsListRow styles the button as a list row, at least 72 units high, with a smaller second line and a circle that is
// checked when selected.
func (b *BallotButton) AsListRow(subtitle string) *BallotButton {
	b.asListRow, b.subtitle, b.icon = true, subtitle, icons.Circle
	b.Refresh()
	return b
}

// WithIconBesideLabel puts the icon beside the label at any width. The minimum height becomes 88.
func (b *BallotButton) WithIconBesideLabel() *BallotButton {
	b.iconBesideLabel = true
	b.Refresh()
	return b
}

// SetSelected sets whether the answer is selected.
func (b *BallotButton) SetSelected(selected bool) {
	b.selected = selected
	if b.asListRow {
		b.icon = map[bool]icons.Name{true: icons.CircleCheck, false: icons.Circle}[selected]
	}
	b.Refresh()
}

// Selected reports whether the answer is selected.
func (b *BallotButton) Selected() bool { return b.selected }

// IsListRow reports whether AsListRow was called.
func (b *BallotButton) IsListRow() bool { return b.asListRow }

// LabelText returns the answer's label.
func (b *BallotButton) LabelText() string { return b.label }

const minWidthForIconAboveLabel = 220 // from this width the icon is above the label

type ballotMetrics struct {
	iconBesideLabel             bool
	padding, iconSize           float32
	textX, textWidth            float32
	labelHeight, subtitleHeight float32
	height, textHeight          float32
}

func (b *BallotButton) styles() (label, subtitle Style) {
	strong, _ := b.appearance.Colors()
	label = Style{Size: theme.HeadingTextSize, Bold: true, Color: strong, Align: fyne.TextAlignCenter}
	if b.asListRow {
		label.Size = theme.CardTitleTextSize
		if !b.selected {
			label.Color = theme.Foreground
		}
	}
	return label, StyleSecondary.Colored(theme.SecondaryTextColor)
}

func (b *BallotButton) measure(width float32, label, subtitle *Text) ballotMetrics {
	p := ballotMetrics{iconBesideLabel: b.asListRow || b.iconBesideLabel || width < theme.Scaled(minWidthForIconAboveLabel), padding: theme.Scaled(16), iconSize: theme.Scaled(52)}
	minimum := float32(150)
	switch {
	case b.asListRow:
		p.iconSize, minimum = theme.Scaled(28), 72
	case p.iconBesideLabel:
		p.iconSize, minimum = theme.Scaled(36), 88
	}
	p.textX, p.textWidth = p.padding, width-2*p.padding
	if p.iconBesideLabel {
		p.textX += p.iconSize + p.padding
		p.textWidth -= p.iconSize + p.padding
	}
	p.textWidth = max(p.textWidth, 1)
	p.labelHeight = label.HeightFor(p.textWidth)
	if b.subtitle != "" {
		p.subtitleHeight = subtitle.HeightFor(p.textWidth)
	}
	p.textHeight = p.labelHeight + p.subtitleHeight
	content := p.textHeight
	if !p.iconBesideLabel {
		content += p.iconSize + theme.Scaled(12)
	}
	p.height = max(theme.Scaled(minimum), content+theme.Scaled(28))
	return p
}

func (b *BallotButton) texts() (label, subtitle *Text) {
	ws, bs := b.styles()
	return NewText(b.label, ws), NewText(b.subtitle, bs)
}

// HeightFor implements Wrapping.
func (b *BallotButton) HeightFor(width float32) float32 {
	word, below := b.texts()
	return b.measure(width, word, below).height
}

// CreateRenderer implements fyne.Widget.
func (b *BallotButton) CreateRenderer() fyne.WidgetRenderer {
	background, ring, icon := render.NewRect(), render.NewRect(), render.NewIconRaster()
	word, below := b.texts()
	layout := func(size fyne.Size) {
		p := b.measure(size.Width, word, below)
		render.Place(background, 0, 0, size.Width, size.Height)
		PlaceFocusRing(ring, size)
		align := fyne.TextAlignCenter
		top := (size.Height - p.textHeight) / 2
		if p.iconBesideLabel {
			align = fyne.TextAlignLeading
			render.Place(icon, p.padding, (size.Height-p.iconSize)/2, p.iconSize, p.iconSize)
		} else {
			total := p.iconSize + theme.Scaled(12) + p.textHeight
			render.Place(icon, (size.Width-p.iconSize)/2, (size.Height-total)/2, p.iconSize, p.iconSize)
			top = (size.Height-total)/2 + p.iconSize + theme.Scaled(12)
		}
		ws, bs := b.styles()
		ws.Align, bs.Align = align, align
		word.SetStyle(ws)
		below.SetStyle(bs)
		render.Place(word, p.textX, top, p.textWidth, p.labelHeight)
		render.Place(below, p.textX, top+p.labelHeight, p.textWidth, p.subtitleHeight)
	}
	refresh := func() {
		strong, soft := b.appearance.Colors()
		edge, stroke := strong, float32(2)
		if b.asListRow {
			edge, soft = theme.BorderColor, theme.CardBackground
			if b.selected {
				_, soft = b.appearance.Colors()
				edge, stroke = strong, 3
			}
		}
		if b.hovered && b.canBePressed() {
			stroke = 3
		}
		render.StyleRect(background, soft, edge, stroke, theme.CornerRadius)
		b.PaintFocusRing(ring, theme.CornerRadius+3)
		icon.Set(b.icon, strong)
	}
	minimum := func() fyne.Size {
		return fyne.NewSize(theme.Scaled(120), b.HeightFor(max(b.Size().Width, theme.Scaled(120))))
	}
	return render.NewRenderer(b, layout, minimum, refresh, ring, background, icon.Raster, word, below)
}

// EqualColumnsOrStack lays out objects side by side with equal width and height if each gets the minimum width (at 100
// % scale), and stacks them otherwise.
func EqualColumnsOrStack(gap, minWidth float32, objects ...fyne.CanvasObject) *fyne.Container {
	return container.New(&equalColumnsOrStackLayout{gap: gap, minWidth: minWidth}, objects...)
}

type equalColumnsOrStackLayout struct {
	gap, minWidth float32
	width         float32
}

func (l *equalColumnsOrStackLayout) itemWidth(n int, width float32) (each float32, sideBySide bool) {
	gap := theme.Scaled(l.gap)
	each = (width - gap*float32(n-1)) / float32(max(n, 1))
	if each >= theme.Scaled(l.minWidth) {
		return each, true
	}
	return width, false
}

func (l *equalColumnsOrStackLayout) heightFor(objects []fyne.CanvasObject, width float32) float32 {
	each, sideBySide := l.itemWidth(len(objects), width)
	total, highest := theme.Scaled(l.gap)*float32(max(len(objects)-1, 0)), float32(0)
	for _, o := range objects {
		h := HeightFor(o, each)
		total, highest = total+h, max(highest, h)
	}
	if sideBySide {
		return highest
	}
	return total
}

func (l *equalColumnsOrStackLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	width := l.width
	if width == 0 {
		width = MinWrapWidth
	}
	return fyne.NewSize(theme.Scaled(120), l.heightFor(objects, width))
}

func (l *equalColumnsOrStackLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	l.width = size.Width
	each, sideBySide := l.itemWidth(len(objects), size.Width)
	x, y := float32(0), float32(0)
	for _, o := range objects {
		h := HeightFor(o, each)
		if sideBySide {
			h = l.heightFor(objects, size.Width)
		}
		render.Place(o, x, y, each, h)
		if sideBySide {
			x += each + theme.Scaled(l.gap)
		} else {
			y += h + theme.Scaled(l.gap)
		}
	}
}
