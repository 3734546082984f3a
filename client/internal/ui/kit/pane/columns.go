package pane

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Columns shows scrollable columns side by side, separated by thin lines. The available width selects the arrangement,
// and the main column takes the remaining space.
type Columns struct {
	fynewidget.BaseWidget
	// OnBreakpointChanged is called during layout when another breakpoint becomes active. It may be nil.
	OnBreakpointChanged func()
	// OnScrolled is called after a column has scrolled. It may be nil.
	OnScrolled func()

	breakpoints           []Breakpoint
	scrolls               []*widget.Scroll
	separators            []*canvas.Line
	activeBreakpointIndex int // index of the active breakpoint, -1 before the first layout
}

// Breakpoint is the column arrangement used from a minimum width upwards.
type Breakpoint struct {
	// MinWidth is the minimum total width, at 100 % scale.
	MinWidth float32
	// Columns lists each column's objects from top to bottom.
	Columns [][]fyne.CanvasObject
	// Widths lists each column's width at 100 % scale; 0 takes the remaining space.
	Widths []float32
}

// NewColumns creates a Columns widget. Order the breakpoints from wide to narrow; the last must have MinWidth 0.
func NewColumns(breakpoints ...Breakpoint) *Columns {
	c := &Columns{breakpoints: breakpoints, activeBreakpointIndex: -1}
	c.ExtendBaseWidget(c)
	return c
}

func (c *Columns) breakpointFor(width float32) int {
	for i, p := range c.breakpoints {
		if width >= theme.Scaled(p.MinWidth) {
			return i
		}
	}
	return len(c.breakpoints) - 1
}

func (c *Columns) arrange(breakpoint int) {
	c.activeBreakpointIndex = breakpoint
	// Detach the objects from the old columns before adding them to the new ones.
	for _, s := range c.scrolls {
		s.SetContentAndScrollToTop(widget.Column(0))
	}
	c.scrolls, c.separators = nil, nil
	for i, parts := range c.breakpoints[breakpoint].Columns {
		s := widget.NewScroll(widget.WithPadding(16, 16, widget.Column(16, parts...)))
		s.OnScrolled = func(fyne.Position) { c.notifyScrolled() }
		c.scrolls = append(c.scrolls, s)
		if i > 0 {
			c.separators = append(c.separators, canvas.NewLine(nil))
		}
	}
}

func (c *Columns) notifyScrolled() {
	if c.OnScrolled != nil {
		c.OnScrolled()
	}
}

// ScrollFor returns the scroll container that currently holds object, or nil.
func (c *Columns) ScrollFor(object fyne.CanvasObject) *widget.Scroll {
	if c.activeBreakpointIndex < 0 {
		return nil
	}
	for i, parts := range c.breakpoints[c.activeBreakpointIndex].Columns {
		if slices.Contains(parts, object) {
			return c.scrolls[i]
		}
	}
	return nil
}

// IsNarrowest reports whether the last, single-column breakpoint is active. It is false before the first layout.
func (c *Columns) IsNarrowest() bool { return c.activeBreakpointIndex == len(c.breakpoints)-1 }

// hasContent reports whether a column has a visible object. Empty columns take no space.
func (c *Columns) hasContent(column int) bool {
	return slices.ContainsFunc(c.breakpoints[c.activeBreakpointIndex].Columns[column], fyne.CanvasObject.Visible)
}

// Parts returns the columns.
func (c *Columns) Parts() []fyne.CanvasObject {
	out := make([]fyne.CanvasObject, len(c.scrolls))
	for i, s := range c.scrolls {
		out[i] = s
	}
	return out
}

// CreateRenderer implements fyne.Widget.
func (c *Columns) CreateRenderer() fyne.WidgetRenderer { return &columnsRenderer{c} }

type columnsRenderer struct{ *Columns }

func (r *columnsRenderer) Destroy()           {}
func (r *columnsRenderer) MinSize() fyne.Size { return fyne.NewSize(280, 120) }

func (r *columnsRenderer) Objects() []fyne.CanvasObject {
	objects := make([]fyne.CanvasObject, 0, len(r.scrolls)+len(r.separators))
	for i, s := range r.scrolls {
		if !r.hasContent(i) {
			continue
		}
		objects = append(objects, s)
		if i > 0 {
			objects = append(objects, r.separators[i-1])
		}
	}
	return objects
}

// Layout does nothing while the width is still zero. Laying out all the content for that size would be wasted work,
// because it is never shown.
func (r *columnsRenderer) Layout(size fyne.Size) {
	if size.Width <= 0 {
		return
	}
	if plan := r.breakpointFor(size.Width); plan != r.activeBreakpointIndex {
		r.arrange(plan)
		if r.OnBreakpointChanged != nil {
			r.OnBreakpointChanged()
			size = r.Size() // the callback may have changed the available size
		}
	}
	widths := r.breakpoints[r.activeBreakpointIndex].Widths
	rest := size.Width
	for i, w := range widths {
		if r.hasContent(i) {
			rest -= theme.Scaled(w)
		}
	}
	x := float32(0)
	for i, s := range r.scrolls {
		if !r.hasContent(i) {
			continue
		}
		w := theme.Scaled(widths[i])
		if w == 0 {
			w = rest
		}
		left, edge := x, x
		if theme.LeftHanded() { // mirror: the first column is on the right
			left, edge = size.Width-x-w, size.Width-x
		}
		s.Move(fyne.NewPos(left, 0))
		s.Resize(fyne.NewSize(w, size.Height))
		if i > 0 {
			l := r.separators[i-1]
			l.Position1, l.Position2 = fyne.NewPos(edge, 0), fyne.NewPos(edge, size.Height)
			l.StrokeColor, l.StrokeWidth = theme.Color(theme.SeparatorColor), 1
		}
		x += w
	}
}

func (r *columnsRenderer) Refresh() {
	r.Layout(r.Size())
	for _, o := range r.Objects() {
		o.Refresh()
	}
}
