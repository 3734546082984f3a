package widget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
)

// Segment is one part of a ResultBar.
type Segment struct {
	Count int
	Tone  Tone
	// Empty marks the segment for members who did not vote: a neutral background and no icon.
	Empty bool
}

// ResultBar is a stacked bar of vote counts, each segment with an icon and a number. A narrow segment omits the icon
// and then the number, which the legend also shows.
type ResultBar struct {
	fynewidget.BaseWidget
	segments []Segment
	height   float32
}

// NewResultBar creates a bar with the given height at 100 % scale.
func NewResultBar(height float32, segments ...Segment) *ResultBar {
	b := &ResultBar{segments: segments, height: height}
	b.ExtendBaseWidget(b)
	return b
}

// CreateRenderer implements fyne.Widget.
func (b *ResultBar) CreateRenderer() fyne.WidgetRenderer {
	total := 0
	for _, s := range b.segments {
		total += max(s.Count, 0)
	}
	var boxes []*canvas.Rectangle
	var marks []iconRaster
	var figures []*Text
	var objects []fyne.CanvasObject
	background := newRect()
	objects = append(objects, background)
	for _, s := range b.segments {
		box, mark, figure := newRect(), newIconRaster(), NewText(i18n.Number(s.Count), Style{})
		boxes, marks, figures = append(boxes, box), append(marks, mark), append(figures, figure)
		objects = append(objects, box, mark.Raster, figure)
	}
	layout := func(size fyne.Size) {
		place(background, 0, 0, size.Width, size.Height)
		x := float32(0)
		for i, s := range b.segments {
			w := float32(0)
			if total > 0 {
				w = size.Width * float32(max(s.Count, 0)) / float32(total)
			}
			b.placeSegment(s, x, w, size.Height, boxes[i], marks[i], figures[i])
			x += w
		}
	}
	refresh := func() {
		styleRect(background, theme.Muted, theme.Separator, 1, theme.RadiusSmall)
		for i, s := range b.segments {
			strong, _ := s.Tone.Colors()
			ink := theme.OnAccent
			if s.Empty {
				strong, ink = theme.Muted, theme.Secondary
			}
			styleRect(boxes[i], strong, "", 0, theme.RadiusSmall)
			marks[i].set(s.Tone.Icon(), ink)
			figures[i].SetStyle(b.countStyle(ink))
		}
	}
	minimum := func() fyne.Size { return fyne.NewSize(theme.Scaled(120), theme.Scaled(b.height)) }
	return newRenderer(b, layout, minimum, refresh, objects...)
}

func (b *ResultBar) countStyle(ink fyne.ThemeColorName) Style {
	s := Style{Size: theme.Heading, Bold: true, Color: ink}
	if b.height >= 80 {
		s.Size = theme.Figure
	}
	return s
}

func (b *ResultBar) placeSegment(s Segment, x, w, height float32, box *canvas.Rectangle, mark iconRaster, figure *Text) {
	place(box, x, 0, w, height)
	box.Hidden = s.Count <= 0
	side, gap := height*0.34, height*0.12
	fw := figure.NaturalWidth()
	fh := figure.HeightFor(fw + 1)
	figure.Hidden = s.Count <= 0 || w < fw+gap
	mark.Hidden = s.Count <= 0 || s.Empty || w < fw+side+3*gap
	left := x + (w-fw)/2
	if !mark.Hidden {
		left = x + (w-fw-side-gap)/2
		place(mark, left, (height-side)/2, side, side)
		left += side + gap
	}
	place(figure, left, (height-fh)/2, fw+1, fh)
}
