package shell

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/reader/pageview"
)

// Preferences holds the user's display settings on this device.
type Preferences struct {
	Language i18n.Language
	Mode     theme.Mode
	Scale    float32 // theme.MinScale to theme.MaxScale
	Paper    pageview.ColorMode
	// Layout is the page layout: OnePage, TwoPages or Continuous. With Cover, the two-page layout shows the first page
	// alone.
	Layout pageview.PageLayout
	Cover  bool
	// LeftHand moves palettes, side columns and page buttons to the opposite side, for left-handed users. Still is the
	// option that turns animations off.
	LeftHand, Still bool
	// Contrast enables the high-contrast theme, with strong lines and black or white text.
	Contrast bool
	// Mouse selects the smaller controls and text for a mouse.
	Mouse bool
}

// Preferences returns the current preferences.
func (s *Shell) Preferences() Preferences { return s.prefs }

// These are window widths at 100 % scale. A window narrower than one of them uses the phone layout or the even narrower
// tiny layout, respectively.
const (
	phoneWidthThreshold = 480
	tinyWidthThreshold  = 240
)

// ApplyTheme applies the theme from the user's preferences. If scale is positive, it replaces the text scale from the
// preferences and the projector theme is used.
func (s *Shell) ApplyTheme(scale float32) {
	if s.IsClosed() {
		return // Fyne has already released the window at shutdown
	}

	o := theme.Options{
		Mode:         s.prefs.Mode,
		Scale:        s.prefs.Scale,
		LeftHanded:   s.prefs.LeftHand,
		ReduceMotion: s.prefs.Still,
		HighContrast: s.prefs.Contrast,
	}

	o.Mouse = s.prefs.Mouse && scale == 0
	if scale > 0 {
		o.Scale = scale
		o.ForProjector = true
	}

	if s.appliedTheme == o {
		return
	}

	s.appliedTheme = o
	theme.Apply(fyne.CurrentApp(), o)
	s.stack.Invalidate()
}

func (s *Shell) translateFyneStrings() {
	if err := i18n.InstallFyneTranslations(); err != nil {
		fyne.LogError("cannot translate Fyne's own dialogs", err)
	}
}

// SetPreferences saves and applies changed preferences.
func (s *Shell) SetPreferences(p Preferences) {
	s.prefs = p
	if s.Options.SavePreferences != nil {
		s.Options.SavePreferences(p)
	}
	s.ApplyTheme(0)
	i18n.SetLanguage(p.Language)
	s.Redraw()
}

// IsPhoneWidth reports whether the window is as narrow as a phone at the current text scale.
func (s *Shell) IsPhoneWidth() bool {
	return s.Window.Canvas().Size().Width < theme.Scaled(phoneWidthThreshold)
}

// IsCramped reports whether fixed bars inside a tab would leave too little space for its content, as with large text.
func (s *Shell) IsCramped() bool {
	const minHeight = 520 // at 100 % scale
	return s.IsTinyWidth() || s.Window.Canvas().Size().Height < theme.Scaled(minHeight)
}

// IsTinyWidth reports whether a line fits only about one word, as on a phone at 200 % scale.
func (s *Shell) IsTinyWidth() bool {
	return s.Window.Canvas().Size().Width < theme.Scaled(tinyWidthThreshold)
}
