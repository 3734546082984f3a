package input

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// PickerButton is the button at the end of a text field that opens a picker. It is not a Tab stop.
type PickerButton struct {
	fynewidget.BaseWidget
	icon icons.Name
	open func()
}

// SetPicker adds a button that calls open, for a field whose value can be picked as well as typed. The Down key also
// calls open. Call SetPicker before the field is shown.
func (f *TextField) SetPicker(icon icons.Name, open func()) {
	f.picker = &PickerButton{icon: icon, open: open}
	f.picker.ExtendBaseWidget(f.picker)
	f.OnCursorLeft(func(step int) {
		if step > 0 {
			open()
		}
	})
}

func (f *TextField) pickerWidth() float32 {
	if f.picker == nil {
		return 0
	}
	return theme.ControlSize()
}

// Tapped implements fyne.Tappable.
func (b *PickerButton) Tapped(*fyne.PointEvent) { b.open() }

// Cursor implements desktop.Cursorable.
func (b *PickerButton) Cursor() desktop.Cursor { return desktop.PointerCursor }

// CreateRenderer implements fyne.Widget.
func (b *PickerButton) CreateRenderer() fyne.WidgetRenderer {
	icon := render.NewIconRaster()
	layout := func(size fyne.Size) {
		side := theme.Scaled(theme.IconSize)
		render.PlaceCentered(icon, size, side)
	}
	minSize := func() fyne.Size { return fyne.NewSquareSize(theme.ControlSize()) }
	return render.NewRenderer(b, layout, minSize, func() { icon.Set(b.icon, theme.AccentColor) }, icon.Raster)
}
