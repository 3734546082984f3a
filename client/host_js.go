package main

import (
	"fmt"
	"math"
	"net/url"
	"runtime/debug"
	"syscall/js"
	"time"

	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// inBrowser reports whether this is the web client.
const inBrowser = true

// pageOrigin returns the page's origin as "https://host:port".
func pageOrigin() string { return js.Global().Get("location").Get("origin").String() }

// loadSettings reads the settings from the URL query. Only these parameters are supported: "lang" and "projector";
// "check_in" and "person", which come from a QR code; and "open", "look" and "shared", which roomPageOpener sets.
func loadSettings() (settings, error) {
	query := js.Global().Get("URLSearchParams").New(js.Global().Get("location").Get("search"))
	s := settings{Projector: query.Call("has", "projector").Bool()}
	if lang := query.Call("get", "lang"); lang.Type() == js.TypeString && (lang.String() == "vi" || lang.String() == "en") {
		s.Lang = lang.String()
	}

	id := func(name string) string {
		if v := query.Call("get", name); v.Type() == js.TypeString && text.ValidID(v.String()) {
			return v.String()
		}
		return ""
	}

	s.scannedQRCodeTarget = shell.QRCodeTarget{MeetingID: id(protocol.CheckInParam), Person: meeting.PersonID(id(protocol.PersonParam))}
	if chosen := id("open"); chosen != "" {
		s.scannedQRCodeTarget = shell.QRCodeTarget{MeetingID: chosen, OpenEvenIfEnded: true}
	}

	s.sharedDevice = query.Call("has", "shared").Bool()
	if look := query.Call("get", "look"); look.Type() == js.TypeString {
		s.parseInitialPrefs(look.String())
	}

	return s, s.applyDefaults()
}

// roomPageOpener returns a function that opens a meeting on another room's web page. Rooms on different ports share the
// sign-in cookie but not browser storage, so the URL carries the display preferences and the shared-device flag. On a
// shared device, the current page's data is wiped the next time that page opens, as if its tab had been closed.
func roomPageOpener(currentPrefs func() shell.Preferences) func(baseURL, meetingID string, shared bool) {
	return func(base, meeting string, shared bool) {
		p := currentPrefs()
		query := url.Values{"open": {meeting}, "look": {fmt.Sprintf("%s %d %d", p.Language, p.Mode, int(p.Scale*100))}}
		if shared {
			query.Set("shared", "")
			removeFromSessionStorage(clientStartedStorageKey)
		}
		js.Global().Get("location").Call("assign", base+"/?"+query.Encode())
	}
}

// limitMemory makes garbage collection more aggressive. WebAssembly memory is never returned to the browser, and
// tablets kill pages that use too much.
//
// Collection stays infrequent during startup, when nearly all allocations are long-lived.
func limitMemory() {
	debug.SetMemoryLimit(256 << 20)
	time.AfterFunc(10*time.Second, func() { debug.SetGCPercent(50) })
}

// ignorePromiseRejection is a promise rejection handler for optional features.
var ignorePromiseRejection = js.FuncOf(func(js.Value, []js.Value) any { return nil })

// keepScreenAwake requests a screen wake lock now and whenever the page becomes visible, which Fyne cannot do. It does
// nothing if the browser lacks the API.
func keepScreenAwake() {
	lock := js.Global().Get("navigator").Get("wakeLock")
	page := js.Global().Get("document")
	if !lock.Truthy() {
		return
	}

	ask := js.FuncOf(func(js.Value, []js.Value) any {
		if page.Get("visibilityState").String() == "visible" {
			lock.Call("request", "screen").Call("catch", ignorePromiseRejection) // e.g. low battery
		}
		return nil
	})

	page.Call("addEventListener", "visibilitychange", ask)
	ask.Invoke()
}

// fullScreenToggler returns a function that toggles full screen. It returns nil if the browser has no full-screen
// support (iPhone) or the page is an installed app. Browsers allow the toggle only shortly after a touch, and Fyne
// handles the touch within that time limit.
func fullScreenToggler() func() {
	page := js.Global().Get("document")
	for _, n := range [][3]string{
		{"requestFullscreen", "exitFullscreen", "fullscreenElement"},
		{"webkitRequestFullscreen", "webkitExitFullscreen", "webkitFullscreenElement"},
	} {
		ask := n[0]
		leave := n[1]
		now := n[2]

		whole := page.Get("documentElement")
		if whole.Get(ask).Type() != js.TypeFunction || js.Global().Call("matchMedia", "(display-mode: standalone)").Get("matches").Bool() {
			continue
		}

		return func() {
			var done js.Value
			if page.Get(now).Truthy() {
				done = page.Call(leave)
			} else {
				done = whole.Call(ask)
			}
			if done.Truthy() { // older browsers return no promise
				done.Call("catch", ignorePromiseRejection)
			}
		}
	}

	return nil
}

// systemPreferences returns defaultPrefs with the density, text size, contrast and motion settings of the browser or the system.
func systemPreferences() shell.Preferences {
	matches := func(query string) bool { return js.Global().Call("matchMedia", query).Get("matches").Bool() }
	p := defaultPrefs
	p.Mouse = matches("(pointer: fine)") && !matches("(any-pointer: coarse)")
	p.Still = matches("(prefers-reduced-motion: reduce)")
	p.Contrast = matches("(prefers-contrast: more), (forced-colors: active)")

	// Safari on iOS reports the system's text size only through its own font keyword.
	scale := max(fontSizeOf("medium sans-serif")/16, fontSizeOf("-apple-system-body")/17)
	p.Scale = min(max(float32(math.Round(scale*4)/4), theme.MinScale), theme.MaxScale) // the settings have steps of 25 %
	return p
}

// fontSizeOf returns the size of a CSS font in pixels, or 0 if the browser does not know the font.
func fontSizeOf(font string) float64 {
	if !js.Global().Get("CSS").Call("supports", "font", font).Bool() {
		return 0
	}
	page := js.Global().Get("document")
	probe := page.Get("body").Call("appendChild", page.Call("createElement", "span"))
	defer probe.Call("remove")
	probe.Get("style").Set("font", font)
	return js.Global().Call("parseFloat", js.Global().Call("getComputedStyle", probe).Get("fontSize")).Float()
}
