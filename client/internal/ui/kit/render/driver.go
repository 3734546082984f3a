package render

import "fyne.io/fyne/v2"

// IsMobileDriver reports whether Fyne's mobile driver is in use. It reports touches differently from the desktop and
// browser driver, and opens the on-screen keyboard for any focused widget.
func IsMobileDriver() bool {
	d := fyne.CurrentDevice()
	return d.IsMobile() && !d.IsBrowser()
}

// IsPhoneOrTablet reports whether the device is a phone or a tablet. Unlike Fyne's IsMobile, it knows an iPad's browser.
func IsPhoneOrTablet() bool { return fyne.CurrentDevice().IsMobile() || isTabletBrowser() }

// FyneIsPatched reports whether the program was built with the patches of docs/dev/patches.md. Without them, a tap that
// drifts does nothing, and the page view of a mobile app gets no touches.
func FyneIsPatched() bool {
	_, ok := any((*fyne.Container)(nil)).(interface{ HasPatches() })
	return ok
}
