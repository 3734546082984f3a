package readerscreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/reader/inkview"
	"phonghop/client/internal/ui/uitest/screentest"
)

// newTestCore returns the loaded basic parts of a reader for meeting "m", without a Page.
func newTestCore(t *testing.T, size fyne.Size) (*screentest.Harness, *readerCore) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), size)
	o := display.ReaderOptions{Cursor: meetingCursor{s.Fake, "m"}}
	o.File.Meeting = "m"
	core := newReaderCore(screensUnderTest(s), o)
	t.Cleanup(core.pageView.Close)

	core.position.load()
	core.window.measure()
	core.documents.load()
	return s, core
}

// newTestInkLayer returns the loaded annotations of core.
func newTestInkLayer(t *testing.T, s *screentest.Harness, core *readerCore) *inkLayer {
	l := &inkLayer{core: core, inkService: s.Fake}
	l.attach(inkview.Callbacks{})
	t.Cleanup(l.close)
	l.load()
	return l
}
