package apptest

import (
	"fmt"

	"phonghop/client/internal/ui/uitest"
)

// ForEachDisplay calls check with each language, text scale and size of the devices, and then restores the window. The open screen
// keeps its state, and ActionTime passes only at the end. display describes the window, for messages.
func (w *Window) ForEachDisplay(devices []uitest.Device, check func(display string)) {
	w.T.Helper()
	if !uitest.ComparesScreenshots {
		return
	}

	usual := w.Shell.Preferences()
	usualSize := w.Canvas.Size()
	for _, d := range devices {
		preferences := usual
		preferences.Language = d.Language
		preferences.Scale = d.Scale
		w.Shell.SetPreferences(preferences)
		w.Shell.Update() // for the ballot and the prompts

		for _, size := range d.Sizes {
			w.Shell.Window.Resize(size)
			w.Wait(0)
			check(fmt.Sprintf("%s, %.0f x %.0f", d, size.Width, size.Height))
		}
	}

	w.Shell.SetPreferences(usual)
	w.Shell.Window.Resize(usualSize)
	w.Act(w.Shell.Update)
}

// CheckCurrentLayout checks that everything in the window can be read and tapped on uitest.Devices, and that a screen reader finds
// every control. Unlike CheckLayouts it opens no new window, so it suits the further states of a page and takes a fifth of the time.
func (w *Window) CheckCurrentLayout(name string) {
	w.T.Helper()
	if !uitest.ComparesScreenshots {
		return
	}

	uitest.SaveScreenshot(w.T, name, w.Canvas)
	uitest.AssertAccessible(w.T, w.Canvas)
	w.ForEachDisplay(uitest.Devices, func(display string) {
		for _, problem := range uitest.LayoutProblems(w.Canvas) {
			w.T.Errorf("%s, %s: %s", name, display, problem)
		}
	})
}
