package table

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// headerRow is the row index of the header.
const headerRow = -1

// rowView displays one row or the header. It receives the presses for all its cells.
type rowView struct {
	fynewidget.BaseWidget
	table    *Table
	id       string // "" for the header
	geometry *geometry
	cells    []placedCell
	state    rowState
	hovered  int              // index into cells of the cell under the mouse, or -1
	modifier fyne.KeyModifier // held at the last mouse press
}

// rowState is what a row displays besides its cells.
type rowState struct {
	selected     bool
	highlighted  bool
	hasCursor    bool
	cursorColumn int
}

func newRowView(t *Table, id string) *rowView {
	v := &rowView{table: t, id: id, hovered: -1}
	v.ExtendBaseWidget(v)
	return v
}

// update redraws the view if its row has changed. New rows always come with a new geometry.
func (v *rowView) update(g *geometry, row int) {
	t := v.table
	state := rowState{selected: t.selected[v.id], highlighted: row != headerRow && t.rows[row].Highlighted}
	if row == headerRow {
		state.selected = t.allSelected()
	} else if t.hasFocus && t.cursorRow == row {
		state.hasCursor = true
		state.cursorColumn = t.cursorColumn
	}

	if v.geometry == g && v.state == state {
		return
	}

	cells := t.headerCells(g)
	if row != headerRow {
		cells = t.rowCells(g, row)
	}

	v.geometry = g
	v.state = state
	v.cells, _ = g.placeCells(cells)
	v.Refresh()
}

// Selected reports whether the row is selected.
func (v *rowView) Selected() bool { return v.state.selected }

// TapMeaning implements taps.Meaningful. A click that selects the row does not change it, so a double click opens it.
func (v *rowView) TapMeaning() any { return v.id }

// cellAt returns the index into cells of the cell at p, or -1.
func (v *rowView) cellAt(p fyne.Position) int {
	for i, c := range v.cells {
		if p.X >= c.x && p.X < c.x+c.width && p.Y >= c.y && p.Y < c.y+c.height {
			return i
		}
	}
	return -1
}

// Tapped implements fyne.Tappable.
func (v *rowView) Tapped(e *fyne.PointEvent) {
	render.NoteInput()
	widget.HideTooltip()
	t := v.table
	modifier := v.modifier
	column := 0
	v.modifier = 0

	if i := v.cellAt(e.Position); i >= 0 {
		column = v.cells[i].column
	} else if e.Position.X < v.geometry.checkWidth {
		column = checkColumn
	}

	if row, ok := t.indexByID[v.id]; ok {
		t.press(row, column, modifier)
	} else if v.id == "" && (column == checkColumn || v.geometry.stacked) {
		t.selectAll(!t.allSelected())
	} else if v.id == "" && t.IsSortable {
		t.sortBy(column)
	}
}

// TappedSecondary implements fyne.SecondaryTappable, and opens the context menu.
func (v *rowView) TappedSecondary(e *fyne.PointEvent) {
	render.NoteInput()
	widget.HideTooltip()

	t := v.table
	if row, ok := t.indexByID[v.id]; ok && t.CommitEdit() && t.hasRow(v.id) {
		t.cursorRow = row
		if i := v.cellAt(e.Position); i >= 0 {
			t.cursorColumn = v.cells[i].column
		}
		t.focus()
		t.Refresh()
		t.showMenu(e.AbsolutePosition)
	}
}

// MouseDown implements desktop.Mouseable. A tap event does not say which modifier keys are held.
func (v *rowView) MouseDown(e *desktop.MouseEvent) { v.modifier = e.Modifier }

// MouseUp implements desktop.Mouseable.
func (v *rowView) MouseUp(*desktop.MouseEvent) {}

// MouseIn implements desktop.Hoverable.
func (v *rowView) MouseIn(e *desktop.MouseEvent) { v.MouseMoved(e) }

// MouseMoved implements desktop.Hoverable.
func (v *rowView) MouseMoved(e *desktop.MouseEvent) {
	i := v.cellAt(e.Position)
	if i == v.hovered {
		return
	}

	v.setHovered(i)
	if i < 0 {
		return
	}

	c := v.cells[i]
	if _, width := c.textBounds(c.width); c.Progress > 0 || widget.NewText(c.Text, c.style()).IsClamped(width) {
		widget.ShowTooltip(c.Text, e.AbsolutePosition)
	}
}

// MouseOut implements desktop.Hoverable.
func (v *rowView) MouseOut() { v.setHovered(-1) }

func (v *rowView) setHovered(cell int) {
	if v.hovered != cell {
		v.hovered = cell
		widget.HideTooltip()
		v.Refresh()
	}
}

// Cursor implements desktop.Cursorable.
func (v *rowView) Cursor() desktop.Cursor {
	isOverCell := v.hovered >= 0 && v.hovered < len(v.cells)
	isHeader := v.id == ""
	switch {
	case !isOverCell || (isHeader && !v.table.IsSortable):
		return desktop.DefaultCursor
	case v.cells[v.hovered].OnEdit != nil:
		return desktop.TextCursor
	case v.cells[v.hovered].hasAction() || v.table.OnActivated != nil:
		return desktop.PointerCursor
	}

	return desktop.DefaultCursor
}

// CreateRenderer implements fyne.Widget.
func (v *rowView) CreateRenderer() fyne.WidgetRenderer {
	r := &render.Renderer{Size: v.Size, OnRefresh: func() {}, OnMinSize: func() fyne.Size { return fyne.Size{} }}
	p := &painter{}
	r.OnLayout = func(size fyne.Size) {
		p.reset()
		v.paint(p, size)
		r.Children = p.objects
	}
	return r.Init()
}

func (v *rowView) paint(p *painter, size fyne.Size) {
	background := theme.CardBackground
	switch {
	case v.id == "": // the header is never highlighted
	case v.state.selected || v.state.highlighted:
		background = theme.AccentBackground
	case v.hovered >= 0 && !widget.IsTouchInput():
		background = theme.Background
	}

	p.rect(background, "", 0, 0, 0, size.Width, size.Height)
	p.rect(theme.SeparatorColor, "", 0, 0, size.Height-1, size.Width, 1)
	if v.state.highlighted && theme.HighContrast() {
		p.rect(theme.AccentColor, "", 0, 0, 0, theme.Scaled(4), size.Height)
	}

	if width := v.geometry.checkWidth; width > 0 {
		side := theme.Scaled(symbolSize)
		p.checkbox(v.state.selected, (width-side)/2, (size.Height-side)/2)
	}

	for i, c := range v.cells {
		if v.state.hasCursor && v.state.cursorColumn == c.column {
			p.rect("", theme.AccentColor, 2, c.x+1, c.y+1, c.width-2, c.height-3)
		} else if v.hovered == i && c.hasAction() && !widget.IsTouchInput() {
			p.rect("", theme.BorderColor, 1, c.x+1, c.y+2, c.width-2, c.height-5)
		}
		p.cell(c, v.hovered == i || v.state.hasCursor || !theme.HasMouseDensity())
	}
}

// painter fills a list of canvas objects, and reuses the objects of the previous pass.
type painter struct {
	objects, previous []fyne.CanvasObject
}

func (p *painter) reset() { p.objects, p.previous = nil, p.objects }

// nextObject appends and returns the previous pass's object at the same index if it has type T, or else a new one.
func nextObject[T fyne.CanvasObject](p *painter, create func() T) T {
	if i := len(p.objects); i < len(p.previous) {
		if o, ok := p.previous[i].(T); ok {
			p.objects = append(p.objects, o)
			return o
		}
	}

	o := create()
	p.objects = append(p.objects, o)
	return o
}

// rect draws a rectangle, with round corners if it has a border.
func (p *painter) rect(fill, border fyne.ThemeColorName, stroke, x, y, w, h float32) {
	r := nextObject(p, render.NewRect)
	render.StyleRect(r, fill, border, stroke, min(4*stroke, 4))
	render.Place(r, x, y, w, h)
}

func (p *painter) icon(name icons.Name, color fyne.ThemeColorName, x, y float32) {
	icon := nextObject(p, func() *widget.Icon { return widget.NewIcon(name, color, symbolSize) })
	icon.Set(name, color)
	render.Place(icon, x, y, theme.Scaled(symbolSize), theme.Scaled(symbolSize))
}

func (p *painter) checkbox(checked bool, x, y float32) {
	side := theme.Scaled(symbolSize)
	if !checked {
		p.rect(theme.CardBackground, theme.BorderColor, 1.5, x, y, side, side)
		return
	}
	p.rect(theme.AccentColor, theme.AccentColor, 1.5, x, y, side, side)
	p.icon(icons.Check, theme.TextOnAccent, x, y)
}

// cell draws a cell. The arrow of a drop-down is drawn only if showsArrow, or if the cell is empty.
func (p *painter) cell(c placedCell, showsArrow bool) {
	pad := theme.Scaled(cellPadding)
	side := theme.Scaled(symbolSize)
	symbolY := c.y + (c.height-side)/2

	color := c.Color
	if color == "" {
		color = theme.Foreground
	}

	x, width := c.textBounds(c.width)
	if c.Progress > 0 {
		p.bar(c.Progress, c.x+x, c.y+c.height/2, width)
		return
	}

	if c.IsChip {
		c.Color = p.chip(c, c.x+x, width)
	}

	if c.Checkbox {
		p.checkbox(c.Checked, c.x+pad, symbolY)
	} else if c.Icon != "" {
		p.icon(c.Icon, color, c.x+x-side-theme.Scaled(symbolGap), symbolY)
	}

	if c.OnChoose != nil && (showsArrow || c.Text == "") {
		p.icon(icons.ChevronDown, theme.SecondaryTextColor, c.x+c.width-pad-side, symbolY)
	}

	text := nextObject(p, func() *widget.Text { return widget.NewText(c.Text, c.style()) })
	text.SetText(c.Text)
	text.SetStyle(c.style())
	height := text.HeightFor(width)
	render.Place(text, c.x+x, c.y+(c.height-height)/2, width, height)
}

// chip draws the background of a chip around a text that starts at x, and returns the colour for the text.
func (p *painter) chip(c placedCell, x, width float32) fyne.ThemeColorName {
	fill, ink := c.Chip.Colors()
	words := widget.NewText(c.Text, c.style())
	pad := theme.Scaled(chipPadding)
	height := words.HeightFor(width) + theme.Scaled(4)
	r := nextObject(p, render.NewRect)
	render.StyleRect(r, fill, "", 0, 13)
	render.Place(r, x-pad, c.y+(c.height-height)/2, min(words.NaturalWidth(), width)+2*pad, height)
	return ink
}

func (p *painter) bar(fraction, x, middle, width float32) {
	b := nextObject(p, widget.NewProgressBar)
	b.Set(fraction, theme.AccentColor)
	render.Place(b, x, middle-b.MinSize().Height/2, width, b.MinSize().Height)
}
