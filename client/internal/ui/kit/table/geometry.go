package table

import (
	"sort"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Lengths at 100 % scale.
const (
	indentWidth      = 18
	chipPadding      = 11
	checkColumnWidth = 44
	cellPadding      = 10 // left and right of a cell's content
	symbolSize       = 20 // of icons and checkboxes
	symbolGap        = 8
	stackedPadding   = 6 // above and below the cells of a stacked row
	overscan         = 600
)

// checkColumn is the column index of the selection checkbox.
const checkColumn = -1

// geometry holds the positions of the columns and rows for one width.
type geometry struct {
	width, scale float32
	stacked      bool
	checkWidth   float32
	columnWidths []float32
	headerHeight float32
	rowTops      []float32 // has one more entry, which is the table's height
	runeWidths   map[rune]float32
	// textHeights caches the texts that were shaped, and previousTextHeights those of the geometry before this one.
	textHeights, previousTextHeights map[shapedText]float32
}

// rowHeights caches the height of each row by the address of its first cell.
type rowHeights struct {
	layout rowLayout
	byRow  map[*Cell]float32
}

// rowLayout is what a row's height depends on besides its cells and the columns.
type rowLayout struct {
	width, scale, checkWidth, minHeight float32
	isActivatable                       bool
}

// shapedText is everything that the height of a wrapped text depends on.
type shapedText struct {
	text         string
	width, scale float32
	bold         bool
}

// placedCell is a cell as it is displayed, with its bounds in the row.
type placedCell struct {
	Cell
	column        int
	x, y          float32
	width, height float32
	isClamped     bool // to one line
}

func (c Cell) hasAction() bool { return c.OnEdit != nil || c.OnChoose != nil || c.OnPress != nil }

func (c placedCell) style() widget.Style {
	s := widget.Style{Size: theme.SecondaryTextSize, Color: c.Color, Bold: c.Bold}
	if theme.HasMouseDensity() && !c.IsChip {
		s.Size = theme.BodyTextSize
	}
	if c.isClamped {
		s.MaxLines = 1
	}
	return s
}

// minRowHeight is 34 with a mouse and 48 for touch, at 100 % scale.
func minRowHeight() float32 {
	if theme.HasMouseDensity() {
		return theme.ScaledControl(51)
	}
	return theme.ControlSize()
}

// textBounds returns the left edge and the width of the text in a cell of the given width.
func (c Cell) textBounds(width float32) (x, w float32) {
	x = theme.Scaled(cellPadding + float32(c.Indent*indentWidth))
	right := theme.Scaled(cellPadding)
	if c.IsChip {
		x += theme.Scaled(chipPadding)
		right += theme.Scaled(chipPadding)
	}

	if c.Icon != "" || c.Checkbox {
		x += theme.Scaled(symbolSize + symbolGap)
	}
	if c.OnChoose != nil {
		right += theme.Scaled(symbolSize)
	}

	return x, max(width-x-right, 1)
}

func (t *Table) geometryFor(width float32) *geometry {
	if g := t.geometry; g != nil && g.width == width && g.scale == theme.Scale() {
		return g
	}

	g := &geometry{
		width:               width,
		scale:               theme.Scale(),
		runeWidths:          map[rune]float32{},
		textHeights:         map[shapedText]float32{},
		previousTextHeights: t.textHeights,
	}

	t.textHeights = g.textHeights
	if t.isSelectable() {
		g.checkWidth = theme.Scaled(checkColumnWidth)
	}

	spare := width - g.checkWidth
	stretch := float32(0)
	for _, c := range t.columns {
		spare -= theme.Scaled(c.Width)
		stretch += c.Stretch
	}

	g.stacked = spare < 0
	for _, c := range t.columns {
		g.columnWidths = append(g.columnWidths, theme.Scaled(c.Width)+spare*c.Stretch/max(stretch, 1e-6))
	}

	_, g.headerHeight = g.placeCells(t.headerCells(g))
	t.measureRows(g)
	t.geometry = g
	return g
}

// measureRows sets g.rowTops. It measures only the rows whose cells are new.
func (t *Table) measureRows(g *geometry) {
	known := t.rowHeights
	t.rowHeights = rowHeights{
		layout: rowLayout{
			width:         g.width,
			scale:         g.scale,
			checkWidth:    g.checkWidth,
			minHeight:     minRowHeight(),
			isActivatable: t.OnActivated != nil,
		},
		byRow: make(map[*Cell]float32, len(t.rows)),
	}
	if known.layout != t.rowHeights.layout {
		known.byRow = nil
	}

	g.rowTops = append(make([]float32, 0, len(t.rows)+1), g.headerHeight)
	for i, row := range t.rows {
		var key *Cell
		if len(row.Cells) > 0 {
			key = &row.Cells[0]
		}
		height, ok := known.byRow[key]
		if !ok {
			_, height = g.placeCells(t.rowCells(g, i))
		}
		t.rowHeights.byRow[key] = height
		g.rowTops = append(g.rowTops, g.rowTops[i]+height)
	}
}

// headerCells returns the column titles. Stacked rows have a header only for selecting all rows.
func (t *Table) headerCells(g *geometry) []placedCell {
	if g.stacked {
		if !t.isSelectable() || len(t.rows) == 0 {
			return nil
		}
		return []placedCell{{Cell: Cell{Text: i18n.T("table.select_all"), Bold: true, OnPress: func() { t.selectAll(!t.allSelected()) }}}}
	}

	cells := make([]placedCell, len(t.columns))
	for i, c := range t.columns {
		cells[i] = placedCell{Cell: Cell{Text: c.Title, Color: theme.SecondaryTextColor}, column: i, isClamped: theme.HasMouseDensity()}
		if t.order.column == i {
			cells[i].Icon = map[int]icons.Name{1: icons.ArrowUp, -1: icons.ArrowDown}[t.order.direction]
		}
	}

	return cells
}

// rowCells returns the cells that a row displays.
func (t *Table) rowCells(g *geometry, row int) []placedCell {
	cells := make([]placedCell, 0, len(t.columns))
	for i, column := range t.columns {
		c := t.cell(row, i)
		if g.stacked {
			if t.OnActivated != nil {
				c.OnEdit = nil
			}
			if column.WideOnly || (c.Text == "" && !c.hasAction()) {
				continue
			}

			if c.Text == "" { // without a header, an empty control needs a label
				c.Text = column.Title
				c.Color = theme.SecondaryTextColor
			} else if column.IsFigure {
				c.Text = column.Title + ": " + c.Text
			}
		}

		isClamped := theme.HasMouseDensity() && !g.stacked && !column.Wraps && !strings.Contains(c.Text, "\n")
		cells = append(cells, placedCell{Cell: c, column: i, isClamped: isClamped})
	}

	return cells
}

// placeCells sets the bounds of a row's cells, and returns the cells and the row's height.
func (g *geometry) placeCells(cells []placedCell) ([]placedCell, float32) {
	if len(cells) == 0 {
		return nil, 0
	}
	if g.stacked {
		return cells, g.stackCells(cells)
	}

	x := g.checkWidth
	height := minRowHeight()
	for i := range cells {
		c := &cells[i]
		c.x, c.width = x, g.columnWidths[c.column]
		x += c.width
		height = max(height, g.textHeight(c)+theme.Scaled(8))
	}

	for i := range cells {
		cells[i].height = height
	}

	return cells, height
}

func (g *geometry) stackCells(cells []placedCell) (height float32) {
	y := theme.Scaled(stackedPadding)
	for i := range cells {
		c := &cells[i]
		c.x = g.checkWidth
		c.y = y
		c.width = g.width - g.checkWidth
		c.height = g.textHeight(c) + theme.Scaled(2)
		if c.hasAction() || len(cells) == 1 {
			c.height = max(c.height, minRowHeight())
		}
		y += c.height
	}

	return max(y+theme.Scaled(stackedPadding), minRowHeight())
}

// textHeight returns the height of a cell's text. Shaping the texts of thousands of rows would take seconds, so a text
// whose letters clearly fit on one line is not shaped. Bold letters are the wider ones.
func (g *geometry) textHeight(c *placedCell) float32 {
	if c.isClamped {
		return 0 // it fits in the lowest row
	}

	_, width := c.textBounds(c.width)
	estimate := theme.Scaled(4)
	for _, r := range c.Text {
		w, ok := g.runeWidths[r]
		if !ok {
			w = placedCell{Cell: Cell{Bold: true}}.style().Measure(string(r)).Width
			g.runeWidths[r] = w
		}
		estimate += w
	}

	if estimate <= width && !strings.Contains(c.Text, "\n") {
		return c.style().Measure("Ặg").Height
	}

	key := shapedText{text: c.Text, width: width, scale: g.scale, bold: c.Bold}
	height := max(g.textHeights[key], g.previousTextHeights[key])
	if height == 0 {
		height = widget.NewText(c.Text, c.style()).HeightFor(width)
	}

	g.textHeights[key] = height
	return height
}

// rowAt returns the index of the row at y, or the number of rows if y is below the table.
func (g *geometry) rowAt(y float32) int {
	return sort.Search(len(g.rowTops)-1, func(i int) bool { return g.rowTops[i+1] > y })
}

// HeightFor implements widget.HeightForWidthProvider.
func (t *Table) HeightFor(width float32) float32 {
	if width <= 0 {
		return 0
	}
	return t.geometryFor(width).rowTops[len(t.rows)]
}

// RowTops returns the top of each row at a width, followed by the table's height. The caller must not modify it.
func (t *Table) RowTops(width float32) []float32 { return t.geometryFor(width).rowTops }

// viewport returns the part of the table that the parent scroll shows. ok is false if that is not known.
func (t *Table) viewport() (top, height float32, ok bool) {
	if t.scroll == nil {
		return 0, 0, false
	}
	y, ok := offsetWithin(t.scroll.Content, t)
	return t.scroll.Offset.Y - y, t.scroll.Size().Height, ok
}

// offsetWithin returns the distance from the top of parent to the top of target. Unlike the driver's
// AbsolutePositionForObject, it works before the first paint.
func offsetWithin(parent, target fyne.CanvasObject) (y float32, found bool) {
	var children []fyne.CanvasObject
	switch p := parent.(type) {
	case *fyne.Container:
		children = p.Objects
	case interface{ Parts() []fyne.CanvasObject }:
		children = p.Parts()
	}

	for _, child := range children {
		if y, found := offsetWithin(child, target); found {
			return child.Position().Y + y, true
		}
	}

	return 0, parent == target
}

// layout builds and places the rows near the viewport, the header and the editor.
func (t *Table) layout(size fyne.Size) {
	if size.Width <= 0 {
		return
	}

	g := t.geometryFor(size.Width)
	first := 0
	end := len(t.rows)

	headerTop := float32(0)
	if t.scroll != nil {
		top, height, known := t.viewport()
		first = g.rowAt(top - overscan)
		end = min(g.rowAt(top+height+overscan)+1, len(t.rows))
		if known && !g.stacked {
			headerTop = max(min(top, g.rowTops[len(t.rows)]-g.headerHeight), 0)
		}
	}

	views := make(map[string]*rowView, end-first)
	children := make([]fyne.CanvasObject, 0, end-first+5)
	for i := first; i < end; i++ {
		id := t.rows[i].ID
		v := t.views[id] // reused, so that a press in progress survives a change of the data
		if v == nil {
			v = newRowView(t, id)
		}
		v.update(g, i)
		render.Place(v, 0, g.rowTops[i], size.Width, g.rowTops[i+1]-g.rowTops[i])
		views[id] = v
		children = append(children, v)
	}

	t.views = views
	children = append(children, t.menuAnchor)
	if headerTop > 0 { // hides the rows that have scrolled under the header
		cover := render.NewRect()
		render.StyleRect(cover, theme.CardBackground, "", 0, 0)
		render.Place(cover, 0, headerTop, size.Width, g.headerHeight)
		children = append(children, cover)
	}

	if g.headerHeight > 0 {
		t.header.update(g, headerRow)
		render.Place(t.header, 0, headerTop, size.Width, g.headerHeight)
		children = append(children, t.header)
	}

	t.renderer.Children = append(children, t.placeEditor(g)...)
}

// CreateRenderer implements fyne.Widget. It always returns the same renderer, because scrolling changes its objects.
func (t *Table) CreateRenderer() fyne.WidgetRenderer {
	if t.renderer == nil {
		t.header = newRowView(t, "")
		t.renderer = &render.Renderer{Size: t.Size, OnLayout: t.layout, OnRefresh: func() {}}
		t.renderer.OnMinSize = func() fyne.Size { return fyne.NewSize(widget.MinWrapWidth, t.HeightFor(t.Size().Width)) }
	}
	return t.renderer.Init()
}

// scrollToCursor scrolls the least distance that shows the cursor's row below the header.
func (t *Table) scrollToCursor() {
	top, height, ok := t.viewport()
	if !ok || len(t.rows) == 0 || t.Size().Width <= 0 {
		return
	}

	g := t.geometryFor(t.Size().Width)
	above := top + g.headerHeight - g.rowTops[t.cursorRow]
	below := g.rowTops[t.cursorRow+1] - top - height
	switch {
	case above > 0:
		t.scroll.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, above)})
	case below > 0:
		t.scroll.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -below)})
	}
}
