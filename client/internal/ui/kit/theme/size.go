package theme

import (
	"fyne.io/fyne/v2"
	fynetheme "fyne.io/fyne/v2/theme"
)

// Font sizes in canvas units at 100 % scale. No text is smaller than Small.
const (
	Title               = fynetheme.SizeNameHeadingText    // 28: screen title
	HeadingTextSize     = fynetheme.SizeNameSubHeadingText // 22: section heading, dialog question
	CardTitleTextSize   = fyne.ThemeSizeName("lead")       // 19: card title, button of height 64 or more
	BodyTextSize        = fynetheme.SizeNameText           // 17: body text, labels, buttons
	SecondaryTextSize   = fyne.ThemeSizeName("subText")    // 16: secondary text
	SmallTextSize       = fynetheme.SizeNameCaptionText    // 14: label under an icon
	LargeNumberTextSize = fyne.ThemeSizeName("figure")     // 44: number read from a distance
	scaleSizeName       = fyne.ThemeSizeName("scale")
)

// Lengths in canvas units at 100 % scale. Pass them through Scaled before use.
const (
	MinTouchTarget    = 48 // minimum side of anything pressable
	FieldHeight       = 56 // height of a text field
	CornerRadius      = 12 // corners of cards and buttons
	SmallCornerRadius = 8  // corners of small elements inside them
	Gap               = 12 // space between related elements
	IconSize          = 24
)

var scaledSizes = map[fyne.ThemeSizeName]float32{
	Title: 28, HeadingTextSize: 22, CardTitleTextSize: 19, BodyTextSize: 17, SecondaryTextSize: 16, SmallTextSize: 14, LargeNumberTextSize: 44,
	fynetheme.SizeNameInlineIcon:           24,
	fynetheme.SizeNameInnerPadding:         14,
	fynetheme.SizeNamePadding:              6,
	fynetheme.SizeNameLineSpacing:          5,
	fynetheme.SizeNameScrollBar:            16,
	fynetheme.SizeNameScrollBarSmall:       6,
	fynetheme.SizeNameWindowButtonHeight:   MinTouchTarget,
	fynetheme.SizeNameWindowTitleBarHeight: MinTouchTarget,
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

// Scale returns the current theme's scale, normally 1 to 2. It returns 1 if the theme is not from this package.
func Scale() float32 {
	if s := fynetheme.Size(scaleSizeName); s > 0 {
		return s
	}
	return 1
}

// Scaled converts a length at 100 % scale to the current scale.
func Scaled(v float32) float32 { return v * Scale() }
