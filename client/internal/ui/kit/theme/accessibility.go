package theme

import (
	"fyne.io/fyne/v2"
	fynetheme "fyne.io/fyne/v2/theme"
)

// Each accessibility option is stored as a named theme size whose value is 0 or 1. The scale is stored as a theme size
// too. Layouts and animations can therefore read the options from the current Fyne theme.
const (
	leftHandSizeName     = fyne.ThemeSizeName("left hand")
	highContrastSizeName = fyne.ThemeSizeName("high contrast")
	reduceMotionSizeName = fyne.ThemeSizeName("still")
)

// accessibilityFlag returns 1 if the accessibility option with the given name is enabled, and 0 if it is disabled. ok
// is false if name is not an accessibility option.
func (t *Theme) accessibilityFlag(name fyne.ThemeSizeName) (value float32, ok bool) {
	var on bool
	switch name {
	case leftHandSizeName:
		on = t.options.LeftHanded
	case reduceMotionSizeName:
		on = t.options.ReduceMotion
	case highContrastSizeName:
		on = t.options.HighContrast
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

// HighContrast reports whether a control needs a border because its tint is not enough.
func HighContrast() bool { return fynetheme.Size(highContrastSizeName) == 1 }
