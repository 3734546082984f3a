package render

import "fyne.io/fyne/v2"

// IsMobileDriver reports whether Fyne's mobile driver is in use. It reports touches differently from the desktop and
// browser driver, and opens the on-screen keyboard for any focused widget.
func IsMobileDriver() bool {
	d := fyne.CurrentDevice()
	return d.IsMobile() && !d.IsBrowser()
}
