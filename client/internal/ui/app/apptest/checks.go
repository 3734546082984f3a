package apptest

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/uitest"
)

// ExpectSnapshot compares the window with testdata/NAME.snap; see uitest.AssertSnapshot. It also fails if the window changes when
// it is drawn again, because then something that the page shows is missing from its model.
func (w *Window) ExpectSnapshot(name string) {
	w.T.Helper()
	if !uitest.ComparesScreenshots {
		return
	}

	w.Canvas.Unfocus() // hide the blinking cursor
	uitest.AssertSnapshot(w.T, name, w.Canvas)
	w.ExpectUpToDate()
	uitest.AssertSurvivesRendererDrop(w.T, w.Canvas)
}

// CheckLayouts calls open in a new window for each of uitest.Devices and for a desk, and checks that everything can be read and
// tapped. It then checks that a screen reader finds every control, and that messages move and cover none. open must only navigate,
// because it runs several times. `make screenshots` saves the screen under the name.
func (w *Window) CheckLayouts(name string, open func()) {
	w.T.Helper()
	if !uitest.ComparesScreenshots {
		w.Restart()
		open() // a test goes on from there
		return
	}

	usual := w.setup
	check := func(d uitest.Device, hasMouse bool) {
		w.T.Helper()
		w.Restart(func(s *Setup) {
			s.Preferences.Language = d.Language
			s.Preferences.Scale = d.Scale
			s.Preferences.Mouse = hasMouse
			s.Size = d.Sizes[0]
		})
		open()

		for _, size := range d.Sizes {
			w.Shell.Window.Resize(size)
			w.Wait(0)
			for _, problem := range uitest.LayoutProblems(w.Canvas) {
				w.T.Errorf("%s, %s, %.0f x %.0f: %s", name, d, size.Width, size.Height, problem)
			}
		}
	}

	for _, d := range uitest.Devices {
		check(d, false)
	}
	check(uitest.Device{Language: usual.Preferences.Language, Scale: 1, Sizes: []fyne.Size{{Width: 1024, Height: 768}}}, true)

	w.Restart(func(s *Setup) { *s = usual })
	open()
	uitest.SaveScreenshot(w.T, name, w.Canvas)
	uitest.AssertAccessible(w.T, w.Canvas)
	w.ExpectUpToDate()
	w.checkMessages(name)
}

// ExpectUpToDate fails the test if the window would show other texts after it was drawn again.
func (w *Window) ExpectUpToDate() {
	w.T.Helper()
	before := w.Texts()
	w.Shell.Redraw()
	w.Wait(0)

	after := w.Texts()
	for i, text := range after {
		if i >= len(before) || before[i] != text {
			w.T.Errorf("the page is out of date: it shows %q, and drawn again %q", before[min(i, len(before)):], after[i:])
			return
		}
	}
}

// checkMessages checks in the reference windows that a toast and the loss of the connection move and cover no control.
func (w *Window) checkMessages(name string) {
	w.T.Helper()
	for _, size := range uitest.ReferenceSizes {
		w.Resize(size.Width, size.Height)
		report := func(message string, show func()) {
			w.T.Helper()
			for _, problem := range uitest.MessageProblems(w.Canvas, show) {
				w.T.Errorf("%s, %.0f x %.0f, %s: %s", name, size.Width, size.Height, message, problem)
			}
		}

		report("toast", func() {
			if w.Shell.Stage() == device.StageLocked { // it shows no results
				w.Shell.ShowToast("Không mở được tệp.")
			} else {
				w.Shell.ShowSuccessWithAction("Đã lưu tệp vào thư mục Tải xuống.", "Mở tệp", func() {})
			}
		})
		w.Shell.HideToast()

		report("offline", w.Disconnect)
		w.Reconnect()
	}

	w.Resize(w.setup.Size.Width, w.setup.Size.Height)
}
