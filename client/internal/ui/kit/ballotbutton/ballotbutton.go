// Package ballotbutton draws the choices of a vote, and defines their colours and icons.
package ballotbutton

import (
	"strings"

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
	AppearanceSecret                    // any answer of a secret ballot: no colour, and no icon
)

// Icon returns the icon of the ballot answer, or "" for AppearanceSecret.
func (t Appearance) Icon() icons.Name {
	return [...]icons.Name{icons.Vote, icons.Check, icons.X, icons.Circle, ""}[t]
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
	case AppearanceSecret:
		return theme.Foreground, theme.CardBackground
	case AppearancePlain:
	}
	return theme.AccentColor, theme.AccentBackground
}

// Density says how much room a Button takes around its label.
type Density int

// The densities, from the one that takes the most room.
const (
	Roomy   Density = iota // with the icon above the label
	Compact                // without the icon
	Tight                  // with body text, and almost no padding
)

// Shape is the part of a Button's look that its container chooses to fit the available room.
type Shape struct {
	Density Density
	// IsListRow puts the text at the left, after a circle that is checked while the answer is selected.
	IsListRow bool
}

// Button is a large button for one ballot answer. It is at least 48 units high.
type Button struct {
	widget.Pressable
	// OnTapped is called on a press.
	OnTapped func()
	// Subject is spoken before the label, if several rows have the same answers. It is not drawn.
	Subject string
	// Vote is a comparable value that identifies the vote, so that a tap made on one ballot does not answer the next.
	Vote any

	appearance      Appearance
	label, subtitle string
	selected        bool
	shape           Shape
}

// New creates the button for one ballot answer. subtitle is a smaller second text, and may be empty.
func New(appearance Appearance, label, subtitle string, onTapped func()) *Button {
	b := &Button{appearance: appearance, label: label, subtitle: subtitle, OnTapped: onTapped}
	b.OnPress = func() { render.CallIfSet(b.OnTapped) }
	b.ExtendBaseWidget(b)
	return b
}

// SetShape changes the button's shape.
func (b *Button) SetShape(shape Shape) {
	if b.shape != shape {
		b.shape = shape
		b.Refresh()
	}
}

// SetSelected sets whether the answer is selected. Only a list row shows it.
func (b *Button) SetSelected(selected bool) {
	if b.selected != selected {
		b.selected = selected
		b.Refresh()
	}
}

// Selected reports whether the answer is selected.
func (b *Button) Selected() bool { return b.selected }

// TapMeaning implements taps.Meaningful.
func (b *Button) TapMeaning() any { return [4]any{b.Vote, b.Subject, b.label, b.selected} }

// IsListRow reports whether the button has the shape of a list row.
func (b *Button) IsListRow() bool { return b.shape.IsListRow }

// LabelText returns the answer's label.
func (b *Button) LabelText() string { return b.label }

// metrics are the scaled lengths of a shape.
type metrics struct {
	padX, padY, minHeight float32
	iconSize              float32 // 0 without an icon
	textX                 float32
	iconHeight            float32 // of an icon above the label, with its gap
}

func (s Shape) metrics(hasIcon bool) metrics {
	m := metrics{padX: theme.Scaled(10), padY: theme.Scaled(8), minHeight: theme.Scaled(56)}
	switch s.Density {
	case Roomy:
		m.padY = theme.Scaled(10)
		m.minHeight = theme.Scaled(84)
	case Tight:
		m.padX = theme.Scaled(4)
		m.padY = theme.Scaled(2)
		m.minHeight = theme.MinTouchTarget
	case Compact:
	}

	m.textX = m.padX
	switch {
	case s.IsListRow:
		m.iconSize = theme.Scaled(20)
		m.textX += m.iconSize + m.padX
		m.minHeight = min(m.minHeight, theme.Scaled(64))
	case s.Density == Roomy && hasIcon:
		m.iconSize = theme.Scaled(32)
		m.iconHeight = m.iconSize + theme.Scaled(4)
	}
	return m
}

func (m metrics) textWidth(buttonWidth float32) float32 { return max(buttonWidth-m.textX-m.padX, 1) }

// MinHeight returns the least height of a button of this shape.
func (s Shape) MinHeight() float32 { return s.metrics(false).minHeight }

func (b *Button) metrics(shape Shape) metrics { return shape.metrics(b.appearance.Icon() != "") }

func (b *Button) styles(shape Shape) (label, subtitle widget.Style) {
	label = widget.StyleCardTitle
	subtitle = widget.StyleSecondary
	if shape.Density == Tight {
		label = widget.StyleStrong
	}
	if !shape.IsListRow {
		label = label.Centered()
		subtitle = subtitle.Centered()
	}
	if !shape.IsListRow || b.selected {
		label.Color, _ = b.appearance.Colors()
	}
	return label, subtitle
}

// HeightIn returns the height that the button would need with a shape and a width.
func (b *Button) HeightIn(shape Shape, width float32) float32 {
	m := b.metrics(shape)
	label, subtitle := b.styles(shape)
	height := widget.NewText(b.label, label).HeightFor(m.textWidth(width))
	height += widget.NewText(b.subtitle, subtitle).HeightFor(m.textWidth(width))
	return max(m.minHeight, m.iconHeight+height+2*m.padY)
}

// WidthsIn returns the widths that the button would need with a shape: to break no word of its label, and to keep the
// label on one line.
func (b *Button) WidthsIn(shape Shape) (wholeWords, oneLine float32) {
	m := b.metrics(shape)
	style, _ := b.styles(shape)
	for word := range strings.FieldsSeq(b.label) {
		wholeWords = max(wholeWords, style.Measure(word).Width)
	}
	return wholeWords + m.textX + m.padX, style.Measure(b.label).Width + m.textX + m.padX
}

// HeightFor implements widget.HeightForWidthProvider.
func (b *Button) HeightFor(width float32) float32 { return b.HeightIn(b.shape, width) }

// colors returns the colours and the border's width. A secret answer has the same ones whether or not it is selected.
func (b *Button) colors() (fill, border fyne.ThemeColorName, stroke float32) {
	strong, soft := b.appearance.Colors()
	switch {
	case b.appearance == AppearanceSecret, b.shape.IsListRow && !b.selected:
		return theme.CardBackground, theme.BorderColor, 2
	case b.shape.IsListRow:
		return soft, strong, 3
	}
	return soft, strong, 2
}

func (b *Button) icon() (icons.Name, fyne.ThemeColorName) {
	color, _ := b.appearance.Colors()
	if b.appearance == AppearanceSecret {
		color = theme.SecondaryTextColor
	}

	switch {
	case b.shape.IsListRow && b.selected:
		return icons.CircleCheck, color
	case b.shape.IsListRow:
		return icons.Circle, color
	case b.shape.Density == Roomy:
		return b.appearance.Icon(), color
	}
	return "", color
}

// CreateRenderer implements fyne.Widget.
func (b *Button) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	ring := render.NewRect()
	icon := render.NewIconRaster()
	label := widget.NewText(b.label, widget.Style{})
	subtitle := widget.NewText(b.subtitle, widget.Style{})

	layout := func(size fyne.Size) {
		render.Place(background, 0, 0, size.Width, size.Height)
		widget.PlaceFocusRing(ring, size)

		m := b.metrics(b.shape)
		width := m.textWidth(size.Width)
		labelHeight := label.HeightFor(width)
		subtitleHeight := subtitle.HeightFor(width)
		top := (size.Height - m.iconHeight - labelHeight - subtitleHeight) / 2
		if b.shape.IsListRow {
			render.Place(icon, m.padX, (size.Height-m.iconSize)/2, m.iconSize, m.iconSize)
		} else {
			render.Place(icon, (size.Width-m.iconSize)/2, top, m.iconSize, m.iconSize)
		}
		render.Place(label, m.textX, top+m.iconHeight, width, labelHeight)
		render.Place(subtitle, m.textX, top+m.iconHeight+labelHeight, width, subtitleHeight)
	}
	refresh := func() {
		fill, border, stroke := b.colors()
		if b.IsHovered() && b.appearance != AppearanceSecret { // a mouse rests on the chosen answer
			stroke = 3
		}
		render.StyleRect(background, fill, border, stroke, theme.CornerRadius)
		b.PaintFocusRing(ring, theme.CornerRadius+3)
		icon.Set(b.icon())

		labelStyle, subtitleStyle := b.styles(b.shape)
		label.SetStyle(labelStyle)
		subtitle.SetStyle(subtitleStyle)
	}
	minimum := func() fyne.Size { return fyne.NewSquareSize(theme.MinTouchTarget) } // the container measures it
	return render.NewRenderer(b, layout, minimum, refresh, ring, background, icon.Raster, label, subtitle)
}
