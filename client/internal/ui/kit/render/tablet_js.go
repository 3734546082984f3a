package render

import (
	"strings"
	"syscall/js"
)

// isIPadBrowser reports whether the browser runs on an iPad, whose user agent is that of a Mac. No Mac has a touch screen.
func isIPadBrowser() bool {
	navigator := js.Global().Get("navigator")
	return strings.Contains(navigator.Get("userAgent").String(), "Macintosh") && navigator.Get("maxTouchPoints").Truthy()
}
