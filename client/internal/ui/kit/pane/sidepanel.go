package pane

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/driver/mobile"
	fynetheme "fyne.io/fyne/v2/theme"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// Widths at 100 % scale. In less than minWidthForPanel, a panel gets the whole width.
const panelWidth, minWidthForPanel = 520, 660

// panelLayout lays out a Covered page and the side panel over it.
type panelLayout struct{ FillLayout }

func (panelLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	covered := objects[0].(*Covered)
	x, width := panelSpan(size.Width)
	covered.Hidden = width == size.Width
	if !covered.Hidden {
		covered.Resize(size)
	}
	render.Place(objects[1], x, 0, width, size.Height)
}

func panelSpan(available float32) (x, width float32) {
	width = theme.Scaled(panelWidth)
	switch {
	case available < theme.Scaled(minWidthForPanel):
		return 0, available
	case theme.LeftHanded():
		return 0, width
	}
	return available - width, width
}

// Covered draws the dimmed page below a side panel, and keeps pointers and the Tab key away from it.
type Covered struct {
	fynewidget.BaseWidget
	page     *fyne.Container
	onTapped func()
}

func newCovered(onTapped func()) *Covered {
	c := &Covered{page: container.NewWithoutLayout(), onTapped: onTapped}
	c.ExtendBaseWidget(c)
	return c
}

// PanelSpan returns the left edge and the width of the side panel, so that messages can avoid it.
func (c *Covered) PanelSpan() (x, width float32) { return panelSpan(c.Size().Width) }

// Inert implements a11y.Inert.
func (*Covered) Inert() {}

// CreateRenderer implements fyne.Widget.
func (c *Covered) CreateRenderer() fyne.WidgetRenderer {
	before := &focusSkipper{move: fyne.Canvas.FocusNext}
	after := &focusSkipper{move: fyne.Canvas.FocusPrevious}
	before.other, after.other = after, before
	before.ExtendBaseWidget(before)
	after.ExtendBaseWidget(after)
	blocker := &pointerBlocker{covered: c}
	blocker.ExtendBaseWidget(blocker)
	dimming := canvas.NewRectangle(nil)
	background := canvas.NewRectangle(nil)

	layout := func(size fyne.Size) {
		if size.IsZero() { // the page must keep its scroll position and zoom
			return
		}
		FillLayout{}.Layout([]fyne.CanvasObject{c.page, dimming, blocker}, size)
		FillLayout{}.Layout(c.page.Objects, size)
		x, width := panelSpan(size.Width)
		render.Place(background, x, 0, width, size.Height)
	}

	refresh := func() {
		dimming.FillColor = theme.Color(theme.DialogBackdrop)
		background.FillColor = theme.Color(fynetheme.ColorNameBackground)
	}

	return render.NewRenderer(
		c,
		layout,
		func() fyne.Size { return fyne.Size{} },
		refresh,
		before,
		c.page,
		after,
		dimming,
		background,
		blocker,
	)
}

// invisibleWidget draws nothing.
type invisibleWidget struct{ fynewidget.BaseWidget }

func (*invisibleWidget) CreateRenderer() fyne.WidgetRenderer {
	return fynewidget.NewSimpleRenderer(container.NewWithoutLayout())
}

// focusSkipper is one of two tab stops that pass the focus over everything between them.
type focusSkipper struct {
	invisibleWidget
	other      *focusSkipper
	move       func(fyne.Canvas)
	isSkipping bool
}

func (s *focusSkipper) FocusGained() {
	if c := CanvasOf(s); c != nil && !s.isSkipping && !s.other.isSkipping {
		s.isSkipping = true
		c.Focus(s.other)
		s.move(c)
		s.isSkipping = false
	}
}

func (*focusSkipper) FocusLost()              {}
func (*focusSkipper) TypedRune(rune)          {}
func (*focusSkipper) TypedKey(*fyne.KeyEvent) {}

// pointerBlocker accepts every kind of pointer event, because Fyne looks for the receiver of each kind separately.
type pointerBlocker struct {
	invisibleWidget
	covered *Covered
}

// Tapped ignores taps on the panel.
func (b *pointerBlocker) Tapped(e *fyne.PointEvent) {
	x, width := panelSpan(b.Size().Width)
	if e.Position.X < x || e.Position.X > x+width {
		render.CallIfSet(b.covered.onTapped)
	}
}

func (*pointerBlocker) TappedSecondary(*fyne.PointEvent) {}
func (*pointerBlocker) Dragged(*fyne.DragEvent)          {}
func (*pointerBlocker) DragEnd()                         {}
func (*pointerBlocker) Scrolled(*fyne.ScrollEvent)       {}
func (*pointerBlocker) MouseIn(*desktop.MouseEvent)      {}
func (*pointerBlocker) MouseMoved(*desktop.MouseEvent)   {}
func (*pointerBlocker) MouseOut()                        {}
func (*pointerBlocker) TouchDown(*mobile.TouchEvent)     {}
func (*pointerBlocker) TouchUp(*mobile.TouchEvent)       {}
func (*pointerBlocker) TouchCancel(*mobile.TouchEvent)   {}
func (*pointerBlocker) Cursor() desktop.Cursor           { return desktop.DefaultCursor }

// AcceptsDrag keeps a covered text field from declining the drags of everything over it.
func (*pointerBlocker) AcceptsDrag(fyne.Delta) bool { return true }
