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

// Title is a pressable title in a Header. A text that does not fit on one line is set smaller and
// clamped to two lines.
type Title struct {
	widget.Pressable
	text  string
	icon  icons.Name
	parts []fyne.CanvasObject
}

// NewTitle creates a title that shows wholeText in a dialog when it is tapped.
func NewTitle(text, wholeText string) *Title {
	t := &Title{text: text}
	t.OnPress = func() { widget.ShowWholeText(t, wholeText) }
	t.ExtendBaseWidget(t)
	return t
}

// WithIcon adds an icon after the text, and returns the title.
func (t *Title) WithIcon(name icons.Name) *Title {
	t.icon = name
	return t
}

// Parts returns the text, so that a message may take its place.
func (t *Title) Parts() []fyne.CanvasObject { return t.parts }

// UsefulWidth implements Middle.
func (t *Title) UsefulWidth(headerWidth float32) float32 {
	return min(widget.StyleCardTitle.Measure(t.text).Width+theme.Scaled(2*titlePadding+gap), theme.Scaled(usefulTitleWidth), headerWidth*0.3)
}

func (t *Title) style(width float32) widget.Style {
	if widget.StyleCardTitle.Measure(t.text).Width <= width {
		return widget.StyleCardTitle
	}
	return widget.Style{Size: theme.SecondaryTextSize, Bold: true, MaxLines: 2}
}

// CreateRenderer implements fyne.Widget.
func (t *Title) CreateRenderer() fyne.WidgetRenderer {
	ring, icon, text := render.NewRect(), render.NewIconRaster(), widget.NewText(t.text, widget.StyleBody)
	t.parts = []fyne.CanvasObject{text}
	layout := func(size fyne.Size) {
		widget.PlaceFocusRing(ring, size)
		pad, side := theme.Scaled(titlePadding), theme.Scaled(20)
		x, w := pad, max(size.Width-2*pad, 1)
		if t.icon != "" {
			w = max(w-side, 1)
			render.Place(icon, x+min(t.style(w).Measure(t.text).Width+pad, w), (size.Height-side)/2, side, side)
		}
		text.SetStyle(t.style(w))
		h := text.HeightFor(w)
		render.Place(text, x, (size.Height-h)/2, w, h)
	}
	refresh := func() {
		t.PaintFocusRing(ring, theme.SmallCornerRadius+3)
		icon.Set(t.icon, theme.Foreground)
	}
	minSize := func() fyne.Size { return fyne.NewSize(theme.Scaled(minTitleWidth), theme.Scaled(CompactHeight)) }
	return render.NewRenderer(t, layout, minSize, refresh, ring, icon.Raster, text)
}
