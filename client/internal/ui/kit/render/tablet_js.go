package render

import (
	"strings"
	"syscall/js"
)

// isTabletBrowser reports whether the browser runs on a tablet that asks for desktop sites. An iPad then has the user agent of
// a Mac, and no Mac has a touch screen. An Android tablet has that of Linux, and its main pointer is a finger.
func isTabletBrowser() bool {
	navigator := js.Global().Get("navigator")
	switch agent := navigator.Get("userAgent").String(); {
	case !navigator.Get("maxTouchPoints").Truthy():
		return false
	case strings.Contains(agent, "X11; Linux"):
		return js.Global().Call("matchMedia", "(pointer: coarse)").Get("matches").Bool()
	default:
		return strings.Contains(agent, "Macintosh")
	}
}
