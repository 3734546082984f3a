package widget

import "phonghop/client/internal/ui/kit/theme"

// WheelDistance converts what Fyne reports for a wheel or a touchpad to canvas units. A notch scrolls three rows, and the
// fractions that a touchpad reports scroll in proportion. Fyne's factors are in internal/driver/glfw/scroll_speed_*.go.
func WheelDistance(goos string, reported float32) float32 {
	const rowsPerNotch, rowHeight = 3, 51 // 34 with a mouse
	size := max(reported, -reported)
	notch := rowsPerNotch * theme.ScaledControl(rowHeight)
	switch {
	case goos == "darwin": // the system has applied the user's speed
		return reported
	case goos == "js" && size < 1: // a browser reports pixels, about 100 for a notch; Fyne shrinks those below 5
		return reported / 0.2
	case goos == "js": // and doubles the others
		return reported / 2
	case size >= 10*125*25: // Fyne multiplies ten or more notches in one event by 125
		return reported / (125 * 25) * notch
	}

	return reported / 25 * notch
}
