package chart

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// ResultBarSegment is one part of a ResultBar.
type ResultBarSegment struct {
	Count      int
	Appearance widget.Answer
	// IsNonVoters marks the segment for members who did not vote: a neutral background and no icon.
	IsNonVoters bool
}

// ResultBar is a stacked bar of vote counts. Each segment shows an icon and a number. A narrow segment omits the icon,
// and a very narrow one also omits the number. The legend shows the numbers too.
type ResultBar struct {
	fynewidget.BaseWidget
	segments []ResultBarSegment
	height   float32
}

// NewResultBar creates a bar with the given height at 100 % scale.
func NewResultBar(height float32, segments ...ResultBarSegment) *ResultBar {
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
	var marks []render.IconRaster
	var figures []*widget.Text
	var objects []fyne.CanvasObject
	background := render.NewRect()

	objects = append(objects, background)
	for _, s := range b.segments {
		box := render.NewRect()
		mark := render.NewIconRaster()
		figure := widget.NewText(i18n.FormatNumber(s.Count), widget.Style{})
		boxes = append(boxes, box)
		marks = append(marks, mark)
		figures = append(figures, figure)
		objects = append(objects, box, mark.Raster, figure)
	}

	layout := func(size fyne.Size) {
		render.Fill(background, size)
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
		render.StyleRect(background, theme.DisabledBackground, theme.SeparatorColor, 1, theme.SmallCornerRadius)
		for i, s := range b.segments {
			strong, _ := s.Appearance.Colors()
			ink := theme.TextOnAccent
			if s.IsNonVoters {
				strong = theme.DisabledBackground
				ink = theme.SecondaryTextColor
			}
			render.StyleRect(boxes[i], strong, "", 0, theme.SmallCornerRadius)
			marks[i].Set(s.Appearance.Icon(), ink)
			figures[i].SetStyle(b.countTextStyle(ink))
		}
	}

	minimum := func() fyne.Size { return fyne.NewSize(theme.Scaled(120), theme.Scaled(b.height)) }
	return render.NewRenderer(b, layout, minimum, refresh, objects...)
}

func (b *ResultBar) countTextStyle(foreground fyne.ThemeColorName) widget.Style {
	s := widget.Style{Size: theme.HeadingTextSize, Bold: true, Color: foreground}
	if b.height >= 80 {
		s.Size = theme.LargeNumberTextSize
	}
	return s
}

func (b *ResultBar) placeSegment(
	s ResultBarSegment,
	x, w, height float32,
	box *canvas.Rectangle,
	icon render.IconRaster,
	countText *widget.Text,
) {
	render.Place(box, x, 0, w, height)
	box.Hidden = s.Count <= 0
	side := height * 0.34
	gap := height * 0.12
	fw := countText.NaturalWidth()
	fh := countText.HeightFor(fw + 1)
	countText.Hidden = s.Count <= 0 || s.IsNonVoters || w < fw+gap // a figure without an icon would read as votes against
	icon.Hidden = s.Count <= 0 || s.IsNonVoters || w < fw+side+3*gap

	left := x + (w-fw)/2
	if !icon.Hidden {
		left = x + (w-fw-side-gap)/2
		render.Place(icon, left, (height-side)/2, side, side)
		left += side + gap
	}

	render.Place(countText, left, (height-fh)/2, fw+1, fh)
}
