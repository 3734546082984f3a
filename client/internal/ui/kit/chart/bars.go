package chart

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Series is one kind of segment in the bars of NewBars. It has a solid fill unless PaleFillColor is set. Alternate solid and
// pale series, so that users can tell them apart without seeing colours.
type Series struct {
	Label                string
	Color, PaleFillColor fyne.ThemeColorName
}

// Bar is one row of NewBars.
type Bar struct {
	Name string
	// IsPerson shows the whole name. Other names are clamped.
	IsPerson bool
	// Counts has one entry for each series. None is negative.
	Counts []int
	// Figures tells the counts in words, beside the bar.
	Figures string
}

// Sizes at 100 % scale.
const (
	barHeight, barGap, swatchSize = 16, 8, 14
	// minSegmentWidth keeps a very small share visible.
	minSegmentWidth = 4
	// minWidthForNamesBeside is the width below which each name stands above its bar.
	minWidthForNamesBeside = 520
)

// These are the parts of the width that the names and the figures beside the bars may take.
const maxNameShare, maxFiguresShare = 0.35, 0.35

func (s Series) newBox() *canvas.Rectangle {
	box := render.NewRect()
	if s.PaleFillColor == "" {
		render.StyleRect(box, s.Color, "", 0, 0)
	} else {
		render.StyleRect(box, s.PaleFillColor, s.Color, 1, 0)
	}
	return box
}

// NewLegendEntry returns the colour and the label of a series. Put the entries into a widget.NewWrappingRow.
func NewLegendEntry(s Series) *fyne.Container {
	box := s.newBox()
	box.SetMinSize(fyne.NewSquareSize(theme.Scaled(swatchSize)))
	return widget.Row(6, -1, box, widget.NewText(s.Label, widget.StyleSecondary))
}

// NewBars returns stacked horizontal bars over an axis that starts at 0. Each has its name and its figures.
// Create it again when the theme changes.
func NewBars(series []Series, bars ...Bar) *fyne.Container {
	l := &barsLayout{}
	chart := &fyne.Container{Layout: l}

	highest := 1
	for _, b := range bars {
		total := 0
		for _, n := range b.Counts {
			total += n
		}
		highest = max(highest, total)
	}

	step := axisStep(highest)
	for n := 0; n < highest+step; n += step {
		t := tick{value: n, line: canvas.NewRectangle(theme.Color(theme.SeparatorColor)), label: &canvas.Text{}}
		widget.SetCanvasText(t.label, i18n.FormatNumber(n), widget.StyleSecondary)
		l.ticks = append(l.ticks, t)
		chart.Objects = append(chart.Objects, t.line)
	}

	for _, b := range bars {
		r := newBarRow(series, b)
		l.rows = append(l.rows, r)
		l.nameWidth = max(l.nameWidth, r.name.NaturalWidth()+1)
		l.figuresWidth = max(l.figuresWidth, r.figures.NaturalWidth()+1)
		chart.Objects = slices.Concat(chart.Objects, []fyne.CanvasObject{r.name}, r.segments, []fyne.CanvasObject{r.figures})
	}

	for _, t := range l.ticks {
		chart.Objects = append(chart.Objects, t.label)
	}

	return chart
}

// axisStep returns the smallest of 1, 2, 5, 10, 20, … with which at most five steps reach highest.
func axisStep(highest int) int {
	for unit := 1; ; unit *= 10 {
		for _, step := range []int{unit, 2 * unit, 5 * unit} {
			if 5*step >= highest {
				return step
			}
		}
	}
}

type tick struct {
	value int
	line  *canvas.Rectangle
	label *canvas.Text
}

type barRow struct {
	name, figures *widget.Text
	counts        []int
	segments      []fyne.CanvasObject
}

func newBarRow(series []Series, b Bar) barRow {
	style := widget.Style{MaxLines: 2}
	if b.IsPerson {
		style.MaxLines = 0
	}

	r := barRow{name: widget.NewText(b.Name, style), counts: b.Counts}
	for i, n := range b.Counts {
		box := series[i].newBox()
		box.Hidden = n == 0
		r.segments = append(r.segments, box)
	}

	r.figures = widget.NewText(b.Figures, widget.StyleSecondary)
	return r
}

type barsLayout struct {
	ticks                   []tick
	rows                    []barRow
	nameWidth, figuresWidth float32 // the widest
}

// barsGeometry holds the horizontal positions for one width.
type barsGeometry struct {
	hasNamesAbove              bool
	nameWidth, left, axisWidth float32
	figuresWidth               float32
}

func (l *barsLayout) geometry(width float32) barsGeometry {
	gap := theme.Scaled(2 * barGap)
	g := barsGeometry{nameWidth: min(l.nameWidth, maxNameShare*width)}
	g.left = g.nameWidth + gap
	if width < theme.Scaled(minWidthForNamesBeside) {
		g = barsGeometry{hasNamesAbove: true, nameWidth: width}
	}

	g.figuresWidth = min(l.figuresWidth, maxFiguresShare*width)
	g.axisWidth = max(width-g.left-g.figuresWidth-gap, 0)
	return g
}

// heights returns how far below the top of a row the line with its bar begins, and the height of that line.
func (g barsGeometry) heights(r barRow) (above, line float32) {
	name := r.name.HeightFor(g.nameWidth)
	line = max(theme.Scaled(barHeight), r.figures.HeightFor(g.figuresWidth))
	if g.hasNamesAbove {
		return name, line
	}
	return 0, max(name, line)
}

func (l *barsLayout) MinSize([]fyne.CanvasObject) fyne.Size {
	return fyne.NewSize(widget.MinWrapWidth, theme.Scaled(barHeight))
}

// HeightFor returns the height of the rows and of the axis.
func (l *barsLayout) HeightFor(_ []fyne.CanvasObject, width float32) float32 {
	g := l.geometry(width)
	height := l.ticks[0].label.MinSize().Height
	for _, r := range l.rows {
		above, line := g.heights(r)
		height += above + line + theme.Scaled(barGap)
	}
	return height
}

func (l *barsLayout) Layout(_ []fyne.CanvasObject, size fyne.Size) {
	g := l.geometry(size.Width)
	unit := g.axisWidth / float32(l.ticks[len(l.ticks)-1].value)

	y := float32(0)
	for _, r := range l.rows {
		above, line := g.heights(r)
		place := func(o fyne.CanvasObject, x, w, h float32) { render.Place(o, x, y+above+(line-h)/2, w, h) }
		if g.hasNamesAbove {
			render.Place(r.name, 0, y, g.nameWidth, above)
		} else {
			place(r.name, 0, g.nameWidth, r.name.HeightFor(g.nameWidth))
		}

		x := g.left
		for i, n := range r.counts {
			if n > 0 {
				width := max(unit*float32(n), theme.Scaled(minSegmentWidth))
				place(r.segments[i], x, width-1, theme.Scaled(barHeight))
				x += width
			}
		}

		place(r.figures, size.Width-g.figuresWidth, g.figuresWidth, r.figures.HeightFor(g.figuresWidth))
		y += above + line + theme.Scaled(barGap)
	}

	l.placeAxis(g, unit, y)
}

// placeAxis omits labels that would touch each other. Its lines are short if they would cross the names.
func (l *barsLayout) placeAxis(g barsGeometry, unit, bottom float32) {
	top := float32(0)
	if g.hasNamesAbove {
		top = bottom - theme.Scaled(barGap)
	}

	free := float32(0) // where the next label may start
	for _, t := range l.ticks {
		x := g.left + unit*float32(t.value)
		render.Place(t.line, x, top, 1, bottom-top)

		size := t.label.MinSize()
		left := max(x-size.Width/2, 0)
		render.Place(t.label, left, bottom, size.Width, size.Height)
		t.label.Hidden = left < free
		if !t.label.Hidden {
			free = left + size.Width + theme.Scaled(barGap)
		}
	}
}
