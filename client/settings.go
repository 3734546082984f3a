package main

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/shell"
)

// settings holds the command-line and environment options.
type settings struct {
	Server    string `help:"Connect to this room immediately, such as 192.168.1.10 or https://room.local:8443." placeholder:"URL" env:"PHONGHOP_SERVER"`
	As        string `help:"Sign in as this person: id or full name. Needs --server and --pin." placeholder:"NAME" env:"PHONGHOP_AS"`
	PIN       string `name:"pin" help:"That person's PIN. Prefer the environment variable, which other users cannot see." env:"PHONGHOP_PIN"`
	Projector bool   `help:"Run full screen as the projector and follow the open meeting. Sign in with a projector account." env:"PHONGHOP_PROJECTOR"`
	Data      string `help:"Folder for cached documents and settings; \"-\" stores nothing." placeholder:"DIR" env:"PHONGHOP_DATA"`
	Lang      string `help:"User interface language: vi or en." enum:",vi,en" default:"" env:"PHONGHOP_LANG"`
	Version   bool   `help:"Print the version and exit."`

	// For scripted screenshots only.
	Size string `hidden:"" help:"Size of the window, e.g. 1280x800." env:"PHONGHOP_SIZE"`

	size fyne.Size
	// arrival holds the parameters of the QR code that opened the page.
	arrival shell.QRCodeTarget
	// shared means that the referring page marked the device as shared.
	shared bool
	// initialPrefs applies until the user chooses their own preferences.
	initialPrefs shell.Preferences
}

// parseInitialPrefs parses the language, theme mode and font percentage passed by another room's page. The preferences
// method corrects invalid values.
func (s *settings) parseInitialPrefs(text string) {
	var language string
	var mode, percent int
	if n, err := fmt.Sscanf(text, "%s %d %d", &language, &mode, &percent); n == 3 && err == nil {
		s.initialPrefs = shell.Preferences{Language: i18n.Parse(language), Mode: theme.Mode(mode), Scale: float32(percent) / 100}
	}
}

// defaultPrefs are the preferences on a new device.
var defaultPrefs = shell.Preferences{Language: i18n.Vietnamese, Mode: theme.Light, Scale: theme.MinScale}

var defaultWindowSize = fyne.NewSize(1180, 760)

// applyDefaults validates the settings and fills in the defaults.
func (s *settings) applyDefaults() error {
	if s.As != "" && (s.Server == "" || s.PIN == "") {
		return errors.New("--as needs --server and --pin; omit all three to sign in on the screen")
	}
	s.size = defaultWindowSize
	if s.Size != "" {
		var w, h float32
		if n, err := fmt.Sscanf(s.Size, "%fx%f", &w, &h); n != 2 || err != nil || w < 280 || h < 280 || w > 10000 || h > 10000 {
			return fmt.Errorf("--size %s: want two numbers from 280 to 10000, e.g. 1280x800", s.Size)
		}
		s.size = fyne.NewSize(w, h)
	}
	if s.Data == "" {
		s.Data = defaultDataDir()
	}
	if s.Data == "-" {
		s.Data = ""
	}
	return nil
}

// checkDisplay returns an error if no window can be opened, where Fyne would crash with a stack trace.
func checkDisplay(system string, env func(string) string) error {
	if system == "linux" && env("DISPLAY") == "" && env("WAYLAND_DISPLAY") == "" {
		return errors.New("no display: neither DISPLAY nor WAYLAND_DISPLAY is set")
	}
	return nil
}

// homeURL returns the web client's only room, or "" for a native client.
func (s *settings) homeURL() string { return pageOrigin() }

// defaultDataDir returns the user's data directory, or "" if there is none; nothing is then saved to disk.
func defaultDataDir() string {
	dir, err := os.UserConfigDir()
	if runtime.GOOS == "windows" { // the config directory roams between computers and would take the documents along
		dir, err = os.UserCacheDir()
	}
	if err != nil || inBrowser {
		return ""
	}
	return filepath.Join(dir, "phonghop")
}

func deviceName() string {
	name, err := os.Hostname()
	if err != nil {
		return ""
	}
	return strings.TrimSpace(name)
}

// Preference keys.
const (
	keyLanguage     = "language"
	keyMode         = "mode"
	keyScale        = "scale"
	keyPageColour   = "paper"
	keyLayout       = "layout"
	keyCover        = "cover"
	keyLeftHanded   = "left hand"
	keyReduceMotion = "still"
	keyContrast     = "contrast"
)

// scopedPrefs scopes preferences to one data directory, so that instances with different directories do not share
// settings such as language and font size.
type scopedPrefs struct {
	fyne.Preferences
	suffix string
}

func (s *settings) scopedPrefs(all fyne.Preferences) scopedPrefs {
	if s.Data == "" {
		return scopedPrefs{Preferences: all}
	}
	sum := sha256.Sum256([]byte(s.Data))
	return scopedPrefs{all, "@" + hex.EncodeToString(sum[:6])}
}

// preferences loads the saved preferences. A language given at startup takes priority.
func (s *settings) preferences(all fyne.Preferences) shell.Preferences {
	prefs, first := s.scopedPrefs(all), s.initialPrefs
	if first == (shell.Preferences{}) {
		first = defaultPrefs
	}
	p := shell.Preferences{
		Language: i18n.Parse(prefs.StringWithFallback(keyLanguage+prefs.suffix, string(first.Language))),
		Mode:     theme.Mode(prefs.IntWithFallback(keyMode+prefs.suffix, int(first.Mode))),
		Scale:    float32(prefs.FloatWithFallback(keyScale+prefs.suffix, float64(first.Scale))),
		Paper:    pageview.ColorMode(prefs.IntWithFallback(keyPageColour+prefs.suffix, int(pageview.ColorModeNormal))),
	}
	switch l := pageview.PageLayout(prefs.IntWithFallback(keyLayout+prefs.suffix, int(pageview.OnePage))); l {
	case pageview.TwoPages, pageview.Continuous:
		p.Layout = l
	}
	p.Cover = prefs.BoolWithFallback(keyCover+prefs.suffix, false)
	p.LeftHand = prefs.BoolWithFallback(keyLeftHanded+prefs.suffix, false)
	p.Still = prefs.BoolWithFallback(keyReduceMotion+prefs.suffix, false)
	p.Contrast = prefs.BoolWithFallback(keyContrast+prefs.suffix, false)
	if p.Paper < pageview.ColorModeNormal || p.Paper > pageview.ColorModeNight {
		p.Paper = pageview.ColorModeNormal
	}
	if s.Lang != "" {
		p.Language = i18n.Parse(s.Lang)
	}
	if p.Mode < theme.System || p.Mode > theme.Dark {
		p.Mode = theme.Light
	}
	p.Scale = min(max(p.Scale, theme.MinScale), theme.MaxScale)
	return p
}

func (s *settings) savePreferences(all fyne.Preferences, p shell.Preferences) {
	to := s.scopedPrefs(all)
	to.SetString(keyLanguage+to.suffix, string(p.Language))
	to.SetInt(keyMode+to.suffix, int(p.Mode))
	to.SetFloat(keyScale+to.suffix, float64(p.Scale))
	to.SetInt(keyPageColour+to.suffix, int(p.Paper))
	to.SetInt(keyLayout+to.suffix, int(p.Layout))
	to.SetBool(keyCover+to.suffix, p.Cover)
	to.SetBool(keyLeftHanded+to.suffix, p.LeftHand)
	to.SetBool(keyReduceMotion+to.suffix, p.Still)
	to.SetBool(keyContrast+to.suffix, p.Contrast)
}
