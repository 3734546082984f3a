//go:build !js

package main

import (
	"fmt"
	"os"
	"runtime"
	"runtime/debug"

	"fyne.io/fyne/v2"
	"github.com/alecthomas/kong"

	"phonghop/client/internal/ui/shell"
)

// inBrowser reports whether this is the web client.
const inBrowser = false

// pageOrigin returns "", because a native client has no origin.
func pageOrigin() string { return "" }

// loadSettings reads the settings from the command line and the environment.
func loadSettings() (settings, error) { return parseArgs(os.Args[min(1, len(os.Args)):]) } // a shared library may get no os.Args

func parseArgs(args []string) (settings, error) {
	var s settings
	parser, err := kong.New(&s, kong.Name("phonghop"), kong.Description("The client of a paperless meeting room."))
	if err != nil {
		return s, fmt.Errorf("reading the command line: %w", err)
	}
	if _, err := parser.Parse(args); err != nil {
		return s, fmt.Errorf("%w (see phonghop --help)", err)
	}

	return s, s.applyDefaults()
}

// keepScreenAwake disables screen blanking if the system allows it. For Android see android.Screen.
func keepScreenAwake() {
	if runtime.GOOS != "android" {
		fyne.CurrentApp().Driver().SetDisableScreenBlanking(true)
	}
}

// fullScreenToggler returns nil, because the window manager provides full screen.
func fullScreenToggler() func() { return nil }

// roomPageOpener returns nil, because a native client switches rooms in the same window.
func roomPageOpener(func() shell.Preferences) func(baseURL, meetingID string, shared bool) {
	return nil
}

// limitMemory makes garbage collection more frequent. That is cheap, because most of the heap is page pixels, which the
// collector does not scan. By default, discarded pages could double the heap.
func limitMemory() { debug.SetGCPercent(20) }

// systemPreferences returns defaultPrefs with the density for the device. Fyne does not report the system's
// accessibility settings.
func systemPreferences() shell.Preferences {
	p := defaultPrefs
	p.Mouse = !fyne.CurrentDevice().IsMobile() && !hasTouchScreen()
	return p
}
