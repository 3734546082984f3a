package ballotsheet

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

type answersKind int

const (
	oneOf answersKind = iota
	list
	grades
)

// maxAnswersInRow is the most answers that stand side by side.
const maxAnswersInRow = 5

// Answers are the entries of a ballot, in a grid of equal cells.
type Answers struct {
	kind    answersKind
	entries []fyne.CanvasObject      // a button, or a graded person with its buttons
	buttons [][]*widget.BallotButton // of each entry
	box     *fyne.Container
	grid    grid
}

// OneOf returns answers of which one tap chooses one.
func OneOf(buttons []*widget.BallotButton) *Answers { return ofButtons(oneOf, buttons) }

// List returns answers that the voter checks, before going on with a button.
func List(buttons []*widget.BallotButton) *Answers { return ofButtons(list, buttons) }

func ofButtons(kind answersKind, buttons []*widget.BallotButton) *Answers {
	a := &Answers{kind: kind}
	for _, button := range buttons {
		a.entries = append(a.entries, button)
		a.buttons = append(a.buttons, []*widget.BallotButton{button})
	}
	a.box = &fyne.Container{Layout: &a.grid, Objects: a.entries}
	return a
}

// Graded is a person, or a matter, with one button for each grade.
type Graded struct {
	Name, Position string
	Buttons        []*widget.BallotButton
}

// Grades returns answers in which each entry gets a grade.
func Grades(entries []Graded) *Answers {
	a := &Answers{kind: grades}
	for _, e := range entries {
		name := widget.Column(0, widget.NewText(e.Name, widget.StyleStrong), widget.NewText(e.Position, widget.StyleSecondary))
		objects := []fyne.CanvasObject{name}
		for _, button := range e.Buttons {
			objects = append(objects, button)
		}
		a.entries = append(a.entries, container.New(&gradedLayout{buttons: e.Buttons, grid: &a.grid}, objects...))
		a.buttons = append(a.buttons, e.Buttons)
	}

	a.box = &fyne.Container{Layout: &a.grid, Objects: a.entries}
	return a
}

func (a *Answers) onFocus(f func(entry int, button fyne.CanvasObject)) {
	for i, buttons := range a.buttons {
		for _, button := range buttons {
			button.OnFocus(func() { f(i, button) })
		}
	}
}

// isList reports whether the entries are read from the top, like the text above them.
func (a *Answers) isList() bool { return a.kind != oneOf || len(a.entries) > maxAnswersInRow }

// arrangeToFit looks for equal cells of a density that show all entries within room. It returns their height.
func (a *Answers) arrangeToFit(density widget.BallotDensity, width, room float32) (height float32, fits bool) {
	shape := widget.BallotShape{Density: density, IsListRow: a.isList()}
	for _, columns := range a.columnCounts() {
		g := grid{shape: shape, columns: columns}
		rows := float32((len(a.entries) + columns - 1) / columns)
		if rows*shape.MinHeight() > room || !a.labelsFit(g, width) {
			continue
		}

		g.cellHeight = a.highestEntry(g, width)
		height = rows*(g.cellHeight+g.gap()) - g.gap() + 2*ringMargin
		if height <= room {
			a.setGrid(g)
			return height, true
		}
	}

	return 0, false
}

// arrangeToScroll makes the entries a list of one column, and returns its height.
func (a *Answers) arrangeToScroll(f frame) float32 {
	g := grid{shape: widget.BallotShape{Density: widget.BallotCompact, IsListRow: true}, columns: 1}
	if f.isCramped {
		g.shape.Density = widget.BallotTight
	}
	a.setGrid(g)
	return a.grid.HeightFor(a.entries, f.width+2*ringMargin)
}

// columnCounts returns the numbers of columns to try, best first.
func (a *Answers) columnCounts() []int {
	switch {
	case a.kind == grades:
		return []int{1}
	case a.isList() || len(a.entries) < 2:
		return []int{1, 2, 3}
	}
	return []int{len(a.entries), 1, 2, 3}
}

// labelsFit reports whether the columns break no word. A roomy grid does not wrap the labels either.
func (a *Answers) labelsFit(g grid, width float32) bool {
	return g.columns == 1 || labelsFit(slices.Concat(a.buttons...), g.shape, g.cellWidth(width))
}

func labelsFit(buttons []*widget.BallotButton, shape widget.BallotShape, width float32) bool {
	return !slices.ContainsFunc(buttons, func(b *widget.BallotButton) bool {
		wholeWords, oneLine := b.WidthsIn(shape)
		return wholeWords > width || (oneLine > width && shape.Density == widget.BallotRoomy)
	})
}

func (a *Answers) highestEntry(g grid, width float32) (height float32) {
	for _, entry := range a.entries {
		height = max(height, entryHeight(entry, g, g.cellWidth(width)))
	}
	return height
}

func entryHeight(entry fyne.CanvasObject, g grid, width float32) float32 {
	if box, isGraded := entry.(*fyne.Container); isGraded {
		return box.Layout.(*gradedLayout).arrange(box.Objects[0], g, width, func(fyne.CanvasObject, float32, float32, float32, float32) {})
	}
	return entry.(*widget.BallotButton).HeightIn(g.shape, width)
}

func (a *Answers) setGrid(g grid) {
	a.grid = g
	for _, button := range slices.Concat(a.buttons...) {
		button.SetShape(g.shape)
	}
}

// grid is the layout of the entries. It keeps ringMargin free on all sides.
type grid struct {
	shape      widget.BallotShape
	columns    int     // 0 until the sheet has a size
	cellHeight float32 // 0 in a list that scrolls, where each entry has its own height

	// Every step of scrolling asks for the height, and a list has up to 500 entries.
	measuredWidth, height float32
}

func (g *grid) gap() float32 {
	if g.shape.Density == widget.BallotTight {
		return crampedGap
	}
	return theme.Scaled(10)
}

func (g *grid) cellWidth(width float32) float32 {
	return (width - g.gap()*float32(g.columns-1)) / float32(g.columns)
}

func (g *grid) arrange(entries []fyne.CanvasObject, outerWidth float32, place placeFunc) (bottom float32) {
	if g.columns == 0 {
		return 0
	}

	width := g.cellWidth(outerWidth - 2*ringMargin)
	y := float32(ringMargin)
	for row := range slices.Chunk(entries, g.columns) {
		height := g.cellHeight
		if height == 0 {
			height = entryHeight(row[0], *g, width)
		}
		for i, entry := range row {
			place(entry, ringMargin+float32(i)*(width+g.gap()), y, width, height)
		}
		bottom = y + height + ringMargin
		y += height + g.gap()
	}

	return bottom
}

func (g *grid) HeightFor(entries []fyne.CanvasObject, width float32) float32 {
	if width != g.measuredWidth {
		g.measuredWidth = width
		g.height = g.arrange(entries, width, func(fyne.CanvasObject, float32, float32, float32, float32) {})
	}
	return g.height
}

func (*grid) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.Size{} }

func (g *grid) Layout(entries []fyne.CanvasObject, size fyne.Size) {
	g.arrange(entries, size.Width, render.Place)
}

// gradedLayout puts the grades of one entry beside its name, or below it in a narrow window.
type gradedLayout struct {
	buttons []*widget.BallotButton
	grid    *grid // of the whole list
}

func (l *gradedLayout) arrange(name fyne.CanvasObject, outer grid, width float32, place placeFunc) float32 {
	const nameShare = 0.36
	const minWidthBesideName = 620 // at 100 % scale
	g := grid{shape: outer.shape, columns: len(l.buttons)}
	nameWidth := nameShare * width
	isBeside := width >= theme.Scaled(minWidthBesideName) && labelsFit(l.buttons, g.shape, g.cellWidth(width-nameWidth))
	x := nameWidth

	y := float32(0)
	if isBeside {
		nameWidth -= g.gap()
	} else {
		nameWidth = width
		x = 0
		y = widget.HeightFor(name, width) + g.gap()/2
	}

	if !labelsFit(l.buttons, g.shape, g.cellWidth(width-x)) {
		g.columns = 1
	}

	cell := fyne.NewSize(g.cellWidth(width-x), 0)
	for _, button := range l.buttons {
		cell.Height = max(cell.Height, button.HeightIn(g.shape, cell.Width))
	}

	nameHeight := widget.HeightFor(name, nameWidth)
	place(name, 0, 0, nameWidth, nameHeight)

	bottom := nameHeight + g.gap() // separates it from the next name
	for i, button := range l.buttons {
		top := y + float32(i/g.columns)*(cell.Height+g.gap())
		place(button, x+float32(i%g.columns)*(cell.Width+g.gap()), top, cell.Width, cell.Height)
		bottom = max(bottom, top+cell.Height)
	}

	return bottom
}

func (*gradedLayout) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.Size{} }

func (l *gradedLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	if size.Width > 0 {
		l.arrange(objects[0], *l.grid, size.Width, render.Place)
	}
}
