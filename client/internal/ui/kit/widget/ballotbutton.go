package widget

import (
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// Answer selects the colour and icon of a ballot answer, such as "for" or "against".
type Answer int

// These are the appearances of ballot answers.
const (
	AnswerPlain   Answer = iota // one of several choices
	AnswerFor                   // a vote for the proposal
	AnswerAgainst               // a vote against the proposal
	AnswerNeutral               // neither for nor against
	AnswerSecret                // any answer of a secret ballot: no colour, and no icon
)

// Icon returns the icon of the ballot answer, or "" for AnswerSecret.
func (t Answer) Icon() icons.Name {
	return [...]icons.Name{icons.Vote, icons.Check, icons.X, icons.Circle, ""}[t]
}

// Colors returns the foreground colour and the pale background colour of the ballot answer.
func (t Answer) Colors() (foreground, background fyne.ThemeColorName) {
	switch t {
	case AnswerFor:
		return theme.PositiveColor, theme.PositiveBackground
	case AnswerAgainst:
		return theme.NegativeColor, theme.NegativeBackground
	case AnswerNeutral:
		return theme.AbstainColor, theme.GreyBackground
	case AnswerSecret:
		return theme.Foreground, theme.CardBackground
	case AnswerPlain:
	}

	return theme.AccentColor, theme.AccentBackground
}

// BallotDensity says how much room a BallotButton takes around its label.
type BallotDensity int

// The densities, from the one that takes the most room.
const (
	BallotRoomy   BallotDensity = iota // with the icon above the label
	BallotCompact                      // without the icon
	BallotTight                        // with body text, and almost no padding
)

// BallotShape is the part of a BallotButton's look that its container chooses to fit the available room.
type BallotShape struct {
	Density BallotDensity
	// IsListRow puts the text at the left, after a circle that is checked while the answer is selected.
	IsListRow bool
}

// BallotButton is a large button for one ballot answer. It is at least 48 units high.
type BallotButton struct {
	Pressable
	// OnTapped is called on a press.
	OnTapped func()
	// Subject is spoken before the label, if several rows have the same answers. It is not drawn.
	Subject string
	// Vote is a comparable value that identifies the vote, so that a tap made on one ballot does not answer the next.
	Vote any

	appearance      Answer
	label, subtitle string
	selected        bool
	shape           BallotShape
}

// NewBallotButton creates the button for one ballot answer. subtitle is a smaller second text, and may be empty.
func NewBallotButton(appearance Answer, label, subtitle string, onTapped func()) *BallotButton {
	b := &BallotButton{appearance: appearance, label: label, subtitle: subtitle, OnTapped: onTapped}
	b.OnPress = func() { render.CallIfSet(b.OnTapped) }
	b.ExtendBaseWidget(b)
	return b
}

// SetShape changes the button's shape.
func (b *BallotButton) SetShape(shape BallotShape) {
	if b.shape != shape {
		b.shape = shape
		b.Refresh()
	}
}

// SetSelected sets whether the answer is selected. Only a list row shows it.
func (b *BallotButton) SetSelected(selected bool) {
	if b.selected != selected {
		b.selected = selected
		b.Refresh()
	}
}

// Selected reports whether the answer is selected.
func (b *BallotButton) Selected() bool { return b.selected }

// TapMeaning implements taps.Meaningful.
func (b *BallotButton) TapMeaning() any { return [4]any{b.Vote, b.Subject, b.label, b.selected} }

// IsListRow reports whether the button has the shape of a list row.
func (b *BallotButton) IsListRow() bool { return b.shape.IsListRow }

// LabelText returns the answer's label.
func (b *BallotButton) LabelText() string { return b.label }

// metrics are the scaled lengths of a shape.
type metrics struct {
	padX, padY, minHeight float32
	iconSize              float32 // 0 without an icon
	textX                 float32
	iconHeight            float32 // of an icon above the label, with its gap
}

func (s BallotShape) metrics(hasIcon bool) metrics {
	m := metrics{padX: theme.Scaled(10), padY: theme.Scaled(8), minHeight: theme.Scaled(56)}
	switch s.Density {
	case BallotRoomy:
		m.padY = theme.Scaled(10)
		m.minHeight = theme.Scaled(84)
	case BallotTight:
		m.padX = theme.Scaled(4)
		m.padY = theme.Scaled(2)
		m.minHeight = theme.MinTouchTarget
	case BallotCompact:
	}

	m.textX = m.padX
	switch {
	case s.IsListRow:
		m.iconSize = theme.Scaled(20)
		m.textX += m.iconSize + m.padX
		m.minHeight = min(m.minHeight, theme.Scaled(64))
	case s.Density == BallotRoomy && hasIcon:
		m.iconSize = theme.Scaled(32)
		m.iconHeight = m.iconSize + theme.Scaled(4)
	}

	return m
}

func (m metrics) textWidth(buttonWidth float32) float32 { return max(buttonWidth-m.textX-m.padX, 1) }

// MinHeight returns the least height of a button of this shape.
func (s BallotShape) MinHeight() float32 { return s.metrics(false).minHeight }

func (b *BallotButton) metrics(shape BallotShape) metrics {
	return shape.metrics(b.appearance.Icon() != "")
}

func (b *BallotButton) styles(shape BallotShape) (label, subtitle Style) {
	label = StyleCardTitle
	subtitle = StyleSecondary
	if shape.Density == BallotTight {
		label = StyleStrong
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
func (b *BallotButton) HeightIn(shape BallotShape, width float32) float32 {
	m := b.metrics(shape)
	label, subtitle := b.styles(shape)
	height := NewText(b.label, label).HeightFor(m.textWidth(width))
	height += NewText(b.subtitle, subtitle).HeightFor(m.textWidth(width))
	return max(m.minHeight, m.iconHeight+height+2*m.padY)
}

// WidthsIn returns the widths that the button would need with a shape: to break no word of its label, and to keep the
// label on one line.
func (b *BallotButton) WidthsIn(shape BallotShape) (wholeWords, oneLine float32) {
	m := b.metrics(shape)
	style, _ := b.styles(shape)
	for word := range strings.FieldsSeq(b.label) {
		wholeWords = max(wholeWords, style.Measure(word).Width)
	}
	return wholeWords + m.textX + m.padX, style.Measure(b.label).Width + m.textX + m.padX
}

// HeightFor implements widget.HeightForWidthProvider.
func (b *BallotButton) HeightFor(width float32) float32 { return b.HeightIn(b.shape, width) }

// colors returns the colours and the border's width. A secret answer has the same ones whether or not it is selected.
func (b *BallotButton) colors() (fill, border fyne.ThemeColorName, stroke float32) {
	strong, soft := b.appearance.Colors()
	switch {
	case b.appearance == AnswerSecret, b.shape.IsListRow && !b.selected:
		return theme.CardBackground, theme.BorderColor, 2
	case b.shape.IsListRow:
		return soft, strong, 3
	}
	return soft, strong, 2
}

func (b *BallotButton) icon() (icons.Name, fyne.ThemeColorName) {
	color, _ := b.appearance.Colors()
	if b.appearance == AnswerSecret {
		color = theme.SecondaryTextColor
	}

	switch {
	case b.shape.IsListRow && b.selected:
		return icons.CircleCheck, color
	case b.shape.IsListRow:
		return icons.Circle, color
	case b.shape.Density == BallotRoomy:
		return b.appearance.Icon(), color
	}

	return "", color
}

// CreateRenderer implements fyne.Widget.
func (b *BallotButton) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	ring := render.NewRect()
	icon := render.NewIconRaster()
	label := NewText(b.label, Style{})
	subtitle := NewText(b.subtitle, Style{})

	layout := func(size fyne.Size) {
		render.Fill(background, size)
		PlaceFocusRing(ring, size)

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
		if b.IsHovered() && b.appearance != AnswerSecret { // a mouse rests on the chosen answer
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
