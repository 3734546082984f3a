package pane

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Column widths at 100 % scale.
const (
	ListWidth          = 760
	LongTextWidth      = 820 // for long running text
	SidebarWidth       = 360
	MinWidthForSidebar = 960 // from this width, a sidebar is shown beside the list
)

// ButtonFooter returns a bar for the bottom edge with buttons at its right, or nil if there are none.
func ButtonFooter(buttons ...fyne.CanvasObject) fyne.CanvasObject {
	if len(buttons) == 0 {
		return nil
	}
	row := widget.WithPadding(16, 8, widget.DialogButtons(buttons...))
	return widget.NewBar(widget.Column(0, widget.Divider(), row))
}

// WithLabelAbove places a label above o. The label's text is the translation of labelKey.
func WithLabelAbove(labelKey string, o fyne.CanvasObject) fyne.CanvasObject {
	label := widget.NewText(i18n.T(labelKey), widget.StyleSecondary)
	return widget.WithPadding(0, 6, widget.Column(8, label, o))
}

// Paragraphs lays out each non-empty line of text as a paragraph.
func Paragraphs(text string, style widget.Style) fyne.CanvasObject {
	var all []fyne.CanvasObject
	for p := range strings.SplitSeq(text, "\n") {
		if p != "" {
			all = append(all, widget.NewText(p, style))
		}
	}
	return widget.Column(8, all...)
}

// SetScrollContent replaces the content of a scroll container and keeps its offset.
func SetScrollContent(s *widget.Scroll, content fyne.CanvasObject) {
	at := s.Offset
	s.SetContentAndScrollToTop(content)
	s.Offset = at
	s.Refresh()
}

// FillScrollWithColumn fills s with a padded column of limited width, the standard body of a screen, and returns s.
func FillScrollWithColumn(s *widget.Scroll, width float32, objects ...fyne.CanvasObject) *widget.Scroll {
	column := widget.WithPadding(16, 20, widget.Column(theme.Gap, objects...))
	SetScrollContent(s, widget.MaxWidth(width, column))
	return s
}

// ScrollColumn returns a new scroll container with a padded column of objects. It keeps the focused control visible, and
// lets tables build only their visible rows.
func ScrollColumn(objects ...fyne.CanvasObject) *widget.Scroll {
	s := widget.NewScroll(widget.WithPadding(16, 16, widget.Column(theme.Gap, objects...)))
	connectControlsToScroll(s, objects)
	return s
}

// NewScroll returns an empty scroll container for FillScrollWithColumn.
func NewScroll() *widget.Scroll { return widget.NewScroll(widget.Column(0)) }

// BannerStack arranges banners in a column for widget.WithNotices, or returns nil if there are none.
func BannerStack(banners []fyne.CanvasObject) fyne.CanvasObject {
	if len(banners) == 0 {
		return nil
	}
	return widget.Column(4, banners...)
}

// responsiveWidget is a widget that rebuilds its content when its width crosses the wide/narrow breakpoint.
type responsiveWidget struct {
	fynewidget.BaseWidget
	build     func(wide bool) fyne.CanvasObject
	container *fyne.Container
	wide      bool
}

// NewResponsive returns an object that calls build whenever its width crosses MinWidthForSidebar.
func NewResponsive(build func(wide bool) fyne.CanvasObject) fyne.CanvasObject {
	a := &responsiveWidget{build: build, container: container.NewStack()}
	a.ExtendBaseWidget(a)
	return a
}

func (a *responsiveWidget) Resize(size fyne.Size) {
	wide := size.Width >= theme.Scaled(MinWidthForSidebar)
	if len(a.container.Objects) == 0 || wide != a.wide {
		a.wide = wide
		a.container.Objects = []fyne.CanvasObject{a.build(wide)}
		a.container.Refresh()
	}
	a.BaseWidget.Resize(size)
}

// MinSize implements fyne.CanvasObject. The minimum is fixed; the widget fills the space it is given.
func (a *responsiveWidget) MinSize() fyne.Size { return fyne.NewSize(280, 120) }

// Parts returns the content, so that the focus inside it can be saved and restored.
func (a *responsiveWidget) Parts() []fyne.CanvasObject { return a.container.Objects }

func (a *responsiveWidget) CreateRenderer() fyne.WidgetRenderer {
	return fynewidget.NewSimpleRenderer(a.container)
}

// ToolbarRowForDominantHand builds a toolbar row with the page buttons on the side of the user's dominant hand.
func ToolbarRowForDominantHand(pageButtons fyne.CanvasObject, tools ...fyne.CanvasObject) fyne.CanvasObject {
	if theme.LeftHanded() {
		return widget.Row(4, 1, append([]fyne.CanvasObject{pageButtons, widget.Column(0)}, tools...)...)
	}
	return widget.Row(4, len(tools), append(append([]fyne.CanvasObject{}, tools...), widget.Column(0), pageButtons)...)
}

// WithSidebar places a fixed-width sidebar to the right of main, or to the left in left-handed mode.
func WithSidebar(main, side fyne.CanvasObject, width float32) fyne.CanvasObject {
	return container.New(&sidebarLayout{width}, main, side)
}

type sidebarLayout struct{ width float32 }

func (l *sidebarLayout) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.NewSize(280, 120) }

func (l *sidebarLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	w := min(theme.Scaled(l.width), size.Width/2)
	main := float32(0)
	side := size.Width - w
	if theme.LeftHanded() {
		main = w
		side = 0
	}

	objects[0].Move(fyne.NewPos(main, 0))
	objects[0].Resize(fyne.NewSize(size.Width-w, size.Height))
	objects[1].Move(fyne.NewPos(side, 0))
	objects[1].Resize(fyne.NewSize(w, size.Height))
}
