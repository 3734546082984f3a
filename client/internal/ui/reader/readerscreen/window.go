package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/shell"
)

// minWideReaderWidth is the width from which the bars have all their controls.
const minWideReaderWidth = 760

// minTwoPageWidth is the width at 100 % scale from which two pages side by side are readable.
const minTwoPageWidth = 900

// shortWindowHeight is the height at 100 % scale below which the bars omit optional content.
const shortWindowHeight = 480

// readerWindow describes the space in which the reader is shown.
type readerWindow struct {
	shell     *shell.Shell
	console   *consoleHost
	onTouched func() // see display.ReaderOptions

	embedded bool
	short    bool // the window is short, so the bars are compact
	tiny     bool
}

// measure updates the size classes from the window's size.
func (w *readerWindow) measure() {
	w.short = w.size().Height < theme.Scaled(shortWindowHeight)
	w.tiny = w.shell.IsTinyWidth()
}

func (w *readerWindow) size() fyne.Size { return w.shell.Window.Canvas().Size() }

// isTiny reports whether the window is very narrow, as on a phone at 200 % scale.
func (w *readerWindow) isTiny() bool { return w.tiny }

// isNarrow reports whether the window has space only for the page and its bars.
func (w *readerWindow) isNarrow() bool { return w.size().Width < theme.Scaled(minWideReaderWidth) }

func (w *readerWindow) markEmbedded() { w.embedded = true }

// isEmbedded reports whether the reader is a part of another screen.
func (w *readerWindow) isEmbedded() bool { return w.embedded }

// isPaired reports whether the reader is one of two side by side.
func (w *readerWindow) isPaired() bool { return w.onTouched != nil }

// noteTouch tells the screen of a paired reader that the user acts on this one.
func (w *readerWindow) noteTouch() {
	if w.isPaired() {
		w.onTouched()
	}
}

// canShowLockBanner reports whether the toolbars have space for the lock banner. This banner says that all participants
// must stay on the presenter's page.
func (w *readerWindow) canShowLockBanner() bool { return !(w.short || w.tiny) }

// fitsTwoPages reports whether the window is large enough for two readable pages side by side.
func (w *readerWindow) fitsTwoPages() bool {
	size := w.size()
	return size.Width >= theme.Scaled(minTwoPageWidth) && size.Width > size.Height && !w.embedded
}

// fitsSidebar reports whether a panel can be beside the page. It cannot in the console or in a narrow window.
func (w *readerWindow) fitsSidebar() bool {
	return !w.console.isOpen() && !w.embedded && w.size().Width >= theme.Scaled(pane.MinWidthForSidebar)
}

// orientation returns 1 for a wide landscape window, where the margin is shown by default, and otherwise 0.
func (w *readerWindow) orientation() int {
	size := w.size()
	isWideLandscape := size.Width > size.Height && !w.isNarrow()
	if isWideLandscape && !w.console.isOpen() && !w.embedded && w.shell.Preferences().Layout != pageview.TwoPages {
		return 1
	}
	return 0
}
