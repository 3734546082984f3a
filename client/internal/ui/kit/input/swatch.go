package input

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Swatch is a dot for selecting a pen colour or width. The selected one has a ring.
type Swatch struct {
	widget.Pressable
	color    color.Color
	radius   float32
	selected bool
	name     string
}

// NewSwatch creates a swatch with the given dot radius at 100 % scale, at most 14.
func NewSwatch(fill color.Color, radius float32, selected bool, onTapped func()) *Swatch {
	s := &Swatch{color: fill, radius: min(radius, 14), selected: selected}
	s.OnPress = onTapped
	s.ExtendBaseWidget(s)
	return s
}

// swatchSize is the width and height of a swatch. Five swatches fit in one row of the pen palette.
const swatchSize = 44

// CreateRenderer implements fyne.Widget.
func (s *Swatch) CreateRenderer() fyne.WidgetRenderer {
	ring := canvas.NewCircle(color.Transparent)
	dot := canvas.NewCircle(s.color)
	focus := render.NewRect()

	layout := func(size fyne.Size) {
		middle := fyne.NewPos(size.Width/2, size.Height/2)
		circle := func(c *canvas.Circle, r float32) {
			c.Move(middle.SubtractXY(r, r))
			c.Resize(fyne.NewSquareSize(2 * r))
		}
		circle(dot, theme.Scaled(s.radius))
		circle(ring, theme.Scaled(19))
		widget.PlaceFocusRing(focus, size)
	}

	refresh := func() {
		s.PaintFocusRing(focus, theme.SmallCornerRadius)
		dot.FillColor = s.color
		dot.StrokeColor = theme.Color(theme.SeparatorColor)
		dot.StrokeWidth = 1
		ring.StrokeColor = color.Transparent
		ring.StrokeWidth = 0
		if s.selected {
			ring.StrokeColor = theme.Color(theme.AccentColor)
			ring.StrokeWidth = 3
		}
	}

	return render.NewRenderer(
		s,
		layout,
		func() fyne.Size { return fyne.NewSquareSize(theme.Scaled(swatchSize)) },
		refresh,
		focus,
		ring,
		dot,
	)
}
