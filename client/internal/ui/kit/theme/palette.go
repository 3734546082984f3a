package theme

import (
	"image/color"
	"maps"

	"fyne.io/fyne/v2"
	fynetheme "fyne.io/fyne/v2/theme"
)

// These are the semantic colours. A test checks that each text colour has a contrast of at least 7:1 on its
// backgrounds, in light and dark mode. Lines that carry information have at least 3:1.
const (
	Background                 = fynetheme.ColorNameBackground   // background of every screen
	Foreground                 = fynetheme.ColorNameForeground   // normal text
	CardBackground             = fyne.ThemeColorName("card")     // background of cards, fields and dialogs
	SecondaryTextColor         = fyne.ThemeColorName("second")   // secondary text
	SeparatorColor             = fynetheme.ColorNameSeparator    // thin dividing line
	BorderColor                = fynetheme.ColorNameInputBorder  // border of fields, 3:1
	AccentColor                = fynetheme.ColorNamePrimary      // primary button, selection, links
	TextOnAccent               = fyne.ThemeColorName("onAccent") // text on a filled background, such as Accent, Positive or Negative
	AccentBackground           = fyne.ThemeColorName("soft")     // tinted background for Accent
	DisabledBackground         = fyne.ThemeColorName("quiet")    // background of disabled controls
	PositiveColor              = fyne.ThemeColorName("yes")      // vote for (tán thành), live, done
	PositiveBackground         = fyne.ThemeColorName("yesSoft")
	NegativeColor              = fyne.ThemeColorName("no") // vote against (không tán thành), late, failed
	NegativeBackground         = fyne.ThemeColorName("noSoft")
	AbstainColor               = fyne.ThemeColorName("abstain") // abstention (không biểu quyết), offline
	GreyBackground             = fyne.ThemeColorName("greySoft")
	NoticeColor                = fyne.ThemeColorName("notice")  // waits for the user
	NoticeBackground           = fyne.ThemeColorName("amber")   // tinted background for NoticeColor
	SharedAnnotationColor      = fyne.ThemeColorName("shared")  // the shared annotation layer
	SharedAnnotationBackground = fyne.ThemeColorName("peach")   // tinted background for SharedAnnotationColor
	DialogBackdrop             = fyne.ThemeColorName("scrim")   // dims the screen behind a dialog
	TextOnPage                 = fyne.ThemeColorName("onSheet") // text on a blank document page, in both modes
	PageBackground             = fyne.ThemeColorName("sheet")   // a document page, white in dark mode too

	NavigationBackground = fyne.ThemeColorName("navigation") // the rail and the sidebar
	TextOnNavigation     = fyne.ThemeColorName("onNavigation")
	CountBackground      = fyne.ThemeColorName("count") // the number of things that wait; its text is NavigationBackground
)

type palette map[fyne.ThemeColorName]color.NRGBA

func opaqueColor(rgb uint32) color.NRGBA {
	return color.NRGBA{R: uint8(rgb >> 16), G: uint8(rgb >> 8), B: uint8(rgb), A: 255}
}

func translucentColor(rgb uint32, a uint8) color.NRGBA {
	c := opaqueColor(rgb)
	c.A = a
	return c
}

var lightPalette = palette{
	NavigationBackground:       opaqueColor(0x0B2F4C),
	TextOnNavigation:           opaqueColor(0xE3EEF5),
	CountBackground:            opaqueColor(0xF5B800),
	Background:                 opaqueColor(0xF6F5F1),
	Foreground:                 opaqueColor(0x1E2328),
	CardBackground:             opaqueColor(0xFFFFFF),
	SecondaryTextColor:         opaqueColor(0x474D56),
	SeparatorColor:             opaqueColor(0xDDDAD2),
	BorderColor:                opaqueColor(0x8A8577),
	DisabledBackground:         opaqueColor(0xEDEAE3),
	AccentColor:                opaqueColor(0x084C7A),
	TextOnAccent:               opaqueColor(0xFFFFFF),
	AccentBackground:           opaqueColor(0xE3EEF5),
	PositiveColor:              opaqueColor(0x17591C),
	PositiveBackground:         opaqueColor(0xE5F1E6),
	NegativeColor:              opaqueColor(0x8E1B14),
	NegativeBackground:         opaqueColor(0xF9E7E5),
	AbstainColor:               opaqueColor(0x454B56),
	GreyBackground:             opaqueColor(0xECEAE4),
	NoticeColor:                opaqueColor(0x6B4100),
	NoticeBackground:           opaqueColor(0xFBF1DF),
	SharedAnnotationColor:      opaqueColor(0x7F3500),
	SharedAnnotationBackground: opaqueColor(0xFCE8DA),
	DialogBackdrop:             translucentColor(0x1E2328, 0x80),
	PageBackground:             opaqueColor(0xFFFFFF),
	TextOnPage:                 opaqueColor(0x474D56),
}

var darkPalette = palette{
	NavigationBackground:       opaqueColor(0x0B2236),
	TextOnNavigation:           opaqueColor(0xE3EEF5),
	CountBackground:            opaqueColor(0xF5B800),
	Background:                 opaqueColor(0x16191D),
	Foreground:                 opaqueColor(0xECEAE4),
	CardBackground:             opaqueColor(0x1E2227),
	SecondaryTextColor:         opaqueColor(0xBFC4CB),
	SeparatorColor:             opaqueColor(0x3A4048),
	BorderColor:                opaqueColor(0x757D88),
	DisabledBackground:         opaqueColor(0x262B31),
	AccentColor:                opaqueColor(0x8CC8F0),
	TextOnAccent:               opaqueColor(0x10161C),
	AccentBackground:           opaqueColor(0x183345),
	PositiveColor:              opaqueColor(0x9BDBA0),
	PositiveBackground:         opaqueColor(0x1B3320),
	NegativeColor:              opaqueColor(0xFFB4AB),
	NegativeBackground:         opaqueColor(0x3F1D1B),
	AbstainColor:               opaqueColor(0xC2C7D0),
	GreyBackground:             opaqueColor(0x2A2E35),
	NoticeColor:                opaqueColor(0xF2C879),
	NoticeBackground:           opaqueColor(0x3A2C12),
	SharedAnnotationColor:      opaqueColor(0xFFB98A),
	SharedAnnotationBackground: opaqueColor(0x40260F),
	DialogBackdrop:             translucentColor(0x000000, 0xA0),
	PageBackground:             opaqueColor(0xFFFFFF),
	TextOnPage:                 opaqueColor(0x474D56),
}

// These are the high-contrast palettes. Text and control borders have a contrast ratio of at least 10:1 against the
// background. Other lines have at least 4.5:1.
var (
	lightHighContrast = lightPalette.withOverrides(palette{
		Background:                 opaqueColor(0xFFFFFF),
		Foreground:                 opaqueColor(0x000000),
		SecondaryTextColor:         opaqueColor(0x1E2328),
		SeparatorColor:             opaqueColor(0x5F5F5F),
		BorderColor:                opaqueColor(0x000000),
		DisabledBackground:         opaqueColor(0xF2F2F2),
		AccentColor:                opaqueColor(0x003660),
		AccentBackground:           opaqueColor(0xEAF3FA),
		PositiveColor:              opaqueColor(0x0B3F10),
		PositiveBackground:         opaqueColor(0xEDF7EE),
		NegativeColor:              opaqueColor(0x650A06),
		NegativeBackground:         opaqueColor(0xFCEFED),
		AbstainColor:               opaqueColor(0x2A2F38),
		GreyBackground:             opaqueColor(0xF2F2F4),
		NoticeColor:                opaqueColor(0x442900),
		NoticeBackground:           opaqueColor(0xFDF6E9),
		SharedAnnotationColor:      opaqueColor(0x551F00),
		SharedAnnotationBackground: opaqueColor(0xFDF1E8),
		TextOnPage:                 opaqueColor(0x1E2328),
	})
	darkHighContrast = darkPalette.withOverrides(palette{
		Background:                 opaqueColor(0x000000),
		Foreground:                 opaqueColor(0xFFFFFF),
		CardBackground:             opaqueColor(0x0A0C0E),
		SecondaryTextColor:         opaqueColor(0xECECEC),
		SeparatorColor:             opaqueColor(0x8A8F96),
		BorderColor:                opaqueColor(0xFFFFFF),
		DisabledBackground:         opaqueColor(0x15181B),
		AccentColor:                opaqueColor(0xB5DDFA),
		TextOnAccent:               opaqueColor(0x000000),
		AccentBackground:           opaqueColor(0x0E2130),
		PositiveColor:              opaqueColor(0xB9F0BD),
		PositiveBackground:         opaqueColor(0x0E2112),
		NegativeColor:              opaqueColor(0xFFD2CC),
		NegativeBackground:         opaqueColor(0x2B100E),
		AbstainColor:               opaqueColor(0xE2E6EC),
		GreyBackground:             opaqueColor(0x1B1E23),
		NoticeColor:                opaqueColor(0xFFDD9B),
		NoticeBackground:           opaqueColor(0x271C08),
		SharedAnnotationColor:      opaqueColor(0xFFD5B8),
		SharedAnnotationBackground: opaqueColor(0x2A1806),
		TextOnPage:                 opaqueColor(0x1E2328),
	})
)

// withOverrides returns a copy of the palette with some colours replaced.
func (p palette) withOverrides(overrides palette) palette {
	all := maps.Clone(p)
	maps.Copy(all, overrides)
	return all
}

// paletteNameByFyneColorName maps Fyne's colour names to this package's colour names, so that Fyne's built-in fields,
// menus and scroll bars use the app's palette.
var paletteNameByFyneColorName = map[fyne.ThemeColorName]fyne.ThemeColorName{
	fynetheme.ColorNameButton:              CardBackground,
	fynetheme.ColorNameDisabledButton:      DisabledBackground,
	fynetheme.ColorNameDisabled:            SecondaryTextColor,
	fynetheme.ColorNamePlaceHolder:         SecondaryTextColor,
	fynetheme.ColorNameError:               NegativeColor,
	fynetheme.ColorNameSuccess:             PositiveColor,
	fynetheme.ColorNameWarning:             NoticeColor,
	fynetheme.ColorNameHyperlink:           AccentColor,
	fynetheme.ColorNameForegroundOnPrimary: TextOnAccent,
	fynetheme.ColorNameForegroundOnError:   TextOnAccent,
	fynetheme.ColorNameForegroundOnSuccess: TextOnAccent,
	fynetheme.ColorNameForegroundOnWarning: TextOnAccent,
	fynetheme.ColorNameHeaderBackground:    Background,
	fynetheme.ColorNameInputBackground:     CardBackground,
	fynetheme.ColorNameMenuBackground:      CardBackground,
	fynetheme.ColorNameOverlayBackground:   Background,
	fynetheme.ColorNameSelection:           AccentBackground,
	fynetheme.ColorNameFocus:               AccentBackground,
	fynetheme.ColorNameHover:               DisabledBackground,
	fynetheme.ColorNamePressed:             DisabledBackground,
	fynetheme.ColorNameScrollBar:           BorderColor,
	fynetheme.ColorNameScrollBarBackground: DisabledBackground,
	fynetheme.ColorNameShadow:              Foreground,
}

// alphaByColorName holds the alpha of colours that Fyne paints over other content.
var alphaByColorName = map[fyne.ThemeColorName]uint8{
	fynetheme.ColorNameHover:               0x30,
	fynetheme.ColorNamePressed:             0x50,
	fynetheme.ColorNameScrollBar:           0xB0,
	fynetheme.ColorNameScrollBarBackground: 0x60,
	fynetheme.ColorNameShadow:              0x00, // lines instead of shadows
}
