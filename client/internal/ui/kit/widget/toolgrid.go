package widget

import (
	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// ToolGrid lays out objects in cells of equal size, with as many columns as fit.
type ToolGrid struct {
	fynewidget.BaseWidget
	minCellWidth float32
	cells        []fyne.CanvasObject
	minColumns   int
}

// NewToolGrid creates a grid whose cells are at least minCellWidth wide at 100 % scale.
func NewToolGrid(minCellWidth float32, cells ...fyne.CanvasObject) *ToolGrid {
	g := &ToolGrid{minCellWidth: minCellWidth, cells: cells, minColumns: 1}
	g.ExtendBaseWidget(g)
	return g
}

// NewToolGridRow creates a grid with one row of NormalHeight, for a Toolbar.
func NewToolGridRow(cellWidth float32, cells ...fyne.CanvasObject) *ToolGrid {
	g := NewToolGrid(cellWidth, cells...)
	g.minColumns = len(cells)
	return g
}

func (g *ToolGrid) measure(width float32) (columns int, cell fyne.Size) {
	columns = max(int(width/theme.Scaled(g.minCellWidth)), g.minColumns)
	cell.Width = width / float32(columns)
	if g.minColumns > 1 {
		return columns, fyne.NewSize(cell.Width, theme.Scaled(NormalHeight))
	}

	for _, o := range g.cells {
		cell.Height = max(cell.Height, HeightFor(o, cell.Width))
	}

	return columns, cell
}

// HeightFor implements widget.HeightForWidthProvider.
func (g *ToolGrid) HeightFor(width float32) float32 {
	columns, cell := g.measure(width)
	return float32((len(g.cells)+columns-1)/columns) * cell.Height
}

// CreateRenderer implements fyne.Widget.
func (g *ToolGrid) CreateRenderer() fyne.WidgetRenderer {
	layout := func(size fyne.Size) {
		columns, cell := g.measure(size.Width)
		for i, o := range g.cells {
			render.Place(o, float32(i%columns)*cell.Width, float32(i/columns)*cell.Height, cell.Width, cell.Height)
		}
	}

	minSize := func() fyne.Size {
		w := theme.Scaled(g.minCellWidth) * float32(g.minColumns)
		return fyne.NewSize(w, g.HeightFor(max(w, g.Size().Width)))
	}

	return render.NewRenderer(g, layout, minSize, func() {}, g.cells...)
}
