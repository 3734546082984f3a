// Package ballotbutton draws the choices of a vote, and defines their colours and icons.
package ballotbutton

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Appearance selects the colour and icon of a ballot answer, such as "for" or "against".
type Appearance int

// These are the appearances of ballot answers.
const (
	AppearancePlain   Appearance = iota // one of several choices
	AppearanceFor                       // a vote for the proposal
	AppearanceAgainst                   // a vote against the proposal
	AppearanceNeutral                   // neither for nor against
)

// Icon returns the icon of the ballot answer.
func (t Appearance) Icon() icons.Name {
	return [...]icons.Name{icons.Vote, icons.Check, icons.X, icons.Circle}[t]
}

// Colors returns the foreground colour and the pale background colour of the ballot answer.
func (t Appearance) Colors() (foreground, background fyne.ThemeColorName) {
	switch t {
	case AppearanceFor:
		return theme.PositiveColor, theme.PositiveBackground
	case AppearanceAgainst:
		return theme.NegativeColor, theme.NegativeBackground
	case AppearanceNeutral:
		return theme.AbstainColor, theme.GreyBackground
	case AppearancePlain:
	}
	return theme.AccentColor, theme.AccentBackground
}

// Button is a large button for one ballot answer. The icon is above the label if the button is wide enough,
// otherwise beside it. The minimum height is 150, or 88 with the icon beside the label.
type Button struct {
	widget.Pressable
	// OnTapped is called on a press.
	OnTapped func()
	// Subject is spoken before the label, if several rows have the same answers. It is not drawn.
	Subject string

	appearance      Appearance
	icon            icons.Name
	label           string
	subtitle        string
	selected        bool
	asListRow       bool
	iconBesideLabel bool
}

// New creates the button for one ballot answer.
func New(tone Appearance, label string, onTapped func()) *Button {
	b := &Button{appearance: tone, icon: tone.Icon(), label: label, OnTapped: onTapped}
	b.OnPress = func() { render.CallIfSet(b.OnTapped) }
	b.ExtendBaseWidget(b)
	return b
}

// AsListRow styles the button as a list row, at least 72 units high, with a smaller second line and a circle that is
// checked when selected.
func (b *Button) AsListRow(subtitle string) *Button {
	b.asListRow, b.subtitle, b.icon = true, subtitle, icons.Circle
	b.Refresh()
	return b
}

// WithIconBesideLabel puts the icon beside the label at any width. The minimum height becomes 88.
func (b *Button) WithIconBesideLabel() *Button {
	b.iconBesideLabel = true
	b.Refresh()
	return b
}

// SetSelected sets whether the answer is selected.
func (b *Button) SetSelected(selected bool) {
	b.selected = selected
	if b.asListRow {
		b.icon = map[bool]icons.Name{true: icons.CircleCheck, false: icons.Circle}[selected]
	}
	b.Refresh()
}

// Selected reports whether the answer is selected.
func (b *Button) Selected() bool { return b.selected }

// IsListRow reports whether AsListRow was called.
func (b *Button) IsListRow() bool { return b.asListRow }

// LabelText returns the answer's label.
func (b *Button) LabelText() string { return b.label }

const minWidthForIconAboveLabel = 220 // from this width the icon is above the label

type ballotMetrics struct {
	iconBesideLabel             bool
	padding, iconSize           float32
	textX, textWidth            float32
	labelHeight, subtitleHeight float32
	height, textHeight          float32
}

func (b *Button) styles() (label, subtitle widget.Style) {
	strong, _ := b.appearance.Colors()
	label = widget.Style{Size: theme.HeadingTextSize, Bold: true, Color: strong, Align: fyne.TextAlignCenter}
	if b.asListRow {
		label.Size = theme.CardTitleTextSize
		if !b.selected {
			label.Color = theme.Foreground
		}
	}
	return label, widget.StyleSecondary.Colored(theme.SecondaryTextColor)
}

func (b *Button) measure(width float32, label, subtitle *widget.Text) ballotMetrics {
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

func (b *Button) texts() (label, subtitle *widget.Text) {
	ws, bs := b.styles()
	return widget.NewText(b.label, ws), widget.NewText(b.subtitle, bs)
}

// HeightFor implements widget.Wrapping.
func (b *Button) HeightFor(width float32) float32 {
	word, below := b.texts()
	return b.measure(width, word, below).height
}

// CreateRenderer implements fyne.Widget.
func (b *Button) CreateRenderer() fyne.WidgetRenderer {
	background, ring, icon := render.NewRect(), render.NewRect(), render.NewIconRaster()
	word, below := b.texts()
	layout := func(size fyne.Size) {
		p := b.measure(size.Width, word, below)
		render.Place(background, 0, 0, size.Width, size.Height)
		widget.PlaceFocusRing(ring, size)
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
		if b.IsHovered() && !b.Disabled() {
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
