package widget

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/taps"
	"phonghop/client/internal/ui/kit/theme"
)

// ButtonKind is the emphasis of a button. A screen has at most one Filled button.
type ButtonKind int

// Button kinds.
const (
	ButtonTinted      ButtonKind = iota // a secondary action
	ButtonFilled                        // the next step
	ButtonPlain                         // only the label, for a minor action
	ButtonDestructive                   // tinted red
)

// Button heights at 100 % scale: normal for rows and bars, large for the primary action, extra large for the chair's
// controls.
const (
	ButtonHeightNormal     = 48
	ButtonHeightLarge      = 64
	ButtonHeightExtraLarge = 72
)

const buttonRadius = 10

// DoubleTapGuardDelay is the dead time of a guarded button: how long it ignores presses once a new label has been drawn.
const DoubleTapGuardDelay = time.Second

// Button is a button with a label and an optional leading icon. Long labels wrap.
type Button struct {
	Pressable
	// OnTapped is called on a press, unless the button is disabled or its double-tap protection is active.
	OnTapped func()

	label             string
	icon              icons.Name
	kind              ButtonKind
	height            float32
	hasDoubleTapGuard bool
	// changedAt is when the label was first drawn or, until then, when it was set.
	changedAt     time.Time
	awaitsDrawing bool
	labelText     *Text
}

// NewButton creates a button that is theme.ControlSize high.
func NewButton(label string, kind ButtonKind, onTapped func()) *Button {
	b := &Button{label: label, kind: kind, height: ButtonHeightNormal, OnTapped: onTapped}
	b.OnPress = b.tapped
	b.ExtendBaseWidget(b)
	return b
}

// WithIcon adds a leading icon and returns the button.
func (b *Button) WithIcon(name icons.Name) *Button {
	b.icon = name
	b.Refresh()
	return b
}

// WithHeight sets the height to ButtonHeightNormal, ButtonHeightLarge or ButtonHeightExtraLarge and returns the
// button.
func (b *Button) WithHeight(height float32) *Button {
	b.height = height
	b.Refresh()
	return b
}

// WithDoubleTapGuard is for a button whose action changes it, possibly only when the server answers. The button ignores the
// second half of every double tap, and presses made within DoubleTapGuardDelay of a change of its label.
func (b *Button) WithDoubleTapGuard() *Button {
	b.hasDoubleTapGuard = true
	return b
}

// Repeating is for a stepper or page turn whose action rebuilds it. The new button takes the next tap at once.
func (b *Button) Repeating() *Button {
	b.repeats = true
	return b
}

// TapMeaning implements taps.Meaningful.
func (b *Button) TapMeaning() any { return [2]string{b.label, string(b.icon)} }

// Drawn implements taps.DrawObserver.
func (b *Button) Drawn(at time.Time) {
	if b.awaitsDrawing {
		b.changedAt = at
		b.awaitsDrawing = false
	}
}

// SetLabel changes the label. If the button has double-tap protection, it then ignores presses briefly.
func (b *Button) SetLabel(label string) {
	if b.label == label {
		return
	}
	b.label = label
	b.changedAt = time.Now()
	b.awaitsDrawing = true
	b.Refresh()
}

// SetIcon changes the icon; an empty name removes it.
func (b *Button) SetIcon(name icons.Name) {
	if b.icon != name {
		b.icon = name
		b.Refresh()
	}
}

// Kind returns the button's emphasis.
func (b *Button) Kind() ButtonKind { return b.kind }

// SetKind changes the button's emphasis.
func (b *Button) SetKind(kind ButtonKind) {
	if b.kind != kind {
		b.kind = kind
		b.Refresh()
	}
}

// Label returns the button's label.
func (b *Button) Label() string { return b.label }

// Icon returns the leading icon, if any.
func (b *Button) Icon() icons.Name { return b.icon }

func (b *Button) tapped() {
	isTooEarly := taps.IsSecond() || taps.Made().Sub(b.changedAt) < DoubleTapGuardDelay
	if b.hasDoubleTapGuard && isTooEarly {
		return
	}
	render.CallIfSet(b.OnTapped)
}

func (b *Button) style() Style {
	s := Style{Bold: b.kind != ButtonPlain, Align: fyne.TextAlignCenter}
	if b.height >= ButtonHeightLarge {
		s.Size = theme.CardTitleTextSize
	}
	_, _, ink := b.colors()
	return s.Colored(ink)
}

// colors returns the background, border and text colours.
func (b *Button) colors() (fill, border, foreground fyne.ThemeColorName) {
	fill = theme.AccentBackground
	foreground = theme.AccentColor
	switch {
	case b.disabled:
		return theme.DisabledBackground, "", theme.SecondaryTextColor
	case b.kind == ButtonFilled:
		return theme.AccentColor, "", theme.TextOnAccent
	case b.kind == ButtonPlain && b.hovered:
		return fill, "", foreground
	case b.kind == ButtonPlain:
		return "", "", foreground
	case b.kind == ButtonDestructive:
		fill = theme.NegativeBackground
		foreground = theme.NegativeColor
	}

	if b.hovered || theme.HighContrast() {
		border = foreground
	}

	return fill, border, foreground
}

func (b *Button) padding() float32 { return theme.Scaled(20) }

// iconWidthForButtonWidth returns the icon's width for a button width, or 0 if the icon would force words to break.
func (b *Button) iconWidthForButtonWidth(width float32) float32 {
	if icon := b.iconWidth(); b.label == "" || width >= b.NaturalWidth() || width-icon-2*b.padding() >= MinTextWidth {
		return icon
	}
	return 0
}

// paddingForButtonWidth returns the horizontal padding for a button width. Padding shrinks before a word is broken.
func (b *Button) paddingForButtonWidth(width float32) float32 {
	available := width - b.iconWidthForButtonWidth(width) - NewText(b.label, b.style()).longestWordWidth() - 1
	return max(min(b.padding(), available/2), theme.Scaled(6))
}

func (b *Button) iconWidth() float32 {
	if b.icon == "" {
		return 0
	}
	if b.label == "" {
		return theme.Scaled(theme.IconSize)
	}
	return theme.Scaled(theme.IconSize + 12)
}

// NaturalWidth returns the width at which the label fits on one line.
func (b *Button) NaturalWidth() float32 {
	w := b.iconWidth() + 2*b.padding()
	if b.label != "" {
		style := b.style()
		style.Bold = true // so that a change of kind moves nothing
		w += NewText(b.label, style).NaturalWidth() + 1
	}
	return max(w, theme.ControlSize())
}

// HeightFor implements Wrapping.
func (b *Button) HeightFor(width float32) float32 {
	text := NewText(b.label, b.style()).HeightFor(width - b.iconWidthForButtonWidth(width) - 2*b.paddingForButtonWidth(width))
	return max(theme.ScaledControl(b.height), text+theme.ScaledControl(16))
}

// CreateRenderer implements fyne.Widget.
func (b *Button) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	ring := render.NewRect()
	icon := render.NewIconRaster()
	b.labelText = NewText(b.label, b.style())

	layout := func(size fyne.Size) {
		render.Fill(background, size)
		PlaceFocusRing(ring, size)
		iconWidth := b.iconWidthForButtonWidth(size.Width)
		icon.Hidden = iconWidth == 0
		available := max(size.Width-iconWidth-2*b.paddingForButtonWidth(size.Width), 1)
		w := min(b.labelText.NaturalWidth()+1, available)
		h := b.labelText.HeightFor(w)

		x := (size.Width - w - iconWidth) / 2
		if b.label == "" {
			x = (size.Width - iconWidth) / 2
		}

		side := theme.Scaled(theme.IconSize)
		render.Place(icon, x, (size.Height-side)/2, side, side)
		render.Place(b.labelText, x+iconWidth, (size.Height-h)/2, w, h)
	}

	refresh := func() {
		fill, border, ink := b.colors()
		render.StyleRect(background, fill, border, 1.5, buttonRadius)
		b.PaintFocusRing(ring, buttonRadius+3)
		icon.Set(b.icon, ink)
		icon.Hidden = b.iconWidthForButtonWidth(b.Size().Width) == 0
		b.labelText.SetStyle(b.style())
		b.labelText.SetText(b.label)
	}

	minSize := func() fyne.Size {
		w := min(b.NaturalWidth(), MinWrapWidth)
		if at := b.Size().Width; at > 0 {
			return fyne.NewSize(w, b.HeightFor(at))
		}
		return fyne.NewSize(w, b.HeightFor(w))
	}

	return render.NewRenderer(b, layout, minSize, refresh, ring, background, icon.Raster, b.labelText)
}
