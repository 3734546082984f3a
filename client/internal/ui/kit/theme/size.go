package theme

import (
	"cmp"

	"fyne.io/fyne/v2"
	fynetheme "fyne.io/fyne/v2/theme"
)

// Font sizes in canvas units at 100 % scale and touch density. No text is smaller than Small.
const (
	Title               = fynetheme.SizeNameHeadingText    // 26: screen title
	HeadingTextSize     = fynetheme.SizeNameSubHeadingText // 22: section heading, dialog question
	CardTitleTextSize   = fyne.ThemeSizeName("lead")       // 19: card title, button of height 64 or more
	BodyTextSize        = fynetheme.SizeNameText           // 17: body text, labels, buttons
	SecondaryTextSize   = fyne.ThemeSizeName("subText")    // 15: secondary text
	SmallTextSize       = fynetheme.SizeNameCaptionText    // 14: label under an icon
	LargeNumberTextSize = fyne.ThemeSizeName("figure")     // 44: number read from a distance
	controlSizeName     = fyne.ThemeSizeName("control")
	scaleSizeName       = fyne.ThemeSizeName("scale")
)

// Lengths in canvas units at 100 % scale. Pass them through Scaled before use.
const (
	MinTouchTarget    = 48 // see ControlSize
	FieldHeight       = 56 // height of a text field
	CornerRadius      = 12 // corners of cards and buttons
	SmallCornerRadius = 8  // corners of small elements inside them
	Gap               = 12 // space between related elements
	IconSize          = 24
)

var scaledSizes = map[fyne.ThemeSizeName]float32{
	Title:                                  26,
	HeadingTextSize:                        22,
	CardTitleTextSize:                      19,
	BodyTextSize:                           17,
	SecondaryTextSize:                      15,
	SmallTextSize:                          14,
	LargeNumberTextSize:                    44,
	controlSizeName:                        MinTouchTarget,
	fynetheme.SizeNameInlineIcon:           24,
	fynetheme.SizeNameInnerPadding:         14,
	fynetheme.SizeNamePadding:              6,
	fynetheme.SizeNameLineSpacing:          5,
	fynetheme.SizeNameScrollBar:            16,
	fynetheme.SizeNameScrollBarSmall:       6,
	fynetheme.SizeNameWindowButtonHeight:   MinTouchTarget,
	fynetheme.SizeNameWindowTitleBarHeight: MinTouchTarget,
}

// Mouse density shrinks lengths as much as the body text, from 17 to 14. Controls shrink more, and small text less.
const mouseFactor = 14.0 / 17

var mouseSizes = map[fyne.ThemeSizeName]float32{
	Title: 22, HeadingTextSize: 18, CardTitleTextSize: 16, BodyTextSize: 14, SecondaryTextSize: 13, SmallTextSize: 12,
	controlSizeName: 32, fynetheme.SizeNameInnerPadding: 8, fynetheme.SizeNameInputBorder: 1, fynetheme.SizeNameInputRadius: 6,
}

var fixedSizes = map[fyne.ThemeSizeName]float32{
	fynetheme.SizeNameSeparatorThickness: 1,
	fynetheme.SizeNameInputBorder:        2,
	fynetheme.SizeNameInputRadius:        10,
	fynetheme.SizeNameSelectionRadius:    6,
	fynetheme.SizeNameScrollBarRadius:    4,
}

// Size returns the font size or length that the current theme defines for name. The result is already multiplied by the
// theme's scale.
func Size(name fyne.ThemeSizeName) float32 {
	return fynetheme.Size(name)
}

// Scale returns the current theme's scale: 1 to 2 at touch density, and 14/17 of that at mouse density. It
// returns 1 if the theme is not from this package.
func Scale() float32 {
	if s := fynetheme.Size(scaleSizeName); s > 0 {
		return s
	}
	return 1
}

// Scaled converts a length at 100 % scale to the current scale.
func Scaled(v float32) float32 { return v * Scale() }

// ControlSize returns the scaled minimum side of anything pressable: at 100 %, 48 for touch and 32 for a mouse.
func ControlSize() float32 { return cmp.Or(Size(controlSizeName), MinTouchTarget) }

// ScaledControl is like Scaled for the height of a control, which depends more on the density than other lengths do.
func ScaledControl(v float32) float32 { return v * ControlSize() / MinTouchTarget }

// FieldOutline returns the stroke width and the unscaled corner radius of a control that looks like a text field.
func FieldOutline() (stroke, radius float32) {
	if HasMouseDensity() {
		return 1, SmallCornerRadius
	}
	return 1.5, 10
}

// HasMouseDensity reports whether the theme has the smaller controls and text for a mouse.
func HasMouseDensity() bool { return ControlSize() < Scaled(MinTouchTarget)-0.5 }
