package theme

import (
	"fyne.io/fyne/v2"
	fynetheme "fyne.io/fyne/v2/theme"
)

// Accessibility options are exposed as theme sizes, like the scale, so that layouts and animations can read them from
// the current theme.
const (
	leftHandSizeName     = fyne.ThemeSizeName("left hand")
	reduceMotionSizeName = fyne.ThemeSizeName("still")
)

// accessibilityFlag returns 1 if the named option is enabled and 0 if not; ok is false for other names.
func (t *Theme) accessibilityFlag(name fyne.ThemeSizeName) (value float32, ok bool) {
	var on bool
	switch name {
	case leftHandSizeName:
		on = t.options.LeftHanded
	case reduceMotionSizeName:
		on = t.options.ReduceMotion
	default:
		return 0, false
	}
	if on {
		return 1, true
	}
	return 0, true
}

// LeftHanded reports whether palettes, sidebars and page buttons are placed on the left, for left-handed users.
func LeftHanded() bool { return fynetheme.Size(leftHandSizeName) == 1 }

// ReduceMotion reports whether animations and inertial scrolling are disabled.
func ReduceMotion() bool { return fynetheme.Size(reduceMotionSizeName) == 1 }
