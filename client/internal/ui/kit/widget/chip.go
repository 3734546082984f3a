package widget

import (
	"cmp"

	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// ChipKind is the state that a chip indicates.
type ChipKind int

// Chip kinds. Each colour has one meaning.
const (
	ChipNeutral          ChipKind = iota // grey: any other fact, such as "restricted"
	ChipPositive                         // green: in session, done or good
	ChipAccent                           // blue: current or new
	ChipWaiting                          // amber: waits for the user
	ChipNegative                         // red: late, against or failed
	ChipOffline                          // no connection: grey, with a cloud icon
	ChipSharedAnnotation                 // visible to everyone
)

// Sizes of a chip at 100 % scale.
const chipHeight, chipPadding, chipIconSize = 28, 11, 17

// Chip is a small rounded status label. It cannot be pressed.
type Chip struct {
	fynewidget.BaseWidget
	text, name string // name is the text that IconOnly removed
	kind       ChipKind
	icon       icons.Name
}

// NewChip creates a chip. ChipOffline adds a cloud icon.
func NewChip(text string, kind ChipKind) *Chip {
	c := &Chip{text: text, kind: kind}
	c.ExtendBaseWidget(c)
	return c
}

// WithIcon adds a leading icon and returns the chip.
func (c *Chip) WithIcon(name icons.Name) *Chip {
	c.icon = name
	c.Refresh()
	return c
}

// IconOnly returns a copy of the chip without its text, or nil if the chip has no icon.
func (c *Chip) IconOnly() *Chip {
	if c.iconName() == "" {
		return nil
	}
	short := NewChip("", c.kind).WithIcon(c.icon)
	short.name = c.Name()
	return short
}

// Name returns the text, even if it was removed to save space.
func (c *Chip) Name() string { return cmp.Or(c.text, c.name) }

// Kind returns the kind, which selects the colours.
func (c *Chip) Kind() ChipKind { return c.kind }

// Set changes the text and kind.
func (c *Chip) Set(text string, kind ChipKind) {
	if c.text != text || c.kind != kind {
		c.text = text
		c.kind = kind
		c.Refresh()
	}
}

// HasSameAppearance reports whether both chips look the same.
func (c *Chip) HasSameAppearance(o *Chip) bool {
	return c.text == o.text && c.kind == o.kind && c.icon == o.icon
}

// Colors returns the colours of a chip of this kind.
func (k ChipKind) Colors() (fill, foreground fyne.ThemeColorName) {
	switch k {
	case ChipPositive:
		return theme.PositiveBackground, theme.PositiveColor
	case ChipAccent:
		return theme.AccentBackground, theme.AccentColor
	case ChipWaiting:
		return theme.NoticeBackground, theme.NoticeColor
	case ChipNegative:
		return theme.NegativeBackground, theme.NegativeColor
	case ChipSharedAnnotation:
		return theme.SharedAnnotationBackground, theme.SharedAnnotationColor
	default:
		return theme.GreyBackground, theme.SecondaryTextColor
	}
}

func (c *Chip) style() Style {
	_, ink := c.kind.Colors()
	return Style{Size: theme.SecondaryTextSize, Color: ink}
}

func (c *Chip) iconName() icons.Name {
	if c.icon == "" && c.kind == ChipOffline {
		return icons.CloudOff
	}
	return c.icon
}

// leadingIconWidth returns the width of the icon before the text.
func (c *Chip) leadingIconWidth() float32 {
	switch {
	case c.text == "":
		return theme.Scaled(chipIconSize)
	case c.iconName() != "":
		return theme.Scaled(chipIconSize + 6)
	default:
		return 0
	}
}

// NaturalWidth returns the width at which the text fits on one line.
func (c *Chip) NaturalWidth() float32 {
	return c.style().Measure(c.text).Width + 1 + c.leadingIconWidth() + theme.Scaled(2*chipPadding)
}

// HeightFor implements Wrapping.
func (c *Chip) HeightFor(width float32) float32 {
	words := NewText(c.text, c.style()).HeightFor(width - c.leadingIconWidth() - theme.Scaled(2*chipPadding))
	return max(theme.Scaled(chipHeight), words+theme.Scaled(6))
}

// CreateRenderer implements fyne.Widget.
func (c *Chip) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	icon := render.NewIconRaster()
	words := NewText(c.text, c.style())

	layout := func(size fyne.Size) {
		render.Fill(background, size)
		pad := theme.Scaled(chipPadding)
		side := theme.Scaled(chipIconSize)
		render.Place(icon, pad, (size.Height-side)/2, side, side)
		w := size.Width - 2*pad - c.leadingIconWidth()
		h := words.HeightFor(w)
		render.Place(words, pad+c.leadingIconWidth(), (size.Height-h)/2, w, h)
	}

	refresh := func() {
		fill, ink := c.kind.Colors()
		render.StyleRect(background, fill, "", 0, chipHeight/2)
		icon.Set(c.iconName(), ink)
		words.SetStyle(c.style())
		words.SetText(c.text)
	}

	minSize := func() fyne.Size {
		w := c.NaturalWidth()
		return fyne.NewSize(min(w, MinWrapWidth), c.HeightFor(max(c.Size().Width, min(w, MinWrapWidth))))
	}

	return render.NewRenderer(c, layout, minSize, refresh, background, icon.Raster, words)
}
