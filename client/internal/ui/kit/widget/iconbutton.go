package widget

import (
	"cmp"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// IconButton is a toolbar button with an icon and a label: 64 x 64 with the label below, or 48 high with the label
// beside. A selected button (an active tool, an open panel) has a tinted background.
type IconButton struct {
	Pressable
	// OnTapped is called on a press.
	OnTapped func()

	icon            icons.Name
	label, name     string // name is the label before it was removed
	labelBesideIcon bool
	selected        bool
	isInline        bool
	chip            *Chip // drawn in place of the icon and label; may be nil
}

// NewIconButton creates a button with the label below the icon. Without a label it is a 48 x 48 square.
func NewIconButton(icon icons.Name, label string, onTapped func()) *IconButton {
	b := &IconButton{icon: icon, label: label, OnTapped: onTapped}
	b.OnPress = func() {
		if b.OnTapped != nil {
			b.OnTapped()
		}
	}
	b.ExtendBaseWidget(b)
	return b
}

// Repeating is like Button.Repeating.
func (b *IconButton) Repeating() *IconButton {
	b.repeats = true
	return b
}

// TapMeaning implements taps.Meaningful.
func (b *IconButton) TapMeaning() any {
	type meaning struct {
		icon     icons.Name
		name     string
		selected bool
	}
	return meaning{icon: b.icon, name: b.Name(), selected: b.selected}
}

// WithLabelBeside puts the label beside the icon and returns the button.
func (b *IconButton) WithLabelBeside() *IconButton {
	b.labelBesideIcon = true
	b.Refresh()
	return b
}

// AsChip makes the button look like a chip with its current icon and label, and returns it. Call it before the button
// is shown. The touch target keeps its height.
func (b *IconButton) AsChip(kind ChipKind) *IconButton {
	b.chip = NewChip(b.label, kind).WithIcon(b.icon)
	return b
}

// AsInlineChip is like AsChip, for a line of text: with a mouse, the button is only as high as the chip.
func (b *IconButton) AsInlineChip(kind ChipKind) *IconButton {
	b.isInline = true
	return b.AsChip(kind)
}

// WithoutLabel removes the label to save space and returns the button.
func (b *IconButton) WithoutLabel() *IconButton {
	b.name = b.Name()
	b.Set(b.icon, "")
	return b
}

// IconOnly returns a copy of the button without its label.
func (b *IconButton) IconOnly() *IconButton {
	c := NewIconButton(b.icon, "", b.OnTapped)
	c.selected = b.selected
	c.disabled = b.disabled
	c.name = b.Name()
	return c
}

// SetSelected sets whether the button is selected.
func (b *IconButton) SetSelected(selected bool) {
	if b.selected != selected {
		b.selected = selected
		b.Refresh()
	}
}

// Selected reports whether the button is selected.
func (b *IconButton) Selected() bool { return b.selected }

// Set changes the icon and label.
func (b *IconButton) Set(icon icons.Name, label string) {
	if b.icon != icon || b.label != label {
		b.icon = icon
		b.label = label
		b.Refresh()
	}
}

// LabelText returns the button's label.
func (b *IconButton) LabelText() string { return b.label }

// Name returns the label, even if it was removed to save space.
func (b *IconButton) Name() string { return cmp.Or(b.label, b.name) }

// MouseIn implements desktop.Hoverable. A button without a label shows its name as a tooltip.
func (b *IconButton) MouseIn(e *desktop.MouseEvent) {
	b.Pressable.MouseIn(e)
	if b.label == "" && e != nil {
		ShowTooltip(b.name, e.AbsolutePosition)
	}
}

// Icon returns the button's icon.
func (b *IconButton) Icon() icons.Name { return b.icon }

func (b *IconButton) style() Style {
	s := Style{Size: theme.SmallTextSize, Bold: b.selected, Align: fyne.TextAlignCenter}
	if b.labelBesideIcon {
		s = StyleBody
	}
	return s.Colored(b.foreground())
}

func (b *IconButton) foreground() fyne.ThemeColorName {
	switch {
	case b.disabled:
		return theme.SecondaryTextColor
	case b.selected:
		return theme.AccentColor
	default:
		return theme.Foreground
	}
}

func (b *IconButton) background() fyne.ThemeColorName {
	switch {
	case b.selected:
		return theme.AccentBackground
	case b.hovered && b.canBePressed():
		return theme.DisabledBackground
	default:
		return ""
	}
}

func (b *IconButton) size() fyne.Size {
	side := theme.ControlSize()
	icon := theme.Scaled(theme.IconSize)
	if b.label == "" {
		return fyne.NewSize(side, side)
	}
	if b.isInline && theme.HasMouseDensity() {
		width := b.chip.NaturalWidth()
		return fyne.NewSize(width, max(b.chip.HeightFor(width), theme.Scaled(textButtonMinHeight)))
	}
	if b.chip != nil {
		return fyne.NewSize(max(side, b.chip.NaturalWidth()), side)
	}

	word := b.style().Measure(b.label)
	if b.labelBesideIcon {
		return fyne.NewSize(icon+word.Width+theme.Scaled(8+24), max(side, word.Height+theme.Scaled(12)))
	}

	return fyne.NewSize(max(theme.Scaled(64), word.Width+theme.Scaled(16)), max(theme.Scaled(64), icon+word.Height+theme.Scaled(16)))
}

// NaturalWidth returns the width at which the label fits on one line.
func (b *IconButton) NaturalWidth() float32 { return b.size().Width }

// labelWidth returns the width of a label beside the icon for a button width.
func (b *IconButton) labelWidth(width float32) float32 {
	return min(b.style().Measure(b.label).Width+1, max(width-theme.Scaled(theme.IconSize+12+8+4), 1))
}

// HeightFor implements Wrapping. The label wraps if it does not fit.
func (b *IconButton) HeightFor(width float32) float32 {
	m := b.size()
	if b.label == "" || width >= m.Width-0.5 {
		return m.Height
	}
	if !b.labelBesideIcon {
		return max(m.Height, NewText(b.label, b.style()).HeightFor(width)+theme.Scaled(theme.IconSize+10))
	}
	return max(m.Height, NewText(b.label, b.style()).HeightFor(b.labelWidth(width))+theme.Scaled(12))
}

func (b *IconButton) newChipRenderer() fyne.WidgetRenderer {
	ring := render.NewRect()
	layout := func(size fyne.Size) {
		PlaceFocusRing(ring, size)
		w := min(b.chip.NaturalWidth(), size.Width)
		h := b.chip.HeightFor(w)
		render.Place(b.chip, (size.Width-w)/2, (size.Height-h)/2, w, h)
	}

	refresh := func() {
		b.PaintFocusRing(ring, theme.SmallCornerRadius+3)
		b.chip.Refresh()
	}

	return render.NewRenderer(b, layout, b.size, refresh, ring, b.chip)
}

// CreateRenderer implements fyne.Widget.
func (b *IconButton) CreateRenderer() fyne.WidgetRenderer {
	if b.chip != nil {
		return b.newChipRenderer()
	}

	background := render.NewRect()
	ring := render.NewRect()
	icon := render.NewIconRaster()
	word := NewText(b.label, b.style())

	layout := func(size fyne.Size) {
		render.Fill(background, size)
		PlaceFocusRing(ring, size)

		side := theme.Scaled(theme.IconSize)
		w := b.style().Measure(b.label)
		switch {
		case b.label == "":
			render.PlaceCentered(icon, size, side)
		case b.labelBesideIcon:
			render.Place(icon, theme.Scaled(12), (size.Height-side)/2, side, side)
			wide := b.labelWidth(size.Width)
			h := w.Height
			if wide < w.Width {
				h = word.HeightFor(wide)
			}
			render.Place(word, theme.Scaled(12+8)+side, (size.Height-h)/2, wide, h)
		default:
			w.Height = word.HeightFor(size.Width)
			top := (size.Height - side - w.Height - theme.Scaled(2)) / 2
			render.Place(icon, (size.Width-side)/2, top, side, side)
			render.Place(word, 0, top+side+theme.Scaled(2), size.Width, w.Height)
		}
	}

	refresh := func() {
		render.StyleRect(background, b.background(), "", 0, theme.SmallCornerRadius)
		b.PaintFocusRing(ring, theme.SmallCornerRadius+3)
		icon.Set(b.icon, b.foreground())
		word.SetStyle(b.style())
		word.SetText(b.label)
	}

	return render.NewRenderer(b, layout, b.size, refresh, ring, background, icon.Raster, word)
}
