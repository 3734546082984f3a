package input

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// DropDown is a field that shows the selected option and opens a Menu to change it. Enter, Space and the Down key open
// the menu.
type DropDown struct {
	widget.Pressable
	// OnSelected is called with the index when the user picks a different option. It may be nil.
	OnSelected func(index int)
	// Placeholder is shown while no option is selected.
	Placeholder string

	label    *widget.Text
	options  []MenuOption
	selected int
	popup    Popup // opens instead of the options; may be nil
}

// NewDropDown creates a drop-down with a label above it. The label may be empty. selected is an index into options, or -1.
func NewDropDown(label string, options []MenuOption, selected int, onSelected func(index int)) *DropDown {
	d := &DropDown{
		OnSelected: onSelected,
		options:    options,
		selected:   selected,
		label:      widget.NewText(label, widget.StyleSecondary),
	}

	d.OnPress = d.open
	d.ExtendBaseWidget(d)
	return d
}

// Popup is a Menu or a Calendar.
type Popup interface {
	ShowBelow(anchor fyne.CanvasObject)
}

// NewDropDownField creates a drop-down that shows text, or placeholder if text is empty, and opens popup. It does not change by
// itself: create another one for a new value.
func NewDropDownField(label, text, placeholder string, popup Popup) *DropDown {
	d := NewDropDown(label, MenuLabels(text), 0, nil)
	d.Placeholder = placeholder
	d.popup = popup
	if text == "" {
		d.selected = -1
	}
	return d
}

// Label returns the label above the field.
func (d *DropDown) Label() string { return d.label.Text() }

// Selected returns the index of the selected option, or -1.
func (d *DropDown) Selected() int { return d.selected }

// SetSelected selects an option, or none if index is -1, without calling OnSelected.
func (d *DropDown) SetSelected(index int) { d.SetOptions(d.options, index) }

// SetOptions replaces the options and the selection without calling OnSelected.
func (d *DropDown) SetOptions(options []MenuOption, selected int) {
	d.options = options
	d.selected = selected
	d.Refresh()
}

// Text returns the text in the field: the label of the selected option, or the placeholder.
func (d *DropDown) Text() string {
	if d.selected < 0 || d.selected >= len(d.options) {
		return d.Placeholder
	}
	return d.options[d.selected].Label
}

// TypedKey implements fyne.Focusable.
func (d *DropDown) TypedKey(e *fyne.KeyEvent) {
	if e.Name == fyne.KeyDown {
		d.open()
		return
	}
	d.Pressable.TypedKey(e)
}

func (d *DropDown) open() {
	focus(fyne.CurrentApp().Driver().CanvasForObject(d), d) // Tab continues from here after the menu closes
	if d.popup != nil {
		d.popup.ShowBelow(d)
		return
	}

	Menu{Options: d.options, Selected: []int{d.selected}, OnPicked: func(index int) {
		if index == d.selected {
			return
		}
		d.SetSelected(index)
		if d.OnSelected != nil {
			d.OnSelected(index)
		}
	}}.ShowBelow(d)
}

// Space to the left and right of the text in the field, at 100 % scale.
const (
	textLeft  = 14
	textRight = 44
)

// NaturalWidth returns the width at which the label and the selected option each fit on one line.
func (d *DropDown) NaturalWidth() float32 {
	return max(d.label.NaturalWidth(), widget.StyleBody.Measure(d.Text()).Width+theme.Scaled(textLeft+textRight)) + 2
}

func (d *DropDown) labelHeight(width float32) float32 {
	if d.Label() == "" {
		return 0
	}
	return d.label.HeightFor(width) + theme.Scaled(4)
}

// HeightFor implements widget.HeightForWidthProvider. A field with a label is as high as a text field, and one without
// is as high as a button.
func (d *DropDown) HeightFor(width float32) float32 {
	height := float32(theme.FieldHeight)
	if d.Label() == "" {
		height = theme.MinTouchTarget
	}
	value := widget.NewText(d.Text(), widget.StyleBody).HeightFor(width - theme.Scaled(textLeft+textRight))
	return d.labelHeight(width) + max(theme.ScaledControl(height), value+theme.Scaled(12))
}

// CreateRenderer implements fyne.Widget.
func (d *DropDown) CreateRenderer() fyne.WidgetRenderer {
	box := render.NewRect()
	arrow := render.NewIconRaster()
	value := widget.NewText("", widget.StyleBody)

	layout := func(size fyne.Size) {
		top := d.labelHeight(size.Width)
		side := theme.Scaled(theme.IconSize)
		width := size.Width - theme.Scaled(textLeft+textRight)
		height := size.Height - top
		textHeight := value.HeightFor(width)
		render.Place(d.label, 0, 0, size.Width, max(top-theme.Scaled(4), 0))
		render.Place(box, 0, top, size.Width, height)
		render.Place(value, theme.Scaled(textLeft), top+(height-textHeight)/2, width, textHeight)
		render.Place(arrow, size.Width-side-theme.Scaled(12), top+(height-side)/2, side, side)
	}

	refresh := func() {
		style := widget.StyleBody
		if d.selected < 0 || !d.Enabled() {
			style.Color = theme.SecondaryTextColor
		}

		value.SetStyle(style)
		value.SetText(d.Text())
		arrow.Set(icons.ChevronDown, theme.SecondaryTextColor)
		stroke, radius := theme.FieldOutline()
		render.StyleRect(box, theme.CardBackground, theme.BorderColor, stroke, radius)

		if d.HasFocus {
			render.StyleRect(box, theme.CardBackground, theme.AccentColor, 2*stroke, radius)
		}
	}

	minSize := func() fyne.Size {
		width := min(d.NaturalWidth(), widget.MinWrapWidth)
		return fyne.NewSize(width, d.HeightFor(max(width, d.Size().Width)))
	}

	return render.NewRenderer(d, layout, minSize, refresh, d.label, box, value, arrow.Raster)
}
