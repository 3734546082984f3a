package widget

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// TextButton is a text that can be pressed, such as a name in a dense list or above a paragraph. It has a background only while it
// is selected or under the mouse. With a mouse, one that is no row is only as high as a line of text.
type TextButton struct {
	Pressable
	text       *Text
	trailing   fyne.CanvasObject // may be nil
	isRow      bool
	isSelected bool
}

// Lengths of a TextButton at 100 % scale. The height is that of a button in a text, at mouse density.
const (
	textRowPadding      = 10
	textButtonMinHeight = 30
)

// NewTextButton creates a button whose text starts at its left edge, so that it lines up with other text.
func NewTextButton(text string, s Style, onTapped func()) *TextButton {
	b := &TextButton{text: NewText(text, s)}
	b.OnPress = onTapped
	b.ExtendBaseWidget(b)
	return b
}

// AsRow pads the button as a row of a list, and returns it. trailing, which may be nil, is shown at the right.
func (b *TextButton) AsRow(isSelected bool, trailing fyne.CanvasObject) *TextButton {
	b.isRow = true
	b.isSelected = isSelected
	b.trailing = trailing
	return b
}

// Text returns the button's text.
func (b *TextButton) Text() string { return b.text.Text() }

// TapMeaning implements taps.Meaningful.
func (b *TextButton) TapMeaning() any { return b.Text() }

// margins returns the space to the left and to the right of the text.
func (b *TextButton) margins() (left, right float32) {
	if !b.isRow {
		return 0, 0
	}

	left = theme.Scaled(textRowPadding)
	if b.trailing == nil {
		return left, left
	}
	return left, NaturalWidth(b.trailing) + 2*left
}

// NaturalWidth returns the width at which the text fits on one line.
func (b *TextButton) NaturalWidth() float32 {
	left, right := b.margins()
	return max(b.text.NaturalWidth()+left+right, b.minHeight())
}

func (b *TextButton) minHeight() float32 {
	if b.isRow || !theme.HasMouseDensity() {
		return theme.ControlSize()
	}
	return theme.Scaled(textButtonMinHeight)
}

// HeightFor implements HeightForWidthProvider.
func (b *TextButton) HeightFor(width float32) float32 {
	left, right := b.margins()
	return max(b.text.HeightFor(max(width-left-right, 1))+left/2, b.minHeight())
}

// CreateRenderer implements fyne.Widget.
func (b *TextButton) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	ring := render.NewRect()
	objects := []fyne.CanvasObject{ring, background, b.text}
	if b.trailing != nil {
		objects = append(objects, b.trailing)
	}

	layout := func(size fyne.Size) {
		left, right := b.margins()
		width := max(size.Width-left-right, 1)
		height := b.text.HeightFor(width)
		render.Fill(background, size)
		PlaceFocusRing(ring, size)
		render.Place(b.text, left, (size.Height-height)/2, width, height)

		if b.trailing != nil {
			width = NaturalWidth(b.trailing)
			height = HeightFor(b.trailing, width)
			render.Place(b.trailing, size.Width-left-width, (size.Height-height)/2, width, height)
		}
	}

	refresh := func() {
		fill := fyne.ThemeColorName("")
		if b.isSelected {
			fill = theme.AccentBackground
		} else if b.IsHovered() && !b.Disabled() {
			fill = theme.DisabledBackground
		}
		render.StyleRect(background, fill, "", 0, theme.CornerRadius)
		b.PaintFocusRing(ring, theme.CornerRadius+3)
	}

	minimum := func() fyne.Size { return fyne.NewSize(min(b.NaturalWidth(), MinTextWidth), b.minHeight()) }
	return render.NewRenderer(b, layout, minimum, refresh, objects...)
}
