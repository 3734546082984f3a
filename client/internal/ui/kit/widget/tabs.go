package widget

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// NewTabs returns a row of tabs above a line. It wraps if it is too wide. onSelected gets the index of a pressed tab; the
// caller then draws its page again with that index as selected.
func NewTabs(labels []string, selected int, onSelected func(int)) *fyne.Container {
	return Column(0, newTabRow(labels, selected, onSelected), Divider())
}

func newTabRow(labels []string, selected int, onSelected func(int)) *fyne.Container {
	row := NewWrappingRow(0)
	for i, label := range labels {
		style := StyleBody.Centered()
		if i == selected {
			style.Bold = true
			style.Color = theme.AccentColor
		}
		t := &Tab{label: NewText(label, style), isSelected: i == selected}
		t.OnPress = func() { onSelected(i) }
		t.ExtendBaseWidget(t)
		row.Objects = append(row.Objects, t)
	}

	return row
}

// Tab is one tab of NewTabs.
type Tab struct {
	Pressable
	label      *Text
	isSelected bool
}

// Selected reports whether the tab's page is shown.
func (t *Tab) Selected() bool { return t.isSelected }

// Label returns the tab's text, by which the focus finds the tab after a rebuild.
func (t *Tab) Label() string { return t.label.text }

// NaturalWidth returns the width for the label in bold, so that selecting a tab moves no other.
func (t *Tab) NaturalWidth() float32 {
	return max(theme.ControlSize(), StyleStrong.Measure(t.label.text).Width+theme.Scaled(2*theme.Gap))
}

// HeightFor implements HeightForWidthProvider.
func (t *Tab) HeightFor(width float32) float32 {
	return max(theme.ControlSize(), t.label.HeightFor(width)+theme.Scaled(theme.Gap))
}

// CreateRenderer implements fyne.Widget.
func (t *Tab) CreateRenderer() fyne.WidgetRenderer {
	underline := render.NewRect()
	ring := render.NewRect()
	layout := func(size fyne.Size) {
		h := t.label.HeightFor(size.Width)
		thickness := theme.Scaled(3)
		render.Place(t.label, 0, (size.Height-h)/2, size.Width, h)
		render.Place(underline, 0, size.Height-thickness, size.Width, thickness)
		PlaceFocusRing(ring, size)
	}

	refresh := func() {
		render.StyleRect(underline, theme.AccentColor, "", 0, 0)
		underline.Hidden = !t.isSelected
		t.PaintFocusRing(ring, theme.SmallCornerRadius)
	}

	minSize := func() fyne.Size { return fyne.NewSize(min(t.NaturalWidth(), MinWrapWidth), theme.ControlSize()) }
	return render.NewRenderer(t, layout, minSize, refresh, ring, underline, t.label)
}
