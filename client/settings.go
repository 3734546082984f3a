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
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/reader/pageview"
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
	Density   string `help:"Size of the controls: touch or mouse. By default the input device chooses." enum:",touch,mouse" default:"" env:"PHONGHOP_DENSITY"`
	Version   bool   `help:"Print the version and exit."`

	// Size is a hidden flag, used only for scripted screenshots.
	Size string `hidden:"" help:"Size of the window, e.g. 1280x800." env:"PHONGHOP_SIZE"`

	windowSize fyne.Size
	// scannedQRCodeTarget holds the parameters in the link of the QR code that the user scanned to open the web
	// client.
	scannedQRCodeTarget shell.QRCodeTarget
	// sharedDevice is true if the web page that linked to this client said that several people share the device.
	sharedDevice bool
	// initialPrefs holds the display preferences that are used until the user chooses different ones.
	initialPrefs shell.Preferences
}

// parseInitialPrefs parses the language, theme mode and font percentage that the web client of another room passed to
// this client. Invalid values are corrected later, by the settings.preferences method.
func (s *settings) parseInitialPrefs(text string) {
	var language string
	var mode, percent int
	if n, err := fmt.Sscanf(text, "%s %d %d", &language, &mode, &percent); n == 3 && err == nil {
		s.initialPrefs = shell.Preferences{Language: i18n.ParseLanguage(language), Mode: theme.Mode(mode), Scale: float32(percent) / 100}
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

	s.windowSize = defaultWindowSize
	if s.Size != "" {
		size, ok := parseWindowSize(s.Size)
		if !ok {
			return fmt.Errorf("--size %s: want two numbers from 280 to 10000, e.g. 1280x800", s.Size)
		}
		s.windowSize = size
	}

	if s.Data == "" {
		s.Data = defaultDataDir(runtime.GOOS)
	}
	if s.Data == "-" {
		s.Data = ""
	}

	return nil
}

// parseWindowSize parses a size such as "1280x800". ok is false unless both numbers are from 280 to 10000.
func parseWindowSize(text string) (size fyne.Size, ok bool) {
	_, err := fmt.Sscanf(text, "%fx%f", &size.Width, &size.Height)
	return size, err == nil && min(size.Width, size.Height) >= 280 && max(size.Width, size.Height) <= 10000
}

// remembersWindowSize reports whether the user chooses the size of the window, and no option or device does.
func (s *settings) remembersWindowSize() bool {
	return !inBrowser && s.Size == "" && !s.Projector && !fyne.CurrentDevice().IsMobile()
}

// initialWindowSize returns the size that the window had when it was last closed, or else the one from the options. Fyne does
// not tell the size of the screen, so the limit is a window that fits a Full HD screen.
func (s *settings) initialWindowSize(appPrefs fyne.Preferences) fyne.Size {
	prefs := s.preferencesForDataDir(appPrefs)
	if size, ok := parseWindowSize(prefs.String(windowSizePreferenceKey + prefs.keySuffix)); ok && s.remembersWindowSize() {
		return size.Min(fyne.NewSize(1920, 1040))
	}
	return s.windowSize
}

func (s *settings) saveWindowSize(appPrefs fyne.Preferences, window fyne.Window) {
	prefs := s.preferencesForDataDir(appPrefs)
	size := window.Canvas().Size()
	if s.remembersWindowSize() && !window.FullScreen() {
		prefs.SetString(windowSizePreferenceKey+prefs.keySuffix, fmt.Sprintf("%.0fx%.0f", size.Width, size.Height))
	}
}

// checkDisplayIsAvailable returns an error if there is no display on which to open a window. Without this check, Fyne
// would crash with a stack trace.
func checkDisplayIsAvailable(goos string, getenv func(string) string) error {
	if goos == "linux" && getenv("DISPLAY") == "" && getenv("WAYLAND_DISPLAY") == "" {
		return errors.New("no display: neither DISPLAY nor WAYLAND_DISPLAY is set")
	}
	return nil
}

// homeURL returns the URL of the server that served the web client. That server is the only room that the web client
// can join. In a native client, homeURL returns "".
func (s *settings) homeURL() string { return pageOrigin() }

// defaultDataDir returns the user's data directory. It returns "" if there is no such directory, and in that case the
// client saves nothing to disk.
func defaultDataDir(goos string) string {
	dir, err := os.UserConfigDir()
	switch goos {
	case "windows": // the config directory roams between computers and would take the documents along
		dir, err = os.UserCacheDir()
	case "android":
		// An app has no home directory. Fyne sets FILESDIR to Context.getFilesDir. Its sibling, getNoBackupFilesDir, is
		// also left out when Android copies apps to a new device.
		if files := os.Getenv("FILESDIR"); files != "" {
			dir = filepath.Join(files, "..", "no_backup")
			err = nil
		}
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
	languagePreferenceKey     = "language"
	themeModePreferenceKey    = "theme-mode"
	fontScalePreferenceKey    = "font-scale"
	pageColourPreferenceKey   = "page-colour"
	pageLayoutPreferenceKey   = "page-layout"
	coverPagePreferenceKey    = "cover-page"
	leftHandedPreferenceKey   = "left-handed"
	reduceMotionPreferenceKey = "reduce-motion"
	mousePreferenceKey        = "mouse"
	contrastPreferenceKey     = "contrast"
	windowSizePreferenceKey   = "window-size"
)

// perDataDirPreferences keeps a separate set of preferences for each data directory. Client instances with different
// data directories therefore do not share settings such as language and font size.
type perDataDirPreferences struct {
	fyne.Preferences
	keySuffix string
}

func (s *settings) preferencesForDataDir(appPrefs fyne.Preferences) perDataDirPreferences {
	if s.Data == "" {
		return perDataDirPreferences{Preferences: appPrefs}
	}
	sum := sha256.Sum256([]byte(s.Data))
	return perDataDirPreferences{appPrefs, "@" + hex.EncodeToString(sum[:6])}
}

// preferences loads the saved preferences. A language given at startup overrides the saved language.
func (s *settings) preferences(appPrefs fyne.Preferences) shell.Preferences {
	prefs := s.preferencesForDataDir(appPrefs)
	first := s.initialPrefs

	system := systemPreferences()
	if first == (shell.Preferences{}) {
		first = system
	}

	p := shell.Preferences{
		Language: i18n.ParseLanguage(prefs.StringWithFallback(languagePreferenceKey+prefs.keySuffix, string(first.Language))),
		Mode:     theme.Mode(prefs.IntWithFallback(themeModePreferenceKey+prefs.keySuffix, int(first.Mode))),
		Scale:    float32(prefs.FloatWithFallback(fontScalePreferenceKey+prefs.keySuffix, float64(first.Scale))),
		Paper:    pageview.ColorMode(prefs.IntWithFallback(pageColourPreferenceKey+prefs.keySuffix, int(pageview.ColorModeNormal))),
	}

	switch l := pageview.PageLayout(prefs.IntWithFallback(pageLayoutPreferenceKey+prefs.keySuffix, int(pageview.OnePage))); l {
	case pageview.TwoPages, pageview.Continuous:
		p.Layout = l
	}

	p.Cover = prefs.BoolWithFallback(coverPagePreferenceKey+prefs.keySuffix, false)
	p.LeftHand = prefs.BoolWithFallback(leftHandedPreferenceKey+prefs.keySuffix, false)

	p.Mouse = prefs.BoolWithFallback(mousePreferenceKey+prefs.keySuffix, system.Mouse)
	if s.Density != "" {
		p.Mouse = s.Density == "mouse"
	}

	p.Still = prefs.BoolWithFallback(reduceMotionPreferenceKey+prefs.keySuffix, system.Still)
	p.Contrast = prefs.BoolWithFallback(contrastPreferenceKey+prefs.keySuffix, system.Contrast)
	if p.Paper < pageview.ColorModeNormal || p.Paper > pageview.ColorModeNight {
		p.Paper = pageview.ColorModeNormal
	}
	if s.Lang != "" {
		p.Language = i18n.ParseLanguage(s.Lang)
	}
	if p.Mode < theme.System || p.Mode > theme.Dark {
		p.Mode = theme.Light
	}

	p.Scale = min(max(p.Scale, theme.MinScale), theme.MaxScale)
	return p
}

func (s *settings) savePreferences(appPrefs fyne.Preferences, p shell.Preferences) {
	to := s.preferencesForDataDir(appPrefs)
	to.SetString(languagePreferenceKey+to.keySuffix, string(p.Language))
	to.SetInt(themeModePreferenceKey+to.keySuffix, int(p.Mode))
	to.SetFloat(fontScalePreferenceKey+to.keySuffix, float64(p.Scale))
	to.SetInt(pageColourPreferenceKey+to.keySuffix, int(p.Paper))
	to.SetInt(pageLayoutPreferenceKey+to.keySuffix, int(p.Layout))
	to.SetBool(coverPagePreferenceKey+to.keySuffix, p.Cover)
	to.SetBool(leftHandedPreferenceKey+to.keySuffix, p.LeftHand)
	to.SetBool(reduceMotionPreferenceKey+to.keySuffix, p.Still)
	to.SetBool(mousePreferenceKey+to.keySuffix, p.Mouse)
	to.SetBool(contrastPreferenceKey+to.keySuffix, p.Contrast)

	// A value that equals the system's is not stored, so that it keeps following the system.
	system := systemPreferences()
	for key, same := range map[string]bool{
		fontScalePreferenceKey:    p.Scale == system.Scale,
		reduceMotionPreferenceKey: p.Still == system.Still,
		contrastPreferenceKey:     p.Contrast == system.Contrast,
		mousePreferenceKey:        p.Mouse == system.Mouse,
	} {
		if same && inBrowser {
			to.RemoveValue(key + to.keySuffix)
		}
	}
}
