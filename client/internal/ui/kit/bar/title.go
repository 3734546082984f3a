package bar

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Widths of a Title at 100 % scale.
const (
	minTitleWidth    = 72  // below this, no word is readable
	usefulTitleWidth = 240 // about ten words on two lines
	titlePadding     = 8
)

// Title is a pressable title in a Header, or one of its Tabs. A text that does not fit on one line is set smaller and
// clamped to two lines.
type Title struct {
	widget.Pressable
	text     string
	icon     icons.Name
	isTab    bool
	selected bool
	parts    []fyne.CanvasObject
}

// NewTitle creates a title that shows wholeText in a dialog when it is tapped.
func NewTitle(text, wholeText string) *Title {
	t := &Title{text: text}
	t.OnPress = func() { widget.ShowWholeText(t, wholeText) }
	t.ExtendBaseWidget(t)
	return t
}

// WithIcon adds a leading icon and returns the title.
func (t *Title) WithIcon(name icons.Name) *Title {
	t.icon = name
	return t
}

// Parts returns the text, so that a message may take its place.
func (t *Title) Parts() []fyne.CanvasObject { return t.parts }

// Selected reports whether the title is the current tab.
func (t *Title) Selected() bool { return t.selected }

// UsefulWidth implements Middle.
func (t *Title) UsefulWidth(headerWidth float32) float32 {
	return min(widget.StyleCardTitle.Measure(t.text).Width+theme.Scaled(2*titlePadding+gap), theme.Scaled(usefulTitleWidth), headerWidth*0.3)
}

func (t *Title) style(width float32) widget.Style {
	if !t.isTab && widget.StyleCardTitle.Measure(t.text).Width <= width {
		return widget.StyleCardTitle
	}
	s := widget.Style{Size: theme.SecondaryTextSize, Bold: t.selected || !t.isTab, MaxLines: 2}
	if t.selected {
		s.Color = theme.AccentColor
	}
	return s
}

// CreateRenderer implements fyne.Widget.
func (t *Title) CreateRenderer() fyne.WidgetRenderer {
	background, ring, icon, text := render.NewRect(), render.NewRect(), render.NewIconRaster(), widget.NewText(t.text, widget.StyleBody)
	t.parts = []fyne.CanvasObject{text}
	layout := func(size fyne.Size) {
		render.Place(background, 0, 0, size.Width, size.Height)
		widget.PlaceFocusRing(ring, size)
		pad, side := theme.Scaled(titlePadding), theme.Scaled(20)
		x := pad
		if t.icon != "" {
			render.Place(icon, x, (size.Height-side)/2, side, side)
			x += side + pad
		}
		w := max(size.Width-x-pad, 1)
		text.SetStyle(t.style(w))
		h := text.HeightFor(w)
		render.Place(text, x, (size.Height-h)/2, w, h)
	}
	refresh := func() {
		var fill, border fyne.ThemeColorName
		if t.selected {
			fill = theme.AccentBackground
		} else if t.isTab {
			border = theme.SeparatorColor
		}
		render.StyleRect(background, fill, border, 1, theme.SmallCornerRadius)
		t.PaintFocusRing(ring, theme.SmallCornerRadius+3)
		icon.Set(t.icon, theme.AccentColor)
	}
	minSize := func() fyne.Size { return fyne.NewSize(theme.Scaled(minTitleWidth), theme.Scaled(CompactHeight)) }
	return render.NewRenderer(t, layout, minSize, refresh, ring, background, icon.Raster, text)
}
