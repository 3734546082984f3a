package chart

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Column is one column of NewColumns. Count must not be negative.
type Column struct {
	Label string
	Count int
}

// NewColumns returns a column chart whose axis starts at 0. It omits labels that would touch each other. Create it again
// when the theme changes.
func NewColumns(columns ...Column) *fyne.Container {
	l := &columnsLayout{columns: columns}
	highest := 1
	for _, c := range columns {
		highest = max(highest, c.Count)
	}

	chart := &fyne.Container{Layout: l}
	step := axisStep(highest)
	label := func(text string, align fyne.TextAlign) *canvas.Text {
		t := &canvas.Text{}
		widget.SetCanvasText(t, text, widget.StyleSecondary)
		chart.Objects = append(chart.Objects, t)
		t.Alignment = align
		return t
	}

	box := func(color fyne.ThemeColorName) *canvas.Rectangle {
		r := canvas.NewRectangle(theme.Color(color))
		chart.Objects = append(chart.Objects, r)
		return r
	}

	for n := 0; n < highest+step; n += step {
		l.lines = append(l.lines, box(theme.SeparatorColor))
		l.ticks = append(l.ticks, label(i18n.FormatNumber(n), fyne.TextAlignTrailing))
		l.top = n
	}

	for _, c := range columns {
		l.bars = append(l.bars, box(theme.AccentColor))
		l.labels = append(l.labels, label(c.Label, fyne.TextAlignCenter))
	}

	return chart
}

// axisStep returns the smallest of 1, 2, 5, 10, 20, … with which at most four steps reach highest.
func axisStep(highest int) int {
	for unit := 1; ; unit *= 10 {
		for _, step := range []int{unit, 2 * unit, 5 * unit} {
			if 4*step >= highest {
				return step
			}
		}
	}
}

type columnsLayout struct {
	columns       []Column
	top           int // the value at the end of the axis
	lines, bars   []*canvas.Rectangle
	ticks, labels []*canvas.Text
}

func (l *columnsLayout) MinSize([]fyne.CanvasObject) fyne.Size {
	return fyne.NewSize(120, theme.Scaled(230))
}

func (l *columnsLayout) Layout(_ []fyne.CanvasObject, size fyne.Size) {
	tick := l.ticks[len(l.ticks)-1].MinSize()
	gap := theme.Scaled(8)
	left := tick.Width + 2*gap
	base := size.Height - tick.Height - gap
	height := base - tick.Height/2
	slot := (size.Width - left) / float32(max(len(l.bars), 1))

	for i, line := range l.lines {
		y := base - height*float32(i)/float32(len(l.lines)-1)
		render.Place(line, left, y, size.Width-left, 1)
		render.Place(l.ticks[i], 0, y-tick.Height/2, tick.Width, tick.Height)
	}

	free := float32(0) // where the next label may start
	for i, bar := range l.bars {
		middle := left + slot*(float32(i)+0.5)
		w := min(0.6*slot, theme.Scaled(56))
		h := height * float32(l.columns[i].Count) / float32(l.top)
		render.Place(bar, middle-w/2, base-h, w, h)
		label := l.labels[i]
		w = label.MinSize().Width
		render.Place(label, middle-w/2, base+gap, w, tick.Height)

		label.Hidden = middle-w/2 < free || middle+w/2 > size.Width
		if !label.Hidden {
			free = middle + w/2 + gap/2
		}
	}
}

// BarRow is one row of NewBarRows. Figures repeats the counts as text.
type BarRow struct {
	Name, Figures string
	Segments      []BarSegment
}

// NewBarRows returns stacked bars on one scale, each with its name and its figures. A name is clamped to one line. It is
// left of its bar, unless namesAbove is set.
func NewBarRows(namesAbove bool, rows ...BarRow) *fyne.Container {
	l := &barRowsLayout{namesAbove: namesAbove}
	longest := 0
	nameStyle := widget.Style{MaxLines: 1}

	for _, r := range rows {
		total := 0
		for _, s := range r.Segments {
			total += s.Count
		}
		longest = max(longest, total)
	}

	chart := &fyne.Container{Layout: l}
	for _, r := range rows {
		figures := widget.NewText(r.Figures, widget.StyleSecondary)
		l.figuresWidth = max(l.figuresWidth, figures.NaturalWidth()+1)
		chart.Objects = append(chart.Objects, widget.NewText(r.Name, nameStyle), NewStackedBar(longest, r.Segments...), figures)
	}

	return chart
}

// barRowsLayout lays out a name, a bar and the figures for each row.
type barRowsLayout struct {
	namesAbove   bool
	figuresWidth float32
}

// heights returns the height of a line of text with its margins, and of a row.
func (l *barRowsLayout) heights() (line, row float32) {
	if l.namesAbove {
		return theme.Scaled(28), theme.Scaled(60)
	}
	return theme.Scaled(34), theme.Scaled(34)
}

func (l *barRowsLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	_, row := l.heights()
	return fyne.NewSize(120, row*float32(len(objects)/3))
}

func (l *barRowsLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	line, row := l.heights()
	gap := theme.Scaled(8)
	free := size.Width - l.figuresWidth

	nameWidth := 0.46 * free
	barX := 0.46*free + gap
	if l.namesAbove {
		nameWidth = size.Width
		barX = 0
	}

	place := func(i int, x, y, w, h float32) { render.Place(objects[i], x, float32(i/3)*row+y+(line-h)/2, w, h) }
	for i := 0; i < len(objects); i += 3 {
		figures := objects[i+2].(*widget.Text).NaturalWidth() + 1
		place(i, 0, row-line-min(row-line, line), nameWidth, widget.HeightFor(objects[i], nameWidth))
		place(i+1, barX, row-line, free-barX-gap, theme.Scaled(18))
		place(i+2, size.Width-figures, row-line, figures, widget.HeightFor(objects[i+2], figures))
	}
}
