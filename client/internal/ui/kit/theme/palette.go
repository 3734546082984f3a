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
	Foreground     = fynetheme.ColorNameForeground   // text
	Surface        = fyne.ThemeColorName("card")     // background of cards, fields and outlined buttons
	Secondary      = fyne.ThemeColorName("second")   // secondary text
	Separator      = fynetheme.ColorNameSeparator    // thin dividing line
	Border         = fynetheme.ColorNameInputBorder  // border of buttons and fields, 3:1
	Accent         = fynetheme.ColorNamePrimary      // primary button, selection, links
	OnAccent       = fyne.ThemeColorName("onAccent") // text on a filled background: Accent, Yes, No, Abstain, Notice, Shared
	AccentSoft     = fyne.ThemeColorName("soft")     // tinted background for Accent
	Muted          = fyne.ThemeColorName("quiet")    // background of disabled controls
	Yes            = fyne.ThemeColorName("yes")      // vote for (tán thành), live, done
	YesSoft        = fyne.ThemeColorName("yesSoft")
	No             = fyne.ThemeColorName("no") // vote against (không tán thành), failed
	NoSoft         = fyne.ThemeColorName("noSoft")
	Abstain        = fyne.ThemeColorName("abstain") // abstention (không biểu quyết), offline
	GreySoft       = fyne.ThemeColorName("greySoft")
	Notice         = fyne.ThemeColorName("notice")  // restricted, secret, missing
	NoticeSoft     = fyne.ThemeColorName("amber")   // tinted background for Notice
	Shared         = fyne.ThemeColorName("shared")  // the shared annotation layer
	SharedSoft     = fyne.ThemeColorName("peach")   // tinted background for Shared
	Scrim          = fyne.ThemeColorName("scrim")   // dims the screen behind a dialog
	OnPage         = fyne.ThemeColorName("onSheet") // text on a blank document page, in both modes
	PageBackground = fyne.ThemeColorName("sheet")   // a document page, white in dark mode too
)

type palette map[fyne.ThemeColorName]color.NRGBA

func hex(rgb uint32) color.NRGBA {
	return color.NRGBA{R: uint8(rgb >> 16), G: uint8(rgb >> 8), B: uint8(rgb), A: 255}
}

func alpha(rgb uint32, a uint8) color.NRGBA {
	c := hex(rgb)
	c.A = a
	return c
}

var light = palette{
	Background: hex(0xF7F5F0), Foreground: hex(0x1E2328), Surface: hex(0xFFFFFF), Secondary: hex(0x474D56),
	Separator: hex(0xD9D5CC), Border: hex(0x8A8577), Muted: hex(0xEDEAE3),
	Accent: hex(0x084A77), OnAccent: hex(0xFFFFFF), AccentSoft: hex(0xE3EEF5),
	Yes: hex(0x17591C), YesSoft: hex(0xE5F1E6), No: hex(0x8E1812), NoSoft: hex(0xF9E7E5),
	Abstain: hex(0x454B56), GreySoft: hex(0xECECEF), Notice: hex(0x6A4100), NoticeSoft: hex(0xFBF1DF),
	Shared: hex(0x7F3500), SharedSoft: hex(0xFCE8DA), Scrim: alpha(0x1E2328, 0x80), PageBackground: hex(0xFFFFFF), OnPage: hex(0x474D56),
}

var dark = palette{
	Background: hex(0x16191D), Foreground: hex(0xECEAE4), Surface: hex(0x1E2227), Secondary: hex(0xBFC4CB),
	Separator: hex(0x3A4048), Border: hex(0x757D88), Muted: hex(0x262B31),
	Accent: hex(0x8CC8F0), OnAccent: hex(0x10161C), AccentSoft: hex(0x183345),
	Yes: hex(0x9BDBA0), YesSoft: hex(0x1B3320), No: hex(0xFFB4AB), NoSoft: hex(0x3F1D1B),
	Abstain: hex(0xC2C7D0), GreySoft: hex(0x2A2E35), Notice: hex(0xF2C879), NoticeSoft: hex(0x3A2C12),
	Shared: hex(0xFFB98A), SharedSoft: hex(0x40260F), Scrim: alpha(0x000000, 0xA0), PageBackground: hex(0xFFFFFF), OnPage: hex(0x474D56),
}

// High-contrast palettes: text and control borders have at least 10:1, and lines at least 4.5:1.
var (
	lightHighContrast = light.with(palette{
		Background: hex(0xFFFFFF), Foreground: hex(0x000000), Secondary: hex(0x1E2328), Separator: hex(0x5F5F5F), Border: hex(0x000000), Muted: hex(0xF2F2F2),
		Accent: hex(0x003660), AccentSoft: hex(0xEAF3FA), Yes: hex(0x0B3F10), YesSoft: hex(0xEDF7EE), No: hex(0x650A06), NoSoft: hex(0xFCEFED),
		Abstain: hex(0x2A2F38), GreySoft: hex(0xF2F2F4), Notice: hex(0x442900), NoticeSoft: hex(0xFDF6E9), Shared: hex(0x551F00), SharedSoft: hex(0xFDF1E8),
		OnPage: hex(0x1E2328),
	})
	darkHighContrast = dark.with(palette{
		Background: hex(0x000000), Foreground: hex(0xFFFFFF), Surface: hex(0x0A0C0E), Secondary: hex(0xECECEC), Separator: hex(0x8A8F96), Border: hex(0xFFFFFF), Muted: hex(0x15181B),
		Accent: hex(0xB5DDFA), OnAccent: hex(0x000000), AccentSoft: hex(0x0E2130), Yes: hex(0xB9F0BD), YesSoft: hex(0x0E2112), No: hex(0xFFD2CC), NoSoft: hex(0x2B100E),
		Abstain: hex(0xE2E6EC), GreySoft: hex(0x1B1E23), Notice: hex(0xFFDD9B), NoticeSoft: hex(0x271C08), Shared: hex(0xFFD5B8), SharedSoft: hex(0x2A1806),
		OnPage: hex(0x1E2328),
	})
)

// with returns a copy of the palette with some colours replaced.
func (p palette) with(others palette) palette {
	all := maps.Clone(p)
	maps.Copy(all, others)
	return all
}

// fyneColors maps Fyne's colour names to ours, so that its fields, menus and scroll bars match.
var fyneColors = map[fyne.ThemeColorName]fyne.ThemeColorName{
	fynetheme.ColorNameButton:              Surface,
	fynetheme.ColorNameDisabledButton:      Muted,
	fynetheme.ColorNameDisabled:            Secondary,
	fynetheme.ColorNamePlaceHolder:         Secondary,
	fynetheme.ColorNameError:               No,
	fynetheme.ColorNameSuccess:             Yes,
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

// translucent holds the alpha of colours that Fyne paints over other content.
var translucent = map[fyne.ThemeColorName]uint8{
	fynetheme.ColorNameHover:               0x30,
	fynetheme.ColorNamePressed:             0x50,
	fynetheme.ColorNameScrollBar:           0xB0,
	fynetheme.ColorNameScrollBarBackground: 0x60,
	fynetheme.ColorNameShadow:              0x00, // lines instead of shadows
}
