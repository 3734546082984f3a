package apptest

import (
	"time"
	_ "unsafe" // for go:linkname
)

// clearFyneCaches releases the widgets of the closed windows, with their page images. Fyne does that only while it paints, which
// its test driver does only for a screenshot.
func clearFyneCaches() {
	afterAllExpiries := time.Now().AddDate(100, 0, 0)
	destroyExpiredRenderers(afterAllExpiries)
	destroyExpiredCanvases(afterAllExpiries)
}

//go:linkname destroyExpiredRenderers fyne.io/fyne/v2/internal/cache.destroyExpiredRenderers
func destroyExpiredRenderers(now time.Time)

//go:linkname destroyExpiredCanvases fyne.io/fyne/v2/internal/cache.destroyExpiredCanvases
func destroyExpiredCanvases(now time.Time)
