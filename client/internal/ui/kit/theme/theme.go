// Package theme defines the look of all screens: high-contrast light and dark palettes, fonts large enough for older
// readers, touch-sized targets, and one scale factor for all of them.
package theme

import (
	"image/color"

	"fyne.io/fyne/v2"
	fynetheme "fyne.io/fyne/v2/theme"

	"phonghop/assets/fonts"
)

// Mode selects the light or dark palette.
type Mode int

// Theme modes.
const (
	System Mode = iota // follow the device setting
	Light
	Dark
)

// Limits of the scale setting; 1 is 100 %.
const (
	MinScale = 1.0
	MaxScale = 2.0
)

// maxProjectorScale limits the scale of the projector view. An 8K screen needs twice the scale of a 4K one.
const maxProjectorScale = 8

// projectorSecondaryTextSize is the smallest text that can be read from the back of a room.
const projectorSecondaryTextSize = 16

// Options holds the user's appearance settings.
type Options struct {
	Mode Mode
	// Scale enlarges text, touch targets and spacing together. It is clamped to MinScale..MaxScale, so zero means
	// MinScale.
	Scale float32
	// Mouse selects the density for a mouse instead of that for a finger or pen.
	Mouse bool
	// LeftHanded mirrors palettes, sidebars and page buttons. ReduceMotion disables animations.
	LeftHanded, ReduceMotion bool
	// HighContrast makes text black or white, and lines as strong as text.
	HighContrast bool
	// ForProjector selects the theme for a large screen that is read from a distance. The scale then depends on the
	// screen's height and may exceed MaxScale.
	ForProjector bool
}

// Theme is an immutable fyne.Theme.
type Theme struct {
	options Options
}

var _ fyne.Theme = (*Theme)(nil)

// New returns the theme for the given options.
func New(o Options) *Theme {
	most := float32(MaxScale)
	if o.ForProjector {
		most = maxProjectorScale
	}
	o.Scale = min(max(o.Scale, MinScale), most)
	return &Theme{options: o}
}

// Apply sets the application's theme, which redraws every widget. Call it on the main goroutine.
func Apply(app fyne.App, o Options) {
	app.Settings().SetTheme(New(o))
}

// Options returns the theme's options, with the scale clamped.
func (t *Theme) Options() Options { return t.options }

// Color implements fyne.Theme. Unknown names get Fyne's default colour.
func (t *Theme) Color(name fyne.ThemeColorName, variant fyne.ThemeVariant) color.Color {
	p := lightPalette
	if t.options.Mode == Dark || (t.options.Mode == System && variant == fynetheme.VariantDark) {
		p = darkPalette
		if t.options.HighContrast {
			p = darkHighContrast
		}
	} else if t.options.HighContrast {
		p = lightHighContrast
	}

	if c, ok := p[name]; ok {
		return c
	}

	if ours, ok := paletteNameByFyneColorName[name]; ok {
		c := p[ours]
		if a, ok := alphaByColorName[name]; ok {
			c.A = a
		}
		return c
	}

	return fynetheme.DefaultTheme().Color(name, variant)
}

// Each font has only one resource value. Fyne caches parsed fonts by resource, so a second resource would make Fyne
// parse the font again.
var (
	regularFont = fyne.NewStaticResource("NotoSans-Regular.ttf", fonts.NotoSansRegular)
	boldFont    = fyne.NewStaticResource("NotoSans-Bold.ttf", fonts.NotoSansBold)
)

// Font implements fyne.Theme. Text uses Noto Sans, without italics (no screen uses them); symbols use Fyne's font. The
// browser build omits Fyne's other fonts.
func (t *Theme) Font(style fyne.TextStyle) fyne.Resource {
	switch {
	case style.Symbol:
		return fynetheme.DefaultTheme().Font(style)
	case style.Bold:
		return boldFont
	default:
		return regularFont
	}
}

// Size implements fyne.Theme. Lengths grow with the scale; lines and borders do not.
func (t *Theme) Size(name fyne.ThemeSizeName) float32 {
	scale := t.options.Scale
	if t.options.Mouse {
		if v, ok := mouseSizes[name]; ok {
			return v * scale
		}
		scale *= mouseFactor
	}

	if name == scaleSizeName {
		return scale
	}
	if v, ok := t.accessibilityFlag(name); ok {
		return v
	}
	if v, ok := fixedSizes[name]; ok {
		return v
	}
	if name == SecondaryTextSize && t.options.ForProjector {
		return projectorSecondaryTextSize * scale
	}
	if v, ok := scaledSizes[name]; ok {
		return v * scale
	}

	return fynetheme.DefaultTheme().Size(name) * scale
}

// Color returns the colour that the current theme defines for name, in the current light or dark variant.
func Color(name fyne.ThemeColorName) color.Color {
	return fynetheme.Color(name)
}
