package uitest

import (
	"fmt"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
)

// Device is a test configuration: a language, a text scale, and the window sizes at which the layout is checked.
type Device struct {
	Language i18n.Language
	Scale    float32
	Sizes    []fyne.Size
}

var (
	smallPhoneSize     = fyne.NewSize(320, 568)
	phoneSize          = fyne.NewSize(360, 640)
	portraitTabletSize = fyne.NewSize(800, 1280)
	tabletSize         = fyne.NewSize(1280, 800)
	wideDesktopSize    = fyne.NewSize(5120, 1440)
)

// Devices lists the test configurations. It contains the configurations that leave the least space for content, and the
// configuration with the widest window. At 100 % scale, only one language is checked.
var Devices = []Device{
	{i18n.Vietnamese, 1, []fyne.Size{smallPhoneSize, wideDesktopSize}},
	{i18n.Vietnamese, 2, []fyne.Size{smallPhoneSize, phoneSize, portraitTabletSize, tabletSize}},
	{i18n.English, 2, []fyne.Size{phoneSize, portraitTabletSize, tabletSize}},
}

// String returns a subtest name for the device.
func (d Device) String() string { return fmt.Sprintf("%s %.0f", d.Language, 100*d.Scale) }

// CheckLayout resizes the canvas's window to each of the device's sizes and reports layout problems. relayout, if not
// nil, updates a screen that does not react to resizing itself. Call it on the UI goroutine.
func (d Device) CheckLayout(t *testing.T, c fyne.Canvas, relayout func()) {
	t.Helper()
	w := windowOf(c)
	for _, size := range d.Sizes {
		w.Resize(size)
		if relayout != nil {
			relayout()
		}
		for _, what := range LayoutProblems(c) {
			t.Errorf("%.0f x %.0f: %s", size.Width, size.Height, what)
		}
	}
}

func windowOf(c fyne.Canvas) fyne.Window {
	for _, w := range fyne.CurrentApp().Driver().AllWindows() {
		if w.Canvas() == c {
			return w
		}
	}
	panic("uitest: canvas has no window")
}
