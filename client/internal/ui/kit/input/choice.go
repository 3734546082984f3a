package input

import (
	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Choice is a segmented control, 48 units high, for selecting one of a few options such as a language, layer or theme.
// The options form several rows if they do not fit side by side.
type Choice struct {
	fynewidget.BaseWidget
	// OnSelected is called with the index when the user selects a different option.
	OnSelected func(index int)

	labels   []string
	selected int
	segments []*choiceSegment
}

// NewChoice creates a Choice with the option at the given index selected.
func NewChoice(labels []string, selected int, onSelected func(index int)) *Choice {
	c := &Choice{labels: labels, selected: selected, OnSelected: onSelected}
	for i, w := range labels {
		c.segments = append(c.segments, newChoiceSegment(w, i == selected, func() { c.pick(i) }))
	}
	c.ExtendBaseWidget(c)
	return c
}

// Selected returns the index of the selected option.
func (c *Choice) Selected() int { return c.selected }

// SetSelected selects an option without calling OnSelected.
func (c *Choice) SetSelected(index int) {
	c.selected = index
	for i, p := range c.segments {
		p.selected = i == index
		p.Refresh()
	}
}

func (c *Choice) pick(index int) {
	if index == c.selected {
		return
	}
	c.SetSelected(index)
	if c.OnSelected != nil {
		c.OnSelected(index)
	}
}

// segmentWidths returns the width of each segment. The widths are equal if the longest label fits in an equal share.
// Otherwise each segment is sized to its label. The result is nil if the labels do not fit side by side.
func (c *Choice) segmentWidths(width float32) []float32 {
	out := make([]float32, len(c.segments))
	widest, sum := float32(0), float32(0)
	for i, p := range c.segments {
		out[i] = p.NaturalWidth()
		widest, sum = max(widest, out[i]), sum+out[i]
	}

	n := float32(max(len(c.segments), 1))
	spare := (width - sum) / n
	switch {
	case widest*n <= width+0.5:
		for i := range out {
			out[i] = width / n
		}
	case spare > -0.5:
		for i := range out {
			out[i] += spare
		}
	default:
		return nil
	}

	return out
}

// NaturalWidth returns the width at which all options fit side by side in equal segments.
func (c *Choice) NaturalWidth() float32 {
	widest := float32(0)
	for _, p := range c.segments {
		widest = max(widest, p.NaturalWidth())
	}
	return widest * float32(len(c.segments))
}

// columnCount returns how many of the widest option fit in a row.
func (c *Choice) columnCount(width float32) int {
	return int(width * float32(len(c.segments)) / max(c.NaturalWidth(), 1))
}

// HeightFor implements widget.HeightForWidthProvider.
func (c *Choice) HeightFor(width float32) float32 {
	if c.segmentWidths(width) != nil {
		return theme.ControlSize()
	}
	if n := c.columnCount(width); n > 1 {
		return theme.ControlSize() * float32((len(c.segments)+n-1)/n)
	}

	height := float32(0)
	for _, p := range c.segments {
		height += p.HeightFor(width)
	}

	return height
}

// CreateRenderer implements fyne.Widget.
func (c *Choice) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	objects := []fyne.CanvasObject{background}
	var dividers []fyne.CanvasObject // one before each segment but the first
	for i, p := range c.segments {
		objects = append(objects, p)
		if i > 0 {
			dividers = append(dividers, widget.Divider())
		}
	}

	objects = append(objects, dividers...)
	layout := func(size fyne.Size) {
		render.Fill(background, size)
		widths := c.segmentWidths(size.Width)
		n := c.columnCount(size.Width)
		x, y := float32(0), float32(0)
		for i, p := range c.segments {
			if widths == nil && n > 1 {
				w, h := size.Width/float32(n), theme.ControlSize()
				render.Place(p, float32(i%n)*w, float32(i/n)*h, w, h)
				continue
			}

			if widths == nil {
				h := p.HeightFor(size.Width)
				render.Place(p, 0, y, size.Width, h)
				y += h
				continue
			}

			render.Place(p, x, 0, widths[i], size.Height)
			x += widths[i]
		}

		for i, line := range dividers {
			const inset = 8
			at := c.segments[i+1].Position()
			s := c.segments[i+1].Size()
			if at.X > 0 {
				render.Place(line, at.X, at.Y+inset, 1, s.Height-2*inset)
			} else {
				render.Place(line, inset, at.Y, size.Width-2*inset, 1)
			}
		}
	}

	refresh := func() { render.StyleRect(background, theme.CardBackground, theme.BorderColor, 1.5, theme.CornerRadius) }
	minSize := func() fyne.Size {
		w := min(c.NaturalWidth(), widget.MinWrapWidth)
		return fyne.NewSize(w, c.HeightFor(max(w, c.Size().Width)))
	}

	return render.NewRenderer(c, layout, minSize, refresh, objects...)
}

type choiceSegment struct {
	widget.Pressable
	label    string
	selected bool
}

func newChoiceSegment(label string, selected bool, onPress func()) *choiceSegment {
	p := &choiceSegment{label: label, selected: selected}
	p.OnPress = onPress
	p.ExtendBaseWidget(p)
	return p
}

func (p *choiceSegment) style() widget.Style {
	s := widget.Style{Size: theme.SecondaryTextSize, Bold: true, Align: fyne.TextAlignCenter}
	if p.selected {
		return s.Colored(theme.AccentColor)
	}
	return s
}

// NaturalWidth returns the width at which the label fits on one line.
func (p *choiceSegment) NaturalWidth() float32 {
	return p.style().Measure(p.label).Width + theme.Scaled(36)
}

func (p *choiceSegment) HeightFor(width float32) float32 {
	return max(theme.ControlSize(), widget.NewText(p.label, p.style()).HeightFor(width)+theme.Scaled(12))
}

func (p *choiceSegment) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	ring := render.NewRect()
	word := widget.NewText(p.label, p.style())

	layout := func(size fyne.Size) {
		const edge = 4
		render.Place(background, edge, edge, size.Width-2*edge, size.Height-2*edge)
		render.Place(ring, 1, 1, size.Width-2, size.Height-2)
		h := word.HeightFor(size.Width)
		render.Place(word, 0, (size.Height-h)/2, size.Width, h)
	}

	refresh := func() {
		var fill, border fyne.ThemeColorName
		if p.selected {
			fill = theme.AccentBackground
			border = theme.AccentColor // only the next step is filled
		}
		render.StyleRect(background, fill, border, 2, theme.SmallCornerRadius)
		p.PaintFocusRing(ring, theme.CornerRadius)
		word.SetStyle(p.style())
	}

	minSize := func() fyne.Size {
		return fyne.NewSize(min(p.NaturalWidth(), widget.MinWrapWidth), theme.ControlSize())
	}
	return render.NewRenderer(p, layout, minSize, refresh, ring, background, word)
}

// Parts returns the option segments.
func (c *Choice) Parts() []fyne.CanvasObject {
	out := make([]fyne.CanvasObject, len(c.segments))
	for i, p := range c.segments {
		out[i] = p
	}
	return out
}
