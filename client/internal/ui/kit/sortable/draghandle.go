package sortable

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// DragHandle is the handle for dragging a row with the mouse or a finger. It is 40 units wide and as high as its row.
// It takes focus during a drag, so that Escape cancels the drag.
type DragHandle struct {
	widget.Pressable
	// OnDrag is called with the pointer's canvas position during a drag. The drag ends with either OnDrop or OnCancel.
	OnDrag   func(pos fyne.Position)
	OnDrop   func()
	OnCancel func()
	// OnShortcut receives shortcuts while the handle has focus and reports whether it handled them. It may be nil.
	OnShortcut func(fyne.Shortcut) bool

	isDragging, cancelled bool
}

// NewDragHandle creates a drag handle.
func NewDragHandle() *DragHandle {
	g := &DragHandle{}
	g.OnPress = func() {}
	g.ExtendBaseWidget(g)
	return g
}

// Dragged implements fyne.Draggable.
func (g *DragHandle) Dragged(e *fyne.DragEvent) {
	if g.cancelled {
		return
	}

	if !g.isDragging {
		g.isDragging = true
		g.takeFocus()
		g.Refresh()
	}

	if g.OnDrag != nil {
		g.OnDrag(e.AbsolutePosition)
	}
}

// takeFocus focuses the handle so that it receives Escape, except on tablets, where that would open the on-screen
// keyboard.
func (g *DragHandle) takeFocus() {
	if render.IsMobileDriver() {
		return
	}
	if c := fyne.CurrentApp().Driver().CanvasForObject(g); c != nil {
		c.Focus(g)
	}
}

// DragEnd implements fyne.Draggable.
func (g *DragHandle) DragEnd() {
	dropped := g.isDragging
	g.isDragging = false
	g.cancelled = false
	g.Refresh()
	if dropped {
		render.CallIfSet(g.OnDrop)
	}
}

// TypedKey implements fyne.Focusable.
func (g *DragHandle) TypedKey(e *fyne.KeyEvent) {
	if e.Name == fyne.KeyEscape && g.isDragging {
		g.isDragging = false
		g.cancelled = true
		g.Refresh()
		render.CallIfSet(g.OnCancel)
		return
	}
	g.Pressable.TypedKey(e)
}

// TypedShortcut implements fyne.Shortcutable.
func (g *DragHandle) TypedShortcut(s fyne.Shortcut) {
	if g.OnShortcut == nil || !g.OnShortcut(s) {
		widget.ForwardShortcut(&g.Pressable, s)
	}
}

// CreateRenderer implements fyne.Widget.
func (g *DragHandle) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	ring := render.NewRect()
	icon := render.NewIconRaster()

	layout := func(size fyne.Size) {
		render.Fill(background, size)
		widget.PlaceFocusRing(ring, size)
		side := theme.Scaled(theme.IconSize)
		render.PlaceCentered(icon, size, side)
	}

	refresh := func() {
		fill := fyne.ThemeColorName("")
		switch {
		case g.isDragging:
			fill = theme.AccentBackground
		case g.IsHovered():
			fill = theme.DisabledBackground
		}
		render.StyleRect(background, fill, "", 0, theme.SmallCornerRadius)
		g.PaintFocusRing(ring, theme.SmallCornerRadius+3)
		icon.Set(icons.GripVertical, theme.SecondaryTextColor)
	}

	return render.NewRenderer(
		g,
		layout,
		func() fyne.Size { return fyne.NewSize(theme.Scaled(40), theme.ControlSize()) },
		refresh,
		ring,
		background,
		icon.Raster,
	)
}

// Describe implements a11y.Describer.
func (*DragHandle) Describe() a11y.Description {
	return a11y.Description{Role: a11y.RoleButton, Name: i18n.T("a11y.move")}
}
