package theme

import (
	"image/color"
	"maps"

	"fyne.io/fyne/v2"
	fynetheme "fyne.io/fyne/v2/theme"
)

// Semantic colours. Every text colour has a contrast of at least 7:1 on the backgrounds it is used with, in light and
// dark mode (checked by a test). Meaningful lines have at least 3:1; decorative ones may have less.
const (
	Background     = fynetheme.ColorNameBackground   // background of every screen
	Foreground     = fynetheme.ColorNameForeground   // normal text
	Surface        = fyne.ThemeColorName("card")     // background of cards, fields and outlined buttons
	Secondary      = fyne.ThemeColorName("second")   // secondary text
	Separator      = fynetheme.ColorNameSeparator    // thin dividing line
	Border         = fynetheme.ColorNameInputBorder  // border of buttons and fields, 3:1
	Accent         = fynetheme.ColorNamePrimary      // primary button, selection, links
	OnAccent       = fyne.ThemeColorName("onAccent") // text on a filled background: Accent, Positive, Negative, Abstain, Notice, SharedInk
	AccentSoft     = fyne.ThemeColorName("soft")     // tinted background for Accent
	Muted          = fyne.ThemeColorName("quiet")    // background of disabled controls
	Positive       = fyne.ThemeColorName("yes")      // vote for (tán thành), live, done
	PositiveSoft   = fyne.ThemeColorName("yesSoft")
	Negative       = fyne.ThemeColorName("no") // vote against (không tán thành), failed
	NegativeSoft   = fyne.ThemeColorName("noSoft")
	Abstain        = fyne.ThemeColorName("abstain") // abstention (không biểu quyết), offline
	GreySoft       = fyne.ThemeColorName("greySoft")
	Notice         = fyne.ThemeColorName("notice")  // restricted, secret, missing
	NoticeSoft     = fyne.ThemeColorName("amber")   // tinted background for Notice
	SharedInk      = fyne.ThemeColorName("shared")  // the shared annotation layer
	SharedInkSoft  = fyne.ThemeColorName("peach")   // tinted background for SharedInk
	Scrim          = fyne.ThemeColorName("scrim")   // dims the screen behind a dialog
	OnPage         = fyne.ThemeColorName("onSheet") // text on a blank document page, in both modes
	PageBackground = fyne.ThemeColorName("sheet")   // a document page, white in dark mode too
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
	Background: opaqueColor(0xF7F5F0), Foreground: opaqueColor(0x1E2328), Surface: opaqueColor(0xFFFFFF), Secondary: opaqueColor(0x474D56),
	Separator: opaqueColor(0xD9D5CC), Border: opaqueColor(0x8A8577), Muted: opaqueColor(0xEDEAE3),
	Accent: opaqueColor(0x084A77), OnAccent: opaqueColor(0xFFFFFF), AccentSoft: opaqueColor(0xE3EEF5),
	Positive: opaqueColor(0x17591C), PositiveSoft: opaqueColor(0xE5F1E6), Negative: opaqueColor(0x8E1812), NegativeSoft: opaqueColor(0xF9E7E5),
	Abstain: opaqueColor(0x454B56), GreySoft: opaqueColor(0xECECEF), Notice: opaqueColor(0x6A4100), NoticeSoft: opaqueColor(0xFBF1DF),
	SharedInk: opaqueColor(0x7F3500), SharedInkSoft: opaqueColor(0xFCE8DA), Scrim: translucentColor(0x1E2328, 0x80), PageBackground: opaqueColor(0xFFFFFF), OnPage: opaqueColor(0x474D56),
}

var darkPalette = palette{
	Background: opaqueColor(0x16191D), Foreground: opaqueColor(0xECEAE4), Surface: opaqueColor(0x1E2227), Secondary: opaqueColor(0xBFC4CB),
	Separator: opaqueColor(0x3A4048), Border: opaqueColor(0x757D88), Muted: opaqueColor(0x262B31),
	Accent: opaqueColor(0x8CC8F0), OnAccent: opaqueColor(0x10161C), AccentSoft: opaqueColor(0x183345),
	Positive: opaqueColor(0x9BDBA0), PositiveSoft: opaqueColor(0x1B3320), Negative: opaqueColor(0xFFB4AB), NegativeSoft: opaqueColor(0x3F1D1B),
	Abstain: opaqueColor(0xC2C7D0), GreySoft: opaqueColor(0x2A2E35), Notice: opaqueColor(0xF2C879), NoticeSoft: opaqueColor(0x3A2C12),
	SharedInk: opaqueColor(0xFFB98A), SharedInkSoft: opaqueColor(0x40260F), Scrim: translucentColor(0x000000, 0xA0), PageBackground: opaqueColor(0xFFFFFF), OnPage: opaqueColor(0x474D56),
}

// High-contrast palettes: text and control borders have at least 10:1, and lines at least 4.5:1.
var (
	lightHighContrast = lightPalette.with(palette{
		Background: opaqueColor(0xFFFFFF), Foreground: opaqueColor(0x000000), Secondary: opaqueColor(0x1E2328), Separator: opaqueColor(0x5F5F5F), Border: opaqueColor(0x000000), Muted: opaqueColor(0xF2F2F2),
		Accent: opaqueColor(0x003660), AccentSoft: opaqueColor(0xEAF3FA), Positive: opaqueColor(0x0B3F10), PositiveSoft: opaqueColor(0xEDF7EE), Negative: opaqueColor(0x650A06), NegativeSoft: opaqueColor(0xFCEFED),
		Abstain: opaqueColor(0x2A2F38), GreySoft: opaqueColor(0xF2F2F4), Notice: opaqueColor(0x442900), NoticeSoft: opaqueColor(0xFDF6E9), SharedInk: opaqueColor(0x551F00), SharedInkSoft: opaqueColor(0xFDF1E8),
		OnPage: opaqueColor(0x1E2328),
	})
	darkHighContrast = darkPalette.with(palette{
		Background: opaqueColor(0x000000), Foreground: opaqueColor(0xFFFFFF), Surface: opaqueColor(0x0A0C0E), Secondary: opaqueColor(0xECECEC), Separator: opaqueColor(0x8A8F96), Border: opaqueColor(0xFFFFFF), Muted: opaqueColor(0x15181B),
		Accent: opaqueColor(0xB5DDFA), OnAccent: opaqueColor(0x000000), AccentSoft: opaqueColor(0x0E2130), Positive: opaqueColor(0xB9F0BD), PositiveSoft: opaqueColor(0x0E2112), Negative: opaqueColor(0xFFD2CC), NegativeSoft: opaqueColor(0x2B100E),
		Abstain: opaqueColor(0xE2E6EC), GreySoft: opaqueColor(0x1B1E23), Notice: opaqueColor(0xFFDD9B), NoticeSoft: opaqueColor(0x271C08), SharedInk: opaqueColor(0xFFD5B8), SharedInkSoft: opaqueColor(0x2A1806),
		OnPage: opaqueColor(0x1E2328),
	})
)

// with returns a copy of the palette with some colours replaced.
func (p palette) with(overrides palette) palette {
	all := maps.Clone(p)
	maps.Copy(all, overrides)
	return all
}

// fyneColors maps Fyne's colour names to ours, so that its fields, menus and scroll bars match.
var fyneColors = map[fyne.ThemeColorName]fyne.ThemeColorName{
	fynetheme.ColorNameButton:              Surface,
	fynetheme.ColorNameDisabledButton:      Muted,
	fynetheme.ColorNameDisabled:            Secondary,
	fynetheme.ColorNamePlaceHolder:         Secondary,
	fynetheme.ColorNameError:               Negative,
	fynetheme.ColorNameSuccess:             Positive,
	fynetheme.ColorNameWarning:             Notice,
	fynetheme.ColorNameHyperlink:           Accent,
	fynetheme.ColorNameForegroundOnPrimary: OnAccent,
	fynetheme.ColorNameForegroundOnError:   OnAccent,
	fynetheme.ColorNameForegroundOnSuccess: OnAccent,
	fynetheme.ColorNameForegroundOnWarning: OnAccent,
	fynetheme.ColorNameHeaderBackground:    Background,
	fynetheme.ColorNameInputBackground:     Surface,
	fynetheme.ColorNameMenuBackground:      Surface,
	fynetheme.ColorNameOverlayBackground:   Background,
	fynetheme.ColorNameSelection:           AccentSoft,
	fynetheme.ColorNameFocus:               AccentSoft,
	fynetheme.ColorNameHover:               Muted,
	fynetheme.ColorNamePressed:             Muted,
	fynetheme.ColorNameScrollBar:           Border,
	fynetheme.ColorNameScrollBarBackground: Muted,
	fynetheme.ColorNameShadow:              Foreground,
}

// translucentAlphas holds the alpha of colours that Fyne paints over other content.
var translucentAlphas = map[fyne.ThemeColorName]uint8{
	fynetheme.ColorNameHover:               0x30,
	fynetheme.ColorNamePressed:             0x50,
	fynetheme.ColorNameScrollBar:           0xB0,
	fynetheme.ColorNameScrollBarBackground: 0x60,
	fynetheme.ColorNameShadow:              0x00, // lines instead of shadows
}
