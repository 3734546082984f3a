package widget

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// Widths of a BarTitle at 100 % scale.
const (
	minTitleWidth    = 72  // below this, no word is readable
	usefulTitleWidth = 240 // about ten words on two lines
	titlePadding     = 8
)

// BarTitle is a pressable title in a HeaderBar. A text that does not fit on one line is set smaller and
// clamped to two lines.
type BarTitle struct {
	Pressable
	text  string
	icon  icons.Name
	parts []fyne.CanvasObject
}

// NewBarTitle creates a title that shows wholeText in a dialog when it is tapped.
func NewBarTitle(text, wholeText string) *BarTitle {
	t := &BarTitle{text: text}
	t.OnPress = func() { ShowWholeText(t, wholeText) }
	t.ExtendBaseWidget(t)
	return t
}

// WithIcon adds an icon after the text, and returns the title.
func (t *BarTitle) WithIcon(name icons.Name) *BarTitle {
	t.icon = name
	return t
}

// Parts returns the text, so that a message may take its place.
func (t *BarTitle) Parts() []fyne.CanvasObject { return t.parts }

// UsefulWidth implements BarMiddle.
func (t *BarTitle) UsefulWidth(headerWidth float32) float32 {
	return min(StyleCardTitle.Measure(t.text).Width+theme.Scaled(2*titlePadding+gap), theme.Scaled(usefulTitleWidth), headerWidth*0.3)
}

func (t *BarTitle) style(width float32) Style {
	if StyleCardTitle.Measure(t.text).Width <= width {
		return StyleCardTitle
	}
	return Style{Size: theme.SecondaryTextSize, Bold: true, MaxLines: 2}
}

// CreateRenderer implements fyne.Widget.
func (t *BarTitle) CreateRenderer() fyne.WidgetRenderer {
	ring := render.NewRect()
	icon := render.NewIconRaster()
	text := NewText(t.text, StyleBody)
	t.parts = []fyne.CanvasObject{text}

	layout := func(size fyne.Size) {
		PlaceFocusRing(ring, size)
		pad := theme.Scaled(titlePadding)
		side := theme.Scaled(20)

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
