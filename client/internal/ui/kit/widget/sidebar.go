package widget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// Sidebar shows main content with a collapsible panel on its leading side, such as the agenda beside a document.
// Collapsed, the panel is a strip, 72 units wide, with the expand button. Below a total width of 900 it starts
// collapsed and, when expanded, overlaps the main content.
type Sidebar struct {
	fynewidget.BaseWidget
	// OnCollapsedChanged is called when the user collapses or expands the panel.
	OnCollapsedChanged func(collapsed bool)

	title                  *Text
	sideContent, main      fyne.CanvasObject
	width                  float32
	collapsed              bool
	collapsedSetExplicitly bool // collapsed was set explicitly
	toggleButton           *IconButton
}

// NewSidebar creates an expanded sidebar with a title and a panel width at 100 % scale.
func NewSidebar(title string, side, main fyne.CanvasObject, width float32) *Sidebar {
	c := &Sidebar{title: NewText(title, StyleStrong), sideContent: side, main: main, width: width}
	c.toggleButton = NewIconButton(icons.PanelLeft, i18n.T("common.fold"), func() {
		c.SetCollapsed(!c.Collapsed())
		if c.OnCollapsedChanged != nil {
			c.OnCollapsedChanged(c.Collapsed())
		}
	})
	c.ExtendBaseWidget(c)
	return c
}

// SetCollapsed collapses or expands the panel.
func (c *Sidebar) SetCollapsed(collapsed bool) {
	c.collapsed, c.collapsedSetExplicitly = collapsed, true
	c.Refresh()
}

// Collapsed reports whether the panel is collapsed.
func (c *Sidebar) Collapsed() bool {
	return c.collapsed || !c.collapsedSetExplicitly && c.overlapsMain(c.Size().Width)
}

// SetSideContent replaces the panel's content.
func (c *Sidebar) SetSideContent(side fyne.CanvasObject) {
	c.sideContent = side
	c.Refresh()
}

// SetMainContent replaces the main content.
func (c *Sidebar) SetMainContent(main fyne.CanvasObject) {
	c.main = main
	c.Refresh()
}

func (c *Sidebar) collapsedWidth() float32 {
	return max(theme.Scaled(72), c.toggleButton.MinSize().Width+4)
}

func (c *Sidebar) sideWidth(total float32) float32 {
	if c.Collapsed() {
		return c.collapsedWidth()
	}
	return min(theme.Scaled(c.width), total-c.collapsedWidth())
}

func (c *Sidebar) overlapsMain(total float32) bool { return total < theme.Scaled(900) }

// CreateRenderer implements fyne.Widget.
func (c *Sidebar) CreateRenderer() fyne.WidgetRenderer {
	background, line := render.NewRect(), canvas.NewLine(nil)
	d := &render.Renderer{Size: c.Size}
	d.OnLayout = func(size fyne.Size) {
		d.OnRefresh()
		w := c.sideWidth(size.Width)
		left := w
		if c.overlapsMain(size.Width) {
			left = c.collapsedWidth()
		}
		render.Place(c.main, left, 0, max(size.Width-left, 0), size.Height)
		render.Place(background, 0, 0, w, size.Height)
		line.Position1, line.Position2 = fyne.NewPos(w-0.5, 0), fyne.NewPos(w-0.5, size.Height)
		t := c.toggleButton.MinSize()
		head := t.Height + theme.Scaled(8)
		if c.Collapsed() {
			render.Place(c.toggleButton, (w-t.Width)/2, theme.Scaled(4), t.Width, t.Height)
			return
		}
		render.Place(c.toggleButton, w-t.Width-theme.Scaled(4), theme.Scaled(4), t.Width, t.Height)
		tw := w - t.Width - theme.Scaled(16+8)
		th := c.title.HeightFor(tw)
		render.Place(c.title, theme.Scaled(16), (head-th)/2, tw, th)
		head = max(head, th+theme.Scaled(8))
		render.Place(c.sideContent, 0, head, w-1, max(size.Height-head, 0))
	}
	d.OnRefresh = func() {
		render.StyleRect(background, theme.Background, "", 0, 0)
		line.StrokeColor, line.StrokeWidth = theme.Color(theme.SeparatorColor), 1
		word := i18n.T("common.fold")
		if c.Collapsed() {
			word = i18n.T("common.unfold")
		}
		c.toggleButton.Set(icons.PanelLeft, word)
		d.Children = []fyne.CanvasObject{c.main, background, line, c.toggleButton}
		if !c.Collapsed() {
			d.Children = append(d.Children, c.title, c.sideContent)
		}
	}
	d.OnMinSize = func() fyne.Size {
		m := c.main.MinSize()
		return fyne.NewSize(m.Width+c.collapsedWidth(), max(m.Height, theme.Scaled(160)))
	}
	return d.Init()
}
